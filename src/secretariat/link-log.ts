import type { ISql } from 'postgres'

/** Notes that a meeting's record has the entries of the association's log of links up to the one with this id. */
export async function markRecorded(tx: ISql, meeting: number, upTo: number): Promise<void> {
  await tx`
    insert into plenum.link_log_said (meeting_id, entry_id) values (${meeting}, ${upTo})
    on conflict (meeting_id) do update set entry_id = excluded.entry_id`
}
