import type { ISql } from 'postgres'
import type { Instant, LongTerms } from './data.ts'
import type { Question, Standing } from './questions.ts'

/** `closed` is null for a question without nominations. */
export type PlanItem = Readonly<{
  id: number
  position: number
  kind: string
  title: string
  text: string
  draft: Question['terms']
  candidates: Standing[]
  closed: boolean | null
}>

/** `terms` is null until an officer has stored any. */
export type StoredPlan = Readonly<{
  text: string
  terms: LongTerms | null
  nominationsUntil: Instant | null
  items: readonly PlanItem[]
}>

/** Replaces the plan of an unopened vote. It checks nothing. */
export async function writePlan(
  tx: ISql,
  meeting: number,
  { text, terms, nominationsUntil, items }: StoredPlan,
): Promise<void> {
  await tx`delete from plenum.item where meeting_id = ${meeting} and id <> all(${items.map(({ id }) => id)}::int[])`
  await tx`
    insert into plenum.item (meeting_id, id, position, label, kind, title, text, draft, candidates, nominations_closed)
    select ${meeting}::bigint, id, position, position::text, kind, title, text, draft, candidates, closed
    from jsonb_to_recordset(${JSON.stringify(items)}::text::jsonb)
      i(id integer, position integer, kind text, title text, text text, draft jsonb, candidates jsonb, closed boolean)
    on conflict (meeting_id, id) do update set position = excluded.position, label = excluded.label, kind = excluded.kind,
      title = excluded.title, text = excluded.text, draft = excluded.draft, candidates = excluded.candidates,
      nominations_closed = excluded.nominations_closed`
  await tx`
    update plenum.long_vote set text = ${text}, terms = ${terms && JSON.stringify(terms)}::text::jsonb,
      nominations_until = ${nominationsUntil}::text::timestamptz, planned_at = now()
    where meeting_id = ${meeting}`
}
