import type { MemberId } from './member.ts'
import type { MessageData } from './facts.ts'
import type { Attendee, Meeting } from './view.ts'

/**
 * What is known of the size of a meeting. In a crowd the arrival, departure and vote of each member are told to admins alone, for
 * else the work would grow with the square of its size (docs/protocol.md, Crowds).
 */
export type Crowd = {
  /** With more people than that a meeting is a crowd, until the last of them has gone. */
  readonly limit: number
  isOne: boolean
  /** The speakers. `count`: `said` at their last line; `shownAt`: the id of the line with which they were shown to all. */
  speakers: Map<MemberId, { count: number; shownAt: number }>
  /** How many lines members have said. */
  said: number
  /** How many people members were told of: about as many as there are. */
  told: number
}

const systemSender = -1
/** So many of those who spoke last are in the list that members get. */
const maxSpeakers = 100
/** Members hear of another size when it has changed by this part. */
const worthTelling = 0.01

export const crowdOf = (limit: number): Crowd => ({
  limit,
  isOne: false,
  speakers: new Map(),
  said: 0,
  told: 0,
})

/** Has `crowd` follow how many are in the meeting. */
export function countCrowd({ crowd, attendees: { size } }: Pick<Meeting, 'attendees' | 'crowd'>): void {
  if (size > crowd.limit) crowd.isOne = true
  if (size === 0) crowd.isOne = false
  if (crowd.isOne && Math.abs(size - crowd.told) >= crowd.told * worthTelling) crowd.told = size
}

/** Has `crowd` follow who speaks. */
export function hearSpeakers({ crowd }: Meeting, lines: readonly MessageData[]): void {
  for (const { from, id } of lines) {
    if (from === systemSender) continue
    const count = ++crowd.said
    const known = crowd.speakers.get(from)
    if (!known) {
      crowd.speakers.set(from, { count, shownAt: id })
      continue
    }
    // Members who joined during this speaker's long silence have not been told of them.
    if (count - known.count >= maxSpeakers) known.shownAt = id
    known.count = count
  }
}

/** Whether a member is told of each other one who comes, goes or votes. */
export const hearsOfEach = (meeting: Meeting | null, member: MemberId): boolean =>
  !meeting?.crowd.isOne || meeting.attendees.get(member)?.admin === true

/** Whether everybody in a crowd sees that this person is there. */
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

/** A line of the system about one member who came, went or voted; as PostgreSQL reads it too. */
export const aboutOne =
  '^Member .* (re-)?joined the meeting|^Member .* left the meeting$|' +
  // Questions, answers and points of order may have any words in them.
  '^(?!A new poll has been posted for |Answer "|.* raised a point of order: ).* (voted|changed their vote (to|for)) '
const isAboutOne = new RegExp(aboutOne)

/** Whether in a crowd the line is for admins alone. */
export const isForAdmins = ({ from, message }: Pick<MessageData, 'from' | 'message'>): boolean =>
  from === systemSender && isAboutOne.test(message)

/** An encoded line that in a crowd is for admins alone ends with a space: JSON allows one there, and to look for it takes no time. */
export const markForAdmins = (line: string): string => `${line} `

/** Those of encoded lines that somebody is told; `hearsOfEach` as that function has it. */
export const linesFor = (hearsOfEach: boolean, lines: readonly string[]): readonly string[] =>
  hearsOfEach ? lines : lines.filter((line) => !line.endsWith(' '))
