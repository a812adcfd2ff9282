// An officer passes over a winner, or takes that back.

import type { ISql } from 'postgres'
import { type Officer, storedIdOf } from '../../../access/caller.ts'
import { isByOfficer, lastByOfficer, type Passing, type SeatChange } from '../../voting/seats.ts'
import type { Successor } from '../data.ts'
import { isCandidate, readStandingOrganisers } from '../organising.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { readMadeRunOffs, wholeRunOffFor } from '../run-offs.ts'
import { undoingOf } from './seat-plan.ts'
import { foretellSeats, settleAfterOfficer } from './settle.ts'
import {
  hasRoomForRunOff,
  holdersIn,
  lotOf,
  readRounds,
  readSeats,
  type Seats,
  type SeatWriter,
  storeSeatChange,
  succeed,
} from './seats.ts'
import { threaded, withoutRetry } from '../../../db/threads/threaded.ts'
import { threadedWithSigner } from '../../store/threaded.ts'

type Acting = SeatWriter & Readonly<{ by: Officer }>
/** `seen` is the number of changes to this item's seats that the sender knows. */
type Sent = Readonly<{ item: number; name: string; reason: string; seen?: number | undefined }>

/** Finding a successor can take a new count of all ballots. */
function threadedAct<Fields>(name: string, act: (acting: Acting, sent: Fields) => Promise<void>): typeof act {
  const job = threadedWithSigner(name, ({ sql, signer }, _meeting, vote: Vote, by: Officer, sent: Fields) =>
    act({ tx: sql, vote, signer, by }, sent),
  )
  return ({ tx, vote, signer, by }, sent) =>
    job({ sql: tx, retry: withoutRetry, signer }, vote.meeting, vote, by, sent)
}

/** Draws no lot, so that nobody decides with its result in mind. */
export const findSuccessor = threaded(
  'findSuccessor',
  async (tx: ISql, vote: Vote, { item, name }: Omit<Sent, 'reason'>): Promise<{ successor: Successor }> => {
    const seats = await readSeats(tx, vote, item)
    const found = succeed(seats, name, await readRounds(tx, vote, item))
    const runOff = wholeRunOffFor(await readMadeRunOffs(tx, vote.meeting), item)
    const awaitsRunOff =
      runOff?.state === 'running' && found.tied.length > 0 && holdersIn(seats).includes(name)
    const supposed = { type: 'passedOver', cause: 'declined', by: '', reason: '' } as const
    const follows = await foretellSeats(tx, vote, {
      ...supposed,
      item,
      name,
      question: seats.question,
      ...found,
    })
    return {
      successor: {
        ...found,
        byLot: seats.byLot,
        seen: seats.changes.length,
        ...(awaitsRunOff && { awaitsRunOff }),
        ...(follows.length > 0 && { follows }),
      },
    }
  },
)

/** `undone` are the changes that clear the way for the officer's own. */
async function record(
  acting: Acting,
  seats: Seats,
  change: SeatChange,
  undone: SeatChange[] = [],
): Promise<void> {
  const { tx, by } = acting
  const { meeting } = acting.vote
  if (by.type === 'chair' && (await isCandidate(tx, meeting, by))) throw refused('ownElection')
  if (!(await hasRoomForRunOff(tx, meeting, seats, [...undone, change]))) throw refused('hasRunOff')
  // An organiser is not refused, as there may be nobody else to do it.
  const isByCandidate = (await readStandingOrganisers(tx, meeting)).some(({ name }) => name === by.name)
  for (const one of undone) await storeSeatChange(acting, one)
  await storeSeatChange(acting, { ...change, ...(isByCandidate && { isByCandidate }) }, storedIdOf(by))
  await settleAfterOfficer(acting, change.item, seats)
}

export const passOver = threadedAct(
  'passOver',
  async (acting: Acting, { seen, ...sent }: Sent & Pick<Passing, 'cause'>): Promise<void> => {
    const seats = await readSeats(acting.tx, acting.vote, sent.item)
    const { question, passings, changes } = seats
    const earlier = passings.find(({ name }) => name === sent.name)
    if (earlier?.cause === 'otherOffice') throw refused('holdsOtherOffice')
    // The same request again.
    if (earlier) return
    if (seen !== undefined && seen !== changes.length) throw refused('seatsChanged')
    const rounds = await readRounds(acting.tx, acting.vote, sent.item)
    const found = succeed(seats, sent.name, rounds, lotOf(seats, sent.item))
    await record(acting, seats, { type: 'passedOver', ...sent, ...found, question, by: acting.by.name })
  },
)

/** Takes the officers' last entry back. */
export const reinstate = threadedAct(
  'reinstate',
  async (acting: Acting, { seen, ...sent }: Sent): Promise<void> => {
    const seats = await readSeats(acting.tx, acting.vote, sent.item)
    const { question, passings, changes } = seats
    const last = lastByOfficer(passings, changes)
    const change = changes.findLast(isByOfficer)
    // The same request again.
    if (change?.type === 'reinstated' && change.name === sent.name) return
    if (passings.some(({ name, cause }) => name === sent.name && cause === 'otherOffice'))
      throw refused('holdsOtherOffice')
    if (last?.name !== sent.name || (seen !== undefined && seen !== changes.length))
      throw refused('seatsChanged')
    await record(
      acting,
      seats,
      { type: 'reinstated', ...sent, successors: last.successors, question, by: acting.by.name },
      undoingOf(passings.slice(passings.indexOf(last) + 1)),
    )
  },
)
