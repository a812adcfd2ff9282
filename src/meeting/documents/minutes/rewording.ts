// Releases up to 0.4.0 printed a motion's text as resolved by any question that was carried under it. Such copies may have
// been handed out, so organisers are told which minutes read differently now.
import type { ISql } from 'postgres'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { isAdopted } from './decisions.ts'
import { type Vote, votesOf } from './votes.ts'

function wasMisprinted(vote: Vote): boolean {
  const { poll, item, isOnWhole } = vote
  const isUnderMotion = poll.item !== null && item?.kind === 'motion' && item.text !== ''
  return isUnderMotion && poll.decision?.kind === 'motion' && isAdopted(vote) && !isOnWhole
}

/** Decides for minutes that the upgrade has marked whether they are affected. */
export async function settleRewording(tx: ISql, meeting: number, facts: MinutesFacts): Promise<void> {
  const rewording = votesOf(facts).some(wasMisprinted) ? 'found' : null
  await tx`update plenum.minutes set rewording = ${rewording} where meeting_id = ${meeting} and rewording = 'possible'`
}

type RewordedMeeting = { meeting: number; title: string }

export const listReworded = (sql: ISql): Promise<RewordedMeeting[]> => sql<RewordedMeeting[]>`
  select id meeting, name title from membership_meeting
  where id in (select meeting_id from plenum.minutes where rewording = 'found') order by id`

export async function dismissRewording(tx: ISql, meeting: number): Promise<void> {
  await tx`update plenum.minutes set rewording = null where meeting_id = ${meeting} and rewording = 'found'`
}
