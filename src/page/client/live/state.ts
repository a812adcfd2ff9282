import type { Chosen, NextTerms } from '../../../meeting/voting/chosen-terms.ts'
import type { Obstacle } from '../kit/lookout.ts'
import { WallClock, zoneOf } from '../kit/zone.ts'
import { emptyLog } from '../kit/talk/log.ts'
import type { DayOf } from '../kit/talk/log.ts'
import * as commandQueue from '../kit/talk/command-queue.ts'
import type { Moment } from '../kit/talk/command-queue.ts'
import type { Reading } from '../kit/talk/reading.ts'
import type {
  Assembly,
  Choice,
  Details,
  Hall,
  Mandate,
  Missing,
  Officer,
  Papers,
  Seal,
  Votes,
  Waiting,
} from './assembly/protocol.ts'
import { noDetails, receiveOfAssembly } from './assembly/receive.ts'
import type { Floor } from './assembly/floor.ts'
import type { SilenceData, SittingData } from '../../../meeting/parts/sittings/data.ts'
import type { TimedNote } from '../../../meeting/parts/timed-notes/data.ts'
import type { PartEvents } from '../../../meeting/assembly/data.ts'
import type { Item } from './assembly/items.ts'
import { takeEarlier, takeLines } from './lines.ts'
import { enqueue, freshFor, givenBy, lateVotes } from './command-queue.ts'
import type { Entry, CommandQueue } from './command-queue.ts'
import { isFinal, usualLimits } from './protocol.ts'
import type {
  Absent,
  Command,
  Frame,
  Limits,
  Meeting,
  Person,
  Poll,
  Present,
  Result,
  Welcome,
} from './protocol.ts'
import type { Values } from '../../../texts/texts.ts'
import type { Group } from '../../../secretariat/group-data.ts'
import type { Presiding } from '../../../meeting/parts/office/data.ts'

/** The connection's state. */
export type Phase =
  | { type: 'connecting'; again: boolean }
  | { type: 'in' }
  | { type: 'waiting'; until: number; offline: boolean }
  | { type: 'ended'; code: number; text: string; isWaiting?: true }
  | { type: 'left'; why?: readonly [words: string, more: string] | undefined }

/** A final refusal to show to the user. `command` is null if it was not about one of their commands. */
export type Refusal = {
  key: string
  text: string
  code?: string
  values?: Values
  command: Command | null
  isDeclined?: true
}

/** Whether the user has yet to say if the command is to be given in spite of votes in advance. */
export const isUnconfirmed = ({ code, isDeclined }: Refusal): boolean =>
  code === 'advanceAffected' && !isDeclined

/** The ids of the commands whose outcome is still open. */
export const pendingIn = ({ queue, refusals }: State): string[] => [
  ...queue.map(({ id }) => id),
  ...refusals.filter(isUnconfirmed).map(({ key }) => key),
]

/** The members whom a chair can name, present or not. `isPart`: there are more, which the server finds by name. */
export type Members = Readonly<{
  people: ReadonlyMap<number, Absent['people'][number]>
  isPart: boolean
  /** Set if whoever chairs can take no further proxy. */
  isChairFull?: true
  groups?: readonly Group[] | undefined
}>

type Joining = {
  poll: Poll | null
  vote: Choice | null
  mandates: readonly Mandate[]
  details: Details
  hall: Hall
}

export type State = Reading &
  Papers & {
    phase: Phase
    you: Person | null
    meeting: Meeting | null
    /** Whether a join has ever completed. */
    wasIn: boolean
    /** The poll and proxies received during a join, held until it completes. */
    joining: Joining | null
    timedNotes?: readonly TimedNote[]
    sitting?: SittingData | null
    silence?: SilenceData
    people: ReadonlyMap<number, Person>
    /** The absent members at the last query; null before the first. */
    absent: Absent | null
    /** The result of a search among attendees, when the list is incomplete. */
    present: Present | null
    members: Members
    /** Whose votes a question lacked at the chair's last query. */
    missing: Missing | null
    /** Whose pages were asleep at the chair's last query. */
    asleep: (Absent & { lost?: Absent & Pick<Missing, 'persons'>; unsure?: Absent }) | null
    /** The total attendance if the list is incomplete, otherwise 0. */
    here: number
    /** Whether the record may have lines before the start of the log. */
    hasEarlier: boolean
    clock: WallClock
    poll: Poll | null
    /** The current poll's latest end, on the monotonic clock. */
    pollEndsAt: number
    /** The user's own vote, as an answer's index, and its poll. */
    vote: { poll: number; answer: number } | null
    /** The highest poll id seen, so that a repeated poll is not taken for a new one. */
    newestPoll: number
    result: Result | null
    /** Every result that the page was sent, for comparing with the record at the end. */
    results: readonly Result[]
    /** At a desk: the last vote of each item, where that was cancelled or annulled. Null until those are read. */
    voidVotes?: readonly Result[] | null
    /** At a desk: the open declarations, if a count is demanded of one that this page has not seen. */
    declaredVotes?: readonly Result[] | null
    /** At a desk: what stays chosen from the items' votes. Null until it is read. */
    nextTerms?: NextTerms | null
    /** Whether `nextTerms` are being read again, after a vote or an edit. */
    areTermsOutdated?: boolean
    /** At a desk: whether the question of `result` cannot be asked again yet. */
    isJustEnded?: boolean
    unstarted?: UnstartedChoices | undefined
    /** At a desk: the unopposed offices that the chair has left out of the one press. */
    unticked?: readonly number[] | undefined
    /** Whether the page may have been sent only the lines that members get in a crowd. */
    wasInCrowd: boolean
    /** The last poll whose end the page saw, and the item that was under way then. */
    endedDuring: { poll: number; item: number | null } | null
    /** Null in a meeting without rules. */
    assembly: Assembly | null
    /** The mandates that the user gave or holds. Admins get all of them. */
    mandates: readonly Mandate[]
    /** The user's votes in the current question. */
    votes: Votes | null
    /** The newest digest of the record. */
    seal: Seal | null
    /** The speaker and the queue; null in a meeting without rules. */
    floor: Floor | null
    /** For each member whom the page saw on the floor, the id of the last line at that time. */
    spoke: ReadonlyMap<number, number>
    agenda: readonly Item[]
    offices: readonly Officer[]
    /** Only a clerk is told who is in the chair. It is null if none is there. */
    presiding?: Presiding | null
    awaitedChairs?: readonly Presiding[]
    details: Details
    hall: Hall
    isGuest: boolean
    isVoteless: boolean
    /** The substitute who has the user's place, or the delegate whose place the user has. */
    replacedBy?: string | undefined
    replaces?: string | undefined
    /** The latecomers whom a chair has to let in. */
    lobby: readonly Waiting[]
    declarations: PartEvents['declarations']
    sidevotes?: PartEvents['sidevotes']
    limits: Limits
    rememberedMs: number
    /** An upper bound on how far the page's monotonic clock is ahead of the server's clock. */
    skew: number
    queue: CommandQueue
    refusals: readonly Refusal[]
    disconnect: { text: string; isWaiting?: true }
    /** What keeps the websocket from opening, if that is known. */
    obstacle: Obstacle | null
  }

export type Given = {
  queue: CommandQueue
  refusals: readonly Refusal[]
  seen: number | null
  looking: boolean
}

/** Returns the state before the first frame. */
export function firstState({ queue, refusals, seen, looking }: Given): State {
  return {
    phase: { type: 'connecting', again: false },
    you: null,
    meeting: null,
    wasIn: false,
    joining: null,
    people: new Map(),
    absent: null,
    present: null,
    members: { people: new Map(), isPart: false },
    missing: null,
    asleep: null,
    here: 0,
    log: emptyLog,
    hasEarlier: false,
    clock: new WallClock({ name: 'UTC', offsetAt: () => 0 }),
    poll: null,
    pollEndsAt: 0,
    vote: null,
    newestPoll: 0,
    result: null,
    results: [],
    wasInCrowd: false,
    endedDuring: null,
    assembly: null,
    mandates: [],
    votes: null,
    papers: [],
    seal: null,
    floor: null,
    spoke: new Map(),
    agenda: [],
    offices: [],
    details: noDetails,
    hall: {},
    lobby: [],
    declarations: [],
    isGuest: false,
    isVoteless: false,
    limits: usualLimits,
    rememberedMs: 3_600_000,
    skew: 0,
    queue: commandQueue.lost(queue),
    refusals,
    disconnect: { text: '' },
    obstacle: null,
    seen,
    looking,
    unseen: 0,
  }
}

/** Pairs a monotonic time with the server's time. It is valid only after the welcome. */
export const momentAt = ({ skew }: State, steady: number): Moment => ({ steady, server: steady - skew })

/** Each reconnection brings the last result again. */
const withResult = (results: readonly Result[], result: Result | null): readonly Result[] =>
  !result || JSON.stringify(result) === JSON.stringify(results.at(-1)) ? results : [...results, result]

function welcome(state: State, data: Welcome, now: number): State {
  const { you, meeting, timezone, utcOffset, vote, result, limits, rememberedSeconds } = data
  const sameZone = state.clock.zone.name === timezone && state.wasIn
  return {
    ...state,
    you,
    meeting,
    clock: sameZone ? state.clock : new WallClock(zoneOf(timezone, utcOffset)),
    joining: { poll: null, vote, mandates: [], details: noDetails, hall: {} },
    result,
    results: withResult(state.results, result),
    lobby: [],
    sitting: null,
    silence: null,
    declarations: [],
    isGuest: false,
    replacedBy: undefined,
    replaces: undefined,
    isVoteless: false,
    limits,
    here: 0,
    rememberedMs: rememberedSeconds * 1000,
    skew: now - data.now,
  }
}

/** Applies a server frame to the state. `now` is the page's monotonic time. */
export function receive(state: State, frame: Frame, now: number, dayOf: DayOf): State {
  switch (frame.type) {
    case 'welcome':
      return welcome(state, frame.data, now)
    case 'users': {
      const people = new Map(frame.data.users.map((person) => [person.id, person]))
      return { ...state, people, here: people.size < state.here ? state.here : 0 }
    }
    case 'adduser':
      return { ...state, people: new Map(state.people).set(frame.data.id, frame.data) }
    case 'removeuser': {
      const people = new Map(state.people)
      people.delete(frame.data.id)
      return { ...state, people }
    }
    case 'here':
      return { ...state, here: frame.data.count, wasInCrowd: true }
    case 'present':
      return { ...state, present: frame.data }
    case 'absent':
      return { ...state, absent: frame.data }
    case 'asleep':
      return { ...state, asleep: frame.data }
    case 'meeting': {
      const next = { ...state, meeting: frame.data }
      // Chairs are not told of a crowd, so one who has just lost that role cannot know.
      if (isChair(next)) return { ...next, here: 0 }
      return isChair(state) ? { ...next, wasInCrowd: true } : next
    }
    case 'poll':
      // A declaration takes no votes, and its result follows at once.
      return takePoll(state, frame.data?.declared ? null : frame.data, now)
    case 'pollend': {
      const present = state.here || state.people.size
      const endedDuring = { poll: frame.data.id, item: itemUnderWay(state) }
      const results = withResult(state.results, frame.data)
      return dropLateVotes({ ...state, result: { ...frame.data, present }, results, endedDuring }, null)
    }
    case 'message':
      return takeLines(state, [frame.data], dayOf)
    case 'messages': {
      const taken = takeLines(state, frame.data, dayOf)
      return taken.joining ? completeJoin(taken, taken.joining, now) : taken
    }
    case 'earlier':
      return takeEarlier(state, frame.data, dayOf)
    case 'longvote':
      // The client leaves for the vote's own page.
      return state
    case 'ack':
      return takeAck(state, frame.data.id)
    case 'error':
      return takeError(state, frame, now)
    case 'disconnect':
      return {
        ...state,
        disconnect: { text: frame.data.message, ...(frame.data.code === 'waiting' && { isWaiting: true }) },
      }
    case 'assembly':
    case 'mandates':
    case 'members':
    case 'missing':
    case 'votes':
    case 'paper':
    case 'countersign':
    case 'seal':
    case 'floor':
    case 'agenda':
    case 'offices':
    case 'presiding':
    case 'lobby':
    case 'minuted':
    case 'sitting':
    case 'silence':
    case 'declarations':
    case 'sidevotes':
    case 'hall':
    case 'checkin':
    case 'papercount':
    case 'door':
    case 'booth':
    case 'visit':
    case 'visitors':
    case 'details':
    case 'guest':
      return receiveOfAssembly(state, frame, now)
    default:
      // Frames from later protocol versions are ignored.
      return state
  }
}

/**
 * Resynchronizes with the server's clock after a possible sleep. If the monotonic clock stopped, the poll's deadline
 * moves earlier by that amount.
 */
export function afterWake(state: State, now: number, serverNow: number): State {
  const skew = Math.min(state.skew, now - serverNow)
  const pollEndsAt = state.poll ? Math.min(state.pollEndsAt, state.poll.closesAt + skew) : state.pollEndsAt
  const floor = state.floor && { ...state.floor, toldAt: state.floor.toldAt - (state.skew - skew) }
  return { ...state, skew, pollEndsAt, floor }
}

function takePoll(state: State, poll: Poll | null, now: number): State {
  if (!poll) return state.joining ? { ...state, joining: { ...state.joining, poll } } : { ...state, poll }
  // The difference between the two is correct even if the server's clock is changed; the least delayed frame is the
  // most accurate.
  const endsAt = now + poll.closesAt - poll.now
  // Polls are extended by whole minutes: a smaller difference is only a delayed frame.
  const isExtended = endsAt > state.pollEndsAt + 30_000
  const isKnown = !state.joining && state.poll?.id === poll.id && !isExtended
  const timed: State = {
    ...state,
    skew: Math.min(state.skew, now - poll.now),
    pollEndsAt: isKnown ? Math.min(state.pollEndsAt, endsAt) : endsAt,
  }
  return timed.joining ? { ...timed, joining: { ...timed.joining, poll } } : showPoll(timed, poll)
}

/**
 * Whether a refusal would only cover the ballot of `poll`: its urn is open after all, or a question was refused before
 * it began, and its wording is not lost with the refusal.
 */
function isOvertaken({ command }: Refusal, { agenda, newestPoll }: State, poll: Poll): boolean {
  if (command?.type === 'openurn') return poll.id !== command.poll || poll.phase !== 'papers'
  if (command?.type !== 'newpoll' || poll.id <= newestPoll) return false
  const item = agenda.find(({ id }) => id === command.item)
  return [poll.question, item?.draft?.['question'] ?? item?.title].includes(command.question)
}

function showPoll(state: State, poll: Poll): State {
  const left = state.refusals.filter((one) => !isOvertaken(one, state, poll))
  const refusals = left.length < state.refusals.length ? left : state.refusals
  const shown = { ...state, poll, refusals, newestPoll: Math.max(state.newestPoll, poll.id) }
  return dropLateVotes(shown, poll.id)
}

/** Drops unsent votes for a poll that is over, and tells the user. */
function dropLateVotes(state: State, poll: number | null): State {
  const late = new Set(lateVotes(state.queue, poll))
  if (late.size === 0) return state
  const refusals = [...late].map(({ id, command }): Refusal => ({
    key: id,
    text: '',
    code: 'tooLate',
    command,
  }))
  return {
    ...state,
    queue: state.queue.filter((entry) => !late.has(entry)),
    refusals: keepRefusals([...state.refusals, ...refusals]),
  }
}

function completeJoin(state: State, { poll, vote, mandates, details, hall }: Joining, now: number): State {
  const inside: State = {
    ...state,
    phase: { type: 'in' },
    wasIn: true,
    joining: null,
    disconnect: { text: '' },
    poll: null,
    mandates,
    details,
    hall,
    // An election's choice is in `votes`.
    vote: poll && typeof vote === 'number' ? { poll: poll.id, answer: vote } : null,
    queue: commandQueue.joined(state.queue, momentAt(state, now), freshFor(state.rememberedMs)),
  }
  return poll ? showPoll(inside, poll) : dropLateVotes(inside, null)
}

function takeAck(state: State, id: string): State {
  const vote = givenBy(find(state, id)) ?? state.vote
  return { ...state, vote, queue: commandQueue.answered(state.queue, id) }
}

function takeError(
  state: State,
  { msg, id, again, code, values = {} }: Frame & { type: 'error' },
  now: number,
): State {
  const why = { text: msg, ...(code && { code, values }) }
  if (id === undefined)
    return refuse(state, { key: `at ${now} of ${state.refusals.length}`, ...why, command: null })
  const entry = find(state, id)
  // It was discarded meanwhile.
  if (!entry) return state
  if (again) {
    const fresh = freshFor(state.rememberedMs)
    return { ...state, queue: commandQueue.again(state.queue, id, momentAt(state, now), fresh) }
  }
  // The rest of a press counts on this command.
  const queue = state.queue.filter((one) => one !== entry && !(one.press && one.press === entry.press))
  // The server's advice to vote in the next question would still stand once that is done.
  const isLate = entry.command.type === 'vote' && code === 'wrongQuestion'
  return refuse(
    { ...state, queue },
    { key: id, ...why, ...(isLate && { code: 'tooLate' }), command: entry.command },
  )
}

const refuse = (state: State, refusal: Refusal): State => ({
  ...state,
  refusals: keepRefusals([...state.refusals, refusal]),
})

/** Keeps refused text until its author dismisses it, but only the last few other refusals. */
function keepRefusals(refusals: readonly Refusal[]): readonly Refusal[] {
  const last = new Set(refusals.slice(-5))
  return refusals.filter((refusal) => last.has(refusal) || isWritten(refusal.command))
}

/** Whether the command has text that the user would not want to retype. */
export const isWritten = (command: Command | null): boolean =>
  command?.type === 'message' || command?.type === 'newpoll'

/** Handles a disconnect with this close code. `until` is the time of the next attempt, on the monotonic clock. */
export function disconnected(state: State, code: number, until: number, offline: boolean): State {
  const queue = commandQueue.lost(state.queue)
  const next: State = { ...state, queue, joining: null }
  if (state.phase.type === 'left') return withoutYou(next)
  if (isFinal(code)) return { ...withoutYou(next), phase: { type: 'ended', code, ...state.disconnect } }
  return { ...next, phase: { type: 'waiting', until, offline } }
}

/** Removes the user from the attendee list after they have left. */
function withoutYou(state: State): State {
  const people = new Map(state.people)
  if (state.you) people.delete(state.you.id)
  return { ...state, people }
}

/** Queues a command. `now` is the page's monotonic time. */
export function command(state: State, id: string, command: Command, now: number, press?: string): State {
  const queue = enqueue(state.queue, id, command, momentAt(state, now))
  return { ...state, queue: queue.map((entry) => (press && entry.id === id ? { ...entry, press } : entry)) }
}

/** Whether the user came late, and waits for a chair to let them in. */
export const isInLobby = (phase: Phase): boolean => phase.type === 'ended' && phase.isWaiting === true

const itemUnderWay = ({ agenda }: State): number | null =>
  agenda.find(({ state }) => state === 'now')?.id ?? null

/**
 * The last result, unless the assembly has gone on: under another item's title it would seem to be that item's. Offices that
 * are declared from their heading stand in its list, where the last does not hide the others.
 */
export function currentResult(state: State): Result | null {
  const { result, endedDuring, assembly, meeting } = state
  if (!result || !assembly) return result
  const now = itemUnderWay(state)
  if (result.declared && result.election && result.item && now !== result.item) return null
  const isOfNow =
    now === result.item ||
    now === (endedDuring?.poll === result.id ? endedDuring.item : (result.item ?? null))
  return isOfNow && meeting?.state === 'open' ? result : null
}

/** Whether the user is in a meeting that is not over, or only cut off from it. */
export const isAttending = ({ wasIn, phase, meeting }: State): boolean =>
  wasIn &&
  phase.type !== 'ended' &&
  phase.type !== 'left' &&
  (meeting?.state === 'pending' || meeting?.state === 'open')

export const isChair = ({ you, meeting }: State): boolean =>
  you !== null && meeting !== null && meeting.admins.includes(you.id)

/** Returns the unconfirmed vote: the user's own, or the one cast for `principal`. */
export function pendingVote({ queue, poll }: State, principal?: number): Choice | null {
  const entry = queue.findLast(
    ({ command, asks }) =>
      !asks && command.type === 'vote' && command.poll === poll?.id && command.for === principal,
  )
  return entry?.command.type === 'vote' ? entry.command.vote : null
}

/** Returns the commands to show as not done: they need the user's confirmation or are stuck. */
export const blockedEntries = ({ queue }: State): Entry[] =>
  queue.filter((entry) => entry.asks || commandQueue.isStuck(entry))

/** Returns the user's answer in the current poll. */
export const ownVote = ({ vote, poll }: State): number | null =>
  vote !== null && vote.poll === poll?.id ? vote.answer : null

/** Whether the user still has a vote to cast, their own or a proxy's. */
export function isAsked(state: State): boolean {
  const { poll, votes } = state
  if (!poll) return false
  return votes?.poll === poll.id
    ? votes.votes.some((vote) => vote.state === 'open')
    : poll.number === undefined && ownVote(state) === null
}

/** Whether a command of this kind is pending. */
export const isUnderWay = ({ queue }: State, type: Command['type']): boolean =>
  queue.some((entry) => entry.command.type === type && !entry.asks)

/** Returns the attendees who have not voted, or null if the user cannot know. */
export function missingVoters({ poll, people }: State): Person[] | null {
  if (!poll?.voted || poll.mode === 'secret') return null
  const voted = new Set(poll.voted)
  return [...people.values()].filter(({ id }) => !voted.has(id))
}

const find = (state: State, id: string): Entry | undefined => state.queue.find((entry) => entry.id === id)

/** What the chair has chosen at this desk and not yet started, by item. `base` and `words` are what the item had then. */
export type UnstartedChoices = Readonly<
  Record<number | `after ${number}`, { chosen: Chosen; base: Chosen; words: string }>
>
