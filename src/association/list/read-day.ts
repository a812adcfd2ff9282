import { hasShortYear, isSixDigits, readDate, readMonth } from './dates.ts'
import type { DateOrder, ListSource, Role } from './types.ts'

export const earliestBirth = '1900-01-01'

/** A Swedish personal number begins with the day of birth. The rest is not read, and may be masked. */
function dayInNumber(cell: string): string {
  const [, year = '', month, date] = /^((?:19|20)?\d\d)(\d\d)(\d\d)[- ]?[\p{L}\d*#?•._]{4}$/u.exec(cell) ?? []
  return year === '' ? cell : `${date}.${month}.${year}`
}

/** Nobody is born in the future, so a year of two digits is the last such one. */
function inThePast(day: string | null, cell: string, today: string): string | null {
  if (day === null) return null
  const past = hasShortYear(cell) && day > today ? `${Number.parseInt(day) - 100}${day.slice(4)}` : day
  return past >= earliestBirth && past <= today ? past : null
}

/** Reads a cell of a column of dates as its role does. A year or a month stands for its last day. */
export function readDay(
  cell: string,
  role: Role,
  order: DateOrder | null,
  { sheet, today }: Pick<ListSource, 'sheet' | 'today'>,
): { day: string | null; needsOrder?: true; isVague?: true } {
  const text = role === 'born' ? dayInNumber(cell) : cell
  const readings = readDate(text, sheet.look?.is1904)
  const isOpen = readings.dmy !== readings.mdy || (isSixDigits(text) && Object.values(readings).some(Boolean))
  if (!order && isOpen) return { day: null, needsOrder: true }
  const exact = readings[text === cell && order ? order : 'dmy']
  const isYear = /^\d{4}$/.test(text)
  // A year alone is no day of birth.
  if (role === 'born') return { day: isYear ? null : inThePast(exact, text, today) }
  const day = exact ?? readMonth(text)
  if (role !== 'joined') return { day }
  // Somebody who is listed as having joined this year or month has joined by now.
  if ((isYear || !exact) && day?.startsWith(today.slice(0, isYear ? 4 : 7)))
    return { day: today, isVague: true }
  // A year of two digits is at most next year.
  const yearsAhead = hasShortYear(text) ? 1 : 10
  return { day: inThePast(day, text, `${Number.parseInt(today) + yearsAhead}-12-31`) }
}
