import type { ISql, PendingQuery, Row } from 'postgres'
import { acceptanceEnd } from './organising.ts'
import { holdMeetingWrites, meetingLock } from '../preparation/meeting-tables.ts'
import { isRejection } from '../../hub/rejection.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Rules } from '../assembly/rules.ts'
import type { MemberId } from '../model/member.ts'
import { entitledWithWeights } from '../parts/shares/store.ts'
import type { Decimal } from '../voting/data.ts'
import { type LongTerms, usualTerms, type VoteHead } from './data.ts'
import { type Draft, type Question, readDraft } from './questions.ts'
import { hasCastingRule, tiebreakerAmong } from './presets.ts'
import { chairsOfVote } from '../store/long-facts.ts'
import { castingChair, soleChair } from './chair.ts'
import { phasesWith } from '../voting/phase-kinds.ts'
import { refused } from './refused.ts'

/** A vote as it is stored now. `isFixed` says whether its voting list is. */
export type Vote = Omit<VoteHead, 'questions' | 'papers' | 'vacancies' | 'results' | 'presiding'> & {
  /** Set if the rules give this member only a casting vote. */
  chair: MemberId | null
  rules: Rules
  isFixed: boolean
  questions: Question[]
}

/** SQL for a time as an `Instant`. */
export const instantOf = (sql: ISql, time: PendingQuery<Row[]>): PendingQuery<Row[]> =>
  sql`to_char((${time}) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')`

/** SQL for when long vote `l` of meeting `m` is to open: not before its nominations have ended. */
export const openingTime = (sql: ISql): PendingQuery<Row[]> =>
  sql`greatest(m.dateandtime, ${acceptanceEnd(sql)})`

type StoredItem = Omit<Question, 'terms'> & {
  draft: Draft
  withdrawals: { names: number[]; at: string } | null
}
type VoteRow = Omit<Vote, 'terms' | 'questions'> & { terms: LongTerms | null; items: StoredItem[] }

function questionsIn(items: readonly StoredItem[]): Question[] {
  return items.map(({ draft, withdrawals, ...item }) => {
    const terms = readDraft(draft, item.isClosed === false)
    if (isRejection(terms)) throw new Error(`the stored question ${item.item} cannot be read: ${terms.text}`)
    if (!withdrawals || !terms.election) return { ...item, terms }
    const election = {
      ...terms.election,
      ...(withdrawals.names.length > 0 && { withdrawn: withdrawals.names }),
    }
    return { ...item, terms: { ...terms, election }, changedAt: withdrawals.at }
  })
}

/** Returns null if the meeting is no long vote. */
export async function readVote(sql: ISql, meeting: number): Promise<Vote | null> {
  const [row] = await sql<VoteRow[]>`
    select 'long' kind, l.meeting_id meeting, m.name title, d.association, l.text, l.phase, l.terms, y.rules,
      ${soleChair(sql)} chair,
      coalesce(plenum.known_zone(d.timezone), current_setting('timezone')) "zone",
      y.roll_fixed_at is not null "isFixed", ${instantOf(sql, sql`clock_timestamp()`)} "now",
      ${instantOf(sql, sql`coalesce(l.opened_at, ${openingTime(sql)})`)} opens, ${instantOf(sql, sql`l.until`)} "until",
      ${instantOf(sql, sql`l.nominations_until`)} "nominationsUntil", ${instantOf(sql, acceptanceEnd(sql))} "acceptUntil",
      ${instantOf(sql, sql`l.held_until`)} "heldUntil",
      (select are_answers_lost from plenum.secret_period where vote_id = m.id) "areAnswersLost",
      case when l.ending = 'calledOff' then (select incident ->> 'reason' from plenum.long_incident
        where meeting_id = m.id and incident ->> 'type' = 'calledOff') end "calledOff",
      coalesce((select json_agg(json_build_object('item', i.id, 'label', i.label, 'text', i.text, 'draft', i.draft,
          'candidates', i.candidates, 'withdrawals', i.withdrawals, 'isClosed', i.nominations_closed) order by i.position)
        from plenum.item i where i.meeting_id = m.id and i.draft is not null and i.state <> 'withdrawn'), '[]') items
    from plenum.long_vote l join membership_meeting m on m.id = l.meeting_id
      join plenum.assembly y using (meeting_id) join plenum.details d using (meeting_id)
    where l.meeting_id = ${meeting}`
  if (!row) return null
  const { items, title, heldUntil, areAnswersLost, ...vote } = row
  const terms = row.terms ?? usualTerms
  return {
    ...vote,
    ...(heldUntil && { heldUntil }),
    ...(areAnswersLost && { areAnswersLost }),
    title: withoutDirections(title),
    chair: castingChair({ rules: vote.rules, terms }, vote.chair),
    terms,
    questions: questionsIn(items),
  }
}

/** Reads a vote that nobody else changes until the transaction ends. */
export async function lockVote(tx: ISql, meeting: number): Promise<Vote | null> {
  await holdMeetingWrites(tx, meeting)
  return await readVote(tx, meeting)
}

/** Refuses a closed vote without waiting for the lock, which a count holds for seconds. */
export async function holdUnlessClosed(tx: ISql, meeting: number): Promise<void> {
  const { count } = await tx`
    select ${meetingLock(tx, meeting)}
    where not exists (select from plenum.long_vote where meeting_id = ${meeting} and phase in ${phasesWith(tx, 'isClosed')})`
  if (count === 0) throw refused('voteOver')
}

/** SQL for the table of those who may vote: the voting list, or until that is fixed, who would be on it. With `wanted` it may lack all others. */
export const votersOf = (
  sql: ISql,
  { meeting, isFixed }: Vote,
  wanted: MemberId | null = null,
): PendingQuery<Row[]> =>
  isFixed
    ? sql`(select member_id, name, weight from plenum.roll where meeting_id = ${meeting} and not struck and not struck_too_late)`
    : sql`(select member_id, name, weight from (${entitledWithWeights(sql, meeting, wanted === null ? null : [wanted])}) e where not is_voteless)`

export type Elector = { id: MemberId; name: string; weight: Decimal }

export async function findElector(sql: ISql, vote: Vote, member: MemberId): Promise<Elector | null> {
  const [row] = await sql<Elector[]>`
    select member_id id, name, trim_scale(weight)::text weight from ${votersOf(sql, vote, member)} v where member_id = ${member}`
  return row ? { ...row, name: withoutDirections(row.name) } : null
}

/** The voter whose answer can decide a tie of a long vote, if there is one. */
export async function findTiebreaker(sql: ISql, vote: Vote): Promise<Elector | null> {
  const chairs = await sql<{ id: MemberId }[]>`select member_id id from ${chairsOfVote(sql, vote.meeting)} a`
  const inCharge = hasCastingRule(vote) ? [vote.chair ?? []].flat() : chairs.map(({ id }) => id)
  const chair = tiebreakerAmong(inCharge, vote.terms)
  return chair ? await findElector(sql, vote, chair) : null
}
