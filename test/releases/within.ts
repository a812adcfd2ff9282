/** `now` without the fields that `then` lacks: a later version may add some. */
export function within(now: unknown, then: unknown): unknown {
  if (typeof now !== 'object' || typeof then !== 'object' || !now || !then) return now
  if (Array.isArray(now)) return now.map((item, n) => within(item, then[n]))
  return Object.fromEntries(Object.keys(then).map((name) => [name, within(now[name], then[name])]))
}
