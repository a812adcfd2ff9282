import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkMigrations, listMigrations } from '../../build/check-migrations.js'
import { ownMigrations } from '../../src/db/schema.ts'
import { doors } from '../../src/doors.ts'

const listed = listMigrations()

test('the build finds every migration that the server has', () => {
  const all = [ownMigrations, ...doors.map(({ schema }) => schema.migrations)].flatMap(Object.keys)
  assert.deepEqual(
    listed.map(({ number }) => number).toSorted((a, b) => a - b),
    all.map(Number).toSorted((a, b) => a - b),
  )
})

test('the build refuses a second use of any number, and names the file', () => {
  checkMigrations(listed)
  for (const { number } of listed)
    assert.throws(
      () => checkMigrations([...listed, { number, file: 'src/new/schema.ts' }]),
      new RegExp(`migration ${number} is in src/.+ and in src/new/schema.ts`),
    )
})
