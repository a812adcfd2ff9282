import type { ISql, PendingQuery, Row } from 'postgres'
import { deskPasses, deskPrefix, hasPowerEnded, isBanned, chairsWithDesk } from '../../access/find-caller.ts'
import { withoutDirections } from '../../hub/text.ts'
import { hashOfKey } from './keys.ts'
import type { Credential } from '../commands/attendance.ts'
import type { MemberId } from '../model/member.ts'
import { codeOf, stateOf } from './states.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import { findOwnMember } from './clerks.ts'
import { isClerk } from '../../secretariat/organiser-id.ts'

/** The digit that determines a member's color everywhere: the last digit of their key row's id. */
const colorOf = (keyId: number): string => String(keyId % 10)

/**
 * SQL for whether the rules forbid the proxy who has key `k`. Of one name's votes the mandates count first, and then the
 * keys in order of their members, so the answer does not depend on who attends.
 */
export function isProxyForbidden(sql: ISql): PendingQuery<Row[]> {
  const isSame = (name: PendingQuery<Row[]>): PendingQuery<Row[]> =>
    sql`lower(regexp_replace(${name}, '[[:space:]]', '', 'g')) = lower(regexp_replace(k.proxyname, '[[:space:]]', '', 'g'))`
  return sql`case when k.proxyname <> '' then exists (
    select from plenum.assembly y where y.meeting_id = k.meeting_id and (y.rules #>> '{mandates,allowed}' = 'false'
      or (y.rules #>> '{mandates,perHolder}')::int <=
        (select count(*) from membership_membermeetingkey o
          where o.meeting_id = k.meeting_id and o.member_id < k.member_id and ${isSame(sql`o.proxyname`)})
        + (select count(*) from plenum.mandate d join membership_member h on h.user_id = d.holder_id
          where d.meeting_id = k.meeting_id and d.ended_at is null and d.principal_id <> k.member_id
            and ${isSame(sql`h.fullname`)})))
    else false end`
}

/** SQL for `Credential.late` of key `k` to meeting `m`. For a member who has attended, the site has withdrawn the right to return. */
const late = (sql: ISql): PendingQuery<Row[]> => sql`
  case when not k.allowrejoin then (
    select case when y.rules ->> 'latecomersVote' = 'true'
        -- The roll is fixed a moment after the opening.
        and case when y.roll_fixed_at is null and m.state = ${codeOf('open')}
          then exists (select from plenum.invited(k.meeting_id) e where e.member_id = k.member_id)
          else exists (select from plenum.roll r
            where r.meeting_id = k.meeting_id and r.member_id = k.member_id and (not r.struck or r.is_voteless)) end
        and not exists (select from plenum.attendance a where a.meeting_id = k.meeting_id and a.member_id = k.member_id)
      then 'enters' else 'waits' end
    from plenum.assembly y where y.meeting_id = k.meeting_id) end`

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
      late: 'enters' | 'waits' | null
      forbidden: boolean
      is_long: boolean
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
      ${late(sql)} late, ${isProxyForbidden(sql)} forbidden,
      exists (select from plenum.long_vote l where l.meeting_id = k.meeting_id) is_long,
      exists (select from ${chairsWithDesk(sql)} a
        where a.meeting_id = k.meeting_id and a.member_id = k.member_id) as admin,
      exists (select from plenum.attendance a
        where a.meeting_id = k.meeting_id and a.member_id = k.member_id and a.left_at is null) attends,
      ${isBanned(sql)} banned
    from k
      join membership_meeting m on m.id = k.meeting_id and m.meetingtype = 1
      join membership_member p on p.user_id = k.member_id`
  for (const row of rows)
    if (row.admin && row.state === codeOf('finished') && (await hasPowerEnded(sql, row.meeting, row.member)))
      row.admin = false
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
      ...(row.late && { late: row.late }),
      ...(row.forbidden && { isProxyForbidden: true }),
      ...(row.is_long && { isLong: true }),
      state: stateOf(row.state),
      startsInMs: row.starts_in * 1000,
    }
  })
}

/** The member of a booth's credential: nobody. */
const nobody = -1

/** Like `findCredentials`, for connections. A booth and an organiser have keys which are no member's. */
export async function findVisitors(
  sql: ISql,
  requests: readonly { meeting: number; key: string; client: { booth: string | undefined } }[],
): Promise<(Credential | null)[]> {
  const found = await findCredentials(sql, requests)
  const hashes = requests.map(
    ({ key, client }) => client.booth ?? (key.startsWith(deskPrefix) ? hashOf(key) : null),
  )
  const wanted = hashes.filter((hash) => hash !== null)
  if (wanted.length === 0) return found
  const others = await sql<
    {
      meeting: number
      id: number
      key: string
      name: string
      state: number
      admin: boolean
      organiser: number
    }[]
  >`
    select meeting, member id, key, other.name, m.state, admin, organiser
    from (select *, true as admin from ${deskPasses(sql)} p union all select meeting_id, ${nobody}::int, key_hash, '', 0, false from plenum.booth) other
      join membership_meeting m on m.id = meeting where key = any(${wanted}::text[])`
  const ownMembers = new Map<string, MemberId | undefined>()
  for (const { id, key, meeting, organiser } of others)
    if (isClerk(id)) ownMembers.set(key, await findOwnMember(sql, meeting, organiser))
  return requests.map(({ meeting, client }, n) => {
    const admin = client.booth === undefined
    const other = others.find(
      (one) => one.meeting === meeting && one.key === hashes[n] && one.admin === admin,
    )
    if (!other) return admin ? (found[n] ?? null) : null
    const { organiser: _, ...visitor } = other
    const ownMember = ownMembers.get(other.key)
    return {
      ...visitor,
      ...(ownMember !== undefined && { ownMember }),
      ...(admin && { isOrganiser: true }),
      color: admin ? '0' : '',
      proxyName: null,
      allowRejoin: false,
      attends: false,
      banned: false,
      state: stateOf(other.state),
      startsInMs: 0,
    }
  })
}

/** Sets whether these key holders may rejoin the meeting. */
export async function setAllowRejoin(
  tx: ISql,
  meeting: number,
  members: MemberId[],
  allowed: boolean,
): Promise<void> {
  const [left] = await tx<{ some: boolean }[]>`
    with others as materialized (
      select count(*) n from membership_membermeetingkey
      where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and allowrejoin is distinct from ${allowed}),
    stored as (
      update membership_membermeetingkey set allowrejoin = ${allowed}
      where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and allowrejoin is distinct from ${allowed}
      returning id)
    select (select n from others) > (select count(*) from stored) as some`
  // If rows were skipped, check again below: the site may have made the same change concurrently.
  if (!left?.some) return
  await tx`
    select plenum.require_rows('membership_membermeetingkey', 0, count(*)) from membership_membermeetingkey
    where meeting_id = ${meeting} and member_id = any(${members}::bigint[]) and allowrejoin is distinct from ${allowed}`
}
