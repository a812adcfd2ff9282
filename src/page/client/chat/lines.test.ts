import assert from 'node:assert/strict'
import { test } from 'node:test'
import { emptyLog } from '../kit/talk/log.ts'
import type { Log } from '../kit/talk/log.ts'
import { addLines } from './lines.ts'
import type { Line } from './module/api.ts'

const dayOf = (at: number): string => (Number.isNaN(at) ? '' : new Date(at).toISOString().slice(0, 10))
const line = (id: number, user = 'Bob', time = '2026-03-14T19:00:00.000Z'): Line => ({
  id,
  time,
  user,
  message: `line ${id}`,
})
const add = (log: Log, lines: Line[], max = 5000): Log => addLines(log, lines, max, dayOf)
const ids = ({ chunks }: Log): number[] => chunks.flatMap(({ lines }) => lines.map(({ id }) => id))

test('a late line is inserted in order, and each line appears once', () => {
  let log = add(emptyLog, [line(3), line(1)])
  log = add(log, [line(7), line(3)])
  assert.deepEqual(ids(log), [1, 3, 7])
  log = add(log, [line(5), line(9)])
  assert.deepEqual([ids(log), log.last, log.count], [[1, 3, 5, 7, 9], 9, 5])
  assert.equal(add(log, [line(5)]), log, 'nothing new')
})

test('a speaker is not named again on consecutive lines, and an invalid time has no day', () => {
  const log = add(emptyLog, [line(1), line(2), line(3, 'Ada'), line(4, 'Ada', 'infinity'), line(5, 'Ada')])
  const all = log.chunks.flatMap(({ lines }) => lines)
  assert.deepEqual(
    all.map(({ named }) => named),
    [true, false, true, true, true],
  )
  assert.deepEqual([all[3]?.at, all[3]?.stamp], [NaN, 'infinity'])
  assert.equal(all[0]?.color, all[1]?.color)
})

test('a long chat keeps roughly its last lines, and resumes after the newest', () => {
  let log = emptyLog
  for (let from = 1; from <= 1000; from += 50)
    log = add(
      log,
      Array.from({ length: 50 }, (_, n) => line(from + n)),
      300,
    )
  assert.ok(log.count >= 300 && log.count < 400, String(log.count))
  assert.deepEqual([ids(log).length, ids(log).at(-1), log.last], [log.count, 1000, 1000])
})
