import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { RoomCodec, OwnedRoom, SharedHooks } from './contracts.ts'
import type { Item, DirectMessage } from './messages.ts'
import type { Nodes } from './nodes.ts'
import { Owner } from './owner.ts'

type Word = Readonly<{ text: string }>

/** Creates an owner with a stub room, and records its broadcasts and direct messages. */
function open() {
  const told: Item[] = []
  const numbers: number[] = []
  const directMessages: [to: number, type: DirectMessage['type']][] = []
  const pushed: string[] = []
  const alone: (() => Promise<unknown>)[] = []
  const nodes = {
    number: 1,
    tell: async (_room: string, seq: number, { items }: { items: readonly Item[] }) => {
      told.push(...items)
      numbers.push(seq)
    },
    send: (to: number, _room: string, { type }: DirectMessage) => void directMessages.push([to, type]),
  } as unknown as Nodes
  const codec = {
    jobFrom: (packed: Word) => packed,
    withOrigin: (word: Word) => word,
    view: (view: string) => view,
    fact: (fact: string) => fact,
    factFrom: (packed: unknown) => packed as string,
  } as unknown as RoomCodec<string, Word, string, Word>
  let hooks = {} as SharedHooks<string, Word, string, Word>
  const room = {
    draining: false,
    push: (...jobs: Word[]) => void pushed.push(...jobs.map(({ text }) => text)),
    alone: (work: () => Promise<unknown>) => new Promise((resolve) => alone.push(() => work().then(resolve))),
    load: async () => 'the view',
    wake: () => undefined,
  } as unknown as OwnedRoom<string, Word>
  const owner = new Owner<string, Word, string, Word>({
    ...{ name: 'room.1', term: 1, nodes, codec, clock: () => 0, moved: () => undefined },
    replica: { view: null },
    lost: () => [],
    hooks: { published: () => undefined } as unknown as SharedHooks<string, Word, string, Word>,
    open: (shared) => {
      hooks = shared
      return room
    },
  })
  const say = (from: number, after: number, ...jobs: [n: number, text: string][]): void =>
    owner.receive(from, {
      type: 'do',
      after,
      upTo: jobs.at(-1)?.[0] ?? after,
      jobs: jobs.map(([n, text]) => [n, { text }] as const),
    })
  return {
    owner,
    told,
    numbers,
    directMessages,
    pushed,
    alone,
    say,
    publish: (fact: string) => hooks.published([fact]),
  }
}

test('nodes that request a room’s view are answered together', async () => {
  const { owner, told, alone } = open()
  for (const node of [2, 2, 3, 2]) owner.receive(node, { type: 'attach', mark: 0 })
  assert.equal(alone.length, 1)
  await alone[0]?.()
  owner.receive(4, { type: 'attach', mark: 7 })
  await alone[1]?.()
  owner.flush()
  assert.deepEqual(told, [
    { type: 'view', to: { 2: 0, 3: 0 }, view: 'the view' },
    { type: 'view', to: { 4: 7 }, view: 'the view' },
  ])
})

test('a node’s jobs are done in order, once each, and never before all earlier ones', () => {
  const { owner, directMessages, pushed, say } = open()
  say(2, 0, [1, 'a'])
  assert.deepEqual(directMessages.splice(0), [[2, 'attachAgain']], 'who it is has to be known first')
  owner.receive(2, { type: 'attach', mark: 0 })
  say(2, 0, [1, 'a'], [2, 'b'])
  say(2, 0, [1, 'a'], [2, 'b'])
  say(2, 5, [6, 'd'])
  assert.deepEqual(directMessages.splice(0), [[2, 'attachAgain']], 'something is missing')
  say(2, 2, [5, 'c'])
  assert.deepEqual(pushed, ['a', 'b', 'c'])
  // A node that was silent must report its clients again.
  owner.lost(2, false)
  say(2, 5, [6, 'd'])
  owner.back(2)
  assert.deepEqual(directMessages, [
    [2, 'attachAgain'],
    [2, 'attachAgain'],
  ])
  assert.deepEqual(pushed, ['a', 'b', 'c'])
})

test('nothing is published if no node listens; the latest sequence number is repeated once', () => {
  const { owner, told, numbers, publish } = open()
  publish('unheard')
  owner.flush()
  assert.deepEqual(told, [])
  owner.receive(2, { type: 'attach', mark: 0 })
  publish('heard')
  owner.flush()
  assert.deepEqual(told, [{ type: 'facts', facts: ['heard'] }])
  // The repeated number shows a node that it has missed a message.
  for (let n = 0; n < 3; n++) owner.tick()
  assert.deepEqual(numbers, [numbers[0], numbers[0]])
})
