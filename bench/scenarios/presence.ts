import { setTimeout as wait } from 'node:timers/promises'
import { hasNats, startNats } from '../../test/support/nats-server.ts'
import { apiSecret, jwtSecret, presenceFlags, tokenOf } from '../../test/support/presence-client.ts'
import { until } from '../../test/support/until.ts'
import { cpuSeconds, heldBytes } from '../process.ts'
import { BenchPage, type Kind, kinds, openAll, percentile, post } from '../presence/page.ts'
import { clearPresence } from '../presence/tables.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { portOf, type Stage } from '../stage.ts'
import { untilJoined } from './nodes.ts'

const connections = sized(10_000, 10)
const people = sized(8000, 8)
/** The limit on concurrent requests. With more, this process would be the bottleneck. */
const atOnce = 2000
const later = sized(500, 2)
const targets = sized(1000, 3)
/** Events that are not timed, while both processes compile their code and open connections. */
const warmUp = sized(5000, 5)
/** Other people who connect first, for the same reason. They stay, since leaving costs CPU and frees memory. */
const earlyPeople = sized(2000, 2)
const broadcasts = sized(50, 2)

type Server = Readonly<{ pid: number; port: number }>
type JoinResult = {
  pages: BenchPage[]
  figures: Record<string, number>
  seconds: number
  cpu: number
  held: number
}

const tokens = (count: number): Promise<string[]> =>
  Promise.all(Array.from({ length: count }, (_, n) => tokenOf(`user-${n}`)))

/** Connects all pages at once, and then some more one at a time. */
async function come(
  { pid, port }: Server,
  kind: Kind,
  name: string,
  known: readonly string[],
): Promise<JoinResult> {
  const early: BenchPage[] = []
  await openAll(earlyPeople, atOnce, async (n) => {
    early.push(await BenchPage.open(port, kind, await tokenOf(`early-${n}`)))
  })
  const empty = await heldBytes(pid)
  const pages: BenchPage[] = []
  const open = async (n: number): Promise<void> =>
    void (pages[n] = await BenchPage.open(port, kind, known[n % people]))
  const before = cpuSeconds(pid)
  const { seconds } = await openAll(connections, atOnce, open)
  const cpu = ((cpuSeconds(pid) - before) / connections) * 1000
  const held = ((await heldBytes(pid)) - empty) / connections / 1024
  const coming: Promise<void>[] = []
  const times: number[] = []
  for (let n = 0; n < later; n++) {
    const begun = performance.now()
    coming.push(open(connections + n).then(() => void times.push(performance.now() - begun)))
    if (n % 5 === 4) await wait(10)
  }
  await Promise.all(coming)
  const figures = {
    [`${name}: seconds until all are in`]: seconds,
    [`${name}: cpu ms a connection`]: cpu,
    [`${name}: KiB a connection`]: held,
    [`${name}: p99 ms of one more`]: percentile(times, 0.99),
  }
  return { pages: [...early, ...pages], figures, seconds, cpu, held }
}

const leave = async (pages: readonly BenchPage[]): Promise<void> => {
  for (const { ws } of pages) ws.terminate()
  await wait(shortened(1000))
}

export const presenceCrowd: Scenario = {
  name: 'presence-crowd',
  about: `${people} people come with ${connections} connections at once; floors: a bare accept and upgrade, and socket.io`,
  async play(stage) {
    await clearPresence(stage)
    const known = await tokens(people)
    const floor = await stage.floor()
    const bare = await come({ pid: floor.pid, port: portOf(floor) }, kinds.bare, 'bare', known)
    await leave(bare.pages)
    const other = await come(await stage.socketIo(jwtSecret), kinds['Socket.IO'], 'socket.io', known)
    await leave(other.pages)
    const plenum = await stage.plenum({ flags: await presenceFlags() })
    const own = await come(plenum, kinds['plenum.v1'], 'plenum', known)
    const seq = await lastSeq(stage)
    await leave(own.pages)
    await plenum.stop()
    await clearPresence(stage)
    const old = await come(
      await stage.plenum({ flags: await presenceFlags() }),
      kinds['Socket.IO'],
      'old wire',
      known,
    )
    await leave(old.pages)
    return {
      figures: {
        ...bare.figures,
        ...other.figures,
        ...own.figures,
        ...old.figures,
        'seconds until all are in, of bare accepts': own.seconds / bare.seconds,
        'memory a connection, of a bare one': own.held / bare.held,
        'memory a connection of the old wire, of socket.io': old.held / other.held,
      },
      goals: [{ name: 'cpu to come, of socket.io', value: own.cpu / other.cpu, atMost: 1 }],
      // Each person has connected once, from one device.
      lost: Math.max(0, 2 * (earlyPeople + people) - seq),
      repeated: Math.max(0, seq - 2 * (earlyPeople + people)),
    }
  },
}

async function lastSeq(stage: Stage): Promise<number> {
  const [row] = await stage.sql<{ seq: number }[]>`
    select coalesce(max(seq), 0)::int seq from plenum.presence_event`
  return row?.seq ?? 0
}

/** Sends 1,000 individual events a second and then broadcasts, measuring latency and the cost per delivery. */
async function tell(pid: number, pages: readonly BenchPage[], send: (to: number[]) => Promise<unknown>) {
  const times: number[] = []
  const sent: Promise<unknown>[] = []
  const sentAt: number[][] = []
  let begun = performance.now()
  for (let n = 0; n < warmUp + sized(3000, 10); n++) {
    if (n === warmUp) {
      // The backlog from when the code was cold must not delay the timed events.
      await Promise.all(sent)
      begun = performance.now() - n
    }
    const page = pages[n % pages.length] as BenchPage
    // The page's last event may still be under way.
    const waiting = (sentAt[n % pages.length] ??= [])
    waiting.push(performance.now())
    page.onevent = () => times.push(performance.now() - (waiting.shift() ?? NaN))
    sent.push(send([n % pages.length]))
    while (performance.now() - begun < n) await wait(1)
  }
  await Promise.all(sent)
  await until('all have it', () => times.length === sent.length)
  for (const page of pages) page.onevent = null
  const all = pages.map((_, n) => n)
  const before = cpuSeconds(pid)
  const count = (): number => pages.reduce((sum, { events }) => sum + events, 0)
  const heard = count()
  for (let n = 0; n < broadcasts; n++) await send(all)
  await until('all have all', () => count() === heard + broadcasts * pages.length)
  const cpu = ((cpuSeconds(pid) - before) / broadcasts / pages.length) * 1e6
  const warm = times.slice(warmUp)
  return { p50: percentile(warm, 0.5), p99: percentile(warm, 0.99), cpu }
}

const x = 'x'.repeat(50)

const join = async (port: number, kind: Kind): Promise<BenchPage[]> =>
  await Promise.all((await tokens(targets)).map((token) => BenchPage.open(port, kind, token)))

/** People connect to `server`, and the application sends through `sender`. Clears the stage afterwards. */
async function tellBy(stage: Stage, kind: Kind, server: Server, sender = server): ReturnType<typeof tell> {
  const told = await tell(server.pid, await join(server.port, kind), (to) =>
    post(sender.port, '/presence/send', apiSecret, {
      to: to.map((n) => ({ user: `user-${n}` })),
      event: ['e', x],
    }),
  )
  await stage.clear()
  await clearPresence(stage)
  return told
}

async function tellAcross(stage: Stage, bus: string): ReturnType<typeof tell> {
  const flags = await presenceFlags(['-bus', bus])
  const [server, sender] = [await stage.plenum({ flags }), await stage.plenum({ flags })]
  await untilJoined([server, sender])
  return await tellBy(stage, kinds['plenum.v1'], server, sender)
}

async function tellAcrossNats(stage: Stage): ReturnType<typeof tell> {
  const nats = await startNats()
  try {
    return await tellAcross(stage, `nats://plenum:secret%20word@127.0.0.1:${nats.port}`)
  } finally {
    await nats.stop()
  }
}

export const presenceEvents: Scenario = {
  name: 'presence-events',
  about: `events to one of ${targets} people, 1,000 a second, and to all of them; floors: a bare broadcast, and socket.io`,
  async play(stage) {
    await clearPresence(stage)
    const floor = await stage.floor()
    const pages = await join(portOf(floor), kinds.bare)
    const before = cpuSeconds(floor.pid)
    for (let n = 0; n < broadcasts; n++) {
      pages[0]?.ws.send(JSON.stringify({ message: x }))
      await until('all have it', () => pages.every(({ events }) => events === n + 1))
    }
    const bare = ((cpuSeconds(floor.pid) - before) / broadcasts / targets) * 1e6

    const rival = (): Promise<Server> => stage.socketIo(jwtSecret)
    const other = await tellBy(stage, kinds['Socket.IO'], await rival())
    const otherFar = await tellBy(stage, kinds['Socket.IO'], await rival(), await rival())
    const near = await tellBy(stage, kinds['plenum.v1'], await stage.plenum({ flags: await presenceFlags() }))
    const far = await tellAcross(stage, 'postgres')
    const nats = hasNats ? await tellAcrossNats(stage) : null
    return {
      figures: {
        'p50 ms to one': near.p50,
        'p99 ms to one': near.p99,
        'p50 ms to one, by the other node': far.p50,
        'p99 ms to one, by the other node': far.p99,
        ...(nats && { 'p50 ms to one, by NATS': nats.p50, 'p99 ms to one, by NATS': nats.p99 }),
        'p50 ms to one, socket.io': other.p50,
        'p99 ms to one, socket.io': other.p99,
        'p50 ms to one, socket.io by the other node': otherFar.p50,
        'p99 ms to one, socket.io by the other node': otherFar.p99,
        'p50 to one, of socket.io': near.p50 / other.p50,
        'p50 by the other node, of socket.io': far.p50 / otherFar.p50,
        'cpu µs a delivery': near.cpu,
        'cpu µs a delivery, socket.io': other.cpu,
        'cpu µs a delivery, bare broadcast': bare,
      },
      goals: [
        { name: 'cpu a delivery, of a bare broadcast', value: near.cpu / bare, atMost: 1.3 },
        { name: 'cpu a delivery, of socket.io', value: near.cpu / other.cpu, atMost: 1 },
      ],
      lost: 0,
      repeated: 0,
    }
  },
}

const returning = sized(5000, 5)
const atATime = sized(1000, returning)
const losses = sized(10, 1)

export const presenceLoss: Scenario = {
  name: 'presence-loss',
  about: `${returning} people open a second tab, and then all lose their connections and come back, ${losses} times; floor: bare accepts`,
  async play(stage) {
    await clearPresence(stage)
    const known = await tokens(returning)
    const floor = await stage.floor()
    const openBare = (): Promise<BenchPage> => BenchPage.open(portOf(floor), kinds.bare)
    const greetBare = (n: number): Promise<BenchPage> =>
      BenchPage.open(portOf(floor), kinds['plenum.v1'], known[n])
    await openAll(returning, 500, async (n) => {
      await greetBare(n)
    })
    // With the default grace a slow machine would seem to lose events.
    const plenum = await stage.plenum({ flags: await presenceFlags(['-presence-grace', '30']) })
    let pages: BenchPage[] = []
    const open = async (n: number, resume: object | null = null): Promise<BenchPage> =>
      await BenchPage.open(plenum.port, kinds['plenum.v1'], known[n], resume)
    const first = await openAll(returning, 500, async (n) => void (pages[n] = await open(n)))
    /** Returns each row with the transaction that wrote it. */
    const rows = async (): Promise<Set<string>> => {
      const found = await stage.sql<{ row: string }[]>`select user_id || ' ' || xmin row from plenum.presence`
      return new Set(found.map(({ row }) => row))
    }
    const [before, seq] = [await rows(), await lastSeq(stage)]
    const tabs: BenchPage[] = []
    let [second, bare, greeted] = [0, 0, 0]
    for (let from = 0; from < returning; from += atATime) {
      bare += (await openAll(atATime, 500, async () => void tabs.push(await openBare()))).seconds
      greeted += (await openAll(atATime, 500, async (n) => void tabs.push(await greetBare(n)))).seconds
      second += (await openAll(atATime, 500, async (n) => void tabs.push(await open(from + n)))).seconds
      await leave(tabs.splice(0))
    }
    const times: number[] = []
    let resumed = 0
    for (let round = 0; round < losses; round++) {
      const keys = pages.map(({ resume }) => resume)
      for (const { ws } of pages) ws.terminate()
      const next: BenchPage[] = []
      const { seconds } = await openAll(
        returning,
        500,
        async (n) => void (next[n] = await open(n, keys[n] ?? null)),
      )
      pages = next
      times.push(seconds)
      resumed += pages.filter(({ welcome }) => welcome.includes('"resumed":true')).length
    }
    const written = Array.from(await rows()).filter((row) => !before.has(row)).length
    const changes = (await lastSeq(stage)) - seq
    return {
      figures: {
        'seconds until all have come': first.seconds,
        'seconds until all have a second tab': second,
        'seconds until all have a second tab, bare': bare,
        'seconds until all have a second tab, bare with hello and welcome': greeted,
        'second tabs a second, of bare accepts': bare / second,
        'seconds until all are back': Math.max(...times),
        'until all are back, of bare with hello and welcome': Math.max(...times) / greeted,
      },
      goals: [
        { name: 'rows written for all that', value: written, atMost: 0 },
        { name: 'events of all that', value: changes, atMost: 0 },
      ],
      lost: returning * losses - resumed,
      repeated: 0,
    }
  },
}
