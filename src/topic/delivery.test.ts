import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { Client, open, settled } from '../../test/support/topic-hub.ts'
import { manySockets } from '../hub/rest.ts'

/** Readers of the topics that `topicOf` gives them. Passing message 1 to all of them has just taken 10 ms. */
async function afterLongPass(t: TestContext, topicOf: (reader: number) => string = () => 'news') {
  let now = 0
  const { hub, source } = open(null, { clock: () => now })
  const clients = Array.from({ length: manySockets }, () => new Client(hub))
  const topics = clients.map((_, n) => topicOf(n))
  for (const [n, client] of clients.entries()) await client.subscribe([topics[n]])
  const [ann, bob] = clients
  t.mock.timers.enable({ apis: ['setTimeout'] })
  t.mock.method(ann.socket, 'write').mock.mockImplementationOnce(() => (now += 10))
  async function say(body: number): Promise<void> {
    for (const topic of new Set(topics)) source.say(topic, String(body))
    await settled()
  }
  async function wait(ms: number): Promise<void> {
    now += ms
    t.mock.timers.tick(ms)
    await settled()
  }
  await say(1)
  assert.deepEqual(bodiesOf(bob), [1])
  return { hub, ann, bob, say, wait }
}

const bodiesOf = (client: Client): number[] => client.heard().map(({ body }) => body)

test('after a long pass to many readers, messages wait in order for one write', async (t) => {
  const { ann, bob, say, wait } = await afterLongPass(t)
  await say(2)
  await wait(24)
  await say(3)
  assert.deepEqual(bodiesOf(bob), [])
  await wait(1)
  assert.deepEqual(bodiesOf(bob), [2, 3])
  assert.equal(ann.socket.write.mock.callCount(), 2)
})

test('readers who share no messages never wait', async (t) => {
  const { bob, say } = await afterLongPass(t, (reader) => `user.${reader}`)
  await say(2)
  assert.deepEqual(bodiesOf(bob), [2])
})

test('a reader who is settled or subscribes during a rest gets each message once', async (t) => {
  const { hub, ann, bob, say, wait } = await afterLongPass(t)
  await say(2)
  hub.settle(ann.reader)
  await bob.subscribe(['other'])
  const late = new Client(hub)
  await late.subscribe(['news'])
  assert.deepEqual([ann, bob, late].map(bodiesOf), [[2], [2], []])
  await say(3)
  await wait(25)
  assert.deepEqual([ann, bob, late].map(bodiesOf), [[3], [3], [3]])
})

test('a stop during a rest sends what waits', async (t) => {
  const { hub, bob, say } = await afterLongPass(t)
  await say(2)
  await hub.drain(0)
  assert.deepEqual(bodiesOf(bob), [2])
})
