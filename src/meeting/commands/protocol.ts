import * as v from 'valibot'
import type { MessageData } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { textFrame, textFrames } from '../../edge/sockets/frame.ts'
import { parseObject, readFields } from '../../hub/json.ts'
import { burst } from '../../hub/rate.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { type Sleep, SleepFields } from '../assembly/asleep.ts'
import { disconnectCodeOf, type DisconnectText } from '../model/disconnects.ts'
import type {
  Choice,
  AssemblyData,
  MandatesData,
  CountersignData,
  PaperData,
  VotesData,
} from '../assembly/data.ts'
import { ofPoll, parseDraft, parseV1, parseVoteFor } from '../assembly/protocol.ts'
import { questionData, shownTally } from '../assembly/frames.ts'
import { whereToVote } from '../parts/ballot/state.ts'
import { MarksField } from '../voting/marks-field.ts'
import { atMost, idField, textField } from '../model/fields.ts'
import type { Poll, PollResult } from '../model/poll.ts'
import { type Meeting, type Person, rememberedMs } from '../model/view.ts'
import { maxAnswer, maxAnswers, maxMinutes, maxQuestion, PollFields } from '../voting/poll-fields.ts'
import type { Command, V1Command } from './commands.ts'
import { isReserved } from '../model/marks.ts'
import { fault, invalid, missing, refuse } from '../model/rejections.ts'
import { ActingFields } from '../parts/booth/protocol.ts'
import { DoorFields } from '../parts/hall/protocol.ts'
import { shownResult, ballotsIn } from '../voting/poll.ts'

/** The subprotocol of the v1 format (docs/clients/plenum-v1.md, plenum.v1). */
export const subprotocol = 'plenum.v1'

const maxMessage = 10_000

export const Message = v.object({
  message: v.pipe(
    textField(missing('message')),
    v.trim(),
    atMost(maxMessage, fault('messageTooLong', { max: maxMessage })),
    v.check((text) => !isReserved(text), fault('reserved')),
  ),
})

const Vote = v.object({
  question: v.string(missing('question')),
  // A non-number becomes null: it is reported as an invalid vote only after poll and question are checked.
  vote: v.fallback(v.nullable(v.pipe(v.number(), v.safeInteger())), null),
})

/** A vote in the v1 format, which can mark several names in an election. */
export const V1Vote = v.object({
  ...Vote.entries,
  vote: v.fallback(v.nullable(v.union([v.pipe(v.number(), v.safeInteger()), MarksField])), null),
})

export const VoteInPoll = v.object({
  poll: v.optional(v.nullable(v.number(invalid('poll'))), null),
})

export const CommandId = v.object({
  id: v.optional(v.nullable(v.pipe(v.string(invalid('id')), v.regex(/^[\w-]{1,64}$/, invalid('id')))), null),
})

export const KickFields = v.pipe(
  v.object({
    user: idField(missing('user')),
    canrejoin: v.boolean(missing('canrejoin')),
  }),
  v.transform(({ user, canrejoin }) => ({ member: user, canRejoin: canrejoin })),
)

export const PresentFields = v.object({
  search: v.optional(
    v.pipe(textField(invalid('search')), atMost(100, fault('searchTooLong', { max: 100 }))),
    '',
  ),
  skip: v.optional(v.pipe(idField(invalid('skip')), v.minValue(0, invalid('skip'))), 0),
})

export const EarlierFields = v.object({
  before: v.pipe(idField(missing('before')), v.minValue(1, missing('before'))),
})

/**
 * A read-only query, answered to its sender only: for the lines before the one with id `before`; for absent key holders;
 * for attendees with `search` in their name, skipping the first `skip`; for the members whom an assembly's chair can name;
 * for those whose votes a question lacks; or for those whose pages are asleep.
 */
export type Question =
  | { type: 'askEarlier'; before: number }
  | { type: 'askAbsent' }
  | { type: 'askPresent'; search: string; skip: number }
  | { type: 'askMembers'; search: string }
  | { type: 'askHolders'; search: string }
  | { type: 'askNominees'; search: string }
  | { type: 'askMissing' }
  | { type: 'askAsleep' }
  | { type: 'askDoor'; search: string; key?: string; online?: boolean }

const searches = { members: 'askMembers', holders: 'askHolders', nominees: 'askNominees' } as const

export const isQuestion = (command: { type: string }): command is Question =>
  command.type === 'askEarlier' ||
  command.type === 'askAbsent' ||
  command.type === 'askPresent' ||
  command.type === 'askMembers' ||
  command.type === 'askHolders' ||
  command.type === 'askNominees' ||
  command.type === 'askDoor' ||
  command.type === 'askAsleep' ||
  command.type === 'askMissing'

/** A parsed frame: a command, a rejection, or null to ignore it. `id` is the client's id for the answer. */
export type Request = {
  id: string | null
  command: Command | V1Command | Question | Sleep | Rejection | null
  /** The member for whom a booth gives the command. */
  as?: MemberId
}

/**
 * Parses one text frame from a member (docs/clients/protocol.md, What the client may say). An invalid admin command
 * carries its rejection inside, so that permission is checked first. `isV1`: whether the client speaks
 * `plenum.v1`.
 */
export function parseRequest(text: string, isV1: boolean, isBooth = false, implied?: object): Request {
  const sent = parseObject(text)
  if (isRejection(sent)) return { id: null, command: sent }
  const json = implied ? { ...sent, ...implied } : sent
  if (!isV1) return { id: null, command: parseCommand(json, false) }
  const parsed = readFields(CommandId, json)
  if (isRejection(parsed)) return { id: null, command: parsed }
  const command = parseCommand(json, true)
  const { advanceKnown } = json
  const isStated = command !== null && typeof advanceKnown === 'boolean'
  const request = { id: parsed.id, command: isStated ? { ...command, advanceKnown } : command }
  if (!isBooth || request.command === null || json['type'] === 'sleep') return request
  const acting = readFields(ActingFields, json)
  return { ...request, ...(isRejection(acting) ? { command: acting } : acting) }
}

const unknown = refuse('unknownCommand')

function parseCommand(
  json: Readonly<Record<string, unknown>>,
  isV1: boolean,
): Command | V1Command | Question | Sleep | Rejection | null {
  const { type } = json
  if (typeof type !== 'string') return refuse('missing', { field: 'type' })
  switch (type) {
    case 'message': {
      const parsed = readFields(Message, json)
      if (isRejection(parsed)) return parsed
      return parsed.message === '' ? null : { type: 'say', text: parsed.message }
    }
    case 'vote': {
      const parsed = readFields(isV1 ? V1Vote : Vote, json)
      if (isRejection(parsed)) return parsed
      const named = isV1 ? readFields(VoteInPoll, json) : { poll: null }
      if (isRejection(named)) return named
      const whose = isV1 ? parseVoteFor(json) : {}
      if (isRejection(whose)) return whose
      return { type: 'vote', question: parsed.question, poll: named.poll, answer: parsed.vote, ...whose }
    }
    case 'open':
      return { type: 'open', ...(isV1 && json['isTypedUp'] === true && { isTypedUp: true }) }
    case 'finish':
      return { type: 'finish' }
    case 'newpoll':
      return { type: 'newPoll', draft: isV1 ? parseDraft(json) : readFields(PollFields, json) }
    case 'abortpoll':
      return isV1 ? ofPoll(json, { type: 'abortPoll' } as const) : { type: 'abortPoll' }
    case 'kick':
      return { type: 'kick', target: readFields(KickFields, json) }
    case 'earlier': {
      const parsed = isV1 ? readFields(EarlierFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: 'askEarlier', ...parsed }
    }
    case 'absent':
      return isV1 ? { type: 'askAbsent' } : unknown
    case 'missing':
      return isV1 ? { type: 'askMissing' } : unknown
    case 'asleep':
      return isV1 ? { type: 'askAsleep' } : unknown
    case 'sleep': {
      const parsed = isV1 ? readFields(SleepFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: 'sleep', ...parsed }
    }
    case 'present': {
      const parsed = isV1 ? readFields(PresentFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: 'askPresent', ...parsed }
    }
    case 'door': {
      const parsed = isV1 ? readFields(DoorFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: 'askDoor', ...parsed }
    }
    case 'holders':
    case 'nominees':
    case 'members': {
      const parsed = isV1 ? readFields(PresentFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: searches[type], search: parsed.search }
    }
    default:
      return (isV1 ? parseV1(type, json) : null) ?? unknown
  }
}

/** Encodes one event for clients. */
export const eventFrame = (type: string, data: unknown): Buffer => textFrame(JSON.stringify({ type, data }))
const person = ({ id, name, color }: Person): Person => ({ name, color, id })

/** An attendee, with the name of their proxy if they have one. */
type Represented = Person & { proxyName: string | null }

/** For `plenum.v1`: `proxy` names the member's representative, and is left out if they attend in person. */
const represented = (one: Represented): Person & { proxy?: string } =>
  one.proxyName === null ? person(one) : { ...person(one), proxy: one.proxyName }

/** A frame in both formats; they share one buffer if nobody is represented. */
export type BothFormats = Readonly<{ stock: Buffer; v1: Buffer }>

export function addUserFrame(one: Represented): BothFormats {
  const stock = eventFrame('adduser', person(one))
  return { stock, v1: one.proxyName === null ? stock : eventFrame('adduser', represented(one)) }
}
export function removeUserFrame(one: Person): BothFormats {
  const both = eventFrame('removeuser', person(one))
  return { stock: both, v1: both }
}
/** `id` is the id of the rejected command. */
export function errorFrame(
  { text, again, code, values = {} }: Rejection,
  id: string | null,
  isV1 = false,
): Buffer {
  const ofCommand = id !== null && { id, ...(again && { again }) }
  return textFrame(
    JSON.stringify({ type: 'error', msg: text, ...ofCommand, ...(isV1 && code && { code, values }) }),
  )
}
/** `now` is wall-clock time in milliseconds. */
export const ackFrame = (id: string, now: number): Buffer => eventFrame('ack', { id, now })

/** Encodes a record line for `plenum.v1`, as the data of a `message` or as one element of `messages`. */
export const encodeLine = (line: MessageData): string => JSON.stringify(line)

/** Takes code and values off an encoded line. They are its last fields, and in a text each quote is escaped. */
export function stockLine(line: string): string {
  const at = line.indexOf(',"code":"')
  return at === -1 ? line : `${line.slice(0, at)}}`
}

export const linesIn = (format: 'stock' | 'v1', lines: readonly string[]): readonly string[] =>
  format === 'v1' ? lines : lines.map(stockLine)

const messageText = (line: string): string => `{"type":"message","data":${line}}`
export const messageFrame = (line: string): Buffer => textFrame(messageText(line))

let framed: { lines: readonly string[]; frames: Buffer[] } = { lines: [], frames: [] }

/** A `message` frame for each line. The last result is kept: hundreds who joined together lack the same lines. */
export function messageFrames(lines: readonly string[]): readonly Buffer[] {
  if (lines.length === 0) return []
  if (lines.length !== framed.lines.length || lines.some((line, at) => line !== framed.lines[at]))
    framed = { lines, frames: [textFrames(lines.map(messageText))] }
  return framed.frames
}

/** `lines` are encoded and comma-separated. */
export const messagesFrame = (lines: string): Buffer => textFrame(`{"type":"messages","data":[${lines}]}`)

/** `lines` as for `messagesFrame`; `more`: whether there may be still earlier ones. */
export const earlierFrame = (lines: string, more: boolean): Buffer =>
  textFrame(`{"type":"earlier","data":{"lines":[${lines}],"more":${more}}}`)

export function usersFrame(people: readonly Represented[]): BothFormats {
  const stock = eventFrame('users', { users: people.map(person) })
  const isAlone = people.every(({ proxyName }) => proxyName === null)
  return { stock, v1: isAlone ? stock : eventFrame('users', { users: people.map(represented) }) }
}

/** The number of attendees, for clients without the full list: screens, and members of a crowd. */
export const hereFrame = ({ attendees }: Meeting): Buffer => eventFrame('here', { count: attendees.size })

/** Key holders who are not in the meeting. `people` lists the first of them by name. */
export type Absent = { count: number; people: { id: number; name: string; hasNoVote?: true }[] }

/** The attendees that match a search. `count`: how many match; `people`: some of them by name. */
export type Present = { count: number; people: (Person & { proxy?: string })[] }

export const presentFrame = (present: Present): Buffer => eventFrame('present', present)

/** The reply to an admin who asked who is absent. */
export const absentFrame = (absent: Absent): Buffer => eventFrame('absent', absent)

export function statusFrame(meeting: Pick<Meeting, 'state'>): Buffer {
  return eventFrame('status', { isopen: meeting.state === 'open', isfinished: meeting.state === 'finished' })
}

/** The meeting's data for clients of `plenum.v1`, sent on joining and when it changes. */
export function meetingData({ id, name, state, attendees }: Meeting): object {
  const admins = Array.from(attendees.values()).flatMap(({ admin, id }) => (admin ? [id] : []))
  return { id, name, state, admins }
}

export const meetingFrame = (meeting: Meeting): Buffer => eventFrame('meeting', meetingData(meeting))

/** The vote that a member cast in person. One cast for them is withheld, because the vote may be hidden. */
function ownVote(poll: Poll | null, member: MemberId): Choice | undefined {
  const entry = poll?.ledger.entries.get(member)
  return entry?.by === member ? (entry.choice ?? undefined) : undefined
}

/**
 * The first frame for a client of `plenum.v1`. `member` is null for a screen; `now` is wall-clock milliseconds. Those who
 * join together can share `data`, which takes a look at every attendee.
 */
export function welcomeFrame(
  meeting: Pick<Meeting, 'poll' | 'result'> & { attendees: ReadonlyMap<MemberId, Person> },
  member: MemberId | null,
  server: {
    version: string
    now: number
    timezone: string
    utcOffset: number
    graceMs: number
    ratePerSecond: () => number
  },
  data: object,
): Buffer {
  const { version, now, timezone, utcOffset, graceMs, ratePerSecond } = server
  const you = member === null ? null : meeting.attendees.get(member)
  return eventFrame('welcome', {
    version,
    now,
    timezone,
    utcOffset,
    you: you && person(you),
    meeting: data,
    vote: (you && ownVote(meeting.poll, you.id)) ?? null,
    result: meeting.result && shownResult(meeting.result),
    graceSeconds: graceMs / 1000,
    rememberedSeconds: rememberedMs / 1000,
    limits: {
      message: maxMessage,
      question: maxQuestion,
      answer: maxAnswer,
      answers: maxAnswers,
      minutes: maxMinutes,
      burst,
      perSecond: ratePerSecond(),
    },
  })
}

/** Admins see who has voted, others do not. `times` (milliseconds of the wall clock) are for clients of `plenum.v1`. */
export function pollFrame(
  poll: Poll | null,
  audience: 'admins' | 'members',
  times?: { closesAt: number; now: number },
): Buffer {
  if (!poll) return noPollFrame
  const { id, question, answers, ledger, secret, election } = poll
  const voted = audience === 'admins' ? ledger.cast : null
  // The stock page cannot vote secretly or in elections: it gets one answer, whose rejection points to our page.
  if (!times && (secret || election))
    return eventFrame('poll', {
      question,
      answers: [whereToVote],
      tally: [secret?.urn.size ?? ballotsIn(poll).length],
      voted,
    })
  const shown = shownTally(poll, times !== undefined)
  return eventFrame('poll', {
    ...(times && { id, ...times }),
    ...{ question, answers, tally: shown, voted },
    ...(times && poll.kind !== 'plain' && questionData(poll, audience)),
  })
}

export const pollEndFrame = (result: PollResult): Buffer => eventFrame('pollend', shownResult(result))

export const noPollFrame = eventFrame('poll', null)

/** The additional frames of an assembly, for clients of `plenum.v1`. */
export const assemblyFrame = (data: AssemblyData): Buffer => eventFrame('assembly', data)
export const mandatesFrame = (data: MandatesData): Buffer => eventFrame('mandates', data)
export const paperFrame = (data: PaperData): Buffer => eventFrame('paper', data)

export const countersignFrame = (data: CountersignData): Buffer => eventFrame('countersign', data)
export const votesFrame = (data: VotesData): Buffer => eventFrame('votes', data)

export function disconnectFrame(
  text: DisconnectText,
  { date, time }: { date: string; time: string },
  isV1 = false,
): Buffer {
  return eventFrame('disconnect', {
    id: -1,
    time,
    date,
    from: -1,
    fromname: '',
    color: 'sys',
    message: text,
    ...(isV1 && { code: disconnectCodeOf(text), values: {} }),
  })
}
