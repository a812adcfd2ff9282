import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { WebSocket } from 'ws'
import { hasNats } from '../../test/support/nats-server.ts'
import { until } from '../../test/support/until.ts'
import { cpuSeconds, heldBytes, median } from '../process.ts'
import type { Goal, Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { type Bus, buses, type Publication, startJetStream } from '../topic/buses.ts'
import type { Count, Endpoint, Readers } from '../topic/readers.ts'
import { anchors, type TopicServer } from '../topic/servers.ts'
import {
  bare,
  of,
  type Round,
  rounds,
  say,
  seconds,
  type Served,
  serve,
  talk,
  withoutPings,
  withReaders,
  wrong,
} from '../topic/talk.ts'
import { forkWorker } from '../worker.ts'

const patterns = sized(10_000, 5)
/** The size of a flood on each bus. */
const floodSizes = sized({ ZeroMQ: 200_000, NATS: 200_000, AMQP: 50_000 }, { ZeroMQ: 20, NATS: 20, AMQP: 20 })
const atOnce = sized(200, 10)

/** Runs with each bus that is installed on this machine. */
async function withEach(play: (bus: Bus, name: keyof typeof floodSizes) => Promise<void>): Promise<void> {
  for (const name of ['ZeroMQ', 'NATS', 'AMQP'] as const) {
    const bus = await buses[name]?.()
    if (bus) await play(bus, name)
  }
}

/** Publishes messages as fast as they are accepted. Returns CPU microseconds per message. */
async function flood({ plenum, bus }: Served, messages: number): Promise<number> {
  const unheard: Publication[] = say(atOnce, patterns)
  const publishMany = async (): Promise<number> => {
    const before = await taken(plenum)
    for (let said = 0; said < messages; said += atOnce) await bus.publishMany(unheard)
    // A bus without retention drops messages that arrive faster than they are read.
    for (let last = -1, now = before; now > last; now = await taken(plenum)) {
      last = now
      await wait(shortened(1000))
    }
    return (await taken(plenum)) - before
  }
  // A warm-up excludes compilation and heap growth.
  await publishMany()
  const before = cpuSeconds(plenum.pid)
  const count = await publishMany()
  return ((cpuSeconds(plenum.pid) - before) * 1e6) / count
}

/** The number of messages that matched no subscription. */
async function taken(plenum: Served['plenum']): Promise<number> {
  const { body } = await plenum.get('/metrics')
  return Number(/^plenum_topic_messages_total\{result="unwanted"\} (\d+)/m.exec(body)?.[1] ?? 0)
}

const unwanted: Scenario = {
  name: 'topic-unwanted',
  about: `${patterns} patterns, and messages that none of them wants; floor: a client of the broker that only counts`,
  async play(stage) {
    const figures: Record<string, number> = {}
    await withEach(async (bus, name) => {
      const floor = name === 'ZeroMQ' ? null : await onlyCount(bus, floodSizes[name])
      const server = await serve(stage, { bus, pattern: 'org.other.{n}.*', flags: withoutPings })
      await withReaders(server.endpoint, patterns, async () => {
        const value = await flood(server, floodSizes[name])
        figures[`cpu µs a message, ${name}`] = value
        if (floor) figures[`cpu a message, ${name}, of the floor`] = value / floor.cpu
      })
      await server.stop()
      await server.plenum.stop()
    })
    return { figures, goals: [], lost: 0, repeated: 0 }
  },
}

/** How many messages a second one reader of everything receives at full speed. */
async function rush(server: TopicServer, publishMany: Bus['publishMany'], messages: number) {
  return await withReaders(server.endpoint, 1, async (readers) => {
    const played: (Pick<Round, 'lost' | 'repeated'> & { perSecond: number })[] = []
    for (let round = 0; round <= rounds; round++) {
      await readers.measure()
      for (let said = 0; said < messages; said += atOnce) await publishMany(say(atOnce))
      const { delivered, repeated, seconds } = await readers.count(messages)
      played.push({ lost: messages - delivered, repeated, perSecond: delivered / seconds })
    }
    // In the first round the server compiles its code.
    return { perSecond: median(played.slice(1).map(({ perSecond }) => perSecond)), ...wrong(played) }
  })
}

/**
 * Measures the broker's client library when it only counts messages: messages a second, and CPU microseconds
 * for each.
 */
async function onlyCount(
  { url, publishMany }: Bus,
  messages: number,
): Promise<{ perSecond: number; cpu: number }> {
  const child = forkWorker('bench/topic/counter-worker.ts', [url, String(messages)])
  const told = (): Promise<unknown> => once(child, 'message', { signal: AbortSignal.timeout(60_000) })
  const rates: number[] = []
  const costs: number[] = []
  try {
    await told()
    while (rates.length < rounds) {
      const [begun, used, counted] = [performance.now(), cpuSeconds(child.pid ?? 0), told()]
      for (let said = 0; said < messages; said += atOnce) await publishMany(say(atOnce))
      await counted
      rates.push((messages * 1000) / (performance.now() - begun))
      costs.push(((cpuSeconds(child.pid ?? 0) - used) * 1e6) / messages)
    }
  } finally {
    child.kill()
  }
  return { perSecond: median(rates), cpu: median(costs) }
}

const one: Scenario = {
  name: 'topic-one',
  about:
    'one reader of everything, who is told as fast as it goes; floor: a client of the broker that only counts',
  async play(stage) {
    const figures: Record<string, number> = {}
    const goals: Goal[] = []
    const played: Pick<Round, 'lost' | 'repeated'>[] = []
    // A reader that fell behind the retained history would be disconnected.
    const messages = sized(40_000, 40)
    await withEach(async (bus, name) => {
      const floor = name === 'ZeroMQ' ? null : await onlyCount(bus, messages)
      if (floor) {
        figures[`messages a second, ${name}, floor`] = floor.perSecond
        figures[`cpu µs a message, ${name}, floor`] = floor.cpu
      }
      const server = await serve(stage, { bus })
      const result = await rush(server, bus.publishMany, messages)
      await server.stop()
      await server.plenum.stop()
      played.push(result)
      figures[`messages a second, ${name}`] = result.perSecond
      if (floor) figures[`messages a second, ${name}, of the floor`] = result.perSecond / floor.perSecond
    })
    const stomp = await anchors['Web-STOMP']?.()
    if (stomp) {
      const publishMany = async (said: readonly Publication[]): Promise<void> => {
        for (const [topic, body] of said) stomp.publish(topic, body)
        await wait(0)
      }
      const { perSecond } = await rush(stomp, publishMany, messages / 4)
      await stomp.stop()
      figures['messages a second, Web-STOMP'] = perSecond
      const ours = figures['messages a second, AMQP'] ?? NaN
      goals.push({ name: 'messages a second from AMQP, of Web-STOMP', value: ours / perSecond, atLeast: 1 })
    }
    return { figures, goals, ...wrong(played) }
  },
}

/** The memory that a server holds for each silent reader, in KiB. */
async function heldEach(pid: number, endpoint: Endpoint): Promise<number> {
  const empty = await heldBytes(pid)
  return await withReaders(endpoint, patterns, async () => ((await heldBytes(pid)) - empty) / patterns / 1024)
}

const memory: Scenario = {
  name: 'topic-memory',
  about: `${patterns} silent readers, each with a pattern of its own: websockets, and server-sent events; floor: bare websockets`,
  async play(stage) {
    const floor = await bare(stage)
    const min = await heldEach(floor.pids[0] ?? 0, floor.endpoint)
    await floor.stop()
    const figures: Record<string, number> = { 'KiB a reader, floor': min }
    for (const name of ['websocket', 'events']) {
      const server = await serve(stage, { pattern: 'org.other.{n}.*' })
      const events = { path: '/topics/events?prefix=org.other.{n}.', isEvents: true } as const
      const endpoint: Endpoint = { ...server.endpoint, ...(name === 'events' && events) }
      const held = await heldEach(server.plenum.pid, endpoint)
      figures[`KiB a reader, ${name}`] = held
      figures[`${name}, of the floor`] = held / min
      await server.stop()
      await server.plenum.stop()
    }
    return { figures, goals: [], lost: 0, repeated: 0 }
  },
}

/** A node's cursor: the one that a client that has read everything would resume from. */
async function cursorOf({ port }: Served['plenum']): Promise<string> {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/`, 'plenum.v1')
  const [welcome] = (await once(socket, 'message')) as [Buffer]
  socket.terminate()
  return (JSON.parse(welcome.toString()) as { data: { cursor: string } }).data.cursor
}

const returning: Scenario = {
  name: 'topic-return',
  about:
    'a node ends; its 1,000 readers come to another one at once, each 1,000 messages behind, where 1,000 have been before',
  async play(stage) {
    const bus = await startJetStream()
    const [count, missed, perSecond] = sized([1000, 1000, 50], [3, 40, 50])
    const ending = await serve(stage, { bus })
    const server = await serve(stage, { bus })
    await bus.publishMany(say(atOnce))
    await until('the node has read them', async () => (await taken(ending.plenum)) >= atOnce)
    const after = await cursorOf(ending.plenum)
    await ending.plenum.stop()
    const hello = [JSON.stringify({ type: 'subscribe', id: '1', topics: ['#'], after })]
    const endpoint: Endpoint = { ...server.endpoint, protocol: 'plenum.v1', hello }
    const before: Round[] = []
    const during: Round[] = []
    const back: (Count & { lost: number })[] = []
    await withReaders(server.endpoint, count, async (stayed) => {
      for (let round = 0; round < rounds; round++)
        before.push(await talk(server, stayed, { perSecond, count }))
      // The rounds' messages count as missed too.
      const since = missed - rounds * perSecond * seconds
      for (let said = 0; said < since; said += atOnce) await bus.publishMany(say(atOnce))
      await wait(shortened(1000))
      const comeBack = (work: (readers: Readers) => Promise<void>): Promise<void> =>
        withReaders({ ...endpoint, hello: [] }, 0, work)
      await comeBack(async (readers) => {
        await readers.measure()
        await readers.connect(endpoint, count, count)
        const counted = await readers.count(count * missed)
        back.push({ ...counted, lost: count * missed - counted.delivered })
      })
      await comeBack(async (readers) => {
        const talking = talk(server, stayed, { perSecond, count })
        await readers.connect(endpoint, count, count)
        during.push(await talking)
      })
    })
    await server.stop()
    const [without, withThem] = [before, during].map((list) => of(list, ({ p99 }) => p99)) as [number, number]
    const value = median(back.map(({ seconds }) => seconds))
    return {
      figures: {
        'seconds until all have everything': value,
        "the others' p99 ms without them": without,
        "the others' p99 ms with them": withThem,
      },
      goals: [{ name: "the others' p99, of that without them", value: withThem / without, atMost: 2 }],
      ...wrong([...before, ...during, ...back]),
    }
  },
}

/** The scenarios that depend on the bus, or measure readers that get nothing or everything at once. */
export const busScenarios: readonly Scenario[] = [unwanted, one, memory, ...(hasNats ? [returning] : [])]
