// Releases up to 0.4.0 printed a motion's text as resolved by any question that was carried under it. Such copies may have
// been handed out, so organisers are told which minutes read differently now. Minutes from before 0.6.0 keep what they
// decided on clauses, rivals and repeats, so organisers are also told where today's rules would say otherwise.
import type { ISql } from 'postgres'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { findStandings } from '../../minutes/standings.ts'
import { isAdopted, isLeftUndecided } from './decisions.ts'
import { type Vote, votesOf } from './votes.ts'

function wasMisprinted(vote: Vote): boolean {
  const { poll, item, isOnWhole } = vote
  const isUnderMotion = poll.item !== null && item?.kind === 'motion' && item.text !== ''
  return isUnderMotion && poll.decision?.kind === 'motion' && isAdopted(vote) && !isOnWhole
}

/** What minutes give as resolved, and where they say that a vote went by other rules. */
const resolutionsIn = (facts: MinutesFacts): string =>
  JSON.stringify(
    votesOf(facts)
      .filter((vote) => isAdopted(vote) || vote.whole === 'included')
      .map(({ poll, departures }) => [poll.id, departures]),
  )

/** Whether it carried a sub-item that fell with its motion, although nobody had called it a clause. 0.5.0 gave that as resolved. */
function fellByGuess(vote: Vote): boolean {
  const { poll, item, whole, carriedItems, putAgain, repeatedIn, yieldsTo } = vote
  const { purpose, outcome, items } = poll.decision ?? {}
  const hasFallen = whole === 'failed' || whole === 'undecided'
  if (!hasFallen || purpose || !outcome?.carried || (repeatedIn ?? yieldsTo) !== undefined) return false
  const carried = items ? carriedItems : [item]
  return carried.some((one) => one?.parent && !one.relation && putAgain.every((again) => again.item !== one))
}

function wouldReadDifferently(facts: MinutesFacts): boolean {
  if (facts.standings) return votesOf(facts).some(fellByGuess)
  const today = { ...facts, standings: findStandings(facts) }
  return (
    resolutionsIn(facts) !== resolutionsIn(today) || facts.items.some((item) => isLeftUndecided(today, item))
  )
}

/** Decides for minutes that an upgrade has marked whether they are affected. */
export async function settleRewording(tx: ISql, meeting: number, facts: MinutesFacts): Promise<void> {
  const [marked] =
    await tx`select from plenum.minutes where meeting_id = ${meeting} and 'possible' in (rewording, rereading)`
  if (!marked) return
  const rewording = votesOf(facts).some(wasMisprinted) ? 'found' : null
  await tx`update plenum.minutes set rewording = ${rewording} where meeting_id = ${meeting} and rewording = 'possible'`
  const rereading = wouldReadDifferently(facts) ? 'found' : null
  await tx`update plenum.minutes set rereading = ${rereading} where meeting_id = ${meeting} and rereading = 'possible'`
}

type RewordedMeeting = { kind: 'reworded' | 'reread'; meeting: number; title: string }

/** One entry for each meeting, as one reading and one press settle both. */
export const listReworded = (sql: ISql): Promise<RewordedMeeting[]> => sql<RewordedMeeting[]>`
  select case when bool_or(rereading = 'found') then 'reread' else 'reworded' end kind, id meeting, name title
  from membership_meeting join plenum.minutes on meeting_id = id
  where 'found' in (rewording, rereading) group by id, name order by id`

export async function dismissRewording(tx: ISql, meeting: number): Promise<void> {
  await tx`
    update plenum.minutes set rewording = nullif(rewording, 'found'), rereading = nullif(rereading, 'found')
    where meeting_id = ${meeting}`
}
