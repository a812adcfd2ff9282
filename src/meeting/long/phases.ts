// How a long vote moves from phase to phase, by the clock and by its officers' acts. Pure functions: each returns the
// step that `takeStep` stores, returns null if there is nothing to do, or throws why it is refused.

import type { Post, Recipients } from '../../secretariat/post.ts'
import type { MemberId } from '../model/member.ts'
import { type Ending, type Happening, type Instant, longLimits, type Phase, type VoteHead } from './data.ts'
import { refused } from './refused.ts'
import type { Stage } from './secret/data.ts'

type State = Pick<VoteHead, 'phase' | 'now' | 'opens' | 'until' | 'calledOff'>

/** What changes, what the minutes say of it, and who is told. `ending` closes the vote. */
export type Step = Readonly<{
  phase?: Phase
  until?: Instant
  ending?: Ending
  /** Set if nothing of a secret vote may be decrypted any more. */
  dropsKeys?: true
  incident?: Happening
  mail?: Readonly<{ to: Recipients; post: Post }>
}>

/** The closing waits at least this long after the end, so that each node can report its backlog. */
export const graceSeconds = 1
const dayMs = 86_400_000

export const isBefore = (one: Instant, other: Instant): boolean => Date.parse(one) < Date.parse(other)

export const isUnopened = ({ phase }: State): boolean => phase === 'draft' || phase === 'waiting'

export function requireUnopened(vote: State): void {
  if (!isUnopened(vote)) throw refused('voteOpened')
}

/** `waitedMs` is the time since the request arrived: one that came in time is not late for having queued. */
export function requireOpen(vote: State, waitedMs = 0): void {
  if (isUnopened(vote)) throw refused('notOpenYet')
  if (vote.phase !== 'open' || Date.parse(vote.now) - waitedMs >= Date.parse(vote.until))
    throw refused('voteOver')
}

/** Nothing reopens: officers can act only on a vote that is open, or that an outage has interrupted. */
export function requireRunning(vote: State): void {
  if (vote.phase !== 'interrupted') requireOpen(vote)
}

/** Hands a draft to the clock. */
export const release = (vote: State): Step | null => (isUnopened(vote) ? { phase: 'waiting' } : null)

export const isDueToOpen = ({ phase, now, opens }: State): boolean =>
  phase === 'waiting' && !isBefore(now, opens)

/** A vote whose whole period fell into an outage is interrupted at once. */
export function opening(vote: State): Step {
  requireUnopened(vote)
  const open: Step = { phase: 'open', mail: { to: 'voters', post: { kind: 'opening' } } }
  return interruption({ ...vote, phase: 'open' }, vote.opens) ?? open
}

/** Holds a vote whose closing time fell into an outage, until an officer counts or extends it. */
export function interruption({ phase, now, until }: State, since: Instant): Step | null {
  if (phase !== 'open' || isBefore(now, until)) return null
  return {
    phase: 'interrupted',
    incident: { type: 'outage', from: since, until: now },
    mail: { to: 'chairs', post: { kind: 'outage' } },
  }
}

export const closing = (ending: Ending): Step => ({ phase: 'counting', ending })

export const closingOnTime = ({ phase, now, until }: State): Step | null =>
  phase === 'open' && Date.parse(now) - Date.parse(until) >= graceSeconds * 1000 ? closing('time') : null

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
    mail: { to: 'voters', post: { kind: 'extension' } },
  }
}

/** Has the votes counted as they are, although members may have been kept from voting. */
export function countingAnyway({ phase }: State, by: string): Step {
  if (phase !== 'interrupted') throw refused('notInterrupted')
  return { ...closing('time'), incident: { type: 'countedAnyway', by } }
}

/** Ends a vote without a count, as when its question is wrong. A vote whose time is up can no longer be called off. */
export function callingOff(vote: State, reason: string, by: string): Step | null {
  // The same request again.
  if (vote.calledOff !== null) return null
  requireRunning(vote)
  return { ...closing('calledOff'), dropsKeys: true, incident: { type: 'calledOff', reason, by } }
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
  return {
    incident: { type: 'added', member, name, reason, by },
    mail: { to: [member], post: { kind: 'added' } },
  }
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
