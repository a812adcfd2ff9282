import { createHash } from 'node:crypto'
import type { Notice } from '../invitations/notice.ts'

/** A meeting has no end that is known beforehand. */
const durationMs = 2 * 3_600_000

/** A calendar replaces the event of the same `uid` and `sender` by one with a higher `version`. */
export type Edition = Readonly<{ uid: string; version: number; sender: string; isCancelled?: boolean }>

export const newUid = ({ association, id }: Notice, base: string): string =>
  createHash('sha256').update(`${base} ${association} ${id}`).digest('hex').slice(0, 32)

/** The meeting as an event of RFC 5545. It holds no personal link, because calendars are shared with others. */
export async function calendarFile(
  notice: Notice,
  description: string,
  { uid, version, sender, isCancelled }: Edition,
  now: Date,
): Promise<string> {
  const { ICalCalendar, ICalCalendarMethod, ICalEventStatus } = await import('ical-generator')
  const { association, title, start, place, call } = notice
  const calendar = new ICalCalendar({
    prodId: '//Plenum//Invitation//EN',
    method: isCancelled ? ICalCalendarMethod.CANCEL : ICalCalendarMethod.PUBLISH,
  })
  calendar.createEvent({
    id: uid,
    sequence: version,
    status: isCancelled ? ICalEventStatus.CANCELLED : null,
    organizer: { name: sender, email: encodeURIComponent(sender).replace('%40', '@') },
    stamp: now,
    start,
    end: new Date(start.getTime() + durationMs),
    summary: association === '' ? title : `${title} – ${association}`,
    location: place || call || null,
    description,
  })
  return `${calendar.toString()}\r\n`
}
