import { lineCodes } from './line-codes.ts'

/** The two lines by which the site finds the permanent record. */
export const marks = {
  open: lineCodes.opened.english,
  finished: lineCodes.finished.english,
}

/**
 * Whether a member's text would pass for the opening or the end of the record, which the site finds by its text
 * alone: compared without regard to case, spacing, invisible characters and Unicode variants of the letters.
 */
export function isReserved(text: string): boolean {
  const bare = withoutInvisible(text)
  // A longer text cannot normalize to a mark. Skip it: normalizing is quadratic in a run of accents, and
  // could take seconds.
  if (bare.length > maxMarkLength) return false
  return reserved.has(withoutInvisible(bare.normalize('NFKC')).toLowerCase())
}

function withoutInvisible(text: string): string {
  return text.replace(/[\s\p{Default_Ignorable_Code_Point}]+/gu, '')
}

const reserved = new Set(Object.values(marks).map((mark) => withoutInvisible(mark).toLowerCase()))
/** In UTF-16 units: a Unicode variant of a letter may take two. */
const maxMarkLength = 2 * Math.max(...Array.from(reserved, ({ length }) => length))
