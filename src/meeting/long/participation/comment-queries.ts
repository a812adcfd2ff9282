// What the association door needs of the comments on a long vote.

import type { ISql, PendingQuery, Row } from 'postgres'

export type ToldComment = Readonly<{ name: string; text: string }>

/** SQL for the number of a vote's comments that can be read. */
export const commentCount = (sql: ISql, meeting: PendingQuery<Row[]>): PendingQuery<Row[]> =>
  sql`(select count(*)::int from plenum.comment where meeting_id = ${meeting} and hidden is null)`

/** What others have written for the mail that is `due`, and for earlier ones that did not reach this voter or officer. */
export const readUnmailedComments = (
  sql: ISql,
  meeting: number,
  member: number,
  due: string,
): Promise<ToldComment[]> => sql<ToldComment[]>`
  select name, text from plenum.comment
  where meeting_id = ${meeting} and member_id is distinct from ${member} and hidden is null and mail_at <= ${due}::text::timestamptz
    and mail_at > all(select occurrence::timestamptz from plenum.post
      where meeting_id = ${meeting} and member_id = ${member} and kind = 'comments' and sent_at is not null)
    and exists (select from plenum.roll where member_id = ${member} and meeting_id = ${meeting} and not struck and not struck_too_late
      union all select from membership_meeting_meetingadmins where member_id = ${member} and meeting_id = ${meeting})
  order by id`

/** Comments are no part of a vote's record, so they go even if it was held. */
export async function eraseComments(tx: ISql, member: number): Promise<void> {
  await tx`delete from plenum.comment where member_id = ${member}`
}
