import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { WebSocket } from 'ws'
import type { Plenum } from '../../test/support/server.ts'
import { until } from '../../test/support/until.ts'
import { cpuSeconds, median } from '../process.ts'
import type { Outcome } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { type Bus, buses, type Publication } from './buses.ts'
import { type Count, type Endpoint, Readers, stampedBody } from './readers.ts'
import { startPublisher, type TopicServer } from './servers.ts'

export const bodyLength = 500
export const rounds = sized(3, 1)
export const seconds = sized(4, 0.4)
/** Flags for measuring the cost of a message: 10,000 pings would fall into some rounds and not into others. */
export const withoutPings = ['-ping', '3600']

/** Subscribes as Moksha's clients do. */
export const endpointOf = (port: number, pattern: string): Endpoint => ({
  port,
  path: '/',
  protocol: '',
  hello: [JSON.stringify({ topic: '__topic_subscribe__', body: pattern })],
})

let lastNumber = 0

/** Creates `count` messages, rotating through the topics. */
export const say = (count: number, topics = 1, length = bodyLength): Publication[] =>
  Array.from({ length: count }, () => [
    `org.example.${lastNumber % topics}.end`,
    stampedBody(++lastNumber, length),
  ])

export type Served = TopicServer & Readonly<{ plenum: Plenum; bus: Bus }>

/** Starts Plenum on a bus, by default ZeroMQ. */
export async function serve(
  stage: Stage,
  { pattern = '*', flags = [] as string[], bus: given = null as Bus | null } = {},
): Promise<Served> {
  const bus = given ?? (await (buses['ZeroMQ'] as () => Promise<Bus>)())
  const plenum = await stage.plenum({ database: 'none', flags: ['-topic', bus.url, ...flags] })
  await bus.heard()
  await until('it reads the bus', async () => (await plenum.get('/topics/health')).status === 200)
  const { publish } = bus
  return {
    pids: [plenum.pid],
    endpoint: endpointOf(plenum.port, pattern),
    publish,
    stop: () => bus.stop(),
    plenum,
    bus,
  }
}

/** A bare server that broadcasts everything to everybody. */
export async function bare(stage: Stage): Promise<TopicServer> {
  const { pid, target } = await stage.floor()
  const port = 'port' in target ? target.port : 0
  const speaker = new WebSocket(`ws://127.0.0.1:${port}`)
  await once(speaker, 'open')
  return {
    pids: [pid],
    endpoint: { port, path: '/', protocol: '', hello: [] },
    publish: (_topic, body) => speaker.send(`{"message":${body}}`),
    stop: async () => speaker.terminate(),
  }
}

/** Starts a minimal server that relays one ZeroMQ topic. */
export async function bareTopics(stage: Stage, pattern: string): Promise<TopicServer> {
  const publisher = await startPublisher()
  const { pid, target } = await stage.floor(String(publisher.port), 'topicFloor')
  await publisher.heard()
  return {
    pids: [pid],
    endpoint: endpointOf('port' in target ? target.port : 0, pattern),
    publish: publisher.publish,
    stop: async () => publisher.close(),
  }
}

export type Round = Count & { lost: number; cpu: number; perDelivery: number }

/** Publishes `perSecond` messages a second, rotating through the topics. */
export async function talk(
  server: TopicServer,
  readers: Readers,
  given: { perSecond: number; count: number; topics?: number; except?: number; length?: number },
): Promise<Round> {
  const { perSecond, count, topics = 1, except = 0, length } = given
  await readers.measure()
  const used = (): number => server.pids.reduce((sum, pid) => sum + cpuSeconds(pid), 0)
  const before = used()
  const begun = performance.now()
  let said = 0
  while (said < perSecond * seconds) {
    const due = Math.min(
      perSecond * seconds,
      Math.floor(((performance.now() - begun) / 1000) * perSecond) + 1,
    )
    for (; said < due; said++) for (const [topic, body] of say(1, topics, length)) server.publish(topic, body)
    await wait(1)
  }
  await wait(shortened(300))
  const cpu = (used() - before) * 1e6
  const expected = (said * (count - except)) / topics
  const heard = await readers.count(expected, except)
  const lost = expected - heard.delivered
  return { ...heard, lost, cpu, perDelivery: cpu / Math.max(1, heard.delivered) }
}

/** The median of one figure. */
export const of = (list: readonly Round[], pick: (round: Round) => number): number => median(list.map(pick))
export const wrong = (
  list: readonly Pick<Round, 'lost' | 'repeated'>[],
): Pick<Outcome, 'lost' | 'repeated'> => ({
  lost: list.reduce((sum, { lost }) => sum + Math.max(0, lost), 0),
  repeated: list.reduce((sum, { repeated }) => sum + repeated, 0),
})

/** Connects `count` readers, runs `work`, and disconnects them. */
export async function withReaders<Result>(
  endpoint: Endpoint,
  count: number,
  work: (readers: Readers, seconds: number) => Promise<Result>,
  atOnce?: number,
): Promise<Result> {
  const readers = new Readers()
  try {
    return await work(readers, await readers.connect(endpoint, count, atOnce))
  } finally {
    readers.close()
  }
}

/** A JavaScript server compiles its code during the first requests, so these are not measured. */
export const warmingMessages = sized(4000, 4)

/** Publishes to a few readers, who leave afterwards. */
export async function warmUp(server: TopicServer): Promise<void> {
  const count = sized(20, 1)
  const atOnce = sized(100, 2)
  await withReaders(server.endpoint, count, async (readers) => {
    for (let posted = 0; posted < warmingMessages; posted += atOnce) {
      await readers.measure()
      for (const [topic, body] of say(atOnce, 1, 200)) server.publish(topic, body)
      const { delivered } = await readers.count(atOnce * count)
      if (delivered < atOnce * count) throw new Error('a server lost messages while it warmed up')
    }
  })
}
