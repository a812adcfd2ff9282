// What an organiser has still to send before a meeting or during a vote.
import type { ISql } from 'postgres'
import { isConvened, readConvening, readRules } from '../../meeting/api.ts'
import type { MeetingSummary } from '../data.ts'
import { countChosen } from '../invitations/list.ts'
import type { Need } from './data.ts'
import { listUnfinished, takesInvitations } from './under-way.ts'

/** So many days before the last day for notice, it is shown, and it is mailed. */
const warningDays = { shown: 7, mailed: 2 }

const daysBetween = (from: number, day: string): number => (Date.parse(day.slice(0, 10)) - from) / 86_400_000

/** The last day for notice is near, and some members lack the invitation or a change of it. */
export async function findNoticeDue(
  sql: ISql,
  { id, title, when, phase, state }: MeetingSummary,
): Promise<Need | null> {
  const noticeDays = !phase && state === 'pending' && (await readRules(sql, id))?.noticeDays
  // Counting the members takes long in a large list. A day more allows for the time zone.
  if (!noticeDays || Math.abs(daysBetween(Date.now(), when) - noticeDays) > warningDays.shown + 1) return null
  const convening = await readConvening(sql, id)
  if (!convening?.lastDay) return null
  const { today, lastDay, unreached, outdated } = convening
  const days = daysBetween(Date.parse(today), lastDay)
  if (days < 0 || days > warningDays.shown || unreached + outdated === 0) return null
  const occurrence = days <= warningDays.mailed ? lastDay : null
  return { kind: 'notice', meeting: id, occurrence, values: { title, days, unreached, outdated } }
}

/** Members without e-mail who need a letter, once others have been invited. */
export async function findLettersDue(sql: ISql): Promise<Need[]> {
  const needs: Need[] = []
  for (const { id, title } of (await listUnfinished(sql)).filter(takesInvitations)) {
    const [begun] =
      await sql`select from plenum.association where not mails_only and ${isConvened(sql, sql`${id}`)}`
    const n = begun ? await countChosen(sql, id, 'toPrint') : 0
    if (n > 0) needs.push({ kind: 'letters', meeting: id, values: { title, n } })
  }
  return needs
}
