import type { ISql } from 'postgres'

// What an organiser's planning writes into the meeting door's details.

/** Gives a new meeting the association's name, and the register entry of the meeting before it. */
export async function createDetails(tx: ISql, meeting: number): Promise<void> {
  await tx`
    insert into plenum.details (meeting_id, association, register, unseen)
    select ${meeting}, name, coalesce((select register from plenum.details order by meeting_id desc limit 1), ''), '{rules}'
    from plenum.association`
}

/** `call` is the address of the video call. */
export async function storePlace(
  tx: ISql,
  meeting: number,
  { place, call }: Readonly<{ place: string; call: string }>,
): Promise<void> {
  await tx`update plenum.details set place = ${place}, call_url = ${call} where meeting_id = ${meeting}`
}

export async function storeZone(tx: ISql, meeting: number, zone: string): Promise<void> {
  await tx`update plenum.details set timezone = ${zone} where meeting_id = ${meeting}`
}

/**
 * Gives the association's new name to the meetings that are still to come, unless their chair has given another.
 * Call it while the old name is still stored.
 */
export async function renameInComingMeetings(sql: ISql, name: string): Promise<void> {
  await sql`
    update plenum.details d set association = ${name} from plenum.association a, membership_meeting m
    where d.association = a.name and m.id = d.meeting_id and m.state = 0`
}
