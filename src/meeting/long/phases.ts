// How a long vote moves from phase to phase, by the clock and by its officers' acts. Pure functions: each returns the
// step that `takeStep` stores, returns null if there is nothing to do, or throws why it is refused.

import type { ISql, PendingQuery, Row } from 'postgres'
import { cutShort, msBetween, type Period, tenthOf } from '../incidents/outages.ts'
import type { Post, Recipients } from '../../secretariat/post.ts'
import type { MemberId } from '../model/member.ts'
import { type Ending, type Instant, longLimits, type VoteHead } from './data.ts'
import { type Happening, holdsAmong, type Incident } from '../incidents/kinds.ts'
import { reject } from '../../hub/rejection.ts'
import { Refused, refused } from './refused.ts'
import type { Stage } from './secret/data.ts'
import { type Phase, phaseHas, phasesWith, wasSent } from '../voting/phase-kinds.ts'

export type State = Pick<VoteHead, 'phase' | 'now' | 'opens' | 'until' | 'calledOff' | 'heldUntil'> & {
  terms?: Pick<VoteHead['terms'], 'paperDays' | 'byPost' | 'holdDays'>
  /** Set at the deadline if somebody whose form was printed or exported has not answered. */
  hasFormsOut?: boolean
}

/** What changes, what the minutes say of it, and who is told. `ending` closes the vote. */
export type Step = Readonly<{
  phase?: Phase
  until?: Instant
  heldUntil?: Instant
  ending?: Ending
  /** Set if nothing of a secret vote may be decrypted any more. */
  dropsKeys?: true
  incident?: Happening
  mail?: Readonly<{ to: Recipients; post: Post }>
}>

/** An opening within this time of the planned one is not late. */
export const lateSeconds = 120
/** The clock leaves a sign of life this often, and at every tick in the minute before a closing. */
export const signSeconds = 30
/** A longer silence means that no server ran: in that last minute, and at any other time. */
export const silenceSeconds = { atEnd: 3, usual: 3 * signSeconds }
/** Every longer outage is an incident. */
const outageMs = 15 * 60_000
/** The wait for forms that are out, unless the terms name another. */
export const usualPaperDays = 3
const dayMs = 86_400_000

export const isBefore = (one: Instant, other: Instant): boolean => Date.parse(one) < Date.parse(other)

export const isUnopened = ({ phase }: State): boolean => phaseHas(phase, 'isUnopened')

export function requireUnopened(vote: State): void {
  if (!isUnopened(vote)) throw refused('voteOpened')
}

/** A vote whose answers a restore has lost can only be called off. */
export function requireAnswersKept({ areAnswersLost }: Pick<VoteHead, 'areAnswersLost'>): void {
  if (areAnswersLost) throw refused('answersLost')
}

/** `waitedMs` is the time since the request arrived: one that came in time is not late for having queued. */
export const arrivedBefore = (
  { now }: Pick<State, 'now'>,
  waitedMs: number,
  deadline: Instant | null,
): boolean => deadline !== null && Date.parse(now) - waitedMs < Date.parse(deadline)

/** The time that an answer gets. It follows all that was stored before it, but is within the period however long it has queued. */
export const castingTime = ({ now, until }: State): Instant =>
  new Date(Math.min(Date.parse(now), Date.parse(until) - 1)).toISOString()

export function requireOpen(vote: State, waitedMs = 0): void {
  if (isUnopened(vote)) throw refused('notOpenYet')
  // Programs know this refusal by the code of a vote that is over.
  if (vote.phase === 'interrupted' && isBefore(vote.now, vote.until))
    throw new Refused(reject('The vote waits for a new end', { code: 'voteOver' }), 409)
  if (!phaseHas(vote.phase, 'takesAnswers') || !arrivedBefore(vote, waitedMs, vote.until))
    throw refused('voteOver')
}

/** SQL for whether long vote `v` takes votes now. It repeats `requireOpen`. */
export const isOpenVote = (sql: ISql): PendingQuery<Row[]> =>
  sql`(v.phase in ${phasesWith(sql, 'takesAnswers')} and v.until > now())`

/** SQL for whether long vote `v` takes no more votes. It is false where there is no such vote. */
export const isClosedVote = (sql: ISql): PendingQuery<Row[]> =>
  sql`coalesce(v.phase not in ${phasesWith(sql, 'isUnopened')} and not ${isOpenVote(sql)}, false)`

/** Nothing reopens: officers can act only on a vote that is open, or that an incident has interrupted. */
export function requireRunning(vote: State): void {
  const isPaused = phaseHas(vote.phase, 'isRunning') && !phaseHas(vote.phase, 'takesAnswers')
  if (!isPaused) requireOpen(vote)
}

function paperDaysOf(vote: State): number {
  const { terms, hasFormsOut } = vote
  const awaitsForms = hasFormsOut === true || (isWaitingForPaper(vote) && !terms?.byPost)
  return terms?.paperDays ?? (awaitsForms ? usualPaperDays : 0)
}

const expectsPaper = (vote: State): boolean => paperDaysOf(vote) > 0 || vote.terms?.byPost === true

/** Paper and the voting list can also be corrected while the count waits for paper. */
export function requireUncounted(vote: State): void {
  if (!expectsPaper(vote) || !phaseHas(vote.phase, 'awaitsCount')) requireRunning(vote)
}

export function requireCounted({ phase }: State): void {
  if (!phaseHas(phase, 'isCounted')) throw refused('notCounted')
}

/** Hands a draft to the clock. */
export const release = (vote: State): Step | null => (isUnopened(vote) ? { phase: 'waiting' } : null)

export const isDueToOpen = ({ phase, now, opens }: State): boolean =>
  phase === 'waiting' && !isBefore(now, opens)

/** An election does not open by itself if an outage or a restore may have kept a name off its ballot. An officer moves the deadline, or sends it again. */
export function afterCutNominations(
  vote: Pick<VoteHead, 'nominationsUntil' | 'acceptUntil'>,
  incidents: readonly Incident[],
): Step | null {
  const unanswered = incidents.slice(incidents.findLastIndex(({ type }) => type === 'unopened') + 1)
  const gaps = unanswered.filter((one) => one.type === 'outage' || one.type === 'restored')
  for (const cause of ['outage', 'restored']) {
    const own = gaps.filter(({ type }) => type === cause)
    if ([vote.nominationsUntil, vote.acceptUntil].some((end) => end !== null && cutShort(own, end)))
      return { phase: 'draft', incident: { type: 'unopened', cause } }
  }
  return null
}

/** `planned` is the period that members were promised. A vote that has lost a tenth of it waits for a new end. */
export function opening(vote: State, planned: Period = vote, wasRestored = false): Step {
  requireUnopened(vote)
  const { now, until } = vote
  // The server that a restore has replaced may have run all the time.
  if (!isBefore(now, until) && !wasRestored)
    return { phase: 'interrupted', incident: { type: 'outage', from: vote.opens, until: now } }
  const open: Step = { phase: 'open', mail: { to: 'voters', post: { kind: 'opening' } } }
  const lateMs = msBetween(planned.opens, now)
  if (vote.phase === 'draft' || lateMs <= lateSeconds * 1000) return open
  const isShort = lateMs - msBetween(planned.until, until) >= tenthOf(planned)
  const incident: Happening = { type: 'late', from: planned.opens, until: now, isShort }
  return isShort ? { phase: 'interrupted', incident } : { ...open, incident }
}

/** Records that no server has run since a time, if that is more than 15 minutes ago. */
export const longOutage = ({ now, until }: State, from: Instant): Step | null =>
  isBefore(from, until) && msBetween(from, now) > outageMs
    ? { incident: { type: 'outage', from, until: now } }
    : null

/** In an open vote a shorter gap matters too if it comes near the end, or takes a tenth of the period. */
export function outage(vote: State, since: Instant): Step | null {
  const { phase, now, opens, until } = vote
  if (phase === 'waiting') return longOutage(vote, since)
  if (phase === 'collecting') return longOutage({ ...vote, until: paperDeadline(vote) }, since)
  if (phase === 'counted') return longOutage({ ...vote, until: vote.heldUntil ?? now }, since)
  const from = isBefore(since, opens) ? opens : since
  const gapMs = msBetween(from, now)
  if (phase !== 'open' || isBefore(until, from) || gapMs <= silenceSeconds.atEnd * 1000) return null
  const incident: Happening = { type: 'outage', from, until: now }
  if (!isBefore(now, until)) return { phase: 'interrupted', incident }
  const isCertain = gapMs > silenceSeconds.usual * 1000 || msBetween(from, until) < 60_000
  const matters = msBetween(now, until) < outageMs || gapMs >= tenthOf(vote)
  return isCertain && matters ? { incident } : longOutage(vote, from)
}

export const closing = (ending: Ending): Step => ({ phase: 'counting', ending })

export const isDueToClose = ({ phase, now, until }: State): boolean =>
  phase === 'open' && !isBefore(now, until)

export const isEndDeferred = ({ now }: State, lastPaper?: Extract<Incident, { type: 'paper' }>): boolean =>
  lastPaper?.defersEnd === true && msBetween(lastPaper.at, now) < dayMs

export const isWaitingForPaper = ({ phase }: State): boolean => phase === 'collecting'

/** That wait has no deadline: the postal ballots of a secret vote cannot be added later. */
export const isWaitingForPost = (vote: State): boolean =>
  isWaitingForPaper(vote) && vote.terms?.byPost === true

/** When a vote stops waiting for paper. */
export const paperDeadline = (vote: State): Instant =>
  new Date(Date.parse(vote.until) + paperDaysOf(vote) * dayMs).toISOString()

export const waitingForPaper = (vote: State): Step => ({
  phase: 'collecting',
  incident: vote.terms?.byPost ? { type: 'awaitsPost' } : { type: 'collecting', until: paperDeadline(vote) },
})

export const closingUnlessHeld = (holds: readonly Incident[]): Step =>
  holds.length > 0 ? { phase: 'interrupted', incident: { type: 'held' } } : closing('time')

/** Closes a vote whose time is up, unless incidents hold it or it waits for paper. */
export function closingOnTime(vote: State, holds: readonly Incident[] = []): Step | null {
  if (!isDueToClose(vote)) return null
  return expectsPaper(vote) && holds.length === 0 ? waitingForPaper(vote) : closingUnlessHeld(holds)
}

/** Holds the result that has just been counted, if the terms say so. */
export function holding({ terms, now, calledOff }: State): Step | null {
  if (!terms?.holdDays || calledOff !== null) return null
  const heldUntil = new Date(Date.parse(now) + terms.holdDays * dayMs).toISOString()
  return { phase: 'counted', heldUntil, incident: { type: 'counted', until: heldUntil } }
}

/** Leaves officers as long with a held result as they have lost, up to a day. A restore may have undone their work, so it gives the day. */
export function postponement({ phase, now, heldUntil }: State, lostSince?: Instant): Step | null {
  if (phase !== 'counted' || !heldUntil) return null
  const lostMs = lostSince ? msBetween(lostSince, isBefore(now, heldUntil) ? now : heldUntil) : dayMs
  const until = new Date(Date.parse(now) + Math.min(lostMs, dayMs)).toISOString()
  return isBefore(heldUntil, until) ? { heldUntil: until, incident: { type: 'postponed', until } } : null
}

export function announcement({ phase, now, heldUntil }: State, by?: string): Step | null {
  // It has been postponed since the clock looked.
  if (by === undefined && isBefore(now, heldUntil ?? now)) return null
  if (phase === 'counted')
    return {
      phase: 'counting',
      incident: by === undefined ? { type: 'announcedByClock' } : { type: 'announced', by },
    }
  if (phase !== 'over' && !heldUntil) throw refused('notCounted')
  return null
}

/** Ends a vote that is counted. */
export const completion = ({ phase }: State): Step | null => (phase === 'counting' ? { phase: 'over' } : null)

export function extension(vote: State, until: Instant, by: string): Step | null {
  requireRunning(vote)
  // The same request again.
  if (vote.phase === 'open' && until === vote.until) return null
  const isTooLong = Date.parse(until) - Date.parse(vote.opens) > longLimits.days * dayMs
  if (!isBefore(vote.until, until) || !isBefore(vote.now, until) || isTooLong) throw refused('notLater')
  return {
    phase: 'open',
    until,
    incident: { type: 'extended', from: vote.until, until, by },
  }
}

/** Has the votes counted as they are, although members may have been kept from voting. */
export function countingAnyway(vote: State, by: string, holds: readonly Incident[], reason?: string): Step {
  const { phase, now, until } = vote
  if (phase !== 'interrupted') throw refused('notInterrupted')
  if (isBefore(now, until)) throw refused('needsNewEnd')
  // Existing programs answer an outage at the closing time without a reason.
  const isOutageAtEnd =
    holds.every(({ type }) => type === 'outage') &&
    holds.some((one) => one.type === 'outage' && !isBefore(one.until, until))
  // With days for paper, a request without a reason says that all paper is entered, and must not mean both.
  if (reason === undefined && (!isOutageAtEnd || paperDaysOf(vote) > 0)) throw refused('needsReason')
  return {
    ...closing('time'),
    incident: { type: 'countedAnyway', by, ...(reason !== undefined && { reason }) },
  }
}

/** Ends a vote without a count, as when its question is wrong. One that has not opened has no record, so it is over at once. */
export function callingOff(vote: State, reason: string, by: string, incidents: Incident[] = []): Step | null {
  // The same request again.
  if (vote.calledOff !== null) return null
  const isExpected = isUnopened(vote) && wasSent({ ...vote, incidents })
  // While paper is entered, officers may know the result and must have no veto, so it takes a hold.
  const isHeld = isWaitingForPaper(vote) && holdsAmong(incidents, vote).length > 0
  if (!isExpected && !isHeld) requireRunning(vote)
  const step: Step = { ...closing('calledOff'), dropsKeys: true, incident: { type: 'calledOff', reason, by } }
  const post: Post = { kind: 'calledOff', reason, wasUnopened: true }
  return isUnopened(vote) ? { ...step, phase: 'over', mail: { to: 'all', post } } : step
}

/** `name` is null for somebody who has no link to this vote, or no right to vote. */
type Forgotten = Readonly<{ member: MemberId; name: string | null; isListed: boolean; reason: string }>

/** Adds somebody who was not on the voting list at the opening. */
export function addition(
  vote: State,
  { member, name, isListed, reason }: Forgotten,
  by: string,
): Step | null {
  requireRunning(vote)
  if (isListed) return null
  if (name === null) throw refused('notInvited')
  return { incident: { type: 'added', member, name, reason, by } }
}

/** Gives up the count of a secret vote whose tellers have lost too many codes, or whose server has lost its key. */
export function givingUp(
  election: Readonly<{ stage: Stage; hasKey: boolean }> | null,
  reason: string,
  by: string,
): Step | null {
  if (!election) throw refused('noElection')
  if (election.stage === 'abandoned') return null
  if (!waitsForTellers(election) && (election.stage !== 'finishing' || election.hasKey))
    throw refused('notWaitingForTellers')
  return { dropsKeys: true, incident: { type: 'abandoned', reason, by } }
}

export const waitsForTellers = ({ stage }: { stage: Stage }): boolean =>
  stage === 'shuffling' || stage === 'decrypting'
