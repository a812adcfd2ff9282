// What editing minutes needs besides the minutes themselves.

import type { ISql } from 'postgres'
import { wereMinutesPassedOn } from '../../secretariat/minutes-outlets.ts'
import type { Minutes } from '../minutes/facts.ts'
import type { Circulation, InvitedItem } from '../minutes/restated/correctable.ts'
import { writtenUp } from '../minutes/versions.ts'
import { whenSent } from './attached-minutes.ts'

/** An approval before a reopening counts too. */
async function haveMinutesGoneOut(sql: ISql, meeting: number): Promise<boolean> {
  const [approval] =
    await sql`select from plenum.minutes_note where meeting_id = ${meeting} and kind = 'approval'`
  if (approval || (await wereMinutesPassedOn(sql, meeting))) return true
  const approving = await sql<
    { id: number }[]
  >`select meeting_id id from plenum.item where approves = ${meeting}`
  for (const { id } of approving)
    if ((await sql`select where ${whenSent(sql, meeting, id)} <= now()`).count > 0) return true
  return false
}

export async function readCirculation(sql: ISql, meeting: number): Promise<Circulation> {
  const atTable = await sql`select from plenum.details where meeting_id = ${meeting} and at_table`
  const invited = await sql<InvitedItem[]>`
    select distinct i.id, kind, concat_ws(' ', title, text, draft ->> 'question', draft ->> 'text') words
    from plenum.sent_plan, jsonb_to_recordset(plan -> 'items') i (id int, kind text, title text, text text, draft jsonb)
    where meeting_id = ${meeting} and since = 'invitation' and not is_links_only`
  return { isAtTable: atTable.count > 0, invited, isSent: await haveMinutesGoneOut(sql, meeting) }
}

/** By item, the notes that arrived after the minutes were sealed. An edit of an item's notes has settled them. */
export async function readLateNotes(sql: ISql, { facts, notes }: Minutes): Promise<Map<number, string>> {
  const stored = await sql<{ id: number; text: string }[]>`
    select id, notes as text from plenum.item where meeting_id = ${facts.meeting.id} and notes <> ''`
  const edited = writtenUp(notes)
  const late = stored.filter(
    ({ id, text }) => !edited.has(id) && facts.items.some((item) => item.id === id && item.notes !== text),
  )
  return new Map(late.map(({ id, text }) => [id, text]))
}
