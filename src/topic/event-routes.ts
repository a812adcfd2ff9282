import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response'
import { type Context, Hono } from 'hono'
import { eventHeaders, openEventStream } from '../edge/sockets/event-stream.ts'
import { atExpiry } from '../edge/tokens/jwt.ts'
import { isAllowedOrigin } from '../edge/http/origin.ts'
import { isRejection } from '../hub/rejection.ts'
import type { Rights } from './access.ts'
import { maxPatterns } from './grants.ts'
import { narrow, parsePattern, parsePatternFor, parsePrefix, type Pattern } from './pattern.ts'
import { inForce, sourceFrame } from './protocol.ts'
import { Reader } from './reader.ts'
import { answer, countRefusal, tokenOf, type TopicRouteDeps } from './requests.ts'
import type { TopicService } from './service.ts'

const path = '/topics/events'
/** Ranges of the browser's reconnect delay in milliseconds. It is random, to spread reconnects. */
const defaultRetry = [2000, 8000] as const
const refusedRetry = [5000, 15_000] as const

const retryLine = ([min, max]: readonly [number, number]): string =>
  `retry: ${Math.round(min + Math.random() * (max - min))}\n\n`

/**
 * `GET /topics/events`: server-sent events. Browsers never retry after a status other than 200, so only
 * permanent errors get one.
 */
export function eventRoutes(deps: TopicRouteDeps): Hono {
  const { connectionLimits, callerOf, service } = deps
  const app = new Hono()
  app.options(path, (c) => c.body(null, 204, { ...allowOrigin(c, deps), ...preflight }))
  app.get(path, async function events(c) {
    const cors = allowOrigin(c, deps)
    for (const [name, value] of Object.entries(cors)) c.header(name, value)
    if (c.req.header('origin') !== undefined && !('access-control-allow-origin' in cors)) {
      countRefusal(deps, 'origin')
      return answer(c, 403, 'origin not allowed')
    }
    const serving = service()
    const isFull = connectionLimits.refusal(callerOf(c).address) !== null
    if (!serving || serving.isStarting || isFull) {
      countRefusal(deps, isFull ? 'full' : 'closed')
      return c.body(retryLine(refusedRetry), 200, eventHeaders)
    }
    const rights = await serving.access.rightsOf(tokenOf(c))
    if (!rights) {
      countRefusal(deps, 'token')
      return answer(c, 401, 'the token is not good, or no longer')
    }
    const patterns = readPatterns(c, deps.config.source.scheme)
    if (typeof patterns === 'string') return answer(c, 400, patterns)
    const { read } = rights
    if (read && patterns.every((pattern) => narrow(pattern, read).length === 0)) {
      countRefusal(deps, 'token')
      return answer(c, 403, 'these topics may not be read, or only with a token')
    }
    if (c.req.method === 'HEAD') return c.body(null, 200, eventHeaders)
    return begin(c, { serving, rights, patterns, headers: cors }, deps)
  })
  return app
}

type StreamOptions = Readonly<{
  serving: TopicService
  rights: Rights
  patterns: readonly Pattern[]
  headers: Readonly<Record<string, string>>
}>

function begin(
  c: Context,
  { serving: { topics }, rights, patterns, headers }: StreamOptions,
  deps: TopicRouteDeps,
): Response {
  const stream = openEventStream(c, headers, deps, () => {
    if (expiry) clearTimeout(expiry)
    topics.leave(reader)
  })
  if (!stream) return answer(c, 400, 'one request at a time')
  const reader = new Reader('sse', stream, rights.read)
  const expiry = atExpiry(rights.leftMs, () => {
    topics.settle(reader)
    stream.end()
  })
  stream.write([Buffer.from(retryLine(defaultRetry)), sourceFrame('sse', topics.source)])
  topics.join(reader)
  // On an automatic reconnect, Last-Event-ID is newer than the page's original `after`.
  const after = c.req.header('last-event-id') || c.req.query('after') || null
  topics.subscribe(reader, patterns, after, ({ patterns, replay }) => {
    // A new reader gets a cursor to resume from, even before the first message.
    const id = replay === 'live' ? `id: ${topics.cursor}\n` : ''
    stream.write([
      Buffer.from(
        `event: topics\ndata: ${JSON.stringify(inForce(patterns))}\n\nevent: replay\n${id}data: ${replay}\n\n`,
      ),
    ])
  })
  return RESPONSE_ALREADY_SENT
}

/** Returns the requested patterns, or an error message. */
function readPatterns(c: Context, scheme: string): Pattern[] | string {
  const topics = c.req.queries('topic') ?? []
  const prefixes = c.req.queries('prefix') ?? []
  const count = topics.length + prefixes.length
  if (count === 0) return 'ask for topics, as by ?topic=org.example.# or ?prefix=org.'
  if (count > maxPatterns) return `too many patterns, at most ${maxPatterns}`
  const beginnings = prefixes.map(parsePrefix)
  const wrong = [...topics.map(parsePattern), ...beginnings].find(isRejection)
  if (wrong) return wrong.text
  // A pattern that cannot match on this bus does not cost a page its other ones.
  const found = [...topics.map((topic) => parsePatternFor(scheme, topic)), ...beginnings]
  const patterns = found.filter((pattern): pattern is Pattern => !isRejection(pattern))
  return patterns.length > 0 ? patterns : (found.find(isRejection)?.text ?? '')
}

const preflight = {
  'access-control-allow-methods': 'GET',
  'access-control-allow-headers': 'authorization, cache-control, last-event-id',
  'access-control-max-age': '86400',
}

/**
 * The CORS headers for allowed origins.
 * Plenum uses no cookies, but a proxy before it may: so only the pages of a listed origin may send them.
 */
function allowOrigin(c: Context, { config: { origins } }: TopicRouteDeps): Record<string, string> {
  if (origins.type === 'any') return { 'access-control-allow-origin': '*' }
  const origin = c.req.header('origin')
  return origin !== undefined && isAllowedOrigin(origins, origin)
    ? { 'access-control-allow-origin': origin, 'access-control-allow-credentials': 'true', vary: 'origin' }
    : { vary: 'origin' }
}
