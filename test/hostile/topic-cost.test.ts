import { once } from 'node:events'
import { after, test } from 'node:test'
import { WebSocket } from 'ws'
import { flood, startWatched, turnLimit } from '../support/loop.ts'
import { clientFrame, openRawWebSocket } from '../support/raw-connection.ts'
import type { RawWebSocket } from '../support/raw-connection.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

// The longest event loop turn that one client can cause at the topic door, while the door retains as much as
// it may.

const { plenum, loop } = await startWatched({
  database: 'none',
  flags: ['-topic', 'local:', '-topic-publish', '#', '-rate', '0'],
})
after(() => plenum.kill())
const holdsUp = turnLimit(loop)

const join = (): Promise<RawWebSocket> =>
  openRawWebSocket(plenum.port, '/ws/topics', { headers: { 'Sec-WebSocket-Protocol': 'plenum.v1' } })
const command = (value: object): Buffer => clientFrame({ id: 'x', ...value })

/** A hundred patterns that force each lookup down many branches. */
const stars = Array.from({ length: 100 }, (_, index) =>
  Array.from({ length: 8 }, (_, word) => ((index >> word) & 1 ? '*' : 'a')).join('.'),
)
const long = Array.from({ length: 100 }, (_, index) => `${'*.b.'.repeat(15)}${index}${'x'.repeat(400)}`)

test('patterns that are slow to match, and are added and removed', async () => {
  for (const [what, topics] of Object.entries({ stars, long }))
    for (const type of ['subscribe', 'unsubscribe'])
      await holdsUp(`${type} ${what}`, () => flood(join, command({ type, topics })))
  await holdsUp('coming and going', () =>
    flood(join, Buffer.concat(['subscribe', 'unsubscribe'].map((type) => command({ type, topics: stars })))),
  )
  const old = (): Promise<RawWebSocket> => openRawWebSocket(plenum.port, '/')
  await holdsUp("Moksha's patterns", () =>
    flood(old, clientFrame({ topic: '__topic_subscribe__', body: '*.a'.repeat(10) })),
  )
})

test('catching up on everything retained, across 100,000 topics', async () => {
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
    await holdsUp(what, async () => {
      const ws = new WebSocket(plenum.socketUrl('/ws/topics'), 'plenum.v1')
      await once(ws, 'open')
      let isThrough = false
      ws.on('message', (data: Buffer) => (isThrough ||= data.includes('"id":"end"')))
      for (let count = 0; count < 5; count++) ws.send(JSON.stringify({ type: 'subscribe', ...request }))
      ws.send('{"type":"unsubscribe","id":"end"}')
      await until('all is answered', () => isThrough, 30_000)
      ws.terminate()
    })
  publisher.leave()
  client.leave()
})
