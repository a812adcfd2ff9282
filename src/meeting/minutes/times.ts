import { dayOf, type Formats } from '../record/formats.ts'
import type { Moment } from '../record/record.ts'
import type { MinutesFacts } from './facts.ts'

/** How one set of minutes writes its times. */
export type Times = {
  moment: (moment: Moment) => string
  /** The time alone if the meeting has one day, and this is it. With `since`: if it is the day of that moment. */
  short: (moment: Moment, since?: Moment) => string
}

const offsetOf = (moment: Moment): string => moment.slice(19)

/** If the clocks changed between any two times of the minutes, each has its offset. */
export function timesOf(facts: MinutesFacts, formats: Formats): Times {
  const { opened, finished, attendance, mandates, polls, offices = [], rollChanges } = facts
  const during = [opened, finished, ...polls.flatMap((poll) => [poll.opened, poll.ended])]
  const all = [
    ...during,
    ...attendance.flatMap(({ stays }) => stays.flatMap(({ came, went }) => [came, went])),
    ...mandates.flatMap(({ given, ended }) => [given, ended]),
    ...offices.flatMap(({ from, to }) => [from, to]),
    ...rollChanges.map(({ at }) => at),
  ]
  const hasOffsets = all.some((one) => one && offsetOf(one) !== offsetOf(opened))
  const day = during.every((one) => !one || dayOf(one) === dayOf(opened)) ? dayOf(opened) : null
  const offset = (moment: Moment): string => (hasOffsets ? ` (UTC${offsetOf(moment)})` : '')
  const moment = (one: Moment): string => formats.moment(one) + offset(one)
  return {
    moment,
    short: (one, since) =>
      dayOf(one) === (since ? dayOf(since) : day) ? formats.clock(one) + offset(one) : moment(one),
  }
}
