import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dayMs } from './backup-shelf.ts'
import { dated, nameOf } from './offsite/plan.ts'
import { lastBeforeSecrets, replacedBy } from './secret-backups.ts'

const backups = [9, 1, 2, 3, 4, 5, 6, 7, 8].map((time) => dated(nameOf('5f0c1a9e', new Date(time))))
const period = (since: number, until: number | null) => ({
  since: new Date(since),
  until: until === null ? null : new Date(until),
})
const times = (some: typeof backups) => some.map(({ made }) => made.getTime())

test('a backup replaces only those of votes that had ended before it', () => {
  const periods = [period(2, 3), period(5, 7), period(4, null)]
  assert.deepEqual(times(replacedBy(new Date(3), backups, periods)), [])
  assert.deepEqual(times(replacedBy(new Date(7), backups, periods)), [2, 3])
  assert.deepEqual(times(replacedBy(new Date(9), backups, periods)), [2, 3, 5, 6, 7])
})

test('a clean backup is never replaced, even if a restore has put its time into a vote', () => {
  const clean = dated(nameOf('5f0c1a9e', new Date(2), true))
  assert.deepEqual([clean.made, replacedBy(new Date(9), [clean], [period(1, 3)])], [new Date(2), []])
})

test('the last backup from before a vote stays until a week after its end', () => {
  const periods = [period(1, null), period(3, 4), period(5, null), period(20, null)]
  assert.deepEqual(times(lastBeforeSecrets(backups, periods, new Date(7 * dayMs))), [2, 4, 9])
  assert.deepEqual(times(lastBeforeSecrets(backups, periods, new Date(8 * dayMs))), [4, 9])
})
