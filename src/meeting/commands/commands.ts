import { both, type Change, change, changeOf } from '../model/change.ts'
import { type LineDraft, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { closeItem } from '../parts/agenda/agenda.ts'
import { type AssemblyCommand, decideAssembly, isTieOpen, noRules } from '../assembly/commands.ts'
import { noteOnPutting } from '../parts/agenda/terms-acts.ts'
import { sameQuestionMs } from '../voting/repeat.ts'
import { putToMeeting } from '../assembly/questions.ts'
import { nameIn } from '../voting/names.ts'
import { voteRefusal, awaitsHall } from '../voting/right.ts'
import { decideInPart, rightFor } from '../assembly/parts.ts'
import {
  type BallotCommand,
  lockUrn,
  decideBallot,
  lastCall,
  type Opened,
  readUrn,
} from '../parts/ballot/rules.ts'
import { endingAtDeadline, papersMinutes, papersOut, voteElsewhere } from '../parts/ballot/state.ts'
import { disconnects, kickedForGood } from '../model/disconnects.ts'
import type { PartCommand } from '../model/parts.ts'
import { type Poll, type PollDraft, type PollEnding, questionOf } from '../model/poll.ts'
import { type Attendee, isAdjourned, mayHaveAdjourned, isInAssembly, type Meeting } from '../model/view.ts'
import { meetingClosed, notPermitted, refuse } from '../model/rejections.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import type { CastVote } from '../model/facts.ts'
import { revokeForLate } from '../parts/hall/late.ts'
import { hasOffice, type Role } from '../parts/office/data.ts'
import { castVote, endingLines, type Vote } from './poll.ts'
import { depart } from '../model/departure.ts'
import { recordFinding } from '../voting/final-attendance.ts'
import { countQuestion } from './count.ts'
import { onlyPrepares } from './organisers.ts'
import { isClerk } from '../../secretariat/organiser-id.ts'
import { beginTypingUp, isTypedUp } from '../parts/details/typed-up.ts'
import { withVisitorsForgotten } from '../voting/sleepers.ts'
import { setDeadline } from '../voting/deadline.ts'
import { unsureQuorumRefusal } from '../assembly/unsure-quorum.ts'
import {
  findMissing,
  goOnWithoutAbsent,
  markGoneBetween,
  markGoneInHall,
  startWithoutSleepers,
  withoutMarked,
} from './going-on.ts'
import { nameSkipped } from './waiting.ts'

/** A command about the running poll may name it: it is then refused if that poll is over. */
export type OfPoll = { poll?: number }

export type Command =
  | { type: 'say'; text: string }
  | ({ type: 'vote' } & Omit<Vote, 'by'>)
  | { type: 'open'; isTypedUp?: true }
  | { type: 'finish' }
  | { type: 'newPoll'; draft: PollDraft | Rejection }
  | ({ type: 'abortPoll' } & OfPoll)
  /** An admin's message `/end`, on a page that has no button for it. */
  | { type: 'endByMessage' }
  | { type: 'kick'; target: { member: MemberId; canRejoin: boolean } | Rejection }

/** The additional commands of `plenum.v1`. */
export type V1Command =
  | { type: 'assembly'; command: AssemblyCommand }
  | ({ type: 'ballot'; command: BallotCommand } & OfPoll)
  | PartCommand
  | ({ type: 'endPoll'; to?: 'count' | 'giveup'; gone?: MemberId[] } & OfPoll)
  | { type: 'markGone'; gone?: MemberId[] }
  | ({ type: 'extendPoll'; minutes: number | Rejection } & OfPoll)

const noPoll = refuse('noPoll')
const tieFirst = refuse('tieFirst')

const isPreparing = (command: Command | V1Command): boolean =>
  command.type === 'assembly' ||
  (command.type === 'part' && ['agenda', 'details', 'floor', 'office'].includes(command.part))

function adjourns(given: PartCommand): boolean {
  if (given.part !== 'sittings' || isRejection(given.command)) return false
  const { command } = given
  return command.type === 'adjourn' || (command.type === 'wasadjourned' && command.yes)
}

function goneFromHall(given: PartCommand): MemberId[] | undefined {
  if (given.part !== 'hall' || isRejection(given.command)) return undefined
  return given.command.type === 'confirmcount' ? given.command.gone : undefined
}

/**
 * Checks the attendee's permission for a command. This is the only place where commands' roles are checked.
 */
export function authorise(
  attendee: Attendee,
  command: Command | V1Command,
  { assembly }: Pick<Meeting, 'assembly'> = {},
): Rejection | null {
  const isOfficer = (role: Role): boolean => hasOffice(assembly?.parts.office ?? [], attendee.id, role)
  if (onlyPrepares(attendee) && !isPreparing(command)) return notPermitted
  if (isClerk(attendee.id) && command.type === 'part' && command.wire === 'raise') return notPermitted
  switch (command.type) {
    case 'say':
    case 'vote':
      return null
    case 'assembly':
      return attendee.admin || ['delegate', 'decline'].includes(command.command.type) ? null : notPermitted
    case 'ballot': {
      const { type } = command.command
      // Being a chair does not make somebody a teller.
      if (type === 'sealUrn') return isOfficer('teller') ? null : notPermitted
      return attendee.admin || type === 'drawPaper' || type === 'countersign' ? null : notPermitted
    }
    case 'part': {
      const right = rightFor(command)
      return attendee.admin || right === 'everybody' || (right !== 'chair' && isOfficer(right))
        ? null
        : notPermitted
    }
    case 'endPoll':
    case 'endByMessage':
    case 'markGone':
    case 'extendPoll':
    case 'open':
    case 'finish':
    case 'newPoll':
    case 'abortPoll':
    case 'kick':
      return attendee.admin ? null : notPermitted
  }
}

/**
 * Decides a batch of votes. It stops after the last missing vote, which ends the poll, and before a member's
 * second vote. `answers` has a rejection or null for each vote consumed.
 */
export function vote(
  meeting: Meeting,
  votes: readonly Vote[],
  now: Millis,
): { answers: (Rejection | null)[]; change: Change } {
  const { poll } = meeting
  const answers: (Rejection | null)[] = []
  const lines: LineDraft[] = []
  const cast: CastVote[] = []
  const voters = new Set<MemberId>()
  let missing = meeting.awaited.voters.size
  for (const one of votes) {
    const { by, for: member = by } = one
    if (voters.has(member)) break
    if (isClerk(by)) {
      answers.push(notPermitted)
      continue
    }
    const outcome = castVote(poll, one, meeting.attendees.get(by)?.name ?? nameIn(meeting, by) ?? '', now, {
      principal: member === by ? null : (meeting.assembly?.roll?.get(member)?.name ?? ''),
      refusal: () => (poll?.secret ? voteElsewhere : poll && voteRefusal(meeting, poll, by, member)),
    })
    answers.push(isRejection(outcome) ? outcome : null)
    if (!outcome || isRejection(outcome)) continue
    voters.add(member)
    if (poll?.mode === 'named') lines.push(outcome.line)
    cast.push({ member, answer: outcome.answer, ...(member !== by && { by }) })
    if (poll?.ledger.entries.get(member)?.state !== 'cast' && --missing === 0) break
  }
  if (!poll || cast.length === 0) return { answers, change: change({ lines }) }
  const write = { lines, votes: { poll: poll.id, cast } }
  return { answers, change: change(write, { type: 'voted', votes: cast }) }
}

/** Decides any command except lines and votes. `by` must already be authorized. */
export function decide(
  meeting: Meeting,
  by: Attendee,
  command: Exclude<Command, { type: 'say' | 'vote' }> | V1Command,
  now: Millis,
): Change | Rejection {
  if (meeting.state === 'closed') return meetingClosed
  if ('poll' in command && command.poll !== meeting.poll?.id)
    return meeting.poll ? refuse('otherPoll') : noPoll
  switch (command.type) {
    case 'open': {
      const opened = command.isTypedUp ? openToTypeUp(meeting, by) : open(meeting, by)
      return isRejection(opened) ? opened : withVisitorsForgotten(meeting, opened, now)
    }
    case 'finish':
      return finish(meeting, by, now)
    case 'newPoll':
      return openPoll(meeting, by, command.draft, now)
    case 'abortPoll':
      return meeting.poll ? endPoll(meeting.poll, 'aborted', meeting, now) : noPoll
    case 'kick':
      return kick(meeting, by, command.target)
    case 'endPoll':
      return meeting.poll && awaitsHall(meeting, meeting.poll)
        ? refuse('hallAwaited')
        : endEarly(meeting, by, command, now)
    case 'endByMessage':
      if (meeting.assembly) return refuse('endElsewhere')
      return meeting.poll
        ? both(nameSkipped(meeting, by), endPoll(meeting.poll, 'ended', meeting, now))
        : noPoll
    case 'markGone':
      return meeting.poll ? refuse('pollUnderWay') : markGoneBetween(meeting, by, command.gone)
    case 'extendPoll':
      return extendPoll(meeting, command.minutes, now)
    case 'ballot': {
      const decided = decideBallot(meeting, by, command.command)
      if (isRejection(decided) || command.command.type !== 'openUrn' || !meeting.poll) return decided
      const { gone } = command.command
      const opened = both(goOnWithoutAbsent(meeting, by, meeting.poll, gone), decided)
      const finding = findMissing(meeting, by, gone)
      return finding ? both(opened, recordFinding(meeting.poll.id, finding)) : opened
    }
    case 'assembly':
      return decideAssembly(meeting, by, command.command)
    case 'part': {
      if (adjourns(command) && isTieOpen(meeting)) return tieFirst
      if (!isInAssembly(meeting)) return noRules
      const decided = decideInPart(meeting, by, command, now)
      const gone = goneFromHall(command)
      return gone && !isRejection(decided) ? both(markGoneInHall(meeting, by, gone), decided) : decided
    }
  }
}

function open({ state, attendees }: Meeting, by: Attendee): Change | Rejection {
  if (state === 'open') return refuse('alreadyOpen')
  const lines = [systemLine('opened'), systemLine('recording')]
  if (state === 'finished') lines.unshift(systemLine('reopened', { by: by.name }))
  const opened = change(
    {
      lines,
      state: { from: state, to: 'open' },
      ...(state === 'finished' && { reopenedBy: { id: by.id, name: by.name } }),
    },
    { type: 'stateChanged', state: 'open' },
  )
  const organisers = Array.from(attendees.values())
    .filter(onlyPrepares)
    .map((attendee) => ({ attendee, told: disconnects.inProgress, lost: false }))
  return organisers.length === 0 ? opened : both(depart(organisers, []), opened)
}

function openToTypeUp(meeting: Meeting, by: Attendee): Change | Rejection {
  const opened = open(meeting, by)
  if (isRejection(opened)) return opened
  const begun = beginTypingUp(meeting, by)
  return isRejection(begun) ? begun : both(opened, begun)
}

function finish(meeting: Meeting, by: Attendee, now: Millis): Change | Rejection {
  const { state, poll } = meeting
  if (state === 'finished') return refuse('alreadyFinished')
  if (state === 'pending') return refuse('notOpen')
  // The question could end in a tie, which would then be decided after the end of the permanent record.
  if (questionOf(poll)) return refuse('voteUnderWay')
  if (isTieOpen(meeting)) return tieFirst
  const { write, facts } = both(
    poll ? endPoll(poll, 'finished', meeting, now) : change({ lines: [] }),
    isInAssembly(meeting) ? closeItem(meeting, by) : change({ lines: [] }),
  )
  return {
    write: {
      ...write,
      lines: [...write.lines, systemLine('finished')],
      state: { from: 'open', to: 'finished' },
    },
    facts: [...facts, { type: 'stateChanged', state: 'finished' }],
  }
}

/** The `pollOpened` fact is added after the commit, which assigns the poll's id. */
function openPoll(
  meeting: Meeting,
  by: Attendee,
  draft: PollDraft | Rejection,
  now: Millis,
): Change | Rejection {
  const { state, poll, endedPolls } = meeting
  if (isRejection(draft)) return draft
  if (state !== 'open') return refuse('notOpen')
  if (isAdjourned(meeting)) return refuse('adjourned')
  if (poll) return refuse('pollUnderWay')
  if (isTieOpen(meeting)) return tieFirst
  if (draft.assembly && mayHaveAdjourned(meeting)) return refuse('longSilence')
  if (isTypedUp(meeting) && !draft.assembly?.manner) return refuse('notDatedBack')
  const endedAt = endedPolls.get(draft.question)
  // No vote can be on its way to a declaration, or to hands that are entered again.
  const last = meeting.assembly?.parts.declared.findLast(({ question }) => question === draft.question)
  const mendsSlip = draft.assembly?.manner === 'hands' && meeting.result?.annulled?.slipBy !== undefined
  const takesVotes = !draft.assembly?.declared && !last?.declared && !mendsSlip
  if (takesVotes && endedAt !== undefined && now < endedAt + sameQuestionMs) return refuse('justAsked')
  const lines = [systemLine('pollOpened', { question: draft.question })]
  const { assembly, ...plain } = draft
  if (!assembly) return change({ lines, openPoll: { ...plain, by: by.id } })
  // Where latecomers have no vote, sleepers lose theirs as the question is put.
  const skipsSleepers = !assembly.declared && !meeting.assembly?.rules.latecomersVote
  const put = putToMeeting(
    skipsSleepers ? withoutMarked(meeting, assembly.gone) : meeting,
    by,
    assembly,
    plain,
  )
  if (isRejection(put)) return put
  const isUncounted = assembly.declared !== undefined || assembly.manner === 'assent'
  const unsure =
    isUncounted &&
    put.question.terms.census.quorate &&
    unsureQuorumRefusal(meeting, (without) =>
      putToMeeting(without, by, { ...assembly, anyway: false }, plain),
    )
  if (unsure) return unsure
  const quorate = meeting.assembly?.census?.quorate === true
  const minutes = draft.minutes + (assembly.mode === 'secret' ? papersMinutes : 0)
  const putNote = meeting.assembly && noteOnPutting(meeting.assembly, put.question.terms, assembly)
  const opened = changeOf(
    {
      lines: [...lines, ...put.lines],
      openPoll: { ...plain, minutes, by: by.id, assembly: put.question },
      assembly: { quorate },
      ...(putNote && { putNote }),
    },
    { type: 'quorumRecorded', quorate },
  )
  if (!skipsSleepers) return opened
  return both(opened, startWithoutSleepers(meeting, by, put.question.terms.number, assembly.gone))
}

/**
 * A chair ends the poll, to count it or to give up a sealed urn that waits for its key. Without `to` the phase decides
 * which.
 */
function endEarly(
  meeting: Meeting,
  by: Attendee,
  { to, gone }: Extract<V1Command, { type: 'endPoll' }>,
  now: Millis,
): Change | Rejection {
  const { poll } = meeting
  if (!poll) return noPoll
  const phase = poll.secret?.phase
  if (to === 'giveup')
    return phase === 'closed'
      ? withoutResult(meeting, poll, systemLine('keyGivenUp', { by: by.name }), now)
      : refuse('urnNotWaiting')
  if (to === 'count' && phase === 'papers') return refuse('urnNotOpen')
  // It is counted as soon as a key arrives.
  if (to === 'count' && phase === 'closed') return change({ lines: [] })
  if (poll.secret) return lastCall(poll, now) ?? endPoll(poll, 'ended', meeting, now)
  const finding = findMissing(meeting, by, gone)
  const ended = endPoll(finding ? { ...poll, finding } : poll, 'ended', meeting, now)
  return both(goOnWithoutAbsent(meeting, by, poll, gone), ended)
}

const withoutResult = (meeting: Meeting, poll: Poll, why: LineDraft, now: Millis): Change =>
  both(change({ lines: [why] }), countPoll(poll, 'aborted', meeting, now))

/**
 * Ends a poll. A sealed urn is first closed to await a teller's
 * key. If none opens it in time, the vote is void. So is one whose urn never took ballots.
 */
export function endPoll(poll: Poll, ending: PollEnding, meeting: Meeting, now: Millis): Change {
  if (ending === 'aborted') return countPoll(poll, ending, meeting, now)
  const phase = poll.secret?.phase
  if (phase === 'papers') return withoutResult(meeting, poll, systemLine('urnNeverOpened'), now)
  if (phase === 'closed') return withoutResult(meeting, poll, systemLine('keysLost'), now)
  return lockUrn(poll) ?? countPoll(poll, ending, meeting, now)
}

/**
 * Ends a secret vote whose urn a teller's key has opened. Returns null if the vote was not waiting for that.
 */
export function countUrn(meeting: Meeting, asked: number, opened: Opened, now: Millis): Change | null {
  const found = readUrn(meeting, asked, opened)
  if (!found) return null
  const { poll, read } = found
  const areAllIn = poll.secret?.urn.size === papersOut(poll)
  return both(read, countPoll(poll, areAllIn ? 'voted' : endingAtDeadline(poll), meeting, now))
}

function countPoll(poll: Poll, ending: PollEnding, meeting: Meeting, now: Millis): Change {
  const [counted, revoked] = [countVotes(poll, ending, meeting, now), revokeForLate(meeting, poll)]
  return revoked ? both(counted, revoked) : counted
}

function countVotes(poll: Poll, ending: PollEnding, meeting: Meeting, now: Millis): Change {
  if (poll.kind !== 'plain' && ending !== 'aborted' && isInAssembly(meeting))
    return countQuestion(meeting, poll, ending, now)
  const isSecret = poll.secret && { isSecret: true }
  return change(
    { lines: endingLines(poll, ending), endPoll: { id: poll.id, ending, ...isSecret } },
    { type: 'pollEnded', ending },
  )
}

function extendPoll({ poll }: Meeting, minutes: number | Rejection, now: Millis): Change | Rejection {
  if (isRejection(minutes)) return minutes
  if (!poll) return noPoll
  const line = systemLine('pollExtended', { minutes })
  // The hall may have been counting for longer than the extension lasts.
  const from = Math.max(poll.endsAt, now)
  return setDeadline(poll, now, { endsInMs: from - now + minutes * 60_000, line })
}

function kick(
  meeting: Meeting,
  by: Attendee,
  target: { member: MemberId; canRejoin: boolean } | Rejection,
): Change | Rejection {
  if (isRejection(target)) return target
  const attendee = meeting.attendees.get(target.member)
  if (!attendee) return refuse('notHere')
  if (attendee.id === by.id) return refuse('kickSelf')
  const { id, name } = attendee
  const { write, facts } = depart(
    [{ attendee, told: target.canRejoin ? disconnects.kicked : kickedForGood, lost: false }],
    [systemLine('kicked', { name, by: by.name })],
  )
  if (target.canRejoin) return { write, facts }
  return {
    write: { ...write, ban: { member: id, by: by.id } },
    facts: [...facts, { type: 'banned', members: [id] }],
  }
}
