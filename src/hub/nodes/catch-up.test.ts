import assert from 'node:assert/strict'
import { test } from 'node:test'
import { begin, openNode, pass, time } from '../../../test/support/simulated-nodes.ts'
import { MemoryBus } from '../memory-bus.ts'

test('a new owner defers deadlines until it has received what the followers had kept', async (t) => {
  const { database, medium } = begin(t)
  const [first, ...others] = [1, 2, 3].map((number) => openNode(database, number, new MemoryBus(medium)))
  await pass(5000)
  assert.equal(first?.room.isCatchingUp, false)
  first?.kill()
  // It only hangs, so both other nodes take the room by force.
  database.living.add(1)
  for (const node of others) node.say(`at ${node.number}`)
  const hasCaughtUp = (): boolean => others.some(({ room }) => room.isOwner && !room.isCatchingUp)
  for (let n = 0; n < 200 && !hasCaughtUp(); n++) await pass(100)
  assert.ok(hasCaughtUp())
  assert.deepEqual(database.words.map(({ text }) => text).toSorted(), ['at 2', 'at 3'])
})

test('an owner defers deadlines when it wakes, even before its first tick, and when it drains', async (t) => {
  const { database, medium } = begin(t)
  const { room } = openNode(database, 1, new MemoryBus(medium))
  await pass(5000)
  time.now += 3000
  assert.equal(room.isCatchingUp, true)
  await pass(1500)
  assert.equal(room.isCatchingUp, true)
  await pass(2000)
  assert.equal(room.isCatchingUp, false)
  await room.drain()
  assert.equal(room.isCatchingUp, true)
})

test('an owner that hears from no follower defers deadlines until they could take the room, but not for ever', async (t) => {
  const { database, medium } = begin(t)
  const buses = [new MemoryBus(medium), new MemoryBus(medium)]
  const [owner] = buses.map((bus, n) => openNode(database, n + 1, bus))
  await pass(5000)
  buses[1]?.lose('unplugged')
  for (let second = 1; second <= 13; second++) {
    await pass(1000)
    assert.equal(owner?.room.isCatchingUp, true, `after ${second} s`)
  }
  await pass(4000)
  assert.equal(owner?.room.isCatchingUp, false)
})
