// Proposes who takes whose seat after elections. A person decides. Pure functions, which pages import.

import {
  type Contender,
  type ElectedGroup,
  type Elections,
  type ElectionWinner,
  includesOffice,
  isDueBy,
  isSameOffice,
  officesIn,
  type Seat,
  type SeatFields,
  yearOf,
} from './seat-data.ts'

/** What the form says about one winner. `joins` is the tick. `heldOffice` is what they hold and have not just won: a person says whether that stays. */
export type WinnerRow = Pick<SeatFields, 'office' | 'due'> &
  Readonly<{ winner: ElectionWinner; member: number | null; joins: boolean; heldOffice: string }>

/** A present member who is not among the ticked winners. `leaves` is null if a person has to say. */
export type Holder = Readonly<{
  seat: Seat
  reason: 'replaced' | 'lost' | 'droppedOut' | 'due' | 'continues'
  leaves: boolean | null
  /** Those who take an office of this member. */
  successors: string[]
  /** What is left of the member's offices. */
  office: string
}>

const without = (office: string, offices: readonly string[]): string[] =>
  officesIn(office).filter((one) => !includesOffice(offices, one))

export const keepsHeld = ({ office, heldOffice }: WinnerRow): boolean =>
  without(heldOffice, officesIn(office)).length === 0

/** A row's office once a person has said whether `heldOffice` stays. */
export const officeIf = ({ office, heldOffice }: WinnerRow, keeps: boolean): string =>
  [...without(office, officesIn(heldOffice)), ...(keeps ? [heldOffice] : [])].join(', ')

/** Whether an election's title says that it fills a seat of this group. That it seems to is only a reason to ask. */
const fillsSeat = ({ item, subject }: Contender, group: ElectedGroup, seats: readonly Seat[]): boolean =>
  group.items.includes(item) &&
  (isSameOffice(subject, group.name) ||
    subject.endsWith(`(${group.name})`) ||
    seats.some(({ office }) => includesOffice(officesIn(office), subject)))

/** The form as it opens. `seats` are the group's present ones. */
export function proposeRows(elections: Elections, group: ElectedGroup, seats: readonly Seat[]): WinnerRow[] {
  const { winners, awaitsRunOff } = elections
  const year = yearOf(elections.day)
  const known = seats.flatMap(({ office }) => officesIn(office))
  // Any further word could make it another office, as in "Vice chair".
  const officeWon = ({ subject }: ElectionWinner): string | undefined =>
    known.find((one) => isSameOffice(one, subject))
  return winners.map((winner) => {
    const { member, key } = winner
    const own = seats.find((seat) => seat.member === member)
    const due = own && !isDueBy(own, year) ? own.due : null
    if (group.entered?.includes(key) && own?.electedIn === winner.meeting)
      return { winner, member, joins: true, office: own.office, due: own.due, heldOffice: '' }
    const office = officeWon(winner) ?? ''
    const won = winners.flatMap((one) => (one.member === member && officeWon(one)) || [])
    const heldOffice = without(own?.office ?? '', won).join(', ')
    const isProposed = !awaitsRunOff && fillsSeat(winner, group, seats) && !group.entered?.includes(key)
    return { winner, member, joins: member !== null && isProposed, office, due, heldOffice }
  })
}

type Ticked = WinnerRow & { member: number }
const ticked = (rows: readonly WinnerRow[]): Ticked[] =>
  rows.filter((row): row is Ticked => row.joins && row.member !== null)

/** The ticked winners who take an office that this member alone holds. */
function successorsTo(
  office: string,
  seat: Seat,
  seats: readonly Seat[],
  rows: readonly WinnerRow[],
): Ticked[] {
  if (seats.some((one) => one !== seat && includesOffice(officesIn(one.office), office))) return []
  return ticked(rows).filter(
    (row) => row.member !== seat.member && includesOffice(officesIn(row.office), office),
  )
}

const officeText = (seat: Seat | undefined, offices: readonly string[]): string =>
  seat && String(officesIn(seat.office)) === String(offices) ? seat.office : offices.join(', ')

/** The seats of the ticked winners, one for each member. */
export function wonSeats(seats: readonly Seat[], rows: readonly WinnerRow[]): Omit<Seat, 'group' | 'name'>[] {
  const byMember = new Map(ticked(rows).map((row) => [row.member, row]))
  return Array.from(byMember, ([member, { winner }]) => {
    const own = ticked(rows).filter((row) => row.member === member)
    const won = [...new Set(own.flatMap(({ office }) => officesIn(office)))]
    const years = own.flatMap(({ due }) => due ?? [])
    const former = seats.find((seat) => seat.member === member)
    const held = officesIn(former?.office ?? '')
    const isSame =
      former && (won.length === 0 ? held.length === 0 : won.every((one) => includesOffice(held, one)))
    return {
      member,
      office: officeText(former, won),
      since: (isSame && former.since) || winner.day,
      due: years.length > 0 ? Math.min(...years) : null,
      electedIn: winner.meeting,
    }
  })
}

/** What is proposed for the present members who are not among the ticked winners. */
export function otherHolders(
  elections: Elections,
  group: ElectedGroup,
  seats: readonly Seat[],
  rows: readonly WinnerRow[],
): Holder[] {
  const { meeting, winners, losers, awaitsRunOff } = elections
  const year = yearOf(elections.day)
  const rounds = [meeting, ...winners.map((one) => one.meeting)]
  const others = seats.filter((seat) => ticked(rows).every(({ member }) => member !== seat.member))
  return others.map((seat): Holder => {
    const isOwn = ({ member, item }: Contender): boolean =>
      member === seat.member && group.items.includes(item)
    const held = officesIn(seat.office)
    const kept = held.filter((office) => successorsTo(office, seat, seats, rows).length === 0)
    const successors = held.flatMap((office) => successorsTo(office, seat, seats, rows))
    const about = {
      seat,
      successors: [...new Set(successors.map(({ winner }) => winner.name))],
      office: officeText(seat, kept),
    }
    const mayPropose = !awaitsRunOff && !winners.some(isOwn)
    const lost = mayPropose ? losers.filter((one) => isOwn(one) && fillsSeat(one, group, seats)) : []
    const isDue = isDueBy(seat, year)
    if (held.length > 0 && kept.length === 0)
      return { ...about, reason: 'replaced', leaves: mayPropose || null }
    if (lost.length > 0 && (isDue || seat.due === null)) {
      const keepsOffice = kept.some((office) => !lost.some(({ subject }) => isSameOffice(subject, office)))
      return { ...about, reason: 'lost', leaves: (isDue && !keepsOffice) || null }
    }
    if (rounds.includes(seat.electedIn ?? 0) && winners.every(({ member }) => member !== seat.member))
      return { ...about, reason: 'droppedOut', leaves: null }
    return isDue
      ? { ...about, reason: 'due', leaves: null }
      : { ...about, reason: 'continues', leaves: false }
  })
}
