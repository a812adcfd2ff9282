import type { Adjournment, MinutesFacts, MinutesPoll, Silence, Stay } from './facts.ts'
import { atPlace, heldOf } from './restated/held.ts'

export const isPutAfter = ({ afterPoll = 0 }: Pick<Adjournment, 'afterPoll'>, poll: MinutesPoll): boolean =>
  poll.id > afterPoll

/** The break before the sitting in which a poll was put. The first sitting has none. */
export const breakBefore = ({ adjournments }: MinutesFacts, poll: MinutesPoll): Adjournment | undefined =>
  adjournments?.findLast((one) => isPutAfter(one, poll))

export type Pause = Adjournment | Silence

/** Those with an adjournment and those without, in the order of their times. */
export const pausesIn = ({ adjournments = [], silences = [] }: MinutesFacts): Pause[] =>
  [...adjournments, ...silences].sort((one, other) => Date.parse(one.at) - Date.parse(other.at))

export const pauseBefore = (facts: MinutesFacts, poll: MinutesPoll): Pause | undefined =>
  pausesIn(facts).findLast((one) => isPutAfter(one, poll))

/** The day of a poll's sitting, as YYYY-MM-DD; null unless the meeting sat on several. A day that an officer has given holds for all. */
export function sittingDay(facts: MinutesFacts, poll: MinutesPoll): string | null {
  if (facts.typedUp || facts.restated?.hasDay) return null
  const first = heldOf(facts).day
  function dayAfter(one?: Pause): string {
    const goesOn = one && ('by' in one ? one.at : one.resumed)
    return goesOn ? atPlace(facts)(goesOn).slice(0, 10) : first
  }
  return pausesIn(facts).some((one) => dayAfter(one) !== first) ? dayAfter(pauseBefore(facts, poll)) : null
}

function endedBy(stay: Stay, { at, resumed = at }: Adjournment): Stay[] {
  const went = stay.went === null ? Infinity : Date.parse(stay.went)
  if (went <= Date.parse(at) || went > Date.parse(resumed)) return [stay]
  return Date.parse(stay.came) <= Date.parse(at) ? [{ ...stay, went: at }] : []
}

/** Somebody's stays, for printing. One that did not outlast a break that was stated afterwards ends at the stated time. */
export function staysAsStated({ adjournments = [] }: MinutesFacts, stays: Stay[]): Stay[] {
  const stated = adjournments
    .filter(({ statedBy }) => statedBy !== undefined)
    .reduce((left, one) => left.flatMap((stay) => endedBy(stay, one)), stays)
  return stated.length > 0 ? stated : stays
}
