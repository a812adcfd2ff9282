import type { Style } from './styles.ts'
import { unsavedFormula } from './types.ts'

/** A cell as it is stored. `type` is its attribute `t`. */
export type Stored = Readonly<{ type: string; value: string; hasFormula: boolean; style: Style }>

/** The day that a spreadsheet stores as a count of days. */
export function dayOfCount(days: number, is1904: boolean): string | null {
  const zero = is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30)
  const date = new Date(zero + Math.round(days * 86_400) * 1000)
  return Number.isNaN(date.getTime()) ? null : date.toISOString().slice(0, 10)
}

/** A number as the spreadsheet shows it. A fourth decimal keeps 1.234 from being taken for thousands. */
function numberText(number: number): string {
  const text = String(Number(number.toPrecision(15)))
  return /\.\d{3}$/.test(text) ? `${text}0` : text
}

/** A cell as text, with dates as YYYY-MM-DD. An error is its own text, such as #REF!. */
export function shown({ type, value, hasFormula, style }: Stored, is1904: boolean): string {
  if (type === 'str' || type === 'inlineStr') return value
  if (value.trim() === '') return hasFormula ? unsavedFormula : ''
  if (type === 'b') return String(value === '1' || value === 'true')
  // The day as it is written: the time has no zone.
  if (type === 'd') return /^\d{4}-\d\d-\d\d/.exec(value)?.[0] ?? value
  const number = Number(value)
  if (type === 'e' || !Number.isFinite(number)) return value
  // Day 0 is no day: it is what a look-up of an empty cell gives.
  if (style.kind === 'date') return Math.floor(number) === 0 ? '' : (dayOfCount(number, is1904) ?? value)
  if (style.kind === 'percent') return `${numberText(number * 100)}%`
  return /^\d+$/.test(value) ? value.padStart(style.digits, '0') : numberText(number)
}
