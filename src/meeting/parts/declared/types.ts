import type { Declaration, Purpose } from '../../voting/data.ts'
import type { MemberId } from '../../model/member.ts'

/** What a question is about. */
export type QuestionSubject = {
  purpose: Purpose | null
  item: number | null
  /** The sub-items that it takes together. */
  items: readonly number[] | null
  question: string
  answers: readonly string[]
  kind: 'motion' | 'choice' | 'election'
  repeats: number | null
  text: string | null
  wordings: readonly string[] | null
  bloc: readonly string[] | null
  manner: string | null
  declared: Declaration | null
}

/** `member` is null if an officer has recorded it. */
export type CountDemand = { member: MemberId | null; name: string }

/** Who had no vote on a declaration, and the class that alone had one. */
type DemandRight = { barred: MemberId[]; only: MemberId[] | null }

/** `winner` and `elected` are indexes of the answers. */
type CountedQuestion = {
  carried: boolean | null
  winner: number | null
  elected: readonly number[] | null
  lacks: 'quorum' | 'turnout' | null
}

/** A question that has ended, with a result or without. */
export type EndedQuestion = QuestionSubject & {
  poll: number
  hasQuorum: boolean
  /** Null if it has no result. */
  counted: CountedQuestion | null
  /** It was annulled as a slip in typing up, so the meeting never held it. */
  isMistyped: boolean
  /** Null unless it was declared, and a count can still be demanded. */
  openTo: DemandRight | null
  demands: CountDemand[]
}

type DeclaredChange =
  | ({ type: 'countDemanded'; poll: number; recordedBy: string | null } & CountDemand)
  | { type: 'demandsClosed'; except: readonly number[] }

export type DeclaredTypes = {
  command: { poll: number; name?: string }
  fact: DeclaredChange
  state: readonly EndedQuestion[]
  stored: readonly EndedQuestion[]
  write: DeclaredChange
}
