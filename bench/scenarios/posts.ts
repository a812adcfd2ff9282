// What an application posts over HTTP, beside the servers that it could use instead.

import { sign } from 'hono/jwt'
import { apiSecret, jwtSecret, presenceFlags, tokenOf } from '../../test/support/presence-client.ts'
import { until } from '../../test/support/until.ts'
import { BenchPage, kinds, openAll, post } from '../presence/page.ts'
import { clearPresence } from '../presence/tables.ts'
import { cpuSeconds, median, total } from '../process.ts'
import type { Goal, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { portOf, type Stage } from '../stage.ts'
import { Readers } from '../topic/readers.ts'
import { anchors, poster, type TopicServer } from '../topic/servers.ts'
import { endpointOf, of, type Round, rounds, talk, warmingMessages, warmUp, wrong } from '../topic/talk.ts'

const users = sized(1000, 3)
const events = sized(10_000, 6)

type Sending = Readonly<{ pid: number; port: number; pages: BenchPage[] }>

async function gather(stage: Stage, pid: number, port: number, tokens: readonly string[]): Promise<Sending> {
  const pages: BenchPage[] = []
  await openAll(
    users,
    100,
    async (n) => void pages.push(await BenchPage.open(port, kinds['Socket.IO'], tokens[n])),
  )
  stage.after(async () => {
    for (const { ws } of pages) ws.terminate()
  })
  return { pid, port, pages }
}

const heardBy = ({ pages }: Sending): number => total(pages.map((page) => page.events))

/** Returns the microseconds of CPU for each event. */
async function send(server: Sending, count = events): Promise<number> {
  const { pid, port } = server
  const [expected, before] = [heardBy(server) + count, cpuSeconds(pid)]
  await openAll(count, 4, async (n) => {
    await post(port, '/presence/send', apiSecret, { user: `user-${n % users}`, event: ['note', { n }] })
  })
  await until('all events have arrived', () => heardBy(server) >= expected)
  return ((cpuSeconds(pid) - before) * 1e6) / count
}

export const presenceSend: Scenario = {
  name: 'presence-send',
  about: `${events} events are posted, four at a time, each to one of ${users} users; floor: socket.io without authentication`,
  async play(stage) {
    await clearPresence(stage)
    const names = Array.from({ length: users }, (_, n) => `user-${n}`)
    const plenum = await stage.plenum({ flags: await presenceFlags() })
    const own = await gather(
      stage,
      plenum.pid,
      plenum.port,
      await Promise.all(names.map((name) => tokenOf(name))),
    )
    const floor = await stage.floor(undefined, 'plainSocketIo')
    const peer = await gather(stage, floor.pid, portOf(floor), names)
    for (const server of [own, peer]) await send(server, warmingMessages)
    const played: [number, number][] = []
    const heardBefore = heardBy(own)
    while (played.length < rounds) {
      await stage.passTurn()
      played.push([await send(own), await send(peer)])
    }
    return {
      figures: {
        'cpu µs an event, plenum': median(played.map(([ours]) => ours)),
        'cpu µs an event, socket.io': median(played.map(([, theirs]) => theirs)),
      },
      goals: [
        {
          name: "cpu an event, of socket.io's",
          value: median(played.map(([ours, theirs]) => ours / theirs)),
          atMost: 1,
        },
      ],
      lost: 0,
      repeated: heardBy(own) - heardBefore - rounds * events,
    }
  },
}

async function servePosts(stage: Stage): Promise<TopicServer> {
  const flags = [
    '-topic',
    'local:',
    '-topic-jwtkey',
    jwtSecret,
    '-topic-public',
    'org.#',
    '-topic-publish',
    'org.#',
  ]
  const { pid, port } = await stage.plenum({ database: 'none', flags })
  const token = await sign(
    { exp: Math.floor(Date.now() / 1000) + 3600, topics: [], publish: ['org.#'] },
    jwtSecret,
  )
  const publish = poster(port, '/topics/publish', { authorization: `Bearer ${token}` })
  return {
    pids: [pid],
    endpoint: endpointOf(port, 'org.example.0.end'),
    publish: (topic, body) => publish(`{"topic":"${topic}","body":${body}}`),
    stop: async () => undefined,
  }
}

async function serveWrites(stage: Stage): Promise<TopicServer> {
  const floor = await stage.floor(undefined, 'writeFloor')
  const publish = poster(portOf(floor), '/')
  return {
    pids: [floor.pid],
    endpoint: { port: portOf(floor), path: '/', protocol: '', hello: [] },
    publish: (_topic, body) => publish(body),
    stop: floor.stop,
  }
}

export const topicPublish = (name: string, perSecond: number): Scenario => ({
  name,
  about: `${perSecond} messages of 200 bytes are posted each second for ${users} readers; floors: nchan, if installed, and bare writes`,
  async play(stage) {
    const { nchan } = anchors
    const sides: { name: string; server: TopicServer; readers: Readers; played: Round[] }[] = []
    for (const [side, start] of Object.entries({
      plenum: servePosts,
      'bare writes': serveWrites,
      ...(nchan && { nchan }),
    })) {
      const [server, readers] = [await start(stage), new Readers()]
      stage.after(server.stop)
      stage.after(async () => readers.close())
      await warmUp(server)
      await readers.connect(server.endpoint, users)
      // Finding a server's processes takes long enough to disturb a round.
      sides.push({ name: side, server: { ...server }, readers, played: [] })
    }
    for (let round = 0; round < rounds; round++) {
      await stage.passTurn()
      for (const { server, readers, played } of sides)
        played.push(await talk(server, readers, { perSecond, count: users, length: 200 }))
    }
    const own = sides[0]?.played ?? []
    const figures: Record<string, number> = {}
    const goals: Goal[] = []
    for (const { name, played } of sides)
      for (const [figure, label] of [
        ['perDelivery', 'cpu µs a delivery'],
        ['p99', 'p99 ms'],
      ] as const) {
        figures[`${label}, ${name}`] = of(played, (round) => round[figure])
        const value = median(played.map((round, n) => (own[n]?.[figure] ?? NaN) / round[figure]))
        if (played !== own) goals.push({ name: `${label}, of ${name}`, value, atMost: 1.1 })
      }
    return { figures, goals, ...wrong(own) }
  },
})
