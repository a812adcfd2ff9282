import { setTimeout as wait } from 'node:timers/promises'
import { cpuSeconds, median, residentBytes } from '../process.ts'
import type { Goal, Outcome, Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import type { Readers } from '../topic/readers.ts'
import { anchors, type TopicServer } from '../topic/servers.ts'
import {
  bare,
  bareTopics,
  bodyLength,
  of,
  type Round,
  rounds,
  seconds,
  serve,
  talk,
  withoutPings,
  warmUp,
  withReaders,
  wrong,
} from '../topic/talk.ts'
import { busScenarios } from './topic-bus.ts'

/** Compares fan-out to wildcard readers with a bare server, and with other servers if `beside` is set. */
function compare(name: string, count: number, perSecond: number, goal: number, beside: boolean): Scenario {
  return {
    name,
    about: `${count} readers of everything, ${perSecond} messages of ${bodyLength} bytes a second`,
    async play(stage) {
      const servers = { plenum: await serve(stage), floor: await bare(stage) }
      if (beside) for (const server of Object.values(servers)) await warmUp(server)
      const played: Record<keyof typeof servers, Round[]> = { plenum: [], floor: [] }
      await withReaders(servers.plenum.endpoint, count, (ours) =>
        withReaders(servers.floor.endpoint, count, async (theirs) => {
          for (let round = 0; round < rounds; round++) {
            played.plenum.push(await talk(servers.plenum, ours, { perSecond, count }))
            // The bare server writes every message separately, and could not sustain a higher rate.
            played.floor.push(
              await talk(servers.floor, theirs, { perSecond: Math.min(perSecond, 50), count }),
            )
          }
        }),
      )
      for (const { stop } of Object.values(servers)) await stop()
      const figures: Record<string, number> = {}
      for (const who of ['plenum', 'floor'] as const) {
        figures[`cpu µs a delivery, ${who}`] = of(played[who], ({ perDelivery }) => perDelivery)
        figures[`p99 ms, ${who}`] = of(played[who], ({ p99 }) => p99)
      }
      const others: number[] = []
      for (const [anchor, start] of Object.entries(beside ? anchors : {})) {
        const server = await start()
        await warmUp(server)
        await withReaders(server.endpoint, count, async (readers) => {
          await wait(shortened(1000))
          const round = await talk(server, readers, { perSecond, count })
          figures[`cpu µs a delivery, ${anchor}`] = round.perDelivery
          figures[`p99 ms, ${anchor}`] = round.p99
          figures[`delivered %, ${anchor}`] = (round.delivered / (perSecond * seconds * count)) * 100
          others.push(round.p99)
        })
        await server.stop()
      }
      const ratio = median(
        played.plenum.map(({ perDelivery }, at) => perDelivery / (played.floor[at]?.perDelivery ?? NaN)),
      )
      const goals: Goal[] = [{ name: 'cpu a delivery, of the floor', value: ratio, atMost: goal }]
      const best = Math.min(...others)
      if (others.length > 0)
        goals.push({
          name: "p99, of the best other's",
          value: (figures['p99 ms, plenum'] ?? NaN) / best,
          atMost: 1,
        })
      return { figures, goals, ...wrong(played.plenum) }
    },
  }
}

const ownPatterns: Scenario = {
  name: 'topic-own',
  about: '10,000 readers, each with a pattern of its own, 2,000 messages a second, each for one of them',
  async play(stage) {
    const [count, perSecond] = sized([10_000, 2000], [5, 50])
    const pattern = 'org.example.{n}.*'
    const server = await serve(stage, { pattern, flags: withoutPings })
    const floor = await bareTopics(stage, pattern)
    const played: Round[] = []
    const bares: Round[] = []
    const silent: number[] = []
    await withReaders(server.endpoint, count, (ours) =>
      withReaders(floor.endpoint, count, async (theirs) => {
        // Both compile their code first.
        await talk(server, ours, { perSecond, count, topics: count })
        await talk(floor, theirs, { perSecond, count, topics: count })
        for (let round = 0; round < sized(5, 1); round++) {
          played.push(await talk(server, ours, { perSecond, count, topics: count }))
          bares.push(await talk(floor, theirs, { perSecond, count, topics: count }))
          // Idle connections cost CPU time too.
          const before = cpuSeconds(server.pids[0] ?? 0)
          await wait(seconds * 1000)
          silent.push((cpuSeconds(server.pids[0] ?? 0) - before) * 1e6)
        }
      }),
    )
    await server.stop()
    await floor.stop()
    const idle = median(silent)
    const [cpu, min] = [played, bares].map((list) => of(list, ({ perDelivery }) => perDelivery)) as [
      number,
      number,
    ]
    return {
      figures: {
        'cpu µs a delivery': cpu,
        'cpu µs a delivery, floor': min,
        'cpu a delivery, of the floor': cpu / min,
        '% of a core in silence': idle / seconds / 1e4,
        'p99 ms': of(played, ({ p99 }) => p99),
      },
      goals: [],
      ...wrong(played),
    }
  },
}

const storm: Scenario = {
  name: 'topic-storm',
  about: '10,000 readers enter and subscribe at once',
  async play(stage) {
    const count = sized(10_000, 5)
    const floor = await bare(stage)
    const min = await withReaders(floor.endpoint, count, async (_readers, seconds) => seconds, count)
    await floor.stop()
    const server = await serve(stage)
    const play = async (readers: Readers, seconds: number): Promise<Outcome> => {
      const round = await talk(server, readers, { perSecond: 10, count })
      await server.stop()
      return {
        figures: {
          'seconds until all are in': seconds,
          'seconds until all are in, floor': min,
          'seconds, of the floor': seconds / min,
          'p99 ms of 10 messages a second then': round.p99,
        },
        goals: [],
        ...wrong([round]),
      }
    }
    return await withReaders(server.endpoint, count, play, count)
  },
}

const refused: Scenario = {
  name: 'topic-refused',
  about: '1,000 pages that come back at once, for ever, to a node that is full',
  async play(stage) {
    const server = await serve(stage, { flags: ['-maxconnections', '1'] })
    const floor = await bare(stage)
    return await withReaders(server.endpoint, 1, async (readers) => {
      const ours = await beRefused(readers, server, '/')
      const min = await beRefused(readers, floor, '/refused')
      await server.stop()
      await floor.stop()
      return {
        figures: {
          'requests a second': ours.perSecond,
          '% of a core': ours.core,
          'cpu µs a request': ours.cpu,
          'cpu µs a request, floor': min.cpu,
          'requests a second, of the floor': ours.perSecond / min.perSecond,
          'cpu a request, of the floor': ours.cpu / min.cpu,
        },
        goals: [],
        lost: 0,
        repeated: 0,
      }
    })
  },
}

/** Makes 1,000 refused clients retry continuously, and measures after each has tried once. */
async function beRefused(readers: Readers, { pids: [pid = 0], endpoint }: TopicServer, path: string) {
  const [count, first, during] = sized([1000, 5, 60], [2, 0.1, 0.2])
  const insisting = readers.retryRefused(endpoint.port, path, count, first + during)
  await wait(first * 1000)
  const before = cpuSeconds(pid)
  const asked = (await insisting) - count
  const used = cpuSeconds(pid) - before
  return { perSecond: asked / during, core: (used / during) * 100, cpu: (used * 1e6) / asked }
}

const stopped: Scenario = {
  name: 'topic-slow',
  about: '1,000 readers of everything, 100 of whom stop reading; 50 messages a second',
  async play(stage) {
    const server = await serve(stage)
    const [count, except, perSecond] = sized([1000, 100, 50], [4, 1, 50])
    return await withReaders(server.endpoint, count, async (readers) => {
      const before: Round[] = []
      const during: Round[] = []
      for (let round = 0; round < rounds; round++)
        before.push(await talk(server, readers, { perSecond, count, except }))
      const memory = residentBytes(server.pids[0] ?? 0)
      await readers.pause(except)
      // Send more than the kernel buffers for them.
      for (let said = 0; said < sized(200, 3); said++) {
        server.publish('org.example.0.end', `"${'x'.repeat(50_000)}"`)
        await wait(20)
      }
      for (let round = 0; round < rounds; round++)
        during.push(await talk(server, readers, { perSecond, count, except }))
      const grown = (residentBytes(server.pids[0] ?? 0) - memory) / 2 ** 20
      await server.stop()
      const [without, with100] = [before, during].map((list) => of(list, ({ p99 }) => p99)) as [
        number,
        number,
      ]
      return {
        figures: { 'p99 ms without them': without, 'p99 ms with them': with100, 'memory growth MB': grown },
        goals: [{ name: "the others' p99, of that without them", value: with100 / without, atMost: 1.1 }],
        ...wrong([...before, ...during]),
      }
    })
  },
}

/** The topic door's scenarios, compared with a bare server and with Debian's brokers and servers. */
export const topics: readonly Scenario[] = [
  compare('topic-fan-out', sized(1000, 3), 50, 1.1, true),
  compare('topic-big', sized(5000, 3), 10, 1.1, false),
  compare('topic-fast', sized(1000, 3), 500, 0.3, false),
  ownPatterns,
  storm,
  refused,
  stopped,
  ...busScenarios,
]
