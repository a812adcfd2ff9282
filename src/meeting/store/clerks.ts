import type { ISql } from 'postgres'
import type { MemberId } from '../model/member.ts'

/** Records that a clerk has acted in the meeting. The minutes do not name one who has only watched. */
export async function noteClerksAct(tx: ISql, meeting: number, clerk: MemberId): Promise<void> {
  await tx`update plenum.attendance set acted_at = clock_timestamp() where meeting_id = ${meeting} and member_id = ${clerk}`
}

type Likeness = Readonly<{ id: MemberId } & Record<'account' | 'name' | 'email', boolean | null>>

/** The one invited person who has an organiser's account, or else their name, or else their address. */
export async function findOwnMember(
  sql: ISql,
  meeting: number,
  organiser: number,
): Promise<MemberId | undefined> {
  const alike = await sql<Likeness[]>`
    select * from (
      select k.member_id id, lower(e.account) = lower(o.account) account, lower(p.fullname) = lower(o.name) as name,
        lower(e.email) = lower(o.email) email
      from plenum.organiser o, membership_membermeetingkey k join membership_member p on p.user_id = k.member_id
        left join plenum.member e on e.member_id = k.member_id
      where o.id = ${organiser} and k.meeting_id = ${meeting}) compared
    where account or name or email`
  for (const field of ['account', 'name', 'email'] as const) {
    const [found, other] = alike.filter((one) => one[field])
    if (found && !other) return found.id
  }
  return undefined
}
