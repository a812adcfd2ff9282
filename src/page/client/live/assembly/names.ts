import type { State } from '../state.ts'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'

type Named = Readonly<{ id: number; name: string }>

/** The people whom a form can name. In a meeting the server is asked for more of them. */
export type Roster = Pick<State, 'people' | 'members'> & Partial<Pick<State, 'phase'>>

/** Returns how to name each of these people: with their member number if somebody else has the same name. */
export function labelsOf(all: Iterable<Named>): (person: Named) => string {
  const counts = new Map<string, number>()
  for (const { name } of all) counts.set(name, (counts.get(name) ?? 0) + 1)
  return ({ id, name }) => ((counts.get(name) ?? 0) > 1 ? `${name} (#${id})` : name)
}

/** The members whom a chair can name, as far as the page knows them. */
export const everyone = ({ people, members }: Roster): Map<number, Named> =>
  new Map<number, Named>([...members.people, ...people].filter(([id]) => !isOrganiser(id)))

/** Returns the name of a member whom a chair has chosen. */
export function nameIn(state: Roster, id: number): string {
  const all = everyone(state)
  const person = all.get(id)
  return person ? labelsOf(all.values())(person) : String(id)
}
