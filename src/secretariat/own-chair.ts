import type { ISql } from 'postgres'
import { addressKey } from './mail-address.ts'

/** The chairs of a meeting that is not over who have this organiser's address. There are none without a mail server. */
export async function listOwnChairs(sql: ISql, meeting: number, organiser: number): Promise<number[]> {
  const chairs = await sql<{ id: number; email: string; own: string }[]>`
    select k.member_id id, e.email, o.email own
    from membership_membermeetingkey k join plenum.member e using (member_id)
      join membership_meeting m on m.id = k.meeting_id, plenum.organiser o, plenum.mail_server
    where m.id = ${meeting} and m.state < 2 and o.id = ${organiser} and e.email is not null and o.email is not null
      and k.member_id in (
        select member_id from membership_meeting_meetingadmins where meeting_id = m.id
        union all select member_id from plenum.office where meeting_id = m.id and role = 'chair' and to_at is null)`
  return chairs.filter(({ email, own }) => addressKey(email) === addressKey(own)).map(({ id }) => id)
}
