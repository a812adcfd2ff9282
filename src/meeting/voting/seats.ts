// Who holds the seats of a long vote's election, once winners have been passed over. Pages import this file.
import type { Happening, Succession } from '../incidents/kinds.ts'
import type { Reason } from './reason-words.ts'

export type Passing = Extract<Happening, { type: 'passedOver' }>
export type SeatChange = Extract<Happening, { type: 'passedOver' | 'reinstated' }>

export const isSeatChange = (one: Happening): one is SeatChange =>
  one.type === 'passedOver' || one.type === 'reinstated'

/** Who has been passed over on an item, in that order, without what was taken back. */
export function passingsOn(item: number | null, incidents: readonly Happening[]): Passing[] {
  const passings: Passing[] = []
  for (const one of incidents.filter(isSeatChange).filter((change) => change.item === item))
    if (one.type === 'passedOver') passings.push(one)
    else passings.pop()
  return passings
}

export const isByOfficer = ({ cause, isRedone }: SeatChange): boolean => cause !== 'otherOffice' && !isRedone

/** What officers have entered among these changes and not taken back, in the order of entry. */
export function enteredByOfficers(changes: readonly SeatChange[]): Passing[] {
  const entered = new Map<string, Passing>()
  for (const one of changes.filter(isByOfficer))
    if (one.type === 'passedOver') entered.set(one.name, one)
    else entered.delete(one.name)
  return [...entered.values()]
}

/** The one of an item's passings that an officer can take back. */
export function lastByOfficer(
  passings: readonly Passing[],
  incidents: readonly Happening[],
): Passing | undefined {
  const changes = incidents.filter(isSeatChange).filter(({ item }) => item === passings[0]?.item)
  const last = enteredByOfficers(changes).at(-1)
  return passings.find(({ name }) => name === last?.name)
}

/** Across elections a candidate is known by their name on the ballot, which has the number of a namesake. */
export const isSameCandidate = (one: string, other: string): boolean =>
  one.toLowerCase() === other.toLowerCase()

export type Passed = Pick<Passing, 'name' | 'successors' | 'tied' | 'unavailable' | 'runOff' | 'hadNoSeat'>
type Outcome = { tied: boolean; election?: { elected: readonly number[]; runOff: readonly number[] } }

/** The final winners. `elected` are those of the count. */
export const seatHolders = (elected: readonly string[], passings: readonly Passed[] = []): string[] =>
  [...elected, ...passings.flatMap(({ successors }) => successors)].filter((name) =>
    passings.every((one) => one.name !== name),
  )

/** Who has the freed seats of an election now, and who was named for one on the way and has none. */
export type RefilledSeats = { seated: string[]; unseated: string[] }

/** Null unless the seats were filled afresh: otherwise each change speaks for itself. */
export function refilledSeats(item: number, changes: readonly SeatChange[]): RefilledSeats | null {
  const own = changes.filter((one) => one.item === item)
  if (!own.some(({ isRedone }) => isRedone)) return null
  const seated = seatHolders([], passingsOn(item, own))
  const everNamed = new Set(own.flatMap(({ successors }) => successors))
  return { seated, unseated: [...everNamed].filter((name) => !seated.includes(name)) }
}

const named = (answers: readonly string[], some: readonly number[] = []): string[] =>
  some.map((n) => answers[n] ?? '')

export const holdersOf = (
  answers: readonly string[],
  { election }: Outcome,
  passings?: readonly Passed[],
): string[] => seatHolders(named(answers, election?.elected), passings)

/** Those who hold a seat, or are tied for one. */
export const passable = (
  answers: readonly string[],
  outcome: Outcome,
  passings: readonly Passed[] = [],
): string[] => [
  ...holdersOf(answers, outcome, passings),
  ...(passings.at(-1)?.tied ?? (outcome.tied ? named(answers, outcome.election?.runOff) : [])),
]

/** Between whom a passing leaves a seat undecided. */
export const contendersAfter = ({ tied, runOff }: Passed): string[] => runOff ?? tied

/** What has become of a seat, in sentences. */
export const successionReasons = ({ successors, tied, lots, runOff, hadNoSeat }: Succession): Reason[] => [
  ...(runOff || hadNoSeat || (tied.length > 0 && successors.length === 0)
    ? []
    : [
        {
          type: 'successors',
          values: { n: successors.length, lots: lots.length },
          names: successors,
        } as const,
      ]),
  ...(runOff ? [{ type: 'restRunOff', names: runOff } as const] : []),
  ...(tied.length > 0 && !hadNoSeat ? [{ type: 'equal', names: tied } as const] : []),
]

/** Of several `passings`, only the last one says who is in the run-off. */
export const passingReasons = (passings: readonly Passing[]): Reason[] =>
  passings.flatMap((one): Reason[] => [
    { type: 'seatFreed', values: { name: one.name, cause: one.cause, office: one.office ?? '' } },
    ...successionReasons(one).filter(({ type }) => type !== 'restRunOff' || one === passings.at(-1)),
  ])

type Stage = Readonly<{ step: string; candidate: number | null }>

export type Counted = Readonly<{
  answers: readonly string[]
  election?: { seats: number; reopen?: boolean; withdrawn?: number[] } | undefined
  outcome: {
    tied: boolean
    election?: {
      elected: number[]
      runOff: number[]
      ranked?: { stages: readonly Stage[]; tie: { for: string } | null }
    }
  }
  passings?: readonly Passed[] | undefined
}>

/** What a run-off changes in its election. `reopen` is set if that answer is no longer on the ballot. */
export type RunOff = { answers: string[]; election: { seats: number; reopen?: false } }

/** Who stands in a run-off, and for how many seats. Null if the result calls for none. */
export function runOffIn({ answers, election, outcome, passings = [] }: Counted): RunOff | null {
  if (!election || !outcome.election) return null
  const { runOff, ranked } = outcome.election
  const last = passings.at(-1)
  const tied = last ? contendersAfter(last) : runOff.map((n) => answers[n])
  const holders = holdersOf(answers, outcome, passings)
  const seats = election.seats - holders.length
  if (tied.length === 0) return null
  // Those who are tied in the middle of a ranked count need not be the only ones who can still win.
  const isMidway =
    ranked && (ranked.stages.length > 0 || (ranked.tie && ranked.tie.for !== 'seat') || tied.length <= seats)
  const stages = passings.every(({ hadNoSeat }) => hadNoSeat) ? (ranked?.stages ?? []) : []
  const isOut = (name: string, n: number): boolean =>
    [...holders, ...passings.flatMap((one) => [one.name, ...(one.unavailable ?? [])])].includes(name) ||
    election.withdrawn?.includes(n) === true ||
    stages.some(({ step, candidate }) => step === 'exclusion' && candidate === n)
  const left = answers.filter((name, n) => (isMidway ? !isOut(name, n) : tied.includes(name)))
  return {
    answers: left,
    election: { seats, ...(election.reopen && left.at(-1) !== answers.at(-1) && { reopen: false }) },
  }
}
