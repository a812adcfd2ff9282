import assert from 'node:assert/strict'
import { test } from 'node:test'
import postgres from 'postgres'
import { mayRewrite } from '../../src/db/rewrite.ts'
import { createDatabase, createRole } from '../support/database.ts'

test('a role may rewrite another’s table once it has the right to maintain it', async (t) => {
  const db = await createDatabase()
  const { role, url } = await createRole(db)
  const sql = postgres(url, { max: 1 })
  t.after(async () => {
    await sql.end()
    await db.drop()
  })
  await db.sql`create table secrets (key text)`
  assert.equal(await mayRewrite(sql, 'secrets'), false)
  await db.sql`grant maintain on secrets to ${db.sql(role)}`
  assert.equal(await mayRewrite(sql, 'secrets'), true)
})
