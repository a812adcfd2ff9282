import type { ISql } from 'postgres'
import { lockRoll } from './roll-lock.ts'

/** The organiser's name; null for the command line. */
export type Actor = string | null

/** What can be done to links, chairs and the list of those invited. The meeting door words it as `deed`. */
export type Action =
  | ('exported' | 'printed' | 'mailed' | 'shown' | 'replaced' | 'backup')
  | ('added' | 'suspended' | 'readdressed' | 'reweighed' | 'renamed' | 'guest' | 'chair' | 'unchair')
  | 'accountChanged'
  | ('mailServer' | 'mailsOnly' | 'mailsOnlyEnded')

export type LinkUse = Readonly<{
  action: Action
  /** Null for all meetings. */
  meeting: number | null
  /** Null for all members. */
  member: number | null
  organiser: Actor
}>

// Entries are made under the lock, so that their ids are committed in order: a meeting remembers only the last one
// that is in its record.

/** Records what somebody has done. Commit it before they get any link. */
export async function logLinks(tx: ISql, { action, meeting, member, organiser }: LinkUse): Promise<void> {
  await lockRoll(tx)
  await tx`
    insert into plenum.link_log (action, meeting_id, member_id, organiser)
    values (${action}, ${meeting}, ${member}, ${organiser})`
}

/** More members than this are counted, not named. */
export const maxNamed = 20

/** Records what was done to these members, if there are any. With `count`, the first `maxNamed` of them are enough. */
export async function logMembers(
  tx: ISql,
  { action, meeting, organiser }: Omit<LinkUse, 'member'>,
  members: readonly number[],
  count: number = members.length,
): Promise<void> {
  if (count <= maxNamed) {
    for (const member of members) await logLinks(tx, { action, meeting, member, organiser })
    return
  }
  await lockRoll(tx)
  await tx`
    insert into plenum.link_log (action, meeting_id, members, organiser)
    values (${action}, ${meeting}, ${count}, ${organiser})`
}
