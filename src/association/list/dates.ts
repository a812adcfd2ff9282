import { languages } from '../../texts/languages.ts'
import { dayOfCount } from '../../workbook/values.ts'
import type { DateOrder } from './types.ts'
import { plain } from './words.ts'

/** A day as YYYY-MM-DD, read in each order. Null where that gives no day. */
export type Readings = Readonly<Record<DateOrder, string | null>>

function day(year: number, month: number, date: number): string | null {
  const whole = year >= 100 ? year : year + (year < 70 ? 2000 : 1900)
  const made = new Date(Date.UTC(whole, month - 1, date))
  const isReal = whole >= 1000 && made.getUTCMonth() === month - 1 && made.getUTCDate() === date
  return isReal ? made.toISOString().slice(0, 10) : null
}

/** Whether a text is a day as YYYY-MM-DD. */
export const isDay = (text: string): boolean =>
  day(Number(text.slice(0, 4)), Number(text.slice(5, 7)), Number(text.slice(8))) === text

let months: (readonly [name: string, month: number])[] | undefined

function monthOf(word: string): number {
  months ??= languages.flatMap((language) => {
    const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, at) => [plain(format.format(Date.UTC(2000, at))), at + 1] as const)
  })
  const found = new Set(months.filter(([name]) => name.startsWith(word)).map(([, month]) => month))
  return found.size === 1 ? Math.max(...found) : word === 'mrz' ? 3 : 0
}

const sure = (date: string | null): Readings => ({ dmy: date, mdy: date, ymd: date })

/** Whether a cell may be a date such as 270301, which has no mark to hint at its order. */
export const isSixDigits = (cell: string): boolean => /^\d{6}$/.test(cell)

export const hasShortYear = (cell: string): boolean => isSixDigits(cell) || !/\d{4}/.test(cell)

/** Reads a date as spreadsheets and membership programs write it. A year alone stands for its last day. */
export function readDate(cell: string, is1904 = false): Readings {
  if (cell.length > 60) return sure(null)
  if (isSixDigits(cell)) return readDate(cell.replace(/(..)(..)/, '$1-$2-'))
  const text = cell.replace(/[ T,]+\d{1,2}:\d\d.*$/, '')
  const numbers = Array.from(text.matchAll(/\d+/g), ([digits]) => Number(digits))
  const [a = 0, b = 0, c = 0] = numbers
  if (/^\d{4}[-/.年년] ?\d\d?[-/.月월] ?\d\d?[.日일]?$/.test(text)) return sure(day(a, b, c))
  if (/^\d\d?(?:\. ?\d\d?\. ?|[-/]\d\d?[-/])(?:\d\d){1,2}\.?$/.test(text)) {
    const dmy = day(c, b, a)
    // Nobody writes the month first with dots.
    const mdy = text.includes('.') ? dmy : day(c, a, b)
    if (c >= 100 && dmy === mdy) return sure(dmy)
    return { dmy, mdy, ymd: /^\d\d\D+\d\d?\D+\d\d\.?$/.test(text) ? day(a, b, c) : null }
  }
  if (/^\d{8}$/.test(text)) return sure(day(Math.floor(a / 10_000), Math.floor(a / 100) % 100, a % 100))
  if (/^\d{4}$/.test(text)) return sure(day(a, 12, 31))
  // A spreadsheet's count of days, where the cell has lost its format.
  if (/^\d{5}$/.test(text)) return sure(dayOfCount(a, is1904))
  const month = (plain(text).match(/[a-z]{3,}/g) ?? []).map(monthOf).findLast((one) => one > 0)
  return sure(month !== undefined && numbers.length === 2 ? day(b, month, a) : null)
}

/** The last day of a month such as Dec-27, 12/2027 or 2027-12, or null. */
export function readMonth(cell: string): string | null {
  const [, name = '', year = ''] =
    /^(\p{L}{3,12}\.?|\d\d?(?=[-/.]\d{4}))[-/. ]((?:\d\d){1,2})$/u.exec(
      cell.replace(/^(\d{4})-(\d\d)$/, '$2-$1'),
    ) ?? []
  const month = /\d/.test(name) ? Number(name) : name === '' ? 0 : monthOf(plain(name))
  return [31, 30, 29, 28].map((last) => day(Number(year), month, last)).find((one) => one !== null) ?? null
}

/** What programs write for a date that is not there: 0, shown as the day from which they count. */
export function isZeroDate(cell: string): boolean {
  const text = cell.replace(/[ T,]+\d{1,2}:\d\d.*$/, '')
  return /^(?:0|0?0:00(?::00)?|1899-12-3[01]|(?:3[01][-/.]12|12[-/.]3[01])[-/.]1899|(?:190[04]|0001|1753)-01-0[01]|0?[01][-/.]0?[01][-/.](?:190[04]|0001|1753)|0?0[-/.]0?1[-/.]00|0?1[-/.]0?0[-/.]00)$/.test(
    text,
  )
}

/** The day in the association's zone, as YYYY-MM-DD. */
export const todayIn = (zone: string | null): string =>
  new Date().toLocaleDateString('sv', zone === null ? {} : { timeZone: zone })
