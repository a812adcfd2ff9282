import assert from 'node:assert/strict'
import { after, before, beforeEach, suite, test } from 'node:test'
import type { ISql, Sql } from 'postgres'
import type { Write } from './model/writes.ts'
import { pgeuSchema } from '../secretariat/site-tables.ts'
import type { Postgres } from '../../test/support/postgres.ts'
import { createCluster, createAssociation } from '../../test/support/database.ts'
import { parseDatabaseUrl } from '../db/conninfo.ts'
import { leaveOutRows, refuseWrites } from '../../test/support/refused-writes.ts'
import { until as waitUntil } from '../../test/support/until.ts'
import { isRefused } from '../db/failure.ts'
import { codeOf, openPool } from '../db/pool.ts'
import { leftOutState, migrate } from '../db/schema.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { Conflict } from '../hub/room-rules.ts'
import { Poller } from './poller.ts'
import type { MeetingRoom } from './live/room.ts'
import { allowJoin, deleteBan, insertOperatorsBan } from './cli/operate.ts'
import { doors } from '../doors.ts'
import { marks } from './model/marks.ts'
import { openRecord } from './store/record.ts'
import { sealRecord } from './store/seals.ts'
import { commit } from './store/meeting-store.ts'
import { nextGeneration, type Fence, readMeeting } from './store/load.ts'

let pg: Postgres
let sql: Sql

before(async () => {
  pg = (await createCluster()).postgres
  const options = parseDatabaseUrl(pg.url('postgres'), {}, { osUser: '', home: '', readFile: () => null })
  sql = openPool(options, { max: 2, timezone: null })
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

async function addMeeting(lines: number): Promise<number> {
  const [meeting] = await sql<{ id: number }[]>`
    insert into membership_meeting (name, dateandtime, allmembers, meetingtype, state)
    values ('Meeting', now(), true, 1, 1) returning id::int`
  const id = meeting?.id ?? 0
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id)
    select now() + n * interval '1 ms', 'line', ${id} from generate_series(1, ${lines}::int) n`
  return id
}

/** The rows that this transaction has read from the table of lines and its indexes. */
async function rowsRead(tx: ISql): Promise<number> {
  const [read] = await tx<{ rows: number }[]>`
      select sum(pg_stat_get_xact_tuples_returned(c.oid))::int as rows from pg_class c
      where c.oid = 'membership_meetingmessagelog'::regclass
        or c.oid in (select indexrelid from pg_index where indrelid = 'membership_meetingmessagelog'::regclass)`
  return read?.rows ?? 0
}

test('an old meeting is read without scanning the lines of later meetings', async () => {
  const old = await addMeeting(30)
  await addMeeting(20_000)
  await sql`analyze membership_meetingmessagelog`
  const { rows, lastId } = await sql.begin(async (tx) => {
    const stored = await readMeeting(tx, old)
    return { rows: await rowsRead(tx), lastId: stored?.lastLine.id }
  })
  const [last] = await sql<{ id: number }[]>`
    select max(id)::int id from membership_meetingmessagelog where meeting_id = ${old}`
  assert.equal(lastId, last?.id)
  assert.ok(rows >= 30 && rows < 200, `${rows} rows were read for a meeting of 30 lines`)
})

test('sealing and downloading read each line a few times, though the statistics do not know the meeting', async () => {
  await sql`alter table membership_meetingmessagelog set (autovacuum_enabled = false)`
  await addMeeting(2000)
  await sql`analyze membership_meetingmessagelog`
  const [meeting, count] = [await addMeeting(0), 10_000]
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id)
    select now() - interval '1 hour' + n / 300 * interval '1 s', case n when 1 then ${marks.open} else 'line' end, ${meeting}
    from generate_series(1, ${count}::int) n`
  await sql.begin(async (tx) => {
    const begun = await rowsRead(tx)
    assert.ok(await sealRecord(tx, (work) => work(), meeting, true))
    const sealed = await rowsRead(tx)
    const record = await openRecord(tx as unknown as Sql, (work) => work(), meeting)
    const ids = new Set<number>()
    for await (const lines of record?.lines() ?? []) for (const { id } of lines) ids.add(id)
    assert.equal(ids.size, count)
    const times = [sealed - begun, (await rowsRead(tx)) - sealed].map((rows) => rows / count)
    assert.ok(Math.max(...times) < 8, `each line was read ${times.join(' and ')} times`)
  })
})

test('command ids are deleted at startup and every hour, even for meetings that nobody loads', async (t) => {
  const add = (ago: string, id: string): Promise<unknown> =>
    sql`insert into plenum.command (meeting_id, member_id, id, done_at) values (7, 1, ${id}, now() - ${ago}::text::interval)`
  const ids = async (): Promise<string[]> =>
    (await sql<{ id: string }[]>`select id from plenum.command order by id`).map(({ id }) => id)
  await sql`
    insert into plenum.command (meeting_id, member_id, id, done_at)
    select 7, 2, n::text, now() - interval '2 hours' from generate_series(1, 10001) n`
  await add('59 minutes', 'young')
  let now = 0
  let looks = 0
  const logged: string[] = []
  const poller = new Poller({
    sql,
    retry: (work) => work(),
    clock: () => now,
    log: ({ event }) => logged.push(event),
    metrics: { databaseFailed: () => assert.fail('the database answers') } as unknown as Metrics,
    nodes: null,
    pollMs: 10,
    rooms: () => new Map(),
    open: () => assert.fail('no meeting is under way'),
    onZone: () => looks++,
  })
  t.after(() => poller.close())
  const until = (look: () => boolean | Promise<boolean>) => waitUntil(String(look), look, 20_000)
  await poller.ready
  // A join does not wait for it; the next poll does.
  await until(() => looks > 1)
  assert.deepEqual(await ids(), ['young'])
  await add('61 minutes', 'old')
  const before = looks
  await until(() => looks > before + 3)
  assert.deepEqual(await ids(), ['old', 'young'])
  now += 3_600_000
  await until(async () => (await ids()).length === 1)
  assert.deepEqual(await ids(), ['young'])
  // The poll that deleted it records the time when it ends, and the clock must not move before that.
  const deletedIn = looks
  await until(() => looks > deletedIn)
  // A refused deletion is not an outage: meetings are still polled.
  const allow = await refuseWrites(sql, 'delete on plenum.command', 'true')
  await add('61 minutes', 'kept')
  now += 3_600_000
  await until(() => logged.length > 0)
  const since = looks
  await until(() => looks > since + 3)
  assert.deepEqual([logged, poller.failing], [['commandsNotForgotten'], false])
  await allow()
  await sql`delete from plenum.command`
})

test('the site’s answer is applied by the room that asked, not by another room that has replaced it', async (t) => {
  const meeting = await addMeeting(0)
  const followed: string[] = []
  const roomOf = (name: string) => ({
    isOwner: true,
    revision: 5,
    siteFingerprint: '',
    screens: [],
    followSite: () => followed.push(name),
    wake: () => undefined,
  })
  const rooms = new Map([[meeting, roomOf('the first')]])
  const poller = (): Poller => {
    const made = new Poller({
      sql,
      retry: (work) => work(),
      clock: () => 0,
      log: () => undefined,
      metrics: { databaseFailed: () => assert.fail('the database answers') } as unknown as Metrics,
      nodes: null,
      pollMs: 60_000,
      rooms: () => rooms as unknown as ReadonlyMap<number, MeetingRoom>,
      open: () => roomOf('one that goes on') as unknown as MeetingRoom,
      onZone: () => undefined,
    })
    t.after(() => made.close())
    return made
  }
  await poller().ready
  assert.deepEqual(followed, ['the first'])
  // The query waits for the table; meanwhile the room is forgotten and replaced.
  const late = await sql.begin(async (tx) => {
    await tx`lock table membership_meeting in access exclusive mode`
    const looking = poller()
    rooms.set(meeting, roomOf('the second'))
    return { looking }
  })
  await late.looking.ready
  assert.deepEqual(followed, ['the first'])
})

suite('a row that one of the site’s triggers silently skips', () => {
  let meeting = 0
  let members: number[] = []
  let fence: Fence
  before(async () => {
    await sql`insert into plenum.lease (door, epoch) values ('meetings', 1)`
    await sql`insert into country values ('SE', 'Sweden')`
    members = (await createAssociation(sql, 3)).map(({ id }) => id)
    assert.deepEqual(members, [1, 2, 3])
  })
  beforeEach(async () => {
    meeting = await addMeeting(0)
    await sql`
      insert into membership_membermeetingkey (key, meeting_id, member_id)
      select ${meeting} || '-' || id, ${meeting}, id from unnest(${members}::bigint[]) id`
    fence = await nextGeneration(sql, '1', meeting)
  })

  const write = (what: Write) => commit(sql, fence, what, null, performance.now.bind(performance))
  const poll = { question: 'Shall we?', answers: ['yes', 'no'], minutes: 1, by: 1 }
  const picture = async (): Promise<unknown> => {
    const { poll, done, endedPolls, ...stored } = (await readMeeting(sql, meeting)) ?? {}
    const [keys] = await sql<{ allowed: number[] }[]>`
      select coalesce(json_agg(member_id order by member_id), '[]') allowed from membership_membermeetingkey
      where meeting_id = ${meeting} and allowrejoin`
    return {
      ...stored,
      ...keys,
      attendance: stored.attendance?.map(({ asleepMs, ...one }) => ({
        ...one,
        isAsleep: asleepMs !== undefined,
      })),
      poll: poll && { ...poll, endsInMs: 0 },
      done: done?.map(({ id }) => id),
      endedPolls: endedPolls?.length,
    }
  }

  async function isRefusedWhole(
    what: string,
    work: () => Promise<unknown>,
    condition = 'true',
  ): Promise<void> {
    const before = await picture()
    const allow = await leaveOutRows(sql, what, condition)
    try {
      await assert.rejects(work, (error) => isRefused(error) && codeOf(error) === leftOutState, what)
      assert.deepEqual(await picture(), before, what)
    } finally {
      await allow()
    }
    await work()
    assert.notDeepEqual(await picture(), before, what)
  }

  test('rolls back the whole commit and counts as a refusal: for lines, ids, state, presence, bans, polls and votes', async () => {
    const lines = [{ sender: null, text: 'line' }]
    const done = [{ member: 1, id: 'a' }]
    const key = 'update on membership_membermeetingkey'
    await isRefusedWhole('insert on membership_meetingmessagelog', () => write({ lines }))
    await isRefusedWhole('insert or update on plenum.command', () => write({ lines, done }))
    await isRefusedWhole('insert or update on plenum.command', () =>
      write({ lines: [], done: [{ member: 1, id: 'b' }] }),
    )
    await isRefusedWhole(
      'insert on plenum.attendance',
      () => write({ lines, attend: [1, 2] }),
      'new.member_id = 2',
    )
    await isRefusedWhole(key, () => write({ lines, attend: [2, 3] }), 'new.member_id = 3')
    await isRefusedWhole(
      'update on plenum.attendance',
      () => write({ lines, depart: [1, 2] }),
      'new.member_id = 1',
    )
    await isRefusedWhole('insert on plenum.ban', () => write({ lines, ban: { member: 1, by: 2 } }))
    await isRefusedWhole(key, () => write({ lines, ban: { member: 2, by: 3 } }))
    await isRefusedWhole('insert on plenum.poll', () => write({ lines, openPoll: poll }))
    const id = (await readMeeting(sql, meeting))?.poll?.id ?? 0
    const cast = [1, 2].map((member) => ({ member, answer: 0 }))
    await isRefusedWhole(
      'insert on plenum.vote',
      () => write({ lines, votes: { poll: id, cast } }),
      'new.member_id = 2',
    )
    await isRefusedWhole('update on plenum.poll', () => write({ lines, endPoll: { id, ending: 'aborted' } }))
    await isRefusedWhole('update on membership_meeting', () =>
      write({ lines, state: { from: 'open', to: 'finished' } }),
    )
  })

  test('makes a new generation fail, because decisions based on it could never be stored', async () => {
    const allow = await leaveOutRows(sql, 'update on plenum.lease')
    await assert.rejects(nextGeneration(sql, '1', meeting), (error) => codeOf(error) === leftOutState)
    await allow()
    await nextGeneration(sql, '1', meeting)
  })

  test('makes an operator’s action fail without any effect', async () => {
    const key = 'update on membership_membermeetingkey'
    await isRefusedWhole(key, () => allowJoin(sql, meeting, 1))
    await isRefusedWhole('insert on plenum.ban', () => insertOperatorsBan(sql, meeting, 1))
    await isRefusedWhole('delete on plenum.ban', () => deleteBan(sql, meeting, 1), 'old.member_id = 1')
    await isRefusedWhole(key, () => insertOperatorsBan(sql, meeting, 1))
    assert.equal(await insertOperatorsBan(sql, meeting, 1), false)
  })

  test('is distinguished from a change made elsewhere, which is a conflict', async () => {
    const lines = [{ sender: null, text: 'line' }]
    const { poll: opened } = await write({ lines, openPoll: poll })
    const before = await picture()
    const gone = { id: -1, ending: 'aborted' } as const
    for (const what of [
      { state: { from: 'pending', to: 'open' } },
      { openPoll: poll },
      { endPoll: gone },
      { votes: { poll: -1, cast: [{ member: 1, answer: 0 }] } },
    ] satisfies Partial<Write>[])
      await assert.rejects(write({ lines, ...what }), Conflict, JSON.stringify(what))
    assert.deepEqual(await picture(), before)
    // Banning or departing a second time is not an error.
    await insertOperatorsBan(sql, meeting, 1)
    await write({ lines, ban: { member: 1, by: 2 }, depart: [3] })
    assert.ok(opened)
  })
})
