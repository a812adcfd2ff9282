// Every view of an invitation, every join and every drawing of a page compares the same texts.

/** The characters that one comparison keeps: enough for 200 amendments to the longest motion. */
const maxKept = 8_000_000

/**
 * Makes a comparison of two texts run once for each pair. Callers share its result, and must not change it.
 * Mark each call as pure, or every page that imports its file gets the comparison too.
 */
export function remembered<Result>(
  compare: (before: string, after: string) => Result,
): (before: string, after: string) => Result {
  const results = new Map<string, Map<string, Result>>()
  let kept = 0
  return (before, after) => {
    const known = results.get(before)?.get(after)
    if (known !== undefined) return known
    if (kept > maxKept) {
      results.clear()
      kept = 0
    }
    const result = compare(before, after)
    kept += after.length + (results.has(before) ? 0 : before.length)
    results.set(before, (results.get(before) ?? new Map<string, Result>()).set(after, result))
    return result
  }
}
