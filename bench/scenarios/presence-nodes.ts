import { once } from 'node:events'
import { createRequire } from 'node:module'
import { setTimeout as wait } from 'node:timers/promises'
import { parseDatabaseUrl } from '../../src/db/conninfo.ts'
import { openBulkhead } from '../../src/db/contention.ts'
import { Registrar } from '../../src/presence/registrar.ts'
import { apiSecret, presenceFlags, tokenOf } from '../../test/support/presence-client.ts'
import { openTcpProxy } from '../../test/support/tcp-proxy.ts'
import { until } from '../../test/support/until.ts'
import { BenchPage, kinds, openAll, percentile, post } from '../presence/page.ts'
import type { Order } from '../presence/returning-worker.ts'
import { clearPresence } from '../presence/tables.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { portOf, type Stage } from '../stage.ts'
import { forkWorker } from '../worker.ts'
import { untilJoined } from './nodes.ts'

const v1 = kinds['plenum.v1']
const clock = (): number => performance.now()

/** Users connect and disconnect as fast as that is stored. Measures changes per second and their latency. */
async function comeAndGo(
  stage: Stage,
  nodes: number,
  seconds: number,
  pauseMs: number,
): Promise<{ rate: number; times: number[] }> {
  const options = parseDatabaseUrl(stage.database, {}, { osUser: '', home: '', readFile: () => null })
  const database = openBulkhead(options, { max: 2 * nodes, timezone: null }, clock)
  let changes = 0
  const registrars = Array.from(
    { length: nodes },
    () =>
      new Registrar({
        ...database,
        clock,
        log: () => undefined,
        member: null,
        told: ({ events }) => void (changes += events.length),
        onFailed: () => undefined,
      }),
  )
  const times: number[] = []
  const end = clock() + seconds * 1000
  await Promise.all(
    registrars.flatMap((registrar, node) =>
      Array.from({ length: sized(600, 6) / nodes }, async (_, n) => {
        const key = { domain: 'bench', user: `user-${node}-${n}`, client: 'default' }
        await wait(Math.random() * pauseMs)
        while (clock() < end) {
          const begun = clock()
          await registrar.hold(key)
          times.push(clock() - begun)
          registrar.release(key, 'left')
          await wait(pauseMs)
        }
      }),
    ),
  )
  const rate = changes / seconds
  for (const registrar of registrars) await registrar.close()
  await database.sql.end({ timeout: 1 })
  return { rate, times }
}

export const presenceChanges: Scenario = {
  name: 'presence-changes',
  about:
    '600 people come and go without a pause, at one registrar and at three; these run in the bench process, without servers or sockets',
  async play(stage) {
    await clearPresence(stage)
    // Starting a server creates the tables.
    await stage.plenum({ flags: await presenceFlags() })
    const seconds = shortened(5)
    const [one, three] = [await comeAndGo(stage, 1, seconds, 1), await comeAndGo(stage, 3, seconds, 1)]
    // Each pause is followed by four changes.
    const usual = await comeAndGo(stage, 1, seconds, shortened(800))
    return {
      figures: {
        'changes a second': one.rate,
        'p99 ms until it is stored': percentile(one.times, 0.99),
        'p99 ms until it is stored, of 3,000 a second': percentile(usual.times, 0.99),
        'changes a second, three nodes': three.rate,
        'changes a second, three nodes, of those at one': three.rate / one.rate,
        'p99 ms until it is stored, three nodes': percentile(three.times, 0.99),
      },
      goals: [],
      lost: 0,
      repeated: 0,
    }
  },
}

const onKilled = sized(10_000, 10)
const onOthers = sized(2000, 4)
const away = onKilled / 10

async function countOffline({ sql }: Stage): Promise<{ count: number; people: number }> {
  const [row] = await sql<{ count: number; people: number }[]>`
    select count(*)::int count, count(distinct user_id)::int people from plenum.presence_event where kind = 'userOffline'`
  return row ?? { count: 0, people: 0 }
}

/** Starts a process for a crowd. Returns a function that connects it, and resolves to the seconds that this took. */
function openCrowd(stage: Stage): (order: Order) => Promise<number> {
  const child = forkWorker('bench/presence/returning-worker.ts')
  const exited = new AbortController()
  child.once('exit', () => exited.abort())
  stage.after(async () => child.kill())
  return async (order) => {
    child.send(order)
    return (await once(child, 'message', { signal: exited.signal }))[0] as number
  }
}

export const presenceKill: Scenario = {
  name: 'presence-kill',
  about: `one of three nodes is killed with ${onKilled} people, and all but ${away} of them come back to the others`,
  async play(stage) {
    const flags = await presenceFlags(['-bus', 'postgres'])
    await clearPresence(stage)
    const start = () => stage.plenum({ flags })
    const [killed, second, third] = [await start(), await start(), await start()]
    await untilJoined([killed, second, third])
    const connectCrowd = openCrowd(stage)
    await connectCrowd({ count: onKilled, ports: [killed.port] })
    const pages: BenchPage[] = []
    await openAll(onOthers, 300, async (n) => {
      pages[n] = await BenchPage.open((n % 2 ? second : third).port, v1, await tokenOf(`other-${n}`))
    })
    const times: number[] = []
    let isOver = false
    const telling = (async () => {
      for (let n = 0; !isOver; n = (n + 1) % onOthers) {
        const begun = clock()
        const heard = new Promise<void>((resolve) => ((pages[n] as BenchPage).onevent = resolve))
        await Promise.all([
          heard,
          post(second.port, '/presence/send', apiSecret, { user: `other-${n}`, event: ['x'] }),
        ])
        times.push(clock() - begun)
      }
    })()
    // The nodes compile their code first.
    await wait(shortened(3000))
    times.length = 0
    await wait(shortened(4000))
    const quiet = percentile(times.splice(0), 0.99)
    // The control shows how much the same crowd affects the others just by using the machine's cores.
    const floors = [await stage.floor(), await stage.floor()]
    const connectControl = openCrowd(stage)
    await connectControl({ count: onKilled - away, ports: floors.map(portOf) })
    const control = percentile(times.splice(0), 0.99)
    await wait(shortened(1000))
    times.length = 0
    const begun = clock()
    await killed.kill()
    const back = await connectCrowd({ count: onKilled - away, ports: [second.port, third.port] })
    await until('all others are offline', async () => (await countOffline(stage)).count >= away, 60_000)
    const seconds = (clock() - begun) / 1000
    isOver = true
    await telling
    await wait(shortened(2000))
    const { count, people } = await countOffline(stage)
    return {
      figures: {
        'seconds until they are back': back,
        'seconds until the others are offline': seconds,
        'p99 ms to one of the other nodes before': quiet,
        'p99 ms to one of the other nodes while as many come to bare servers': control,
        'p99 ms to one of the other nodes then': percentile(times, 0.99),
        'p99 of the others, of that before': percentile(times, 0.99) / quiet,
        'p99 of the others, of that beside bare servers': percentile(times, 0.99) / control,
      },
      goals: [],
      lost: Math.max(0, away - people),
      repeated: count - people + Math.max(0, people - away),
    }
  },
}

const onSilent = sized(1000, 3)

export const presenceSilence: Scenario = {
  name: 'presence-silence',
  about: `of three nodes one is stopped and one is cut off from the database, each with ${onSilent} people who do not come back`,
  async play(stage) {
    const flags = await presenceFlags(['-bus', 'postgres'])
    await clearPresence(stage)
    const detour = new URL(stage.database)
    const cable = await openTcpProxy(Number(detour.port))
    detour.port = String(cable.port)
    await stage.plenum({ flags })
    const silent = {
      stopped: await stage.plenum({ flags }),
      'cut off': await stage.plenum({ flags, database: detour.href }),
    }
    try {
      for (const [name, { port }] of Object.entries(silent))
        await openAll(onSilent, 300, async (n) => {
          await BenchPage.open(port, v1, await tokenOf(`${name}-${n}`))
        })
      const begun = clock()
      silent.stopped.signal('SIGSTOP')
      cable.isolate('both')
      const figures = await Promise.all(
        Object.keys(silent).map(async (name) => {
          const one = () => stage.sql`select from plenum.presence where starts_with(user_id, ${name}) limit 1`
          await until(`those of the ${name} node are offline`, async () => (await one()).length === 0, 60_000)
          return [`seconds until those of the ${name} node are offline`, (clock() - begun) / 1000] as const
        }),
      )
      const { count, people } = await countOffline(stage)
      return {
        figures: Object.fromEntries(figures),
        goals: [],
        lost: 2 * onSilent - people,
        repeated: count - people,
      }
    } finally {
      for (const node of Object.values(silent)) await node.kill()
      await cable.close()
    }
  },
}

const pairs = sized(100, 2)
const tabs = 3

export const presenceLinks: Scenario = {
  name: 'presence-links',
  about: `${pairs} links with ${tabs} tabs on each side, who come at once`,
  async play(stage) {
    const flags = await presenceFlags(['-presence-links', 'any'])
    await clearPresence(stage)
    const { port } = await stage.plenum({ flags })
    const known = await Promise.all(Array.from({ length: 2 * pairs }, (_, n) => tokenOf(`user-${n}`)))
    type Signal = { type: string; token: string; from: string; init?: true; sdp?: object; ice?: number }
    const offers: string[] = []
    const times: number[] = []
    const sent = new Map<string, number>()
    const candidates: (() => void)[] = []
    const relayed: number[] = []
    const open = async (n: number): Promise<BenchPage> => {
      const page = await BenchPage.open(port, v1, known[n % (2 * pairs)])
      const { sid } = JSON.parse(page.welcome) as { sid: string }
      page.listen((text) => {
        const { type, token, from, init, sdp, ice } = JSON.parse(text) as Signal
        if (type !== 'peer') return
        if (ice !== undefined) relayed.push(clock() - ice)
        if (sdp) times.push(clock() - (sent.get(`${from} ${sid}`) ?? NaN))
        if (!init) return
        offers.push([sid, from].toSorted().join(' '))
        sent.set(`${sid} ${from}`, clock())
        const offer = { type: 'offer', sdp: 'x'.repeat(2000) }
        page.ws.send(JSON.stringify({ type: 'peer', token, to: from, sdp: offer }))
        candidates.push(() => page.ws.send(JSON.stringify({ type: 'peer', token, to: from, ice: clock() })))
      })
      return page
    }
    await openAll(pairs, pairs, async (n) => {
      await open(n)
    })
    await openAll(pairs, pairs, async (n) => {
      const page = await open(pairs + n)
      page.ws.send(JSON.stringify({ type: 'link', query: `user-${n}` }))
    })
    await until('all first tabs are linked', () => times.length === pairs)
    const begun = clock()
    await openAll(2 * pairs * (tabs - 1), 400, async (n) => {
      await open(n)
    })
    await until('all have found each other', () => times.length >= pairs * tabs * tabs, 20_000)
    const seconds = (clock() - begun) / 1000
    for (const [n, tell] of candidates.entries()) {
      tell()
      if (n % 2 === 0) await wait(2)
    }
    await until('all candidates have come', () => relayed.length === candidates.length)
    const different = new Set(offers).size
    return {
      figures: {
        offers: offers.length,
        'seconds until all have found each other': seconds,
        'p99 ms of an offer meanwhile': percentile(times, 0.99),
        'p50 ms of a candidate': percentile(relayed, 0.5),
        'p99 ms of a candidate': percentile(relayed, 0.99),
      },
      goals: [],
      lost: pairs * tabs * tabs - different,
      repeated: offers.length - different,
    }
  },
}

const oldClients = sized(5000, 3)
/** One in this many clients uses the real library. The rest are scripted, which is far cheaper. */
const sampleEvery = 100

type OldClient = { connected: boolean; close: () => void }

/** Connects socket.io-client 2 through its own proxy, and returns how many polling requests the proxy saw. */
async function countPolls(stage: Stage, ports: readonly number[], token: string): Promise<number> {
  const io = createRequire(import.meta.url)('socket.io-client-2') as (
    url: string,
    options: object,
  ) => OldClient
  const proxy = await openTcpProxy(ports)
  const heard = proxy.listenIn()
  const extraHeaders = { authorization: `Bearer ${token}` }
  const client = io(`http://127.0.0.1:${proxy.port}`, { forceNew: true, forceNode: true, extraHeaders })
  stage.after(async () => {
    client.close()
    await proxy.close()
  })
  await until('a real client is in', () => client.connected, 60_000)
  return heard.join('').match(/(GET|POST) \S*transport=polling/g)?.length ?? NaN
}

export const presenceSocketIo: Scenario = {
  name: 'presence-socketio',
  about: `${oldClients} clients of Socket.IO 2 come by polling, each request to the next of two nodes; one in ${sampleEvery} is the real library, whose requests are counted`,
  async play(stage) {
    const flags = await presenceFlags(['-bus', 'postgres'])
    await clearPresence(stage)
    const nodes = [await stage.plenum({ flags }), await stage.plenum({ flags })]
    await untilJoined(nodes)
    const ports = nodes.map((node) => node.port)
    const proxy = await openTcpProxy(ports)
    const known = await Promise.all(Array.from({ length: oldClients }, (_, n) => tokenOf(`user-${n}`)))
    const requests: number[] = []
    const { seconds, times } = await openAll(oldClients, 300, async (n) => {
      if (n % sampleEvery === 0) return void requests.push(await countPolls(stage, ports, known[n] ?? ''))
      const path = '/socket.io/?EIO=3&transport=polling&b64=1'
      const opened = await fetch(`http://127.0.0.1:${proxy.port}${path}`, {
        headers: { connection: 'close' },
      })
      const { sid } = JSON.parse(/\{.*\}/.exec(await opened.text())?.[0] ?? '{}') as { sid: string }
      const polled = fetch(`http://127.0.0.1:${proxy.port}${path}&sid=${sid}`, {
        headers: { connection: 'close' },
      })
      const kind = {
        ...kinds['Socket.IO'],
        path: `/socket.io/?EIO=3&transport=websocket&sid=${sid}`,
        welcome: '40',
      }
      const says = (heard: string): string | null =>
        heard === '' ? '2probe' : heard === '3probe' ? '5' : null
      await BenchPage.open(proxy.port, { ...kind, says }, '', null, { authorization: `Bearer ${known[n]}` })
      await (await polled).text()
    })
    const online =
      (await stage.sql<{ count: number }[]>`select count(*)::int count from plenum.presence`)[0]?.count ?? 0
    await proxy.close()
    return {
      figures: {
        'seconds until all are in': seconds,
        'p99 ms until one is in': percentile(times, 0.99),
        'requests before the websocket, median': percentile(requests, 0.5),
        'requests before the websocket, at most': Math.max(...requests),
      },
      goals: [{ name: 'requests before the websocket', value: Math.max(...requests), atMost: 3 }],
      lost: oldClients - online,
      repeated: 0,
    }
  },
}
