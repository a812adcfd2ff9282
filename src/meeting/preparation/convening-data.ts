// The facts of a meeting's invitation. Days are YYYY-MM-DD, in the meeting's zone.

/** `link`: a link or a card was handed out, or taken for a mail merge. */
export type Way = 'mail' | 'letter' | 'link'

/** Guests are not counted. */
export type Convening = Readonly<{
  /** The day of the meeting. */
  day: string
  today: string
  /** How many have to be invited. */
  members: number
  /** Each member is under the way that reached them first. */
  ways: readonly Readonly<{ way: Way; members: number; first: string; last: string }>[]
  unreached: number
  /** The first twenty of them. */
  unreachedNames: readonly string[]
  /** The period of notice, and the last day for sending. Both are null if the rules have none. */
  noticeDays: number | null
  lastDay: string | null
  /** Those who were invited, but were not told the present day of the meeting by `lastDay`. */
  late: number
  /** Those who were invited, but were not told of a later change of what it said. */
  outdated: number
}>
