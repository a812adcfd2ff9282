// Most votes end because a term is over, or a member has resigned or died. Those mails raise no alarm.

import type { ISql } from 'postgres'
import type { Memo } from '../../../secretariat/memos.ts'
import type { MemberId } from '../../model/member.ts'
import { readRegroupings } from './first-list.ts'

/** `by` is who has entered it, if a person has. Null if the vote was lost in another way. */
type LeavingMemo = (member: MemberId, cause: string | undefined, by?: string) => Memo | null

/** Returns how to tell a member that they are no longer in the association, or in this meeting's group. */
export async function readLeavingMemos(sql: ISql, meeting: number): Promise<LeavingMemo> {
  const [group] = await sql<{ id: number; name: string; members: MemberId[] }[]>`
    select g.id, g.name, to_json(array(select member_id from plenum.group_member where group_id = g.id)) members
    from plenum.meeting_group join plenum.member_group g on g.id = group_id where meeting_id = ${meeting}`
  const changes = group ? await readRegroupings(sql, [group.id]) : []
  const removed = new Set(changes.flatMap(({ member, before }) => (before === null ? [] : [member])))
  return (member, cause, by = '') => {
    const contact = { by, isNamed: String(by !== '') }
    if (cause === 'left') return { text: 'leftList', values: contact }
    // Whoever chairs the meeting is still invited, so the cause does not tell.
    const hasLeftGroup =
      group && cause !== 'voteless' && removed.has(member) && !group.members.includes(member)
    return hasLeftGroup ? { text: 'leftGroup', values: { ...contact, group: group.name } } : null
  }
}
