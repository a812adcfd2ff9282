import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { inOrder, ownMigrations } from './db/schema.ts'
import { doors } from './doors.ts'

/**
 * Hashes of the SQL of released migrations, ignoring whitespace. A changed text under an old number would run in new
 * databases only.
 */
const released = [
  'f579b7f9f6969652',
  'db67c7d5056a782a',
  'e7f67a3213cae07c',
  'adf461696c17c0a3',
  '8f9b3fda0878367e',
  'c62de4737ace47fa',
  '10b7efbaab521ae8',
  '2dd08eb20cb389b8',
  '0c21a8ddddb6c944',
  '1693594a60bf8159',
  '6c3749c763b9daa2',
  '0b7df7285c78afcc',
  'abe382fbcc130f15',
  'ece0f31b1187a878',
  '98c5d0954a55f6d2',
  'c78a5a2b26501c18',
  '97b36d9ce81d71fd',
  '895dd67515f1f2b8',
  'bca2d3101b7293e3',
  'f165e6e6d42f7f27',
  '09c41ee8ae8bc82d',
  'ad40871f5c95f11c',
  'd950061e47df5c1c',
  '921fe8a784ead149',
  '2c8c71c242e235d2',
  '6ef2f3de277b1032',
  '278a88df1846b22d',
  'b01b5bf0b79c521e',
  '63ca80fceaa2ddb6',
  'ea04f1b1347c612e',
  '85f71ed56e038500',
  'deffaa70eaa66604',
  '8080f3ca710b9327',
  '33658c92ad039317',
  'c97d840d02d2cf81',
]

test('migrations are numbered from 1 without gaps, and released ones are unchanged', () => {
  const steps = inOrder([ownMigrations, ...doors.map(({ schema }) => schema.migrations)])
  assert.deepEqual(
    steps.map(({ version }) => version),
    Array.from(steps, (_, index) => index + 1),
  )
  const hashes = steps.map(({ statements }) =>
    createHash('sha256').update(statements.join(';').replace(/\s+/g, ' ').trim()).digest('hex').slice(0, 16),
  )
  assert.deepEqual(hashes.slice(0, released.length), released)
})

test('no two doors use the same schema version', () => {
  const taken = [ownMigrations, ...doors.map(({ schema }) => schema.migrations)]
    .flatMap((steps) => Object.keys(steps).map(Number))
    // Version 1 is shared by the lease and the meetings.
    .filter((version) => version > 1)
  assert.deepEqual([...new Set(taken)], taken)
})
