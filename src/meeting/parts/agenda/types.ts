import type * as v from 'valibot'
import type { MemberId } from '../../model/member.ts'
import type { Count, Item, ItemAct, ItemNews } from './data.ts'
import type {
  AmendFields,
  AnnulFields,
  ItemFields,
  ItemsFields,
  KeepOpenFields,
  RewordFields,
  TaskFields,
} from './protocol.ts'

export type { Count, Item }

/** A chair's or secretary's change to an item. Without `item` it creates one. `before` is the item to place it before, or null for the end. */
export type ItemPatch = Omit<v.InferOutput<typeof ItemFields>, 'item'> & { item?: number }

/** All items in order. Each is followed by those under it. */
export type Agenda = readonly Item[]

/** The changed items and the order of all items. */
export type Changed = {
  /** The previous order. */
  known: readonly number[]
  items: readonly Item[]
  /** The stored fields that have changed, by the item's id. */
  fields: Readonly<Record<number, readonly (keyof Item)[]>>
  order: readonly number[]
  isMoved: boolean
  /** The updates for everybody, and the additional ones for chairs and secretaries. */
  shown: readonly ItemNews[]
  forDesk: readonly ItemNews[]
}

/** `user` or `name` identifies the candidate; without either it is the sender. */
export type CandidateCommand = {
  item: number
  user: MemberId | null
  name: string | null
  proposer?: string
  seconder?: string
} & (
  | { type: 'nominate' }
  /** Accepts, or declines and withdraws. */
  | { type: 'stand'; accept: boolean }
)

export type FollowUpCommand =
  | ({ type: 'task' } & v.InferOutput<typeof TaskFields>)
  | ({ type: 'keepopen' } & v.InferOutput<typeof KeepOpenFields>)

/** Only the acts of terms-acts.ts have a `number`: that of their question, or of the last one before an edit. */
export type NumberedAct = { type: 'termsEdited' | 'laterRound' | 'electionChosen'; number: number }

/** `member` is the nominee. `isPlanning`: the desk takes them off the list before the opening. */
export type ActOnItem = {
  item: number
  member: MemberId | null
  act: ItemAct | NumberedAct
  isPlanning?: boolean
}

export type Amending = v.InferOutput<typeof AmendFields>

export type Overtaking =
  | ({ type: 'reword' } & v.InferOutput<typeof RewordFields>)
  | { type: 'fall'; item: number }

export type Annulling = v.InferOutput<typeof AnnulFields>

export type Acceptance = { type: 'accept'; item: number; name: string; accepts: boolean }

export type AgendaTypes = {
  command:
    | { type: 'item'; fields: v.InferOutput<typeof ItemFields> }
    | ({ type: 'items' } & v.InferOutput<typeof ItemsFields>)
    | { type: 'goto'; item: number | null }
    | { type: 'propose' | 'motion'; title: string; text: string; background?: string }
    | ({ type: 'amend' } & Amending)
    | { type: 'removeitem' | 'unpropose'; item: number }
    | Overtaking
    | FollowUpCommand
    | CandidateCommand
    | Acceptance
    | ({ type: 'annul' } & Annulling)
  fact: { type: 'itemsChanged' } & Changed
  state: Agenda
  /** The database has an item's counts, and not its outcome. */
  stored: Agenda
  write: Pick<Changed, 'known' | 'items' | 'fields' | 'order'> &
    Pick<v.InferOutput<typeof ItemsFields>, 'wording'> & { acts?: readonly ActOnItem[] }
}
