// The data about the hall that is sent to `plenum.v1` clients (docs/clients/hall-protocol.md). Pages import these types.

import type { MemberId } from '../../model/member.ts'
import type { Count, HallVote, SilentPeople } from '../../voting/data.ts'

/** How somebody who is checked in votes: on a device of their own, at the booth, or on paper. */
export type Way = 'device' | 'booth' | 'paper'

/** How a vote is held wholly in the hall: by show of hands, on ballot papers, or by asking for objections. */
export type Manner = 'hands' | 'paper' | 'assent' | 'declared'

export type Form = 'votes' | 'totals' | 'rankings'

/** A confirmed count in the minutes. Votes by name are among the poll's votes. `voters` is empty if all vote there. */
export type HallFacts = Pick<Count, 'totals' | 'rankings' | 'invalid'> & {
  /** In place of the hall's own count, if that is hidden: the count of all readable papers, online and in the hall. */
  together?: Pick<Count, 'totals' | 'rankings'>
  voters: MemberId[]
  enteredBy: string | null
  confirmedBy: string
}

/** The `hall` event goes to chairs, ushers and tellers. `few` names those on paper, if they are too few for a secret. */
export type HallData = { checkedIn: number; onPaper: number; few?: string[] }

/** The `checkin` event tells a member how they are checked in. */
export type CheckInData = { way: Way | null }

/** The `papercount` event goes to chairs and tellers. `by` names the holder of a vote. */
export type PaperCountData = Omit<
  HallVote,
  'voters' | 'agreed' | 'needsNames' | 'omitted' | 'last' | 'switched'
> & {
  poll: number
  form: Form
  /** The number of votes, and of the people who cast them. */
  size: number
  people: number
  /** Empty if all vote in the hall. */
  voters: { member: MemberId; name: string; by?: string }[]
  /** Where hands are counted beside devices: the members without a phone whose own hand does not count. Absent if none. */
  notCounted?: string[]
  /** Those who were switched to a hand in this vote, with the names of those for whom they raise it too. Absent if none. */
  switched?: { member: MemberId; name: string; proxies: string[] }[]
  /** Set if the chair is asked with the confirmation who has gone. */
  silent?: SilentPeople
}

/** What tells somebody from another of the same name: their member number, or else their id after a `#`. */
export type Namesake = { id: MemberId; number: string }

/**
 * The `door` event answers an usher. `thisVote` is set if the running vote cannot follow the member's way any more, and
 * `isFew` if its result could show how they vote on paper.
 */
export type DoorData = {
  /** Set if this answers the question for all who have come online. */
  online?: true
  count: number
  /** Absent if no two have the same name. */
  namesakes?: Namesake[]
  /** The first invited guests who hold no proxy, whatever is looked for; absent if there are none. */
  guests?: { id: MemberId; name: string; isPresent: boolean }[]
  /** The members who were looked for, and were added after the opening. They need a chair's change of the roll. */
  unlisted?: { id: MemberId; name: string }[]
  people: {
    id: MemberId
    name: string
    way: Way | null
    isOnline: boolean
    thisVote?: Way
    isFew?: true
    /** Their check-in cancels a vote in advance in the running show of hands. */
    cancelsAdvance?: true
    isVoteless?: true
  }[]
}

/** A `door` event lists at most so many, and so a meeting round a table has no more. */
export const maxAtTable = 30
