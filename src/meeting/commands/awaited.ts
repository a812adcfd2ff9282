import type { MemberId } from '../model/member.ts'
import type { Awaited, Meeting } from '../model/view.ts'
import { isAwaited, rightTo } from '../voting/right.ts'

/** Completes a newly built view. */
export function withAwaited(view: Omit<Meeting, 'awaited'>): Meeting {
  return Object.assign(view, { awaited: awaitedIn(view) })
}

/** Computes `Awaited` from scratch. */
export function awaitedIn(view: Omit<Meeting, 'awaited'>): Awaited {
  const { attendees, departed, poll } = view
  // The roll gives the others for whom an assembly's question waits.
  const people = [...attendees.keys(), ...(poll?.kind === 'plain' ? departed.keys() : [])]
  const away = Array.from(attendees.values())
    .flatMap(({ id, presence }) => (presence.type === 'away' ? [{ id, until: presence.until }] : []))
    .sort((a, b) => a.until - b.until)
  return {
    away: new Set(away.map(({ id }) => id)),
    until: away.at(-1)?.until ?? -Infinity,
    voters: new Set(poll ? people.filter((id) => isAwaited(rightTo(view, poll, id))) : []),
  }
}

/** Updates `awaited` for members who have joined, left or voted. */
export function lookAt(meeting: Meeting, members: readonly MemberId[]): void {
  const { attendees, poll, awaited } = meeting
  let isInOrder = true
  for (const id of members) {
    const attendee = attendees.get(id)
    awaited.away.delete(id)
    if (attendee?.presence.type === 'away') {
      const { until } = attendee.presence
      awaited.away.add(id)
      isInOrder &&= until >= awaited.until
      awaited.until = Math.max(awaited.until, until)
    }
    if (poll && isAwaited(rightTo(meeting, poll, id))) awaited.voters.add(id)
    else awaited.voters.delete(id)
  }
  // Deadlines are normally added in order; a refused departure is the exception, and needs a re-sort. Keep
  // `voters`: for an assembly's question it cannot be derived from the attendees alone.
  if (!isInOrder) meeting.awaited = { ...awaitedIn(meeting), voters: awaited.voters }
}
