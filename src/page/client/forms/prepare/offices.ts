// The offices under one item: each is an election of its own.

import { subItemsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { seatsIn } from '../../../../meeting/voting/item-kinds.ts'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import { fold } from '../../live/prepared.ts'
import type { Command } from '../../live/protocol.ts'
import { blankTerms, withKind, withSeats } from '../terms/terms.ts'
import type { Candidacy } from './candidates.tsx'

/** A row of the table. Its seats are those that its title names, until somebody chooses. */
export type NewOffice = Readonly<{ title: string; seats?: number; candidates: readonly Candidacy[] }>

export const officesUnder = (agenda: readonly Item[], heading: Item): Item[] =>
  subItemsOf(agenda, heading.id).filter(
    ({ kind, proposed, state }) =>
      kind === 'election' && !proposed && state !== 'withdrawn' && state !== 'postponed',
  )

export const seatsOf = ({ title, seats }: NewOffice): number => seats ?? Math.min(seatsIn(title), maxNames)

export const isBlank = ({ title, candidates }: NewOffice): boolean =>
  title.trim() === '' && candidates.length === 0

/** The first title that two offices share. Members could not tell their ballots apart. */
export function repeatedTitle(offices: readonly Readonly<{ title: string }>[]): string | undefined {
  const titles = offices.map(({ title }) => fold(title)).filter(Boolean)
  return titles.find((title, n) => titles.indexOf(title) < n)
}

/** One command, so that all of them are added or none. */
export function addingOffices(
  heading: Item,
  offices: readonly NewOffice[],
  rules: Rules | undefined,
): Command {
  const items = offices.map((office) => ({
    title: office.title,
    text: '',
    kind: 'election' as const,
    people: { candidates: office.candidates.map(({ user, name }) => user ?? name) },
    ...(seatsOf(office) !== seatsIn(office.title) && {
      draft: withSeats(withKind(blankTerms(), 'election', rules), seatsOf(office), rules),
    }),
  }))
  return { type: 'items', parent: heading.id, items, replace: false }
}
