import { once } from 'node:events'
import { WebSocket } from 'ws'
import { type Case, type Costly, type Place, flood } from './case.ts'
import { clientFrame, openRawWebSocket } from '../raw-connection.ts'
import type { RawWebSocket } from '../raw-connection.ts'
import { TopicClient } from '../topic-client.ts'
import { until } from '../until.ts'

export const topic: Costly = {
  name: 'topic',
  options: async () => ({
    database: 'none',
    flags: ['-topic', 'local:', '-topic-publish', '#', '-rate', '0'],
  }),
  async *cases(place) {
    yield* patternCases(place)
    yield* catchUpCases(place)
  },
}

const command = (value: object): Buffer => clientFrame({ id: 'x', ...value })

/** A hundred patterns that force each lookup down many branches. */
const stars = Array.from({ length: 100 }, (_, index) =>
  Array.from({ length: 8 }, (_, word) => ((index >> word) & 1 ? '*' : 'a')).join('.'),
)
const long = Array.from({ length: 100 }, (_, index) => `${'*.b.'.repeat(15)}${index}${'x'.repeat(400)}`)

/** Patterns that are slow to match, and are added and removed. */
async function* patternCases({ plenum }: Place): AsyncGenerator<Case> {
  const join = (): Promise<RawWebSocket> =>
    openRawWebSocket(plenum.port, '/ws/topics', { headers: { 'Sec-WebSocket-Protocol': 'plenum.v1' } })
  for (const [what, topics] of Object.entries({ stars, long }))
    for (const type of ['subscribe', 'unsubscribe'])
      yield { what: `${type} ${what}`, play: () => flood(join, command({ type, topics })) }
  yield {
    what: 'coming and going',
    play: () =>
      flood(
        join,
        Buffer.concat(['subscribe', 'unsubscribe'].map((type) => command({ type, topics: stars }))),
      ),
  }
  const old = (): Promise<RawWebSocket> => openRawWebSocket(plenum.port, '/')
  yield {
    what: "Moksha's patterns",
    play: () => flood(old, clientFrame({ topic: '__topic_subscribe__', body: '*.a'.repeat(10) })),
  }
}

/** Catching up on everything retained, across 100,000 topics. */
async function* catchUpCases({ plenum }: Place): AsyncGenerator<Case> {
  const client = await TopicClient.v1(plenum)
  const after = client.frames[0]?.data?.cursor
  const publisher = await TopicClient.old(plenum)
  for (let batch = 0; batch < 100; batch++) {
    for (let index = 0; index < 1000; index++)
      publisher.say(`a.topic.of.${batch}.and.${index}`, 'x'.repeat(100))
    await publisher.isHeard()
  }
  const elsewhere = `n.other.1-${Date.now().toString(36)}.unknown`
  for (const [what, request] of Object.entries({
    everything: { topics: ['#'], after },
    nothing: { topics: ['*.nothing.*', 'b'], after },
    'much of it': { topics: stars.map((text) => `${text}.#`), prefixes: ['a.topic.of.1'], after },
    'of another node': { topics: ['#'], after: elsewhere },
  }))
    yield {
      what: `catching up: ${what}`,
      play: async () => {
        const ws = new WebSocket(plenum.socketUrl('/ws/topics'), 'plenum.v1')
        await once(ws, 'open')
        let isThrough = false
        ws.on('message', (data: Buffer) => (isThrough ||= data.includes('"id":"end"')))
        for (let count = 0; count < 5; count++) ws.send(JSON.stringify({ type: 'subscribe', ...request }))
        ws.send('{"type":"unsubscribe","id":"end"}')
        await until('all is answered', () => isThrough, 30_000)
        ws.terminate()
      },
    }
  publisher.leave()
  client.leave()
}
