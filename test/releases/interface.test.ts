import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createDatabase } from '../support/database.ts'
import { listInterface, readRecord } from './interface.ts'
import { needsNoMore } from './route-fields.ts'

test('every flag, command, route, field, metric, event and code that is on record is still there', async (t) => {
  const db = await createDatabase()
  t.after(() => db.drop())
  const present = await listInterface(db)
  const missing = (await readRecord()).filter((line) => !present.has(line) && !needsNoMore(line, present))
  assert.deepEqual(
    missing,
    [],
    `programs rely on these. If users gain by the break, write its upgrade step and run "npm run interface":\n${missing.join('\n')}`,
  )
})
