import type { ISql } from 'postgres'

// What an organiser's planning writes into the meeting door's details and agenda.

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

/**
 * Gives a new meeting the kind and the agenda of another. What belonged to that day stays behind: amendments, members'
 * proposals, withdrawn items, late sub-items, tasks, what it took up, candidates, notes, and who could not vote.
 */
export async function copyAgenda(tx: ISql, from: number, meeting: number): Promise<void> {
  await tx`
    update plenum.details new set kind = old.kind
    from plenum.details old where old.meeting_id = ${from} and new.meeting_id = ${meeting}`
  const { count } = await tx`
    with recursive lasting as (
      select *, row_number() over (partition by parent_id order by position)::text place from plenum.item
      where meeting_id = ${from} and kind <> 'amendment' and proposed_by is null and vote_id is null and approves is null
        and (parent_id is null or id not in (select item_id from plenum.item_act where meeting_id = ${from} and act ->> 'type' = 'added'))
        and is_task is null and origin is null and state <> 'withdrawn'),
    tree as (
      select *, place path from lasting where parent_id is null
      union all select lasting.*, tree.path || '.' || lasting.place from lasting join tree on tree.id = lasting.parent_id),
    item as (select *, row_number() over (order by position) n from tree)
    insert into plenum.item (meeting_id, id, position, label, parent_id, kind, title, text, background, mover, relation, separately, was_heading, draft)
    select ${meeting}, n, n, path, (select n from item above where above.id = item.parent_id),
      kind, title, coalesce(moved_text, original_text, text), background, mover, relation,
      -- A motion that was divided in the meeting comes whole, without its parts.
      case when id in (select parent_id from item where coalesce(relation, 'clause') = 'clause') then separately end,
      case when id in (select parent_id from item) then was_heading end,
      case when kind = 'election' then draft - 'barred' - 'answers'
        else nullif(draft, '{"question": "", "inherits": false}') - 'barred' end
    from item`
  if (count > 0)
    await tx`update plenum.details set unseen = array_append(unseen, 'agenda') where meeting_id = ${meeting}`
}
