// A poll in a meeting without rules waits for sleeping phones. The site's page has only its lines to show that, and
// only its chat to end it.

import { type Change, change } from '../model/change.ts'
import { listLines, systemLine } from '../model/lines.ts'
import type { Poll } from '../model/poll.ts'
import type { Meeting, Person } from '../model/view.ts'

const maxNamed = 10

const awaitedNames = ({ awaited, attendees, departed }: Meeting): string[] =>
  Array.from(awaited.voters, (id) => (attendees.get(id) ?? departed.get(id))?.name ?? '').sort()

/** Says for whom the poll waits, once in a poll, when none of them is in the meeting. */
export function tellWaiting(meeting: Meeting, poll: Poll): Change | null {
  const { assembly, awaited, attendees } = meeting
  if (assembly || poll.isWaitTold || awaited.voters.size === 0) return null
  if (awaited.voters.values().some((id) => attendees.has(id))) return null
  if (!attendees.values().some(({ presence }) => presence.type === 'here')) return null
  const names = awaitedNames(meeting)
  const named = names.length > maxNamed ? [...names.slice(0, maxNamed), '…'] : names
  const lines = listLines(named, (people) => systemLine('stillAwaited', { count: names.length, people }))
  return change({ lines: lines.slice(0, 1) })
}

/** Names those without whose votes an admin ends the poll. */
export const nameSkipped = (meeting: Meeting, by: Person): Change =>
  change({
    lines: listLines(awaitedNames(meeting), (people) => systemLine('endedWithout', { by: by.name, people })),
  })
