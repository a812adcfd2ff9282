import type { MemberId } from '../../model/member.ts'
import type { Request, WaitingRequest } from './data.ts'

/** `item` is the agenda item, if any. `leftMs` is the speaking time, or null for no limit. */
type Call = { request: Request; item: number | null; leftMs: number | null }

/** A change to the floor. Like all facts, it is plain data. */
export type FloorFact =
  | { type: 'requested'; request: WaitingRequest }
  /** `requests` holds request numbers. */
  | { type: 'withdrawn'; requests: number[] }
  /** This member now has the floor, and nobody else does. */
  | ({ type: 'called' } & Call)
  | { type: 'speechEnded' }
  | { type: 'timed'; leftMs: number; isPaused: boolean }
  | { type: 'listSet'; isOpen: boolean }
  | { type: 'timeSet'; seconds: number }
  /** A null question ends the show of hands. */
  | { type: 'handsAsked'; question: string | null }
  | { type: 'handShown'; user: MemberId; isYes: boolean }
  /** Clients are sent the floor's state. */
  | { type: 'floorTold' }

/** The floor changes to store. */
export type FloorWrite = {
  requests?: WaitingRequest[]
  /** The requests that are no longer waiting, or whose speech has ended. */
  ended?: { requests: number[]; by: MemberId }
  called?: Call
  time?: { request: number; leftMs: number; isPaused: boolean }
  isOpen?: boolean
  seconds?: number
  /** Null ends the show of hands. */
  question?: string | null
  hand?: { user: MemberId; isYes: boolean }
}

export type StoredFloor = {
  /** The waiting requests, ordered by number. */
  requests: WaitingRequest[]
  /** The highest request number so far. */
  last: number
  speech: { request: Request; leftMs: number | null; isPaused: boolean } | null
  /** How often each member has spoken on each item. */
  turns: [user: MemberId, item: number | null, count: number][]
  guests?: [name: string, user: MemberId][]
  isOpen: boolean
  seconds?: number | null
  hands: { question: string; shown: [user: MemberId, isYes: boolean][] } | null
}
