// The assembly data sent to `plenum.v1` clients (docs/clients/assembly-protocol.md). Pages import these types, so this file
// must import nothing server-only.

import type { VisitorsData } from '../parts/visitors/data.ts'
import type { BoothData } from '../parts/booth/data.ts'
import type { RankedCount, Stage } from '../../counting/ranked.ts'
import type {
  AdvanceSums,
  AdvanceTerms,
  CensusShares,
  Decimal,
  Declaration,
  SharesCast,
  SilentPeople,
  ThresholdResult,
} from '../voting/data.ts'
import type { Marking } from '../../counting/marks.ts'
import type { Elected } from '../../counting/method.ts'
import type { RankedMethodName } from '../../counting/ranked-methods.ts'
import type { MemberId } from '../model/member.ts'
import type { AgendaData } from '../parts/agenda/data.ts'
import type { Details } from '../parts/details/data.ts'
import type { SilenceData, SittingData } from '../parts/sittings/data.ts'
import type { TimedNote } from '../parts/timed-notes/data.ts'
import type { DeclarationsData, SideVotesData } from '../parts/declared/data.ts'
import type { FloorData } from '../parts/floor/data.ts'
import type { LobbyData } from '../parts/lobby/data.ts'
import type { SealData } from '../minutes/data.ts'
import type { ElectedOffice, OfficesData, Presiding } from '../parts/office/data.ts'
import type { Fraction, Majority, Rules } from './rules.ts'
import type { CheckInData, HallData, Manner, PaperCountData } from '../parts/hall/data.ts'
import type { HallSums } from '../voting/data.ts'
import type { PutWords } from '../voting/words.ts'

export type { Declaration, Fraction, Majority, RankedCount, Rules, SealData, Stage }

/** Counts of the people who could vote at one moment; each person on the roll counts once. */
export type Census = {
  entitled: number
  /** All on the roll, with a vote or without. It is set if the rules make them the base of quorums. */
  members?: number
  /** The number of members present in person. */
  present: number
  /** The number represented by a site proxy, or by a mandate holder who is present. */
  represented: number
  /** The number who count for the quorum only because they have voted in advance; absent if none. */
  advance?: number
  /** In a question on whose item there are votes in advance. */
  advanceVotes?: AdvanceTerms
  /** The number who must be present or represented, or 0 if no quorum is required. */
  needed: number
  quorate: boolean
  call: 1 | 2
  /** This is set if represented members do not count towards the quorum. */
  presentAlone?: true
  /** In a question: how many of its `barred` are not on the roll, but hold proxies or have a substitute. Absent if none. */
  barredGuests?: number
  /** In a question on which only one class of members votes. All numbers are then of that class. A running `poll` leaves out `members`. */
  class?: { name: string; members?: MemberId[]; places?: MemberId[] }
  /** In a question: the member in the chair, if they have only a casting vote. They count for the quorum, and may cast proxies. */
  presiding?: { member: MemberId; name: string }
  /** Set if the rules count shares, or the question's majority does. `needed` is always a number of members. */
  shares?: CensusShares
  /** In a question of a long vote, where nobody is present: so many members, and so many shares, must vote. */
  turnout?: { members?: number; shares?: Decimal }
}

/** A proxy mandate: one member (the principal) has given their vote to another. */
export type Mandate = {
  principal: MemberId
  principalName: string
  holder: MemberId
  holderName: string
  /** Where the mandate came from: the principal, a chair acting on a letter, or the operator. */
  source: 'self' | 'chair' | 'operator'
  /** Set if it was given to whoever chairs. `holder` then follows the chair. */
  toChair?: true
  /** Set while the chair may not hold it. `holder` held it last. */
  isResting?: true
  /** Set if a chair has recorded it against the rules. */
  isException?: true
}

/** How a tie was broken, by whom, and for which answer (its index). */
export type Tiebreak = { answer: number; by: 'chair' | 'lot'; name: string; enteredBy?: string }

/** The outcome of a question decided by rules. It holds only numbers, from which each page builds its sentences. */
export type Outcome = {
  /** Null while a tie awaits a decision. For a choice: whether an answer has won. */
  carried: boolean | null
  tied: boolean
  /** Votes for each answer; null where they are withheld. */
  tally: (number | null)[]
  /** A motion counts by its answers' roles. In a choice `yes` is the leading answer, and `no` all others. */
  yes: number
  no: number
  abstain: number
  /** Number of papers without an answer, in a secret vote. */
  blank: number
  /** Number of unreadable papers in a sealed vote, which do not count; absent if there are none. */
  unread?: number
  notVoted: number
  electors: number
  /** The base that `of` counts; `need` is the required share of it. Both are null for a plurality vote. */
  base: Majority['base'] | null
  of: number
  need: Fraction | null
  atLeast: boolean
  /** How many votes were needed. */
  needed: number
  /** The additional minimum of yes votes among all entitled members, or null if the rules have none. */
  minimum: { needed: number; met: boolean } | null
  /** Set if the majority asks for a least number of votes cast. Unless that is met, nothing is carried, chosen or elected. */
  leastCast?: { cast: number; needed: number; met: boolean }
  /** The same in shares, if a long vote asks for that. */
  leastShares?: { cast: Decimal; needed: Decimal; met: boolean }
  /** Set if the majority counts shares or has two thresholds. They decide; the other numbers here are heads. */
  thresholds?: ThresholdResult[]
  /** Set if the question counts shares. */
  shares?: SharesCast
  /** The index of the winning answer of a choice. */
  winner: number | null
  tiebreak: Tiebreak | null
  /** An election's result. `carried` then means that all seats are filled, and `tied` a tie for the last seat. */
  election?: Elected & {
    /** Set if the majority counts shares or has two thresholds: how each name has fared, or null if that is withheld. */
    thresholds?: (ThresholdResult[] | null)[]
    /** The tied candidates who withdrew after the count, in that order. */
    stoodDown?: number[]
  }
  /** The part of these numbers that was counted in the hall. */
  hall?: HallSums
  /** The part of these numbers that was cast before the meeting; absent if none was. */
  advance?: AdvanceSums
  /** Set if it was adopted without objection, and so without a count. */
  assent?: true
  /** Set if the chair has declared it. Nothing was counted. */
  declared?: Declaration
  /** Set if a chair has found that these people had `gone` before the vote. Its `census` then holds in place of the question's. */
  attendance?: { census: Census; gone: MemberId[] }
}

/**
 * The election method, which determines how a paper is marked: `single` with one name, `limited` with as many
 * as there are seats, `approval` with any number, `each` with yes or no for every name.
 */
export type Method = Marking

export type Election = {
  method: Method | RankedMethodName
  seats: number
  /** For a count by pairs: whether an unranked name is below all ranked ones, the default, or is not compared. */
  unranked?: 'last' | 'no-opinion'
  /** Whether the last answer is no person, but stands for re-opening the nominations. */
  reopen?: boolean
  /** Whether a run-off is between all but the last. Only for `single`. */
  dropsLast?: boolean
  /** Whether a tie is left to a run-off, and no lot is drawn. Only in a long vote: in a meeting the chair chooses. */
  openTie?: boolean
  /** The indexes of the names that the count passes over. No command sets it. */
  withdrawn?: number[]
  /** So many must vote. It replaces the majority's number, and serves where there is no majority. */
  leastCast?: NonNullable<Majority['leastCast']>
  /** What is counted where no majority says so. */
  by?: 'heads' | 'shares'
}

/**
 * One mark per name on the paper: 1 if marked, otherwise 0. In the method `each`, -1 means no. In a ranked method it is
 * the name's rank from 1, or 0.
 */
export type Marks = number[]

/** A vote: the index of an answer, or the marks in an election. */
export type Choice = number | Marks

export type Role = 'yes' | 'no' | 'abstain'

/** When individual votes become public: at once, at the end, or never. */
export type Mode = 'named' | 'hidden' | 'secret'

/** `motion`: its answers have roles; `choice`: one of several wins; `election`: its answers are persons. */
export type Kind = 'motion' | 'choice' | 'election'

/** The terms that are fixed when a question is put. */
export type QuestionTerms = PutWords & {
  /** The question's sequence number within the meeting. */
  number: number
  kind: Kind
  mode: Mode
  roles: Role[] | null
  majority: Majority | null
  repeats: number | null
  barred: MemberId[]
  census: Census
  /** The time for which it was put, without extensions. Questions stored under schema 24 or before lack it. */
  minutes?: number
  /** The agenda item that the question belongs to. */
  item?: number
  /** Set only for an election. */
  election?: Election
  /** Set for a secret vote whose ballots the tellers must open. */
  seal?: 'tellers'
  /** The tellers who must countersign the papers of a sealed vote, if any. */
  signers?: readonly Signer[]
  /** Set if nobody votes online. `mode` is then `hidden`. */
  manner?: Manner
  /** Whether the hall gives totals in an open vote. Without it, the hall's votes are entered by name. */
  hallTotals?: boolean
  /** Whether a person was asked for the majority. With either value, no title suggests one. */
  isMajorityChosen?: boolean
  /** Set with the `manner` `declared`. */
  declared?: Declaration
  /** The people whom a motion elects if it is carried: en bloc, or by acclamation if the `manner` is `assent`. */
  bloc?: string[]
  /** The role in this meeting that the elected get when they accept. */
  office?: ElectedOffice
}

/** Who annulled a question, and why. Its outcome stays as it was counted, and decides nothing. */
export type Annulment = {
  by: string
  reason: string
  /** The number of the question whose count has replaced a declaration. `by` and `reason` are then empty. */
  replacedBy?: number
  /** Set if it was the last entry, and was taken back as a slip: the id of `by`. */
  slipBy?: MemberId
  /** Set with `slipBy`, for any entry, if it was a slip in typing up a meeting that had not been finished yet. */
  isMistyped?: true
}

/** A teller who countersigns the papers of a secret vote. */
export type Signer = { member: MemberId; name: string }

/** The extra fields of a poll result that rules decided. */
export type QuestionResult = QuestionTerms & {
  /** This is null if the question was aborted. */
  outcome: Outcome | null
  annulled?: Annulment
  /** The spoilt papers in the hall, which `outcome` counts as not cast; absent if none, or if the hall's part is hidden. */
  invalid?: number
}

/** The `assembly` event is sent after `welcome`, and whenever its numbers change. */
export type AssemblyData = Census & {
  rules: Rules
  /** Whether the roll is still provisional. */
  forecast: boolean
  /** How many members are invited without a vote; absent if none. */
  voteless?: number
  /** How many members have voted in advance; absent if none. */
  advanceVoters?: number
}

/** The `mandates` event. Chairs get all mandates; others get the ones that they gave or hold. */
export type MandatesData = (Mandate & {
  /** Whether the holder could vote for the principal now. */
  counts: boolean
  /** Set if the rules or the roll no longer allow it. It then ends at the opening. */
  isVoid?: true
})[]

/** The extra fields of `poll` for a question decided by rules. */
export type QuestionData = QuestionTerms & {
  /** The number of votes cast. `tally` is null while a hidden or secret vote is running. */
  cast: number
  electors: number
  /** How many more will be electors once their phones wake. */
  expected?: number
  /** Set if votes are cast in the hall. They are in `cast` once they are confirmed. */
  hall?: { voters: number; cast: number; isConfirmed: boolean }
} & Partial<BallotData>

/** The extra fields of `poll` for a secret ballot. */
export type BallotData = {
  phase: 'papers' | 'urn' | 'closed'
  /** The public key that signs papers: SPKI in base64url. `keyHash`: its SHA-256, in hex. */
  key: string
  keyHash: string
  /** The Ed25519 key that stamps ballots: SPKI in base64url. */
  stampKey: string
  /** How many papers have been drawn. */
  papers: number
  /** The electors who have not drawn a paper. Only chairs get this. */
  without?: MemberId[]
  /** The tellers whose keys open the urn, if it is sealed. */
  tellers?: readonly {
    member: MemberId
    name: string
    key: string
    /** The teller's countersigning key, and the number of papers awaiting their signature. */
    signs?: string
    unsigned?: number
  }[]
}

/**
 * The `votes` event lists the recipient's votes in the current question, their own first. It follows `poll` and every
 * change. `open`: not cast; `drawn`: they have the paper; `taken`: somebody else cast it or has the paper; `hall`: it is
 * cast in the hall.
 */
export type VotesData = {
  poll: number
  votes: {
    for: MemberId
    name: string
    state: 'open' | 'cast' | 'drawn' | 'taken' | 'hall'
    answer: Choice | null
    /** The shares that the vote carries, if the majority counts them. */
    weight?: Decimal
    /** How many papers it has, in a secret election that gives out several. */
    papers?: number
    /** Set while a vote in advance stands in for this one, which is not cast yet. */
    isInAdvance?: true
    /** Set while attending has cancelled a vote in advance, and this one is not cast yet. */
    isAdvanceCancelled?: true
    /** The name of whoever has taken the vote. */
    by?: string
  }[]
}

export type Connection = 'here' | 'lost' | 'left' | 'booth'

/** Somebody who could cast a missing vote. `proxies` counts the missing votes of others among theirs. */
export type MissingPerson = {
  id: MemberId
  name: string
  connection: Connection
  proxies?: number
  isCheckedIn?: true
  /** Set if a chair can mark them as gone. */
  mayHaveGone?: true
}

export type MissingPersons = { count: number; people: MissingPerson[] }

/** The `missing` event answers a chair. `people` has the first few, beginning with those who lost the connection. */
export type MissingData = {
  poll: number
  count: number
  lost: number
  /** `connection` is that of the `holder`, if somebody else casts the member's vote. */
  people: { id: MemberId; name: string; connection: Connection; holder?: string }[]
  persons: MissingPersons
  silent?: SilentPeople
}

/** The data of the parts' events, by event name. */
export type PartEvents = {
  offices: OfficesData
  presiding: { chair: Presiding | null; awaited?: Presiding[] }
  hall: HallData
  checkin: CheckInData
  visitors: VisitorsData
  booth: BoothData
  declarations: DeclarationsData
  sidevotes: SideVotesData
  papercount: PaperCountData
  agenda: AgendaData
  minuted: readonly TimedNote[]
  floor: FloorData
  guest: { isGuest: boolean; isVoteless?: true; replacedBy?: string; replaces?: string }
  seal: SealData
  lobby: LobbyData
  details: Details
  sitting: SittingData
  silence: SilenceData
}

/**
 * The `visit` event goes to the booth: for whom it is open in the running question, and their votes. `toDraw` are the secret
 * papers that it should draw, each with the person who casts it.
 */
export type VisitData = {
  poll: number | null
  member: { id: MemberId; name: string } | null
  votes: VotesData['votes']
  toDraw: { for: MemberId; as: MemberId; papers?: number }[]
}

export type PartEvent = {
  [Name in keyof PartEvents]: Readonly<{ type: Name; data: PartEvents[Name] }>
}[keyof PartEvents]

/** The `paper` event goes to the requester. `signed` is in base64url. */
export type PaperData = {
  poll: number
  for: MemberId
  signed: string
  /** The tellers' signatures, if papers are countersigned. */
  countersigned?: readonly string[]
  /** The signatures of the member's further papers, if they have several. */
  more?: readonly string[]
}

/** The `countersign` event gives a teller their unsigned papers, each with its member's name. */
export type CountersignData = { poll: number; papers: { for: MemberId; name: string; blinded: string }[] }
