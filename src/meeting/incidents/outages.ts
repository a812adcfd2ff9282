// How much of a vote's period may be lost before an officer has to decide. Times are in ISO 8601.

export type Span = { from: string; until: string }
export type Period = Readonly<{ opens: string; until: string }>

const hourMs = 3_600_000

export const msBetween = (from: string, until: string): number => Date.parse(until) - Date.parse(from)

/** A vote that has lost this much time is not counted by itself. */
export const tenthOf = ({ opens, until }: Period): number => msBetween(opens, until) / 10

/** An extension has to leave voters as much time as they lost, or a day. */
export const makesUpFor = (left: Span, lost: Span): boolean =>
  msBetween(left.from, left.until) >= Math.min(msBetween(lost.from, lost.until), 24 * hourMs)

/** Whether these gaps come to a tenth of the period or to an hour of its last day, or one covers its end. */
export function outagesHold(gaps: readonly Span[], period: Period): boolean {
  const [start, end] = [Date.parse(period.opens), Date.parse(period.until)]
  const lostSince = (since: number): number =>
    gaps
      .map(({ from, until }) => Math.min(Date.parse(until), end) - Math.max(Date.parse(from), since, start))
      .reduce((sum, ms) => sum + Math.max(ms, 0), 0)
  return (
    gaps.some(({ until }) => Date.parse(until) >= end) ||
    lostSince(start) >= tenthOf(period) ||
    lostSince(end - 24 * hourMs) >= hourMs
  )
}

/** Whether these gaps come to an hour of the last day before a deadline, or one covers it. */
export const cutShort = (gaps: readonly Span[], deadline: string): boolean =>
  outagesHold(
    gaps.filter(({ from }) => msBetween(from, deadline) > 0),
    { opens: new Date(Date.parse(deadline) - 24 * hourMs).toISOString(), until: deadline },
  )
