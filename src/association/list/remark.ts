import type english from '../../texts/en/members.json'
import type { Values } from '../../texts/texts.ts'

/** What there is to say about a list: a key of the catalogue `members`, and its values. */
export type Remark = Readonly<{ code: keyof typeof english; values: Values }>

/** Collects the rows that a remark is about. */
export type Note = (code: Remark['code'], row: number) => void

/** A list cannot be imported as it is. */
export class ListError extends Error {
  readonly remark: Remark

  constructor(code: Remark['code'], values: Values = {}) {
    super(code)
    this.remark = { code, values }
  }
}

export const limits = {
  fileMegabytes: 10,
  members: 100_000,
  columns: 500,
  /** How many captions and sums are remembered. */
  leftOut: 1000,
  /** How many values of a column are shown and remembered, and the length of one. */
  values: 250,
  value: 300,
  name: 200,
  number: 64,
  email: 254,
  account: 255,
  street: 200,
  postcode: 20,
  town: 100,
  country: 100,
} as const

/** Row numbers for a sentence: the first ten. */
export const someRows = (rows: readonly number[]): string =>
  rows.slice(0, 10).join(', ') + (rows.length > 10 ? ', …' : '')

/** A cell for a sentence. */
export const shortened = (cell: string): string => (cell.length > 60 ? `${cell.slice(0, 60)}…` : cell)
