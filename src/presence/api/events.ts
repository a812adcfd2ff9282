import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response'
import { Hono } from 'hono'
import { eventHeaders, type EventStream, openEventStream } from '../../edge/sockets/event-stream.ts'
import { HttpError } from '../../edge/http/http-error.ts'
import { readBounds, readEvents } from '../store/log.ts'
import type { PresenceEvent } from '../store/store.ts'
import { toldEvent } from '../webhook.ts'
import type { ApiDeps, ApiEnv } from './request.ts'

const tickMs = 20_000
/** The client's reconnect delay, in milliseconds. */
const retryMs = 2000

const eventText = (event: PresenceEvent): string =>
  `event: ${event.kind}\nid: ${event.seq}\ndata: ${JSON.stringify(toldEvent(event))}\n\n`

/** `GET /presence/events`: arrivals and departures as server-sent events, from any position in the log. */
export function eventRoutes(deps: ApiDeps): Hono<ApiEnv> {
  const { sql, metrics } = deps
  const app = new Hono<ApiEnv>()
  app.get('/events', async function events(c) {
    const { service, domainOf } = c.var
    const domain = domainOf(c.req.query('domain'))
    // On an automatic reconnect, Last-Event-ID is newer than the original `after`.
    const given = c.req.header('last-event-id') || c.req.query('after')
    if (given !== undefined && !/^\d{1,15}$/.test(given))
      throw new HttpError(400, 'after is the number of an event')
    const { first, last } = await readBounds(sql, domain)
    // Hono copies the response to HEAD, and the adapter would not see that the copy has been sent.
    if (c.req.method === 'HEAD') return c.body(null, 200, eventHeaders)
    const after = given === undefined ? last : Number(given)
    const stream: EventStream | null = openEventStream(c, {}, deps, () => {
      clearInterval(ticking)
      end()
    })
    if (!stream) throw new HttpError(400, 'One request at a time')
    const write = (text: string): void => stream.write([Buffer.from(text)])
    write(`retry: ${retryMs}\n\n`)
    // A position beyond the end must come from another log.
    const isGap = after + 1 < first || after > last
    if (isGap) write(`event: gap\ndata: ${JSON.stringify({ domain, first })}\n\n`)
    const ticking = setInterval(() => write('event: tick\ndata: {}\n\n'), tickMs)
    const end = service.feed.follow({
      domain,
      after: isGap ? Math.max(first - 1, 0) : after,
      read: (domain, after) => readEvents(sql, domain, after),
      take: (events) => write(events.map(eventText).join('')),
      ready: () => stream.drained(),
      ended: () => stream.end(),
      onError: () => metrics.databaseFailed(),
    })
    return RESPONSE_ALREADY_SENT
  })
  return app
}
