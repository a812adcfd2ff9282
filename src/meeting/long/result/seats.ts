// Reads the seats of an election, finds successors, and stores a change. The count itself never changes.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { readMadeRunOffs, wholeRunOffFor } from '../run-offs.ts'
import type { LaterFacts, Succession } from '../../incidents/kinds.ts'
import { readSeatChanges, recordIncident } from '../../incidents/store.ts'
import { holdersOf, type Passing, passingsOn, runOffIn, type SeatChange } from '../../voting/seats.ts'
import type { Signer } from '../../minutes/sign.ts'
import { appendNote } from '../../store/minutes-notes.ts'
import { type Counted, fillSeats, type Lot, successionOf } from '../../voting/succession.ts'
import { drawOrder } from '../nominations.ts'
import { readVote, type Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { readRunOffDropouts } from './candidates-out.ts'
import { drawsLots } from '../ties.ts'
import { requireCounted } from '../phases.ts'
import { readKeptWinners } from '../../store/elected.ts'

export type Seats = Counted & {
  question: string
  lot: string
  byLot: boolean
  passings: Passing[]
  changes: SeatChange[]
}

export async function readSeats(tx: ISql, vote: Vote, item: number): Promise<Seats> {
  requireCounted(vote)
  const { meeting, rules } = vote
  const [poll] = await tx<(Counted & Pick<Seats, 'question' | 'lot'>)[]>`
    select question, answers, election, majority, census, outcome, seat_lot lot,
      array(select 1 from plenum.elector where poll_id = o.id and barred) barred
    from plenum.poll o join plenum.long_vote using (meeting_id)
    where meeting_id = ${meeting} and item_id = ${item} and outcome is not null`
  if (!poll?.election) throw refused('noSeat', { item })
  const changes = (await readSeatChanges(tx, meeting)).filter((one) => one.item === item)
  return {
    ...poll,
    answers: poll.answers.map(withoutDirections),
    byLot: !poll.election.openTie && drawsLots(poll, poll.election, rules),
    passings: passingsOn(item, changes),
    changes,
  }
}

export const holdersIn = ({ answers, outcome, passings }: Seats): string[] =>
  holdersOf(answers, outcome, passings)

/** The announced run-off of an election, and who can take none of its seats. Of an erased one only the winners are `kept`. */
export type Rounds = Readonly<{ runOff: Seats | null; kept: string[]; out: string[] }>

async function readRound(tx: ISql, meeting: number | undefined, item: number): Promise<Seats | null> {
  const vote = meeting === undefined ? null : await readVote(tx, meeting)
  const isElection = vote?.questions.some((one) => one.item === item && one.terms.election)
  return vote && isElection ? await readSeats(tx, vote, item) : null
}

export async function readRounds(tx: ISql, vote: Vote, item: number): Promise<Rounds> {
  const { meeting } = vote
  const made = wholeRunOffFor(await readMadeRunOffs(tx, meeting), item)
  const [earlier] = await tx<{ id: number }[]>`
    select run_off_of::int id from plenum.long_vote where meeting_id = ${meeting} and run_off_of is not null`
  const first = await readRound(tx, earlier?.id, item)
  const kept = made ? await readKeptWinners(tx, made.meeting) : []
  return {
    kept: kept.filter((one) => one.item === item).map(({ name }) => name),
    runOff: made?.state === 'held' ? await readRound(tx, made.meeting, item) : null,
    out: [
      ...(await readRunOffDropouts(tx, meeting, item)),
      // In a run-off: who has got a seat from the first round meanwhile, or declined one.
      ...(first ? [...holdersIn(first), ...first.passings.map(({ name }) => name)] : []),
    ],
  }
}

/** Whom the run-off puts into the seats that are free without `name`: its winners, and then the next in its count. */
function chosenByRunOff(seats: Seats, name: string, { runOff, kept, out }: Rounds): string[] {
  if (!seats.election) return []
  const staying = holdersIn(seats).filter((one) => one !== name)
  const passed = [name, ...seats.passings.map((one) => one.name)]
  const free = seats.election.seats - staying.length
  if (!runOff?.election)
    return kept
      .filter((one) => seats.answers.includes(one) && ![...staying, ...passed].includes(one))
      .slice(0, free)
  const seated = staying.filter((one) => runOff.answers.includes(one))
  const winners = holdersIn(runOff).filter((one) => ![...staying, ...passed].includes(one))
  const holders = [...seated, ...winners]
  const wider = { ...runOff, election: { ...runOff.election, seats: seated.length + free } }
  const next =
    winners.length < free
      ? fillSeats(wider, { holders, out: [...passed, ...out].filter((one) => !holders.includes(one)) })
      : null
  return [...winners, ...(next?.successors ?? [])].filter((one) => seats.answers.includes(one)).slice(0, free)
}

/** Goes by the count alone wherever that gives the right names, so that older verifiers can check the minutes. */
export function succeed(seats: Seats, name: string, rounds: Rounds, lot?: Lot): Succession {
  const chosen = chosenByRunOff(seats, name, rounds)
  const later: LaterFacts = {}
  for (;;) {
    const found = successionOf(seats, seats.passings, name, lot, later)
    if (!found) throw refused('noSeat')
    const out = [...found.successors, ...found.tied, ...(found.runOff ?? [])].filter(
      (one) => rounds.out.includes(one) && !chosen.includes(one),
    )
    if (out.length > 0) later.unavailable = [...(later.unavailable ?? []), ...out]
    else if (chosen.some((one) => !found.successors.includes(one))) later.byRunOff = chosen
    else return { ...found, ...later }
  }
}

/**
 * A change must leave a seat for whoever wins a run-off, and must not alter who is tied. A run-off that has not opened
 * would be out of date after any change.
 */
export async function hasRoomForRunOff(
  tx: ISql,
  meeting: number,
  seats: Seats,
  added: readonly SeatChange[],
): Promise<boolean> {
  const change = added.at(-1)
  if (!change) return true
  const runOff = wholeRunOffFor(await readMadeRunOffs(tx, meeting), change.item)
  if (!runOff) return true
  const { answers, outcome, election, changes } = seats
  const passings = passingsOn(change.item, [...changes, ...added])
  const holders = holdersOf(answers, outcome, passings)
  const isOnlyTied = ![...holders, ...holdersOf(answers, outcome, seats.passings)].includes(change.name)
  const counted = runOff.state === 'held' ? await readRound(tx, runOff.meeting, change.item) : null
  const contenders = counted && !runOffIn(counted) ? holdersIn(counted) : runOff.answers
  const dropouts = await readRunOffDropouts(tx, meeting, change.item)
  const waiting = contenders.filter(
    (name) =>
      !dropouts.includes(name) && !holders.includes(name) && passings.every((one) => one.name !== name),
  )
  const taken = holders.length + Math.min(runOff.election.seats, waiting.length)
  return runOff.state !== 'unopened' && !isOnlyTied && taken <= (election?.seats ?? 0)
}

/** The lot is fixed beforehand, so repeating a step draws the same name. */
export const lotOf =
  ({ byLot, lot }: Seats, item: number): Lot =>
  (among) =>
    byLot ? drawOrder(among, `${lot} ${item}`, String)[0] : undefined

export type SeatWriter = Readonly<{ tx: ISql; vote: Vote; signer: Signer | null }>

/** Signed minutes stay as they are, and get a supplement that is signed with their key. */
export async function storeSeatChange(
  { tx, vote: { meeting, phase }, signer }: SeatWriter,
  incident: SeatChange,
  author = 0,
): Promise<void> {
  if (phase === 'counted') return await recordIncident(tx, meeting, { ...incident, isHeld: true })
  const note = {
    meeting,
    kind: 'supplement',
    text: '',
    by: { id: author, name: incident.isRedone ? 'Plenum' : incident.by },
    incident,
    seen: undefined,
  } as const
  if ((await appendNote(tx, note, signer)) !== 'added') throw refused('noSupplement')
  await recordIncident(tx, meeting, incident)
}
