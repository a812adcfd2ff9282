import type { DayOf, LogLine } from '../kit/talk/log.ts'
import { extended, preceded, type Reading } from '../kit/talk/reading.ts'
import type { WallClock } from '../kit/zone.ts'
import { addEarlier, addLines } from './log.ts'
import type { Earlier, Line, Person } from './protocol.ts'

/** The part of the page's state that lines change, or depend on. */
type Talk = Reading & { you: Person | null; clock: WallClock; hasEarlier: boolean; assembly: object | null }

/** Messages, votes and questions count as unread; arrivals and departures do not. In an assembly only messages do. */
const newsFor =
  ({ you, assembly }: Talk) =>
  ({ kind, from }: LogLine): boolean =>
    (assembly ? kind === 'said' : kind !== 'presence') && from !== you?.id

/** Appends lines to the log. */
export function takeLines<State extends Talk>(state: State, lines: readonly Line[], dayOf: DayOf): State {
  const log = addLines(state.log, lines, state.clock, dayOf)
  return log === state.log ? state : extended(state, log, newsFor(state))
}

/** Prepends earlier lines to the log. A repeated answer does not restart the requests for them. */
export function takeEarlier<State extends Talk>(state: State, { lines, more }: Earlier, dayOf: DayOf): State {
  const log = addEarlier(state.log, lines, state.clock, dayOf)
  if (log === state.log && more) return state
  return { ...preceded(state, log, newsFor(state)), hasEarlier: more }
}
