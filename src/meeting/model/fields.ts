import * as v from 'valibot'
import { cleanText, isAtMost } from '../../hub/text.ts'
import { fault } from './rejections.ts'

// Field validators shared by many commands. `invalid` is the rejection text for an invalid value.

/** The id of a member, a poll or an item. */
export const idField = (invalid: string) => v.pipe(v.number(invalid), v.safeInteger(invalid))

/** A text, stripped of the characters that are not stored. */
export const textField = (invalid: string) => v.pipe(v.string(invalid), v.transform(cleanText))

/** See `BaseStamps`. */
export const baseField = (invalid: string) =>
  v.exactOptional(v.record(v.string(), v.number(invalid), invalid))

/** Refuses longer texts; `limit` in characters. */
export const atMost = (limit: number, message = fault('tooLong', { max: limit })) =>
  v.check<string, string>((text) => isAtMost(text, limit), message)

export { foldText } from '../../hub/text.ts'

/** Whether this is a day that the calendar has, as YYYY-MM-DD. */
export function isDay(text: string): boolean {
  const [year = 0, month = 0, day = 0] = /^\d{4}-\d\d-\d\d$/.test(text) ? text.split('-').map(Number) : []
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  const days = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0
  return year >= 1 && day >= 1 && day <= days
}
