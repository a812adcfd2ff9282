export type Rows = readonly (readonly string[])[]

/** `delimiter` is null for a sheet of a workbook. */
export type Sheet = Readonly<{ name: string; rows: Rows; delimiter: string | null }>

/**
 * What a column can hold. `organisation` is the name of a member who has no other; `end` is the day of leaving;
 * `entitled` says yes or no to the vote, and `former` the opposite.
 */
export const roles = [
  'number',
  'name',
  'first',
  'middle',
  'last',
  'organisation',
  'email',
  'end',
  'status',
  'entitled',
  'former',
  'weight',
] as const
export type Role = (typeof roles)[number]

/** How a sheet is read. `start` is the index of the first row below the header; a column of null is left out. */
export type Layout = Readonly<{ header: number | null; start: number; columns: readonly (Role | null)[] }>

/** Answers to what a list leaves open. `statuses` says who may vote, by the word in the list, in lower case. */
export type Choices = Readonly<{
  dates?: 'dmy' | 'mdy'
  decimal?: ',' | '.'
  statuses?: Readonly<Record<string, boolean>>
}>

/** A member as a list has them. A field is absent if the list has no such column; `row` counts from 1. */
export type Listed = Readonly<{
  row: number
  name: string
  number?: string | null | undefined
  email?: string | null | undefined
  weight?: string | undefined
  entitled: boolean
  left: string | null
}>
