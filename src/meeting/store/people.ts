import type { ISql } from 'postgres'
import { isBanned } from '../../access/find-caller.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Absent, Present } from '../commands/protocol.ts'
import { findPeople, isFound } from '../../db/find-people.ts'

/** Maximum number of names per answer. */
const max = 100

/** Reads a meeting's absent members, except banned ones. In an assembly those who are not on the voting list are marked. */
export async function readAbsent(sql: ISql, meeting: number): Promise<Absent> {
  const rows = await sql<{ count: number; id: number; name: string; hasVote: boolean }[]>`
    select count(*) over ()::int as count, k.member_id id, p.fullname as name,
      y.meeting_id is null or coalesce(not r.struck, y.roll_fixed_at is null
        and k.member_id in (select member_id from plenum.invited(${meeting}::bigint) where not is_voteless)) "hasVote"
    from membership_membermeetingkey k join membership_member p on p.user_id = k.member_id
      left join plenum.assembly y on y.meeting_id = k.meeting_id
      left join plenum.roll r on r.meeting_id = k.meeting_id and r.member_id = k.member_id
    where k.meeting_id = ${meeting}
      and not exists (select from plenum.attendance a
        where a.meeting_id = k.meeting_id and a.member_id = k.member_id and a.left_at is null and not a.is_not_back)
      and not exists (select from plenum.check_in c
        where c.meeting_id = k.meeting_id and c.member_id = k.member_id and c.went is null)
      and not ${isBanned(sql)}
    order by p.fullname, k.member_id limit ${max}`
  return {
    count: rows[0]?.count ?? 0,
    people: rows.map(({ id, name, hasVote }) => ({
      id,
      name: withoutDirections(name),
      ...(!hasVote && { hasNoVote: true }),
    })),
  }
}

/** Reads the attendees whose name fits `search`, ordered by name, from offset `skip`. */
export async function readPresent(
  sql: ISql,
  meeting: number,
  search: string,
  skip: number,
): Promise<Present> {
  type Row = { id: number; name: string; color: string; proxy: string | null }
  const names = sql`
    select member_id, fullname from plenum.attendance join membership_member on user_id = member_id
    where meeting_id = ${meeting} and left_at is null`
  const ids = await findPeople(sql, names, search)
  const [row] = await sql<{ count: number; people: Row[] }[]>`
    with found as materialized (
      select a.member_id id, p.fullname as name, coalesce(k.id, a.member_id) % 10 || '' color, k.proxyname proxy
      from plenum.attendance a join membership_member p on p.user_id = a.member_id
        left join membership_membermeetingkey k on k.meeting_id = a.meeting_id and k.member_id = a.member_id
      where a.meeting_id = ${meeting} and a.left_at is null
        and ${isFound(sql, sql`a.member_id`, ids)})
    select (select count(*)::int from found) as count,
      (select coalesce(json_agg(page), '[]') from (
        select * from found order by name, id limit ${max} offset ${skip}) page) people`
  const { count = 0, people = [] } = row ?? {}
  return {
    count,
    people: people.map(({ id, name, color, proxy }) => ({
      ...{ id, name: withoutDirections(name), color },
      ...(proxy && { proxy: withoutDirections(proxy) }),
    })),
  }
}
