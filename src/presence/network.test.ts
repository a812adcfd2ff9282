import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { MemoryBus } from '../hub/memory-bus.ts'
import { Nodes } from '../hub/nodes/nodes.ts'
import { Network } from './network.ts'

let now = 0

function openNode(
  number: number,
  bus: MemoryBus,
  heard = (message: string): unknown => `${message} ${number}`,
): Network<string> {
  const nodes = new Nodes({
    ...{ bus, number, key: Buffer.alloc(32, 1), name: `node ${number}`, clock: () => now },
    figures: () => ({ version: '1', connections: 0 }),
    metrics: { counted: () => undefined },
    claims: {
      claim: async () => ({ owner: number, term: 1 }),
      release: async () => undefined,
      gone: async () => [],
      awake: async () => [],
      owned: async () => new Set(),
    },
    onBus: () => undefined,
    onError: (error) => assert.fail(String(error)),
  })
  return new Network<string>(nodes, heard)
}

async function pass(milliseconds: number): Promise<void> {
  for (let left = milliseconds; left > 0; left -= 100) {
    now += 100
    mock.timers.tick(100)
    await new Promise(setImmediate)
  }
}

test('a node that hangs is reported as silent, and nobody waits for it', async (t) => {
  mock.timers.enable({ apis: ['setInterval', 'setTimeout'] })
  t.after(() => mock.timers.reset())
  const medium = new Set<MemoryBus>()
  const buses = [1, 2, 3].map(() => new MemoryBus(medium))
  const [network] = buses.map((bus, index) => openNode(index + 1, bus))
  assert.ok(network)
  await pass(1000)
  const { answers, silent } = await network.ask('hello', { concerned: () => assert.fail('nobody is late') })
  assert.deepEqual([answers.map(String).toSorted(), silent], [['hello 2', 'hello 3'], 0])
  buses[2]?.lose('it hangs')
  const early = network.ask('hello', { concerned: async () => [2] })
  await pass(200)
  assert.deepEqual(await early, { answers: ['hello 2'], silent: 0 })
  await pass(3000)
  for (const [nodes, count] of [
    [[2], 0],
    [[2, 3], 1],
    [null, 1],
  ] as const)
    assert.equal((await network.ask('hello', { concerned: async () => nodes })).silent, count)
  assert.deepEqual(await network.ask('hello'), { answers: ['hello 2'], silent: 1 })
  assert.deepEqual(await network.ask('hello', { node: 3 }), { answers: [], silent: 1 })
})

test('messages sent in one turn are batched on the bus, and keep their order', async (t) => {
  mock.timers.enable({ apis: ['setInterval', 'setTimeout'] })
  t.after(() => mock.timers.reset())
  const medium = new Set<MemoryBus>()
  const bus = new MemoryBus(medium)
  const heard: string[] = []
  const network = openNode(1, bus)
  openNode(2, new MemoryBus(medium), (message) => heard.push(message))
  await pass(1000)
  const published = t.mock.method(bus, 'publish')
  const texts = Array.from({ length: 60 }, (_, n) => String(n))
  for (const text of texts) network.tellAll(text)
  network.tell(2, 'to one')
  assert.deepEqual(await network.ask('last'), { answers: [62], silent: 0 })
  assert.deepEqual(heard, [...texts, 'to one', 'last'])
  assert.equal(published.mock.callCount(), 4)
})

test('a node that has just joined is asked, and asks the others, before any timer has fired', async (t) => {
  mock.timers.enable({ apis: ['setInterval', 'setTimeout'] })
  t.after(() => mock.timers.reset())
  const medium = new Set<MemoryBus>()
  const first = openNode(1, new MemoryBus(medium))
  await pass(1000)
  const second = openNode(2, new MemoryBus(medium))
  for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate)
  assert.deepEqual(await first.ask('hello'), { answers: ['hello 2'], silent: 0 })
  assert.deepEqual(await second.ask('hello'), { answers: ['hello 1'], silent: 0 })
})
