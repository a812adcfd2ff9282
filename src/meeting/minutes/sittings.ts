import type { Adjournment, MinutesFacts, MinutesPoll } from './facts.ts'
import { atPlace, heldOf } from './restated/held.ts'

export const isPutAfter = ({ afterPoll = 0 }: Pick<Adjournment, 'afterPoll'>, poll: MinutesPoll): boolean =>
  poll.id > afterPoll

/** The break before the sitting in which a poll was put. The first sitting has none. */
export const breakBefore = ({ adjournments }: MinutesFacts, poll: MinutesPoll): Adjournment | undefined =>
  adjournments?.findLast((one) => isPutAfter(one, poll))

/** The day of a poll's sitting, as YYYY-MM-DD; null unless the meeting sat on several. A day that an officer has given holds for all. */
export function sittingDay(facts: MinutesFacts, poll: MinutesPoll): string | null {
  if (facts.typedUp || facts.restated?.hasDay) return null
  const first = heldOf(facts).day
  const dayAfter = (one?: Adjournment): string =>
    one?.resumed ? atPlace(facts)(one.resumed).slice(0, 10) : first
  return facts.adjournments?.some((one) => dayAfter(one) !== first)
    ? dayAfter(breakBefore(facts, poll))
    : null
}
