// Finds the item under which a formal act was done. It goes by the time, and never by a title.

import type { DuringItem, MinutesFacts, MinutesItem, TermOfOffice } from './facts.ts'

/** A line of the record. `item` is a label. All times here are in milliseconds. */
export type Milestone = Readonly<{
  code: 'itemBegun' | 'itemClosed' | 'itemLeft' | 'convened' | 'finished'
  item: string | null
  at: number
}>

/** `isQuiet`: the record has no business from its time. */
export type TimedTerm = Readonly<{ term: TermOfOffice; from: number; to: number | null; isQuiet: boolean }>

export type Course = Readonly<{
  opened: number
  milestones: readonly Milestone[]
  polls: readonly Readonly<{ id: number; opened: number; ended: number | null }>[]
  terms: readonly TimedTerm[]
}>

/** Notes and a debate without a list of speakers leave no line, so a longer term is never taken for a slip. */
const maxSlipMs = 5 * 60_000

function duringAt(
  { milestones, polls }: Course,
  items: readonly MinutesItem[],
  time: number,
): DuringItem | undefined {
  let label: string | null = null
  for (const { code, item, at } of milestones) {
    if (at > time) break
    if (code === 'itemBegun') label = item
    else if (item === label) label = null
  }
  const item = items.find((one) => one.label === label && !one.isTask)
  const afterPoll = polls.findLast(({ opened }) => opened <= time)?.id
  return item && { item: item.id, ...(afterPoll && { afterPoll }) }
}

function isUnused({ opened, polls }: Course, { from, to, isQuiet }: TimedTerm): boolean {
  if (to === null || !isQuiet || to - Math.max(from, opened) > maxSlipMs) return false
  return !polls.some((poll) => poll.opened <= to && (poll.ended ?? Infinity) >= from)
}

/** Finishing closes the item itself. The lines of one commit are microseconds apart. */
function withoutLastClosing(course: Course, finish: Milestone): Course {
  const isOwn = ({ code, at }: Milestone): boolean =>
    code === 'itemClosed' && at <= finish.at && finish.at - at < 1
  return { ...course, milestones: course.milestones.filter((one) => !isOwn(one)) }
}

/** In typing up, the times are those of the typing, and so place nothing. */
export function placeFormalActs(
  course: Course,
  { items, finished, typedUp }: Pick<MinutesFacts, 'items' | 'finished' | 'typedUp'>,
): Required<Pick<MinutesFacts, 'offices'>> & Pick<MinutesFacts, 'convenedDuring' | 'finishedDuring'> {
  const placed = typedUp ? [] : items
  const last = (code: Milestone['code']): Milestone | undefined =>
    course.milestones.findLast((one) => one.code === code)
  const statement = last('convened')
  const finish = finished === null ? undefined : last('finished')
  const convenedDuring = statement && duringAt(course, placed, statement.at)
  const finishedDuring = finish && duringAt(withoutLastClosing(course, finish), placed, finish.at)
  const offices = course.terms.map((timed): TermOfOffice => {
    const during = duringAt(course, placed, timed.from)
    return { ...timed.term, ...(during && { during }), ...(isUnused(course, timed) && { isUnused: true }) }
  })
  return { offices, ...(convenedDuring && { convenedDuring }), ...(finishedDuring && { finishedDuring }) }
}
