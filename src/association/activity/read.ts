import type { ISql, PendingQuery, Row } from 'postgres'
import type { Scope } from '../../access/group-scope.ts'
import type { Act, ActivityActor } from '../../secretariat/activity/record.ts'

export type RowValues = Readonly<Record<string, unknown>>

/** `memberName` is null if there is no member, and empty if they are erased. */
export type StoredChange = Readonly<{
  subject: string
  key: string
  label: string | null
  memberName: string | null
  before: RowValues | null
  after: RowValues | null
}>

export type StoredEntry = Readonly<{
  id: number
  at: string
  actor: ActivityActor
  act: Act
  title: string | null
  name: string | null
  /** An entry that has both a member and a name is about this account of theirs. */
  account?: string | null
  reason: string | null
  changes: number
  told: number
  untold: number
}>

/** `actor` is a type and a name, with a colon between them. */
export type ActivityFilter = Scope &
  Readonly<
    { [Name in 'entry' | 'before' | 'meeting' | 'member']?: number | undefined } & {
      actor?: string | undefined
    }
  >

/** A meeting may keep the name of an erased member, but the log does not show it. */
export const memberName = (sql: ISql): PendingQuery<Row[]> => sql`
  case when member is not null then coalesce((select fullname from membership_member where user_id = member
    and (exists (select from plenum.member where member_id = user_id) or exists (select from plenum.invited_guest where member_id = user_id))), '') end`

export async function readMemberNames(sql: ISql, ids: number[]): Promise<Map<number, string>> {
  if (ids.length === 0) return new Map()
  const rows = await sql<{ id: number; name: string }[]>`
    select member::float8 id, ${memberName(sql)} as name from unnest(${ids}::bigint[]) member`
  return new Map(rows.map(({ id, name }) => [id, name]))
}

export async function readGroupNames(sql: ISql, ids: number[]): Promise<Map<number, string>> {
  if (ids.length === 0) return new Map()
  const rows = await sql<{ id: number; name: string }[]>`
    select id, name from plenum.member_group where id = any(${ids}::bigint[])`
  return new Map(rows.map(({ id, name }) => [id, name]))
}

/** The newest comes first. Each filter has an index, so a page costs the same however long the log is. */
export async function readActivity(sql: ISql, filter: ActivityFilter, limit: number): Promise<StoredEntry[]> {
  const { group, entry, before = Number.MAX_SAFE_INTEGER, meeting, member, actor } = filter
  const [type = '', ...name] = actor?.split(':') ?? []
  // Being listed for a meeting does not count, as that may be a draft which members do not know yet.
  const ofMember = (id: number): PendingQuery<Row[]> => sql`a.id = any(array(
    select id from plenum.activity where member = ${id} union select activity_id from plenum.activity_change where member = ${id} and meeting is null))`
  return await sql<StoredEntry[]>`
    select a.id::float8, to_json(done_at) as at, json_build_object('type', actor_type, 'name', actor) actor, act, title,
      coalesce(${memberName(sql)}, name) as name, case when member is not null then name end account, reason, changes, told, untold
    from plenum.activity a where a.id < ${before}
      and ${entry === undefined ? sql`true` : sql`a.id = ${entry}`}
      and ${group === undefined ? sql`true` : sql`of_group = ${group}`}
      and ${meeting === undefined ? sql`true` : sql`meeting = ${meeting}`}
      and ${member === undefined ? sql`true` : ofMember(member)}
      and ${actor === undefined ? sql`true` : sql`actor_type = ${type} and a.actor = ${name.join(':')}`}
    order by a.id desc limit ${limit}`
}

/** Up to `limit` changes of each entry, or only those of one `member`. `last` is the one before the first that is wanted. */
export async function readChanges(
  sql: ISql,
  entries: readonly StoredEntry[],
  { member }: ActivityFilter,
  limit: number,
  last?: StoredChange,
): Promise<Map<number, StoredChange[]>> {
  const rows = await sql<(StoredChange & { entry: number })[]>`
    select entry::float8, subject, key, label, ${memberName(sql)} "memberName", before, after
    from unnest(${entries.map(({ id }) => id)}::bigint[]) entry, lateral (
      select * from plenum.activity_change
      where activity_id = entry and (subject, key) > (${last?.subject ?? ''}, ${last?.key ?? ''})
        and ${member === undefined ? sql`true` : sql`member = ${member}`}
      order by subject, key limit ${limit}) c
    order by subject, key`
  const changes = new Map(entries.map(({ id }): [number, StoredChange[]] => [id, []]))
  for (const { entry, ...change } of rows) changes.get(entry)?.push(change)
  return changes
}

/** Everybody who has an entry. The query jumps from one to the next in the index. */
export async function listActors(sql: ISql, { group }: Scope): Promise<ActivityActor[]> {
  if (group !== undefined)
    return await sql<ActivityActor[]>`
      select distinct actor_type as type, actor as name from plenum.activity where of_group = ${group} order by 1, 2`
  return await sql<ActivityActor[]>`
    with recursive found(type, name) as (
      (select actor_type, actor from plenum.activity order by 1, 2 limit 1)
      union all select next.* from found, lateral (
        select actor_type, actor from plenum.activity where (actor_type, actor) > (found.type, found.name) order by 1, 2 limit 1) next)
    select * from found`
}
