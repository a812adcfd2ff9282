import * as v from 'valibot'
import type { MemberId } from './rules/member.ts'
import { textFrame } from '../edge/frame.ts'
import { parseObject, readFields } from '../hub/json.ts'
import { burst } from '../hub/rate.ts'
import { isRejection, reject, type Rejection } from '../hub/rejection.ts'
import type { DisconnectText } from './disconnects.ts'
import type {
  Choice,
  AssemblyData,
  MandatesData,
  CountersignData,
  PaperData,
  VotesData,
} from './assembly/data.ts'
import { parseDraft, parseV1, parseVoteFor } from './assembly/protocol.ts'
import { questionData, shownTally } from './assembly/frames.ts'
import { whereToVote } from './ballot/state.ts'
import { maxNames } from './election/marks.ts'
import { atMost, idField, textField } from './fields.ts'
import type { Command, V1Command } from './rules/commands.ts'
import type { MessageData } from './rules/facts.ts'
import { isReserved } from './rules/marks.ts'
import { choicesIn, foldText, type Poll, type PollDraft, type PollResult, tally } from './rules/poll.ts'
import { type Meeting, type Person, rememberedMs } from './rules/view.ts'

/** The subprotocol for newer clients (docs/protocol.md, plenum.v1). */
export const subprotocol = 'plenum.v1'

const maxMessage = 10_000
const maxQuestion = 500
const minAnswers = 2
const maxAnswers = 5
const maxAnswer = 200
const maxMinutes = 120

const folded = (invalid: string) => v.pipe(textField(invalid), v.transform(foldText))

const Message = v.object({
  message: v.pipe(
    textField('Invalid or no message'),
    v.trim(),
    atMost(maxMessage, `Message too long, at most ${maxMessage} characters`),
    v.check((text) => !isReserved(text), 'This text is reserved for the meeting record'),
  ),
})

const Vote = v.object({
  question: v.string('Invalid or no question'),
  // What is no number at all is an invalid vote too, but only once there is a poll and the question is the right one.
  vote: v.fallback(v.nullable(v.pipe(v.number(), v.safeInteger())), null),
})

/** Of newer clients, which can mark several names in an election. */
const V1Vote = v.object({
  ...Vote.entries,
  vote: v.fallback(
    v.nullable(
      v.union([
        v.pipe(v.number(), v.safeInteger()),
        v.pipe(v.array(v.unknown()), v.maxLength(maxNames), v.array(v.picklist([1, 0, -1]))),
      ]),
    ),
    null,
  ),
})

const VoteInPoll = v.object({
  poll: v.optional(v.nullable(v.number('Invalid poll')), null),
})

const CommandId = v.object({
  id: v.optional(v.nullable(v.pipe(v.string('Invalid id'), v.regex(/^[\w-]{1,64}$/, 'Invalid id'))), null),
})

/** Begins ids that nodes give to commands whose clients have given none: in those of clients it cannot be. */
const nodesMark = '~'

export const idOfNode = (name: string): string => `${nodesMark}${name}`

/** The id under which a client wants to hear of its command; null where it has given none. */
export const idOfClient = (id: string | null): string | null => (id?.startsWith(nodesMark) ? null : id)

const pollFields = (minAnswers: number, maxAnswers: number) =>
  v.object({
    question: v.pipe(
      folded('Invalid or no question'),
      v.nonEmpty('Invalid or no question'),
      atMost(maxQuestion, `Question too long, at most ${maxQuestion} characters`),
    ),
    answers: v.pipe(
      // First: thousands of them would each be looked at.
      v.array(v.unknown(), 'Invalid or no answers'),
      v.maxLength(maxAnswers, `Too many answers, at most ${maxAnswers}`),
      v.array(
        v.pipe(
          folded('Invalid or unparsable answer'),
          v.nonEmpty('Invalid or unparsable answer'),
          atMost(maxAnswer, `Answer too long, at most ${maxAnswer} characters`),
        ),
      ),
      v.minLength(minAnswers, `Too few answers, at least ${minAnswers}`),
      v.check((answers) => new Set(answers).size === answers.length, 'The answers must be different'),
    ),
    minutes: v.pipe(
      v.number('Invalid or no minutes'),
      v.integer('Invalid or no minutes'),
      v.minValue(1, `Invalid or no minutes, from 1 to ${maxMinutes}`),
      v.maxValue(maxMinutes, `Invalid or no minutes, from 1 to ${maxMinutes}`),
    ),
  }) satisfies v.GenericSchema<unknown, PollDraft>

const PollFields = pollFields(minAnswers, maxAnswers)
const ElectionFields = pollFields(1, maxNames)

const KickFields = v.pipe(
  v.object({
    user: idField('Invalid or no user'),
    canrejoin: v.boolean('Invalid or no canrejoin'),
  }),
  v.transform(({ user, canrejoin }) => ({ member: user, canRejoin: canrejoin })),
)

const PresentFields = v.object({
  search: v.optional(
    v.pipe(textField('Invalid search'), atMost(100, 'Search too long, at most 100 characters')),
    '',
  ),
  skip: v.optional(v.pipe(idField('Invalid skip'), v.minValue(0, 'Invalid skip')), 0),
})

/**
 * What changes nothing, and is answered to the one who asks: who has a key and is not here; who is here and has `search` in their name,
 * but for the first `skip` of them; whom of an assembly a chair can name.
 */
export type Question =
  | { type: 'askAbsent' }
  | { type: 'askPresent'; search: string; skip: number }
  | { type: 'askMembers'; search: string }

export const isQuestion = (command: { type: string }): command is Question =>
  command.type === 'askAbsent' || command.type === 'askPresent' || command.type === 'askMembers'

/** What one frame asks for: a command, or why it is none; null: to be ignored. `id` is the client's, to be answered. */
export type Request = { id: string | null; command: Command | V1Command | Question | Rejection | null }

/**
 * Parses one text frame of a member (meeting door spec, What the client may say). What is wrong in an admin's command
 * stands inside it, so that others are told first that they may not. `isV1`: whether the client speaks `plenum.v1`.
 */
export function parseRequest(text: string, isV1: boolean): Request {
  const json = parseObject(text)
  if (isRejection(json)) return { id: null, command: json }
  if (!isV1) return { id: null, command: parseCommand(json, false) }
  const parsed = readFields(CommandId, json)
  if (isRejection(parsed)) return { id: null, command: parsed }
  return { id: parsed.id, command: parseCommand(json, true) }
}

const unknown = reject('Unknown command')

function parseCommand(
  json: Readonly<Record<string, unknown>>,
  isV1: boolean,
): Command | V1Command | Question | Rejection | null {
  const { type } = json
  if (typeof type !== 'string') return reject('Invalid or no type')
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
      return { type: 'open' }
    case 'finish':
      return { type: 'finish' }
    case 'newpoll':
      return { type: 'newPoll', draft: isV1 ? parseDraft(json, parsePoll) : parsePoll(json) }
    case 'abortpoll':
      return { type: 'abortPoll' }
    case 'kick':
      return { type: 'kick', target: readFields(KickFields, json) }
    case 'absent':
      return isV1 ? { type: 'askAbsent' } : unknown
    case 'present': {
      const parsed = isV1 ? readFields(PresentFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: 'askPresent', ...parsed }
    }
    case 'members': {
      const parsed = isV1 ? readFields(PresentFields, json) : unknown
      return isRejection(parsed) ? parsed : { type: 'askMembers', search: parsed.search }
    }
    default:
      return (isV1 ? parseV1(type, json) : null) ?? unknown
  }
}

const parsePoll = (json: object, isElection = false): PollDraft | Rejection =>
  readFields(isElection ? ElectionFields : PollFields, json)

/** What clients are told of one thing. */
export const eventFrame = (type: string, data: unknown): Buffer => textFrame(JSON.stringify({ type, data }))
const person = ({ id, name, color }: Person): Person => ({ name, color, id })

/** Somebody who is here, with whom they speak for. */
type Represented = Person & { proxyName: string | null }

/** For `plenum.v1`: `proxy` is by whom a member is represented, and is left out where they are here by themselves. */
const represented = (one: Represented): Person & { proxy?: string } =>
  one.proxyName === null ? person(one) : { ...person(one), proxy: one.proxyName }

/** A frame in both formats, which is one and the same where nobody is represented. */
export type BothFormats = Readonly<{ stock: Buffer; v1: Buffer }>

export function addUserFrame(one: Represented): BothFormats {
  const stock = eventFrame('adduser', person(one))
  return { stock, v1: one.proxyName === null ? stock : eventFrame('adduser', represented(one)) }
}
export function removeUserFrame(one: Person): BothFormats {
  const both = eventFrame('removeuser', person(one))
  return { stock: both, v1: both }
}
/** `id`: that of the command which is answered. */
export const errorFrame = ({ text, again }: Rejection, id: string | null): Buffer =>
  textFrame(JSON.stringify({ type: 'error', msg: text, ...(id !== null && { id, ...(again && { again }) }) }))
/** `now` is the wall clock's, in milliseconds. */
export const ackFrame = (id: string, now: number): Buffer => eventFrame('ack', { id, now })

/** A line of the record as the data of a `message`, or one of those of `messages`. */
export const encodeLine = (line: MessageData): string => JSON.stringify(line)

export const messageFrame = (line: string): Buffer => textFrame(`{"type":"message","data":${line}}`)

/** `lines`: encoded, with commas between them. */
export const messagesFrame = (lines: string): Buffer => textFrame(`{"type":"messages","data":[${lines}]}`)

export function usersFrame(people: readonly Represented[]): BothFormats {
  const stock = eventFrame('users', { users: people.map(person) })
  const isAlone = people.every(({ proxyName }) => proxyName === null)
  return { stock, v1: isAlone ? stock : eventFrame('users', { users: people.map(represented) }) }
}

/** For those who see how many are in, and not all of them by name: screens, and members of a crowd. */
export const hereFrame = ({ attendees }: Meeting): Buffer => eventFrame('here', { count: attendees.size })

/** Those who have a key for a meeting and are not in it. `people`: the first of them by name. */
export type Absent = { count: number; people: { id: number; name: string }[] }

/** Those who are in, and were asked for. `count`: how many there are; `people`: some of them by name. */
export type Present = { count: number; people: (Person & { proxy?: string })[] }

export const presentFrame = (present: Present): Buffer => eventFrame('present', present)

/** For an admin who has asked who is missing. */
export const absentFrame = (absent: Absent): Buffer => eventFrame('absent', absent)

export function statusFrame(meeting: Meeting): Buffer {
  return eventFrame('status', { isopen: meeting.state === 'open', isfinished: meeting.state === 'finished' })
}

/** What of a meeting clients of `plenum.v1` are told, at entry and when it changes. */
function meetingData({ id, name, state, attendees }: Meeting): object {
  const admins = Array.from(attendees.values()).flatMap(({ admin, id }) => (admin ? [id] : []))
  return { id, name, state, admins }
}

export const meetingFrame = (meeting: Meeting): Buffer => eventFrame('meeting', meetingData(meeting))

/** How somebody has voted; not how somebody else has voted for them, who may do so in a hidden vote. */
const ownVote = (poll: Poll | null, member: MemberId): Choice | undefined =>
  poll?.assembly?.casters.has(member) ? undefined : poll?.votes.get(member)

/** The first frame of a client of `plenum.v1`, null for a screen; `now` is the wall clock's, in milliseconds. */
export function welcomeFrame(
  meeting: Meeting,
  member: MemberId | null,
  server: {
    version: string
    now: number
    timezone: string
    utcOffset: number
    graceMs: number
    ratePerSecond: () => number
  },
): Buffer {
  const { version, now, timezone, utcOffset, graceMs, ratePerSecond } = server
  const you = member === null ? null : meeting.attendees.get(member)
  return eventFrame('welcome', {
    version,
    now,
    timezone,
    utcOffset,
    you: you && person(you),
    meeting: meetingData(meeting),
    vote: (you && ownVote(meeting.poll, you.id)) ?? null,
    result: meeting.result,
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
  const { id, question, answers, assembly } = poll
  const voted = audience === 'admins' ? [...poll.votes.keys()] : null
  // The stock page cannot vote secretly, nor for several: it has one answer, which is refused with the way to the other page.
  if (!times && (assembly?.secret || assembly?.election))
    return eventFrame('poll', {
      question,
      answers: [whereToVote],
      tally: [assembly.secret?.urn.size ?? choicesIn(poll).length],
      voted: voted && (assembly.secret ? [] : voted),
    })
  const shown = assembly ? shownTally(poll, assembly, times !== undefined) : tally(poll)
  return eventFrame('poll', {
    ...(times && { id, ...times }),
    ...{ question, answers, tally: shown, voted },
    ...(times && assembly && questionData(poll, assembly, audience)),
  })
}

export const pollEndFrame = (result: PollResult): Buffer => eventFrame('pollend', result)

export const noPollFrame = eventFrame('poll', null)

/** What clients of `plenum.v1` are told of an assembly besides. */
export const assemblyFrame = (data: AssemblyData): Buffer => eventFrame('assembly', data)
export const mandatesFrame = (data: MandatesData): Buffer => eventFrame('mandates', data)
export const paperFrame = (data: PaperData): Buffer => eventFrame('paper', data)

export const countersignFrame = (data: CountersignData): Buffer => eventFrame('countersign', data)
export const votesFrame = (data: VotesData): Buffer => eventFrame('votes', data)

export function disconnectFrame(
  text: DisconnectText,
  { date, time }: { date: string; time: string },
): Buffer {
  return eventFrame('disconnect', { id: -1, time, date, from: -1, fromname: '', color: 'sys', message: text })
}
