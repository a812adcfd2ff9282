import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import type { Item } from '../agenda/items.ts'
import { everyone, labelsOf } from '../assembly/person-field.tsx'
import type { AssemblyCommand } from '../assembly/protocol.ts'
import { useFocusAfter, useTools } from '../hooks.ts'
import type { State } from '../state.ts'
import { words } from './words.ts'

type Candidate = Item['candidates'][number]
type Person = { user: number } | { name: string }
type Say = (type: 'nominate' | 'stand', person: Person, accept?: boolean) => void

const texts = words.candidates

const fieldOf = ({ id }: Item): string => `item-candidate-${id}`

/** Lists an item's candidates at the desk, and records answers for those who cannot give them on this page. */
export function CandidatesDesk({ item, state }: { item: Item; state: State }): JSX.Element {
  const { client } = useTools()
  const [typed, write] = useState('')
  const isConnected = state.phase.type === 'in'
  const say: Say = (type, person, accept = true) => {
    const command: AssemblyCommand =
      type === 'stand' ? { type, item: item.id, accept, ...person } : { type, item: item.id, ...person }
    if (isConnected) client.give(command)
  }
  const people = Array.from(everyone(state).values())
  const name = typed.trim()
  const labelOf = labelsOf(people)
  const options = people.map((one) => ({ id: one.id, label: labelOf(one) }))
  const known = options.find(({ label }) => label === name)
  const canAdd = isConnected && name !== ''
  const add = (type: 'nominate' | 'stand'): void => {
    if (!canAdd) return
    // A name that several members share is sent as plain text, unless the member's number follows it.
    say(type, known ? { user: known.id } : { name })
    write('')
  }
  return (
    <div class="candidates" role="group" aria-label={texts.title}>
      <ul class="mandates">
        {item.candidates.map((one) => (
          // The key changes on acceptance, so that the focus moves on.
          <CandidateLine key={`${one.stands} ${one.name}`} item={item} candidate={one} onSay={say} />
        ))}
      </ul>
      <form
        class="person-form"
        onSubmit={(event) => {
          event.preventDefault()
          add('nominate')
        }}
      >
        <div class="field">
          <label for={fieldOf(item)}>{texts.name}</label>
          <input
            id={fieldOf(item)}
            value={typed}
            maxLength={200}
            autocomplete="off"
            list={`${fieldOf(item)}-known`}
            onInput={({ currentTarget }) => write(currentTarget.value)}
          />
          <datalist id={`${fieldOf(item)}-known`}>
            {options.map((one) => (
              <option key={one.id}>{one.label}</option>
            ))}
          </datalist>
        </div>
        <div class="row">
          <button aria-disabled={!canAdd}>{texts.nominate}</button>
          <button type="button" aria-disabled={!canAdd} onClick={() => add('stand')}>
            {texts.addStanding}
          </button>
        </div>
      </form>
    </div>
  )
}

type LineProps = { item: Item; candidate: Candidate; onSay: Say }

function CandidateLine({ item, candidate, onSay }: LineProps): JSX.Element {
  const { user, name, stands } = candidate
  const line = useRef<HTMLLIElement>(null)
  useFocusAfter(line, () => document.getElementById(fieldOf(item)))
  const person = user === null ? { name } : { user }
  return (
    <li ref={line}>
      <span>
        <bdi>{name}</bdi> {!stands && <span class="hint">{texts.isNominated}</span>}
      </span>
      <span class="tools">
        {!stands && (
          <button type="button" aria-label={texts.acceptedBy(name)} onClick={() => onSay('stand', person)}>
            {texts.accepted}
          </button>
        )}
        <button
          type="button"
          class="bare"
          aria-label={texts.withdrawnBy(name)}
          onClick={() => onSay('stand', person, false)}
        >
          <Cross />
        </button>
      </span>
    </li>
  )
}
