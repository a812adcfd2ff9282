import type { Millis } from '../../../hub/telling.ts'
import type { MemberId } from '../../model/member.ts'
import type { Request, RequestKind, WaitingRequest } from './data.ts'
import type { FloorFact, FloorWrite, StoredFloor } from './facts.ts'

/** A speaker's remaining time. They may go on speaking past `until`. */
export type SpeakingTime =
  | { type: 'unlimited' }
  | { type: 'running'; until: Millis }
  | { type: 'paused'; leftMs: number }

/** The speaker, the requests to speak, and the current show of hands. */
export type Floor = {
  /** The waiting requests, keyed by number. */
  requests: Map<number, WaitingRequest>
  /** The highest request number so far. */
  last: number
  speech: { request: Request; time: SpeakingTime } | null
  /** How often each member has spoken, per agenda item. */
  turns: Map<number | null, Map<MemberId, number>>
  /** The guests in the hall who were ever put on the list, by name. */
  guests: Map<string, MemberId>
  isOpen: boolean
  /** The speaking time that the chair has set in place of the rules'. 0 is no limit. */
  seconds?: number
  hands: { question: string; shown: Map<MemberId, boolean> } | null
  /** The urgency of the changes that clients have not been sent yet. */
  news: 'none' | 'some' | 'urgent'
  toldAt: Millis
}

export type FloorCommand =
  | { type: 'raise'; kind: RequestKind; note: string }
  /** A null `user` means the sender, and a null `kind` means all kinds. */
  | { type: 'lower'; user: MemberId | null; kind: RequestKind | null }
  | { type: 'lowerEarlier' }
  /** A null `user` means the next speaker. */
  | { type: 'call'; user: MemberId | null }
  | { type: 'enqueue'; user: MemberId; kind: RequestKind }
  | { type: 'enqueueGuest'; name: string; kind: RequestKind }
  | { type: 'pause'; isPaused: boolean }
  | { type: 'endSpeech' }
  | { type: 'setList'; isOpen: boolean }
  | { type: 'setTime'; seconds: number }
  | { type: 'askHands'; question: string | null }
  | { type: 'showHand'; isYes: boolean }

export type FloorTypes = {
  command: FloorCommand
  fact: FloorFact
  state: Floor
  stored: StoredFloor
  write: FloorWrite
}
