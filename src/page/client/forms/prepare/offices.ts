// The offices under one item: each is an election of its own.

import { officesUnder } from '../../../../meeting/parts/agenda/offices.ts'
import { seatsIn } from '../../../../meeting/voting/item-kinds.ts'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import type { Command, Draft } from '../../live/protocol.ts'
import { blankTerms, withKind, withSeats } from '../terms/terms.ts'
import type { Candidacy } from './candidates.tsx'

/** A row of the table. Its seats are those that its title names, until somebody chooses. */
export type NewOffice = Readonly<{ title: string; seats?: number; candidates: readonly Candidacy[] }>

/** An election with offices is only their heading, so terms of its own would apply to nothing. */
export const isHeadingOfOffices = (agenda: readonly Item[], item: Item): boolean =>
  item.kind === 'election' && officesUnder(agenda, item).length > 0

export const seatsOf = ({ title, seats }: Pick<NewOffice, 'title' | 'seats'>): number =>
  seats ?? Math.min(seatsIn(title), maxNames)

export const isBlank = ({ title, candidates }: NewOffice): boolean =>
  title.trim() === '' && candidates.length === 0

/** An office starts with the terms of its heading, which is not put itself. Null leaves it all to the usual ones. */
export function officeDraft(
  heading: Item,
  office: Pick<NewOffice, 'title' | 'seats'>,
  rules: Rules | undefined,
): Draft | null {
  const { office: _, ...prepared } = (heading.draft ?? {}) as Partial<Draft>
  if (prepared.election) return withSeats({ ...prepared, question: '' } as Draft, seatsOf(office), rules)
  return seatsOf(office) === seatsIn(office.title)
    ? null
    : withSeats(withKind(blankTerms(), 'election', rules), seatsOf(office), rules)
}

/** One command, so that all of them are added or none. */
export function addingOffices(
  heading: Item,
  offices: readonly NewOffice[],
  rules: Rules | undefined,
): Command {
  const items = offices.map((office) => {
    const draft = officeDraft(heading, office, rules)
    return {
      title: office.title,
      text: '',
      kind: 'election' as const,
      people: { candidates: office.candidates.map(({ user, name }) => user ?? name) },
      ...(draft && { draft }),
    }
  })
  return { type: 'items', parent: heading.id, items, replace: false }
}
