import { explainRefusal } from '../../db/failure.ts'
import { codeOf } from '../../db/pool.ts'
import type { RoomCodec } from '../../hub/nodes/contracts.ts'
import type { Millis } from '../../hub/telling.ts'
import type { MessageData } from '../model/lines.ts'
import type { Attendee, Crowd, Departed, Meeting, Person } from '../model/view.ts'
import { withAwaited } from '../commands/awaited.ts'
import { countAssembly, type PackedAssembly, packAssembly, unpackAssembly } from '../assembly/state.ts'
import type { Answer, Job, JoinJob } from '../commands/jobs.ts'
import type { Fact } from '../model/facts.ts'
import { saidIn } from '../model/uncoded.ts'
import type { PackedPoll } from '../model/poll.ts'
import { packPoll, unpackPoll } from '../voting/poll.ts'
import { rollState } from '../model/assembly.ts'
import { isSleeper } from '../voting/right.ts'

/** A database refusal on the meeting's owner node. The message is meant for members. */
export class RefusedElsewhere extends Error {}

/**
 * The client's text for a database refusal. Errors about the roll are shown verbatim, for the chair to pass
 * on.
 */
export const explain = (error: unknown): string =>
  error instanceof RefusedElsewhere || (error instanceof Error && codeOf(error) === rollState)
    ? error.message
    : explainRefusal(error)

/**
 * The part of a view that followers need, without the state used only for decisions. Times are relative to
 * now.
 */
type Packed = Pick<Meeting, 'id' | 'name' | 'state' | 'result' | 'lastLine'> & {
  attendees: (Omit<Attendee, 'presence'> & { subscriber: number | null; awayMs: number })[]
  kicked: Departed[]
  sleepers: PackedSleeper[]
  hiddenForMs?: number
  banned: number[]
  crowd: Omit<Crowd, 'speakers'> & { speakers: (readonly [number, { count: number; shownAt: number }])[] }
  poll: PackedPoll | null
  assembly?: PackedAssembly
}

type PackedSleeper = Person & { admin: boolean }

/** The sleepers for whom a poll or the floor can wait. Somebody who was erased is not on the roll. */
function packSleepers(meeting: Meeting): PackedSleeper[] {
  const { roll, mandates, parts } = meeting.assembly ?? {}
  const holders = new Set(Array.from(mandates?.values() ?? [], ({ holder }) => holder))
  const waiting = new Set(Array.from(parts?.floor.requests.values() ?? [], ({ user }) => user))
  const isAwaited = (id: number): boolean =>
    meeting.awaited.voters.has(id) || holders.has(id) || waiting.has(id)
  return Array.from(meeting.departed.values())
    .filter(({ id }) => isSleeper(meeting, id) && (!roll || roll.has(id) || isAwaited(id)))
    .map(({ id, name, color, admin }) => ({ id, name, color, admin }))
}

function pack(meeting: Meeting, now: Millis): Packed {
  const { id, name, state, result, lastLine, attendees, banned, crowd, poll, assembly } = meeting
  return {
    ...{ id, name, state, result, lastLine },
    attendees: Array.from(attendees.values(), ({ presence, ...person }) => ({
      ...person,
      subscriber: presence.type === 'here' ? presence.subscriber : null,
      awayMs: presence.type === 'away' ? presence.until - now : 0,
    })),
    kicked: Array.from(meeting.departed.values()).filter(({ wasKicked }) => wasKicked),
    sleepers: packSleepers(meeting),
    ...(meeting.hiddenUntil !== undefined && { hiddenForMs: meeting.hiddenUntil - now }),
    banned: Array.from(banned),
    crowd: { ...crowd, speakers: Array.from(crowd.speakers) },
    poll: poll && packPoll(poll, now),
    ...(assembly && { assembly: packAssembly(assembly, now) }),
  }
}

function unpack(
  { attendees, kicked, sleepers, hiddenForMs, banned, crowd, poll, assembly: packed, ...rest }: Packed,
  now: Millis,
): Meeting {
  const assembly = packed && unpackAssembly(packed, now)
  const view = withAwaited({
    ...rest,
    attendees: new Map(
      attendees.map(({ subscriber, awayMs, ...person }) => [
        person.id,
        {
          ...person,
          presence:
            subscriber === null ? { type: 'away', until: now + awayMs } : { type: 'here', subscriber },
        },
      ]),
    ),
    departed: new Map<number, Departed>([
      ...kicked.map((one) => [one.id, { ...one, lostAt: null }] as const),
      ...sleepers.map((one) => [one.id, { ...one, remote: '', lostAt: now, asleepSince: now }] as const),
    ]),
    ...(hiddenForMs !== undefined && { hiddenUntil: now + hiddenForMs }),
    banned: new Set(banned),
    crowd: { ...crowd, speakers: new Map(crowd.speakers) },
    poll: poll && unpackPoll(poll, assembly?.roll ?? null, now),
    ...(assembly && { assembly }),
    endedPolls: new Map(),
    done: new Map(),
    forwarded: new Map(),
    revision: 0,
    stateRevision: 0,
    banRevision: 0,
    followed: { fingerprint: '', revision: -1 },
  })
  countAssembly(view, now)
  return view
}

/** Nearly all forwarded jobs are lines. In this form they take half the bytes, and less time to encode and parse. */
type PackedLine = [subscriber: number, member: number, id: string | null, text: string]

type Said = Extract<Fact, { type: 'said' }>
type Coded = Pick<MessageData, 'code' | 'values'>
/** What the lines of one sender in one second have in common. */
type Header = Omit<MessageData, 'id' | 'message' | keyof Coded>
/**
 * The lines of a commit as columns, for the same reason. `headerOf` has an index of `headers` for each line.
 * `coded` has the system lines by their index.
 */
type PackedSaid = [
  time: string,
  headers: Header[],
  headerOf: number[],
  ids: number[],
  messages: string[],
  coded: Record<number, Coded>,
]

function packSaid({ time, lines }: Said): PackedSaid {
  const headers: Header[] = []
  const latest = new Map<number, number>()
  const headerOf = lines.map(({ time, date, from, fromname, color }) => {
    const at = latest.get(from)
    if (at !== undefined && headers[at]?.time === time && headers[at].date === date) return at
    latest.set(from, headers.length)
    return headers.push({ time, date, from, fromname, color }) - 1
  })
  const coded: Record<number, Coded> = {}
  lines.forEach(({ code, values }, n) => {
    if (code && values) coded[n] = { code, values }
  })
  return [time, headers, headerOf, lines.map(({ id }) => id), lines.map(({ message }) => message), coded]
}

function unpackSaid([time, headers, headerOf, ids, messages, coded]: PackedSaid): Said {
  const lines = headerOf.map((at, n): MessageData => {
    const { time, date, from, fromname, color } = headers[at] as Header
    const line = { id: ids[n] as number, time, date, from, fromname, color, message: messages[n] as string }
    // A node of a later release may send a code that this one lacks.
    return from === -1 ? { ...line, ...saidIn(line.message, coded[n]) } : line
  })
  return { type: 'said', lines, time }
}

/** Serializes a meeting's jobs, facts, answers and view for other nodes. */
export const meetingCodec: RoomCodec<Meeting, Job, Fact, Answer> = {
  isForOwner: ({ type }) => type === 'site',
  job: (job): Job | PackedLine =>
    job.type === 'command' && job.command.type === 'say' && !job.origin && !job.booth
      ? [job.subscriber, job.member, job.id, job.command.text]
      : job,
  jobFrom(packed) {
    if (!Array.isArray(packed)) return packed as Job
    const [subscriber, member, id, text] = packed as PackedLine
    return { type: 'command', subscriber, member, command: { type: 'say', text }, id }
  },
  withOrigin(job, origin) {
    if (job.type !== 'command' || job.origin) return job
    const { type, subscriber, member, command, id, booth } = job
    return booth === undefined ? { type, subscriber, member, command, id, origin } : { ...job, origin }
  },
  fact(fact): Fact | PackedSaid | null {
    if (fact.type === 'commandsDone' || fact.type === 'followed') return null
    return fact.type === 'said' ? packSaid(fact) : fact
  },
  factFrom: (packed) => (Array.isArray(packed) ? unpackSaid(packed as PackedSaid) : (packed as Fact)),
  jobOf: ({ job }) => job,
  answer(given) {
    const { job: _, ...answer } = given
    return answer
  },
  answerTo: (packed, job) => ({ ...(packed as Answer), job }) as Answer,
  view: pack,
  viewFrom: (packed, now) => unpack(packed as Packed, now),
  explain,
  refusal: (explained) => new RefusedElsewhere(explained),
}

/** The join job for an attendee who is connected here without the meeting's owner knowing. */
export function joinAgain(meeting: Meeting, attendee: Attendee, subscriber: number): JoinJob {
  const { id, name, color, admin, proxyName, key, remote } = attendee
  return {
    type: 'join',
    subscriber,
    first: 0,
    ...(attendee.isPage && { entry: 'reconnected' }),
    ...(attendee.openedAt !== undefined && { openedAt: attendee.openedAt }),
    remote,
    gone: false,
    credential: {
      ...{ id, name, color, admin, proxyName, key, meeting: meeting.id },
      ...(attendee.isOrganiser && { isOrganiser: true }),
      ...(attendee.ownMember !== undefined && { ownMember: attendee.ownMember }),
      ...{ allowRejoin: true, attends: true, banned: false, state: meeting.state, startsInMs: 0 },
    },
  }
}
