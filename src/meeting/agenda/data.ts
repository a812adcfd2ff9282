// What clients of `plenum.v1` are told of the agenda (docs/assembly-protocol.md): pages have their types from here.

import type { MemberId } from '../rules/member.ts'

/** An amendment belongs to a motion, and is put before it. */
export type ItemKind = 'report' | 'motion' | 'amendment' | 'election' | 'other'

export type ItemState = 'planned' | 'now' | 'done' | 'withdrawn' | 'postponed'

/** Somebody who may be elected; `stands`: they have accepted, and are on the paper. */
export type Candidate = {
  /** Null: no member, as far as is known. */
  user: MemberId | null
  name: string
  stands: boolean
}

/** What everybody sees of an item. */
export type ItemData = {
  /** Unique within the meeting; everything else refers to the item by it. */
  id: number
  /** What members call it, as 3 or 3.1; empty as long as it is only proposed. */
  label: string
  kind: ItemKind
  /** The motion that an amendment would change. */
  parent: number | null
  title: string
  text: string
  /** The name of the mover, or several names. */
  mover: string
  /** By a member; no chair has taken it up yet. */
  proposed: boolean
  state: ItemState
  /** Whether there was a vote on it. */
  voted: boolean
  /** Whether an amendment was carried, and the text as amended is still to be confirmed. */
  amended: boolean
  /** An election's candidates, in order of nomination. */
  candidates: readonly Candidate[]
}

/** What chairs and secretaries see besides. */
export type DeskData = {
  id: number
  notes: string
  /** A question that is ready to be put, as the fields of `newpoll`. */
  draft: Readonly<Record<string, unknown>> | null
}

/** What is new of an item: at first all that one may see, then the fields that have changed. */
export type ItemNews = { id: number } & Partial<ItemData & DeskData>

/** `agenda`: all items at entry, then those that have changed. `order`: the ids of all, where that has changed. */
export type AgendaData = { items: readonly ItemNews[]; order?: readonly number[] }
