// What `plenum.v1` clients are told about shares (docs/clients/shares-protocol.md), votes in advance
// (docs/clients/advance-protocol.md) and the count in the hall (docs/clients/hall-protocol.md).

import type { Bound, Decimal } from '../../counting/shares.ts'
import type { Fraction, Majority } from '../assembly/rules.ts'
import type { MemberId } from '../model/member.ts'

export type { Decimal }

/** The shares of those whom a census counts. */
export type CensusShares = {
  entitled: Decimal
  present: Decimal
  represented: Decimal
  /** Set with the census's `advance`. */
  advance?: Decimal
  /** Set if the quorum counts shares. */
  quorum?: Bound
  /** Set in a question's census if members with shares may not vote on it. */
  barred?: Decimal
  /** Set in a secret election where shares differ: each member gets one paper for every so many of theirs. */
  perPaper?: Decimal
}

/** A vote in shares. With one mark on a paper, the answers, `blank` and `notVoted` add up to `electors`. Null is withheld. */
export type SharesCast = {
  tally: (Decimal | null)[]
  /** Set if each name is voted on with yes or no. */
  against?: (Decimal | null)[]
  /** The parts of `tally`, if votes were counted in the hall or cast in advance. */
  parts?: Record<'online' | 'paper', (Decimal | null)[]> & { advance?: (Decimal | null)[] }
  blank: Decimal
  /** It includes the shares of void ballots. */
  notVoted: Decimal
  electors: Decimal
  /** All on the roll who may vote on the question. */
  entitled: Decimal
}

/** How a question has fared at one threshold. `yes`, `of` and `limit` are heads or shares, as `by` says. */
export type ThresholdResult = Bound & {
  by: 'heads' | 'shares'
  base: Majority['base']
  need: Fraction
  atLeast: boolean
  yes: Decimal
  of: Decimal
  met: boolean
}

/**
 * The votes in advance when a question is put. None of these numbers depends on how anybody has voted. `held` stay closed
 * until its end, and `changed` of them were cast on another wording or other names. `leftOut` cannot count in it.
 */
export type AdvanceTerms = { held: number; changed: number; leftOut: number }

/** The part of an outcome that was cast in advance. */
export type AdvanceSums = {
  cast: number
  tally: (number | null)[]
  against?: (number | null)[]
  blank: number
}

/** The sums of papers without names. `against` is for yes or no to each name. `papers` includes the blank ones. */
export type Totals = { papers: number; tally: number[]; against?: number[]; blank: number }

/** What tellers enter: one of the first three. `invalid` papers are beside those, and count for nothing. */
export type Count = {
  votes?: { member: MemberId; answer: number | number[] }[]
  totals?: Totals
  rankings?: number[][]
  invalid?: number
}

/** A count of papers that name nobody. */
export type NamelessCount = Omit<Count, 'votes'>

/** How an entry differed from the next. `shift` is what it had more of; a few secret papers have none. */
export type CountChange = {
  votes: number
  shift?: { yes: number[]; no: number[]; blank: number; papers: number }
}

/** The hall's part of a running question. */
export type HallVote = {
  /** The members whose votes are on paper, each with whoever casts it. Only undoing a check-in takes one off. */
  voters: Readonly<Record<MemberId, MemberId>>
  /** The people who were told that they are too few for a secret, and agree to vote on paper. */
  agreed?: readonly MemberId[]
  /** In a show of hands, those who are not counted because a check-in was a mistake. Their votes in advance stand again. */
  undone?: readonly MemberId[]
  /** The people who were switched to a hand in this vote, each with how they were checked in before. */
  switched?: Readonly<Record<MemberId, 'device' | 'booth' | 'paper' | null>>
  /** Set once a vote in advance is here that only another vote replaces. Totals would not show whether it was. */
  needsNames?: true
  count?: Count
  /** The members whose votes an earlier entry had by name, and `count` lacks. */
  omitted?: readonly MemberId[]
  /** Until the confirmation: the last entry, who made it, and for how many voters. It stays when those change. */
  last?: { count: Count; member: MemberId; voters: number }
  /** Until the confirmation: set once a second person has made an entry. The count is then nobody's own. */
  isShared?: true
  /** `version` grows with each entry, so that nobody confirms numbers that they have not seen. */
  entered?: { member: MemberId; name: string; version: number }
  /** In place of `entered`, the version of an entry that was made for fewer voters. `count` stays, to begin the next with. */
  outdated?: number
  /** Those who were checked in when they could no longer vote that way. It counts from the next question. */
  late?: readonly MemberId[]
  /** Once this is set, nothing but `late` changes. */
  confirmedBy?: string
}

/** The hall's part of an outcome: how many could vote there, how many did, and how. */
export type HallSums = {
  voters: number
  cast: number
  tally: (number | null)[]
  against?: (number | null)[]
  blank: number | null
  /** Set if few voted on paper in a secret vote. What is published then has null for their numbers, and no rankings. */
  isHidden?: true
  /** The papers of a ranked vote that name nobody, so that pages can repeat its count. */
  rankings?: number[][]
}

/** What can depend on whether some people are still there. */
export type Stake = 'quorum' | 'result'

/** Those who gave no sign during a question, if something can depend on them. A mark in `gone` takes them out of it. */
export type SilentPeople = { stake: Stake; people: { id: MemberId; name: string; proxies?: number }[] }

/** What the chair declares. `accepted` is an amendment that the motion's mover accepts. */
export type Declaration = {
  result: 'carried' | 'rejected' | 'accepted' | 'disposed' | 'chosen' | 'elected'
  /** The indexes of the answer that is chosen, or of those who are elected. */
  winners?: number[]
  /** The chair's own words, such as "unanimously". `disposed` needs them. */
  words?: string
}

/** With fewer voters, everybody could tell how each voted. */
export const minVoters = 5

/** Whether a vote, or an item's unchecked draft, is by secret ballot, online or on paper. */
export const isSecretBallot = (terms: { mode?: unknown; manner?: unknown } | null | undefined): boolean =>
  terms?.mode === 'secret' || terms?.manner === 'paper'

export type { Purpose } from './words.ts'

/** A question's postal ballots. If they went into the ballot box, `encrypted` is the number of valid papers, and their marks are unknown. */
export type PostalCount = NamelessCount & { encrypted?: number }
