import type { MemberId } from './member.ts'
import { revokeOnJoin } from '../assembly/mandate.ts'
import type { Decision } from '../../hub/room-rules.ts'
import { castBallots, type CastResult, type Checked, drawPapers, type Opened } from '../ballot/rules.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import type { DisconnectWord } from '../disconnects.ts'
import { silenceOf } from '../floor/silence.ts'
import {
  type JoiningConnection,
  type Credential,
  type Ended,
  endConnections,
  join,
  refusal,
  fallbackFacts,
  screenRefusal,
} from './attendance.ts'
import { authorise, type Command, countUrn, decide, type V1Command, remember, say, vote } from './commands.ts'
import { both, type Change, change, type IdempotencyKey, type Fact, type Write } from './facts.ts'
import { type SealJob, tellSeal } from '../minutes/minutes.ts'
import { followSite, type SiteState } from './site.ts'
import { type Attendee, attendeeBy, isDone, type Meeting } from './view.ts'

/** A member's command. `subscriber`: the connection that sent it; `id`: set if the client wants an answer. */
export type CommandJob = {
  type: 'command'
  subscriber: number
  member: MemberId
  command: Command | V1Command
  id: string | null
}

/** A request to join, or to show the meeting on a screen, with the credential found in the database. */
type AnyJoinJob<Type> = JoiningConnection & {
  type: Type
  credential: Credential
  remote: string
  /** Whether the connection has ended, or been told to. */
  readonly gone: boolean
}
export type JoinJob = AnyJoinJob<'join'>
export type ScreenJob = AnyJoinJob<'screen'>

/** Anonymous ballots; `settled` is called with the result of each. */
export type CastJob = {
  type: 'cast'
  poll: number
  ballots: readonly Checked[]
  settled?: (results: readonly CastResult[]) => void
}

/** A teller's key has opened an urn; `settled` gets `closed` if the meeting was not waiting for that. */
export type OpenJob = {
  type: 'openUrn'
  poll: number
  opened: Opened
  settled?: (results: readonly CastResult[]) => void
}

/** What a meeting is asked to do. */
export type Job =
  | JoinJob
  | ScreenJob
  | { type: 'ended'; subscriber: number; member: MemberId; how: 'left' | 'lost' }
  | CommandJob
  | CastJob
  | OpenJob
  | SealJob
  /** The site's tables, read after the view was at `revision`; `site` is undefined if nothing had changed. */
  | { type: 'site'; site: SiteState | undefined; fingerprint: string; revision: number }

/** The answer to a job's sender. */
export type Answer =
  | { type: 'done'; job: CommandJob; id: string }
  | { type: 'cast'; job: CastJob | OpenJob; results: readonly CastResult[] }
  | { type: 'rejected'; job: CommandJob; rejection: Rejection }
  | { type: 'refused'; job: JoinJob | ScreenJob; text: DisconnectWord }
  /** The screen is shown the meeting from now on. */
  | { type: 'shown'; job: ScreenJob }
  /** The connection has ended, so its request is void. */
  | { type: 'dropped'; job: JoinJob | ScreenJob }

export type MeetingDecision = Decision<Write, Fact, Answer>

/** The settings that the rules depend on. */
export type Timing = { graceMs: number; closeAfterMs: number; joinWindowMs: number | null }

/**
 * How many jobs at the front can share a commit: lines, votes, ballot papers, joins of different members, or ended
 * connections. A command repeated under the same id starts a new batch.
 */
export function batch(jobs: readonly Job[]): number {
  const first = jobs[0]
  if (!first || !['say', 'vote', 'drawPaper', 'join', 'ended'].includes(kind(first)))
    return Math.min(1, jobs.length)
  const seen = new Set<string>()
  const end = jobs.findIndex((job) => {
    if (kind(job) !== kind(first)) return true
    const name =
      job.type === 'join'
        ? `${job.credential.id}`
        : job.type === 'command' && job.id !== null
          ? `${job.subscriber} ${job.id}`
          : null
    if (name === null) return false
    const again = seen.has(name)
    seen.add(name)
    return again
  })
  return end === -1 ? jobs.length : end
}

function kind(job: Job): string {
  if (job.type !== 'command') return job.type
  return job.command.type === 'ballot' ? job.command.command.type : job.command.type
}

/**
 * The lines that go before the waiting ballot papers after each run of papers. Everybody asks for a paper at the same time, and on a
 * slow machine the talk would stop until all were signed. The commands of one connection keep their order.
 */
export function prioritize(done: Job, waiting: readonly Job[]): Job[] {
  if (kind(done) !== 'drawPaper') return []
  const lines: Job[] = []
  const drawing = new Set<number>()
  for (const job of waiting) {
    if (job.type !== 'command') break
    if (kind(job) === 'drawPaper') drawing.add(job.subscriber)
    else if (kind(job) !== 'say') break
    else if (!drawing.has(job.subscriber)) lines.push(job)
  }
  return lines
}

/** Decides on a batch of jobs, or on as many from its front as can share a commit. */
export function decideRun(
  meeting: Meeting,
  run: readonly Job[],
  now: Millis,
  { graceMs, joinWindowMs }: Timing,
): MeetingDecision {
  const [first] = run
  switch (first?.type) {
    case undefined:
      return nothing(0)
    case 'join':
      return decideJoins(meeting, run as readonly JoinJob[], joinWindowMs)
    case 'screen':
      return { ...nothing(1), answers: [answerScreen(meeting, first)] }
    case 'ended': {
      const ended = (run as (Job & { type: 'ended' })[]).flatMap(({ member, subscriber, how }): Ended[] => {
        const attendee = attendeeBy(meeting, member, subscriber)
        return attendee ? [{ attendee, how }] : []
      })
      if (ended.length === 0) return nothing(run.length)
      return anyway(endConnections(ended, graceMs), run.length)
    }
    case 'site': {
      const { site, fingerprint, revision } = first
      if (site === undefined) return nothing(1)
      const { write, facts } = followSite(meeting, site, revision) ?? change({ lines: [] })
      // The view has changed since the site was read, so the fingerprint is out of date.
      if (revision !== meeting.revision) return anyway({ write, facts }, 1)
      return anyway({ write, facts: [...facts, { type: 'followed', fingerprint }] }, 1)
    }
    case 'cast': {
      const { results, made } = castBallots(meeting, first.poll, first.ballots, now)
      return decisionOf(made, 1, [{ type: 'cast', job: first, results }])
    }
    case 'openUrn': {
      const counted = countUrn(meeting, first.poll, first.opened)
      const results = [counted ? 'cast' : 'closed'] as const
      return decisionOf(counted ?? change({ lines: [] }), 1, [{ type: 'cast', job: first, results }])
    }
    case 'seal':
      return decisionOf(tellSeal(meeting, first), 1)
    case 'command':
      return decideCommands(meeting, run as readonly CommandJob[], now)
  }
}

const isEmpty = ({ lines, done = [], ...others }: Write): boolean =>
  lines.length === 0 &&
  done.length === 0 &&
  Object.values(others).every((part) => Array.isArray(part) && part.length === 0)

/** Wraps a change as a decision. */
export function decisionOf(
  { write, facts }: Change,
  taken = 0,
  answers: readonly Answer[] = [],
): MeetingDecision {
  return { taken, write: isEmpty(write) ? null : write, facts, answers, fallbackFacts: null }
}

const nothing = (taken: number): MeetingDecision => decisionOf(change({ lines: [] }), taken)

/** A decision on something that has already happened: its facts hold even if the write is refused. */
const anyway = (made: Change, taken: number): MeetingDecision => ({
  ...decisionOf(made, taken),
  fallbackFacts: fallbackFacts(made.facts),
})

function answerScreen(meeting: Meeting, job: ScreenJob): Answer {
  if (job.gone) return { type: 'dropped', job }
  const text = screenRefusal(job.credential, meeting)
  return text ? { type: 'refused', job, text } : { type: 'shown', job }
}

function decideJoins(
  meeting: Meeting,
  run: readonly JoinJob[],
  joinWindowMs: number | null,
): MeetingDecision {
  const answers: Answer[] = []
  const joining: JoinJob[] = []
  for (const job of run) {
    if (job.gone) {
      answers.push({ type: 'dropped', job })
      continue
    }
    // A member who has already joined on this connection is not checked again.
    const isIn = attendeeBy(meeting, job.credential.id, job.subscriber) !== undefined
    const text = isIn ? null : refusal(job.credential, meeting, joinWindowMs, job)
    if (text) answers.push({ type: 'refused', job, text })
    else joining.push(job)
  }
  if (joining.length === 0) return { ...nothing(run.length), answers }
  const joined = join(meeting, joining)
  const revoked = revokeOnJoin(
    meeting,
    joining.map(({ credential }) => credential.id),
  )
  return decisionOf(revoked ? both(joined, revoked) : joined, run.length, answers)
}

type AttendeeCommand = { job: CommandJob; attendee: Attendee }

/** Decides on commands, dropping those whose sender has been removed. */
function decideCommands(meeting: Meeting, run: readonly CommandJob[], now: Millis): MeetingDecision {
  // Every line passes here, and flatMap takes several times as long.
  const attendeeCommands = run
    .map((job) => ({ job, attendee: attendeeBy(meeting, job.member, job.subscriber) }))
    .filter((one): one is AttendeeCommand => one.attendee !== undefined)
  const asked = attendeeCommands.filter(
    ({ job: { id }, attendee }) => id === null || !isDone(meeting, { member: attendee.id, id }),
  )
  const { outcomes, made } = carryOut(meeting, asked, now)
  const next = asked[outcomes.length]?.job
  const rejections = new Map<CommandJob, Rejection>()
  for (const [n, { job }] of asked.entries()) {
    const rejection = outcomes[n]
    if (rejection) rejections.set(job, rejection)
  }
  const answers: Answer[] = []
  for (const { job } of attendeeCommands) {
    if (job === next) break
    const rejection = rejections.get(job)
    if (rejection) answers.push({ type: 'rejected', job, rejection })
    else if (job.id !== null) answers.push({ type: 'done', job, id: job.id })
  }
  return decisionOf(made, next ? run.indexOf(next) : run.length, answers)
}

/** Decides on the first of `asked` and on those that can share its commit; returns an outcome for each. */
function carryOut(
  meeting: Meeting,
  asked: readonly AttendeeCommand[],
  now: Millis,
): { outcomes: (Rejection | null)[]; made: Change } {
  const none = change({ lines: [] })
  const [first] = asked
  if (!first) return { outcomes: [], made: none }
  const { command } = first.job
  if (command.type === 'ballot' && command.command.type === 'drawPaper') {
    const papers = asked.flatMap(({ attendee, job: { command } }) =>
      command.type === 'ballot' && command.command.type === 'drawPaper'
        ? [{ by: attendee.id, paper: command.command.paper }]
        : [],
    )
    // Not remembered as done: a client that asks again needs the paper, not just an acknowledgement.
    const { answers, made } = drawPapers(meeting, papers)
    return { outcomes: answers, made }
  }
  switch (command.type) {
    case 'say': {
      const outcomes = asked.map(({ attendee, job: { command } }) =>
        command.type === 'say' ? silenceOf(meeting, attendee, command.text) : null,
      )
      const heard = asked.filter((_, n) => outcomes[n] === null)
      const lines = []
      for (const { attendee, job } of heard)
        if (job.command.type === 'say') lines.push({ by: attendee.id, text: job.command.text })
      const said = say(meeting, lines)
      if (isRejection(said)) return { outcomes: asked.map(() => said), made: none }
      return { outcomes, made: remember(said, named(heard)) }
    }
    case 'vote': {
      const votes = asked.flatMap(({ attendee, job: { command } }) =>
        command.type === 'vote' ? [{ ...command, by: attendee.id }] : [],
      )
      const { answers, change } = vote(meeting, votes, now)
      const done = named(asked.filter((_, n) => answers[n] === null))
      return { outcomes: answers, made: remember(change, done) }
    }
    case 'open':
    case 'finish':
    case 'newPoll':
    case 'abortPoll':
    case 'kick':
    case 'endPoll':
    case 'extendPoll':
    case 'ballot':
    case 'assembly':
    case 'part': {
      const decided =
        authorise(first.attendee, command, meeting) ?? decide(meeting, first.attendee, command, now)
      if (isRejection(decided)) return { outcomes: [decided], made: none }
      return { outcomes: [null], made: remember(decided, named([first])) }
    }
  }
}

/** The idempotency keys of the commands that have an id. */
function named(commands: readonly AttendeeCommand[]): IdempotencyKey[] {
  return commands
    .map(({ attendee, job: { id } }) => ({ member: attendee.id, id }))
    .filter((key): key is IdempotencyKey => key.id !== null)
}
