import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { useSearch, useTools } from '../hooks.ts'
import type { State } from '../state.ts'
import { plain } from '../../../../meeting/search-text.ts'
import { t } from '../texts.ts'
import { words } from './words.ts'

type Named = Readonly<{ id: number; name: string }>

type PersonFieldProps = {
  id: string
  label: string
  people: ReadonlyMap<number, Named>
  /** The ids that cannot be chosen. */
  but?: readonly (number | null)[]
  chosen: number | null
  onChoose: (id: number | null) => void
  /** Searches for a name on the server, if `people` is incomplete. */
  onSearch?: ((name: string) => void) | null
}

/** Longer lists are unreadable and slow to render, so the user first types part of a name. */
const maxOptions = 100

/** Returns how to name each of these people: with their member number if somebody else has the same name. */
export function labelsOf(all: Iterable<Named>): (person: Named) => string {
  const counts = new Map<string, number>()
  for (const { name } of all) counts.set(name, (counts.get(name) ?? 0) + 1)
  return ({ id, name }) => ((counts.get(name) ?? 0) > 1 ? `${name} (#${id})` : name)
}

/** A field for choosing a person by name. */
export function PersonField(props: PersonFieldProps): JSX.Element {
  const { id, label, people, but = [], chosen, onChoose, onSearch = null } = props
  const { language } = useTools()
  const [search, write] = useState('')
  // The chosen person stays listed when the search changes.
  const [last, keep] = useState<Named | null>(null)
  useSearch(search.trim(), onSearch)
  const wanted = plain(search.trim())
  const isLong = onSearch !== null || people.size > maxOptions
  const found = useMemo(() => {
    if (isLong && wanted === '') return []
    const collator = new Intl.Collator(language)
    return Array.from(people.values())
      .filter(({ name }) => !isLong || plain(name).includes(wanted))
      .sort((a, b) => collator.compare(a.name, b.name) || a.id - b.id)
  }, [people, language, isLong, wanted])
  const labelOf = useMemo(() => labelsOf(found), [found])
  const options = found.filter((one) => !but.includes(one.id)).slice(0, maxOptions)
  if (last?.id === chosen && !options.some((one) => one.id === chosen)) options.unshift(last)
  return (
    <>
      {isLong && (
        <div class="field">
          <label for={`${id}-search`}>{`${label}: ${t('search')}`}</label>
          <input
            id={`${id}-search`}
            type="search"
            value={search}
            autocomplete="off"
            onInput={({ currentTarget }) => write(currentTarget.value)}
          />
          <p class="hint" role="status">
            {wanted !== '' && words.namesFit(found.length)}
          </p>
        </div>
      )}
      <div class="field">
        <label for={id}>{label}</label>
        <select
          id={id}
          value={chosen ?? ''}
          onChange={({ currentTarget }) => {
            const person = options.find((one) => String(one.id) === currentTarget.value) ?? null
            keep(person)
            onChoose(person?.id ?? null)
          }}
        >
          <option value="">{words.choosePerson}</option>
          {options.map((person) => (
            <option key={person.id} value={person.id}>
              {labelOf(person)}
            </option>
          ))}
        </select>
      </div>
    </>
  )
}

type MemberFieldProps = Omit<PersonFieldProps, 'people' | 'onSearch'> & { state: State }

/** The members whom a chair can name, as far as the page knows them. */
export const everyone = ({ people, members }: Pick<State, 'people' | 'members'>): Map<number, Named> =>
  new Map([...members.people, ...people])

/** A field in which a chair chooses any member, present or not. */
export function MemberField({ state: { people, members }, ...field }: MemberFieldProps): JSX.Element {
  const { client } = useTools()
  const all = useMemo(() => everyone({ people, members }), [members, people])
  return (
    <PersonField
      {...field}
      people={all}
      onSearch={members.isPart ? (name) => client.askMembers(name) : null}
    />
  )
}

/** Returns the name of a member whom a chair has chosen. */
export function nameIn(state: State, id: number): string {
  const all = everyone(state)
  const person = all.get(id)
  return person ? labelsOf(all.values())(person) : String(id)
}
