import type { ISql, PendingQuery, Row } from 'postgres'
import { typesWhere } from '../incidents/kinds.ts'
import type { LongFacts } from '../minutes/facts.ts'
import { moment } from './record.ts'
import { readTurnout } from './turnout.ts'
import { termKinds, termNames } from '../voting/term-kinds.ts'

/** SQL for the table of a long vote's chairs. An older vote has not stored who was in charge at its opening. */
export const chairsOfVote = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`(
  select meeting_id, unnest(coalesce(in_charge,
    array(select member_id::bigint from membership_meeting_meetingadmins where meeting_id = ${meeting}))) member_id
  from plenum.long_vote where meeting_id = ${meeting})`

// Leaving out only the name would not do: the minutes say who has answered on paper, and when.
const tellingTypes = typesWhere(({ tellsAnswer }) => tellsAnswer === true)

/** SQL for whether incident `i` is in this meeting's minutes. */
export const isMinuted = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`
  i.meeting_id = ${meeting} and not (i.incident ->> 'type' = any(${tellingTypes}::text[])
    and exists (select from plenum.long_vote where meeting_id = ${meeting} and terms ->> 'names' <> 'shown'))`

/** SQL for the incidents as the minutes have them. */
export const incidentsOf = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`
  coalesce((select jsonb_agg(i.incident || jsonb_strip_nulls(jsonb_build_object(
    'at', ${moment(sql, 'i.happened_at')}, 'from', ${moment(sql, 'span.since')}, 'until', ${moment(sql, 'span.until')})) order by i.id)
  from plenum.long_incident i,
    lateral (select (i.incident ->> 'from')::timestamptz since, (i.incident ->> 'until')::timestamptz until) span
  where ${isMinuted(sql, meeting)}), '[]')`

const unminutedTerms = termNames.filter((name) => 'isUnsealed' in termKinds[name])

/** Reads what the minutes say of a long vote as a whole; null for a meeting. It has no choice, and no total of one. */
export async function readLongFacts(sql: ISql, meeting: number): Promise<LongFacts | null> {
  const [row] = await sql<{ long: Omit<LongFacts, 'voted'> & { voted: LongFacts['voted'] | null } }[]>`
    select jsonb_build_object('text', v.text, 'terms', v.terms - ${unminutedTerms}::text[], 'ending', v.ending,
      'until', ${moment(sql, 'v.until')}, 'closed', ${moment(sql, 'v.closed_at')},
      'voted', v.secret -> 'voted',
      'incidents', ${incidentsOf(sql, meeting)})
      || jsonb_strip_nulls(jsonb_build_object('archive', v.secret -> 'archive',
        'nominations', (select jsonb_build_object('until', ${moment(sql, 'v.nominations_until')},
            'items', jsonb_agg(jsonb_build_object('item', i.id,
              'emptySeats', case when i.state = 'withdrawn' then i.draft #> '{election,seats}' end, 'nominees', coalesce((
              select jsonb_agg(jsonb_build_object('name', c -> 'name', 'statement', coalesce(c ->> 'statement', ''),
                'proposer', c -> 'proposer', 'seconders', c -> 'seconders', 'isRevised', c -> 'isRevised') order by n)
              from jsonb_array_elements(i.candidates) with ordinality listed(c, n) where c ->> 'stands' = 'true'), '[]')) order by i.position))
          from plenum.item i where i.meeting_id = v.meeting_id and i.nominations_closed having count(*) > 0))) long
    from plenum.long_vote v where v.meeting_id = ${meeting}`
  if (!row) return null
  const { voted, onPaper, isChairLeftOut } = await readTurnout(sql, meeting)
  return {
    ...row.long,
    // The count of a secret vote has stored the number of ballots in its archive.
    voted: row.long.voted ?? { members: voted, onPaper },
    ...(isChairLeftOut && { isChairLeftOut }),
  }
}
