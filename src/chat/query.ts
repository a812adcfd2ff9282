import * as v from 'valibot'
import { reject, type Rejection } from '../hub/rejection.ts'

/** The history that a client requests. A null filter is not applied. */
export type HistoryQuery = Readonly<{
  /** Lines with a higher id. */
  after: number | null
  /** Lines with a later time, in ISO 8601 and UTC. */
  since: string | null
  /** At most this many of the latest lines. */
  limit: number | null
}>

export type ChatQuery = HistoryQuery & Readonly<{ key: string; ids: boolean }>

const maxId = Number.MAX_SAFE_INTEGER
const isoTime = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,6})?)?)(Z|[ +-]\d\d:?\d\d)?)?$/

const wholeNumber = (name: string) =>
  v.optional(
    v.nullable(
      v.pipe(
        v.string(),
        v.regex(/^\d+$/, `Invalid ${name}, a whole number is expected`),
        v.transform((digits) => Math.min(Number(digits), maxId)),
      ),
    ),
    null,
  )

const Query = v.object({
  session_key: v.optional(v.string(), ''),
  after: wholeNumber('after'),
  limit: wholeNumber('limit'),
  since: v.optional(
    v.nullable(
      v.pipe(
        v.string(),
        v.check((text) => toUtc(text) !== null, 'Invalid since, an ISO 8601 time is expected'),
        v.transform(toUtc),
      ),
    ),
    null,
  ),
  ids: v.optional(v.picklist(['0', '1'], 'Invalid ids, 0 or 1 is expected'), '0'),
})

/** Parses the query string of a client's upgrade request. */
export function parseQuery(query: Record<string, string | undefined>): ChatQuery | Rejection {
  const parsed = v.safeParse(Query, query, { abortEarly: true })
  if (!parsed.success) return reject(parsed.issues[0].message)
  const { session_key: key, ids, ...history } = parsed.output
  return { key, ids: ids === '1', ...history }
}

/** A time without a zone is UTC, like the times in the log. An unencoded plus sign arrives as a space. */
function toUtc(text: string): string | null {
  const [, day, time = '00:00', zone = 'Z'] = isoTime.exec(text) ?? []
  const at = new Date(`${day}T${time}${zone.replace(' ', '+')}`)
  // Reject days such as February 30, which would roll over into the next month.
  if (Number.isNaN(at.getTime()) || new Date(`${day}T00:00Z`).toISOString().slice(0, 10) !== day) return null
  const utc = at.toISOString()
  // PostgreSQL has no year 0, and formats years of more than four digits differently.
  return /^(?!0000)\d{4}-/.test(utc) ? utc : null
}
