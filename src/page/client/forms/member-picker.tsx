import type { JSX } from 'preact'
import { useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { isSameName, nameSearch } from '../../../edge/text/search-text.ts'
import { everyone, labelsOf, type Roster } from '../live/assembly/names.ts'
import { useSearch, useTools } from '../live/hooks.ts'
import './prepare.css'
import { t } from './rules/texts.ts'

export type Named = Readonly<{ id: number; name: string }>

type PickerState = Roster & { assembly?: object | null }

type PickerProps = {
  state: PickerState
  label: string
  onPick: (person: Named) => void
  /** The ids that cannot be chosen. */
  but?: readonly (number | null)[]
  /** Takes a typed name that is no member's. */
  onName?: (name: string) => void
  /** Whether names are offered before anything is typed. */
  isListed?: boolean
  isFirst?: boolean
  /** Keeps its form from being sent while a typed name is not chosen. One member's exact name needs no press. */
  mustPick?: boolean
}

const maxShown = 12
const collator = new Intl.Collator(t.language)

/** Asks the meeting for its members, and in a crowd for those who fit the name. */
export function AskForMembers({ state, name }: { state: PickerState; name: string }): null {
  const { client } = useTools()
  const canAsk = state.phase?.type === 'in' && state.assembly !== null
  useEffect(() => {
    if (canAsk) client.askMembers('')
  }, [canAsk])
  useSearch(name, state.members.isPart ? (search) => client.askMembers(search) : null)
  return null
}

/** Finds a member, present or not, by a part of the name. Enter takes the only one who fits. */
export function MemberPicker(props: PickerProps): JSX.Element {
  const { state, label, onPick, but = [], onName, isListed = false, isFirst } = props
  const { people, members } = state
  const id = useId()
  const field = useRef<HTMLInputElement>(null)
  const [typed, type] = useState('')
  const name = typed.trim()
  const fitting = useMemo(() => {
    if (name === '' && !isListed) return []
    const fits = nameSearch(name)
    return [...everyone({ people, members }).values()]
      .filter((one) => fits(one.name))
      .sort((a, b) => collator.compare(a.name, b.name) || a.id - b.id)
  }, [people, members, name, isListed])
  const found = fitting.filter((one) => !but.includes(one.id))
  const labelOf = labelsOf(fitting)
  const isFree = onName !== undefined && name !== '' && !fitting.some((one) => isSameName(one.name, name))
  const isUnpicked = props.mustPick === true && name !== ''
  useLayoutEffect(() => field.current?.setCustomValidity(isUnpicked ? t('pick.first') : ''), [isUnpicked])
  const take = (person: Named | undefined): void => {
    type('')
    // The pressed name goes. Only a keyboard needs the focus back; on a phone it would open one.
    if (document.activeElement?.matches(':focus-visible') || name !== '') field.current?.focus()
    if (person) onPick({ id: person.id, name: person.name })
    else onName?.(name)
  }
  function takeExact(event: Event): void {
    const [exact, namesake] = found.filter((one) => isSameName(one.name, name))
    if (!exact || namesake) return
    event.preventDefault()
    const { form } = field.current ?? {}
    take(exact)
    // The form has to be drawn with the name before it is sent again.
    setTimeout(() => form?.requestSubmit())
  }
  return (
    <div class="member-picker" data-first={isFirst || undefined}>
      {state.phase && <AskForMembers state={state} name={name} />}
      <label for={id}>{label}</label>
      <input
        id={id}
        ref={field}
        type="search"
        value={typed}
        maxLength={200}
        autocomplete="off"
        placeholder={t('pick.type')}
        onInput={({ currentTarget }) => type(currentTarget.value)}
        onInvalid={takeExact}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return
          event.preventDefault()
          if (name !== '' && (found.length === 1 || (found.length === 0 && isFree))) take(found[0])
        }}
      />
      <div class="prepare-chips" role="group" aria-label={t('pick.found')}>
        {found.slice(0, maxShown).map((one) => (
          // The next name moves under the pointer, and a double click must not take it too.
          <button key={one.id} type="button" onClick={({ detail }) => detail < 2 && take(one)}>
            <bdi>{labelOf(one)}</bdi>
          </button>
        ))}
        {isFree && (
          <button type="button" onClick={() => take(undefined)}>
            {t('pick.other', { name })}
          </button>
        )}
      </div>
      <p class="hint" role="status">
        {found.length > maxShown
          ? t('pick.more')
          : name !== '' && found.length === 0 && !isFree && t('pick.none')}
      </p>
    </div>
  )
}
