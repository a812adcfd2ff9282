// The chair of a long vote, who may decide a tie and may have no other vote.

import type { ISql, PendingQuery, Row } from 'postgres'
import { recordIncident } from '../incidents/store.ts'
import { hasCastingRule } from './presets.ts'
import type { MemberId } from '../model/member.ts'
import { compareChairs } from '../store/sent/compare.ts'
import type { DeskData } from './data.ts'

/** SQL for the chair of long vote `m`, or null. Until the opening fixes one, it is the only person in charge. */
export const soleChair = (sql: ISql): PendingQuery<Row[]> => sql`nullif(coalesce(chair_id, (
  select min(member_id) from membership_meeting_meetingadmins where meeting_id = m.id having count(*) = 1)), 0)`

/** Who has only a casting vote, given the vote's `soleChair`. */
export const castingChair = (
  vote: Pick<DeskData, 'rules' | 'terms'>,
  chair: MemberId | null,
): MemberId | null => (hasCastingRule(vote) ? chair : null)

/** From now on, putting somebody else in charge neither takes a vote away, gives one, nor turns a tie. */
export async function fixChair(
  tx: ISql,
  vote: Pick<DeskData, 'meeting' | 'rules' | 'terms'> & { chair: MemberId | null },
): Promise<void> {
  const { meeting, chair } = vote
  const [{ inCharge }] = await tx<[{ inCharge: MemberId[] }]>`
    update plenum.long_vote set chair_id = ${chair ?? 0},
      in_charge = array(select member_id from membership_meeting_meetingadmins where meeting_id = ${meeting})
    where meeting_id = ${meeting} returning to_json(in_charge) "inCharge"`
  const [leftToChair] = await tx`select from plenum.item
    where meeting_id = ${meeting} and draft ->> 'kind' = 'motion' and draft #>> '{majority,tie}' = 'chair'`
  if (hasCastingRule(vote) || (leftToChair && vote.terms.names === 'shown'))
    await compareChairs(tx, meeting, inCharge)
  if (chair === null && hasCastingRule(vote)) await recordIncident(tx, meeting, { type: 'noChair' })
}
