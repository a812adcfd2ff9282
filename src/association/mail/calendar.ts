import { createHash } from 'node:crypto'
import type { Notice } from '../invitations/notice.ts'

/** A meeting has no end that is known beforehand. */
const duration = 'PT2H'
const maxLineBytes = 75

const stamp = (time: Date): string => time.toISOString().replace(/[-:]|\.\d+/g, '')

const escaped = (text: string): string =>
  text
    .replace(/[\\;,]/g, '\\$&')
    .replace(/\r\n|[\r\n\u2028\u2029]/g, '\\n')
    .replace(/\p{Cc}/gu, ' ')

/** Breaks a line between characters, never within one. */
function folded(line: string): string {
  let [text, bytes] = ['', 0]
  for (const character of line) {
    const size = Buffer.byteLength(character)
    if (bytes + size > maxLineBytes) [text, bytes] = [`${text}\r\n `, 1]
    text += character
    bytes += size
  }
  return `${text}\r\n`
}

/** A calendar replaces the event of the same `uid` and `sender` by one with a higher `version`. */
export type Edition = Readonly<{ uid: string; version: number; sender: string; isCancelled?: boolean }>

export const newUid = ({ association, id }: Notice, base: string): string =>
  createHash('sha256').update(`${base} ${association} ${id}`).digest('hex').slice(0, 32)

/** The meeting as an event of RFC 5545. It holds no personal link, because calendars are shared with others. */
export function calendarFile(
  notice: Notice,
  description: string,
  { uid, version, sender, isCancelled }: Edition,
  now: Date,
): string {
  const { association, title, start, place, call } = notice
  return [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Plenum//Invitation//EN',
    `METHOD:${isCancelled ? 'CANCEL' : 'PUBLISH'}`,
    'BEGIN:VEVENT',
    ...(isCancelled ? ['STATUS:CANCELLED'] : []),
    `UID:${uid}`,
    `SEQUENCE:${version}`,
    `ORGANIZER:mailto:${encodeURIComponent(sender).replace('%40', '@')}`,
    `DTSTAMP:${stamp(now)}`,
    `DTSTART:${stamp(start)}`,
    `DURATION:${duration}`,
    `SUMMARY:${escaped(association === '' ? title : `${title} – ${association}`)}`,
    ...(place || call ? [`LOCATION:${escaped(place || call)}`] : []),
    `DESCRIPTION:${escaped(description)}`,
    'END:VEVENT',
    'END:VCALENDAR',
  ]
    .map(folded)
    .join('')
}
