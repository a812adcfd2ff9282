import type { Adjournment, Attendee, MinutesFacts, MinutesPoll, Silence, Stay } from './facts.ts'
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

function dayAfter(facts: MinutesFacts, pause?: Pause): string {
  const goesOn = pause && ('by' in pause ? pause.at : pause.resumed)
  return goesOn ? atPlace(facts)(goesOn).slice(0, 10) : heldOf(facts).day
}

/** The days on which a meeting sat, as YYYY-MM-DD. A day that an officer has given holds for all. */
export function sittingDays(facts: MinutesFacts): string[] {
  const pauses = facts.typedUp || facts.restated?.hasDay ? [] : pausesIn(facts)
  return [...new Set([undefined, ...pauses].map((pause) => dayAfter(facts, pause)))]
}

/** The day of a poll's sitting; null unless the meeting sat on several. */
export const sittingDay = (facts: MinutesFacts, poll: MinutesPoll): string | null =>
  sittingDays(facts).length > 1 ? dayAfter(facts, pauseBefore(facts, poll)) : null

function endedBy(stay: Stay, { at, resumed = at }: Adjournment): Stay[] {
  const went = stay.went === null ? Infinity : Date.parse(stay.went)
  if (went <= Date.parse(at) || went > Date.parse(resumed)) return [stay]
  return Date.parse(stay.came) <= Date.parse(at) ? [{ ...stay, went: at }] : []
}

/** Whoever was found to have gone before a vote was there until its start at the latest. */
function endedBefore(stay: Stay, { opened }: MinutesPoll): Stay {
  const went = stay.went === null ? Infinity : Date.parse(stay.went)
  return Date.parse(stay.came) <= Date.parse(opened) && went > Date.parse(opened)
    ? { ...stay, went: opened }
    : stay
}

/** Somebody's stays, for printing. One that did not outlast a break that was stated afterwards ends at the stated time. */
export function staysAsStated({ adjournments = [], polls }: MinutesFacts, attendee: Attendee): Stay[] {
  const missed = polls.filter(({ decision }) => decision?.outcome?.attendance?.gone.includes(attendee.id))
  const stays = attendee.stays.map((stay) => missed.reduce(endedBefore, stay))
  const stated = adjournments
    .filter(({ statedBy }) => statedBy !== undefined)
    .reduce((left, one) => left.flatMap((stay) => endedBy(stay, one)), stays)
  return stated.length > 0 ? stated : stays
}
