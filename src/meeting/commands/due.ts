import { type Change, change } from '../model/change.ts'
import type { MemberId } from '../model/member.ts'
import type { BatchLimit } from '../../hub/batch-limit.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Postponed } from '../../hub/postponement.ts'
import type { Poll } from '../model/poll.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import { closingOf, endingAtDeadline, isFull } from '../parts/ballot/state.ts'
import { assemblyDue, assemblyNextDue } from '../assembly/due.ts'
import { endPoll } from './commands.ts'
import { tellWaiting } from './waiting.ts'
import { depart, leftLine } from '../model/departure.ts'
import { isAnyVoterHere, awaitsHall } from '../voting/right.ts'
import { hidesConnections, staysUntilCount } from '../parts/ballot/hidden-connections.ts'
import { hasMissedDeadline, hasMovableDeadline, noteTimeUp, resumeAfterOutage } from '../voting/deadline.ts'

const departureOf = (id: MemberId): string => `departure of ${id}`
const endOf = (poll: Poll): string => `end of poll ${poll.id}`
const closing = 'closing'
const ofAssembly = 'the assembly'

/**
 * The next automatic change that is due, or null. Call it repeatedly until it returns null. `names`
 * identifies the tasks in `change`. Tasks in `postponed` are skipped, and `batchLimit` limits the departures per
 * batch. No poll runs out of time before `heldUntil`.
 */
export function due(
  meeting: Meeting,
  now: Millis,
  postponed: Postponed,
  batchLimit: Pick<BatchLimit, 'of'>,
  closeAfterMs: number,
  heldUntil: Millis = -Infinity,
): { names: string[]; change: Change } | null {
  const { awaited, poll, state } = meeting
  const overdue: Attendee[] = []
  for (const { attendee, until } of absences(meeting, postponed)) {
    if (until > now) break
    overdue.push(attendee)
  }
  // The order in which they went would be that of their ballots.
  if (meeting.hiddenUntil !== undefined) overdue.sort((one, other) => one.id - other.id)
  const gone = batchLimit.of(overdue)
  if (gone.length > 0)
    return {
      names: gone.map(({ id }) => departureOf(id)),
      change: depart(
        gone.map((attendee) => ({ attendee, told: null, lost: true })),
        gone.map(leftLine),
      ),
    }
  const ofRules = postponed.has(ofAssembly) ? null : assemblyDue(meeting, now)
  if (ofRules) return { names: [ofAssembly], change: ofRules }
  if (poll && !postponed.has(endOf(poll))) {
    const names = [endOf(poll)]
    if (state === 'open' && hasMissedDeadline(poll, now))
      return { names, change: resumeAfterOutage(poll, now) }
    const isAwaiting = awaitsHall(meeting, poll)
    if (isAwaiting && hasMovableDeadline(poll) && closingOf(poll) <= now)
      return { names, change: noteTimeUp(poll) }
    // A vote in the hall takes the time that it takes.
    if (!isAwaiting && poll.manner) return { names, change: endPoll(poll, 'voted', meeting, now) }
    if (!isAwaiting && Math.max(closingOf(poll), heldUntil) <= now)
      return { names, change: endPoll(poll, endingAtDeadline(poll), meeting, now) }
    // The site has ended the meeting without knowing about the poll.
    const isSealed = poll.secret?.phase === 'closed'
    if (state !== 'open' && !isSealed) return { names, change: endPoll(poll, 'finished', meeting, now) }
    // An empty meeting does not mean that everybody has voted: a network outage must not end a poll early.
    const secret = poll.secret
    if (!isAwaiting && (secret ? isFull(poll) : awaited.voters.size === 0 && isAnyVoterHere(meeting, poll)))
      return { names, change: endPoll(poll, 'voted', meeting, now) }
    const waiting = tellWaiting(meeting, poll)
    if (waiting) return { names, change: waiting }
  }
  const closesAt = closingTime(meeting, closeAfterMs)
  if (closesAt === null || closesAt > now || postponed.has(closing)) return null
  const write = { lines: [], state: { from: 'finished', to: 'closed' } } as const
  return {
    names: [closing],
    change: change({ ...write, lines: [] }, { type: 'stateChanged', state: 'closed' }),
  }
}

/** The attendees who are away and not postponed, in the order in which their grace time ends. */
function* absences(meeting: Meeting, postponed: Postponed): Generator<{ attendee: Attendee; until: Millis }> {
  const { attendees, awaited } = meeting
  if (hidesConnections(meeting)) return
  for (const id of awaited.away) {
    const attendee = attendees.get(id)
    if (
      attendee?.presence.type === 'away' &&
      !staysUntilCount(meeting, id) &&
      !postponed.has(departureOf(id))
    )
      yield { attendee, until: attendee.presence.until }
  }
}

/**
 * When to close a finished, empty meeting: at once, or `closeAfterMs` after the last lost connection, since
 * an outage may have kept those members away. Null for other meetings.
 */
function closingTime({ state, attendees, departed }: Meeting, closeAfterMs: number): Millis | null {
  if (state !== 'finished' || attendees.size > 0) return null
  let time = -Infinity
  for (const { lostAt } of departed.values())
    if (lostAt !== null) time = Math.max(time, lostAt + closeAfterMs)
  return time
}

/** When to call `due` next, or null. */
export function nextDue(
  meeting: Meeting,
  postponed: Postponed,
  closeAfterMs: number,
  heldUntil: Millis = -Infinity,
): Millis | null {
  const { poll } = meeting
  const times = [...postponed.values()]
  const closesAt = closingTime(meeting, closeAfterMs)
  if (closesAt !== null && !postponed.has(closing)) times.push(closesAt)
  const ofRules = postponed.has(ofAssembly) ? null : assemblyNextDue(meeting)
  if (ofRules !== null) times.push(ofRules)
  if (poll && !postponed.has(endOf(poll)) && (hasMovableDeadline(poll) || !awaitsHall(meeting, poll)))
    times.push(Math.max(closingOf(poll), heldUntil))
  const [first] = absences(meeting, postponed)
  if (first) times.push(first.until)
  return times.length === 0 ? null : times.reduce((min, time) => Math.min(min, time))
}
