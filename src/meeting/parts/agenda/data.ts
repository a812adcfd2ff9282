// The agenda data sent to `plenum.v1` clients (docs/clients/assembly-protocol.md). Pages import these types.

import type { MemberId } from '../../model/member.ts'
import type { Declaration, Purpose } from '../../voting/data.ts'
import type { ElectedOffice } from '../office/data.ts'
import type { Edit } from './standing/edits.ts'
import type { Place, Relation, WholeFate } from './standing/data.ts'

/** An amendment belongs to a motion, and is put before it. */
export type ItemKind = 'report' | 'motion' | 'amendment' | 'election' | 'other'

export const recommendations = ['', 'accept', 'reject', 'refer'] as const

export type Recommends = (typeof recommendations)[number]

/** For the texts that word a recommendation. Null if the item has none. */
export function recommendationOf(
  item: Pick<ItemData, 'recommends' | 'recommendedBy' | 'recommendedFor'> & { kind: string },
): Record<string, string> | null {
  const { kind, recommends, recommendedBy: by, recommendedFor: why } = item
  return recommends
    ? { kind, recommends, isNamed: String(Boolean(by)), by: by ?? '', why: why ? ` ${why}` : '' }
    : null
}

export type ItemState = 'planned' | 'now' | 'done' | 'withdrawn' | 'postponed'

/** A candidate. `stands` means that they have accepted and are on the ballot paper. */
export type Candidate = {
  /** This is null if the candidate is not a known member. */
  user: MemberId | null
  name: string
  stands: boolean
  /** Whether they accept their election; absent until that is recorded. */
  accepts?: boolean
  /** Set if they are next in line for a seat that somebody has declined. The meeting still has to elect them. */
  isNext?: true
}

/** What the votes on an item have come to. `names` are those who are elected, or the answer that was chosen. */
export type ItemOutcome = {
  /** `voted`: its votes were on parts of it or on other words, and none on the whole. */
  verdict:
    | 'carried'
    | 'rejected'
    | 'tied'
    | 'chosen'
    | 'elected'
    | 'undecided'
    | 'annulled'
    | 'voted'
    | 'disposed'
  names: readonly string[]
  /** Set if the chair has declared it, or a part of it, without a count. */
  isDeclared?: true
  /** Set for an amendment that its motion's mover has accepted. */
  isAccepted?: true
  /** Set if a vote that it rests on had no quorum. */
  lacksQuorum?: true
  /** The words that a vote with a purpose has decided on, unless a motion has put the item's text, or its title if it has none. */
  words?: string
  /** The chair's words for how it was `disposed` of. */
  how?: string
  /** Set for a clause. Its `verdict` is that of its own vote, and resolves nothing. */
  whole?: WholeFate
}

/** What a meeting has said about an item's future. `isStillOpen` has the rule. */
export type FollowUp = {
  /** `reading`: it was carried, and needs a second meeting. */
  status?: 'open' | 'reading' | 'done'
  owner?: string
  /** Set if the owner is a member. */
  user?: MemberId
  /** YYYY-MM-DD. */
  due?: string
  /** The officer who entered this; absent if it is as an earlier meeting left it. */
  by?: string
}

/** Where an item was left open. */
export type Origin = {
  /** The ids of the first meeting and its item, such as 12.3. It stays the same from meeting to meeting. */
  matter: string
  /** The title of the meeting that had it last. */
  meeting: string
  /** The words that an earlier meeting has carried, if this is their second reading. */
  carried?: string
}

/** An item's public fields. */
export type ItemData = {
  /** Unique within the meeting; everything else refers to the item by it. */
  id: number
  /** The displayed number, such as 3 or 3.1. It is empty while the item is only proposed. */
  label: string
  kind: ItemKind
  /** The item that it stands under. For an amendment, that is the motion that it would change. */
  parent: number | null
  /** Absent until somebody has said so: see `relationOf`. */
  relation?: Relation
  /** Whether the motion's clauses stand alone. The whole is then not put. */
  separately?: boolean
  /** Set on a motion without a text that served as the heading of others before 0.7.0. Pages do not put it. */
  wasHeading?: true
  title: string
  text: string
  /** The reasons for a motion. They are never resolved or amended. Absent until some are given. */
  background?: string
  /** The words that a motion would replace, as in the club rules. They are never resolved or amended. Absent until some are given. */
  presentWording?: string
  /**
   * The text that `text` is a change of. An amendment that was moved by editing has its motion's text here, and a motion
   * that was amended has its text as moved.
   */
  original?: string
  /** The numbers of the paragraphs of a long motion's `text`, or of its amendment's `original`, such as "1-4 6-8 8a 9". */
  numbers?: string
  /** An amendment that is shown by its paragraphs and its mover has those paragraphs here, and one that keeps its title null. */
  places?: readonly Place[] | null
  /** Set on a withdrawn amendment that the chair has let fall, since its paragraph had changed. */
  hasFallen?: boolean
  /** Set on a withdrawn proposal that an officer has declined. */
  isDeclined?: boolean
  /** What a committee or the board advises, who does, and why. It decides nothing. Each is absent until it is given. */
  recommends?: Recommends
  recommendedBy?: string
  recommendedFor?: string
  /** The name of the mover, or several names. */
  mover: string
  /** The name of whoever has seconded it; absent until one is given. */
  seconder?: string
  /** Whether it is a member's proposal that no chair has accepted yet. */
  proposed: boolean
  state: ItemState
  /** Whether there was a vote on it, or on the motion of this clause, that is not annulled. */
  voted: boolean
  /** This is absent until a vote on it has been counted, or one that is no election was stopped. */
  outcome?: ItemOutcome
  /** Whether an amendment was carried, and the text as amended is still to be confirmed. */
  amended: boolean
  /** The ids of the carried amendments that its text lacks, in the order of their votes. Absent until one is carried. */
  unconfirmed?: readonly number[]
  /** The seats of the election that is prepared on it, or else those that its title names. */
  seats?: number
  /** An election's candidates, in order of nomination. */
  candidates: readonly Candidate[]
  /** Whether nominations are closed; absent until that is said. */
  closed?: boolean
  /** A task is listed under its item, and is never called. */
  isTask?: true
  followUp?: FollowUp
  origin?: Origin
  /** The long vote whose result it reports. */
  vote?: number
  /** The earlier meeting whose minutes it attaches for approval. */
  approves?: number
}

/** A step of somebody's candidacy. `isOwn`: they took it themselves. */
export type NomineeAct = {
  type: 'nominated' | 'stood' | 'declined' | 'withdrew'
  by: string
  name: string
  isOwn?: true
  proposer?: string
  seconder?: string
}

/** What the minutes keep beside an item's last state. `reworded` has the words that it had at the opening. `undivided` marks a part of a division that was taken back. */
export type ItemAct =
  | NomineeAct
  | { type: 'added' | 'undivided'; by: string }
  | { type: 'reworded'; by: string; title: string; text: string }

/** The fields that only chairs and secretaries see. */
export type DeskData = {
  id: number
  notes: string
  /** A prepared question, in the form of the fields of `newpoll`. */
  draft: Readonly<Record<string, unknown>> | null
}

/** Whether the member whose proposal waits for an answer has no vote. */
export type MoverNews = { isMoverVoteless?: boolean }

/** An item on the server. `by` is the member who proposed the item. `counts` are its questions, oldest first, and `decidedBy` the poll that stands. */
export type Item = ItemData &
  DeskData & {
    by: MemberId | null
    counts?: readonly Count[]
    decidedBy?: number
    /** An amendment before the chair worded it against a changed text. */
    asMoved?: { title: string; text: string; original: string; numbers?: string }
    /** The `numbers` of an amended motion's `original`. */
    originalNumbers?: string
  }

/** What an ended question says about its item. `winner` and `elected` are indexes of `answers`. */
export type Count = {
  poll: number
  /** The item that it was put on. */
  item: number
  question: string
  repeats: number | null
  purpose?: Purpose
  text?: string
  wordings?: string[]
  items?: number[]
  declared?: Declaration
  kind: 'motion' | 'choice' | 'election'
  answers: readonly string[]
  carried: boolean | null
  winner: number | null
  elected: readonly number[] | null
  bloc: readonly string[] | null
  office: ElectedOffice | null
  lacks?: 'quorum' | 'turnout'
  isAnnulled: boolean
  /** Set if it has no result. It then counts as annulled too. */
  isStopped?: true
}

/** An item update: all visible fields at first, then only the changed ones. */
export type ItemNews = { id: number } & Partial<ItemData & DeskData> &
  MoverNews & {
    /** It comes with a `draft` whose majority only a title suggests: the one that somebody has chosen, or null. */
    storedMajority?: unknown
    /** It stands for an amendment's `original`, which is one of the event's `bases`, and for its `text`. */
    change?: { base: number; edits: readonly Edit[] }
  }

/** The `agenda` event has all items on joining, and later the changed ones. `order` is included when it changes. */
export type AgendaData = { items: readonly ItemNews[]; order?: readonly number[]; bases?: readonly string[] }

/** The characters that the reason for annulling a vote may have. */
export const maxReason = 500

export { wordingLimits } from '../../../hub/wording.ts'

export type { Relation, WholeFate } from './standing/data.ts'

export type { ElectedOffice } from '../office/data.ts'

/** The members whom an entry of the command `items` names, by their ids. A candidate who is no member has a name instead. */
export type ItemPeople = { candidates?: (number | string)[]; mover?: number; seconder?: number }
