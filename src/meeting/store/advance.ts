import type { ISql, PendingQuery, Row } from 'postgres'
import type { StoredAdvance } from '../model/advance.ts'
import { papersOn } from '../preparation/advance/items.ts'

/** SQL for the ids of those whose votes before meeting `m` have not all lapsed, as JSON. They count only while its rules `y` allow that. */
export const advanceVoters = (sql: ISql): PendingQuery<Row[]> => sql`coalesce((
  select json_agg(distinct w.member_id order by w.member_id) from plenum.written_vote w
  where w.meeting_id = m.id and w.version is not null and w.fate is distinct from 'lapsed' and y.rules -> 'advance' is not null), '[]')`

/** SQL for a `StoredAdvance` of the same meeting; null if its rules allow no votes in advance. */
export const storedAdvance = (sql: ISql): PendingQuery<Row[]> => sql`
  case when y.rules -> 'advance' is not null then json_build_object('voters', ${advanceVoters(sql)}, 'given', coalesce((
    select json_agg(json_build_object('item', g.item_id, 'asked', q.asked, 'votes', g.votes,
      'whole', (select one -> 'whole' from jsonb_array_elements(y.opened_agenda) one where one -> 'id' = to_jsonb(g.item_id)),
      'isLapsed', g.is_lapsed,
      'papers', ${papersOn(sql, sql`m.id`, sql`g.item_id`)}) order by g.item_id, g.version)
    from (select w.item_id, w.version, w.fate is not distinct from 'lapsed' is_lapsed,
          json_agg(json_build_array(w.member_id, w.choice) order by w.member_id) votes
        from plenum.written_vote w where w.meeting_id = m.id and y.roll_fixed_at is not null group by 1, 2, 3) g
      join plenum.advance_question q on q.meeting_id = m.id and q.version = g.version), '[]')) end`

export async function readAdvance(sql: ISql, meeting: number): Promise<StoredAdvance | null> {
  const [row] = await sql<{ advance: StoredAdvance | null }[]>`
    select ${storedAdvance(sql)} advance from membership_meeting m join plenum.assembly y on y.meeting_id = m.id
    where m.id = ${meeting}`
  return row?.advance ?? null
}
