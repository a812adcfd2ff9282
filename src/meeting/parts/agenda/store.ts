import type { ISql, PendingQuery, Row } from 'postgres'
import { applySave } from '../../../hub/base-stamps.ts'
import { Conflict } from '../../../hub/room-rules.ts'
import type { PartStore } from '../../store/part-store.ts'
import { followGroups, withOfferedGroups } from '../../preparation/groups.ts'
import { readMotions, tellOfMotions } from './motions/store.ts'
import { lockWording, storeWording } from '../../../secretariat/wording.ts'
import { guardBackgrounds } from '../../preparation/advance/background.ts'
import { writeItemActs } from './act-store.ts'
import { columnOf, storedFields } from './item-fields.ts'
import { itemJson, listColumns, unconfirmedAmendments } from './item-sql.ts'
import type { Item } from './types.ts'

/** SQL for `lackOf` of poll `q`. */
export const storedLack = (sql: ISql): PendingQuery<Row[]> => sql`case
  when q.outcome #> '{leastCast,met}' = 'false' then 'turnout'
  when coalesce(q.outcome #> '{attendance,census}', q.census) -> 'quorate' = 'false' then 'quorum' end`

const updatedFields = storedFields.filter((field) => field !== 'id')

/**
 * An item's id and changed fields, by column. A room hears of an organiser's act only at the next poll, so writing
 * the other fields too could bring back a name that was just erased.
 */
function changedColumns(item: Item, changed: readonly (keyof Item)[] = []): Record<string, unknown> {
  const written = storedFields.filter((field) => field === 'id' || changed.includes(field))
  return Object.fromEntries(written.map((field) => [columnOf(field), item[field] ?? null]))
}

/** SQL for `voted` and `counts` of meeting `m`, by item. It reads the polls once, and not once for each item. */
const votesByItem = (sql: ISql): PendingQuery<Row[]> => sql`
  select jsonb_object_agg(item, jsonb_build_object('voted', voted)
    || case when counts is null then '{}' else jsonb_build_object('counts', counts) end)
  from (
    select item, bool_or((q.ended_at is not null and q.ending <> 'aborted' and q.annulled is null) is true) voted,
      jsonb_agg(jsonb_build_object('poll', q.id, 'item', q.item_id, 'kind', q.kind, 'answers', q.answers,
          'question', q.question, 'repeats', q.repeats, 'bloc', q.bloc, 'office', q.office, 'isAnnulled', q.annulled is not null or q.outcome is null,
          'carried', q.outcome -> 'carried', 'winner', q.outcome -> 'winner', 'elected', q.outcome #> '{election,elected}')
        || jsonb_strip_nulls(jsonb_build_object('purpose', q.purpose, 'text', q.text, 'wordings', q.wordings, 'items', q.items, 'declared', q.declared,
          'lacks', ${storedLack(sql)}, 'isStopped', nullif(q.outcome is null, false)))
        order by q.id) filter (where q.outcome is not null or q.purpose is not null and q.ended_at is not null) counts
    from plenum.poll q, lateral (select distinct unnest(q.item_id || q.items) item) put
    where q.meeting_id = m.id and item is not null group by item) votes`

export const agendaStore: PartStore<'agenda'> = {
  stored: (sql) => sql`coalesce((
    select json_agg(${itemJson(sql, storedFields)}
      || jsonb_strip_nulls(jsonb_build_object('unconfirmed', carried.ids))
      || jsonb_build_object('voted', false, 'amended', carried.ids is not null)
      || coalesce((${votesByItem(sql)}) -> i.id::text, '{}')
      order by i.position)
    from plenum.item i, lateral (${unconfirmedAmendments(sql)}) carried
    where i.meeting_id = m.id), '[]')`,

  async write(tx, meeting, { known, items, fields, order, wording, acts = [] }) {
    // The operator may have added or replaced items on the command line.
    await tx`select from plenum.assembly where meeting_id = ${meeting} for update`
    const stored = await tx<{ id: number }[]>`
      select id from plenum.item where meeting_id = ${meeting} order by position for no key update`
    if (stored.map(({ id }) => id).join() !== known.join())
      throw new Conflict('the agenda was changed elsewhere')
    await guardBackgrounds(tx, meeting, items)
    if (wording) await storeWording(tx, meeting, applySave(await lockWording(tx, meeting), wording))
    const gone = known.filter((id) => !order.includes(id))
    const motions =
      (gone.length > 0 || items.some(({ by }) => by !== null)) && (await readMotions(tx, meeting))
    if (gone.length > 0) {
      const { count } =
        await tx`delete from plenum.item where meeting_id = ${meeting} and id = any(${gone}::int[])`
      await tx`select plenum.require_rows('plenum.item', ${count}, ${gone.length})`
      await tx`update plenum.assembly set deleted_item = greatest(deleted_item, ${Math.max(...gone)}) where meeting_id = ${meeting}`
      await tx`delete from plenum.item_act where meeting_id = ${meeting} and item_id = any(${gone}::int[])`
    }
    await writeItemActs(tx, meeting, acts)
    const namesGroups = items.some(({ draft }) => draft?.['class'] ?? draft?.['barredGroup'])
    const allowed = namesGroups ? await withOfferedGroups(tx, meeting, items) : items
    const changes = allowed.map((item) => changedColumns(item, fields[item.id]))
    const written = await tx`
      insert into plenum.item as known (meeting_id, position, ${listColumns(tx, storedFields)}, started_at, followed_up_at)
      select ${meeting}::bigint, 0, ${listColumns(tx, storedFields, (column) => `i.${column}`)},
        case when i.state = 'now' then now() end, case when i.follow_up is not null then now() end
      from jsonb_array_elements(${JSON.stringify(changes)}::text::jsonb) change
        left join plenum.item was on was.meeting_id = ${meeting} and was.id = (change ->> 'id')::int,
        jsonb_populate_record(was, change) i
      on conflict (meeting_id, id) do update set ${listColumns(tx, updatedFields, (column) => `${column} = excluded.${column}`)},
        started_at = coalesce(known.started_at, excluded.started_at),
        followed_up_at = case when known.follow_up is distinct from excluded.follow_up then now() else known.followed_up_at end,
        moved_title = coalesce(known.moved_title, case when known.proposed_by is not null then nullif(known.title, excluded.title) end),
        moved_text = coalesce(known.moved_text, case when known.proposed_by is not null then nullif(known.text, excluded.text)
          when known.text not in ('', excluded.text) and (known.kind <> 'motion' or known.original_text is null) and (known.started_at is not null
          or exists (select from plenum.item a join plenum.poll q on q.meeting_id = a.meeting_id and q.item_id = a.id
            where a.meeting_id = known.meeting_id and known.id in (a.id, a.parent_id))) then known.text end),
        ended_at = case when excluded.state = 'now' then null when known.state = 'now' then now() else known.ended_at end`
    await tx`select plenum.require_rows('plenum.item', ${written.count}, ${items.length})`
    const whole = items.filter(({ amended }) => !amended).map(({ id }) => id)
    await tx`
      update plenum.item set position = array_position(${order as number[]}::int[], id),
        whole_at = case when id = any(${whole}::int[]) then now() else whole_at end
      where meeting_id = ${meeting}`
    // The desk may have read a group before it changed.
    if (namesGroups) await followGroups(tx, meeting)
    if (motions) await tellOfMotions(tx, meeting, motions)
  },
}
