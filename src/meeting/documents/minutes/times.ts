import { dayOf, type Formats } from '../record/formats.ts'
import type { Moment } from '../../store/record.ts'
import { localIn } from '../../minutes/zone.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { heldOf } from '../../minutes/restated/held.ts'
import { lastMinute } from '../../../secretariat/last-moment.ts'

/** How one set of minutes writes its times. */
export type Times = {
  zone: string
  day: (moment: Moment) => string
  /** The day without its weekday. */
  date: (moment: Moment) => string
  moment: (moment: Moment) => string
  /** A closing time. */
  end: (moment: Moment) => string
  /** The time alone if the meeting has one day, and this is it. With `since`: if it is the day of that moment. */
  short: (moment: Moment, since?: Moment) => string
  oClock: string
  /** Set if the meeting was typed in afterwards. Its moments are then not those at which anything happened in it. */
  areOfTyping: boolean
}

type Zone = Readonly<{ zone: string; local: (moment: Moment) => Moment }>

/** The zone of the meeting's place, if it has one that this runtime knows; otherwise the one that the facts are in. */
function zoneOf({ meeting, details }: MinutesFacts): Zone {
  const local = localIn(details?.timezone)
  return details && local
    ? { zone: details.timezone, local }
    : { zone: meeting.timezone, local: (moment) => moment }
}

const offsetOf = (moment: Moment): string => moment.slice(19)

function wasTypedLater(facts: MinutesFacts): boolean {
  if (facts.typedUp || facts.restated?.hasDay) return true
  const { start, end } = heldOf(facts)
  return start < end && end < heldOf(facts.restated?.sealed ?? facts).start
}

/** If the clocks changed between any two times of the minutes, each has its offset. */
export function timesOf(facts: MinutesFacts, formats: Formats): Times {
  const { opened, finished, attendance, mandates, polls, offices = [], rollChanges } = facts
  const { zone, local } = zoneOf(facts)
  const { oClock } = formats
  const localDay = (one: Moment): string => dayOf(local(one))
  const during = [opened, finished, facts.long?.until, ...polls.flatMap((poll) => [poll.opened, poll.ended])]
  const all = [
    ...during,
    ...attendance.flatMap(({ stays }) => stays.flatMap(({ came, went }) => [came, went])),
    ...mandates.flatMap(({ given, ended }) => [given, ended]),
    ...offices.flatMap(({ from, to }) => [from, to]),
    ...rollChanges.map(({ at }) => at),
  ]
  const hasOffsets = new Set(all.flatMap((one) => (one ? [offsetOf(local(one))] : []))).size > 1
  const areOfTyping = wasTypedLater(facts)
  const day =
    !areOfTyping && during.every((one) => !one || localDay(one) === localDay(opened))
      ? localDay(opened)
      : null
  const offset = (one: Moment): string => (hasOffsets ? ` (UTC${offsetOf(local(one))})` : '')
  const moment = (one: Moment): string => formats.moment(local(one)) + oClock + offset(one)
  return {
    ...{ zone: formats.zone(zone, opened), moment, oClock, areOfTyping },
    end: (one) => formats.moment(lastMinute(local(one))) + oClock + offset(one),
    day: (one) => formats.day(local(one)),
    date: (one) => formats.date(local(one)),
    short: (one, since) =>
      localDay(one) === (since ? localDay(since) : day)
        ? formats.clock(local(one)) + oClock + offset(one)
        : moment(one),
  }
}

/** From one moment to another, or to `open` if there is none. Within one minute it is one time. */
export function spanText(times: Times, from: Moment, to: Moment | null, open: string): string {
  const isInstant = to !== null && times.moment(from) === times.moment(to)
  const start = times.short(from)
  if (isInstant) return start
  if (to === null) return `${start}–${open}`
  const end = times.short(to, from)
  // "19:02–20:15 Uhr" has the word once.
  return `${end === times.moment(to) ? start : start.replace(times.oClock, '')}–${end}`
}
