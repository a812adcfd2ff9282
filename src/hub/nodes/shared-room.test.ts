import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random, seed } from '../../../test/support/random.ts'
import {
  begin,
  Database,
  openNode,
  ownerly,
  pass,
  time,
  turns,
} from '../../../test/support/simulated-nodes.ts'
import { type Bus, type BusMessage, type BusSubscriber } from '../bus.ts'
import { MemoryBus } from '../memory-bus.ts'

/** A bus that silently drops some messages and duplicates others. */
class BadBus implements Bus {
  readonly maxBodyBytes: number
  readonly #bus: MemoryBus
  readonly #random: Random
  isBad = true

  constructor(bus: MemoryBus, random: Random) {
    this.#bus = bus
    this.#random = random
    this.maxBodyBytes = bus.maxBodyBytes
  }

  async publish(topic: string, message: BusMessage): Promise<void> {
    if (this.isBad && this.#random.chance(0.1)) return
    await this.#bus.publish(topic, message)
    if (this.isBad && this.#random.chance(0.1)) await this.#bus.publish(topic, message)
  }

  subscribe(topic: string, subscriber: BusSubscriber): () => void {
    return this.#bus.subscribe(topic, subscriber)
  }
}

test('a line sent at any node is stored by the owner and announced on all nodes', async (t) => {
  const { database, medium } = begin(t)
  const first = openNode(database, 1, new MemoryBus(medium))
  await turns()
  const second = openNode(database, 2, new MemoryBus(medium))
  first.say('a')
  second.say('b')
  await pass(1000)
  assert.equal(first.room.isOwner, true)
  assert.equal(second.room.isOwner, false)
  assert.deepEqual(first.words, second.words)
  assert.deepEqual(new Set(first.words), new Set(['a', 'b']))
  // The door finds an answer's recipient by the connection.
  assert.deepEqual(second.answered, ['b'])
  assert.ok(first.answered.includes('a'))
})

test('another node takes over from a killed one, and the jobs sent to the killed node are done once', async (t) => {
  const { database, medium } = begin(t)
  const nodes = [1, 2, 3].map((number) => openNode(database, number, new MemoryBus(medium)))
  await pass(3000)
  const [owner, ...others] = nodes
  for (const node of others) node.say(`before, at ${node.number}`)
  await turns(3)
  owner?.kill()
  for (const node of others) node.say(`after, at ${node.number}`)
  await pass(6000)
  const texts = database.words.map(({ text }) => text)
  assert.deepEqual([...texts].sort(), ['after, at 2', 'after, at 3', 'before, at 2', 'before, at 3'])
  for (const node of others) assert.deepEqual(node.words, texts)
  assert.equal(others.filter(({ room }) => room.isOwner).length, 1)
})

test('the connections of a node that dies before its first heartbeat are lost', async (t) => {
  const { database, medium } = begin(t)
  const [owner, other] = [1, 2].map((number) => openNode(database, number, new MemoryBus(medium)))
  await turns()
  other?.kill()
  await pass(3000)
  assert.deepEqual(owner?.lostNodes, new Set([2]))
})

test('a room is taken over within 1.5 s if somebody is waiting', async (t) => {
  const { database, medium } = begin(t)
  const [owner, other] = [1, 2].map((number) => openNode(database, number, new MemoryBus(medium)))
  await pass(3000)
  owner?.kill()
  other?.say('waits')
  await pass(1500)
  assert.deepEqual(other?.words, ['waits'])
})

test('a line that is being stored when another node takes the room over is stored once', async (t) => {
  begin(t)
  for (let delay = 0; delay < 12; delay++) {
    const { database, medium } = { database: new Database(), medium: new Set<MemoryBus>() }
    const [first, second] = [1, 2].map((number) => openNode(database, number, new MemoryBus(medium)))
    await pass(3000)
    first?.say('before')
    await turns(delay)
    database.claim(2, true)
    first?.room.moved()
    second?.say('wakes it')
    await pass(8000)
    const texts = database.words.map(({ text }) => text).toSorted()
    assert.deepEqual(texts, ['before', 'wakes it'], `${delay} turns later`)
    assert.deepEqual([first?.room.isOwner, second?.room.isOwner], [false, true])
    for (const node of [first, second]) node?.kill()
  }
})

test('a room moves to the node where its people are, and lines sent meanwhile are stored once', async (t) => {
  const { database, medium } = begin(t)
  const [first, second] = [1, 2].map((number) => openNode(database, number, new MemoryBus(medium)))
  await pass(5000)
  assert.equal(first?.room.isOwner, true)
  if (first) first.people.areHere = false
  const texts = Array.from({ length: 50 }, (_, n) => `${n}`)
  for (const text of texts) {
    second?.say(text)
    await pass(100)
  }
  assert.deepEqual([second?.room.isOwner, first?.forgotten], [true, 1])
  assert.deepEqual(
    database.words.map(({ text }) => text),
    texts,
  )
  assert.deepEqual(second?.words, texts)
})

test('jobs that concern only an owner are not forwarded', async (t) => {
  const { database, medium } = begin(t)
  const [first, second] = [1, 2].map((number) => openNode(database, number, new MemoryBus(medium)))
  await pass(3000)
  first?.say(ownerly)
  second?.say(ownerly)
  second?.say('a word')
  await pass(1000)
  assert.deepEqual(
    database.words.map(({ text, from }) => [text, from]),
    [
      [ownerly, 1],
      ['a word', 2],
    ],
  )
})

test('a node that has lost its rooms disconnects its clients after hearing from nobody for 10 s, and not before', async (t) => {
  const { database, medium } = begin(t)
  const bus = new MemoryBus(medium)
  const [first] = [openNode(database, 1, bus), openNode(database, 2, new MemoryBus(medium))]
  await pass(20_000)
  bus.lose('unplugged')
  await pass(5000)
  assert.equal(first.room.isOwner, true, 'its own clients are served')
  const movedAt = time.now
  database.claim(2, true)
  first.room.moved()
  await pass(9000)
  assert.deepEqual(first.unreached, [])
  await pass(3000)
  assert.ok((first.unreached[0] ?? 0) >= movedAt + 10_000)
})

test('an owner that is not heard keeps the room while the database shows it at work, and loses it when it hangs', async (t) => {
  const { database, medium } = begin(t)
  const bus = new MemoryBus(medium)
  const [first, second] = [openNode(database, 1, bus), openNode(database, 2, new MemoryBus(medium))]
  database.awake.add(1).add(2)
  await pass(5000)
  assert.equal(second.nodes.trouble, null)
  bus.lose('unplugged')
  await pass(30_000)
  assert.deepEqual(database.owner, { owner: 1, term: 1 })
  assert.match(second.nodes.trouble ?? '', /shows node 1 at work/)
  assert.deepEqual([first.nodes.isIsolated, second.nodes.isIsolated], [true, true])
  assert.deepEqual([first.unreached.length > 0, second.unreached.length > 0], [false, true])
  database.awake.delete(1)
  await pass(3000)
  assert.equal(database.owner.owner, 2)
  assert.equal(second.nodes.trouble, null)
})

test('nodes that were suspended neither take rooms from each other nor disconnect their clients when they wake', async (t) => {
  const { database, medium } = begin(t)
  const bus = new MemoryBus(medium)
  const nodes = [openNode(database, 1, new MemoryBus(medium)), openNode(database, 2, bus)]
  await pass(20_000)
  // No timer has run meanwhile.
  time.now += 15_000
  await pass(1000)
  bus.lose('it has not answered')
  time.now += 15_000
  await pass(1000)
  bus.restore()
  await pass(3000)
  assert.deepEqual(database.owner, { owner: 1, term: 1 })
  for (const { unreached } of nodes) assert.deepEqual(unreached, [])
})

test('a stopped owner gives up the room immediately; one that hangs loses it, and becomes a follower when it wakes', async (t) => {
  const { database, medium } = begin(t)
  const [first, second] = [1, 2].map((number) => openNode(database, number, new MemoryBus(medium)))
  await pass(3000)
  first?.room.close()
  await turns(40)
  assert.equal(second?.room.isOwner, true)
  const third = openNode(database, 3, new MemoryBus(medium))
  await pass(1000)
  // Its room has been taken over by force, and it does not know that.
  database.claim(3, true)
  second?.say('late')
  await pass(6000)
  assert.deepEqual([second?.room.isOwner, third.room.isOwner], [false, true])
  assert.deepEqual(third.words, ['late'])
  assert.deepEqual(second?.words, ['late'])
})

test('a bus that drops and duplicates messages causes delays, but no wrong results', async (t) => {
  const random = new Random(seed)
  const { database, medium } = begin(t)
  const buses: BadBus[] = []
  let lastNumber = 0
  const open = () => {
    const bus = new BadBus(new MemoryBus(medium), random)
    buses.push(bus)
    return openNode(database, ++lastNumber, bus)
  }
  const nodes = [open(), open(), open()]
  const said: string[] = []
  for (let step = 0; step < 300; step++) {
    const node = random.pick(nodes)
    const text = `${step}`
    node.say(text)
    said.push(text)
    if (random.chance(0.3)) await pass(100 * (1 + random.below(10)))
    if (!random.chance(0.02)) continue
    // A killed node may lose its pending jobs, so let them finish first.
    await pass(20_000)
    const killed = nodes.splice(random.below(nodes.length), 1)
    for (const one of killed) one.kill()
    nodes.push(open())
  }
  for (const bus of buses) bus.isBad = false
  await pass(30_000)
  const texts = database.words.map(({ text }) => text)
  assert.deepEqual(
    {
      lost: said.filter((text) => !texts.includes(text)),
      doubled: texts.filter((text, n) => texts.indexOf(text) !== n),
    },
    { lost: [], doubled: [] },
  )
  for (const node of nodes) {
    assert.deepEqual(node.words, texts, `node ${node.number} has the record`)
    assert.deepEqual(node.unreached, [], 'the bus is there')
  }
})
