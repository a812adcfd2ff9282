import type { MessageData } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { ReplicaRules } from '../../hub/replica.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Recent } from '../../hub/tail.ts'
import { type DisconnectWord, disconnects, kickedForGood } from '../model/disconnects.ts'
import { paceForAll, paceForFew } from '../model/pace.ts'
import type { Poll } from '../model/poll.ts'
import { type Reading, shortestWith } from '../model/reading.ts'
import type { Audience, Member, Telling } from '../model/telling.ts'
import { type Meeting, type Person, subscriberOf } from '../model/view.ts'
import {
  addUserFrame,
  type BothFormats,
  encodeLine,
  hereFrame,
  linesIn,
  meetingData,
  meetingFrame,
  messageFrame,
  messagesFrame,
  noPollFrame,
  pollEndFrame,
  pollFrame,
  removeUserFrame,
  statusFrame,
  stockLine,
  usersFrame,
  welcomeFrame,
} from './protocol.ts'
import {
  greeterInAssembly,
  greetScreenInAssembly,
  pictureOfAssembly,
  tellAssembly,
} from './announce-assembly.ts'
import { type Server, wallFrom } from './server.ts'
import { isShown, linesFor, marked, readingOf, shownIn } from './crowd.ts'
import type { Fact } from '../model/facts.ts'
import { apply } from './view.ts'

const audiences = {
  admin: {
    reads: ['attendees', 'admins', 'readers', 'fullReaders', 'readingAdmins'],
    lags: ['attendees', 'admins'],
  },
  member: {
    reads: ['attendees', 'others', 'readers', 'fullReaders'],
    lags: ['attendees', 'others'],
  },
  brief: { reads: ['attendees', 'others', 'readers'], lags: ['attendees', 'others'] },
} as const satisfies Record<string, Record<string, readonly Audience[]>>
/** Who gets a line in a crowd, by the shortest reading that has it. */
const readersOf = { all: 'readingAdmins', common: 'fullReaders', brief: 'readers' } as const
/** Screens get tallies as members do, but no lines and no names. */
const screenAudiences = ['screens'] as const satisfies readonly Audience[]
const boothAudiences = [...screenAudiences, 'booth'] as const satisfies readonly Audience[]

/**
 * If this many people, and a tenth of all attendees, join or leave together, one `users` frame announces it.
 * Fewer are announced one by one, because the list of a large meeting is long.
 */
const manyPeople = 3

const all = (stock: Buffer | null, v1: Buffer | null = stock): Telling => ({
  type: 'all',
  to: 'everyone',
  stock,
  v1,
})

type ToAll = Telling & { type: 'all' }

const telling =
  (to: Audience) =>
  ({ stock, v1 }: BothFormats): ToAll => ({ type: 'all', to, stock, v1 })

/** All attendees, in order of arrival. */
const allUsers = ({ attendees }: Meeting): BothFormats => usersFrame(Array.from(attendees.values()))

/** Sends the attendee list. In a crowd, non-admins get only the people shown to everybody. */
const tellUsers = (meeting: Meeting): ToAll[] =>
  meeting.crowd.isOne
    ? [telling('admins')(allUsers(meeting)), telling('others')(usersFrame(shownIn(meeting)))]
    : [telling('attendees')(allUsers(meeting))]

/** Sends the number of attendees to clients without the full list. */
const tellHowMany = (meeting: Meeting): Telling[] => [
  { type: 'all', to: 'screens', stock: null, v1: hereFrame(meeting), newestOf: 'here' },
  ...(meeting.crowd.isOne ? [{ type: 'sums', of: 'crowd', soon: true } as const] : []),
]

const tellCrowdsSize = (meeting: Meeting): Telling[] => [
  { type: 'all', to: 'others', stock: null, v1: hereFrame(meeting) },
]

/**
 * Announces arrivals or departures: one `frameOf` each, or the whole `users` list if they are many for the meeting's
 * size. In a crowd, non-admins are told only about the people shown to them.
 */
function tellPresence<One extends Person & { admin: boolean }>(
  meeting: Meeting,
  changed: readonly One[],
  frameOf: (one: One) => BothFormats,
  users = (): BothFormats => allUsers(meeting),
): Telling[] {
  if (changed.length === 0) return []
  const isMany = changed.length >= Math.max(manyPeople, meeting.attendees.size / 10)
  const { isOne } = meeting.crowd
  const seen = isOne ? changed.filter((one) => isShown(meeting, one)) : []
  return [
    ...(isMany ? [users()] : changed.map(frameOf)).map(telling(isOne ? 'admins' : 'attendees')),
    ...seen.map(frameOf).map(telling('others')),
    ...tellHowMany(meeting),
  ]
}

/** The rules of a meeting's listening half: how facts change the view, and what clients are sent. */
export function announcer(server: Server): ReplicaRules<Meeting, Fact, Audience, DisconnectWord, Member> {
  return {
    apply,
    audiences({ attendees }, { member, isScreen, booth, wantsBrief, behind }) {
      if (isScreen) return booth === undefined ? screenAudiences : boothAudiences
      const role = wantsBrief ? 'brief' : 'member'
      return audiences[attendees.get(member)?.admin ? 'admin' : role][behind === null ? 'reads' : 'lags']
    },
    readsRecord: ({ isScreen }) => !isScreen,
    changesAudience: ({ type }) => changesAudience.has(type),
    tell: (meeting, fact, now) => [
      ...tell(server, meeting, fact, now),
      ...tellAssembly(meeting, fact, wallFrom(server, now)),
    ],
    sums: [
      {
        of: 'poll',
        everyMs: paceForFew,
        tell: ({ poll }, now) =>
          poll
            ? [tellPoll(server, poll, 'admins', now), tellPoll(server, poll, 'screens', now)]
            : [all(noPollFrame)],
      },
      {
        of: 'poll',
        everyMs: paceForAll,
        tell: ({ poll }, now) => (poll ? [tellPoll(server, poll, 'others', now)] : []),
      },
      { of: 'crowd', everyMs: paceForAll, tell: tellCrowdsSize },
    ],
    newest: ({ lastLine }) => lastLine.id,
    dismissal({ attendees, banned, departed }, { member, isScreen }) {
      if (attendees.has(member)) return undefined
      if (banned.has(member)) return kickedForGood
      if (isScreen) return undefined
      return departed.get(member)?.wasKicked ? disconnects.kicked : null
    },
    gone: disconnects.deleted,
    looksSame: (before, meeting) => pictureOf(before).equals(pictureOf(meeting)),
    reloaded: (before, meeting, now) => [
      ...tellUsers(meeting),
      ...tellHowMany(meeting),
      all(statusFrame(meeting)),
      tellMeeting(meeting),
      ...(meeting.result && meeting.result.id !== before.result?.id
        ? [all(null, pollEndFrame(meeting.result))]
        : []),
      all(noPollFrame),
      ...(meeting.poll ? [{ type: 'sums', of: 'poll', soon: false } as const] : []),
      ...tellAssembly(meeting, null, wallFrom(server, now)),
    ],
  }
}

/** What to send for a fact that has already been applied to `meeting`. */
function tell(server: Server, meeting: Meeting, fact: Fact, now: Millis): Telling[] {
  switch (fact.type) {
    case 'joined':
      return tellJoined(server, meeting, fact.people, now)
    case 'away':
      return ends(fact.people)
    case 'departed': {
      const gone = fact.people.flatMap(({ member }) => meeting.departed.get(member) ?? [])
      return [
        ...ends(fact.people),
        // A departing admin changes the list of admins.
        ...(gone.some(({ admin }) => admin) ? [tellMeeting(meeting)] : []),
        ...tellPresence(meeting, gone, removeUserFrame),
      ]
    }
    case 'stateChanged':
      return [tellMeeting(meeting), all(statusFrame(meeting))]
    case 'renamed':
      return [tellMeeting(meeting)]
    case 'attendeesChanged':
      return tellChanged(server, meeting, fact.people, now)
    case 'pollEnded':
      return [
        ...(meeting.result ? [all(null, pollEndFrame(meeting.result))] : []),
        { type: 'sums', of: 'poll', soon: false },
      ]
    case 'pollOpened':
      return [{ type: 'sums', of: 'poll', soon: false }]
    case 'voted':
      return [{ type: 'sums', of: 'poll', soon: true }]
    case 'gone':
      return meeting.poll ? [{ type: 'sums', of: 'poll', soon: true }] : []
    case 'said':
      return tellLines(meeting, fact.lines)
    case 'vanished':
      return [{ type: 'gone' }]
    case 'banned':
    case 'unbanned':
    case 'commandsDone':
    case 'followed':
    case 'assembly':
    case 'part':
      return []
  }
}

function tellLines({ crowd, attendees }: Meeting, lines: readonly MessageData[]): Telling[] {
  const tellings: Telling[] = []
  for (const data of lines) {
    const shortest = shortestWith(data.code)
    const line = encodeLine(data)
    const frame = messageFrame(line)
    const speaker =
      crowd.isOne && crowd.speakers.get(data.from)?.shownAt === data.id ? attendees.get(data.from) : undefined
    // The speaker is now shown to everybody. Remove first: some clients may already list them.
    if (speaker && !speaker.admin)
      tellings.push(...[removeUserFrame(speaker), addUserFrame(speaker)].map(telling('others')))
    tellings.push({
      type: 'line',
      to: crowd.isOne ? readersOf[shortest] : 'readers',
      id: data.id,
      item: marked(line, shortest),
      stock: data.code ? messageFrame(stockLine(line)) : frame,
      v1: frame,
    })
  }
  return tellings
}

type PeopleOf<Type extends Fact['type']> = Extract<Fact, { type: Type; people: unknown }>['people']

const tellMeeting = (meeting: Meeting): Telling => all(null, meetingFrame(meeting))

function tellJoined(server: Server, meeting: Meeting, people: PeopleOf<'joined'>, now: Millis): Telling[] {
  // The longest frame of all, so it is built once for newcomers and existing attendees.
  let list: BothFormats | undefined
  const users = (): BothFormats => (list ??= allUsers(meeting))
  const greetInAssembly = greeterInAssembly(meeting, wallFrom(server, now))
  const greet = greeter(server, meeting, usersFor(meeting, users), greetInAssembly, now)
  const againFor = (member: MemberId) => (): Buffer => {
    const { before, after } = greetInAssembly(member, 'v1')
    return Buffer.concat([...before, ...after])
  }
  const appeared = people.filter(({ arrival }) => arrival === 'joined' || arrival === 'rejoined')
  const { crowd, attendees } = meeting
  const isNewCrowd = attendees.size > crowd.limit && attendees.size - appeared.length <= crowd.limit
  return [
    ...people.flatMap(({ previous }): Telling[] =>
      previous === null ? [] : [{ type: 'end', subscriber: previous, word: disconnects.takenOver }],
    ),
    ...tellPresence(meeting, appeared, addUserFrame, users),
    // The meeting has become a crowd: non-admins get the shortened list.
    ...(isNewCrowd ? [telling('others')(usersFrame(shownIn(meeting)))] : []),
    ...(people.some(({ admin }) => admin) ? [tellMeeting(meeting)] : []),
    ...people.map(({ id, subscriber, arrival }): Telling => ({
      type: 'join',
      subscriber,
      arrival,
      greet,
      ...(meeting.assembly && { again: againFor(id) }),
    })),
  ]
}

function tellChanged(
  server: Server,
  meeting: Meeting,
  people: PeopleOf<'attendeesChanged'>,
  now: Millis,
): Telling[] {
  const { poll, attendees } = meeting
  const moved = people.flatMap(({ member, admin }): Telling[] => {
    const attendee = attendees.get(member)
    const subscriber = attendee ? subscriberOf(attendee) : null
    if (subscriber === null) return []
    const frames = poll && framesOf(server, poll, admin ? 'admins' : 'members', now)
    return [
      { type: 'audience', subscriber },
      ...(frames ? [{ type: 'one', subscriber, ...frames } as const] : []),
    ]
  })
  const isRenamed = people.some((one) => one.isRenamed)
  // Only the v1 format names proxies.
  const isAnotherProxy = people.some(({ proxyName }) => proxyName !== null)
  // In a crowd, roles decide both who sees the full list and who is shown.
  const { isOne } = meeting.crowd
  const users = isRenamed || isAnotherProxy || isOne ? tellUsers(meeting) : []
  return [
    tellMeeting(meeting),
    ...moved,
    ...users.map((told) => (isRenamed || isOne ? told : { ...told, stock: null })),
    ...(isOne ? tellCrowdsSize(meeting) : []),
  ]
}

const tellPoll = (server: Server, poll: Poll, to: Audience, now: Millis): Telling =>
  telling(to)(framesOf(server, poll, to === 'admins' ? to : 'members', now))

function framesOf(server: Server, poll: Poll, audience: 'admins' | 'members', now: Millis) {
  const wallAt = wallFrom(server, now)
  const times = { closesAt: wallAt(poll.endsAt), now: wallAt(now) }
  return { stock: pollFrame(poll, audience), v1: pollFrame(poll, audience, times) }
}

/** The attendee list for a newcomer. In a crowd a non-admin gets the people shown to everybody, and themselves. */
function usersFor(
  meeting: Meeting,
  all: () => BothFormats,
): (member: MemberId, admin: boolean) => BothFormats {
  if (!meeting.crowd.isOne) return all
  const shown = shownIn(meeting)
  const frame = usersFrame(shown)
  return (member, admin) => {
    if (admin) return all()
    const one = meeting.attendees.get(member)
    return !one || shown.includes(one) ? frame : usersFrame([...shown, one])
  }
}

/** Builds the greetings for one fact's newcomers; those of the same kind share the bytes. */
function greeter(
  server: Server,
  meeting: Meeting,
  usersFor: (member: MemberId, admin: boolean) => BothFormats,
  greetInAssembly: ReturnType<typeof greeterInAssembly>,
  now: Millis,
) {
  const data = meetingData(meeting)
  const rests = new Map<string, { rest: Buffer[]; isBehind: boolean }>()
  const restOf = (
    { first, format }: Member,
    admin: boolean,
    reading: Reading,
    tail: Recent<string>,
  ): { rest: Buffer[]; isBehind: boolean } => {
    const { poll } = meeting
    const frames = [statusFrame(meeting), noPollFrame]
    if (poll) frames.push(framesOf(server, poll, admin ? 'admins' : 'members', now)[format])
    const rest: Buffer[] = [Buffer.concat(frames)]
    const isBehind = !tail.covers(first)
    if (!isBehind) rest.push(messagesFrame(linesIn(format, linesFor(reading, tail.since(first))).join(',')))
    return { rest, isBehind }
  }
  return (one: Member, tail: Recent<string>) => {
    const { member, first, format } = one
    const admin = meeting.attendees.get(member)?.admin === true
    const reading = readingOf(meeting, one)
    const kind = `${first} ${admin} ${reading} ${format}`
    const known = rests.get(kind) ?? restOf(one, admin, reading, tail)
    rests.set(kind, known)
    const hello = { ...server, now: server.wallClock() }
    const welcome = format === 'v1' ? [welcomeFrame(meeting, member, hello, data)] : []
    const howMany = format === 'v1' && meeting.crowd.isOne && !admin ? [hereFrame(meeting)] : []
    const { before, after } = greetInAssembly(member, format, one.wantsChanges)
    return {
      frames: [...welcome, usersFor(member, admin)[format], ...howMany, ...before, ...known.rest, ...after],
      behind: known.isBehind ? Math.min(first, meeting.lastLine.id) : null,
    }
  }
}

/** The initial frames for a screen. */
export function greetScreen(
  server: Server,
  meeting: Meeting,
  format: Member['format'],
  now: Millis,
  wantsChanges?: boolean,
): Buffer[] {
  const { poll } = meeting
  const hello = { ...server, now: server.wallClock() }
  return [
    ...(format === 'v1'
      ? [
          welcomeFrame(meeting, null, hello, meetingData(meeting)),
          hereFrame(meeting),
          ...greetScreenInAssembly(meeting, wallFrom(server, now), wantsChanges),
        ]
      : []),
    statusFrame(meeting),
    noPollFrame,
    ...(poll ? [framesOf(server, poll, 'members', now)[format]] : []),
    // This frame marks the end of the greeting.
    messagesFrame(''),
  ]
}

const changesAudience = new Set<Fact['type']>(['joined', 'away', 'departed', 'attendeesChanged', 'vanished'])

const ends = (people: readonly { subscriber: number | null; told: DisconnectWord | null }[]): Telling[] =>
  people.flatMap(({ subscriber, told }) =>
    subscriber === null ? [] : [{ type: 'end', subscriber, word: told }],
  )

/** A snapshot of what clients see of a meeting apart from its lines, for comparing views. */
function pictureOf(meeting: Meeting): Buffer {
  const admins = Array.from(meeting.attendees.values(), ({ admin }) => Number(admin))
  return Buffer.concat([
    allUsers(meeting).v1,
    statusFrame(meeting),
    pollFrame(meeting.poll, 'admins'),
    Buffer.from(admins),
    pictureOfAssembly(meeting),
  ])
}
