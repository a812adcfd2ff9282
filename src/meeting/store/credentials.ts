import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { hashOfKey } from './keys.ts'
import type { Credential } from '../rules/attendance.ts'
import { stateOf } from './states.ts'

/** The digit that determines a member's color everywhere: the last digit of their key row's id. */
const colorOf = (keyId: number): string => String(keyId % 10)

/**
 * Looks up credentials in one query. The result has one entry per request, in order: null for an unknown key
 * or meeting, or one that is not a web meeting.
 */
export async function findCredentials(
  sql: ISql,
  requests: readonly { meeting: number; key: string }[],
): Promise<(Credential | null)[]> {
  // The site has no index on keys. `is true` keeps the planner from turning the `in` into a join, which might
  // reread a meeting's keys for each request. This way they are read once, and looked up in a hash table.
  const rows = await sql<
    {
      given: string
      meeting: number
      key: string
      key_id: number
      member: number
      name: string
      admin: boolean
      attends: boolean
      banned: boolean
      proxyname: string | null
      allowrejoin: boolean
      state: number
      starts_in: number
    }[]
  >`
    with k as materialized (
      select * from membership_membermeetingkey
      where meeting_id = any(${Array.from(new Set(requests.map(({ meeting }) => meeting)))}::bigint[])
        and key in (select unnest(${requests.map(({ key }) => key)}::text[])) is true)
    select k.key given, k.meeting_id meeting, ${hashOfKey(sql)} as key, k.id key_id, k.member_id member, p.fullname as name, k.proxyname,
      k.allowrejoin, m.state, extract(epoch from m.dateandtime - now())::float8 starts_in,
      exists (select from membership_meeting_meetingadmins a
        where a.meeting_id = k.meeting_id and a.member_id = k.member_id) as admin,
      exists (select from plenum.attendance a
        where a.meeting_id = k.meeting_id and a.member_id = k.member_id and a.left_at is null) attends,
      exists (select from plenum.ban b
        where b.meeting_id = k.meeting_id and b.member_id = k.member_id) banned
    from k
      join membership_meeting m on m.id = k.meeting_id and m.meetingtype = 1
      join membership_member p on p.user_id = k.member_id`
  const found = new Map(rows.map((row) => [`${row.meeting} ${row.given}`, row]))
  return requests.map(({ meeting, key }) => {
    const row = found.get(`${meeting} ${key}`)
    if (!row) return null
    return {
      meeting: row.meeting,
      key: row.key,
      id: row.member,
      name: withoutDirections(row.name),
      color: colorOf(row.key_id),
      admin: row.admin,
      attends: row.attends,
      banned: row.banned,
      proxyName: row.proxyname && withoutDirections(row.proxyname),
      allowRejoin: row.allowrejoin,
      state: stateOf(row.state),
      startsInMs: row.starts_in * 1000,
    }
  })
}
