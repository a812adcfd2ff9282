import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { dayMs, listShelved, type Occasion, type Shelved, shelve, surplus } from './backup-shelf.ts'

const club = { id: 'aaaaaaaa-0000', isEmpty: false, isClean: false }
const on = (day: number, occasion: Occasion = 'daily', contents = club, folder = '/') =>
  shelve(folder, new Date(day * dayMs + 3_723_004), occasion, contents)
const days = (some: Shelved[]) => some.map(({ made }) => Math.floor(made.getTime() / dayMs))
const week = [7, 6, 5, 4, 3, 2, 1].map((day) => on(day))

test('each occasion keeps its own number of backups', () => {
  assert.deepEqual(days(surplus([on(8), ...week, on(0, 'meeting')], on(8))), [1])
  assert.deepEqual(days(surplus([on(9, 'stop'), on(8, 'stop'), ...week], on(10, 'stop'))), [8])
})

test('neither another association nor an empty one pushes a backup out', () => {
  assert.deepEqual(surplus(week, on(900, 'daily', { id: 'bbbbbbbb-0000', isEmpty: false })), [])
  assert.deepEqual(surplus(week, on(900, 'daily', { ...club, isEmpty: true })), [])
})

test('old backups go, but the newest three stay whatever the clock says', () => {
  assert.deepEqual(days(surplus(week, on(900))), [5, 4, 3, 2, 1])
  assert.deepEqual(days(surplus([...week, on(0)], on(0))), [1])
})

test('a folder is listed by its names, without files that others have put there', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-shelf-'))
  t.after(() => rm(folder, { recursive: true }))
  const ours = [on(2, 'stop', { ...club, isEmpty: true }, folder), on(1, 'meeting', club, folder)]
  for (const path of [...ours.map(({ path }) => path), join(folder, 'club.plenum'), `${ours[0].path}.copy`])
    await writeFile(path, '')
  assert.deepEqual(await listShelved(folder, folder, join(folder, 'missing')), ours)
})
