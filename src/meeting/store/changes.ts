import type { ISql, TransactionSql } from 'postgres'
import type { MemberId } from '../model/member.ts'
import { Conflict } from '../../hub/room-rules.ts'
import type { Millis } from '../../hub/telling.ts'
import { actorAtDesk, recordReading } from '../../secretariat/activity/record.ts'
import type { MeetingState } from '../model/view.ts'
import { storeCircumstances } from './sent/circumstances.ts'
import type { PackedRoll } from '../voting/roll.ts'
import type { BallotKeys } from '../parts/ballot/sign.ts'
import type { Settled, StoredAdvance } from '../model/advance.ts'
import { mayTouchAdvance, type Write } from '../model/writes.ts'
import { closeUrn, insertBallotKeys, writeBallot } from './ballot.ts'
import { readAdvance } from './advance.ts'
import { insertElectors, writeAssembly, writeQuestion, writeStays } from './assembly.ts'
import { tellOfCancelledAdvance } from './cancelled-advance.ts'
import { setAllowRejoin } from './credentials.ts'
import { writeParts } from './parts.ts'
import { codeOf } from './states.ts'
import { guardAdvance } from '../preparation/advance/guard.ts'
import { writeItemActs } from '../parts/agenda/act-store.ts'
import { recordIncident } from '../incidents/store.ts'
import { recordOfficersActs } from './officers-acts.ts'
import { compareWithOpened } from './sent/opened-agenda.ts'

/** Writes all of `write` but its lines and idempotency keys, in a transaction that has begun with the fence. */
export async function writeChanges(
  tx: TransactionSql,
  meeting: number,
  write: Write,
  { clock, keys, isAssembly }: { clock: () => Millis; keys: BallotKeys | null; isAssembly: boolean },
): Promise<{ poll: { id: number; endsAt: Millis } | null; roll?: PackedRoll; advance?: StoredAdvance }> {
  if (write.incidents ?? write.acts) await recordOfficersActs(tx, meeting, write)
  const act = () =>
    allSettled([
      write.openPoll ? insertPoll(tx, meeting, write.openPoll, clock, keys) : null,
      write.assembly && writeAssembly(tx, meeting, write.assembly),
      write.ballot && writeBallot(tx, write.ballot),
      write.parts && writeParts(tx, meeting, write.parts),
      isAssembly && writeStays(tx, meeting, write),
      write.state && updateState(tx, meeting, write.state),
      write.attend && write.attend.length > 0 && insertAttendance(tx, meeting, write.attend),
      write.depart && write.depart.length > 0 && updateAttendance(tx, meeting, write.depart),
      write.gone && markGone(tx, meeting, write.gone),
      write.ban && insertBan(tx, meeting, write.ban),
      write.votes && upsertVotes(tx, write.votes),
      write.endPoll && updatePoll(tx, meeting, write.endPoll),
    ])
  // Every client must be able to finish a meeting, so that asks first only if the client wants it.
  const changesState = (write.state ?? write.assembly?.planned) !== undefined
  const isKnown = write.advanceKnown ?? (changesState ? true : null)
  const {
    result: [poll, roll],
    hasNews,
  } =
    isAssembly && mayTouchAdvance(write)
      ? await guardAdvance(tx, meeting, isKnown, act)
      : { result: await act(), hasNews: false }
  if (write.notBack ?? write.back) await markNotBack(tx, meeting, write)
  if (write.putNote) await writeItemActs(tx, meeting, [write.putNote])
  if (write.putBy !== undefined) await compareWithOpened(tx, meeting, write)
  for (const incident of write.openPoll?.assembly?.incidents ?? [])
    await recordIncident(tx, meeting, incident)
  if (write.reopenedBy !== undefined)
    await recordReading(tx, { actor: actorAtDesk(write.reopenedBy), act: 'reopened', meeting })
  if (write.state?.to === 'finished') {
    await storeCircumstances(tx, meeting)
    if (isAssembly) await tellOfCancelledAdvance(tx, meeting)
  }
  const advance = (hasNews || write.assembly?.readRoll === 'fixed') && (await readAdvance(tx, meeting))
  return { poll, ...(roll && { roll }), ...(advance && { advance }) }
}

/**
 * Like `Promise.all`, but rejects only once all have settled: no follow-up query may run on a transaction that has
 * ended.
 */
export async function allSettled<Parts extends readonly unknown[] | []>(
  parts: Parts,
): Promise<{ -readonly [Index in keyof Parts]: Awaited<Parts[Index]> }> {
  try {
    return await Promise.all(parts)
  } catch (error) {
    await Promise.allSettled(parts)
    throw error
  }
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
        on conflict (meeting_id, member_id) do update set left_at = null, is_gone = false,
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

async function markGone(tx: TransactionSql, meeting: number, members: MemberId[]): Promise<void> {
  await tx`
    update plenum.attendance set is_gone = true
    where meeting_id = ${meeting} and member_id = any(${members}::bigint[])`
}

/** This follows `insertAttendance`, which may have to make the row. Whoever is connected is awaited anew. */
async function markNotBack(
  tx: TransactionSql,
  meeting: number,
  { notBack = [], back = [] }: Write,
): Promise<void> {
  await tx`
    update plenum.attendance
    set is_not_back = member_id <> all(${back}::bigint[]), is_gone = is_gone and left_at is not null
    where meeting_id = ${meeting} and member_id = any(${[...notBack, ...back]}::bigint[])`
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

async function insertPoll(
  tx: TransactionSql,
  meeting: number,
  { assembly: put, ...poll }: Exclude<Write['openPoll'], undefined>,
  clock: () => Millis,
  keys: BallotKeys | null,
): Promise<{ id: number; endsAt: Millis }> {
  const [row] = await tx<{ id: number; leftMs: number }[]>`
    insert into plenum.poll (meeting_id, question, answers, opened_by, closes_at)
    values (${meeting}, ${poll.question}, ${poll.answers}::text[], ${poll.by},
      now() + ${poll.minutes} * interval '1 minute')
    on conflict (meeting_id) where ended_at is null do nothing
    returning id, extract(epoch from closes_at - clock_timestamp())::float8 * 1000 as "leftMs"`
  if (row) {
    // The database's deadline, later by at most the response time, and never earlier.
    const endsAt = clock() + row.leftMs
    if (put) await writeQuestion(tx, row.id, put)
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
  { id, ending, outcome, isSecret, advance, takenOut }: Exclude<Write['endPoll'], undefined>,
): Promise<void> {
  if (takenOut)
    await tx`delete from plenum.elector where poll_id = ${id} and member_id = any(${[...takenOut]}::bigint[])`
  if (advance) await insertAdvance(tx, id, advance)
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

/** The votes in advance become rows like all others, in the commit that ends their poll. */
async function insertAdvance(tx: TransactionSql, poll: number, { votes, ...others }: Settled): Promise<void> {
  const voters = votes.map(({ member }) => member)
  await insertElectors(
    tx,
    poll,
    voters.map((member) => ({ member, holder: null, barred: false })),
  )
  await upsertVotes(tx, { poll, cast: votes })
  await tx`
    update plenum.poll set held = null, advance = ${JSON.stringify({ voters, ...others })}::text::jsonb where id = ${poll}`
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
