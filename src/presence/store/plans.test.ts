import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Sql } from 'postgres'
import { createDatabase } from '../../../test/support/database.ts'
import { applyChanges, type Key, register } from './store.ts'

const domain = 'example'
const crowd = 3000
const keysOf = (length: number): Key[] =>
  Array.from({ length }, (_, n) => ({ domain, user: `user-${n}`, client: 'default' }))

const statements: Record<string, (sql: Sql, node: number, keys: Key[]) => Promise<unknown>> = {
  arrive: (sql, node, keys) => applyChanges(sql, node, domain, keys, []),
  depart: (sql, node, keys) =>
    applyChanges(
      sql,
      node,
      domain,
      [],
      keys.map((key) => ({ ...key, node, why: 'left' })),
    ),
}

async function rowsRead(sql: Sql): Promise<number> {
  const [read] = await sql<{ rows: number }[]>`
    select sum(seq_tup_read + idx_tup_fetch)::int as rows
    from pg_stat_xact_user_tables where relname in ('presence', 'presence_event')`
  return read?.rows ?? NaN
}

for (const isAnalyzed of [false, true])
  test(`a change that was planned for ${isAnalyzed ? 'nearly empty' : 'new'} tables does not read all devices of a crowd`, async (t) => {
    const db = await createDatabase()
    t.after(() => db.drop())
    await db.sql.begin(async (transaction) => {
      const sql = transaction as unknown as Sql
      const node = await register(sql, null)
      await applyChanges(sql, node, domain, keysOf(2), [])
      if (isAnalyzed) await sql`analyze plenum.presence, plenum.presence_link, plenum.presence_event`
      // PostgreSQL caches a plan from a statement's sixth run on.
      for (let n = 0; n < 10; n++)
        for (const run of Object.values(statements)) await run(sql, node, keysOf(1))
      await applyChanges(sql, node, domain, keysOf(crowd), [])
      await sql`
        insert into plenum.presence_link (token, domain, a_user, a_client, b_user, b_client, a_query, b_query)
        select user_id, domain, user_id, '', user_id || '-friend', '', '1', '1' from plenum.presence`
      const costly: Record<string, number> = {}
      for (const [name, run] of Object.entries(statements)) {
        const before = await rowsRead(sql)
        await run(sql, node, keysOf(50))
        const rows = (await rowsRead(sql)) - before
        if (!(rows < crowd)) costly[name] = rows
      }
      assert.deepEqual(costly, {})
    })
  })
