import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import type { Sql } from 'postgres'
import { houseRules } from '../../../test/support/assembly.ts'
import { createCluster } from '../../../test/support/database.ts'
import { isAll } from '../../../test/support/long-form.ts'
import { rowsRead } from '../../../test/support/rows-read.ts'
import { parseDatabaseUrl } from '../../db/conninfo.ts'
import { openPool } from '../../db/pool.ts'
import { migrate } from '../../db/schema.ts'
import { pgeuSchema } from '../../secretariat/site-tables.ts'
import { openRecord, readHead } from '../store/record.ts'
import { doors } from '../../doors.ts'
import { writeStays } from '../store/assembly.ts'
import { readFacts } from '../store/minutes-facts.ts'
import { readPage } from '../store/page.ts'
import { sealRecord } from '../store/seals.ts'
import { readSite } from '../store/site.ts'

const once = (work) => work()

/** Stores the members and an earlier meeting, and lets the planner learn of them. */
const prepare = (sql: Sql, members: number) =>
  sql.unsafe(`
    insert into country (iso, printable_name) values ('SE', 'Sweden') on conflict do nothing;
    insert into auth_user (id, username) select n, n from generate_series(1, ${members}) n;
    insert into membership_member (user_id, fullname, country_id) select id, 'Member ' || id, 'SE' from auth_user;
    insert into membership_meeting (id, name, dateandtime, allmembers, meetingtype, state) values (2, 'Old', now(), true, 1, 3);
    insert into membership_membermeetingkey (meeting_id, member_id, key) select 2, id, -id from auth_user;
    insert into plenum.attendance (meeting_id, member_id) select 2, id from auth_user;
    insert into plenum.roll (meeting_id, member_id, name) select 2, user_id, fullname from membership_member;
    insert into membership_meetingmessagelog (t, message, meeting_id)
      select now() - n * interval '1 s', 'Hello', 2 from generate_series(1, 2000) n;
    analyze`)

/** Stores meeting 1, in which every member has voted by name on every question, with a line for each vote. */
const hold = (sql: Sql, members: number, questions: number) =>
  sql.unsafe(`
    insert into membership_meeting (id, name, dateandtime, allmembers, meetingtype, state) values (1, 'Long', now(), true, 1, 1);
    insert into plenum.assembly (meeting_id, rules, changed_by) values (1, '${JSON.stringify(houseRules)}', 0);
    insert into plenum.roll (meeting_id, member_id, name) select 1, user_id, fullname from membership_member;
    insert into membership_membermeetingkey (meeting_id, member_id, key) select 1, id, id from auth_user;
    insert into plenum.stay (meeting_id, member_id) select 1, id from auth_user;
    insert into plenum.attendance (meeting_id, member_id) select 1, id from auth_user;
    insert into plenum.poll (meeting_id, question, answers, opened_by, closes_at, ended_at, ending, number, kind, census)
      select 1, n, '{Yes,No}', 1, now(), now(), 'voted', n, 'choice', '{"entitled":${members}}'
      from generate_series(1, ${questions}) n;
    insert into plenum.elector (poll_id, member_id) select o.id, u.id from plenum.poll o, auth_user u order by 1, 2;
    insert into plenum.vote (poll_id, member_id, answer) select poll_id, member_id, 0 from plenum.elector;
    insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select now() + n * interval '1 ms', case n when 0 then 'This meeting is now open' else 'A vote' end, 1, 1 + n % ${members}
      from generate_series(0, ${members * questions}) n`)

const jobs = {
  facts: async (sql) => assert.ok(await readFacts(sql, once, (await readHead(sql, 1))!.head)),
  seal: async (sql) => assert.ok(await sealRecord(sql, once, 1, true)),
  // This is done after each question, so it must not read the record again.
  async 'next seals'(sql) {
    for (let n = 0; n < 20; n++) await sealRecord(sql, once, 1, false)
  },
  async record(sql) {
    const record = (await openRecord(sql, once, 1))!
    for (const pages of [record.attendees(), record.polls(), record.lines()])
      for await (const page of pages) assert.ok(page.length > 0)
  },
}

async function openTables(t: TestContext): Promise<Sql> {
  const { postgres } = await createCluster()
  const options = parseDatabaseUrl(
    postgres.url('postgres'),
    {},
    { osUser: '', home: '', readFile: () => null },
  )
  const sql = openPool(options, { max: 1, timezone: 'UTC' })
  t.after(async () => {
    await sql.end({ timeout: 1 })
    await postgres.remove()
  })
  await sql.unsafe(pgeuSchema)
  await migrate(
    sql,
    doors.map(({ schema }) => schema.migrations),
  )
  return sql
}

test('the minutes and the record read each row a few times, however large the meeting', async (t) => {
  const sql = await openTables(t)
  const tooMany: string[] = []
  for (const [members, questions, plans] of [
    [100, 100, 'auto'],
    [1000, 10, 'auto'],
    [1000, 10, 'force_generic_plan'],
  ] as const) {
    await sql`begin`
    await sql`select set_config('plan_cache_mode', ${plans}, true)`
    await prepare(sql, members)
    await hold(sql, members, questions)
    for (const known of ['with old statistics', 'with new statistics']) {
      for (const [name, job] of Object.entries(jobs)) {
        const before = await rowsRead(sql)
        await job(sql)
        const each = ((await rowsRead(sql)) - before) / (members * questions)
        if (each > 20)
          tooMany.push(`${name} of ${members} members, ${known}, plans ${plans}: ${each} rows for each vote`)
      }
      await sql.unsafe('delete from plenum.seal; analyze')
    }
    await sql`rollback`
  }
  assert.deepEqual(tooMany, [])
})

test('pages of the history and of the attendees do not each read all the rest', async (t) => {
  const sql = await openTables(t)
  const [members, lines] = [10_000, 20_001]
  // Autovacuum sees nothing of an open transaction.
  await sql`begin`
  await prepare(sql, members)
  await hold(sql, members, 2)
  const [{ newest }] = await sql`select max(id) newest from membership_meetingmessagelog`
  for (const from of ['oldest', 'aligned']) {
    const [before, ids] = [await rowsRead(sql), []]
    for (let [after, upTo, full] = [0, newest, true]; full;) {
      const page = await readPage(sql, 1, { after, upTo, from, reading: 'all', hasCodes: false })
      const found = JSON.parse(`[${page.json}]`).map(({ id }) => id)
      ids.push(...found)
      full = page.full
      if (from === 'oldest') after = page.last
      else upTo = found[0] - 1
    }
    assert.deepEqual([ids.length, new Set(ids).size], [lines, lines])
    const each = ((await rowsRead(sql)) - before) / lines
    assert.ok(each < 12, `${from}: ${each} rows for each line`)
  }
  const record = await openRecord(sql, once, 1)
  const [before, attendees] = [await rowsRead(sql), []]
  for await (const page of record.attendees()) attendees.push(...page)
  assert.equal(attendees.length, members)
  const each = ((await rowsRead(sql)) - before) / members
  assert.ok(each < 12, `${each} rows for each attendee`)
  await sql`rollback`
})

test('the stays of arriving members are stored without reading all others for each', async (t) => {
  const sql = await openTables(t)
  const [members, together] = [1000, 250]
  await sql`begin`
  await prepare(sql, members)
  await sql.unsafe(`
    insert into membership_meeting (id, name, dateandtime, allmembers, meetingtype, state) values (1, 'New', now(), true, 1, 0);
    insert into membership_membermeetingkey (meeting_id, member_id, key) select 1, id, id from auth_user`)
  // A prepared statement ends up with such a plan, and keeps it while the meeting fills.
  await sql`set local plan_cache_mode = force_generic_plan`
  const before = await rowsRead(sql)
  for (let last = 0; last < members; last += together)
    await writeStays(sql, 1, { attend: Array.from({ length: together }, (_, n) => last + n + 1) })
  const each = ((await rowsRead(sql)) - before) / members
  assert.ok(each < 20, `${each} rows for each member`)
  await sql`update plenum.stay set came = came - interval '1 minute' where meeting_id = 1`
  await sql`update plenum.stay set went = now() where meeting_id = 1 and member_id = 1`
  await writeStays(sql, 1, { attend: [1, 2] })
  const [{ stays }] = await sql`select count(*)::int stays from plenum.stay where meeting_id = 1`
  assert.equal(stays, members + 1, 'only a member who had gone begins another')
  await sql`rollback`
})

test('the poller keeps its plan, which reads each row a few times after the meeting has filled', async (t) => {
  const sql = await openTables(t)
  const [members, present] = [isAll ? 100_000 : 3000, 1000]
  const poll = () => readSite(sql, [{ id: 1, fingerprint: '' }], { meetings: [1], node: null })
  await sql`begin`
  await prepare(sql, 1)
  await hold(sql, 1, 1)
  await sql.unsafe(`
    insert into auth_user (id, username) select n, n from generate_series(2, ${members}) n;
    analyze auth_user;
    insert into membership_member (user_id, fullname, country_id) select id, id, 'SE' from auth_user where id > 1;
    analyze`)
  for (let n = 0; n < 20; n++) await poll()
  const [{ plans }] =
    await sql`select custom_plans plans from pg_prepared_statements order by length(statement) desc limit 1`
  assert.equal(plans, 5, 'PostgreSQL plans the first five runs of any statement')
  await sql.unsafe(`
    insert into membership_membermeetingkey (meeting_id, member_id, key) select 1, id, id from auth_user where id > 1;
    insert into plenum.attendance (meeting_id, member_id) select 1, generate_series(2, ${present})`)
  for (const known of ['old', 'new']) {
    const before = await rowsRead(sql)
    assert.equal((await poll()).reports[0].site.keys.size, present)
    const each = ((await rowsRead(sql)) - before) / members
    assert.ok(each < 10, `with ${known} statistics: ${each} rows for each member`)
    await sql`analyze`
  }
  await sql`rollback`
})
