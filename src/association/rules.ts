import type { ISql } from 'postgres'
import { usualRules } from '../secretariat/usual-rules.ts'

/** Makes a new meeting an assembly. */
export async function giveUsualRules(tx: ISql, meeting: number): Promise<void> {
  await tx`
    insert into plenum.assembly (meeting_id, rules, changed_by)
    values (${meeting}, ${JSON.stringify(usualRules)}::text::jsonb, 0)`
}

/** A meeting's rules as the meeting door has checked them; null if it has none. */
export async function readRules(sql: ISql, meeting: number): Promise<object | null> {
  const [row] = await sql<
    { rules: object }[]
  >`select rules from plenum.assembly where meeting_id = ${meeting}`
  return row?.rules ?? null
}

/** Gives a new meeting the rules and the invitation's signature of another, but for a second call and what else belonged to that day. */
export async function copyRules(tx: ISql, from: number, meeting: number): Promise<void> {
  await tx`
    update plenum.assembly new
    set rules = old.rules - '{firstCallDate,association,participation}'::text[] || '{"call": 1, "firstCall": null}'
    from plenum.assembly old where old.meeting_id = ${from} and new.meeting_id = ${meeting}`
  await tx`
    insert into plenum.wording (meeting_id, signature) select ${meeting}, signature from plenum.wording where meeting_id = ${from}`
}

/**
 * Gives a new meeting the kind and the agenda of another. What belonged to that day stays behind: amendments, members'
 * proposals, withdrawn items, candidates, notes, and who could not vote.
 */
export async function copyAgenda(tx: ISql, from: number, meeting: number): Promise<void> {
  await tx`
    update plenum.details new set kind = old.kind
    from plenum.details old where old.meeting_id = ${from} and new.meeting_id = ${meeting}`
  const { count } = await tx`
    insert into plenum.item (meeting_id, id, position, label, kind, title, text, mover, draft)
    select ${meeting}, n, n, n::text, kind, title, coalesce(moved_text, original_text, text), mover,
      case when kind = 'election' then draft - 'barred' - 'answers' else draft - 'barred' end
    from (
      select *, row_number() over (order by position) n from plenum.item
      where meeting_id = ${from} and parent_id is null and proposed_by is null and state <> 'withdrawn') item`
  if (count > 0)
    await tx`update plenum.details set unseen = array_append(unseen, 'agenda') where meeting_id = ${meeting}`
}
