// A vote ends before its time by the clock, if its terms say so, or by an officer's "Count now". Both ask the same guards.

import type { ISql } from 'postgres'
import type { Officer } from '../../access/caller.ts'
import { readHolds } from '../incidents/store.ts'
import { countUnsent } from '../store/sent/uninvited.ts'
import { allowsTerm, mayCountOnceDecided } from '../voting/term-kinds.ts'
import type { Settlement } from './decided.ts'
import { areAllSettled } from './ledger.ts'
import { closing, isBefore, requireOpen } from './phases.ts'
import type { Vote } from './read.ts'
import { refused } from './refused.ts'
import { isStanding, type NamedOfficer } from './standing-officers.ts'
import { takeStep } from './steps.ts'

/** The day's wait after a paper answer is left to the clock: an officer who counts has confirmed the paper. */
export const isReadyToEnd = async (sql: ISql, vote: Vote, needed: Settlement): Promise<boolean> =>
  (await readHolds(sql, vote.meeting, vote)).length === 0 &&
  (await areAllSettled(sql, vote, needed)) &&
  (await countUnsent(sql, vote.meeting)).waiting === 0

/** For an officer who may not see the totals, the answer depends only on who has voted, and never on how. */
export async function mayEndNow(sql: ISql, vote: Vote, officer: NamedOfficer): Promise<boolean> {
  const { kind, phase, now, until, terms, meeting } = vote
  if (kind !== 'long' || phase !== 'open' || !isBefore(now, until)) return false
  if (!terms.endsWhenDecided && !allowsTerm(terms, 'endsWhenAllVoted')) return false
  const mayKnow = mayCountOnceDecided(terms) && !(await isStanding(sql, meeting, officer))
  return await isReadyToEnd(sql, vote, mayKnow ? 'decided' : 'complete')
}

/** A second request is refused as too late, so that the log names only the officer who has ended the vote. */
export async function endNow(tx: ISql, vote: Vote, officer: Officer): Promise<void> {
  requireOpen(vote)
  if (!(await mayEndNow(tx, vote, officer))) throw refused('tooEarlyToCount')
  const cause = (await areAllSettled(tx, vote, 'allVoted')) ? 'allVoted' : 'decided'
  await takeStep(tx, vote, {
    ...closing('decided'),
    incident: { type: 'endedEarly', by: officer.name, cause },
  })
}
