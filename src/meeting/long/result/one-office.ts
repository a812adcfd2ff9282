// The term `oneOffice`: whoever holds a seat is passed over in the later elections of a vote and of its run-offs
// (docs/reference/counting.md).

import type { ISql, TransactionSql } from 'postgres'
import { recordIncident } from '../../incidents/store.ts'
import type { Signer } from '../../minutes/sign.ts'
import { isSameCandidate, passable, type Passing, passingsOn, type SeatChange } from '../../voting/seats.ts'
import type { Vote } from '../read.ts'
import { refused, Refused } from '../refused.ts'
import { readMadeRunOffs, wholeRunOffFor } from '../run-offs.ts'
import { type Contest, type ElectionRounds, heldBefore, readElectionRounds } from './held-offices.ts'
import {
  hasRoomForRunOff,
  holdersIn,
  lotOf,
  readRounds,
  type SeatWriter,
  storeSeatChange,
  succeed,
} from './seats.ts'

const byTerm = { cause: 'otherOffice', by: 'Plenum', reason: '' } as const

type Settling = Readonly<{
  tx: ISql
  rounds: ElectionRounds
  drawsLots: boolean
  store: (contest: Contest, change: SeatChange) => Promise<void> | void
}>

/** The changes that take these passings back, the last one first. */
export const undoingOf = (passings: readonly Passing[]): SeatChange[] =>
  passings.toReversed().map(({ item, question, name, successors }) => ({
    type: 'reinstated',
    item,
    question,
    name,
    successors,
    ...byTerm,
  }))

function applyChange({ seats, item }: Contest, change: SeatChange): void {
  seats.changes.push(change)
  seats.passings = passingsOn(item, seats.changes)
}

/** Returns a seat to those who have lost their earlier office, unless an officer's change or a run-off has built on it. */
async function returnSeats({ tx, rounds, store }: Settling, contest: Contest): Promise<void> {
  const { vote, seats } = contest
  const held = heldBefore(rounds, contest)
  const fixed = seats.passings.findLastIndex(({ cause }) => cause !== 'otherOffice')
  const first = seats.passings.findIndex(
    ({ name, office, heldIn = vote.meeting }, n) =>
      n > fixed &&
      // Erasing a round takes nobody's office away.
      rounds.contests.some((one) => one.vote.meeting === heldIn) &&
      !held.some((one) => one.office === office && isSameCandidate(one.name, name)),
  )
  const undone = first < 0 ? [] : undoingOf(seats.passings.slice(first))
  if (!(await hasRoomForRunOff(tx, vote.meeting, seats, undone))) return
  for (const change of undone) {
    await store(contest, change)
    applyChange(contest, change)
  }
}

/** Passes over the first name that holds an earlier office. Returns false if there is none. */
async function passOverNext({ tx, rounds, drawsLots, store }: Settling, contest: Contest): Promise<boolean> {
  const { vote, item, seats } = contest
  const held = heldBefore(rounds, contest)
  // Once a tie has its run-off, the term applies to the result of that.
  const hasRunOff = wholeRunOffFor(await readMadeRunOffs(tx, vote.meeting), item)
  for (const name of hasRunOff ? holdersIn(seats) : passable(seats.answers, seats.outcome, seats.passings)) {
    const other = held.find((one) => isSameCandidate(one.name, name))
    if (!other) continue
    const lot = drawsLots ? lotOf(seats, item) : undefined
    const change: Passing = {
      type: 'passedOver',
      item,
      question: seats.question,
      name,
      ...byTerm,
      office: other.office,
      ...(other.meeting !== vote.meeting && { heldIn: other.meeting }),
      ...(await succeed(seats, name, await readRounds(tx, vote, item), lot)),
    }
    await store(contest, change)
    applyChange(contest, change)
    return true
  }
  return false
}

async function settle(settling: Settling, contests: readonly Contest[]): Promise<void> {
  const bound = contests.filter(({ vote }) => vote.terms.oneOffice)
  // A further pass finds something only if an officer has reordered the elections of a run-off.
  for (let pass = 0, hasChanged = true; hasChanged; pass++) {
    hasChanged = pass === 0
    for (const contest of bound) {
      if (pass === 0) await returnSeats(settling, contest)
      while (await passOverNext(settling, contest)) hasChanged = true
    }
  }
}

/** Settles a vote that has just been counted. Members learn of the changes with its result. */
export async function settleAtCount(tx: ISql, counting: Vote): Promise<void> {
  if (!counting.terms.oneOffice) return
  const vote: Vote = { ...counting, phase: 'counted' }
  const rounds = await readElectionRounds(tx, vote)
  await settle(
    {
      tx,
      rounds,
      drawsLots: true,
      store: (_, change) => storeSeatChange({ tx, vote, signer: null }, change),
    },
    rounds.contests.filter((one) => one.vote === vote),
  )
}

/** Throws if the officer's change would alter seats for which a run-off is still to be decided. */
export async function settleAfterOfficer({ tx, vote, signer }: SeatWriter): Promise<void> {
  const rounds = await readElectionRounds(tx, vote)
  const store = async (contest: Contest, change: SeatChange): Promise<void> => {
    const runOff = wholeRunOffFor(await readMadeRunOffs(tx, contest.vote.meeting), contest.item)
    if (runOff && runOff.state !== 'held') throw refused('hasRunOff')
    await storeSeatChange({ tx, vote: contest.vote, signer }, change)
  }
  await settle({ tx, rounds, drawsLots: true, store }, rounds.contests)
}

/** Carries an announced run-off over to the other rounds. It ends even if their minutes take no supplement. */
export async function settleOtherRounds(
  outer: TransactionSql,
  vote: Vote,
  signer: Signer | null,
): Promise<void> {
  const rounds = await readElectionRounds(outer, { ...vote, phase: 'over' })
  if (rounds.contests.length === 0) return
  try {
    await outer.savepoint(async (tx) => {
      const store: Settling['store'] = (contest, change) =>
        storeSeatChange({ tx, vote: contest.vote, signer }, change)
      await settle({ tx, rounds, drawsLots: true, store }, rounds.contests)
    })
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    await recordIncident(outer, vote.meeting, { type: 'officesUnsettled' })
  }
}

/** What would follow from a change. It stores nothing, draws no lot, and tells nothing of another round that is held. */
export async function foretellOffices(tx: ISql, vote: Vote, supposed: SeatChange): Promise<SeatChange[]> {
  const rounds = await readElectionRounds(tx, vote)
  const changed = rounds.contests.find((one) => one.vote === vote && one.item === supposed.item)
  if (!changed) return []
  applyChange(changed, supposed)
  const follows: SeatChange[] = []
  await settle(
    { tx, rounds, drawsLots: false, store: (_, change) => void follows.push(change) },
    rounds.contests.filter((one) => one.vote === vote || one.vote.phase === 'over'),
  )
  return follows
}
