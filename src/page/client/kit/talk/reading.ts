import { linesAfter } from './log.ts'
import type { Log, LogLine } from './log.ts'

/** How far somebody has read a log. */
export type Reading = {
  log: Log
  /** The last line that was on the screen while somebody looked; null: there was none. */
  seen: number | null
  looking: boolean
  /** The number of unread lines that count as news. */
  unseen: number
}

/** The log has become longer. `isNews`: whether a line is to be counted. */
export function extended<State extends Reading>(
  state: State,
  log: Log,
  isNews: (line: LogLine) => boolean,
): State {
  // Nothing is unread while the reader is looking, or on their first visit.
  if (state.looking) return { ...state, log }
  const news = linesAfter(log, Math.max(state.log.last, state.seen ?? Infinity)).filter(isNews)
  return { ...state, log, unseen: state.unseen + news.length }
}

/** Somebody begins or ceases to look at the end of the log. */
export function look<State extends Reading>(state: State, looking: boolean): State {
  if (looking === state.looking) return state
  // The mark stays where it is while one looks, and goes to the end when one ceases to.
  return looking
    ? { ...state, looking, unseen: 0 }
    : { ...state, looking, seen: state.log.last || state.seen }
}
