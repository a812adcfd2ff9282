import { firstId, linesAfter } from './log.ts'
import type { Log, LogLine } from './log.ts'

/** The reader's position in a log. */
export type Reading = {
  log: Log
  /** The last line that the reader saw, if any. */
  seen: number | null
  looking: boolean
  /** The number of unread lines that count as news. */
  unseen: number
}

/** Updates the state for a longer log. `isNews` selects the lines that count as unread. */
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

/** Like `extended`, for a log that begins earlier: somebody who reloads the page may not have seen these lines either. */
export function preceded<State extends Reading>(
  state: State,
  log: Log,
  isNews: (line: LogLine) => boolean,
): State {
  if (state.looking) return { ...state, log }
  const [seen, known] = [state.seen ?? Infinity, firstId(state.log)]
  const added = log.chunks.filter(({ key }) => key < known).flatMap(({ lines }) => lines)
  const news = added.filter((line) => line.id > seen && isNews(line))
  return { ...state, log, unseen: state.unseen + news.length }
}

/** Updates the state when the user starts or stops looking at the end of the log. */
export function look<State extends Reading>(state: State, looking: boolean): State {
  if (looking === state.looking) return state
  // The marker stays in place while the user looks, and moves to the end when they stop.
  return looking
    ? { ...state, looking, unseen: 0 }
    : { ...state, looking, seen: state.log.last || state.seen }
}
