// Apologies for absence. They change nobody's vote, and the minutes leave out those of people who came after all.

import type { ISql } from 'postgres'
import { holdMeetingWrites } from './meeting-tables.ts'
import { tellOfApology } from './proxies.ts'
import { askForMail } from '../../secretariat/post.ts'

type Apologising = { id: number; name: string }

/** Somebody who is no longer invited is left out. `only` asks for one member. */
export const readApologies = (sql: ISql, meeting: number, only?: number): Promise<Apologising[]> => sql<
  Apologising[]
>`
  select member_id id, coalesce(r.name, p.fullname) as name
  from plenum.apology a join membership_member p on p.user_id = a.member_id left join plenum.roll r using (meeting_id, member_id)
  where meeting_id = ${meeting} and ${only === undefined ? sql`true` : sql`member_id = ${only}`}
    and (r.name is not null or exists (select from membership_membermeetingkey k where k.meeting_id = a.meeting_id and k.member_id = a.member_id))
  order by member_id`

/** Returns false unless the member is invited to a meeting that is not over. They are mailed if somebody else, `by`, enters it. */
export async function storeApology(
  tx: ISql,
  meeting: number,
  { member, isSent }: Readonly<{ member: number; isSent: boolean }>,
  by?: string,
): Promise<boolean> {
  await holdMeetingWrites(tx, meeting)
  const [invited] = await tx<{ isPast: boolean }[]>`
    select m.dateandtime < now() - interval '8 hours' "isPast"
    from membership_membermeetingkey k join membership_meeting m on m.id = k.meeting_id
    where m.id = ${meeting} and k.member_id = ${member}::bigint and m.state < 2
      and not exists (select from plenum.long_vote where meeting_id = m.id)`
  if (!invited) return false
  const { count } = isSent
    ? await tx`insert into plenum.apology (meeting_id, member_id) values (${meeting}, ${member}) on conflict do nothing`
    : await tx`delete from plenum.apology where meeting_id = ${meeting} and member_id = ${member}`
  // The mails say that one can still take part, which is untrue of a meeting that is being typed up.
  if (count === 0 || invited.isPast) return true
  await tellOfApology(tx, meeting, member, isSent)
  if (isSent && by !== undefined)
    await askForMail(tx, meeting, [member], {
      kind: 'memo',
      item: 'apology',
      text: 'apologyEntered',
      values: { by },
    })
  return true
}
