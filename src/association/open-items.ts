// Brings what a body has left open to its next meeting, and to those who look after it.

import type { ISql, TransactionSql } from 'postgres'
import * as v from 'valibot'
import {
  holdMeetingWrites,
  type OpenItem,
  planOpenItems,
  readOffered,
  readOwnedItems,
} from '../meeting/api.ts'
import { agendaFull } from './approvals.ts'
import { postTextsIn, readNotice } from './invitations/notice.ts'
import { lockMeeting, pending } from './meetings.ts'
import { Refusal } from './refusal.ts'
import { lockRoll } from './roll.ts'

export const Matters = v.pipe(v.array(v.pipe(v.string(), v.maxLength(40))), v.maxLength(200))

export async function takeUpMatters(
  tx: TransactionSql,
  meeting: number,
  matters: readonly string[],
  tasksTitle?: string,
  places?: ReadonlyMap<string, number>,
): Promise<void> {
  if (matters.length === 0) return
  await holdMeetingWrites(tx, meeting)
  // Two meetings must not take up one item at the same moment.
  await lockRoll(tx)
  const state = await lockMeeting(tx, meeting)
  const { vote, language } = await readNotice(tx, meeting)
  const offered = state === pending && !vote ? await readOffered(tx, { meeting }) : []
  const chosen = offered.filter(({ matter }) => matters.includes(matter))
  if (chosen.length !== new Set(matters).size)
    throw new Refusal(
      409,
      'notOffered',
      'a meeting takes up items before its opening, if its own body has left them open and they are on no other agenda',
    )
  if (await planOpenItems(tx, meeting, chosen, tasksTitle ?? postTextsIn(language)('openTasks'), places))
    throw agendaFull()
}

/** A member's open items, the earliest day first. Somebody who has left a body learns nothing of its later meetings. */
export async function readOwnItems(sql: ISql, member: number): Promise<OpenItem[]> {
  const owned = await readOwnedItems(sql, member)
  if (owned.length === 0) return []
  const keys = await sql<{ meeting: number }[]>`
    select meeting_id meeting from membership_membermeetingkey where member_id = ${member}`
  const dayOf = ({ due }: OpenItem): string => due ?? '9999-12-31'
  return owned
    .filter((item) => keys.some(({ meeting }) => meeting === item.meeting))
    .sort((one, other) => dayOf(one).localeCompare(dayOf(other)))
}
