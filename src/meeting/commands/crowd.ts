import type { MessageData } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Attendee, Crowd, Meeting } from '../model/view.ts'
import { type Reading, shortestWith } from '../model/reading.ts'
import type { Member } from '../model/telling.ts'

const systemSender = -1
/** The number of recent speakers in the list that members get. */
const maxSpeakers = 100

/** pgeu-system's own page takes its vote meter from the full list, so beside its tables a crowd begins late. */
export const usualCrowd = { own: 500, besideSite: 5000 } as const

export const crowdOf = (limit: number): Crowd => ({
  limit,
  isOne: false,
  speakers: new Map(),
  said: 0,
  lastCommon: 0,
})

/** Updates `crowd` from the attendee count. */
export function countCrowd({ crowd, attendees: { size } }: Pick<Meeting, 'attendees' | 'crowd'>): void {
  if (size > crowd.limit) crowd.isOne = true
  if (size === 0) crowd.isOne = false
}

/** Updates the crowd from new lines. */
export function hearLines({ crowd }: Meeting, lines: readonly MessageData[]): void {
  for (const { from, id, code } of lines) {
    if (shortestWith(code) !== 'all') crowd.lastCommon = id
    if (from === systemSender) continue
    const count = ++crowd.said
    const known = crowd.speakers.get(from)
    if (!known) {
      crowd.speakers.set(from, { count, shownAt: id })
      continue
    }
    // Members who joined during this speaker's long silence have not been notified of them.
    if (count - known.count >= maxSpeakers) known.shownAt = id
    known.count = count
  }
}

/** Which lines a client is sent. */
export function readingOf(
  meeting: Meeting | null,
  { member, wantsBrief }: Pick<Member, 'member' | 'wantsBrief'>,
): Reading {
  if (!meeting?.crowd.isOne || meeting.attendees.get(member)?.admin) return 'all'
  return wantsBrief ? 'brief' : 'common'
}

/** Whether this attendee is shown to everybody in a crowd. */
export const isShown = ({ crowd }: Meeting, { id, admin }: { id: MemberId; admin: boolean }): boolean =>
  admin || crowd.speakers.has(id)

/** The attendees shown to everybody in a crowd: admins and recent speakers. */
export function shownIn({ attendees, crowd }: Meeting): Attendee[] {
  const admins = Array.from(attendees.values()).filter(({ admin }) => admin)
  const speakers = Array.from(crowd.speakers)
    .toSorted(([, a], [, b]) => a.count - b.count)
    .slice(-maxSpeakers)
    .flatMap(([id]) => attendees.get(id) ?? [])
  return [...new Set([...admins, ...speakers])]
}

/** Trailing white space is valid JSON, and cheap to test. */
const marks = { all: '  ', common: ' ', brief: '' } as const

/** Marks an encoded line with the shortest reading that has it. */
export const marked = (line: string, shortest: Reading): string => line + marks[shortest]

/** Filters marked lines for a recipient. */
export function linesFor(reading: Reading, lines: readonly string[]): readonly string[] {
  if (reading === 'all') return lines
  const tooLong = reading === 'brief' ? marks.common : marks.all
  return lines.filter((line) => !line.endsWith(tooLong))
}
