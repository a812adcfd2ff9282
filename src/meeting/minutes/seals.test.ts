import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { Sql } from 'postgres'
import { pgeuSchema } from '../../secretariat/site-tables.ts'
import type { Postgres } from '../../../test/support/postgres.ts'
import { createCluster } from '../../../test/support/database.ts'
import { parseDatabaseUrl } from '../../db/conninfo.ts'
import { openPool } from '../../db/pool.ts'
import { migrate } from '../../db/schema.ts'
import { doors } from '../../doors.ts'
import { readSeals, type Sealed, sealRecord } from '../store/seals.ts'

let pg: Postgres
let sql: Sql

before(async () => {
  pg = (await createCluster()).postgres
  const options = parseDatabaseUrl(pg.url('postgres'), {}, { osUser: '', home: '', readFile: () => null })
  sql = openPool(options, { max: 2, timezone: 'Europe/Paris' })
  await sql.unsafe(pgeuSchema)
  await migrate(
    sql,
    doors.map(({ schema }) => schema.migrations),
  )
})

after(async () => {
  await sql?.end({ timeout: 1 })
  await pg?.remove()
})

async function addMeeting(): Promise<number> {
  const [meeting] = await sql<{ id: number }[]>`
    insert into membership_meeting (name, dateandtime, allmembers, meetingtype, state)
    values ('Meeting', now(), true, 1, 1) returning id::int`
  const id = meeting?.id ?? 0
  await sql`insert into plenum.assembly (meeting_id, rules, changed_by) values (${id}, '{}', 0)`
  return id
}

/** Adds lines, a microsecond apart, and returns their ids. */
async function say(meeting: number, ...texts: string[]): Promise<number[]> {
  const rows = await sql<{ id: number }[]>`
    insert into membership_meetingmessagelog (t, message, meeting_id)
    select clock_timestamp() + n * interval '1 microsecond', message, ${meeting}::int
    from unnest(${texts}::text[]) with ordinality l(message, n) order by n returning id`
  return rows.map(({ id }) => id)
}

const seal = (meeting: number, isWhole = false): Promise<Sealed | null> =>
  sealRecord(sql, (work) => work(), meeting, isWhole)

test('a record is sealed from its opening to its end, and a change to it is reported once', async () => {
  const meeting = await addMeeting()
  await say(meeting, 'early')
  assert.equal(await seal(meeting), null)
  const [opening = 0] = await say(meeting, 'This meeting is now open')
  const first = await seal(meeting)
  assert.equal(first?.seal.id, opening)
  // More lines than fit in one slice.
  const lines = await say(meeting, ...Array.from({ length: 450 }, (_, n) => `line ${n}`))
  const second = await seal(meeting)
  assert.equal(second?.seal.id, lines.at(-1))
  assert.deepEqual(await seal(meeting, true), { seal: second?.seal, changed: [] })
  const more = await say(meeting, 'one', 'two', 'This meeting is now finished', 'Good night')
  await sql`update membership_meeting set state = 2 where id = ${meeting}`
  const last = await seal(meeting)
  assert.equal(last?.seal.id, more[2], 'what is said after the end is not sealed')

  // Only the part that was changed is reported, regardless of the others.
  await sql`update membership_meetingmessagelog set message = 'line 7.' where id = ${lines[7] ?? 0}`
  assert.deepEqual(await seal(meeting, true), { seal: last?.seal, changed: [lines.at(-1)] })
  assert.deepEqual(await seal(meeting, true), { seal: last?.seal, changed: [] }, 'it was said before')
  await sql`delete from membership_meetingmessagelog where id = ${more[1] ?? 0}`
  assert.deepEqual((await seal(meeting, true))?.changed, [more[2]])
  assert.deepEqual(
    (await readSeals(sql, meeting)).map(({ id, isChanged }) => [id, isChanged]),
    [
      [opening, false],
      [lines.at(-1), true],
      [more[2], true],
    ],
  )
})

test('when a meeting is reopened, its record continues from the last seal', async () => {
  const meeting = await addMeeting()
  const [opening] = await say(meeting, 'This meeting is now open', 'This meeting is now finished', 'Wait')
  await sql`update membership_meeting set state = 2 where id = ${meeting}`
  await seal(meeting)
  await sql`update membership_meeting set state = 1 where id = ${meeting}`
  const [, again] = await say(meeting, 'This meeting is being re-opened by Ada', 'This meeting is now open')
  assert.deepEqual((await seal(meeting, true))?.changed, [])
  const seals = await readSeals(sql, meeting)
  assert.equal(seals.length, 3)
  assert.deepEqual([seals[0]?.id, seals[2]?.id], [opening, again])
})
