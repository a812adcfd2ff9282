import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { linked } from '../../kit/talk/log-view.tsx'
import { Candidates } from '../election/candidates.tsx'
import { useTools } from '../hooks.ts'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import type { Item } from './items.ts'
import { words } from './words.ts'

/** Returns an item's label and title. */
export const nameOf = ({ label, title }: Item): string => (label === '' ? title : `${label} ${title}`)

/** The current item, and the first upcoming one. */
export function nowAndNext(agenda: readonly Item[]): { now: Item | undefined; next: Item | undefined } {
  const at = agenda.findIndex(({ state }) => state === 'now')
  const isToCome = ({ state, proposed }: Item): boolean => state === 'planned' && !proposed
  return { now: agenda[at], next: agenda.slice(at + 1).find(isToCome) ?? agenda.find(isToCome) }
}

/** Shows the current and next items, and expands to the whole agenda and a form for proposals. */
export function AgendaStrip({ state }: { state: State }): JSX.Element | null {
  const { agenda } = state
  const { now, next } = nowAndNext(agenda)
  return (
    <section aria-label={words.nowAndNext}>
      <details class="agenda">
        <summary>
          <span class="agenda-now">
            {now ? (
              <>
                {words.now} <strong dir="auto">{nameOf(now)}</strong>
              </>
            ) : (
              words.agenda
            )}
          </span>{' '}
          {next && (
            <span class="hint">
              {words.next} <bdi>{nameOf(next)}</bdi>
            </span>
          )}
        </summary>
        <div class="agenda-whole">
          {agenda.length === 0 ? (
            <p class="hint">{words.empty}</p>
          ) : (
            <ol>
              {agenda.map((item) => (
                <ItemLine key={item.id} item={item} state={state} />
              ))}
            </ol>
          )}
          <ProposalForm state={state} />
        </div>
      </details>
    </section>
  )
}

/** Shows an item's state, if it is noteworthy. */
export const Tag = ({ item: { state, proposed, voted } }: { item: Item }): JSX.Element | null => {
  const said =
    proposed && state === 'planned' ? words.proposed : words.states[state] || (voted ? words.voted : '')
  return said === '' ? null : <span class="tag">{said}</span>
}

function ItemLine({ item, state: known }: { item: Item; state: State }): JSX.Element {
  const { parent, state, text, mover } = item
  return (
    <li class={parent === null ? '' : 'under'} aria-current={state === 'now' ? 'step' : undefined}>
      <p>
        <bdi>{nameOf(item)}</bdi> <Tag item={item} />
        {mover !== '' && (
          <span class="hint">
            {' '}
            {words.movedBy} <bdi>{mover}</bdi>
          </span>
        )}
      </p>
      {text !== '' && (
        <p class="agenda-text" dir="auto">
          {linked(text)}
        </p>
      )}
      {item.kind === 'election' && <Candidates item={item} state={known} />}
    </li>
  )
}

function ProposalForm({ state }: { state: State }): JSX.Element {
  const { client } = useTools()
  const [title, setTitle] = useState('')
  const [text, setText] = useState('')
  const canSend = state.phase.type === 'in' && title.trim() !== '' && !isUnderWay(state, 'propose')
  return (
    <details>
      <summary>{words.proposeIt}</summary>
      <form
        class="person-form"
        onSubmit={(event) => {
          event.preventDefault()
          if (!canSend) return
          client.give({ type: 'propose', title, text })
          setTitle('')
          setText('')
        }}
      >
        <p class="hint">{words.proposeMore}</p>
        <TextField id="proposal-title" label={words.title} value={title} limit={200} onWrite={setTitle} />
        <TextField
          id="proposal-text"
          label={words.text}
          value={text}
          limit={10_000}
          isLong
          onWrite={setText}
        />
        <button aria-disabled={!canSend}>{words.propose}</button>
      </form>
    </details>
  )
}

type TextFieldProps = {
  id: string
  label: string
  value: string
  limit: number
  isLong?: boolean
  onWrite: (value: string) => void
}

export function TextField({ id, label, value, limit, isLong, onWrite }: TextFieldProps): JSX.Element {
  const common = { id, value, maxLength: limit, autocomplete: 'off' as const }
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {isLong ? (
        <textarea {...common} rows={3} onInput={({ currentTarget }) => onWrite(currentTarget.value)} />
      ) : (
        <input {...common} onInput={({ currentTarget }) => onWrite(currentTarget.value)} />
      )}
    </div>
  )
}
