// Before the activity log there was only the log of links. Its entries of that time follow the activity log's oldest.

import type { ISql, PendingQuery, Row } from 'postgres'
import type { Scope } from '../../access/group-scope.ts'
import { withoutDirections } from '../../hub/text.ts'
import { linkEntryText, minutesTexts } from '../../meeting/api.ts'
import type { ActivityTexts } from '../../secretariat/activity/field-words.ts'
import type { ActivityActor } from '../../secretariat/activity/record.ts'
import type { ActivityPage, ShownEntry } from './data.ts'
import { type ActivityFilter, listActors, memberName } from './read.ts'
import { actorName, showActivity } from './words.ts'

/** The migration that began the activity log. */
const activityMigration = 95

type EarlierEntry = Readonly<{
  id: number
  at: string
  actor: ActivityActor
  action: string
  title: string | null
  member: string | null
  members: number | null
}>

/** SQL for a table of those entries. The log of links is not for the organiser of a group. */
const earlierEntries = (sql: ISql, { group }: Scope): PendingQuery<Row[]> => sql`(
  select id, done_at, action, meeting_id meeting, member_id member, members, coalesce(organiser, '') actor,
    case when organiser is null then 'command' else 'organiser' end actor_type
  from plenum.link_log where ${group === undefined}
    and done_at < (select applied_at from plenum.migration where version = ${activityMigration}))`

/** The newest comes first. Their ids are negated, so that `before` and `entry` tell the two logs apart. */
export async function showEarlierEntries(
  sql: ISql,
  filter: ActivityFilter,
  limit: number,
  t: ActivityTexts,
): Promise<ShownEntry[]> {
  const { entry, before = 0, meeting, member, actor } = filter
  const stored = await sql<EarlierEntry[]>`
    select l.id::float8, to_json(done_at) as at, json_build_object('type', actor_type, 'name', actor) actor, action,
      (select name from membership_meeting where id = meeting) title, ${memberName(sql)} member, members
    from ${earlierEntries(sql, filter)} l
    where ${before < 0 ? sql`l.id < ${-before}` : sql`true`}
      and ${entry === undefined ? sql`true` : sql`l.id = ${-entry}`}
      and ${meeting === undefined ? sql`true` : sql`meeting = ${meeting}`}
      and ${member === undefined ? sql`true` : sql`member = ${member}`}
      and ${actor === undefined ? sql`true` : sql`actor_type || ':' || actor = ${actor}`}
    order by l.id desc limit ${limit}`
  return stored.map((one) => {
    const named = { ...one, member: one.member === '' ? t('somebody') : one.member }
    return {
      id: -one.id,
      at: one.at,
      act: `links.${one.action}`,
      title: one.title,
      actor: withoutDirections(actorName(one.actor, t)),
      sentence: `· ${withoutDirections(linkEntryText(named, minutesTexts(t.language)))}`,
      details: [],
      lines: [],
      more: 0,
    }
  })
}

/** A page of the activity log, which the earlier entries fill up once that has ended. */
export async function showBothLogs(
  sql: ISql,
  filter: ActivityFilter,
  limit: number,
  t: ActivityTexts,
): Promise<ActivityPage> {
  const page = await showActivity(sql, filter, limit, t)
  if (page.hasMore) return page
  const entries = [...page.entries, ...(await showEarlierEntries(sql, filter, limit + 1, t))]
  return { entries: entries.slice(0, limit), hasMore: entries.length > limit }
}

export async function listAllActors(sql: ISql, scope: Scope): Promise<ActivityActor[]> {
  const actors = await listActors(sql, scope)
  const earlier = await sql<ActivityActor[]>`
    select distinct actor_type as type, actor as name from ${earlierEntries(sql, scope)} l order by 1, 2`
  const isListed = ({ type, name }: ActivityActor): boolean =>
    actors.some((one) => one.type === type && one.name === name)
  return [...actors, ...earlier.filter((one) => !isListed(one))]
}
