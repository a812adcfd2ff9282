import type { ISql } from 'postgres'
import type { Memo } from '../../secretariat/memos.ts'
import { readNotice, textsIn, whenText } from '../invitations/notice.ts'
import { calendarFile } from './calendar.ts'
import { describeMailServer } from './mail-server.ts'

/** Mails all who were invited to a planned meeting that it is off. The mails name no meeting, so that they outlast its erasure. */
export async function tellOfCancellation(tx: ISql, meeting: number): Promise<void> {
  const [notice, server] = [await readNotice(tx, meeting), await describeMailServer(tx)]
  if (!server || notice.vote || notice.isOver) return
  // Only a mailed invitation has made an event in members' calendars.
  const [event] = await tx<{ uid: string; version: number }[]>`
    select max(uid) uid, max(version) + 1 as version from plenum.notice where meeting_id = ${meeting} having count(uid) > 0`
  const edition = event && { ...event, sender: server.sender, isCancelled: true }
  const memo: Memo = {
    text: 'cancelled',
    values: { title: notice.title, when: whenText(notice, textsIn(notice.language)) },
    ...(edition && { calendar: calendarFile(notice, '', edition, new Date()) }),
  }
  await tx`
    insert into plenum.post (member_id, kind, details, is_bulk, due_at)
    select member_id, 'memo', ${JSON.stringify({ kind: 'memo', ...memo })}::text::jsonb, true, now()
    from membership_membermeetingkey
    where meeting_id = ${meeting} and member_id in (select member_id from plenum.delivery where meeting_id = ${meeting})`
}
