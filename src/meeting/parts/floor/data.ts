// The floor data sent to `plenum.v1` clients (docs/clients/assembly-protocol.md). Pages import these types, so this file must
// import nothing server-only.

import type { MemberId } from '../../model/member.ts'

/** A request is for a speech, a point of order, a reply to the speaker, or a question. */
export type RequestKind = 'speak' | 'order' | 'reply' | 'question'

/** Somebody who has asked to speak, or is speaking. */
export type Request = {
  /** Sequence number within the meeting; earlier requests have lower ones. */
  number: number
  /** Negative for a guest in the hall, who has no key. */
  user: MemberId
  name: string
  kind: RequestKind
  note: string
}

/** A request that waits. `debate` is the item at which it was made, or the motion if that was an amendment. */
export type WaitingRequest = Request & { debate?: number }

export const isInHall = (user: MemberId): boolean => user < 0

export type QueueData = {
  /** The start of the queue, in speaking order. `waiting` is the queue's full length. */
  queue: Request[]
  waiting: number
  /** How many of them asked at another item; absent if none did. */
  earlier?: number
  /** The recipient's place in the queue, 1 being next; null if they are not waiting. */
  yourPlace: number | null
  yourKinds: RequestKind[]
}

/** The `floor` event is sent on joining and after changes. */
export type FloorData = QueueData & {
  /** The current speaker. `left`: their remaining milliseconds, negative in overtime, null without a limit. */
  speaker: (Request & { left: number | null; paused: boolean }) | null
  /** The queue with those whose phones are asleep; absent if none of them waits. */
  withSleepers?: QueueData
  /** Whether anybody can join the queue. Points of order are always accepted. */
  open: boolean
  /** The speaking time, if the chair has changed that of the rules. 0 is no limit. */
  seconds?: number
  /** Whether only the speaker and chairs may write. */
  called: boolean
  /** A show of hands, which decides nothing. */
  hands: { question: string; yes: number; no: number } | null
  /** The recipient's answer in the show of hands. */
  yourHand: boolean | null
}

/** People whose page has no button for it request the floor with this one-word message. */
export const handInWords = /^\s*(hand|main|\u{270b}|\u{1f64b})\s*[.!]?\s*$/iu
