import type { ISql, PendingQuery, Row } from 'postgres'
import { coversMeeting, groupOfMeeting, type Scope } from '../access/group-scope.ts'
import { phasesWith } from '../meeting/api.ts'
import type { Precedents, VoteKind } from './data.ts'

/**
 * The last vote of a kind, and the last meeting. With `group`, that group's come first, and no other group's are taken.
 * Group 0 is the whole association.
 */
export async function readPrecedents(
  sql: ISql,
  scope: Scope,
  kind: VoteKind,
  group?: number,
): Promise<Precedents> {
  const groupOf = (): PendingQuery<Row[]> => sql`coalesce(${groupOfMeeting(sql, sql`m.id`)}, 0)`
  const fits = (): PendingQuery<Row[]> =>
    sql`${coversMeeting(sql, scope, sql`m.id`)} and (${groupOf()} in (0, ${group ?? null}::int)) is not false`
  const ownFirst = (): PendingQuery<Row[]> => sql`${groupOf()} = ${group ?? null}::int desc`
  const [found] = await sql<[Precedents]>`
    select (select m.id from plenum.long_vote join membership_meeting m on m.id = meeting_id
        where made_as = ${kind} and phase not in ${phasesWith(sql, 'isHidden')} and ${fits()}
        order by ${ownFirst()}, m.id desc limit 1) vote,
      (select m.id from membership_meeting m left join plenum.details d on d.meeting_id = m.id
        where (m.state = 0 and 'rules' = any(d.unseen)) is not true and not exists (select from plenum.long_vote where meeting_id = m.id)
          and ${fits()}
        order by ${ownFirst()}, m.dateandtime desc, m.id desc limit 1) meeting`
  return found
}
