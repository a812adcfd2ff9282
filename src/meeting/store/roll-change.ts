import type { TransactionSql } from 'postgres'
import type { RollWrite } from '../model/writes.ts'
import { lastItemTaken } from '../parts/timed-notes/store.ts'

/** Stores a change of the roll, and its history. A substitution is two changes, the delegate's first. */
export async function storeRollChange(tx: TransactionSql, meeting: number, write: RollWrite): Promise<void> {
  const { member, name, entitled, reason, by, weight = '1', place = null, replaces } = write
  if (replaces === undefined)
    await tx`
      insert into plenum.roll_change (meeting_id, member_id, entitled, reason)
      values (${meeting}, ${member}, ${entitled}, ${reason})`
  else {
    await storeRollChange(tx, meeting, { member: replaces, name: '', entitled: false, reason, by })
    await tx`
      insert into plenum.roll_change (meeting_id, member_id, entitled, reason, replaces, former_weight, after_item, after_poll)
      values (${meeting}, ${member}, true, ${reason}, ${replaces},
        (select weight from plenum.roll where meeting_id = ${meeting} and member_id = ${member}),
        ${lastItemTaken(tx, meeting)},
        (select max(id) from plenum.poll where meeting_id = ${meeting} and ended_at is not null))`
  }
  const { count } = await tx`
    insert into plenum.roll as known (meeting_id, member_id, name, struck, reason, changed_by, weight, place_of)
    values (${meeting}, ${member}, ${name}, ${!entitled}, ${reason}, ${by}, ${weight}::text::numeric, ${place})
    on conflict (meeting_id, member_id) do update set struck = excluded.struck, reason = excluded.reason,
      changed_by = excluded.changed_by, place_of = coalesce(excluded.place_of, known.place_of),
      weight = case when excluded.place_of is null then known.weight else excluded.weight end`
  await tx`select plenum.require_rows('plenum.roll', ${count}, 1)`
}
