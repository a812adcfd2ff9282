import type { ISql } from 'postgres'
import { type Actor, logMembers } from '../../secretariat/keys/log.ts'
import { lockRoll } from '../../secretariat/keys/roll-lock.ts'
import type { MemberScope } from '../../secretariat/keys/member-scope.ts'
import { followBody, settleKeys } from '../../secretariat/keys/settle.ts'
import { followGroups, groupUses } from './groups.ts'
import { reviewProxies } from './proxies.ts'

/** Settles and logs a meeting's keys. If it `follows` its groups, returns the title of a question that one is too large for. */
export async function settleMeeting(
  tx: ISql,
  meeting: number,
  {
    isOpen,
    follows,
    organiser,
    scope = null,
  }: { isOpen: boolean; follows: boolean; organiser: Actor; scope?: MemberScope },
): Promise<string | null> {
  if (follows) await followBody(tx, meeting, scope)
  const changes = await settleKeys(tx, meeting, isOpen, scope)
  for (const action of ['suspended', 'replaced', 'added'] as const)
    await logMembers(tx, { action, meeting, organiser }, changes[action].first, changes[action].count)
  if (!isOpen) await reviewProxies(tx, meeting, scope)
  return follows ? await followGroups(tx, meeting) : null
}

/** Takes in what has changed in a meeting's groups while it was open. A site's meetings have no groups, and keep their keys. */
export async function followGroupsAgain(tx: ISql, meeting: number, chair: string): Promise<void> {
  const uses = await tx`
    select from ${groupUses(tx)} u, plenum.association where meeting_id = ${meeting} and group_id is not null`
  if (uses.count === 0) return
  await lockRoll(tx)
  await settleMeeting(tx, meeting, { isOpen: false, follows: true, organiser: chair })
}
