import type { Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import type { Attendee, Meeting } from '../../model/view.ts'
import { notPermitted, refuse } from '../../model/rejections.ts'
import type { MemberId } from '../../model/member.ts'
import { isInHall, type Request, type RequestKind, type WaitingRequest } from './data.ts'
import type { FloorFact, FloorWrite } from './facts.ts'
import { inOrder } from './order.ts'
import { type FloorRules, defaultFloor } from './rules.ts'
import { leftOf } from './state.ts'
import type { Floor, FloorCommand } from './types.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'

/** The part of a meeting that the floor needs. `item` is the current agenda item. */
export type InFloor = Pick<Meeting, 'attendees' | 'state'> & {
  floor: Floor
  rules?: FloorRules | undefined
  item: number | null
  debate?: number | undefined
  isAsleep?: (member: MemberId) => boolean
}

/** A command's effect: record lines, a write and facts. */
export type Done = { lines: SystemLine[]; write: FloorWrite; facts: FloorFact[] }

const done = (write: FloorWrite, facts: FloorFact[], lines: SystemLine[] = []): Done => ({
  lines,
  write,
  facts,
})
/** The result of a command that changes nothing. */
const nothing = done({}, [])

const notOpen = refuse('notOpen')
const noMember = refuse('noMember')
const nobodySpeaks = refuse('nobodySpeaks')

const withoutDebate = ({ number, user, name, kind, note }: WaitingRequest): Request => ({
  number,
  user,
  name,
  kind,
  note,
})

/** The requests of waiting attendees, in speaking order. Losing the connection does not lose the place. */
export function waitingIn(meeting: InFloor, { withSleepers = false } = {}): Request[] {
  const { attendees, floor, rules = defaultFloor, item, isAsleep } = meeting
  const here = Array.from(floor.requests.values()).filter(
    ({ user }) => isInHall(user) || attendees.has(user) || (withSleepers && isAsleep?.(user)),
  )
  return inOrder(here, rules.quietFirst ? floor.turns.get(item) : undefined).map(withoutDebate)
}

/** The numbers of the requests that were made at another item. A point of order belongs to none. */
export const earlierRequests = ({ floor, debate }: InFloor): number[] =>
  Array.from(floor.requests.values())
    .filter((one) => one.kind !== 'order' && one.debate !== debate)
    .map(({ number }) => number)

/** Decides one of these commands. The permission of `by` has already been checked. */
export function decideFloor(
  meeting: InFloor,
  by: Attendee,
  command: FloorCommand,
  now: Millis,
): Done | Rejection {
  const { state, floor } = meeting
  if (state !== 'open') return notOpen
  switch (command.type) {
    case 'raise':
      return raise(meeting, by, command)
    case 'lower':
      return lower(floor, by, command)
    case 'lowerEarlier':
      return by.admin ? withdraw(earlierRequests(meeting), by) : notPermitted
    case 'call':
      return call(meeting, by, command.user)
    case 'enqueue': {
      const { user, kind } = command
      const attendee = meeting.attendees.get(user)
      if (!attendee) return noMember
      return requestOf(floor, user, kind) ? nothing : enlist(meeting, attendee, kind, '')
    }
    case 'enqueueGuest': {
      const { name, kind } = command
      const id = floor.guests.get(name) ?? -(floor.last + 1)
      return requestOf(floor, id, kind) ? nothing : enlist(meeting, { id, name }, kind, '')
    }
    case 'pause':
      return pause(floor, command.isPaused, now)
    case 'endSpeech': {
      if (!floor.speech) return nobodySpeaks
      const { number, user } = floor.speech.request
      if (!by.admin && user !== by.id) return notPermitted
      return done({ ended: { requests: [number], by: by.id } }, [{ type: 'speechEnded' }])
    }
    case 'setList': {
      const { isOpen } = command
      return isOpen === floor.isOpen ? nothing : done({ isOpen }, [{ type: 'listSet', isOpen }])
    }
    case 'setTime': {
      const { seconds } = command
      const line = seconds === 0 ? systemLine('timeUnlimited') : systemLine('timeSet', { seconds })
      return seconds === floor.seconds ? nothing : done({ seconds }, [{ type: 'timeSet', seconds }], [line])
    }
    case 'askHands': {
      const { question } = command
      if (!by.admin) return notPermitted
      if (question === null && !floor.hands) return nothing
      return done({ question }, [{ type: 'handsAsked', question }])
    }
    case 'showHand': {
      if (!floor.hands) return refuse('noHands')
      if (by.isOrganiser) return notPermitted
      const hand = { user: by.id, isYes: command.isYes }
      if (floor.hands.shown.get(by.id) === hand.isYes) return nothing
      return done({ hand }, [{ type: 'handShown', ...hand }])
    }
  }
}

/** A member's request of this kind, whether they are waiting or speaking. */
function requestOf({ requests, speech }: Floor, user: MemberId, kind: RequestKind): Request | undefined {
  const isThat = (one: Request): boolean => one.user === user && one.kind === kind
  return speech && isThat(speech.request) ? speech.request : Array.from(requests.values()).find(isThat)
}

type Named = Pick<Attendee, 'id' | 'name'>

const requestFor = ({ last }: Floor, { id, name }: Named, kind: RequestKind, note: string): Request => ({
  number: last + 1,
  user: id,
  name,
  kind,
  note,
})

/** Adds the attendee to the speakers' list. */
function enlist({ floor, debate }: InFloor, attendee: Named, kind: RequestKind, note: string): Done {
  const request = { ...requestFor(floor, attendee, kind, note), ...(debate !== undefined && { debate }) }
  const { name } = attendee
  const order = note ? systemLine('pointOfOrderOn', { name, note }) : systemLine('pointOfOrder', { name })
  return done({ requests: [request] }, [{ type: 'requested', request }], kind === 'order' ? [order] : [])
}

function raise(
  meeting: InFloor,
  by: Attendee,
  { kind, note }: { kind: RequestKind; note: string },
): Done | Rejection {
  const { floor } = meeting
  if (requestOf(floor, by.id, kind)) return refuse('askedAlready')
  if (!floor.isOpen && kind !== 'order') return refuse('listClosed')
  // Otherwise a reply would be a way to jump the queue.
  if (kind === 'reply' && !floor.speech) return nobodySpeaks
  return enlist(meeting, by, kind, note)
}

function lower(
  floor: Floor,
  by: Attendee,
  { user, kind }: { user: MemberId | null; kind: RequestKind | null },
): Done | Rejection {
  const whose = user ?? by.id
  if (whose !== by.id && !by.admin) return notPermitted
  const requests = Array.from(floor.requests.values())
    .filter((one) => one.user === whose && (kind === null || one.kind === kind))
    .map(({ number }) => number)
  return withdraw(requests, by)
}

function withdraw(requests: number[], by: Attendee): Done {
  if (requests.length === 0) return nothing
  return done({ ended: { requests, by: by.id } }, [{ type: 'withdrawn', requests }])
}

/** The chair's time is that of a speech. Any other request keeps its own, unless that is longer. */
function secondsFor(
  { floor: { seconds }, rules = defaultFloor }: InFloor,
  kind: RequestKind,
): number | undefined {
  const own = rules.seconds[kind]
  if (seconds === undefined) return own
  if (kind === 'speak') return seconds || undefined
  return seconds === 0 ? own : Math.min(own ?? seconds, seconds)
}

/** Gives somebody the floor, whether they asked for it or not, replacing the current speaker. */
function call(meeting: InFloor, by: Attendee, user: MemberId | null): Done | Rejection {
  const { floor, item } = meeting
  const request = user === null ? waitingIn(meeting)[0] : requestToCall(meeting, user)
  if (!request) return user === null ? refuse('listEmpty') : noMember
  const limit = secondsFor(meeting, request.kind)
  const called = { request, item, leftMs: limit === undefined ? null : limit * 1000 }
  const before = floor.speech?.request.number
  return done(
    {
      called,
      ...(before !== undefined && { ended: { requests: [before], by: by.id } }),
    },
    [{ type: 'called', ...called }],
    [systemLine('floorGiven', { name: request.name })],
  )
}

/** Returns a member's first waiting request, or a new request to speak for an attendee. */
function requestToCall(meeting: InFloor, user: MemberId): Request | undefined {
  const attendee = meeting.attendees.get(user)
  return (
    waitingIn(meeting, { withSleepers: true }).find((one) => one.user === user) ??
    (attendee && requestFor(meeting.floor, attendee, 'speak', ''))
  )
}

function pause({ speech }: Floor, isPaused: boolean, now: Millis): Done | Rejection {
  if (!speech) return nobodySpeaks
  const leftMs = leftOf(speech.time, now)
  if (leftMs === null) return refuse('noTimeLimit')
  if ((speech.time.type === 'paused') === isPaused) return nothing
  const time = { request: speech.request.number, leftMs, isPaused }
  return done({ time }, [{ type: 'timed', leftMs, isPaused }])
}
