import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { begin, openNode, pass } from '../../../test/support/simulated-nodes.ts'
import type { Bus } from '../bus.ts'
import { MemoryBus } from '../memory-bus.ts'

/** An owner and a follower. What the owner publishes on the topics of `way.holds` is kept in `way.held`. */
async function open(t: TestContext) {
  const { database, medium } = begin(t)
  const [bus, followerBus] = [new MemoryBus(medium), new MemoryBus(medium)]
  const way = { holds: [] as string[], held: [] as (() => Promise<void>)[] }
  const slow: Bus = {
    maxBodyBytes: bus.maxBodyBytes,
    subscribe: (topic, subscriber) => bus.subscribe(topic, subscriber),
    async publish(topic, message) {
      if (way.holds.includes(topic)) way.held.push(() => bus.publish(topic, message))
      else await bus.publish(topic, message)
    },
  }
  const [owner, follower] = [openNode(database, 1, slow), openNode(database, 2, followerBus)]
  await pass(3000)
  const look = async (): Promise<void> => {
    await follower.room.followRecord(database.words.length)
    await pass(1000)
  }
  return { database, way, owner, follower, look }
}

test('a follower that stays behind the record attaches again, even though the bus showed no gap', async (t) => {
  const { way, owner, follower, look } = await open(t)
  way.holds = ['room.1']
  owner.say('a')
  await pass(2000)
  way.holds = []
  await look()
  assert.deepEqual(follower.words, [], 'it may still be on its way')
  await look()
  assert.deepEqual(follower.words, ['a'])
})

test('a line that the owner does not know about costs one snapshot', async (t) => {
  const { database, follower, look } = await open(t)
  database.words.push({ name: null, text: 'of another program', from: 0 })
  for (let n = 0; n < 6; n++) await look()
  assert.equal(follower.reloads.length, 2)
})

test('late facts and snapshots do not change a view that was read from the database', async (t) => {
  const { way, owner, follower, look } = await open(t)
  way.holds = ['room.1', 'nodes']
  owner.say('a')
  await pass(3000)
  await look()
  owner.say('b')
  await pass(500)
  await look()
  assert.deepEqual(follower.words, ['a', 'b'])
  way.holds = []
  for (const publish of way.held) await publish()
  follower.say('c')
  await pass(3000)
  assert.deepEqual(follower.words, ['a', 'b', 'c'])
  assert.deepEqual(
    follower.reloads,
    follower.reloads.toSorted((a, b) => a - b),
  )
})

test('a follower does not read ahead of an owner that has lost the room', async (t) => {
  const { database, way, follower } = await open(t)
  way.holds = ['room.1', 'nodes']
  await pass(3000)
  database.living.add(3)
  database.claim(3, true)
  database.words.push({ name: null, text: 'a', from: 3 })
  await follower.room.followRecord(1)
  assert.deepEqual(follower.words, [])
  await pass(500)
  await follower.room.followRecord(1)
  assert.deepEqual(follower.words, ['a'])
})
