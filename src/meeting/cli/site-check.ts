import type { ISql } from 'postgres'
import { quoteName } from '../../db/schema.ts'
import { isBesideSite } from '../../secretariat/handles.ts'
import { findShiftedTimes } from '../store/zone-data.ts'

/** The most keys that a warning lists. */
const maxListed = 10

/** Warnings about the site's data and rights that would only show during one of the meetings that are still to end. */
export async function checkSite(sql: ISql): Promise<string[]> {
  return [
    ...(await findUnreadableRolls(sql)),
    ...(await findUnusableKeys(sql)),
    ...(await findDifferingZones(sql)),
  ]
}

/** The site shows its log in its own zone, which Plenum cannot read. */
export async function noteZone(sql: ISql): Promise<string[]> {
  if (!(await isBesideSite(sql))) return []
  const [{ zone }] = await sql<[{ zone: string }]>`select current_setting('timezone') as zone`
  return [
    `the meetings' log shows its times in ${zone}: if the site's TIME_ZONE is another, set -timezone (PLENUM_TIMEZONE) to that`,
  ]
}

async function findDifferingZones(sql: ISql): Promise<string[]> {
  return (await findShiftedTimes(sql)).map(
    ({ meeting, zone, typed, shown }) =>
      `the zone data of PostgreSQL and of the runtime differ for ${zone}, so minutes would give ${typed} as ${shown} (meeting ${meeting}); update Node or Deno, and PostgreSQL's tzdata, and then check the meeting's times`,
  )
}

async function findUnreadableRolls(sql: ISql): Promise<string[]> {
  const rows = await sql<{ role: string; meetings: string }[]>`
    select current_user as role, string_agg(id::text, ', ' order by id) as meetings from membership_meeting
    where meetingtype = 1 and state < 2 and not allmembers
      and not has_table_privilege(to_regclass('membership_meeting_members'), 'SELECT')
    having count(*) > 0`
  return rows.map(
    ({ role, meetings }) =>
      `the roll of a meeting for only some members cannot be read, so it cannot decide by rules (meeting ${meetings}); as the owner of the site's tables run: GRANT SELECT ON membership_meeting_members TO ${quoteName(role)};`,
  )
}

/** The site stores an empty key for a member who submits its proxy form empty, and never replaces it. */
async function findUnusableKeys(sql: ISql): Promise<string[]> {
  const keys = await sql<{ id: number; name: string; meeting: number }[]>`
    select k.id, p.fullname as name, m.id as meeting
    from membership_membermeetingkey k
      join membership_meeting m on m.id = k.meeting_id join membership_member p on p.user_id = k.member_id
    where m.meetingtype = 1 and m.state < 2 and k.key !~ '^[A-Za-z0-9_-]{54}$' order by k.id`
  if (keys.length === 0) return []
  const named = keys
    .slice(0, maxListed)
    .map(({ name, meeting }) => `${JSON.stringify(name)} (meeting ${meeting})`)
  const more = keys.length > maxListed ? ` and ${keys.length - maxListed} more` : ''
  return [
    `these members cannot join, because their keys on the site are empty or malformed: ${named.join(', ')}${more}; the site makes new ones after: DELETE FROM membership_membermeetingkey WHERE id IN (${keys.map(({ id }) => id).join(', ')});`,
  ]
}
