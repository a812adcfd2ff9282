import type { ISql } from 'postgres'
import type { Memo } from '../../secretariat/memos.ts'
import { dayText, postTextsIn, readNotice, textsIn, whenText } from '../invitations/notice.ts'
import { calendarFile } from './calendar.ts'
import { describeMailServer } from './mail-server.ts'
import { undated, withDetails } from '../../edge/text/undated.ts'

type LastTold = Readonly<{ told: { title?: string; begins?: number }; members: number[] }>

/** Groups those invited by the last invitation that each got. The plan may have changed since. */
const readLastTold = (sql: ISql, meeting: number): Promise<LastTold[]> => sql<LastTold[]>`
  select coalesce(told, '{}') told, json_agg(member_id) members
  from (select meeting_id, member_id, max(version) as version from plenum.delivery where meeting_id = ${meeting} group by 1, 2) latest
    join membership_membermeetingkey using (meeting_id, member_id) left join plenum.notice using (meeting_id, version)
  group by 1`

/** Mails all who were invited to a planned meeting that it is off. The mails name no meeting, so that they outlast its erasure. */
export async function tellOfCancellation(tx: ISql, meeting: number): Promise<void> {
  const [notice, server] = [await readNotice(tx, meeting), await describeMailServer(tx)]
  if (!server || notice.vote || notice.isOver) return
  // Only a mailed invitation has made an event in members' calendars.
  const [event] = await tx<{ uid: string; version: number }[]>`
    select max(uid) uid, max(version) + 1 as version from plenum.notice where meeting_id = ${meeting} having count(uid) > 0`
  const edition = event && { ...event, sender: server.sender, isCancelled: true }
  const t = textsIn(notice.language)
  for (const { told, members } of await readLastTold(tx, meeting)) {
    const { title = notice.title, begins } = told
    const start = begins === undefined ? notice.start : new Date(begins * 1000)
    const day = dayText(start, notice, t)
    // Not every calendar drops a cancelled event, so its name says it too.
    const summary = postTextsIn(notice.language)('memo.cancelled.subject', { title })
    const memo: Memo = {
      text: 'cancelled',
      values: { title: undated(title, day), when: whenText(notice, t, start) },
      subjectValues: { title: withDetails(undated(title, day), [day]) },
      ...(edition && {
        calendar: await calendarFile({ ...notice, title: summary, start }, '', edition, new Date()),
      }),
    }
    await tx`
      insert into plenum.post (member_id, kind, details, due_at)
      select unnest(${members}::int[]), 'memo', ${JSON.stringify({ kind: 'memo', ...memo })}::text::jsonb, now()`
  }
}
