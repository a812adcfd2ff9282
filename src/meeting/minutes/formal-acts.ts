// Finds the item under which a formal act was done. It goes by the time, and never by a title.

import type { DuringItem, MinutesFacts, MinutesItem, TermOfOffice } from './facts.ts'

/** A line of the record. `item` is a label. All times here are in milliseconds. */
export type Milestone = Readonly<{
  code: 'itemBegun' | 'itemClosed' | 'itemLeft' | 'convened'
  item: string | null
  at: number
}>

/** `isQuiet`: the record has no business from its time. */
export type TimedTerm = Readonly<{
  term: TermOfOffice
  from: number
  to: number | null
  isElected: boolean
  isQuiet: boolean
}>

export type Course = Readonly<{
  opened: number
  milestones: readonly Milestone[]
  polls: readonly Readonly<{ id: number; opened: number; ended: number | null }>[]
  terms: readonly TimedTerm[]
}>

/** Notes and a debate without a list of speakers leave no line, so a longer term is never taken for a slip. */
const maxSlipMs = 5 * 60_000

/** Items are printed in the order in which they were first begun, so an act after a return to an earlier one has no item. */
function duringAt(
  { milestones, polls }: Course,
  items: readonly MinutesItem[],
  time: number,
): DuringItem | undefined {
  const earlier = milestones.filter(({ code, at }) => code !== 'convened' && at <= time)
  const begun = earlier.filter(({ code }) => code === 'itemBegun').map(({ item }) => item)
  const label = begun.at(-1)
  const isUnderWay = earlier.findLast(({ item }) => item === label)?.code === 'itemBegun'
  if (!isUnderWay || label !== [...new Set(begun)].at(-1)) return undefined
  const item = items.find(
    (one) => one.label === label && !one.isTask && one.state !== 'withdrawn' && one.state !== 'postponed',
  )
  const afterPoll = polls.findLast(({ opened }) => opened <= time)?.id
  return item && { item: item.id, ...(afterPoll && { afterPoll }) }
}

function isUnused({ opened, polls }: Course, { from, to, isQuiet }: TimedTerm): boolean {
  if (to === null || !isQuiet || to - Math.max(from, opened) > maxSlipMs) return false
  return !polls.some((poll) => poll.opened <= to && (poll.ended ?? Infinity) >= from)
}

/**
 * In typing up, the times are those of the typing, and so place nothing. `isClosing`: the meeting is being finished,
 * and the record does not yet have the line that closes its item.
 */
export function placeFormalActs(
  course: Course,
  { items, typedUp, isClosing }: Pick<MinutesFacts, 'items' | 'typedUp'> & { isClosing: boolean },
): Required<Pick<MinutesFacts, 'offices'>> & Pick<MinutesFacts, 'convenedDuring' | 'finishedDuring'> {
  const placed = typedUp ? [] : items
  const statement = course.milestones.findLast(({ code }) => code === 'convened')
  const convenedDuring = statement && duringAt(course, placed, statement.at)
  const finishedDuring = isClosing && duringAt(course, placed, Infinity)
  const offices = course.terms.map((timed): TermOfOffice => {
    // The decision says who was elected.
    const during = !timed.isElected && duringAt(course, placed, timed.from)
    return { ...timed.term, ...(during && { during }), ...(isUnused(course, timed) && { isUnused: true }) }
  })
  return { offices, ...(convenedDuring && { convenedDuring }), ...(finishedDuring && { finishedDuring }) }
}
