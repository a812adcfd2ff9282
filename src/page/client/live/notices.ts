import { linesAfter } from '../kit/talk/log.ts'
import type { LogLine } from '../kit/talk/log.ts'
import type { Entry } from './command-queue.ts'
import { isAnnounced } from './log.ts'
import type { Poll, Result } from './protocol.ts'
import { blockedEntries } from './state.ts'
import type { State } from './state.ts'

/** An event worth announcing, also by sound, to somebody who does not see it. */
export type Notice =
  | { type: 'pollBegan'; poll: Poll }
  | { type: 'pollEnded'; result: Result }
  | { type: 'lines'; lines: LogLine[] }
  /** One of the user's commands is not getting through. */
  | { type: 'trouble'; entry: Entry }

/** Returns the events between two states. History loaded on joining does not count. */
export function noticesOf(before: State, after: State): Notice[] {
  const notices: Notice[] = []
  if (after.poll && after.newestPoll > before.newestPoll)
    notices.push({ type: 'pollBegan', poll: after.poll })
  if (after.wasIn && after.queue !== before.queue) {
    const known = new Set(blockedEntries(before).map(({ id }) => id))
    for (const entry of blockedEntries(after))
      if (!known.has(entry.id)) notices.push({ type: 'trouble', entry })
  }
  if (!before.wasIn) return notices
  const isDecided = ({ result }: State): boolean =>
    Boolean(result?.outcome?.tiebreak ?? (result?.outcome?.election?.stoodDown && !result.outcome.tied))
  if (after.result && (after.result.id !== before.result?.id || isDecided(after) !== isDecided(before)))
    notices.push({ type: 'pollEnded', result: after.result })
  if (after.log.last > before.log.last) {
    // Individual votes are too many to announce, and tallies and results have their own notices.
    const lines = linesAfter(after.log, before.log.last).filter(
      (line) =>
        line.from !== after.you?.id &&
        !['vote', 'poll', 'tally'].includes(line.kind) &&
        (!after.assembly || isAnnounced(line)),
    )
    if (lines.length > 0) notices.push({ type: 'lines', lines })
  }
  return notices
}
