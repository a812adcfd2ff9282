import type { ItemData } from '../agenda/data.ts'
import type { Census, Choice, Mandate, QuestionResult, Rules } from '../assembly/data.ts'
import type { Published } from '../ballot/published.ts'
import type { SealData } from './data.ts'
import type { Officer } from '../office/data.ts'
import type { Moment, RecordPoll } from '../record/record.ts'

/** Somebody who attended. `isEntitled` means that they are on the roll. */
export type Attendee = {
  id: number
  name: string
  isEntitled: boolean
  /** Each arrival and departure. `went` is null if they stayed to the end; `via` names a proxy from the site. */
  stays: { came: Moment; went: Moment | null; via: string | null }[]
}

export type GivenMandate = {
  principal: string
  holder: string
  source: Mandate['source']
  note: string | null
  given: Moment
  ended: Moment | null
}

/** An agenda item. `notes` are the secretary's notes. */
export type MinutesItem = Pick<ItemData, 'id' | 'label' | 'kind' | 'title' | 'text' | 'mover' | 'state'> & {
  notes: string
}

/**
 * `item`: the poll's agenda item. `votes`: each voter's answer index, or marks in an election; null while these are
 * secret or hidden. `by`: the holder who cast the vote for them.
 */
export type MinutesPoll = Omit<RecordPoll, 'decision'> & {
  decision?: Omit<QuestionResult, 'barred'> & { barred: string[] }
  item: number | null
  votes: { name: string; answer: Choice; by: string | null }[] | null
  /** The published ballots of a secret vote. */
  ballots: Published | null
}

/** The facts of an assembly, as read from its tables. The signature covers these (docs/member/verify.md). */
export type MinutesFacts = {
  format: 'plenum-minutes-1'
  /** The version increases each time the meeting finishes. `previous` is the SHA-256 of the prior version. */
  version: number
  previous: string | null
  /** The public key for the minutes' signature, as SPKI in base64url; null if they are unsigned. */
  key: string | null
  meeting: { id: number; name: string; scheduled: Moment; timezone: string }
  opened: Moment
  finished: Moment | null
  chairs: string[]
  /** The officers at the end of the meeting. */
  officers: Pick<Officer, 'name' | 'role'>[]
  rules: Rules
  /** How many are on the roll. */
  entitled: number
  /** The attendance when the meeting was opened. */
  opening: Census | null
  rollChanges: { name: string; isEntitled: boolean; reason: string }[]
  attendance: Attendee[]
  mandates: GivenMandate[]
  items: MinutesItem[]
  polls: MinutesPoll[]
  /** The record's digests up to certain lines. The last one covers the whole record. */
  seals: (SealData & { isChanged: boolean })[]
}

/** A note that was added to the minutes afterwards. */
export type Note = {
  kind: 'correction' | 'approval'
  name: string
  text: string
  added: Moment
  key: string | null
  signature: string | null
}

/** Minutes as they are served. `text` holds the facts as they were signed; it is null until the meeting is finished. */
export type Minutes = {
  facts: MinutesFacts
  text: string | null
  signature: { key: string; signature: string } | null
  notes: Note[]
}
