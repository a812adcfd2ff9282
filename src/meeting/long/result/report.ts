// The items of meetings that report a long vote.

import type { ISql, TransactionSql } from 'postgres'
import { holdMeetingWrites } from '../../preparation/meeting-tables.ts'
import { addItem, difference, lastBusinessOf, nextItemId } from '../../parts/agenda/items.ts'
import { agendaStore } from '../../parts/agenda/store.ts'
import { readAssembly } from '../../store/assembly.ts'
import { codeOf } from '../../store/states.ts'
import type { DeskData } from '../data.ts'
import { accepted, refused } from '../refused.ts'

export const readReports = (sql: ISql, vote: number): Promise<DeskData['reports']> => sql<
  DeskData['reports']
>`
  select m.id meeting, m.name title, i.label from plenum.item i join membership_meeting m on m.id = i.meeting_id
  where i.vote_id = ${vote} and i.state <> 'withdrawn' order by m.id`

/** Adds the item to the agenda of a meeting that has not begun, unless it is there already. */
export async function planReport(
  tx: TransactionSql,
  vote: number,
  { meeting, title }: { meeting: number; title: string },
): Promise<void> {
  await holdMeetingWrites(tx, meeting)
  if ((await readReports(tx, vote)).some((one) => one.meeting === meeting)) return
  const coming = await tx`
    select from membership_meeting where id = ${meeting}::bigint and state = ${codeOf('pending')}
      and id not in (select meeting_id from plenum.long_vote)`
  const assembly = coming.count > 0 ? await readAssembly(tx, meeting) : null
  const before = assembly?.parts?.agenda
  if (!before) throw refused('noComingMeeting')
  const next = lastBusinessOf(before)?.id ?? null
  const id = nextItemId(assembly)
  const after = accepted(addItem(before, { title, kind: 'report', before: next }, null, false, id))
  await agendaStore.write(tx, meeting, difference(before, after))
  await tx`update plenum.item set vote_id = ${vote} where meeting_id = ${meeting} and id = ${id}`
}
