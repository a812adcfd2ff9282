import type { ComponentChildren, JSX } from 'preact'
import {
  type DueElection,
  dueElections,
  isDueBy,
  type Seat,
} from '../../../../association/members/seat-data.ts'
import { call } from '../api.ts'
import { t, termText } from './texts.ts'

/** `continuing` are the seats with a later year, in the groups that have an election. */
export type DueSeats = Readonly<{ year: number; elections: DueElection[]; continuing: Seat[] }>

export async function readDueSeats(year: number): Promise<DueSeats> {
  const [groups, seats] = await Promise.all([call('GET', '/groups'), call('GET', '/seats')])
  const concerned = new Set(seats.filter((seat) => isDueBy(seat, year)).map(({ group }) => group))
  const continuing = seats.filter(
    (seat) =>
      seat.due !== null && !isDueBy(seat, year) && (concerned.size === 0 || concerned.has(seat.group)),
  )
  return { year, elections: dueElections(groups, seats, year), continuing }
}

/** Says who is up for election, and who continues. */
export function DueCard({
  due,
  children,
}: {
  due: DueSeats
  children?: ComponentChildren
}): JSX.Element | null {
  const { year, elections, continuing } = due
  if (elections.length + continuing.length === 0) return null
  const title = t(elections.length > 0 ? 'due.title' : 'due.none', { year: String(year) })
  const names = t.list(continuing.map((seat) => `${seat.name} (${termText(seat)})`))
  return (
    <section class="card due-seats" aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {elections.map(({ name, holders }) => (
          <li key={name} dir="auto">{`${name}: ${t.list(holders)}`}</li>
        ))}
      </ul>
      {continuing.length > 0 && <p class="hint">{t('due.continuing', { names })}</p>}
      {children}
    </section>
  )
}
