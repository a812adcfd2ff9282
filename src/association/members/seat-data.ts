// The seats of a group: who holds which office, since when, and until when. Pages import this file.

/** `since` is a day, as YYYY-MM-DD. `due` is the year in which the seat is up for election. */
export type SeatFields = Readonly<{ office: string; since: string | null; due: number | null }>

/** `electedIn` is the meeting or vote whose minutes have the election. */
export type Seat = SeatFields &
  Readonly<{ group: number; member: number; name: string; electedIn: number | null }>

export type NamedGroup = Readonly<{ id: number; name: string; isBoard: boolean }>

export const seatLimits = { office: 200, firstYear: 1900, lastYear: 2999 } as const

/**
 * Somebody who stood in an election. `member` is null unless they are known to be one of today's members.
 * `subject` is the title without the words that say "election of".
 */
export type Contender = Readonly<{
  name: string
  member: number | null
  item: number
  title: string
  subject: string
}>

/** `key` is the item and the name. `meeting` and `day` are those of the round that elected them. */
export type ElectionWinner = Contender & Readonly<{ key: string; meeting: number; day: string }>

/** A group as the elections concern it. `items` seem to fill its seats. `entered` has the keys of the winners at its last update. */
export type ElectedGroup = NamedGroup &
  Readonly<{ items: readonly number[]; entered: readonly string[] | null }>

/** The elections of a meeting or vote, with its run-offs. The winners are in the order of their election. */
export type Elections = Readonly<{
  meeting: number
  title: string
  day: string
  awaitsRunOff: boolean
  winners: readonly ElectionWinner[]
  losers: readonly Contender[]
  groups: readonly ElectedGroup[]
}>

export const yearOf = (day: string): number => Number(day.slice(0, 4))

export const isDueBy = ({ due }: SeatFields, year: number): boolean => due !== null && due <= year

/** One seat can have several offices, as in "Secretary, Treasurer". */
export const officesIn = (office: string): string[] => office.split(',').flatMap((one) => one.trim() || [])

export const isSameOffice = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase()

export const includesOffice = (offices: readonly string[], office: string): boolean =>
  offices.some((one) => isSameOffice(one, office))

/** Whether a word of the title begins with this name, so that "Wahl des Kassenwarts" names the Kassenwart. */
export const isNamedIn = (title: string, name: string): boolean =>
  ` ${title.toLowerCase().replace(/[(:“„«"]/g, ' ')}`.includes(
    ` ${name.toLowerCase().replace(/[(:“„«"]/g, ' ')}`,
  )

/** One election that is due: for an office, or for a group's seats without one. */
export type DueElection = Readonly<{ name: string; holders: string[] }>

function electionName({ name, isBoard }: NamedGroup, office: string): string {
  if (office === '' || (!isBoard && isNamedIn(name, office))) return name
  return isBoard ? office : `${office} (${name})`
}

export function dueElections(
  groups: readonly NamedGroup[],
  seats: readonly Seat[],
  year: number,
): DueElection[] {
  const elections: DueElection[] = []
  for (const group of groups)
    for (const seat of seats.filter((one) => one.group === group.id && isDueBy(one, year)))
      for (const office of seat.office === '' ? [''] : officesIn(seat.office)) {
        const name = electionName(group, office)
        const known = elections.find((one) => isSameOffice(one.name, name))
        if (known) known.holders.push(seat.name)
        else elections.push({ name, holders: [seat.name] })
      }
  return elections
}

/** Whether a group has yet to follow the elections, or its winners have changed since it did. */
export function awaitsUpdate({ winners, groups }: Elections, group: ElectedGroup): boolean {
  const { items, entered } = group
  if (!entered) return winners.some(({ item }) => items.includes(item))
  const keys = winners.map(({ key }) => key)
  const changed = [...keys, ...entered].filter((key) => keys.includes(key) !== entered.includes(key))
  const ofOthers = groups.flatMap((other) => (other.id === group.id ? [] : other.items))
  return changed.some((key) => !ofOthers.includes(Number.parseInt(key)))
}
