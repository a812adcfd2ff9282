// Who holds which office, over all rounds of a vote.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { readKeptWinners } from '../../store/elected.ts'
import { lockVote, type Vote } from '../read.ts'
import { holdersIn, readSeats, type Seats } from './seats.ts'
import { contendersAfter } from '../../voting/seats.ts'

/** One counted election of one round. */
export type Contest = Readonly<{ vote: Vote; item: number; seats: Seats }>

type HeldSeat = Readonly<{ meeting: number; item: number; office: string; name: string }>

export type ElectionRounds = Readonly<{
  /** In the order of the offices. A run-off stands before its first round, whose successors depend on it. */
  contests: Contest[]
  /** The items as the first round has them. */
  order: number[]
  /** The winners of erased run-offs. */
  kept: HeldSeat[]
}>

/** A vote and all its other rounds, in whatever phase. It is empty unless one of them has the term. */
const readBoundRounds = (sql: ISql, meeting: number): Promise<{ id: number }[]> => sql<{ id: number }[]>`
  with recursive rounds(id) as (select ${meeting}::bigint union
    select case when meeting_id = id then run_off_of else meeting_id end
    from rounds join (select meeting_id, run_off_of from plenum.long_vote where run_off_of is not null
      union all select meeting, run_off_of from plenum.erased_run_off) later on id in (meeting_id, run_off_of))
  select id::int from rounds
  where exists (select from rounds join plenum.long_vote on meeting_id = id where terms ->> 'oneOffice' = 'true') order by id`

/** Locks and reads the rounds that have a result. */
export async function readElectionRounds(tx: ISql, own: Vote): Promise<ElectionRounds> {
  const contests: Contest[] = []
  const kept: HeldSeat[] = []
  for (const { id: meeting } of await readBoundRounds(tx, own.meeting)) {
    const vote = meeting === own.meeting ? own : await lockVote(tx, meeting)
    if (!vote) kept.push(...(await readKeptWinners(tx, meeting)).map((one) => ({ ...one, meeting })))
    if (vote?.phase !== 'counted' && vote?.phase !== 'over') continue
    const counted = await tx<{ item: number }[]>`
      select item_id item from plenum.poll where meeting_id = ${meeting} and outcome -> 'election' is not null order by id`
    for (const { item } of counted) contests.push({ vote, item, seats: await readSeats(tx, vote, item) })
  }
  const order = [...new Set(contests.map(({ item }) => item))]
  return {
    contests: order.flatMap((item) => contests.filter((one) => one.item === item).reverse()),
    order,
    kept,
  }
}

const hadTie = ({ outcome, changes }: Seats): boolean =>
  Boolean(outcome.election?.runOff.length) ||
  changes.some((one) => one.type === 'passedOver' && contendersAfter(one).length > 0)

const seatsOf = ({ vote: { meeting }, item, seats }: Contest): HeldSeat[] =>
  holdersIn(seats).map((name) => ({ meeting, item, office: withoutDirections(seats.question), name }))

/** The seats of the offices before this one. Another round counts only once it is announced. */
export function heldBefore({ contests, order, kept }: ElectionRounds, { vote, item }: Contest): HeldSeat[] {
  const isEarlier = (one: { item: number }, items: number[]): boolean =>
    items.slice(0, items.indexOf(item)).includes(one.item)
  const onBallot = vote.questions.map((one) => one.item)
  const known = contests.filter((one) => one.vote === vote || one.vote.phase === 'over')
  // The winner of a run-off can be seated in both rounds, and declines in only one.
  const isGivenUp = (seat: HeldSeat): boolean =>
    known.some((one) => one.item === seat.item && one.seats.passings.some(({ name }) => name === seat.name))
  // An election that was added to a run-off can have the id of an office that needed none.
  const isRound = (seat: HeldSeat): boolean =>
    seat.meeting < vote.meeting ||
    known.every((one) => one.vote !== vote || one.item !== seat.item || hadTie(one.seats))
  const elsewhere = [...known.filter((one) => one.vote !== vote).flatMap(seatsOf), ...kept]
  return [
    ...known.filter((one) => one.vote === vote && isEarlier(one, onBallot)).flatMap(seatsOf),
    ...elsewhere.filter((seat) => isEarlier(seat, order) && isRound(seat) && !isGivenUp(seat)),
  ]
}
