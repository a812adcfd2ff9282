import assert from 'node:assert/strict'
import { test } from 'node:test'
import { personalTables } from './erase.ts'
import { associationSchema } from './schema.ts'

test('every table in which this door names a member is erased with the member, but for the log of links', () => {
  const text = Object.values(associationSchema.migrations).join(';')
  const naming = Array.from(text.matchAll(/create table (plenum\.\w+) \(([^;]*)/g))
    .filter(([, , columns]) => /^\s*(member|principal|holder)_id /m.test(columns))
    .map(([, table]) => table)
    .filter((table) => !text.includes(`drop table ${table};`))
  assert.deepEqual(new Set(naming), new Set([...personalTables, 'plenum.link_log']))
})
