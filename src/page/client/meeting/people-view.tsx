import type { JSX } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import { nameSearch } from '../../../edge/text/search-text.ts'
import english from '../../../texts/en/people.json' with { type: 'json' }
import { Check, Cross } from '../kit/icons.tsx'
import { memo } from '../kit/memo.ts'
import { colorClass } from '../kit/talk/log-view.tsx'
import { catalogue } from '../kit/texts.ts'
import { useFocusAfter, useSearch, useTools } from '../live/hooks.ts'
import type { Person, Present } from '../live/protocol.ts'
import { nameOf } from '../live/words.ts'
import './people.css'

const t = catalogue(english)

type PeopleProps = {
  people: ReadonlyMap<number, Person>
  /** The total attendance if `people` is incomplete, otherwise 0. */
  here: number
  /** The result of a search among all attendees. */
  present: Present | null
  admins: readonly number[]
  you: number | null
  voted: readonly number[] | null
  /** The handler of the chair's remove button; null for everybody else. */
  onRemove: ((person: Person) => void) | null
}

/** The attendee list, by name. */
export const PeopleView = memo(function PeopleView({
  people,
  here,
  present,
  admins,
  you,
  voted,
  onRemove,
}: PeopleProps): JSX.Element {
  const { language, client } = useTools()
  const [search, setSearch] = useState('')
  const sorted = useMemo(() => {
    const collator = new Intl.Collator(language)
    return [...people.values()].sort((a, b) => collator.compare(a.name, b.name) || a.id - b.id)
  }, [people, language])
  const wanted = search.trim()
  const fits = nameSearch(wanted)
  const isCrowd = here > 0
  useSearch(search.trim(), isCrowd ? (name) => client.askPresent(name) : null)
  const found =
    wanted === ''
      ? sorted
      : isCrowd
        ? (present?.people ?? [])
        : sorted.filter(({ name, proxy }) => fits(`${name} ${proxy ?? ''}`))
  const [foundCount, all] = isCrowd ? [present?.count ?? 0, here] : [found.length, sorted.length]
  const votes = useMemo(() => new Set(voted), [voted])
  return (
    <div class="people">
      <label class="hidden" for="people-search">
        {t('search')}
      </label>
      <input
        id="people-search"
        type="search"
        placeholder={t('search')}
        value={search}
        autocomplete="off"
        onInput={({ currentTarget }) => setSearch(currentTarget.value)}
      />
      <p class="hint" role="status">
        {wanted !== '' && (foundCount > 0 ? t('shown', { n: foundCount, all }) : t('nobody'))}
        {wanted === '' && isCrowd && t('someShown')}
      </p>
      <ul>
        {found.map((person) => (
          <PersonView
            key={person.id}
            person={person}
            isAdmin={admins.includes(person.id)}
            isYou={person.id === you}
            hasVoted={votes.has(person.id)}
            onRemove={person.id === you ? null : onRemove}
          />
        ))}
      </ul>
    </div>
  )
})

type PersonProps = {
  person: Person
  isAdmin: boolean
  isYou: boolean
  hasVoted: boolean
  onRemove: ((person: Person) => void) | null
}

const PersonView = memo(function PersonView({
  person,
  isAdmin,
  isYou,
  hasVoted,
  onRemove,
}: PersonProps): JSX.Element {
  const { name, color } = person
  const item = useRef<HTMLLIElement>(null)
  useFocusAfter(
    item,
    (next) => next?.querySelector<HTMLElement>('button') ?? document.getElementById('people-search'),
    () => item.current?.nextElementSibling ?? item.current?.previousElementSibling ?? null,
  )
  return (
    <li class="person" ref={item}>
      <span class={`dot ${colorClass(color)}`} />
      <span class="person-name">
        <bdi>{nameOf(person)}</bdi>
        {isYou && <span class="tag">{t('you')}</span>}
        {isAdmin && <span class="tag chair">{t('admin')}</span>}
        {hasVoted && (
          <span class="tag has-voted">
            <Check /> {t('hasVoted')}
          </span>
        )}
      </span>
      {onRemove && (
        <button
          type="button"
          class="bare"
          aria-label={t('removePerson', { name })}
          title={t('removePerson', { name })}
          onClick={() => onRemove(person)}
        >
          <Cross />
        </button>
      )}
    </li>
  )
})
