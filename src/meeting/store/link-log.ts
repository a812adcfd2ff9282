import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import type { MinutesFacts } from '../minutes/facts.ts'
import { moment } from './record.ts'
import { marks } from '../model/marks.ts'

/** Reads what organisers did with members' links since the opening. On a site's database there is nothing. */
export async function readLinkLog(
  sql: ISql,
  meeting: number,
  finished: string | null,
): Promise<Pick<MinutesFacts, 'links'>> {
  const rows = await sql<Required<MinutesFacts>['links']>`
    select ${moment(sql, 'l.done_at')} as at, l.action, l.organiser,
      case when l.member_id is not null then coalesce(r.name, p.fullname, '') end member
    from plenum.link_log l
      left join plenum.roll r on r.meeting_id = l.meeting_id and r.member_id = l.member_id
      left join membership_member p on p.user_id = l.member_id
    where (l.meeting_id = ${meeting} or l.meeting_id is null)
      and l.done_at >= (select min(t) from membership_meetingmessagelog
        where meeting_id = ${meeting} and message = ${marks.open})
      and l.done_at < coalesce(${finished}::text::timestamptz + interval '1 second', 'infinity')
    order by l.id`
  const links = rows.map((row) => ({ ...row, member: row.member && withoutDirections(row.member) }))
  return links.length === 0 ? {} : { links }
}
