import type { ISql, PendingQuery, Row } from 'postgres'
import { withoutDirectionsIn } from '../../hub/text.ts'
import type { Course, Milestone } from '../minutes/formal-acts.ts'
import { moment } from './record.ts'

const milestones: Milestone['code'][] = ['itemBegun', 'itemClosed', 'itemLeft', 'convened']

/** The lines that tell of no business: who comes, goes or gets a role, and what the server writes by itself. */
const quietLines = [
  ...['joined', 'joinedByProxy', 'rejoined', 'rejoinedByProxy', 'left', 'appointed', 'dismissed'],
  ...['opened', 'recording', 'roll', 'census', 'digest', 'openingFingerprint', 'voteFingerprint'],
]

const millis = (sql: ISql, time: string): PendingQuery<Row[]> => sql`extract(epoch from ${sql(time)}) * 1000`

/** Reads when items were begun, polls put and roles held, since the opening. */
export async function readCourse(sql: ISql, meeting: number, opened: string): Promise<Course> {
  const since = sql`${opened}::text::timestamptz`
  const lines = sql`plenum.line c join membership_meetingmessagelog l on l.meeting_id = c.meeting_id and l.id = c.line_id`
  const [{ course }] = await sql<[{ course: Course }]>`
    select json_build_object('opened', extract(epoch from ${since}) * 1000,
      'milestones', array(
        select json_build_object('code', c.code, 'item', c."values" ->> 'item', 'at', ${millis(sql, 'l.t')}) from ${lines}
        where c.meeting_id = ${meeting} and c.code = any(${milestones}::text[]) and l.t >= ${since} order by l.t, l.id),
      'polls', array(
        select json_build_object('id', id, 'opened', ${millis(sql, 'o.opened_at')}, 'ended', ${millis(sql, 'o.ended_at')})
        from plenum.poll o where meeting_id = ${meeting} order by id),
      'terms', array(
        select json_build_object('from', ${millis(sql, 'f.from_at')}, 'to', ${millis(sql, 'f.to_at')},
          'term', json_build_object('name', f.name, 'role', f.role, 'from', ${moment(sql, 'f.from_at')}, 'to', ${moment(sql, 'f.to_at')}),
          'isElected', f.replaced is not null,
          'isQuiet', case when f.to_at is null then false else not exists (select from ${lines}
            where c.meeting_id = f.meeting_id and l.t between greatest(f.from_at, ${since}) and f.to_at
              and c.code <> all(${quietLines}::text[])) end)
        from plenum.office f where f.meeting_id = ${meeting} and coalesce(f.to_at, 'infinity') >= ${since}
        order by f.from_at, f.member_id)) course`
  return withoutDirectionsIn(course)
}
