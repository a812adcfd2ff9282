import { reject, type Rejection } from '../hub/rejection.ts'
import { contains, narrow, type Pattern, patternKey, patternText } from './pattern.ts'

/** A pattern granted to a reader. */
export type Grant = {
  /** The requested pattern, which may be wider. */
  readonly requested: Pattern
  readonly pattern: Pattern
  /** The reader has received, or will receive, all matches after this position. */
  readonly since: number
}

export const maxPatterns = 100

const tooMany = (name: string): Rejection =>
  reject(`Too many patterns, at most ${maxPatterns}: ${name} is not read`)

type Granted = Readonly<{ grants: readonly Grant[]; refused: readonly Rejection[] }>

/**
 * Adds `requests` to the grants in `held`, narrowed to `allowed` (null allows everything). `hasRoomFor` says
 * whether the index can take a pattern.
 */
export function grant(
  held: readonly Grant[],
  requests: readonly Pattern[],
  options: Readonly<{
    allowed: readonly Pattern[] | null
    since: number
    hasRoomFor: (pattern: Pattern) => boolean
  }>,
): Granted {
  const { allowed, since, hasRoomFor } = options
  const grants = new Map(held.map((grant) => [keyOf(grant), grant]))
  const refused: Rejection[] = []
  for (const requested of requests) {
    const patterns = allowed ? narrow(requested, allowed) : [requested]
    const name = JSON.stringify(patternText(requested))
    if (patterns.length === 0) refused.push(reject(`You may not read ${name}`))
    else if (patterns.length > maxPatterns) refused.push(tooMany(name))
    else if (!patterns.every(hasRoomFor))
      refused.push(reject(`There is no room for ${name}: too many patterns are wanted here`, { again: true }))
    else {
      const added = patterns.map((pattern) => ({ requested, pattern, since }))
      const isTooMany = grants.size + added.filter((grant) => !grants.has(keyOf(grant))).length > maxPatterns
      if (isTooMany) refused.push(tooMany(name))
      else
        for (const grant of added) {
          const key = keyOf(grant)
          grants.set(key, { ...grant, since: Math.min(since, grants.get(key)?.since ?? since) })
        }
    }
  }
  return { grants: Array.from(grants.values()), refused }
}

/**
 * Recomputes the grants from their original requests after `allowed` has changed. They may shrink or grow.
 */
export function regrant(
  held: readonly Grant[],
  allowed: readonly Pattern[] | null,
  now: number,
): readonly Grant[] {
  const requests = new Map(held.map(({ requested }) => [patternKey(requested), requested]))
  const grants: Grant[] = []
  for (const requested of requests.values())
    for (const pattern of allowed ? narrow(requested, allowed) : [requested]) {
      // Stop at the limit: each pattern is compared with all held ones, and a token may allow a thousand per
      // request.
      if (grants.length === maxPatterns) return grants
      const had = held.filter((grant) => contains(grant.pattern, pattern)).map(({ since }) => since)
      grants.push({ requested, pattern, since: Math.min(now, ...had) })
    }
  return grants
}

/** The grants that remain after unsubscribing from `requests`. */
export function revoke(held: readonly Grant[], requests: readonly Pattern[]): readonly Grant[] {
  const gone = new Set(requests.map(patternKey))
  return held.filter(({ requested }) => !gone.has(patternKey(requested)))
}

/** The grants' distinct patterns. */
export const patternsOf = (grants: readonly Grant[]): readonly Pattern[] =>
  grants.length < 2
    ? grants.map(({ pattern }) => pattern)
    : Array.from(new Map(grants.map(({ pattern }) => [patternKey(pattern), pattern])).values())

const keyOf = ({ requested, pattern }: Grant): string => `${patternKey(requested)}\0${patternKey(pattern)}`
