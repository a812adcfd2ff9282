import { both, type Change, change } from '../model/change.ts'
import type { LineDraft, MessageData } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { arrivingMs } from '../model/arriving.ts'
import { revokeOnJoin } from '../voting/mandate.ts'
import type { Decision } from '../../hub/room-rules.ts'
import { castBallots, drawPapers, maxPapers } from '../parts/ballot/rules.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Millis, Origin } from '../../hub/telling.ts'
import { silenceOf } from '../parts/floor/silence.ts'
import { disconnects } from '../model/disconnects.ts'
import { waitInLobby } from '../parts/lobby/lobby.ts'
import type { PublishedKeys } from '../model/secret.ts'
import { type Attendee, attendeeBy, isAdjourned, type Meeting } from '../model/view.ts'
import { mayTouchAdvance, type Write } from '../model/writes.ts'
import {
  type Credential,
  type Ended,
  endConnections,
  join,
  notBackOnJoin,
  refusal,
  fallbackFacts,
  screenRefusal,
} from './attendance.ts'
import { actingAs, mayBooth } from './booth.ts'
import { authorise, countUrn, decide, vote } from './commands.ts'
import type { IdempotencyKey, Fact } from '../model/facts.ts'
import { isOvertaken, keysOfOrigins, wasForwarded } from './forwarded.ts'
import { tellSeal } from '../minutes/minutes.ts'
import { followSite } from './site.ts'
import { isDone } from './view.ts'
import type { StoredAdvance } from '../model/advance.ts'
import type { PackedRoll } from '../voting/roll.ts'
import { newSecret } from '../parts/ballot/state.ts'
import { meetingClosed, notPermitted, refuse, unavailable } from '../model/rejections.ts'
import type { CommandJob, JoinJob, ScreenJob, Job, Answer } from './jobs.ts'
import { saidIn } from '../model/uncoded.ts'
import { checkOut } from '../parts/hall/door.ts'
import { isAtDesk } from '../parts/agenda/agenda.ts'
import { withActs } from './officers-acts.ts'
import { withOrganiser } from './organisers.ts'
import { withVisitorsForgotten } from '../voting/sleepers.ts'
import { hidesLosses, staysUntilCount } from '../parts/ballot/hidden-connections.ts'

export type MeetingDecision = Decision<Write, Fact, Answer>

/** The settings that the rules depend on. */
export type Timing = { graceMs: number; closeAfterMs: number; joinWindowMs: number | null }

/**
 * How many jobs at the front can share a commit: lines, votes, ballot papers, joins of different members, or ended
 * connections. A command repeated under the same id or origin starts a new batch.
 */
export function batch(jobs: readonly Job[]): number {
  const first = jobs[0]
  if (!first || !['say', 'vote', 'drawPaper', 'join', 'ended'].includes(kind(first)))
    return Math.min(1, jobs.length)
  const seen = new Set<string>()
  const highest = new Map<number, number>()
  let papers = 0
  const end = jobs.findIndex((job) => {
    if (papers >= maxPapers || kind(job) !== kind(first)) return true
    papers += papersIn(job)
    if (job.type === 'command' && job.origin) {
      const { node, n } = job.origin
      if (n <= (highest.get(node) ?? 0)) return true
      highest.set(node, n)
    }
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

/** How many papers a job asks for: a member with several votes draws them in one request. */
function papersIn(job: Job): number {
  if (job.type !== 'command' || job.command.type !== 'ballot') return 0
  const { command } = job.command
  if (command.type !== 'drawPaper') return 0
  return 1 + (isRejection(command.paper) ? 0 : (command.paper.more?.length ?? 0))
}

function kind(job: Job): string {
  if (job.type !== 'command') return job.type
  return job.command.type === 'ballot' ? job.command.command.type : job.command.type
}

/**
 * Returns the lines that overtake the waiting ballot papers after each batch of papers. Everybody asks for a
 * paper at the same time, and on a slow machine the discussion would stall until all were signed. The
 * commands of one connection keep their order, and so do all lines.
 */
export function prioritize(done: Job, waiting: readonly Job[]): Job[] {
  if (kind(done) !== 'drawPaper' || waiting.every((job) => kind(job) === 'drawPaper')) return []
  const lines: Job[] = []
  const drawing = new Set<number>()
  for (const job of waiting) {
    if (job.type !== 'command') break
    if (kind(job) === 'drawPaper') drawing.add(job.subscriber)
    else if (kind(job) !== 'say' || drawing.has(job.subscriber)) break
    else lines.push(job)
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
        return attendee
          ? [{ attendee, how, stays: hidesLosses(meeting, now) || staysUntilCount(meeting, member) }]
          : []
      })
      if (ended.length === 0) return nothing(run.length)
      const made = endConnections(ended, graceMs)
      const checkedOut = checkOut(
        meeting,
        ended.flatMap(({ attendee, how }) => (how === 'left' ? [attendee.id] : [])),
      )
      // If the write is refused, they are still checked in.
      return {
        ...decisionOf(checkedOut ? both(made, checkedOut) : made, run.length),
        fallbackFacts: fallbackFacts(made.facts),
      }
    }
    case 'site': {
      const { site, fingerprint, revision } = first
      if (site === undefined) return nothing(1)
      const followed = followSite(meeting, site, revision) ?? change({ lines: [] })
      const { write, facts } = withVisitorsForgotten(meeting, followed, now)
      // The view has changed since the site was read, so the fingerprint is out of date.
      if (revision !== meeting.revision) return anyway({ write, facts }, 1)
      return anyway({ write, facts: [...facts, { type: 'followed', fingerprint }] }, 1)
    }
    case 'cast': {
      const { results, made } = castBallots(meeting, first.poll, first.ballots, now, first.isInTime)
      return decisionOf(made, 1, [{ type: 'cast', job: first, results }])
    }
    case 'openUrn': {
      const counted = countUrn(meeting, first.poll, first.opened, now)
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
  const waiting: Credential[] = []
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
    if (text === disconnects.waiting) waiting.push(job.credential)
  }
  const listed = change({ lines: [] }, ...waitInLobby(meeting, waiting))
  if (joining.length === 0) return decisionOf(listed, run.length, answers)
  const joined = both(join(meeting, joining), listed)
  const onlyLooksIn = (job: JoinJob): boolean =>
    isAdjourned(meeting) ||
    notBackOnJoin(meeting, job) !== undefined ||
    (meeting.state === 'pending' && job.credential.startsInMs > arrivingMs)
  const revoked = revokeOnJoin(
    meeting,
    joining.flatMap((job) => (onlyLooksIn(job) ? [] : job.credential.id)),
  )
  return decisionOf(revoked ? both(joined, revoked) : joined, run.length, answers)
}

type AttendeeCommand = { job: CommandJob; attendee: Attendee }

const wasDone = (meeting: Meeting, { id, origin, member }: CommandJob): boolean =>
  id === null
    ? origin !== undefined && wasForwarded(meeting.forwarded, origin)
    : isDone(meeting, { member, id })

/** Lines are meant to overtake ballot papers: see `prioritize`. */
const comesTooLate = (meeting: Meeting, job: CommandJob): boolean =>
  job.origin !== undefined && isOvertaken(meeting.forwarded, job.origin) && kind(job) !== 'drawPaper'

/** Decides on commands, dropping those whose sender has been removed. */
function decideCommands(meeting: Meeting, run: readonly CommandJob[], now: Millis): MeetingDecision {
  // Every line passes here, and flatMap takes several times as long.
  const attendeeCommands = run
    .map((job) => ({
      job,
      attendee:
        job.booth === undefined
          ? attendeeBy(meeting, job.member, job.subscriber)
          : actingAs(meeting, job.member),
    }))
    .filter((one): one is AttendeeCommand => one.attendee !== undefined)
  const rejections = new Map<CommandJob, Rejection>()
  const asked: AttendeeCommand[] = []
  for (const one of attendeeCommands) {
    if (wasDone(meeting, one.job)) continue
    if (comesTooLate(meeting, one.job)) rejections.set(one.job, unavailable)
    else if (one.job.booth !== undefined && !mayBooth(meeting, one.job)) rejections.set(one.job, notPermitted)
    else asked.push(one)
  }
  const { outcomes, made } = carryOut(meeting, asked, now)
  const next = asked[outcomes.length]?.job
  asked.forEach(({ job }, n) => {
    const rejection = outcomes[n]
    if (rejection) rejections.set(job, rejection)
  })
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
      return { outcomes, made: remember(said, keysOf(heard)) }
    }
    case 'vote': {
      const votes = asked.flatMap(({ attendee, job: { command } }) =>
        command.type === 'vote' ? [{ ...command, by: attendee.id }] : [],
      )
      const { answers, change } = vote(meeting, votes, now)
      const done = keysOf(asked.filter((_, n) => answers[n] === null))
      return { outcomes: answers, made: remember(change, done) }
    }
    case 'open':
    case 'finish':
    case 'newPoll':
    case 'abortPoll':
    case 'kick':
    case 'endPoll':
    case 'endByMessage':
    case 'markGone':
    case 'extendPoll':
    case 'ballot':
    case 'assembly':
    case 'part': {
      const decided =
        authorise(first.attendee, command, meeting) ?? decide(meeting, first.attendee, command, now)
      if (isRejection(decided)) return { outcomes: [decided], made: none }
      // Only the desk may change what others have voted on.
      const advanceKnown = mayTouchAdvance(decided.write)
        ? isAtDesk(meeting, first.attendee) && command.advanceKnown
        : undefined
      if (advanceKnown !== undefined) decided.write.advanceKnown = advanceKnown
      if (command.type === 'newPoll' && !isRejection(command.draft) && command.draft.assembly?.isWorded)
        decided.write.isWorded = true
      const signed = withOrganiser(meeting, first.attendee, withActs(meeting, first.attendee, decided))
      return { outcomes: [null], made: remember(signed, keysOf([first])) }
    }
  }
}

/** The answer to a command that was rolled back for the sake of votes in advance. Such a command is never batched. */
export function declineForAdvance(
  meeting: Meeting,
  [job]: readonly Job[],
  values: { votes: number; lapsing: number },
): Answer[] | null {
  if (job?.type !== 'command') return null
  const by = meeting.attendees.get(job.member)
  const rejection = by && isAtDesk(meeting, by) ? refuse('advanceAffected', values) : refuse('advanceByChair')
  return [{ type: 'rejected', job, rejection }]
}

/** Answers a command whose write has found a reason against it in the database. */
export const declineWrite = ([job]: readonly Job[], rejection: Rejection): Answer[] | null =>
  job?.type === 'command' ? [{ type: 'rejected', job, rejection }] : null

/** The idempotency keys of the commands that may be sent again, by their clients or by other nodes. */
function keysOf(commands: readonly AttendeeCommand[]): IdempotencyKey[] {
  const keys: IdempotencyKey[] = []
  const origins: Origin[] = []
  for (const { job } of commands) {
    if (job.id !== null) keys.push({ member: job.member, id: job.id })
    if (job.origin) origins.push(job.origin)
  }
  return origins.length === 0 ? keys : keys.concat(keysOfOrigins(origins))
}

/** The change for a batch of lines, in order. */
export function say(meeting: Meeting, lines: { by: MemberId; text: string }[]): Change | Rejection {
  if (meeting.state === 'closed') return meetingClosed
  return change({ lines: lines.map(({ by, text }) => ({ sender: by, text })) })
}

/** Adds the idempotency keys of `commands` to a change. */
export function remember({ write, facts }: Change, commands: IdempotencyKey[]): Change {
  if (commands.length === 0) return { write, facts }
  return { write: { ...write, done: commands }, facts: [...facts, { type: 'commandsDone', commands }] }
}

type StoredLine = Pick<MessageData, 'id' | 'time' | 'date' | 'message'>

/** The result of a commit; `t`: the time of a line in the database's text form. */
type Committed = {
  lines: readonly (StoredLine & { t: string })[]
  /** The lines as the store wrote them, if it added keys or fingerprints to those of the decision. */
  written?: readonly LineDraft[]
  poll: { id: number; endsInMs: number } | null
  /** The voting roll, if the write asked for it. */
  roll?: PackedRoll
  /** The votes in advance, if the write has fixed the roll or changed their fate, and the rules allow them. */
  advance?: StoredAdvance
  /** The keys of the secret vote that the commit opened. */
  keys?: PublishedKeys
  /** The signatures of papers, in their order. */
  signed?: readonly string[]
}

/**
 * The facts of a durable decision: an opened poll first, the lines last. `committed` is null if nothing had to be
 * written. Throws if the commit's result is incomplete.
 */
export function factsOf(
  meeting: Meeting,
  { write, facts }: Pick<MeetingDecision, 'write' | 'facts'>,
  committed: Committed | null,
): Fact[] {
  const known: Fact[] = [...facts]
  if (write?.openPoll) {
    if (!committed?.poll) throw new Error('a poll was committed without an id')
    const { question, answers, assembly } = write.openPoll
    const packed = assembly && {
      ...assembly.terms,
      electors: assembly.electors.flatMap(({ member, barred }) => (barred ? [] : [member])),
      casters: [],
      ...(assembly.hall && { hall: assembly.hall }),
      ...(assembly.held && { held: assembly.held }),
      ...(assembly.leftOut && { leftOut: assembly.leftOut }),
      ...(committed.keys && {
        secret: { ...committed.keys, ...newSecret(write.openPoll.minutes, assembly.terms) },
      }),
    }
    const poll = { ...committed.poll, question, answers, ...(packed && { assembly: packed }) }
    known.unshift({ type: 'pollOpened', poll })
  }
  const signatures = (committed?.signed ?? []).values()
  const withSignature = (blinded: string): { blinded: string; signed: string } => {
    const { done, value: signed } = signatures.next()
    if (done) throw new Error('a paper was not signed')
    return { blinded, signed }
  }
  for (const { more, ...first } of write?.ballot?.papers ?? []) {
    const paper = {
      ...first,
      ...withSignature(first.blinded),
      ...(more && { more: more.map(withSignature) }),
    }
    known.push({ type: 'assembly', fact: { type: 'paperDrawn', paper } })
  }
  const readRoll = write?.assembly?.readRoll
  if (readRoll) {
    if (!committed?.roll) throw new Error('the roll was not read')
    const fact = { type: 'rollRead', people: committed.roll, isFixed: readRoll === 'fixed' } as const
    known.push({ type: 'assembly', fact })
  }
  if (committed?.advance)
    known.push({ type: 'assembly', fact: { type: 'advanceRead', advance: committed.advance } })
  const last = committed?.lines.at(-1)
  if (write && committed && last)
    known.push({
      type: 'said',
      lines: linesOf(meeting, committed.written ?? write.lines, committed.lines),
      time: last.t,
    })
  return known
}

/** A commit's lines as members see them. */
function linesOf(
  meeting: Meeting,
  drafts: readonly LineDraft[],
  stored: readonly StoredLine[],
): MessageData[] {
  return stored.map(({ id, time, date, message }, index) => {
    const draft = drafts[index]
    if (!draft) throw new Error('more lines were stored than written')
    if (draft.sender === null) {
      // A trigger of the site may have changed the text.
      const said = message === draft.text ? { code: draft.code, values: draft.values } : saidIn(message)
      return { id, time, date, from: -1, fromname: '', color: 'sys', message, ...said }
    }
    const from = draft.sender
    const sender = meeting.attendees.get(from) ?? meeting.departed.get(from)
    return { id, time, date, from, fromname: sender?.name ?? '', color: sender?.color ?? 'sys', message }
  })
}
