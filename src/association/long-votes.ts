// The times and the links of a vote without a meeting. The meeting door has its questions, and runs it.

import type { ISql } from 'postgres'
import { maxVoteDays, phasesWith, setEnd } from '../meeting/api.ts'
import type { Actor } from '../secretariat/keys/log.ts'
import { Refusal } from './refusal.ts'
import { giveKeys, lockRoll } from './roll.ts'

/** Stores when a vote ends, as a time in `zone`; null leaves that as it is. Returns false for a meeting, which has no end. */
export async function storeEnd(tx: ISql, id: number, until: string | null, zone: string): Promise<boolean> {
  const stored = await setEnd(tx, id, until, zone)
  if (!stored && until === null) return false
  if (!stored) throw new Refusal(400, 'badEnd', 'a meeting cannot become a vote without a meeting')
  const { exists, fits } = stored
  if (!exists) throw new Refusal(400, 'noSuchTime', `the clocks skip ${until} in ${zone}`)
  if (!fits)
    throw new Refusal(
      400,
      'badEnd',
      `a vote has to end in the future, after its opening and its nominations, and within ${maxVoteDays} days`,
    )
  return true
}

/** Gives a forgotten member a link to a vote that is under way. The meeting door then puts them on its voting list. */
export async function inviteLate(tx: ISql, id: number, member: number, organiser: Actor): Promise<void> {
  await lockRoll(tx)
  const [vote] = await tx<{ isForAll: boolean }[]>`
    select allmembers "isForAll" from membership_meeting m join plenum.long_vote l on l.meeting_id = m.id
    where m.id = ${id} and l.phase in ${phasesWith(tx, 'isRunning')} for no key update of m`
  if (!vote) throw new Refusal(409, 'notRunning', 'this is no vote without a meeting that is under way')
  if (!vote.isForAll)
    await tx`
      insert into membership_meeting_members (meeting_id, member_id)
      select ${id}, member_id from plenum.member where member_id = ${member} on conflict do nothing`
  const [invited] =
    await tx`select from plenum.invited(${id}::bigint, ${member}::bigint) where not is_voteless`
  if (!invited)
    throw new Refusal(409, 'notEntitled', 'they are no member with a vote on the day of the opening')
  await giveKeys(tx, organiser, { members: [member], meeting: id })
}
