import { type Context, Hono } from 'hono'
import { addRoutes } from '../access/route.ts'
import type { DoorCode, DoorHub } from '../hub/door.ts'
import { anonymousRetry, ballotRoutes } from './http/ballots.ts'
import type { Log, MeetingStats } from './events.ts'
import type { MeetingConfig } from './flags.ts'
import { nameFirstParts } from './http/first-parts.ts'
import { meetingTable } from './http/table.ts'
import { MeetingHub } from './hub.ts'
import { subprotocol } from './commands/protocol.ts'
import { address, denyReader, Readers } from './http/readers.ts'
import { meetingRoutes } from './routes.ts'
import type { CastJob, OpenJob } from './commands/jobs.ts'
import { refuse } from './http/vote-route.ts'
import { isCopy } from '../db/backup/restored.ts'
import { copyNotice } from '../secretariat/copy-notice.ts'
import { isBesideSite, keyHandles } from '../secretariat/handles.ts'
import { refused } from './long/refused.ts'
import { BallotLists } from './store/ballot-lists.ts'

export type Hub = DoorHub<MeetingStats> & { readonly meetings: MeetingHub }

export const meetingCode: DoorCode<'one owner a room', MeetingConfig, Hub> = {
  subprotocols: [subprotocol],
  // An amendment has two texts of the greatest length, in any script.
  maxFrames: () => [{ path: '/ws/meeting/', subprotocol, max: 256 * 1024 }],

  async open(node, config, { epoch, onFenced, nodes }) {
    const log: Log = node.log
    const meetings = new MeetingHub(epoch, { ...node, ...config, onFenced, nodes })
    try {
      await meetings.ready
    } catch (error) {
      meetings.close()
      throw error
    }
    return {
      meetings,
      stats: () => meetings.stats(),
      trouble: () => (meetings.databaseFails ? 'the database does not answer' : null),
      announce: () => log({ level: 'info', event: 'serving', meetings: meetings.size }),
      drain: () => meetings.drain(),
      close: () => meetings.close(),
    }
  },

  routes(edge, { publicUrl, plainHttp, signer }, hub) {
    const app = new Hono()
    const handles = keyHandles(edge.sql, publicUrl)
    for (const path of ['/meeting/*', '/ws/meeting/*']) app.use(path, handles)
    // One guard stands before all that this door stores over HTTP, so that a new route cannot forget it.
    app.post('/meeting/:meeting{[0-9]+}/*', async (c, next) => {
      const found = await isCopy(edge.sql).catch(() => null)
      if (found === null) return denyReader(c, 'unavailable', '')
      return found ? refuse(c, refused('restoredCopy')) : await next()
    })
    const page = (name: string) => {
      const serve = edge.page(name)
      return async (c: Context) => (await copyNotice(c, edge)) ?? (await serve(c))
    }
    app.route('/', meetingRoutes({ ...edge, publicUrl, hub: () => hub()?.meetings ?? null }))
    const { sql, retrier, clock, log, connectionLimits } = edge
    const readers = new Readers(edge)
    const { read } = readers
    const retry = anonymousRetry(retrier())
    const lists = new BallotLists(sql, retry, read)
    const deps = {
      sql,
      retrier,
      read,
      clock,
      log,
      connectionLimits,
      readers,
      lists,
      signer,
      publicUrl,
      isStandby: () => !hub(),
    }
    addRoutes(app, `${address}/`, meetingTable, deps)
    app.get('/.well-known/plenum-signing-key', (c) =>
      signer ? c.text(signer.pem, 200) : c.text('minutes are not signed here\n', 404),
    )
    const cast = () => {
      const meetings = hub()?.meetings
      return meetings ? (meeting: number, job: CastJob | OpenJob) => meetings.cast(meeting, job) : null
    }
    app.route('/', ballotRoutes({ sql, retry, lists, cast }))
    // Everybody gets the same page, and a wrong key is only refused when the websocket joins. (The trailing slash lets
    // the record's page link back without containing the key.)
    const firstParts = nameFirstParts(sql, edge.prepared)
    app.on('GET', [address, `${address}/`], firstParts, page('meeting'))
    app.get(`${address}/vote`, firstParts, page('long-vote'))
    app.get(`${address}/teller`, page('teller'))
    const check = edge.page('check')
    app.get(`${address}/check`, check)
    const screen = page('screen')
    app.get(`${address}/hall`, screen)
    const booth = page('booth')
    // A literal in the place of the meeting's id would make Hono use a slower router for all requests.
    const client = new Hono().route('/meeting', edge.module('meeting'))
    app.get('/meeting/*', async (c, next) =>
      /^\/meeting\/client\.(?:js|d\.ts)$/.test(c.req.path) ? await client.fetch(c.req.raw) : await next(),
    )
    // These pages have URLs without a key, safe to show or to give away. They and the lazily loaded
    // parts share a wildcard route: a literal segment in the key's position would make Hono use a slower
    // router for all requests.
    app.get('/meeting/:meeting{[0-9]+}/*', async (c, next) => {
      const [, file = ''] = /^\/meeting\/[0-9]+\/([^/]+)$/.exec(c.req.path) ?? []
      if (file === 'address.json') {
        const known = { plainHttp, isBesideSite: await isBesideSite(sql).catch(() => false) }
        return c.json(known, 200, { 'cache-control': 'no-store' })
      }
      if (file === 'check') return await check(c)
      if (file === 'booth') return await booth(c)
      if (file === 'chair-guide' || file === 'member-guide')
        return (await import('./documents/guide/guide.ts')).serveGuide(
          c,
          file === 'chair-guide' ? 'chair' : 'member',
        )
      return file === 'hall' ? await screen(c) : (edge.part(c, file) ?? (await next()))
    })
    return app
  },

  operatorRoutes({ version, runtime, upSince }, hub) {
    const app = new Hono()
    app.get('/__meetingstatus', (c) =>
      c.json({
        upsince: upSince.toISOString(),
        timestamp: new Date().toISOString(),
        runtime: { version, runtime },
        meetings: hub()?.meetings.status() ?? [],
      }),
    )
    return app
  },
}
