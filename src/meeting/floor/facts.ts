import type { MemberId } from '../rules/member.ts'
import type { Request } from './data.ts'

/** `item`: of the agenda, null outside of one. `leftMs`: how long they may speak, null for as long as they want. */
type Call = { request: Request; item: number | null; leftMs: number | null }

/** What has become of the floor: plain data, as all facts are. */
export type FloorFact =
  | { type: 'requested'; request: Request }
  /** By their numbers. */
  | { type: 'withdrawn'; requests: number[] }
  /** They have the floor now, and nobody else. */
  | ({ type: 'called' } & Call)
  | { type: 'speechEnded' }
  | { type: 'timed'; leftMs: number; isPaused: boolean }
  | { type: 'listSet'; isOpen: boolean }
  /** Null: the show of hands is over. */
  | { type: 'handsAsked'; question: string | null }
  | { type: 'handShown'; user: MemberId; isYes: boolean }
  /** Clients are told how the floor stands. */
  | { type: 'floorTold' }

/** What of the floor is to become durable. */
export type FloorWrite = {
  requests?: Request[]
  /** Those that wait no more, or whose speech is over. */
  ended?: { requests: number[]; by: MemberId }
  called?: Call
  time?: { request: number; leftMs: number; isPaused: boolean }
  isOpen?: boolean
  /** Null: it is over. */
  question?: string | null
  hand?: { user: MemberId; isYes: boolean }
}

/** What is stored. */
export type StoredFloor = {
  /** Those that wait, by their numbers. */
  requests: Request[]
  /** The highest number that there was. */
  last: number
  speech: { request: Request; leftMs: number | null; isPaused: boolean } | null
  /** How often each member has spoken on each item. */
  turns: [user: MemberId, item: number | null, count: number][]
  isOpen: boolean
  hands: { question: string; shown: [user: MemberId, isYes: boolean][] } | null
}
