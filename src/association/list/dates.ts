import { languages } from '../../texts/languages.ts'
import { plain } from './words.ts'

/** A day as YYYY-MM-DD, read with the day first and with the month first. Null where that gives no day. */
export type Readings = Readonly<{ dmy: string | null; mdy: string | null }>

function day(year: number, month: number, date: number): string | null {
  const whole = year >= 100 ? year : year + (year < 70 ? 2000 : 1900)
  const made = new Date(Date.UTC(whole, month - 1, date))
  const isReal = whole >= 1000 && made.getUTCMonth() === month - 1 && made.getUTCDate() === date
  return isReal ? made.toISOString().slice(0, 10) : null
}

let months: (readonly [name: string, month: number])[] | undefined

function monthOf(word: string): number {
  months ??= languages.flatMap((language) => {
    const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, at) => [plain(format.format(Date.UTC(2000, at))), at + 1] as const)
  })
  const found = new Set(months.filter(([name]) => name.startsWith(word)).map(([, month]) => month))
  return found.size === 1 ? Math.max(...found) : word === 'mrz' ? 3 : 0
}

const sure = (date: string | null): Readings => ({ dmy: date, mdy: date })

/** Reads a date as spreadsheets and membership programs write it. A year alone stands for its last day. */
export function readDate(cell: string): Readings {
  if (cell.length > 60) return sure(null)
  const text = cell.replace(/[ T,]+\d{1,2}:\d\d.*$/, '')
  const numbers = Array.from(text.matchAll(/\d+/g), ([digits]) => Number(digits))
  const [a = 0, b = 0, c = 0] = numbers
  if (/^\d{4}[-/.]\d\d?[-/.]\d\d?$/.test(text)) return sure(day(a, b, c))
  if (/^\d\d?\. ?\d\d?\. ?(?:\d\d){1,2}$/.test(text)) return sure(day(c, b, a))
  if (/^\d\d?[-/]\d\d?[-/](?:\d\d){1,2}$/.test(text)) return { dmy: day(c, b, a), mdy: day(c, a, b) }
  if (/^\d{8}$/.test(text)) return sure(day(Math.floor(a / 10_000), Math.floor(a / 100) % 100, a % 100))
  if (/^\d{4}$/.test(text)) return sure(day(a, 12, 31))
  // A spreadsheet's count of days, where the cell has lost its format.
  if (/^\d{5}$/.test(text)) return sure(new Date(Date.UTC(1899, 11, 30 + a)).toISOString().slice(0, 10))
  const month = (plain(text).match(/[a-z]{3,}/g) ?? []).map(monthOf).findLast((one) => one > 0)
  return sure(month !== undefined && numbers.length === 2 ? day(b, month, a) : null)
}

/** The day in the association's zone, as YYYY-MM-DD. */
export const todayIn = (zone: string | null): string =>
  new Date().toLocaleDateString('sv', zone === null ? {} : { timeZone: zone })
