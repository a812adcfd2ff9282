export type Rows = readonly (readonly string[])[]

/** A cell's row and column, both from 0, as one number. */
export const placeOf = (row: number, column: number): number => row * 20_000 + column

/** How a workbook shows a sheet. `merged` has the places that repeat the cell above, with which they are merged. */
export type Look = Readonly<{
  isActive: boolean
  isHidden: boolean
  /** Days are counted from 1904, not from 1900. */
  is1904: boolean
  hiddenRows: ReadonlySet<number>
  hiddenColumns: ReadonlySet<number>
  struck: ReadonlySet<number>
  merged: ReadonlySet<number>
  /** The rows with a cell that is bold, or merged across columns. */
  prominentRows: ReadonlySet<number>
}>

export type Worksheet = Readonly<{ name: string; rows: Rows; look: Look }>

/** Stands in a cell whose formula was saved without its result. */
export const unsavedFormula = '#FORMULA?'

/** The most XML that a workbook may unpack to. */
export const unpackedMegabytes = 100

/** Why a workbook cannot be read. Each message continues a sentence that begins with the file's name. */
const faults = {
  noWorkbook: 'is an archive, but no xlsx workbook',
  noCells: 'has no sheet with cells',
  brokenWorkbook: 'is damaged or cut off',
  sheetTooLarge: 'has too many cells',
  unpackedTooLarge: `unpacks to more than ${unpackedMegabytes} MB`,
}

export class WorkbookError extends Error {
  readonly fault: keyof typeof faults

  constructor(fault: keyof typeof faults) {
    super(faults[fault])
    this.fault = fault
  }
}

/** Whether a file begins as an archive does, whatever its name says. */
export const isArchive = (bytes: Uint8Array): boolean =>
  bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3
