// A member's account and their address lead to the same link. An organiser who enters one of them can vote over an answer
// that came by the other, and the member's link goes on working.
import type { ISql } from 'postgres'
import { readLoggedChanges } from '../../activity/changes.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { lookBackStart } from '../store/sent/period.ts'
import type { MemberId } from '../model/member.ts'
import { findElector, type Vote } from './read.ts'

/** Whether the link went both ways, and one of them was changed in the period that the minutes look at. */
async function mayLinkBeShared(sql: ISql, meeting: number, member: MemberId): Promise<boolean> {
  const { count } = await sql`
    select from membership_membermeetingkey k join plenum.invitation i on i.key_id = k.id
    where k.meeting_id = ${meeting} and k.member_id = ${member} and by_sign_in and address is not null`
  if (count === 0) return false
  const changes = await readLoggedChanges(sql, {
    subjects: ['member'],
    altered: ['email', 'account'],
    members: [member],
    since: lookBackStart(sql, meeting),
  })
  return changes.some(({ after }) => after?.email ?? after?.account)
}

/** Call it when an answer is replaced. The incident is not repeated, and in a secret vote it names nobody. */
export async function watchSharedLink(tx: ISql, vote: Vote, member: MemberId): Promise<void> {
  const { meeting, terms } = vote
  if (!(await mayLinkBeShared(tx, meeting, member))) return
  const named = terms.names === 'secret' ? null : await findElector(tx, vote, member)
  const isKnown = named
    ? (await readIncidents(tx, meeting, 'sharedLinkAnswer')).some((one) => one.member === member)
    : (await readIncidents(tx, meeting, 'sharedLinkBallot')).length > 0
  if (isKnown) return
  await recordIncident(
    tx,
    meeting,
    named ? { type: 'sharedLinkAnswer', member, name: named.name } : { type: 'sharedLinkBallot' },
  )
}
