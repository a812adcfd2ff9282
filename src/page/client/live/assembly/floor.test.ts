import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endOf, type Floor, handsWritten, markPassed } from './floor.ts'

const speaker: Floor['speaker'] = {
  ...{ number: 7, user: 1, name: 'Ada', note: '', left: 60_000, paused: false },
  kind: 'speak',
}

const floorOf = (toldAt: number, changes: object = {}): Floor => ({
  speaker: { ...speaker, ...changes },
  ...{ queue: [], waiting: 0, open: true, called: false, hands: null },
  ...{ yourPlace: null, yourKinds: [], yourHand: null, toldAt },
})

test('a delayed frame does not prolong a speech; a pause and the next speech do', () => {
  const first = endOf(floorOf(1000), null)
  assert.deepEqual(first, { speech: 7, endsAt: 61_000 })
  assert.deepEqual(endOf(floorOf(3000, { left: 59_000 }), first), first)
  const paused = endOf(floorOf(9000, { left: 52_000, paused: true }), first)
  assert.equal(paused, null)
  assert.deepEqual(endOf(floorOf(20_000, { left: 52_000 }), paused), { speech: 7, endsAt: 72_000 })
  assert.deepEqual(endOf(floorOf(5000, { number: 8 }), first), { speech: 8, endsAt: 65_000 })
  assert.equal(endOf(floorOf(5000, { left: null }), first), null)
})

test('the 30-second mark and the end of time are each announced once, and not to somebody who arrives later', () => {
  const heard = (seconds: readonly (number | null)[]) =>
    seconds.flatMap((left, index) => markPassed(seconds[index - 1] ?? null, left) ?? [])
  assert.deepEqual(heard([32, 31, 30, 29, 28, 2, 1, 0, -1, -2]), [30, 0])
  assert.deepEqual(heard([29, 28, 27]), [])
  assert.deepEqual(heard([-5, -6]), [])
  // The page was asleep.
  assert.deepEqual(heard([31, 12, 11]), [])
  assert.deepEqual(heard([null, 30, 29]), [])
})

const line = (from: number, name: string, text: string) => ({ id: 5, from, name, text })

test('a member who writes "hand" counts as wanting to speak, until they have spoken', () => {
  const lines = [
    line(1, 'Ada', 'Hand!'),
    line(2, 'Ben', 'on the other hand'),
    line(3, 'Cleo', '✋'),
    line(4, 'Dan', 'hand'),
    line(-1, '', 'Ada has the floor'),
  ]
  assert.deepEqual(
    handsWritten(lines, (user) => user === 4, { spoke: new Map(), isShared: () => false }),
    [3],
  )
})

test('a written hand stays up when a namesake gets the floor', () => {
  const lines = [line(1, 'Ada', 'hand'), line(2, 'Ada', 'hand'), line(-1, '', 'Ada has the floor')]
  assert.deepEqual(
    handsWritten(lines, () => false, { spoke: new Map([[1, 6]]), isShared: () => true }),
    [2],
  )
})
