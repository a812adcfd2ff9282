import type { ISql, PendingQuery, Row, Sql, TransactionSql } from 'postgres'
import type { MemberId } from '../rules/member.ts'
import { Conflict } from '../../hub/room-rules.ts'
import type { IdempotencyKey, LineDraft, Write } from '../rules/facts.ts'
import type { Millis } from '../../hub/telling.ts'
import type { MeetingState } from '../rules/view.ts'
import { type Fence, serverStart } from './load.ts'
import type { PackedRoll } from '../assembly/roll.ts'
import type { BallotKeys } from '../ballot/sign.ts'
import { closeUrn, insertBallotKeys, insertPapers, writeBallot } from './ballot.ts'
import { writeAssembly, writeQuestion, writeStays } from './assembly.ts'
import { writeParts } from './parts.ts'
import { codeOf } from './states.ts'

/**
 * A line as the database stored it: `t` in its text form, `time` and `date` as members read them. A trigger of the site
 * may have changed `message`.
 */
export type StoredLine = { id: number; t: string; time: string; date: string; message: string }

/** The most common write: lines and their idempotency keys. `lastTime`: the previous line's time, as database text. */
export type LineWrite = Readonly<{
  fence: Fence
  lines: readonly LineDraft[]
  done: readonly IdempotencyKey[]
  lastTime: string | null
}>

/** Limit of one meeting's lines in a shared commit; more get their own, so that other meetings do not wait. */
const maxShared = 20

/** Writes lines with those of other meetings; null where they have to be written alone. */
export type Together = (write: LineWrite) => Promise<StoredLine[] | null>

/**
 * Writes all of `write`, or nothing. It fails if another process has taken over (`fencedState`) or the meeting has been
 * reloaded since (`outdatedState`). Throws `Conflict` if the meeting or its poll has changed meanwhile. The `endsAt` of
 * an opened poll is a time of `clock`.
 */
export async function commit(
  sql: Sql,
  fence: Fence,
  write: Write,
  lastTime: string | null,
  clock: () => Millis,
  {
    isAssembly = false,
    keys = null,
    signed = [],
    together = async () => null,
  }: {
    isAssembly?: boolean
    keys?: BallotKeys | null
    signed?: readonly Buffer[]
    together?: Together
  } = {},
): Promise<{
  lines: StoredLine[]
  poll: { id: number; endsAt: Millis } | null
  roll?: PackedRoll
}> {
  const { lines, done = [], ...others } = write
  const { meeting } = fence
  const said: LineWrite = { fence, lines, done, lastTime }
  const { poll, papers } = write.ballot ?? {}
  if (poll !== undefined && papers) {
    await insertPapers(sql, fenced(sql, fence), { poll, papers }, signed)
    return { lines: [], poll: null }
  }
  if (Object.values(others).every((part) => Array.isArray(part) && part.length === 0)) {
    if (lines.length === 0 && done.length === 0) return { lines: [], poll: null }
    const isShort = lines.length > 0 && lines.length <= maxShared
    const stored = isShort ? await together(said) : null
    return { lines: stored ?? (await insertLines(sql, said)), poll: null }
  }
  return await sql.begin(async (tx) => {
    const [stored, poll, roll] = await allSettled([
      insertLines(tx, said),
      write.openPoll ? insertPoll(tx, meeting, write.openPoll, clock, keys) : null,
      write.assembly && writeAssembly(tx, meeting, write.assembly),
      write.ballot && writeBallot(tx, write.ballot),
      write.parts && writeParts(tx, meeting, write.parts),
      isAssembly && writeStays(tx, meeting, write),
      write.state && updateState(tx, meeting, write.state),
      write.attend && write.attend.length > 0 && insertAttendance(tx, meeting, write.attend),
      write.depart && write.depart.length > 0 && updateAttendance(tx, meeting, write.depart),
      write.ban && insertBan(tx, meeting, write.ban),
      write.votes && upsertVotes(tx, write.votes),
      write.endPoll && updatePoll(tx, meeting, write.endPoll),
    ])
    return { lines: stored, poll, ...(roll && { roll }) }
  })
}

/**
 * Like `Promise.all`, but rejects only once all have settled: no follow-up query may run on a transaction that has
 * ended.
 */
async function allSettled<Parts extends readonly unknown[] | []>(
  parts: Parts,
): Promise<{ -readonly [Index in keyof Parts]: Awaited<Parts[Index]> }> {
  try {
    return await Promise.all(parts)
  } catch (error) {
    await Promise.allSettled(parts)
    throw error
  }
}

/** The CTE that starts a stand-alone write: it raises an error if the fence is lost; otherwise `held` is true. */
const fenced = (sql: ISql, { epoch, meeting, generation, server }: Fence): PendingQuery<Row[]> => sql`
  fence as materialized (
    select plenum.fence(${epoch}::bigint, ${meeting}::bigint,
      case when ${serverStart(sql)} = ${server} then ${generation}::bigint end) held)`

/** Checks the fence even without lines. `t` grows with the id by at least a microsecond: the site sorts by `t`. */
async function insertLines(
  sql: ISql,
  { fence: named, lines, done, lastTime }: LineWrite,
): Promise<StoredLine[]> {
  const { meeting } = named
  const fence = fenced(sql, named)
  // An expired id may still be in the table, and may be used again.
  const remembered = sql`
    insert into plenum.command (meeting_id, member_id, id)
    select ${meeting}::bigint, command.member, command.id
    from fence, unnest(${done.map(({ member }) => member)}::bigint[], ${done.map(({ id }) => id)}::text[])
      command(member, id)
    where fence.held
    on conflict (meeting_id, member_id, id) do update set done_at = excluded.done_at
    returning id`
  const known = sql`known as materialized (
    select plenum.require_rows('plenum.command', count(*), ${done.length}::bigint) from remembered)`
  if (lines.length === 0) {
    await sql`with ${fence}, remembered as (${remembered}), ${known} select held from fence, known`
    return []
  }
  return await sql<StoredLine[]>`
    with ${fence} ${done.length > 0 ? sql`, remembered as (${remembered}), ${known}` : sql``},
    stored as (
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select greatest(now(), ${lastTime ?? '-infinity'}::text::timestamptz + interval '1 microsecond')
          + (n - 1) * interval '1 microsecond', message, ${meeting}::bigint, sender
      from fence, unnest(${lines.map(({ text }) => text)}::text[],
        ${lines.map(({ sender }) => sender)}::bigint[]) with ordinality line(message, sender, n)
      where fence.held
      order by n
      returning id, t, message),
    whole as materialized (
      select plenum.require_rows('membership_meetingmessagelog', count(*), ${lines.length}::bigint) from stored)
    select stored.id, t::text, to_char(t, 'HH24:MI:SS') as time, to_char(t, 'YYYY-MM-DD') as date, message
    from whole ${done.length > 0 ? sql`cross join known` : sql``} left join stored on true order by stored.id`
}

/**
 * If one of the following writes stores fewer rows than expected, it checks the row that the decision relied on. If
 * that is unchanged, the database dropped the write, which is a refusal (`plenum.require_rows`). Otherwise it is a
 * `Conflict`, and the decision is made again on a reloaded view.
 */
async function updateState(
  tx: TransactionSql,
  meeting: number,
  { from, to }: { from: MeetingState; to: MeetingState },
): Promise<void> {
  const { count } = await tx`
    update membership_meeting set state = ${codeOf(to)} where id = ${meeting} and state = ${codeOf(from)}`
  if (count > 0) {
    if (to === 'open')
      await tx`
        update plenum.attendance set attended_at = now()
        where meeting_id = ${meeting} and left_at is null and attended_at is null`
    return
  }
  await tx`
    select plenum.require_rows('membership_meeting', 0, count(*)) from membership_meeting
    where id = ${meeting} and state = ${codeOf(from)}`
  throw new Conflict('the state of the meeting was changed elsewhere')
}

async function insertAttendance(tx: TransactionSql, meeting: number, members: MemberId[]): Promise<void> {
  await allSettled([
    tx`
      with stored as (
        insert into plenum.attendance (meeting_id, member_id, attended_at)
        select ${meeting}::bigint, member, (
          select now() from membership_meeting where id = ${meeting} and state = ${codeOf('open')})
        from unnest(${members}::bigint[]) member
        on conflict (meeting_id, member_id) do update set left_at = null,
          attended_at = coalesce(attendance.attended_at, excluded.attended_at),
          entered_at = case when attendance.left_at is null then attendance.entered_at else excluded.entered_at end
        returning member_id)
      select plenum.require_rows('plenum.attendance', count(*), ${members.length}::bigint) from stored`,
    setAllowRejoin(tx, meeting, members, true),
  ])
}

async function updateAttendance(tx: TransactionSql, meeting: number, members: MemberId[]): Promise<void> {
  const { count } = await tx`
    update plenum.attendance set left_at = now()
    where meeting_id = ${meeting} and member_id = any(${members}::bigint[])`
  if (count === members.length) return
  await tx`
    select plenum.require_rows('plenum.attendance', 0, count(*)) from plenum.attendance
    where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and left_at is null`
}

async function insertBan(
  tx: TransactionSql,
  meeting: number,
  { member, by }: { member: MemberId; by: MemberId },
): Promise<void> {
  await allSettled([storeBan(tx, meeting, member, by), setAllowRejoin(tx, meeting, [member], false)])
}

/** Bans a member; returns false if they are already banned. Call it in a transaction. */
export async function storeBan(tx: ISql, meeting: number, member: MemberId, by: MemberId): Promise<boolean> {
  const { count } = await tx`
    insert into plenum.ban (meeting_id, member_id, banned_by) values (${meeting}, ${member}, ${by})
    on conflict do nothing`
  if (count > 0) return true
  await tx`
    select plenum.require_rows('plenum.ban', count(*), 1) from plenum.ban
    where meeting_id = ${meeting} and member_id = ${member}`
  return false
}

/** Sets whether these key holders may rejoin the meeting. */
export async function setAllowRejoin(
  tx: ISql,
  meeting: number,
  members: MemberId[],
  allowed: boolean,
): Promise<void> {
  const [left] = await tx<{ some: boolean }[]>`
    with others as materialized (
      select count(*) n from membership_membermeetingkey
      where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and allowrejoin is distinct from ${allowed}),
    stored as (
      update membership_membermeetingkey set allowrejoin = ${allowed}
      where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and allowrejoin is distinct from ${allowed}
      returning id)
    select (select n from others) > (select count(*) from stored) as some`
  // If rows were skipped, check again below: the site may have made the same change concurrently.
  if (!left?.some) return
  await tx`
    select plenum.require_rows('membership_membermeetingkey', 0, count(*)) from membership_membermeetingkey
    where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and allowrejoin is distinct from ${allowed}`
}

async function insertPoll(
  tx: TransactionSql,
  meeting: number,
  poll: Exclude<Write['openPoll'], undefined>,
  clock: () => Millis,
  keys: BallotKeys | null,
): Promise<{ id: number; endsAt: Millis }> {
  const [row] = await tx<{ id: number; ageMs: number }[]>`
    insert into plenum.poll (meeting_id, question, answers, opened_by, closes_at)
    values (${meeting}, ${poll.question}, ${poll.answers}::text[], ${poll.by},
      now() + ${poll.minutes} * interval '1 minute')
    on conflict (meeting_id) where ended_at is null do nothing
    returning id, extract(epoch from clock_timestamp() - now())::float8 * 1000 as "ageMs"`
  if (row) {
    // The database's deadline, later by at most the response time, and never earlier.
    const endsAt = clock() - row.ageMs + poll.minutes * 60_000
    if (poll.assembly) await writeQuestion(tx, row.id, poll.assembly)
    if (keys) await insertBallotKeys(tx, row.id, keys)
    return { id: row.id, endsAt }
  }
  await tx`
    select plenum.require_rows('plenum.poll', count(*), 1) from plenum.poll
    where meeting_id = ${meeting} and ended_at is null`
  throw new Conflict('a poll was opened elsewhere')
}

async function updatePoll(
  tx: TransactionSql,
  meeting: number,
  { id, ending, outcome, isSecret }: Exclude<Write['endPoll'], undefined>,
): Promise<void> {
  const decided = outcome ? tx`, outcome = ${JSON.stringify(outcome)}::text::jsonb` : tx``
  const { count } = await tx`
    update plenum.poll set ended_at = now(), ending = ${ending}, present = plenum.electorate(id) ${decided}
    where id = ${id} and ended_at is null`
  if (count > 0) {
    if (isSecret) await closeUrn(tx, { meeting, poll: id }, ending !== 'aborted')
    return
  }
  await tx`
    select plenum.require_rows('plenum.poll', 0, count(*)) from plenum.poll where id = ${id} and ended_at is null`
  throw new Conflict('the poll was ended elsewhere')
}

/** The share lock keeps the poll from ending between the check and the commit. */
async function upsertVotes(
  tx: TransactionSql,
  { poll, cast }: Exclude<Write['votes'], undefined>,
): Promise<void> {
  const { count } = await tx`
    insert into plenum.vote (poll_id, member_id, answer, choices, by_id)
    select o.id, v.member, v.answer, v.choices::smallint[], v.by
    from (select id from plenum.poll where id = ${poll} and ended_at is null for share) o,
      unnest(${cast.map(({ member }) => member)}::bigint[],
        ${cast.map(({ answer }) => (typeof answer === 'number' ? answer : null))}::int[],
        ${cast.map(({ answer }) => (typeof answer === 'number' ? null : `{${answer.join()}}`))}::text[],
        ${cast.map(({ by = null }) => by)}::bigint[]) v(member, answer, choices, by)
    on conflict (poll_id, member_id) do update set answer = excluded.answer, choices = excluded.choices,
      cast_at = excluded.cast_at`
  if (count === cast.length) return
  await tx`
    select plenum.require_rows('plenum.vote', 0, count(*)) from plenum.poll where id = ${poll} and ended_at is null`
  throw new Conflict('the poll was ended elsewhere')
}
