import type { Millis, Origin } from '../../hub/telling.ts'
import type { IdempotencyKey } from '../model/facts.ts'
import type { Forwarded } from '../model/view.ts'

// A node resends its unanswered commands after a takeover. Commands without a client-supplied id are
// recognized by their origin. Ranges of numbers are stored, so that a batch of lines costs one row. The
// highest number alone would not be enough: a later line would make a failed vote look done.

/** The key of a range belongs to no member, and no client's id can contain its `~`. */
const noMember = -1
const rangeId = /^~(\d+)\.(\d+)-(\d+)$/

/** Returns the idempotency keys for these commands: one for each range of consecutive numbers. */
export function keysOfOrigins(origins: readonly Origin[]): IdempotencyKey[] {
  const ranges: { node: number; first: number; last: number }[] = []
  for (const { node, n } of origins) {
    const range = ranges.at(-1)
    if (range?.node === node && range.last === n - 1) range.last = n
    else ranges.push({ node, first: n, last: n })
  }
  return ranges.map(({ node, first, last }) => ({ member: noMember, id: `~${node}.${first}-${last}` }))
}

/** Adds a key made by `keysOfOrigins`. Returns false for any other key. */
export function rememberRange(forwarded: Forwarded, { id }: IdempotencyKey, at: Millis): boolean {
  const found = rangeId.exec(id)
  if (!found) return false
  const [node, first, last] = [Number(found[1]), Number(found[2]), Number(found[3])]
  const known = forwarded.get(node) ?? { highest: 0, ranges: [] }
  known.highest = Math.max(known.highest, last)
  known.ranges.push({ first, last, at })
  forwarded.set(node, known)
  return true
}

/** Ranges expire a minute's worth at a time, so that a commit does not copy them all. */
const slackMs = 60_000

/** Drops the ranges that were done before `oldest`. */
export function forgetRanges(forwarded: Forwarded, oldest: Millis): void {
  for (const [node, known] of forwarded) {
    if ((known.ranges[0]?.at ?? -Infinity) > oldest - slackMs) continue
    known.ranges = known.ranges.filter(({ at }) => at >= oldest)
    if (known.ranges.length === 0) forwarded.delete(node)
  }
}

/** Whether this command was done. Only one that is sent again costs a search, and it is among the newest. */
export function wasForwarded(forwarded: Forwarded, { node, n }: Origin): boolean {
  const known = forwarded.get(node)
  if (!known || n > known.highest) return false
  return known.ranges.findLastIndex(({ first, last }) => first <= n && n <= last) !== -1
}

/**
 * Whether a later command of the same node was done. If this one was not, it has failed and its answer was lost. It must
 * not be done now: an earlier vote would replace a later one.
 */
export const isOvertaken = (forwarded: Forwarded, { node, n }: Origin): boolean =>
  n < (forwarded.get(node)?.highest ?? 0)
