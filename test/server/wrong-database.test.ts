import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createDatabase } from '../support/database.ts'
import { runPlenum } from '../support/server.ts'

test('a start or a check on the wrong database is refused, and creates nothing', async (t) => {
  const db = await createDatabase()
  t.after(() => db.drop())
  await db.sql`drop schema if exists plenum, public cascade`
  const flags = ['-dburl', db.url, '-origin', 'https://example.org', '-listen', '127.0.0.1:0']
  for (const args of [flags, ['check', ...flags]]) {
    const { code, stdout, stderr } = await runPlenum(args)
    assert.equal(code, 1)
    assert.match(stdout + stderr, /this is not the database of pgeu-system/)
    assert.equal((await db.sql`select where to_regnamespace('plenum') is not null`).count, 0)
  }
})
