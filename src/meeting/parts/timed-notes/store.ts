import type { ISql, PendingQuery, Row } from 'postgres'
import type { PartStore } from '../../store/part-store.ts'

/** SQL for the id of the item that is being dealt with, or else of the one that ended last. */
export const lastItemTaken = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`(
  select id from plenum.item where meeting_id = ${meeting} and (state = 'now' or ended_at is not null)
  order by state = 'now' desc, ended_at desc, position desc limit 1)`

export const timedNoteStore: PartStore<'timedNotes'> = {
  stored: (sql) => sql`coalesce((
    select json_agg(jsonb_build_object('id', n.id, 'item', n.item_id, 'text', n.text)
      || jsonb_strip_nulls(jsonb_build_object('hands', n.hands)) order by n.id)
    from plenum.timed_note n where n.meeting_id = m.id), '[]')`,

  async write(tx, meeting, { id, item, text, hands, by }) {
    const { count } = await tx`
      insert into plenum.timed_note (meeting_id, id, item_id, text, hands, noted_by, after_item, after_poll)
      values (${meeting}, ${id}, ${item}, ${text}, ${hands ? JSON.stringify(hands) : null}::text::jsonb, ${by},
        ${lastItemTaken(tx, meeting)},
        (select max(id) from plenum.poll where meeting_id = ${meeting} and ended_at is not null))
      on conflict (meeting_id, id) do update set text = excluded.text, hands = excluded.hands, corrected_by = excluded.noted_by`
    await tx`select plenum.require_rows('plenum.timed_note', ${count}, 1)`
  },
}
