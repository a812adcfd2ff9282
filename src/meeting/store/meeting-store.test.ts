import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { ISql, Sql } from 'postgres'
import type { Postgres } from '../../../test/support/postgres.ts'
import { createAssociation, createCluster } from '../../../test/support/database.ts'
import { holdTransaction } from '../../../test/support/held-transaction.ts'
import { leaveOutRows, refuseWrites } from '../../../test/support/refused-writes.ts'
import { openTcpProxy } from '../../../test/support/tcp-proxy.ts'
import { until } from '../../../test/support/until.ts'
import { parseDatabaseUrl } from '../../db/conninfo.ts'
import { type Bulkhead, openBulkhead } from '../../db/contention.ts'
import { isUnavailable } from '../../db/failure.ts'
import { codeOf } from '../../db/pool.ts'
import { leftOutState, migrate, outdatedState } from '../../db/schema.ts'
import { Batcher } from '../../hub/batcher.ts'
import type { Meeting } from '../model/view.ts'
import { pgeuSchema } from '../../secretariat/site-tables.ts'
import { doors } from '../../doors.ts'
import { allSettled } from './changes.ts'
import {
  type LineWrite,
  type StoredLine,
  type Together,
  MeetingStore,
  insertTogether,
  writeTogether,
} from './meeting-store.ts'

const clock = performance.now.bind(performance)

let pg: Postgres
let bulkhead: Bulkhead
let sql: Sql
let sender = 0

const open = (url: string, max: number): Bulkhead =>
  openBulkhead(
    parseDatabaseUrl(url, {}, { osUser: '', home: '', readFile: () => null }),
    { max, timezone: null },
    clock,
  )

before(async () => {
  pg = (await createCluster()).postgres
  bulkhead = open(pg.url('postgres'), 4)
  sql = bulkhead.sql
  await sql.unsafe(`${pgeuSchema} insert into country values ('SE', 'Sweden')`)
  await migrate(
    sql,
    doors.map(({ schema }) => schema.migrations),
  )
  await sql`insert into plenum.lease (door, epoch) values ('meetings', 1)`
  sender = (await createAssociation(sql, 1))[0]?.id ?? 0
})

after(async () => {
  await sql?.end({ timeout: 1 })
  await pg?.remove()
})

type Speaker = {
  meeting: number
  store: MeetingStore
  view: Meeting
  say: (...texts: string[]) => Promise<StoredLine[]>
}

/** A meeting as its room holds it. */
async function convene(together: Together, { sql, retrier }: Bulkhead, name: number): Promise<Speaker> {
  const [row] = await sql<{ id: number }[]>`
    insert into membership_meeting (name, dateandtime, allmembers, meetingtype, state)
    values (${`Meeting ${name}`}, now(), true, 1, 1) returning id`
  const meeting = row?.id ?? 0
  const retry = retrier()
  const store = new MeetingStore(
    { sql, retry, epoch: '1', meeting, clock, graceMs: 1000, crowd: 5000, owner: null, together },
    () => new Map(),
  )
  const view = await store.load(null)
  assert.ok(view)
  const say = async (...texts: string[]): Promise<StoredLine[]> => {
    const lines = texts.map((text) => ({ sender, text }))
    const done = texts.map((text) => ({ member: sender, id: text }))
    return (await store.commit({ lines, done }, view, retry)).lines
  }
  return { meeting, store, view, say }
}

const conveneAll = (count: number, by = bulkhead, together = writeTogether(by.sql)): Promise<Speaker[]> =>
  Promise.all(Array.from({ length: count }, (_, name) => convene(together, by, name)))

const textsOf = async ({ meeting }: Speaker): Promise<string[]> => {
  const rows = await sql<{ message: string }[]>`
    select message from membership_meetingmessagelog where meeting_id = ${meeting} order by id`
  return rows.map(({ message }) => message)
}

/** How many transactions have written the lines of these meetings. */
const commitsOf = async (speakers: readonly Speaker[]): Promise<number> => {
  const [row] = await sql<{ count: number }[]>`
    select count(distinct xmin::text) from membership_meetingmessagelog
    where meeting_id = any(${speakers.map(({ meeting }) => meeting)}::bigint[])`
  return row?.count ?? 0
}

/** The index of a speaker whose lines share a commit with others; the first speakers get a commit each. */
const amid = 5

/** Everybody sends two lines. Only the speaker in the middle is refused. */
async function allButOne(
  speakers: readonly Speaker[],
  isExpected: (error: unknown) => boolean,
): Promise<void> {
  const said = speakers.map(async ({ say }, n): Promise<string[]> => {
    if (n === amid) return await assert.rejects(say('one', 'bad'), isExpected).then(() => [])
    return (await say('one', 'two')).map(({ message }) => message)
  })
  for (const [n, texts] of (await Promise.all(said)).entries())
    assert.deepEqual(
      [texts, await textsOf(speakers[n] as Speaker)],
      n === amid
        ? [[], []]
        : [
            ['one', 'two'],
            ['one', 'two'],
          ],
    )
}

test('concurrent lines of many meetings take three commits, two for the first arrivals; each meeting gets its own lines, in order, and their commands', async () => {
  const speakers = await conveneAll(40)
  const stored = await Promise.all(speakers.map(({ say }, n) => say(`a ${n}`, `b ${n}`, `c ${n}`)))
  assert.equal(await commitsOf(speakers), 3)
  for (const [n, speaker] of speakers.entries()) {
    const lines = stored[n] ?? []
    const texts = [`a ${n}`, `b ${n}`, `c ${n}`]
    assert.deepEqual(
      lines.map(({ message }) => message),
      texts,
    )
    assert.deepEqual(await textsOf(speaker), texts)
    const view = await speaker.store.load(null)
    assert.deepEqual(view?.lastLine, { id: lines[2]?.id, time: lines[2]?.t })
    const [times] = await sql<{ ascend: boolean; done: number }[]>`
      select ${lines.map(({ t }) => t)}::text[]::timestamptz[] = array(
          select t from membership_meetingmessagelog where meeting_id = ${speaker.meeting} order by t) ascend,
        (select count(*) from plenum.command where meeting_id = ${speaker.meeting}) done`
    assert.deepEqual(times, { ascend: true, done: 3 })
  }
})

test('only the meeting that was reloaded elsewhere is refused', async () => {
  const speakers = await conveneAll(20)
  // Another process starts a new generation.
  await sql`select plenum.begin_reading(1, ${speakers[amid]?.meeting ?? 0}::bigint)`
  await allButOne(speakers, (error) => codeOf(error) === outdatedState)
  assert.equal(await commitsOf(speakers), 3)
})

test('if a meeting is reloaded while its lines wait for the reload, none of them is stored, then or later', async () => {
  const speakers = await conveneAll(3)
  const writes = speakers.map(({ meeting }) => ({
    fence: { epoch: '1', meeting, generation: '1', server: '' },
    lines: [{ sender, text: 'late' }],
    done: [],
    lastTime: null,
  }))
  const [start] = await sql<
    { server: string }[]
  >`select extract(epoch from pg_postmaster_start_time())::text server`
  const current = writes.map((write) => ({ ...write, fence: { ...write.fence, ...start } }))
  const held = await holdTransaction(
    pg.url('postgres'),
    (tx) => tx`select plenum.begin_reading(1, ${speakers[0]?.meeting ?? 0}::bigint)`,
  )
  const stored = insertTogether(sql, current, 60_000)
  await held.waitedFor()
  await held.commit()
  assert.deepEqual(
    (await stored).map((lines) => lines?.length ?? null),
    [null, 1, 1],
  )
  // Writes fenced by another server start fail too, as after a failover.
  assert.deepEqual(await insertTogether(sql, writes), [null, null, null])
  assert.deepEqual(await Promise.all(speakers.map(textsOf)), [[], ['late'], ['late']])
})

test('a refusal by the database affects only the meeting concerned, whatever the reason', async () => {
  const log = 'insert on membership_meetingmessagelog'
  for (const state of ['P0001', '23514', '42501']) {
    const allow = await refuseWrites(sql, log, "new.message = 'bad'", state)
    await allButOne(await conveneAll(20), (error) => codeOf(error) === state)
    await allow()
  }
  const allow = await leaveOutRows(sql, log, "new.message = 'bad'")
  await allButOne(await conveneAll(20), (error) => codeOf(error) === leftOutState)
  await allow()
})

test('a lock on one meeting’s row delays that meeting, whose line is stored when the lock is released', async () => {
  const [alone, ...others] = await conveneAll(20)
  assert.ok(alone)
  const held = await holdTransaction(
    pg.url('postgres'),
    (tx) => tx`select from membership_meeting where id = ${alone.meeting} for update`,
  )
  const first = others.map(({ say }) => say('one'))
  let isStored = false
  const late = alone.say('late').then(() => (isStored = true))
  await Promise.all(first)
  for (const text of ['two', 'three']) await Promise.all(others.map(({ say }) => say(text)))
  assert.equal(isStored, false)
  await held.rollback()
  await late
  assert.deepEqual(await textsOf(alone), ['late'])
  for (const other of others) assert.deepEqual(await textsOf(other), ['one', 'two', 'three'])
})

test('when a commit’s answer is lost, all its meetings are notified, and find their lines when they are reloaded', async (t) => {
  const address = new URL(pg.url('postgres'))
  const proxy = await openTcpProxy(Number(address.port))
  address.port = String(proxy.port)
  address.hostname = '127.0.0.1'
  const cut = open(address.href, 1)
  t.after(async () => {
    await cut.sql.end({ timeout: 1 })
    await proxy.close()
  })
  // All writes share one statement.
  const batcher = new Batcher((writes: readonly LineWrite[]) => insertTogether(cut.sql, writes))
  const speakers = await conveneAll(20, cut, (write) => batcher.ask(write))
  // The single connection must have prepared the statement, or the driver waits for answers before it writes.
  for (const { say } of speakers) await say('before')
  const before = await commitsOf(speakers)
  proxy.holdAnswers()
  const unknown = speakers.map(({ say }) => assert.rejects(say('once'), isUnavailable))
  await until('the lines are stored', async () => (await commitsOf(speakers)) > before)
  proxy.cut()
  await Promise.all(unknown)
  for (const speaker of speakers) {
    const view = await speaker.store.load(speaker.view)
    assert.deepEqual(await textsOf(speaker), ['before', 'once'])
    assert.equal(view?.done.size, 2)
  }
})

test('a transaction succeeds even though each connection prepared its statements before a type was changed', async (t) => {
  const connections = 4
  const { sql, retrier } = open(pg.url('postgres'), connections)
  t.after(() => sql.end())
  await sql`create table widened (id int, other int)`
  const transaction = () =>
    sql.begin((tx) =>
      allSettled([tx`insert into widened values (1, 1) returning id`, tx`select other from widened limit 1`]),
    )
  await Promise.all(Array.from({ length: connections }, transaction))
  await sql`alter table widened alter id type bigint, alter other type bigint`
  await retrier()(transaction)
  assert.equal((await sql`select from widened`).count, connections + 1)
})

test('a transaction succeeds even though an outdated statement is followed by one that is not prepared yet', async (t) => {
  const { sql, retrier } = open(pg.url('postgres'), 1)
  t.after(() => sql.end({ timeout: 0 }))
  await sql`create table grown (id int)`
  const insert = (tx: ISql) => tx`insert into grown values (${1}) returning id`
  await sql.begin(insert)
  await sql`alter table grown alter id type bigint`
  await retrier()(() => sql.begin((tx) => allSettled([insert(tx), tx`select from grown where id = ${1}`])))
  assert.equal((await sql`select from grown`).count, 2)
})
