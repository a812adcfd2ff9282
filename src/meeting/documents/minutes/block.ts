import { pastedBlocks } from './pasted.ts'

/** A piece of a text in which a change is marked. */
export type Piece = Readonly<{ text: string; mark: 'same' | 'removed' | 'added' }>

export type Fact = readonly [term: string, value: string]

/** An agenda item, or what belongs to one: an amendment or a vote. `title` is user-supplied text. */
export type Heading = { type: 'item' | 'part'; number: string; title: string; aside?: string; id?: string }

/** `place` names its vote and its item. `wording` says what was resolved; it is empty if no text was adopted. */
export type Decision = Readonly<{ place: string[]; subject: string; wording: string; result: string }>

/** A document block, from which both the page and the plain text are rendered. */
export type Block =
  | { type: 'facts'; rows: Fact[] }
  /** What is wrong with the minutes. */
  | { type: 'warning'; texts: string[] }
  | { type: 'section'; title: string; id: string }
  | Heading
  | { type: 'decisions'; head: string[]; rows: Decision[] }
  /** `result` is the outcome of a vote, and `terms` how it was held. `closing` is about the whole meeting, and stands apart from its last item. */
  | { type: 'lines'; texts: string[]; look?: 'result' | 'terms' | 'closing' }
  /** What people have written, such as a motion. It `isContinued` after a table; `aside` follows it in grey. */
  | { type: 'text'; label: string; pieces: Piece[]; isContinued?: true; isNextLine?: true; aside?: string }
  /** A table within such a text. Its first row need not be a heading. */
  | { type: 'grid'; rows: string[][] }
  /** `wide` marks columns of numbers, which must not be broken to fit a narrow screen. */
  | { type: 'table'; head: string[]; rows: string[][]; look?: 'counts' | 'wide' }
  /** A page or file beside the minutes. A file comes with the command that reads it. */
  | { type: 'link'; path: string; label: string; command?: string }
  | { type: 'signatures'; roles: string[] }
  /** Facts that run on in one paragraph. */
  | { type: 'runOn'; rows: Fact[] }
  /** A decision in the short minutes. `details` are its figures and remarks. */
  | { type: 'outcome'; outcome: string; words: string; details: string[]; isAdopted: boolean }
  /** A warning at a decision. */
  | { type: 'caution'; lead: string; detail: string }

/**
 * A whole document. `above` stands over its title. Each sheet has the `foot`, which names association and meeting, and the
 * `codes`.
 */
export type Printed = Readonly<{
  above: string
  title: string
  blocks: readonly Block[]
  foot: string
  codes: readonly string[]
  /** Set if a word processor's file is for US Letter. A page takes the printer's paper. */
  isOnLetter?: boolean
}>

export const withFullStop = (text: string): string => (/[.!?…]$/.test(text) ? text : `${text}.`)

// Each of these returns no block if it would be empty.

export const lines = (texts: string[]): Block[] => (texts.length === 0 ? [] : [{ type: 'lines', texts }])

export const facts = (rows: readonly Fact[]): Block[] =>
  rows.some(([, value]) => value !== '')
    ? [{ type: 'facts', rows: rows.filter(([, value]) => value !== '') }]
    : []

export const written = (label: string, text: string): Block[] =>
  text === '' ? [] : pastedBlocks(label, text)

export const table = (head: string[], rows: string[][], look?: 'counts'): Block[] =>
  rows.length === 0 ? [] : [{ type: 'table', head, rows, ...(look && { look }) }]

export const asides = (texts: string[]): Block[] =>
  texts.length === 0 ? [] : [{ type: 'lines', texts, look: 'terms' }]

export const closing = (texts: string[]): Block[] =>
  texts.length === 0 ? [] : [{ type: 'lines', texts, look: 'closing' }]

export const cautions = (warnings: readonly { lead: string; detail: string }[]): Block[] =>
  warnings.map((warning) => ({ type: 'caution', ...warning }))

export const section = (id: string, title: string, blocks: Block[]): Block[] =>
  blocks.length === 0 ? [] : [{ type: 'section', id, title }, ...blocks]
