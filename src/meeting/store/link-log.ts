import type { ISql, PendingQuery, Row } from 'postgres'
import { markRecorded } from '../../secretariat/link-log.ts'
import { withoutDirections } from '../../hub/text.ts'
import { lineOf } from '../parts/link-log/link-log.ts'
import type { Entry } from '../parts/link-log/types.ts'
import type { MinutesFacts } from '../minutes/facts.ts'
import type { Said } from '../model/line-codes.ts'
import { saidOf, storedCode } from './line-codes.ts'
import type { PartStore } from './part-store.ts'
import { moment } from './record.ts'

export const linkLogStore: PartStore<'linkLog'> = {
  stored: (sql) => sql`coalesce((select entry_id from plenum.link_log_said where meeting_id = m.id), 0)`,
  write: markRecorded,
}

/** SQL for the entries about meeting `m` that its record does not have yet, as JSON. */
export const unsaidEntries = (sql: ISql): PendingQuery<Row[]> => sql`coalesce((
  select json_agg(json_build_object('id', l.id, 'at', to_char(l.done_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI:SS "UTC"'),
    'action', l.action, 'members', l.members, 'organiser', l.organiser,
    'member', (select fullname from membership_member where user_id = l.member_id)) order by l.id)
  from plenum.link_log l
  where (l.meeting_id = m.id or l.meeting_id is null) and l.id > ${linkLogStore.stored(sql)}), '[]')`

type Link = Required<MinutesFacts>['links'][number]

function linksIn(said: Said | null): Link[] {
  if (said?.code !== 'organised' && said?.code !== 'organisedOne' && said?.code !== 'organisedMany') return []
  const { at, deed: action, actor, by } = said.values
  const member = said.code === 'organisedOne' ? said.values.name : null
  const members = said.code === 'organisedMany' ? { members: said.values.members } : {}
  return [{ at, action, member, ...members, organiser: actor === 'command' ? null : by }]
}

/**
 * Reads the organisers' log for the minutes. What the record has is taken from there, where a seal covers it. Only the
 * entries of the last moments come from the table. On a site's database there is nothing.
 */
export async function readLinkLog(
  sql: ISql,
  meeting: number,
  finished: string | null,
): Promise<Pick<MinutesFacts, 'links'>> {
  const [log] = await sql<{ lines: { text: string; stored: string | null }[]; unsaid: Entry[] }[]>`
    select ${unsaidEntries(sql)} unsaid, coalesce((
      select json_agg(json_build_object('text', l.message, 'stored', ${storedCode(sql)}) order by l.id)
      from membership_meetingmessagelog l
      where l.meeting_id = m.id and l.sender_id is null and l.message like 'Organisers'' log, %'), '[]') lines
    from membership_meeting m where m.id = ${meeting} and exists (select from plenum.association)`
  if (!log) return {}
  const all = [
    ...log.lines.flatMap(({ text, stored }) => linksIn(saidOf(withoutDirections(text), stored))),
    ...log.unsaid
      .filter(({ at }) => finished === null || Date.parse(at) <= Date.parse(finished))
      .flatMap((entry) => linksIn(lineOf(entry))),
  ]
  const moments = await sql<{ at: string }[]>`
    select ${moment(sql, 'g.t')} as at
    from unnest(${all.map(({ at }) => at)}::text[]::timestamptz[]) with ordinality g (t, n) order by n`
  return all.length === 0 ? {} : { links: all.map((link, n) => ({ ...link, ...moments[n] })) }
}
