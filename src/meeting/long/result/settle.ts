// Brings the stored seats of a vote and of its run-offs into line with who is out: by an officer's entry, or by the
// term `oneOffice`, which passes over whoever holds an earlier office (docs/reference/counting.md).

import { isDeepStrictEqual } from 'node:util'
import type { ISql, TransactionSql } from 'postgres'
import { recordIncident } from '../../incidents/store.ts'
import type { Signer } from '../../minutes/sign.ts'
import { enteredByOfficers, isSameCandidate, passingsOn, type SeatChange } from '../../voting/seats.ts'
import type { Vote } from '../read.ts'
import { refused, Refused } from '../refused.ts'
import { readMadeRunOffs, wholeRunOffFor } from '../run-offs.ts'
import { type Contest, type ElectionRounds, heldBefore, readElectionRounds } from './held-offices.ts'
import {
  hasRoomForRunOff,
  holdersIn,
  lotOf,
  readRounds,
  readSeats,
  type Seats,
  type SeatWriter,
  storeSeatChange,
} from './seats.ts'
import { countJustified, type Exclusion, planSeats, type SeatInputs, undoingOf } from './seat-plan.ts'
import type { Lot } from '../../voting/succession.ts'

const byTerm = { cause: 'otherOffice', by: 'Plenum', reason: '' } as const

type Settling = Readonly<{
  tx: ISql
  rounds: ElectionRounds
  drawsLots: boolean
  store: (contest: Contest, change: SeatChange) => Promise<void> | void
}>

function applyChange({ seats, item }: Contest, change: SeatChange): void {
  seats.changes.push(change)
  seats.passings = passingsOn(item, seats.changes)
}

/** The candidates who hold an earlier office. */
function officeHolders(rounds: ElectionRounds, contest: Contest): Exclusion[] {
  const { vote, seats } = contest
  if (!vote.terms.oneOffice) return []
  const held = heldBefore(rounds, contest)
  // Erasing a round takes nobody's office away.
  for (const { name, item, office = '', heldIn } of seats.passings)
    if (heldIn !== undefined && rounds.contests.every((one) => one.vote.meeting !== heldIn))
      held.push({ name, item, office, meeting: heldIn })
  return seats.answers.flatMap((name) =>
    held
      .filter((one) => isSameCandidate(one.name, name))
      .map(({ office, meeting }) => ({
        name,
        ...byTerm,
        office,
        ...(meeting !== vote.meeting && { heldIn: meeting }),
      })),
  )
}

/** Repeats the lots that are known, and draws no other. */
const knownLots =
  ({ seats, item }: Contest): Lot =>
  (among, n) => {
    const drawn = lotOf(seats, item)(among, n)
    return seats.passings.flatMap(({ lots }) => lots).find((name) => name === drawn)
  }

async function readSeatInputs({ tx, rounds, drawsLots }: Settling, contest: Contest): Promise<SeatInputs> {
  const { vote, item, seats } = contest
  const entered = enteredByOfficers(seats.changes).map(({ name, cause, by, reason }): Exclusion => ({
    name,
    cause,
    by,
    reason,
    isRedone: true,
  }))
  const others = await readRounds(tx, vote, item)
  // Whom a stored result has skipped stays skipped, and whom it has seated was available.
  const skipped = [...others.out, ...seats.passings.flatMap(({ unavailable = [] }) => unavailable)]
  return {
    item,
    seats,
    exclusions: [...entered, ...officeHolders(rounds, contest)],
    rounds: { ...others, out: skipped.filter((name) => !holdersIn(seats).includes(name)) },
    hasRunOff: wholeRunOffFor(await readMadeRunOffs(tx, vote.meeting), item) !== undefined,
    isAnnounced: vote.phase !== 'counted',
    lot: drawsLots ? lotOf(seats, item) : knownLots(contest),
  }
}

/** How many stored passings have to stay, because a run-off has built on them. */
async function countBoundByRunOff(tx: ISql, { vote, seats }: Contest, inputs: SeatInputs): Promise<number> {
  const { passings } = seats
  const kept = countJustified(inputs, passings.findLastIndex(({ cause }) => cause !== 'otherOffice') + 1)
  return (await hasRoomForRunOff(tx, vote.meeting, seats, undoingOf(passings.slice(kept))))
    ? kept
    : passings.length
}

/** `settledFor` has the office holders for which a contest's seats are right already. */
async function settle(
  settling: Settling,
  contests: readonly Contest[],
  settledFor = new Map<Contest, Exclusion[]>(),
): Promise<void> {
  const { tx, rounds, store } = settling
  // A further pass finds something only if an officer has reordered the elections of a run-off. It returns no seat, so that this ends.
  for (let pass = 0, hasChanged = true; hasChanged; pass++) {
    hasChanged = false
    for (const contest of contests) {
      const holders = officeHolders(rounds, contest)
      if (isDeepStrictEqual(settledFor.get(contest), holders)) continue
      settledFor.set(contest, holders)
      const inputs = await readSeatInputs(settling, contest)
      let bound: number | undefined
      if (pass > 0) bound = contest.seats.passings.length
      else if (inputs.hasRunOff) bound = await countBoundByRunOff(tx, contest, inputs)
      for (const change of planSeats(inputs, bound)) {
        await store(contest, change)
        applyChange(contest, change)
        hasChanged = true
      }
    }
  }
}

/** The elections that a change on `item` can alter: that one, and all that have the term `oneOffice`. */
async function readAffected(
  tx: ISql,
  vote: Vote,
  item: number,
): Promise<{ rounds: ElectionRounds; own: Contest; contests: Contest[] }> {
  const rounds = await readElectionRounds(tx, vote)
  const listed = rounds.contests.find((one) => one.vote === vote && one.item === item)
  const own = listed ?? { vote, item, seats: await readSeats(tx, vote, item) }
  return {
    rounds,
    own,
    contests: listed ? rounds.contests.filter((one) => one === own || one.vote.terms.oneOffice) : [own],
  }
}

/**
 * The office holders that each other election knew `before` a change of `own`. Only a difference reopens its seats, which an
 * earlier release may have filled otherwise. An election in which somebody holds a second office is not settled.
 */
function settledBefore(rounds: ElectionRounds, own: Contest, before: Seats): Map<Contest, Exclusion[]> {
  const contests = rounds.contests.map((one) => (one === own ? { ...own, seats: before } : one))
  const settled = new Map<Contest, Exclusion[]>()
  for (const contest of rounds.contests.filter((one) => one !== own)) {
    const holders = officeHolders({ ...rounds, contests }, contest)
    if (holders.every(({ name }) => !holdersIn(contest.seats).includes(name))) settled.set(contest, holders)
  }
  return settled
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
export async function settleAfterOfficer(
  { tx, vote, signer }: SeatWriter,
  item: number,
  before: Seats,
): Promise<void> {
  const { rounds, own, contests } = await readAffected(tx, vote, item)
  const store = async (contest: Contest, change: SeatChange): Promise<void> => {
    const runOff = wholeRunOffFor(await readMadeRunOffs(tx, contest.vote.meeting), contest.item)
    if (runOff && runOff.state !== 'held') throw refused('hasRunOff')
    await storeSeatChange({ tx, vote: contest.vote, signer }, change)
  }
  await settle({ tx, rounds, drawsLots: true, store }, contests, settledBefore(rounds, own, before))
}

/** Carries an announced run-off over to the other rounds. It ends even if their minutes take no supplement. */
export async function settleOtherRounds(
  outer: TransactionSql,
  vote: Vote,
  signer: Signer | null,
): Promise<void> {
  const rounds = await readElectionRounds(outer, { ...vote, phase: 'over' })
  if (rounds.kept.length === 0 && rounds.contests.every((one) => one.vote.meeting === vote.meeting)) return
  const before = { ...rounds, contests: rounds.contests.filter((one) => one.vote.meeting !== vote.meeting) }
  const bound = rounds.contests.filter((one) => one.vote.terms.oneOffice)
  const settledFor = new Map(before.contests.map((one) => [one, officeHolders(before, one)]))
  try {
    await outer.savepoint(async (tx) => {
      const store: Settling['store'] = (contest, change) =>
        storeSeatChange({ tx, vote: contest.vote, signer }, change)
      await settle({ tx, rounds, drawsLots: true, store }, bound, settledFor)
    })
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    await recordIncident(outer, vote.meeting, { type: 'officesUnsettled' })
  }
}

/** What would follow from a change. It stores nothing, draws no lot, and tells nothing of another round that is held. */
export async function foretellSeats(tx: ISql, vote: Vote, supposed: SeatChange): Promise<SeatChange[]> {
  const { rounds, own, contests } = await readAffected(tx, vote, supposed.item)
  const settledFor = settledBefore(rounds, own, own.seats)
  applyChange(own, supposed)
  const follows: SeatChange[] = []
  await settle(
    { tx, rounds, drawsLots: false, store: (_, change) => void follows.push(change) },
    contests.filter((one) => one.vote === vote || one.vote.phase === 'over'),
    settledFor,
  )
  return follows
}
