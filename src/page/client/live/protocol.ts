// The page's frames and commands: see plenum.v1 in docs/clients/protocol.md.

import type {
  AssemblyCommand,
  AssemblyFrame,
  Choice,
  Question,
  QuestionDraft,
  QuestionResult,
} from './assembly/protocol.ts'
import type { Values } from '../../../texts/texts.ts'

export type Line = {
  id: number
  time: string
  date: string
  from: number
  fromname: string
  color: string
  message: string
  code?: string
  values?: object
}
/** `proxy` names the member's representative. */
export type Person = { id: number; name: string; color: string; proxy?: string }
export type MeetingState = 'pending' | 'open' | 'finished' | 'closed'
export type Meeting = { id: number; name: string; state: MeetingState; admins: number[] }
export type Ending = 'voted' | 'time' | 'finished' | 'aborted' | 'ended'

/** A poll. In an assembly it may be a question decided by rules. */
export type Poll = {
  id: number
  question: string
  answers: string[]
  /** Null while votes are hidden. */
  tally: number[] | null
  /** The ids of those who have voted, for admins. */
  voted: number[] | null
  closesAt: number
  now: number
} & Partial<Question>

export type Result = {
  id: number
  question: string
  answers: string[]
  /** Null for an aborted poll. In an election, an entry is null for a name whose votes are withheld. */
  tally: (number | null)[] | null
  ending: Ending
  /** The attendance at the end, as counted by the page. It is unknown for polls that ended before the page joined. */
  present?: number
} & Partial<QuestionResult>

export type Limits = {
  message: number
  question: number
  answer: number
  answers: number
  minutes: number
  burst: number
  perSecond: number
}

/** The server's limits, until it has told them. */
export const usualLimits: Limits = {
  message: 10_000,
  question: 500,
  answer: 200,
  answers: 5,
  minutes: 120,
  burst: 20,
  perSecond: 5,
}

export type Welcome = {
  now: number
  timezone: string
  utcOffset: number
  /** Null for a screen. */
  you: Person | null
  meeting: Meeting
  vote: Choice | null
  result: Result | null
  rememberedSeconds: number
  limits: Limits
}

/** Members who have a key but are absent. `people` holds the first few by name. */
export type Absent = { count: number; people: { id: number; name: string; hasNoVote?: true }[] }

/** Attendees who match a search. `people` holds the first few by name. */
export type Present = { count: number; people: Person[] }

/** The last lines before some line; `more`: whether there may be even earlier ones. */
export type Earlier = { lines: Line[]; more: boolean }

export type Frame =
  | { type: 'welcome'; data: Welcome }
  | { type: 'users'; data: { users: Person[] } }
  | { type: 'adduser'; data: Person }
  | { type: 'removeuser'; data: Person }
  /** The number of attendees: it replaces the list on a screen, and supplements it in a crowd. */
  | { type: 'here'; data: { count: number } }
  | { type: 'absent'; data: Absent }
  | { type: 'asleep'; data: Absent }
  | { type: 'present'; data: Present }
  | { type: 'meeting'; data: Meeting }
  | { type: 'poll'; data: Poll | null }
  | { type: 'pollend'; data: Result }
  | { type: 'message'; data: Line }
  | { type: 'messages'; data: Line[] }
  | { type: 'earlier'; data: Earlier }
  | { type: 'ack'; data: { id: string; now: number } }
  | { type: 'error'; msg: string; id?: string; again?: boolean; code?: string; values?: Values }
  | { type: 'disconnect'; data: Line }
  /** The meeting is a vote without a sitting, which has a page of its own. */
  | { type: 'longvote' }
  | AssemblyFrame

export type Draft = { question: string; answers: string[]; minutes: number } & Partial<QuestionDraft>

export type Command =
  | { type: 'message'; message: string }
  /** `for` is the principal, if the vote is cast by proxy. */
  | { type: 'vote'; poll: number; question: string; vote: Choice; for?: number }
  | { type: 'open'; isTypedUp?: true }
  | { type: 'finish'; advanceKnown?: boolean }
  | ({ type: 'newpoll'; itemStamp?: number } & Draft)
  | { type: 'abortpoll'; poll?: number }
  | { type: 'kick'; user: number; canrejoin: boolean }
  | AssemblyCommand

export const subprotocol = 'plenum.v1'
export const leavingCode = 1000
/** The page's own close code for a connection that it abandons. The server treats that connection as lost. */
export const lostCode = 3001
export const finishedCode = 4501
export const elsewhereCode = 4504
export const kickedCode = 4505
const deletedCode = 4506
export const kickedForGoodCode = 4508

/** Whether the member has no way to rejoin. */
export const isForGood = (code: number): boolean => code === kickedForGoodCode || code === deletedCode

/** Whether a close code forbids reconnecting. */
export const isFinal = (code: number): boolean => code >= 4500 && code <= 4999

/** Returns the reconnect delay: exponential backoff with jitter. Attempts count from 0. */
export function retryDelay(attempt: number, random: () => number): number {
  return Math.min(10_000, 1000 * 1.7 ** attempt) * (0.75 + random() / 2)
}

/** A client that only reconnects makes nobody present after an adjournment, and yields to one that was opened later. */
export const entryQuery = (since: number | null): string =>
  since === null ? 'page=opened' : `page=reconnected&since=${since}`
