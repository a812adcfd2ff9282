import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as shared from '../kit/talk/command-queue.ts'
import type { Moment } from '../kit/talk/command-queue.ts'
import * as votes from './command-queue.ts'
import type { CommandQueue } from './command-queue.ts'
import type { Command } from './protocol.ts'

const say = (message: string): Command => ({ type: 'message', message })
const vote = (poll: number, vote: number): Command => ({ type: 'vote', poll, question: 'q', vote })
const ids = (queue: CommandQueue) => queue.map(({ id }) => id)
const due = (queue: CommandQueue, now: number) => commandQueue.due(queue, at(now))?.id ?? null
const hour = 3_600_000
const commandQueue = { ...shared, ...votes }
const fresh = votes.freshFor(hour)
/** A page's monotonic clock starts when the page loads; the server's clock is years ahead. */
const at = (steady: number): Moment => ({ steady, server: 1_773_000_000_000 + steady })

test('a holder’s votes go together, but none overtakes a vote for the same member or another command', () => {
  const entry = (id, member, more = {}) => ({ id, command: { type: 'vote', for: member }, tries: 0, ...more })
  const after = (...others) => votes.furtherVote([entry('sent', 2, { onWire: true }), ...others])?.id
  assert.equal(after(entry('other', 3)), 'other')
  assert.equal(after(entry('same', 2), entry('other', 3)), undefined)
  assert.equal(after(entry('refused', 3, { tries: 1 })), undefined)
  assert.equal(after({ command: { type: 'delegate' } }, entry('other', 3)), undefined)
})

test('queued commands keep their order: none overtakes a command that is waiting for a retry', () => {
  let queue: CommandQueue = []
  for (const id of ['a', 'b', 'c']) queue = commandQueue.enqueue(queue, id, say(id), at(0))
  assert.equal(due(queue, 10), 'a')
  queue = commandQueue.sent(queue, 'a', at(10))
  assert.equal(due(queue, 20), null)
  queue = commandQueue.again(queue, 'a', at(20), fresh)
  assert.equal(due(queue, 30), null)
  assert.equal(due(queue, 5000), 'a')
  assert.equal(due(commandQueue.answered(queue, 'a'), 5000), 'b')
})

test('only the last of several unsent votes counts', () => {
  let queue = commandQueue.enqueue([], 'a', vote(8, 0), at(0))
  queue = commandQueue.enqueue(queue, 'b', vote(8, 1), at(1))
  assert.deepEqual(ids(queue), ['b'])
  queue = commandQueue.enqueue(commandQueue.sent(queue, 'b', at(2)), 'c', vote(8, 0), at(3))
  assert.deepEqual(ids(queue), ['b', 'c'])
  assert.deepEqual(ids(commandQueue.lateVotes(queue, 9)), ['c'])
  assert.deepEqual(ids(commandQueue.lateVotes(queue, 8)), [])
})

test('a sent command is not resent on the same connection, but is resent on the next one', () => {
  let queue = commandQueue.sent(commandQueue.enqueue([], 'a', say('a'), at(0)), 'a', at(5))
  assert.equal(due(queue, 10), null)
  assert.equal(commandQueue.isUnderWay(queue), true)
  queue = commandQueue.joined(commandQueue.lost(queue), at(20), fresh)
  assert.equal(commandQueue.isUnderWay(queue), false)
  assert.equal(due(queue, 20), 'a')
})

test('a teller’s page sends its key without asking for confirmation', () => {
  const key = { type: 'sealurn', poll: 8, key: 'B' } as const
  const queue = commandQueue.joined(commandQueue.enqueue([], 'key', key, at(0)), at(100_000), fresh)
  assert.equal(due(queue, 100_000), 'key')
})

test('a command that the server may have forgotten needs confirmation, as does a chair’s command after a minute', () => {
  let queue = commandQueue.sent(commandQueue.enqueue([], 'old', say('old'), at(0)), 'old', at(0))
  queue = commandQueue.enqueue(queue, 'new', say('new'), at(hour))
  queue = commandQueue.enqueue(queue, 'finish', { type: 'finish' }, at(hour - 100_000))
  queue = commandQueue.joined(commandQueue.lost(queue), at(hour + 1), fresh)
  assert.deepEqual(
    queue.map(({ id, asks }) => [id, asks]),
    [
      ['old', true],
      ['new', false],
      ['finish', true],
    ],
  )
  assert.equal(due(queue, hour + 2), 'new')
  const resubmitted = commandQueue.resubmitted(queue, 'old', 'other', at(hour + 3))
  assert.equal(due(resubmitted, hour + 3), 'other')
  assert.deepEqual(ids(commandQueue.answered(resubmitted, 'new')), ['other', 'finish'])
})

test('a command that keeps failing blocks only its own kind, until it is too old to retry without confirmation', () => {
  let queue = commandQueue.enqueue([], 'line', say('line'), at(0))
  queue = commandQueue.enqueue(queue, 'next', say('next'), at(1))
  queue = commandQueue.enqueue(queue, 'vote', vote(8, 0), at(2))
  queue = commandQueue.enqueue(queue, 'finish', { type: 'finish' }, at(3))
  let time = 10
  for (const tried of ['line', 'line', 'line']) {
    assert.equal(due(queue, time), tried)
    queue = commandQueue.sent(queue, tried, at(time))
    assert.equal(due(queue, time + 5000), null, 'one is under way')
    queue = commandQueue.again(queue, tried, at(time), fresh)
    time += 2000
  }
  assert.equal(due(queue, time), 'vote', 'it is overtaken once it is stuck')
  queue = commandQueue.answered(queue, 'vote')
  assert.equal(due(queue, time), 'finish')
  queue = commandQueue.answered(queue, 'finish')
  assert.equal(due(queue, time), null, 'what was said after it waits')
  assert.equal(due(queue, time + 5000), 'line', 'and it is tried again within five seconds')
  queue = commandQueue.again(commandQueue.sent(queue, 'line', at(hour)), 'line', at(hour + 11), fresh)
  assert.deepEqual([queue[0]?.asks, due(queue, hour + 12)], [true, 'next'])
})

test('a chair’s command that keeps failing needs confirmation after a minute', () => {
  let queue = commandQueue.sent(
    commandQueue.enqueue([], 'finish', { type: 'finish' }, at(0)),
    'finish',
    at(0),
  )
  queue = commandQueue.again(queue, 'finish', at(59_000), fresh)
  assert.equal(queue[0]?.asks, false)
  queue = commandQueue.again(commandQueue.sent(queue, 'finish', at(60_000)), 'finish', at(61_000), fresh)
  assert.equal(queue[0]?.asks, true)
})

test('notes are sent however long they have waited, unlike other changes of an item', () => {
  assert.equal(fresh({ type: 'item', item: 1, notes: 'Agreed.' }), Infinity)
  assert.equal(fresh({ type: 'item', item: 1, state: 'withdrawn' }), 60_000)
})
