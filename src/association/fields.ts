import * as v from 'valibot'
import { cleanText, isAtMost, withoutDirections } from '../hub/text.ts'
import { withoutColours } from './list/cells.ts'
import { bareAccount } from './list/accounts.ts'
import { limits } from './list/remark.ts'

/** Text of one line, with at most `max` characters. It may be empty. */
export const line = (max: number) =>
  v.pipe(
    v.string(),
    v.transform((text) =>
      withoutDirections(cleanText(withoutColours(text)))
        .replace(/\s+/g, ' ')
        .trim(),
    ),
    v.check((text) => isAtMost(text, max)),
  )

/** Text of several lines, with at most `max` characters. It may be empty. */
export const passage = (max: number) =>
  v.pipe(
    v.string(),
    v.transform((text) => withoutDirections(cleanText(text.replace(/[\u2028\u2029]/g, '\n'))).trim()),
    v.check((text) => isAtMost(text, max)),
  )

export const filledLine = (max: number) => v.pipe(line(max), v.nonEmpty())

/** An account at the provider by which people sign in. */
export const Account = v.pipe(filledLine(limits.account), v.transform(bareAccount))

/** The id of a row. */
export const Id = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(2 ** 31 - 1))

/** The name of a time zone, such as Europe/Berlin. Offsets are refused: PostgreSQL reads their sign the other way. */
export const Zone = v.pipe(
  v.string(),
  v.regex(/^(?:UTC|[A-Za-z]+(?:\/[\w+-]{1,30}){1,2})$/),
  v.check((timeZone) => {
    try {
      return Boolean(new Intl.DateTimeFormat('en', { timeZone }))
    } catch {
      return false
    }
  }),
)
