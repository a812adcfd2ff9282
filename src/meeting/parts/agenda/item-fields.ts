// An item's fields. What is stored, followed, frozen, copied, erased and sealed follows from this table.
// docs/contributor/recipes.md says how to add one.

import type { Item } from './data.ts'

type Trait =
  /** The command `item` takes it as one line. protocol.ts has the schemas of other values. */
  | 'line'
  /** The command `item` takes it as a long text. */
  | 'paragraphs'
  /** It counts towards the limit on an agenda's texts. */
  | 'limited'
  /** Only chairs and secretaries are sent it. It counts towards the limit on notes. */
  | 'deskOnly'
  /** No client is sent it. */
  | 'internal'
  /** It cannot be changed during or after a vote on the item. */
  | 'frozen'
  /** A copy of the meeting has it. */
  | 'copied'
  /** It goes with a postponed item to the next meeting. */
  | 'carriedOver'
  /** It is a person's name. Erasing them empties it in planned meetings, and minutes print a corrected spelling. */
  | 'name'
  /** The minutes' facts have it. */
  | 'sealed'

type ItemField = Readonly<{
  /** Its column of `plenum.item`, or null if it follows from other fields or from the votes. */
  column: string | null
  is: readonly Trait[]
}>

const itemFields = {
  id: { column: 'id', is: ['sealed'] },
  label: { column: 'label', is: ['copied', 'sealed'] },
  kind: { column: 'kind', is: ['frozen', 'copied', 'carriedOver', 'sealed'] },
  parent: { column: 'parent_id', is: ['frozen', 'copied', 'sealed'] },
  relation: { column: 'relation', is: ['frozen', 'copied', 'sealed'] },
  separately: { column: 'separately', is: ['frozen', 'copied', 'carriedOver', 'sealed'] },
  wasHeading: { column: 'was_heading', is: ['copied', 'carriedOver', 'sealed'] },
  title: { column: 'title', is: ['limited', 'frozen', 'copied', 'carriedOver', 'sealed'] },
  text: { column: 'text', is: ['paragraphs', 'limited', 'frozen', 'copied', 'carriedOver', 'sealed'] },
  background: {
    column: 'background',
    is: ['paragraphs', 'limited', 'frozen', 'copied', 'carriedOver', 'sealed'],
  },
  presentWording: {
    column: 'present_wording',
    is: ['paragraphs', 'limited', 'frozen', 'copied', 'carriedOver', 'sealed'],
  },
  numbers: { column: 'numbers', is: ['sealed'] },
  originalNumbers: { column: 'original_numbers', is: ['internal', 'sealed'] },
  original: { column: 'original_text', is: ['limited', 'sealed'] },
  recommends: { column: 'recommends', is: ['frozen', 'carriedOver', 'sealed'] },
  recommendedBy: {
    column: 'recommended_by',
    is: ['line', 'limited', 'frozen', 'carriedOver', 'name', 'sealed'],
  },
  recommendedFor: {
    column: 'recommended_for',
    is: ['paragraphs', 'limited', 'frozen', 'carriedOver', 'sealed'],
  },
  asMoved: { column: 'as_moved', is: ['internal', 'sealed'] },
  hasFallen: { column: 'has_fallen', is: ['sealed'] },
  isDeclined: { column: 'is_declined', is: [] },
  mover: { column: 'mover', is: ['line', 'limited', 'frozen', 'copied', 'carriedOver', 'name', 'sealed'] },
  seconder: { column: 'seconder', is: ['line', 'limited', 'frozen', 'name', 'sealed'] },
  by: { column: 'proposed_by', is: ['internal'] },
  proposed: { column: 'proposed', is: [] },
  state: { column: 'state', is: ['frozen', 'sealed'] },
  notes: { column: 'notes', is: ['deskOnly', 'sealed'] },
  draft: { column: 'draft', is: ['deskOnly', 'copied', 'carriedOver'] },
  candidates: { column: 'candidates', is: [] },
  closed: { column: 'nominations_closed', is: [] },
  isTask: { column: 'is_task', is: ['sealed'] },
  followUp: { column: 'follow_up', is: ['sealed'] },
  origin: { column: 'origin', is: ['sealed'] },
  vote: { column: 'vote_id', is: [] },
  approves: { column: 'approves', is: [] },
  places: { column: null, is: [] },
  seats: { column: null, is: [] },
  voted: { column: null, is: [] },
  outcome: { column: null, is: [] },
  amended: { column: null, is: [] },
  unconfirmed: { column: null, is: [] },
  counts: { column: null, is: ['internal'] },
  decidedBy: { column: null, is: ['internal'] },
} as const satisfies Record<keyof Item, ItemField>

type Table = typeof itemFields

export type FieldWith<Wanted extends Trait> = {
  [Name in keyof Table]: Wanted extends Table[Name]['is'][number] ? Name : never
}[keyof Table]

export type StoredField = {
  [Name in keyof Table]: Table[Name]['column'] extends null ? never : Name
}[keyof Table]

const fieldNames = Object.keys(itemFields) as (keyof Item)[]

export const storedFields = fieldNames.filter((name): name is StoredField => itemFields[name].column !== null)

export const columnOf = (name: StoredField): string => itemFields[name].column

const hasTrait = (name: keyof Item, wanted: Trait): boolean =>
  itemFields[name].is.some((trait) => trait === wanted)

export const fieldsWith = <Wanted extends Trait>(wanted: Wanted): FieldWith<Wanted>[] =>
  fieldNames.filter((name): name is FieldWith<Wanted> => hasTrait(name, wanted))

export const publicFields = fieldNames.filter(
  (name): name is Exclude<keyof Item, FieldWith<'deskOnly' | 'internal'>> =>
    !hasTrait(name, 'deskOnly') && !hasTrait(name, 'internal'),
)

/** Those of the named fields that the item has. */
export function pickFields<Name extends keyof Item>(item: Item, names: readonly Name[]): Pick<Item, Name> {
  const present = names.filter((name) => item[name] !== undefined)
  return Object.fromEntries(present.map((name) => [name, item[name]])) as Pick<Item, Name>
}
