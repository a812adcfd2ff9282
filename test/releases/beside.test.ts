import assert from 'node:assert/strict'
import { test } from 'node:test'
import { applyMigrations, inOrder, ownMigrations } from '../../src/db/schema.ts'
import { doors } from '../../src/doors.ts'
import { createEmptyDatabase } from '../support/association.ts'
import { listDumps } from './dump-files.ts'

const migrations = doors.map(({ schema }) => schema.migrations)
const newest = inOrder([ownMigrations, ...migrations]).length
const released = listDumps().map((file) => Number(/^schema-(\d+)\.sql$/.exec(file)?.[1]))

test('an upgrade leaves every column to the nodes of the release before, which still serve', async (t) => {
  const { sql } = await createEmptyDatabase(t)
  async function columnsAt(upTo: number): Promise<string[]> {
    await sql.begin((tx) => applyMigrations(tx, migrations, { upTo }))
    const rows = await sql`
      select concat_ws('.', table_schema, table_name, column_name) from information_schema.columns`.values()
    return rows.flat()
  }
  const before = await columnsAt(Math.max(...released.filter((schema) => schema < newest)))
  const now = new Set(await columnsAt(newest))
  assert.ok(before.includes('plenum.poll.id'))
  assert.deepEqual(
    before.filter((column) => !now.has(column)),
    [],
  )
})
