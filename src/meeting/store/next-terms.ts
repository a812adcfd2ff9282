import type { ISql } from 'postgres'
import type { Rules } from '../assembly/rules.ts'
import { type History, nextTermsIn } from '../parts/agenda/next-terms.ts'
import { withResults } from '../parts/agenda/results.ts'
import { agendaStore } from '../parts/agenda/store.ts'
import type { Agenda } from '../parts/agenda/types.ts'
import { detailsStore } from '../parts/details/store.ts'
import type { NextTerms } from '../voting/chosen-terms.ts'
import { storedTerms, type StoredTerms, termsFrom } from './assembly.ts'

type Row = {
  rules: Rules
  agenda: Agenda
  details: { board?: number[] } | null
  votes: { id: number; question: string; answers: string[]; terms: StoredTerms }[]
  acts: History['acts']
}

/** It reads no motion that stands, since no vote on its item follows. */
export async function readNextTerms(sql: ISql, meeting: number): Promise<NextTerms> {
  const [row] = await sql<Row[]>`
    select y.rules, ${agendaStore.stored(sql)} agenda, ${detailsStore.stored(sql)} details,
      coalesce((
        select json_agg(json_build_object('id', o.id, 'question', o.question, 'answers', o.answers,
          'terms', ${storedTerms(sql)}) order by o.number)
        from plenum.poll o
        where o.meeting_id = m.id and o.number is not null and o.ended_at is not null
          and (o.outcome is null or o.annulled is not null or o.kind <> 'motion' or o.bloc is not null)), '[]') votes,
      coalesce((
        select json_agg(a.act || jsonb_build_object('item', a.item_id) order by a.id)
        from plenum.item_act a where a.meeting_id = m.id and a.act ? 'number'), '[]') acts
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id
    where m.id = ${meeting}`
  if (!row) return {}
  const prepared = { agenda: withResults(row.agenda), rules: row.rules, board: row.details?.board }
  const votes = row.votes.map(({ terms, ...poll }) => ({ ...poll, ...termsFrom(terms) }))
  return nextTermsIn(prepared, { votes, acts: row.acts })
}
