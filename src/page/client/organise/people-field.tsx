import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { Person } from '../../../association/data.ts'
import { nameSearch } from '../../../edge/text/search-text.ts'
import { sortedByLastName } from '../../../meeting/model/last-name.ts'
import { t } from './texts.ts'

type Props = {
  label: string
  people: readonly Person[]
  chosen: readonly number[]
  /** Whether the last choice replaces the others. */
  isSingle?: boolean
  /** Set where one or two are wanted. A long list then shows only those who are chosen or searched for. */
  isForFew?: boolean
  onChange: (chosen: readonly number[]) => void
}

const maxShown = 100
const maxUnsearched = 12
const maxNamed = 5

export const namesWith = (ids: readonly number[], people: readonly Person[]): string =>
  t.list(people.filter(({ id }) => ids.includes(id)).map(({ name }) => name))

/** Chooses some of any number of members. */
export function PeopleField({
  label,
  people: given,
  chosen,
  isSingle,
  isForFew,
  onChange,
}: Props): JSX.Element {
  const [query, setQuery] = useState('')
  // Those who were chosen before come first, so that they can be seen. A tick does not move a name.
  const [first] = useState(() => new Set(chosen))
  const people = useMemo(
    () =>
      sortedByLastName(given, t.language).sort((a, b) => Number(first.has(b.id)) - Number(first.has(a.id))),
    [given],
  )
  const fitting = useMemo(() => {
    const fits = nameSearch(query)
    return people.filter(({ name, number }) => fits(`${name} ${number ?? ''}`))
  }, [people, query])
  const ids = new Set(chosen)
  const awaitsSearch = isForFew && people.length > maxUnsearched && query.trim() === ''
  const found = awaitsSearch ? people.filter(({ id }) => ids.has(id) || first.has(id)) : fitting
  const named = people.filter(({ id }) => ids.has(id)).map(({ name }) => name)
  return (
    <fieldset class="field">
      <legend>{label}</legend>
      <input
        type="search"
        aria-label={t('people.search')}
        placeholder={t('people.search')}
        value={query}
        onInput={(event) => setQuery(event.currentTarget.value)}
        onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      />
      <ul class="people">
        {found.slice(0, maxShown).map(({ id, name, number }) => (
          <li key={id}>
            <label class="choice">
              <input
                type={isSingle ? 'radio' : 'checkbox'}
                checked={ids.has(id)}
                onChange={() =>
                  onChange(
                    ids.has(id) ? chosen.filter((one) => one !== id) : [...(isSingle ? [] : chosen), id],
                  )
                }
              />
              <bdi>{name}</bdi> <span class="hint">{number}</span>
            </label>
          </li>
        ))}
        {found.length > maxShown && <li class="hint">{t('people.more', { n: found.length - maxShown })}</li>}
        {fitting.length === 0 && <li class="hint">{t('people.none')}</li>}
      </ul>
      <p class="hint" role="status">
        {named.length > 0 && named.length <= maxNamed
          ? t('people.named', { names: t.list(named) })
          : t('people.counted', { n: named.length })}
      </p>
    </fieldset>
  )
}
