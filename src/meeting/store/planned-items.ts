// The items that an organiser's forms add to a meeting that has not been opened.

import type { ISql, TransactionSql } from 'postgres'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import {
  addItem,
  difference,
  itemOf,
  lastBusinessOf,
  noItem,
  type Patch,
  removeItem,
  nextItemId,
} from '../parts/agenda/items.ts'
import { agendaStore } from '../parts/agenda/store.ts'
import { readAssembly } from './assembly.ts'
import { appendItems } from '../parts/agenda/import.ts'
import type { ItemPeople } from '../parts/agenda/data.ts'
import { idsIn, newCandidacies, withPeople } from '../parts/agenda/import-people.ts'

/** Adds items at the start or the end of the agenda, and returns their ids. `by` enters their candidates. Call `holdMeetingWrites` first. */
export async function planItems(
  tx: TransactionSql,
  meeting: number,
  items: readonly (Pick<Patch, 'title' | 'text' | 'kind'> & { level?: number; people?: ItemPeople })[],
  place: 'first' | 'last',
  by = '',
): Promise<number[] | Rejection> {
  const assembly = await readAssembly(tx, meeting)
  const known = assembly?.parts?.agenda ?? []
  const firstId = nextItemId(assembly ?? {})
  const before = place === 'first' ? (known[0]?.id ?? null) : null
  const invited = await tx<{ id: number; name: string }[]>`
    select user_id id, fullname as name from membership_member join membership_membermeetingkey on member_id = user_id
    where meeting_id = ${meeting} and user_id = any(${items.flatMap(({ people }) => idsIn(people))}::bigint[])`
  const named = withPeople(items, (member) => invited.find(({ id }) => id === member)?.name)
  if (isRejection(named)) return named
  const agenda = appendItems(
    known,
    named.map((item) => ({ ...item, before })),
    false,
    firstId,
  )
  if (isRejection(agenda)) return agenda
  await agendaStore.write(tx, meeting, {
    ...difference(known, agenda),
    acts: newCandidacies(known, agenda, by),
  })
  return agenda.flatMap(({ id }) => (itemOf(known, id) ? [] : [id]))
}

/** Puts elections where the first of the `replaced` ones was, or else before any other business. Call `holdMeetingWrites` first. */
export async function replaceElections(
  tx: TransactionSql,
  meeting: number,
  elections: readonly Pick<Patch, 'title' | 'draft'>[],
  replaced: readonly number[],
): Promise<Rejection | null> {
  const assembly = await readAssembly(tx, meeting)
  const known = assembly?.parts?.agenda ?? []
  const firstId = nextItemId(assembly ?? {})
  const old = known.filter(({ id, kind }) => kind === 'election' && replaced.includes(id))
  if (old.length < new Set(replaced).size) return noItem
  const next = old[0] ?? lastBusinessOf(known)
  const place = { kind: 'election', parent: next?.parent ?? null, before: next?.id ?? null } as const
  let agenda = known
  for (const [at, election] of elections.entries()) {
    const added = addItem(agenda, { ...election, ...place }, null, false, firstId + at)
    if (isRejection(added)) return added
    agenda = added
  }
  for (const { id } of old) {
    const rest = removeItem(agenda, id)
    // A sub-item has gone with its heading already.
    if (!isRejection(rest)) agenda = rest
  }
  await agendaStore.write(tx, meeting, difference(known, agenda))
  return null
}

export async function attachMinutes(
  tx: ISql,
  meeting: number,
  items: number[],
  earlier: number,
): Promise<void> {
  await tx`update plenum.item set approves = ${earlier}, attached_at = now() where meeting_id = ${meeting} and id = any(${items}::int[])`
}

/** The meetings whose minutes no meeting has approved, or is going to put. Those of all members stay until all members approve them. */
export async function listUnapproved(sql: ISql): Promise<number[]> {
  const rows = await sql<{ id: number }[]>`
    select m.id from membership_meeting m, lateral (select max(version) newest from plenum.minutes where meeting_id = m.id) v
    where m.state > 1 and newest is not null and not exists (select from plenum.long_vote where meeting_id = m.id)
      and not exists (select from plenum.item i join membership_meeting later on later.id = i.meeting_id
        where i.approves = m.id and i.state <> 'withdrawn' and later.state < 2)
      and not exists (select from plenum.minutes_note n, plenum.item i join plenum.poll p on (p.meeting_id, p.item_id) = (i.meeting_id, i.id)
        where (n.meeting_id, n.version, n.kind) = (m.id, newest, 'approval') and n.text <> ''
          and (not m.allmembers or (select allmembers from membership_meeting where id = i.meeting_id))
          and i.approves = m.id and p.annulled is null and p.outcome ->> 'carried' = 'true')`
  return rows.map(({ id }) => id)
}
