// The seats of an election, from its count and from who is out (docs/reference/counting.md). Nothing here reads or stores.

import { isDeepStrictEqual } from 'node:util'
import { passable, type Passing, runOffIn, type SeatChange } from '../../voting/seats.ts'
import { type Lot, withoutSeat } from '../../voting/succession.ts'
import { holdersIn, type Rounds, type Seats, succeed } from './seats.ts'

/** Why a candidate can take no seat of an election. */
export type Exclusion = Pick<Passing, 'name' | 'cause' | 'by' | 'reason' | 'office' | 'heldIn' | 'isRedone'>

/** `hasRunOff`: one has been made, and the term `oneOffice` applies to its result instead of its candidates. */
export type SeatInputs = Readonly<{
  item: number
  seats: Seats
  exclusions: readonly Exclusion[]
  rounds: Rounds
  hasRunOff: boolean
  isAnnounced: boolean
  lot: Lot
}>

/** The order comes from the count and the ballot. An officer's entry is kept even while it frees no seat. */
function nextExclusion({ exclusions, hasRunOff }: SeatInputs, seats: Seats): Exclusion | undefined {
  const { answers, outcome, passings } = seats
  const waiting = exclusions.filter(({ name }) => passings.every((one) => one.name !== name))
  const among = (names: readonly string[]): Exclusion[] =>
    names.flatMap((name) => waiting.find((one) => one.name === name) ?? [])
  const contenders = hasRunOff
    ? holdersIn(seats)
    : [...passable(answers, outcome, passings), ...(runOffIn(seats)?.answers ?? [])]
  return among(contenders)[0] ?? among(answers).find(({ cause }) => cause !== 'otherOffice')
}

/** Goes on from `start` until nobody who is out has a seat or contends for one. */
function passOverAll(inputs: SeatInputs, start: readonly Passing[]): Seats {
  const { item, rounds, lot } = inputs
  const seats = { ...inputs.seats, passings: [...start] }
  for (let next = nextExclusion(inputs, seats); next; next = nextExclusion(inputs, seats)) {
    const found = withoutSeat(seats, seats.passings, next.name) ?? succeed(seats, next.name, rounds, lot)
    seats.passings.push({ type: 'passedOver', item, question: seats.question, ...next, ...found })
  }
  return seats
}

/** The changes that take these passings back, the last one first. */
export const undoingOf = (passings: readonly Passing[]): SeatChange[] =>
  passings.toReversed().map(({ item, question, name, successors, cause }) => ({
    type: 'reinstated',
    item,
    question,
    name,
    successors,
    by: 'Plenum',
    reason: '',
    ...(cause === 'otherOffice' ? { cause } : { isRedone: true }),
  }))

/** How many of the stored passings, from the first, still have their reason. */
export function countJustified({ seats: { passings }, exclusions }: SeatInputs, from = 0): number {
  const first = passings.findIndex(
    ({ name, office }, n) =>
      n >= from && !exclusions.some((one) => one.name === name && one.office === office),
  )
  return first < 0 ? passings.length : first
}

const resultOf = (seats: Seats): unknown => [holdersIn(seats).toSorted(), runOffIn(seats)]

/**
 * The changes that lead to the seats which the count gives without those who are out. Stored passings stay if going on
 * from them gives those same seats, or if members have been told of them. With `bound`, so many of them stay in any case.
 */
export function planSeats(inputs: SeatInputs, bound?: number): SeatChange[] {
  const kept = bound ?? countJustified(inputs)
  const stored = inputs.seats.passings
  const continued = passOverAll(inputs, stored.slice(0, kept))
  const afresh = inputs.isAnnounced || bound !== undefined || kept === 0 ? continued : passOverAll(inputs, [])
  return isDeepStrictEqual(resultOf(continued), resultOf(afresh))
    ? [...undoingOf(stored.slice(kept)), ...continued.passings.slice(kept)]
    : [...undoingOf(stored), ...afresh.passings]
}
