import { isDeepStrictEqual } from 'node:util'
import type { ISql, PendingQuery, Row } from 'postgres'
import { fieldsWith, type StoredField } from '../parts/agenda/item-fields.ts'
import { listColumns } from '../parts/agenda/item-sql.ts'
import { retitled } from '../parts/agenda/standing/titles.ts'
import { isCarried } from '../parts/agenda/outcome.ts'
import { withResults } from '../parts/agenda/results.ts'
import { agendaStore } from '../parts/agenda/store.ts'
import type { Agenda } from '../parts/agenda/types.ts'

const copiedFields = fieldsWith('copied')

/** SQL for the fields that a copy does not take as they are. */
const adapted: Partial<Record<StoredField, string>> = {
  label: 'path',
  parent: '(select n from item above where above.id = item.parent_id)',
  title: 'coalesce(title_as_moved, title)',
  text: 'coalesce(moved_text, original_text, text)',
  // A motion that was divided in the meeting comes whole, without its parts.
  separately: `case when id in (select parent_id from item where coalesce(relation, 'clause') = 'clause') then separately end`,
  wasHeading: 'case when id in (select parent_id from item) then was_heading end',
  draft: `case when kind = 'election' then draft - 'barred' - 'answers'
    else nullif(draft, '{"question": "", "inherits": false}') - 'barred' end`,
}

/** A copy has the text as it was moved, so a title that has followed an edit goes back with it. The keys are ids. */
async function readTitlesAsMoved(tx: ISql, meeting: number): Promise<Record<number, string | undefined>> {
  const edited = await tx<{ id: number; title: string; text: string; moved: string }[]>`
    select id, title, coalesce(original_text, text) as text, moved_text moved from plenum.item
    where meeting_id = ${meeting} and kind = 'motion' and moved_text <> coalesce(original_text, text)`
  return Object.fromEntries(edited.map(({ id, title, text, moved }) => [id, retitled(title, text, moved)]))
}

/** SQL for `tree`, the items that a copy has. Those under an item that is left out go with it. */
const withCopiedTree = (sql: ISql, from: number, leftOut: readonly number[]): PendingQuery<Row[]> => sql`
  with recursive lasting as (
    select *, row_number() over (partition by parent_id order by position)::text place from plenum.item
    where meeting_id = ${from} and kind <> 'amendment' and proposed_by is null and vote_id is null and approves is null
      and (parent_id is null or id not in (select item_id from plenum.item_act where meeting_id = ${from} and act ->> 'type' = 'added'))
      and is_task is null and origin is null and state <> 'withdrawn' and id <> all(${leftOut as number[]}::int[])),
  tree as (
    select *, place path from lasting where parent_id is null
    union all select lasting.*, tree.path || '.' || lasting.place from lasting join tree on tree.id = lasting.parent_id)`

/** `wasSpecial`: it needed another majority than the ordinary one. */
export type CarriedMotion = Readonly<{ id: number; label: string; title: string; wasSpecial: boolean }>

/** The carried motions that a copy would have. A clause goes with its motion. */
export async function readCarriedMotions(sql: ISql, meeting: number): Promise<CarriedMotion[]> {
  const [row] = await sql<
    { ordinary: unknown; agenda: Agenda; copied: number[]; majorities: Record<number, unknown> | null }[]
  >`
    ${withCopiedTree(sql, meeting, [])}
    select y.rules #> '{majorities,ordinary}' ordinary, ${agendaStore.stored(sql)} agenda,
      to_json(array(select id from tree)) copied,
      (select jsonb_object_agg(id, majority) from plenum.poll where meeting_id = m.id) majorities
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id
    where m.id = ${meeting} and not exists (select from plenum.long_vote where meeting_id = m.id)`
  if (!row) return []
  return withResults(row.agenda)
    .filter(
      (item) =>
        item.kind === 'motion' && isCarried(item) && !item.outcome?.whole && row.copied.includes(item.id),
    )
    .map(({ id, label, title, decidedBy = 0 }) => {
      const majority = row.majorities?.[decidedBy] ?? row.ordinary
      return { id, label, title, wasSpecial: !isDeepStrictEqual(majority, row.ordinary) }
    })
}

/**
 * Gives a new meeting the kind and the agenda of another. What belonged to that day stays behind: amendments, members'
 * proposals, withdrawn items, late sub-items, tasks, what it took up, candidates, notes, and who could not vote.
 */
export async function copyAgenda(
  tx: ISql,
  from: number,
  meeting: number,
  leftOut: readonly number[] = [],
): Promise<void> {
  await tx`
    update plenum.details new set kind = old.kind
    from plenum.details old where old.meeting_id = ${from} and new.meeting_id = ${meeting}`
  const titles = JSON.stringify(await readTitlesAsMoved(tx, from))
  const { count } = await tx`
    ${withCopiedTree(tx, from, leftOut)},
    item as (select *, row_number() over (order by position) n, ${titles}::text::jsonb ->> id::text title_as_moved from tree)
    insert into plenum.item (meeting_id, id, position, ${listColumns(tx, copiedFields)})
    select ${meeting}, n, n, ${listColumns(tx, copiedFields, (column, field) => adapted[field] ?? column)}
    from item`
  if (count > 0)
    await tx`update plenum.details set unseen = array_append(unseen, 'agenda') where meeting_id = ${meeting}`
}
