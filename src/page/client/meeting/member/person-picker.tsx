import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { nameSearch } from '../../../../edge/text/search-text.ts'
import { useSearch, useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { t } from '../../proceedings/texts.ts'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'
import { s } from './sheet-texts.ts'

export type Person = Readonly<{ id: number; name: string }>

type PickerProps = {
  /** Set if they need not be here. */
  among?: 'holders' | 'nominees'
  state: State
  /** The ids that cannot be chosen. */
  but: readonly (number | null | undefined)[]
  chosen: Person | null
  onChoose: (person: Person) => void
}

/** More names than these are found by searching. */
const maxShown = 6

/** Chooses one of those who are here. In a crowd the page knows only some of them, and asks the server. */
export function PersonPicker({
  state: { people, present, here, members },
  among,
  but,
  chosen,
  onChoose,
}: PickerProps): JSX.Element {
  const { client } = useTools()
  const [search, write] = useState('')
  useSearch(
    search.trim(),
    among ? (name) => client.askMembers(name, among) : here > 0 ? (name) => client.askPresent(name) : null,
  )
  const all = useMemo(() => {
    const { compare } = new Intl.Collator(t.language)
    const known = new Map<number, Person>([
      ...(among ? members.people : (present?.people ?? []).map((one) => [one.id, one] as const)),
      ...people,
    ])
    return [...known.values()].sort((a, b) => compare(a.name, b.name) || a.id - b.id)
  }, [people, present, members]).filter(({ id }) => !but.includes(id) && !isOrganiser(id))
  const fits = nameSearch(search)
  const found = all.filter(({ name }) => fits(name))
  const shown = found.slice(0, maxShown)
  const hasNamesake = ({ id, name }: Person): boolean =>
    found.some((one) => one.name === name && one.id !== id)
  return (
    <>
      {(among || all.length > maxShown || here > 0 || search !== '') && (
        <input
          type="search"
          aria-label={s('pick.search')}
          placeholder={s('pick.search')}
          value={search}
          maxLength={100}
          autocomplete="off"
          onInput={({ currentTarget }) => write(currentTarget.value)}
        />
      )}
      <fieldset class="picks">
        <legend class="hidden">{s('pick.title')}</legend>
        {shown.map((person) => (
          <label key={person.id} class="pick">
            <input
              type="radio"
              name="person"
              checked={person.id === chosen?.id}
              onChange={() => onChoose(person)}
            />
            <bdi>{hasNamesake(person) ? `${person.name} (#${person.id})` : person.name}</bdi>
          </label>
        ))}
      </fieldset>
      <p class="hint" role="status">
        {among && search.trim().length < 2
          ? s('pick.type')
          : found.length === 0
            ? s(among ? 'pick.unknown' : 'pick.nobody')
            : found.length > maxShown &&
              s(among ? 'pick.further' : 'pick.more', { n: found.length - maxShown })}
      </p>
    </>
  )
}
