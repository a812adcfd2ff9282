import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endOfFirstList } from './first-list.ts'
import { maxNamed, roundedUp, splitByRoom } from './name-touches.ts'
import type { VoterAct } from './voter-acts.ts'

test('a large import is counted, each member once, and does not bury one edit', () => {
  const imported = (kind: VoterAct['kind']): VoterAct[] =>
    Array.from({ length: 50_000 }, (_, n) => ({ kind, member: n + 1, by: 'Olga', entry: 1 }))
  const acts = [
    ...imported('reweighed'),
    ...imported('readdressed'),
    { kind: 'taken', member: 0, entry: 2 } as const,
  ]
  const compared = { right: new Set([50_000]), shares: new Set<number>() }
  const { named, counted } = splitByRoom(acts, { compared, concerned: new Set(), weightOf: () => '2' })
  assert.deepEqual([named[0]?.member, new Set(named.map(({ member }) => member)).size], [0, maxNamed])
  const rest = 50_000 - maxNamed
  assert.deepEqual(
    counted.map(({ act, count, weight }) => [act.kind, count, weight]),
    [['readdressed', rest, String(2 * rest)]],
  )
})

test('a weight is rounded up to one digit', () => {
  assert.deepEqual(['0', '1', '0.25', '7.25', '130', '95'].map(roundedUp), [
    '0',
    '1',
    '0.3',
    '8',
    '200',
    '100',
  ])
})

test('the first list ends with an import, with the first invitation, or after a week', () => {
  const typed = (entry: number, day = 0) => ({ entry, time: day * 86_400_000, act: 'memberAdded' }) as const
  assert.equal(endOfFirstList([typed(1), { ...typed(2), act: 'imported' }, typed(3)], []), 2)
  assert.equal(endOfFirstList([typed(1), typed(2), typed(5)], [4]), 2)
  assert.equal(endOfFirstList([typed(1), typed(2, 6), typed(3, 8)], []), 2)
})
