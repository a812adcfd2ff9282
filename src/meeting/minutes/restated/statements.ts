// What a write-up can say besides its reports (docs/clients/minutes-formats.md).

export const statementFields = [
  // Of the meeting. A day is YYYY-MM-DD and a time HH:MM, at its place. `guests` has a name on each line.
  'day',
  'start',
  'end',
  'place',
  'chair',
  'secretary',
  'about',
  'guests',
  // Of a person. `presence` is `present`, `apologies` or empty.
  'presence',
  'name',
  // Of an item. An empty `task` is struck out, and so is a `nominee` whose value is `mistake`.
  'title',
  'mover',
  'seconder',
  'task',
  'owner',
  'due',
  'nominee',
  // Of a timed note.
  'note',
  // Of a poll. A `wording` replaces the words that were decided.
  'correction',
  'wording',
] as const

export type StatementField = (typeof statementFields)[number]

/** One value that a write-up puts in the place of the sealed one. */
export type Statement = {
  field: StatementField
  /** The member, the item, the timed note or the poll. A person whom the facts know only by name has none. */
  id?: number
  /** The person's name as it was sealed. */
  name?: string
  value: string
  /** The item under which a task is added. */
  under?: number
  /** The member who is an `owner`. */
  user?: number
  /** What the voting list says of somebody who is added to those present. */
  isVoteless?: true
  weight?: string
  /** The sealed words in whose place a `wording` stands. */
  was?: string
  /** Set if the minutes had gone out before this `wording`. */
  isAfterSending?: true
}

export type Subject = Pick<Statement, 'field' | 'id' | 'name' | 'was'>

/** Added tasks are numbered from here, so that a meeting that is opened again cannot give an item the same id. */
export const firstAddedTask = 1_000_000

/** A later statement replaces an earlier one with the same key. */
export const keyOf = ({ field, id, name }: Subject): string =>
  [field, id, field === 'nominee' || id === undefined ? name : undefined].join(':')

export const valueIn = (
  statements: readonly Statement[],
  field: StatementField,
  id?: number,
): string | undefined => statements.find((one) => one.field === field && one.id === id)?.value
