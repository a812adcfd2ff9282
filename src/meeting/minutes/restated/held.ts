import type { MinutesFacts } from '../facts.ts'
import { localIn } from '../zone.ts'
import { valueIn } from './statements.ts'

/** YYYY-MM-DD and HH:MM, at the meeting's place. A time is empty if it is not known. */
export type Held = Readonly<{
  day: string
  start: string
  end: string
  /** Set if an officer has given any of them. */
  isStated: boolean
}>

/** Rewrites moments into the zone of the meeting's place. */
export const atPlace = ({ details }: MinutesFacts): ((moment: string) => string) =>
  localIn(details?.timezone) ?? ((moment) => moment)

/** When a meeting was held. Every outlet takes its day from here. */
export function heldOf(facts: MinutesFacts): Held {
  const { meeting, typedUp, opened, finished, restated } = facts
  const local = atPlace(facts)
  const [day, start, end] = (['day', 'start', 'end'] as const).map((field) =>
    valueIn(restated?.changes ?? [], field),
  )
  const clock = (moment: string | null): string => (moment ? local(moment).slice(11, 16) : '')
  const began = typedUp ? meeting.scheduled : opened
  return {
    day: day ?? local(began).slice(0, 10),
    start: start ?? clock(began),
    end: end ?? clock(typedUp ? null : finished),
    isStated: (typedUp ?? day ?? start ?? end) !== undefined,
  }
}
