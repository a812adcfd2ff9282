// How many have voted in writing. The organiser's pages and the minutes all count here.

import type { ISql, PendingQuery, Row } from 'postgres'
import { sum } from '../../counting/decimal.ts'
import { inShares, millionths } from '../../counting/shares.ts'
import type { VoteTurnout } from '../long/data.ts'
import type { MemberId } from '../model/member.ts'
import type { Decimal } from '../voting/data.ts'
import { readAsJson } from '../../db/as-json.ts'

type Expression = PendingQuery<Row[]>

/** SQL for whether the election of a secret vote has a member's ballot. */
export const hasBallot = (sql: ISql, meeting: Expression, member: Expression): Expression => sql`
  exists (select from plenum.election_credential where meeting_id = ${meeting} and member_id = ${member} and ballots > 0)`

/** SQL for whether a member has answered any question in writing. An answer that has lapsed is none. */
export const hasVoted = (sql: ISql, meeting: Expression, member: Expression): Expression => sql`(
  exists (select from plenum.written_vote where meeting_id = ${meeting} and member_id = ${member} and fate is distinct from 'lapsed')
  or exists (select from plenum.postal_slip where meeting_id = ${meeting} and member_id = ${member} and is_opened)
  or ${hasBallot(sql, meeting, member)})`

/**
 * SQL for whether a vote counts that a member has cast online before `time`. Of a meeting's own votes only the running one
 * matters. Its ballot papers have no time, so they date from its opening.
 */
export const hasVotedBefore = (
  sql: ISql,
  meeting: number,
  member: Expression,
  time: Expression,
): Expression => sql`(
  exists (
    select from plenum.written_vote where meeting_id = ${meeting} and member_id = ${member} and cast_at <= ${time} and received_on is null
      and fate is distinct from 'lapsed'
      and not exists (select from plenum.roll where meeting_id = ${meeting} and member_id = ${member} and struck))
  or exists (select from plenum.election_credential where meeting_id = ${meeting} and member_id = ${member} and cast_at <= ${time})
  or exists (
    select from plenum.poll p where meeting_id = ${meeting} and p.ended_at is null and opened_at <= ${time} and (
      exists (select from plenum.vote where poll_id = p.id and member_id = ${member} and by_id is null and cast_at <= ${time})
      or exists (select from plenum.paper where poll_id = p.id and member_id = ${member} and drawn_by = member_id))))`

/** Those of these members whose vote counts. A secret ballot does even if its voter was struck off since. */
export async function readVoterIds(sql: ISql, meeting: number, members: MemberId[]): Promise<MemberId[]> {
  const voters = await sql<{ id: MemberId }[]>`
    select member_id::int id from plenum.roll r where meeting_id = ${meeting} and member_id = any(${members}::bigint[])
      and (not struck or ${hasBallot(sql, sql`r.meeting_id`, sql`r.member_id`)})`
  return voters.map(({ id }) => id)
}

type Participant = Readonly<{
  id: MemberId
  weight: Decimal
  hasAnswered: boolean
  isOnPaper: boolean
  isStruck?: boolean
  isCastingChair?: boolean
}>

const sharesOf = (participants: readonly Participant[]): Decimal =>
  inShares(sum(participants.map(({ weight }) => millionths(weight))))

/** A chair who has only a casting vote is no voter, even if they have answered. */
export function turnoutOf(participants: readonly Participant[]): VoteTurnout {
  const listed = participants.filter(({ isStruck }) => !isStruck)
  const voters = listed.filter(({ isCastingChair }) => !isCastingChair)
  const voted = voters.filter(({ hasAnswered }) => hasAnswered)
  const isWeighed = voters.some(({ weight }) => weight !== voters[0]?.weight)
  return {
    voters: voters.length,
    voted: voted.length,
    onPaper: voted.filter(({ isOnPaper }) => isOnPaper).length,
    shares: isWeighed ? { voters: sharesOf(voters), voted: sharesOf(voted) } : null,
    missing: voters.filter(({ hasAnswered }) => !hasAnswered).map(({ id }) => id),
    isChairLeftOut: voters.length < listed.length,
  }
}

/** SQL for the `Participant`s of the fixed voting list. Somebody who was struck off after casting a secret ballot still counts, as their ballot does. */
const participantsOf = (sql: ISql, meeting: number): Expression => sql`
    select member_id id, trim_scale(weight)::text weight, struck "isStruck",
      member_id in (select chair_id from plenum.long_vote where meeting_id = ${meeting}) is true "isCastingChair",
      ${hasVoted(sql, sql`${meeting}`, sql`r.member_id`)} "hasAnswered",
      member_id in (select member_id from plenum.written_vote where meeting_id = ${meeting} and received_on is not null
        union all select member_id from plenum.postal_slip where meeting_id = ${meeting} and is_opened) "isOnPaper"
    from plenum.roll r where meeting_id = ${meeting}`

export async function readTurnout(sql: ISql, meeting: number): Promise<VoteTurnout> {
  return turnoutOf(
    await readAsJson<Participant>(sql, sql`${participantsOf(sql, meeting)} order by member_id`),
  )
}

/** Two numbers of `readTurnout`, without fetching the list. */
export async function countTurnout(
  sql: ISql,
  meeting: number,
): Promise<Pick<VoteTurnout, 'voters' | 'voted'>> {
  const [counts] = await sql<[Pick<VoteTurnout, 'voters' | 'voted'>]>`
    select count(*)::int voters, count(*) filter (where "hasAnswered")::int voted
    from (${participantsOf(sql, meeting)}) listed where not "isStruck" and not "isCastingChair"`
  return counts
}
