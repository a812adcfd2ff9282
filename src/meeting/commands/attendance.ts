import { nodeOf } from '../../edge/sockets/connection-id.ts'
import { type DisconnectWord, disconnects } from '../model/disconnects.ts'
import { type Change, change } from '../model/change.ts'
import type { Fact, Joined, PageEntry } from '../model/facts.ts'
import type { LineDraft } from '../model/lines.ts'
import {
  type Attendee,
  isAdjourned,
  type Meeting,
  type MeetingState,
  type NotBack,
  type Person,
  subscriberOf,
} from '../model/view.ts'
import { depart, joinedLine, leftLine } from '../model/departure.ts'
import { isOrganiser as isOfOrganiser } from '../../secretariat/organiser-id.ts'
import { onlyPrepares } from './organisers.ts'
import { isTypedUp } from '../parts/details/typed-up.ts'
import { hidesConnections } from '../parts/ballot/hidden-connections.ts'

/** The database's data about a member who wants to join. */
export type Credential = Person & {
  meeting: number
  /** The key's hash; null if it is unknown after a takeover by another node. */
  key: string | null
  admin: boolean
  /** Set for the holder of an organiser's pass. */
  isOrganiser?: true
  ownMember?: number
  proxyName: string | null
  allowRejoin: boolean
  /** Set in a meeting with rules for a member without `allowRejoin`: whether they need a chair to let them in. */
  late?: 'enters' | 'waits'
  /** Set if a proxy has the key, and the meeting's rules do not allow that. */
  isProxyForbidden?: true
  /** Set if the meeting is a long vote. */
  isLong?: true
  /** Whether they are stored as attending, connected or away. */
  attends: boolean
  banned: boolean
  state: MeetingState
  /** Milliseconds until the meeting's time; negative when it has passed. */
  startsInMs: number
}

/** A joining connection. `first` is the highest line id that its page has; 0 for a fresh page. */
export type JoiningConnection = Readonly<{
  subscriber: number
  first: number
  entry?: PageEntry | undefined
  openedAt?: number | undefined
}>

/**
 * Whether an attendee is only reconnecting: they were away, or their page continues at another node. That page has lost
 * its old connection, though nobody may know yet: a killed node sends no notice.
 */
function isBack(attendee: Attendee, { subscriber, first }: JoiningConnection): boolean {
  const known = subscriberOf(attendee)
  return known === null || (first > 0 && nodeOf(known) !== nodeOf(subscriber))
}

/** Whether a page reconnects by itself, and its member has opened another since. */
const isSuperseded = (
  attendee: Attendee | undefined,
  { entry, openedAt = Infinity }: JoiningConnection,
): boolean => entry === 'reconnected' && openedAt < (attendee?.openedAt ?? 0)

/** Why somebody may not join, or null if they may (docs/clients/protocol.md, Who may enter). */
export function refusal(
  credential: Credential | null,
  meeting: Meeting | null,
  joinWindowMs: number | null,
  coming: JoiningConnection,
): DisconnectWord | null {
  if (!credential) return disconnects.notAllowed
  if (credential.banned || meeting?.banned.has(credential.id)) return disconnects.notAllowed
  // The row may be older or newer than the view; either may already know of an end.
  const states = [credential.state, meeting?.state]
  if (states.includes('closed')) return disconnects.finished
  if (credential.isProxyForbidden) return disconnects.proxyForbidden
  if (onlyPrepares(credential) && meeting && meeting.state !== 'pending') return disconnects.inProgress
  const attendee = meeting?.attendees.get(credential.id)
  if (isSuperseded(attendee, coming)) return disconnects.takenOver
  if (credential.admin) return null
  if (meeting && isTypedUp(meeting)) return disconnects.finished
  if (states.includes('open') && !credential.allowRejoin && credential.late !== 'enters')
    return credential.late ? disconnects.waiting : disconnects.inProgress
  // A member away for less than the grace period has not left. Without a view, only the stored state is
  // known.
  const mayReturn = meeting ? attendee !== undefined && isBack(attendee, coming) : credential.attends
  if (states.includes('finished') && !mayReturn) return disconnects.finished
  if (joinWindowMs !== null && credential.startsInMs > joinWindowMs) return disconnects.notYet
  return null
}

/**
 * Why a screen may not use this key, or null if it may. A screen is not an attendee, so the late-join rule
 * and the join window do not apply: it may be reconnecting, or be set up early.
 */
export function screenRefusal(
  credential: Pick<Credential, 'id' | 'banned' | 'state'> | null,
  meeting: Meeting | null,
): DisconnectWord | null {
  if (!credential || credential.banned || meeting?.banned.has(credential.id)) return disconnects.notAllowed
  return [credential.state, meeting?.state].includes('closed') ? disconnects.finished : null
}

/** Somebody who may join, and their connection. */
export type Joining = JoiningConnection & { credential: Credential; remote: string }

/** After an adjournment a page is an arrival only if it is opened, and once the meeting is resumed. Any other client is one. */
export function notBackOnJoin(meeting: Meeting, { credential: { id }, entry }: Joining): NotBack | undefined {
  const before = meeting.attendees.get(id)
  // The time of an arrival is stored, and could date a ballot.
  if (before && hidesConnections(meeting)) return before.notBack
  if (entry === undefined || isOfOrganiser(id)) return undefined
  const wasNotBack = (before ?? meeting.departed.get(id))?.notBack !== undefined
  return isAdjourned(meeting) || (wasNotBack && entry === 'reconnected') ? 'awaited' : undefined
}

/** The change for these joins, which must be of distinct members. */
export function join(meeting: Meeting, joining: readonly Joining[]): Change {
  const lines: LineDraft[] = []
  const attend: number[] = []
  const people: Joined[] = []
  const afterBreak: Record<'notBack' | 'back', number[]> = { notBack: [], back: [] }
  for (const one of joining) {
    const { credential, subscriber, first, remote, entry, openedAt } = one
    const notBack = notBackOnJoin(meeting, one)
    const { id, name, color, admin, proxyName, key, allowRejoin } = credential
    const before = meeting.attendees.get(id)
    const known = before ? subscriberOf(before) : null
    // The same connection joins again when another node has taken over the meeting.
    const arrival: Joined['arrival'] = before
      ? known === subscriber || hidesConnections(meeting) || isBack(before, { subscriber, first })
        ? 'returned'
        : 'tookOver'
      : meeting.departed.has(id)
        ? 'rejoined'
        : 'joined'
    const previous = known === subscriber ? null : known
    const isOrganiser = credential.isOrganiser ?? before?.isOrganiser
    const ownMember = credential.ownMember ?? before?.ownMember
    people.push({
      id,
      name,
      color,
      admin,
      ...(isOrganiser && { isOrganiser }),
      ...(ownMember !== undefined && { ownMember }),
      proxyName,
      key,
      remote: before && hidesConnections(meeting) ? before.remote : remote,
      subscriber,
      previous,
      arrival,
      ...(entry && { entry }),
      ...(openedAt !== undefined && { openedAt }),
      ...(notBack && { notBack }),
    })
    if (arrival !== 'returned')
      lines.push(joinedLine(arrival === 'joined' ? 'joined' : 'rejoined', credential))
    // A returning member's attendance is already stored, unless the site has cleared their allowrejoin.
    const isStored = arrival === 'returned' && allowRejoin
    if (!isStored) attend.push(id)
    const former = (before ?? meeting.departed.get(id))?.notBack
    if (notBack && (!isStored || notBack !== former)) afterBreak.notBack.push(id)
    if (former && !notBack) afterBreak.back.push(id)
  }
  const hasNews = afterBreak.notBack.length + afterBreak.back.length > 0
  return change({ lines, attend, ...(hasNews && afterBreak) }, { type: 'joined', people })
}

/** A connection that has ended, and how. `stays` is set if a secret vote keeps its member, even without a grace time. */
export type Ended = { attendee: Attendee; how: 'left' | 'lost'; stays?: boolean }

/** The change for ended connections: each member departs, or their grace period starts. */
export function endConnections(ended: readonly Ended[], graceMs: number): Change {
  const leavesAtOnce = ({ how, stays }: Ended): boolean => how === 'left' || (graceMs === 0 && !stays)
  const away = ended.filter((one) => !leavesAtOnce(one)).map(({ attendee }) => attendee)
  const leaving = ended.filter(leavesAtOnce)
  const { write, facts } = depart(
    leaving.map(({ attendee, how }) => ({ attendee, told: null, lost: how === 'lost' })),
    leaving.map(({ attendee }) => leftLine(attendee)),
  )
  if (away.length === 0) return { write, facts }
  const people = away.map((attendee) => ({
    member: attendee.id,
    subscriber: subscriberOf(attendee),
    told: null,
  }))
  return { write, facts: [{ type: 'away', people, forMs: graceMs }, ...facts] }
}

/**
 * The fallback facts if the database refuses the write: departed members become away, with their departure
 * due at once.
 */
export function fallbackFacts(facts: readonly Fact[]): Fact[] {
  return facts.map((fact) =>
    fact.type === 'departed' ? { type: 'away', people: fact.people, forMs: 0 } : fact,
  )
}
