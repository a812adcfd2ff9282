import assert from 'node:assert/strict'
import { test } from 'node:test'
import { activityTable } from '../../../src/association/activity/table.ts'
import { showActivity } from '../../../src/association/activity/words.ts'
import { activityTextsIn } from '../../../src/secretariat/activity/field-words.ts'
import { openAssociation } from '../../support/association.ts'

test('the log is read without a query for each entry, and its table has every change once', async (t) => {
  const club = await openAssociation(t)
  const { sql } = club.db
  const [ada] = await club.addMembers([{ name: 'Ada' }])
  const sizes = [0, 19, 20, 21, 520, 1100, ...Array.from({ length: 244 }, () => 1)]
  await sql`
    insert into plenum.activity (actor_type, actor, act, changes)
    select 'organiser', 'Olga', 'prepared', unnest(${sizes}::int[])`
  await sql`
    insert into plenum.activity_change (activity_id, subject, key, member, before, after)
    select id, 'mandate', n, ${ada}, jsonb_build_object('note', 'note ' || id || '.' || n), jsonb_build_object('holder_id', ${ada}::int)
    from plenum.activity, generate_series(1, changes) n where actor = 'Olga'`
  const stored = await sql`
    select before ->> 'note' note from plenum.activity_change where subject = 'mandate' order by activity_id desc, key`
  const [filter, texts] = [{ actor: 'organiser:Olga' }, activityTextsIn('en')]
  let queries = 0
  sql.options.debug = () => {
    queries++
  }

  const { entries } = await showActivity(sql, filter, sizes.length, texts)
  assert.deepEqual(
    entries.map(({ more }) => more),
    sizes.map((size) => Math.max(0, size - 20)).reverse(),
  )
  assert.ok(queries < 10, `${queries} queries`)

  queries = 0
  let table = ''
  for await (const piece of activityTable(sql, filter, texts)) table += piece
  assert.deepEqual(
    table.match(/(?<=,")note [\d.]+(?=",)/g),
    stored.map(({ note }) => note),
  )
  assert.ok(queries < 30, `${queries} queries`)
})
