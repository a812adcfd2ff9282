import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { Item } from '../agenda/items.ts'
import { PersonField } from '../assembly/person-field.tsx'
import { useFocusAfter, useTools } from '../hooks.ts'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { candidatesOf } from './names.ts'
import { words } from './words.ts'

type CandidatesProps = { item: Item; state: State }

const texts = words.candidates

/** Whether somebody can still stand for election on an item, or withdraw. */
export function isToCome({ id, kind, proposed, state: its }: Item, { meeting, poll }: State): boolean {
  const isOver = its === 'done' || its === 'withdrawn' || proposed || poll?.item === id
  return kind === 'election' && !isOver && (meeting?.state === 'pending' || meeting?.state === 'open')
}

const ownOf = ({ candidates }: Item, { you }: State): Item['candidates'][number] | undefined =>
  candidates.find(({ user }) => user !== null && user === you?.id)

/** Whether the user is nominated and has not answered. */
const isAsked = (item: Item, state: State): boolean =>
  isToCome(item, state) && ownOf(item, state)?.stands === false

/** Shows an item's candidates, and the actions open to a member. */
export function Candidates({ item, state }: CandidatesProps): JSX.Element | null {
  const { standing, waiting } = candidatesOf(item)
  const isOpen = isToCome(item, state)
  if (!isOpen && standing.length === 0) return null
  return (
    <div class="candidates">
      <p>{standing.length > 0 ? texts.standing(standing) : texts.nobody}</p>
      {waiting.length > 0 && <p class="hint">{texts.waiting(waiting)}</p>}
      {isOpen && (
        <>
          {/* Otherwise the prompt appears above the agenda. */}
          {!isAsked(item, state) && <OwnCandidacy item={item} state={state} />}
          <NominationForm item={item} state={state} />
        </>
      )}
    </div>
  )
}

/** Members stand for election, accept or decline a nomination, and withdraw. */
function OwnCandidacy({ item, state }: CandidatesProps): JSX.Element {
  const { client } = useTools()
  const own = ownOf(item, state)
  const canSay = state.phase.type === 'in' && !isUnderWay(state, 'stand')
  const button = (label: string, accept: boolean): JSX.Element => (
    <button
      type="button"
      aria-disabled={!canSay}
      aria-label={`${label}: ${item.title}`}
      onClick={() => canSay && client.give({ type: 'stand', item: item.id, accept })}
    >
      {label}
    </button>
  )
  return (
    <div class="row">
      {own && <span>{own.stands ? texts.youStand : texts.youAreNominated(item.title)}</span>}
      {own?.stands ? button(texts.withdraw, false) : button(own ? texts.accept : texts.stand, true)}
      {own && !own.stands && button(texts.decline, false)}
    </div>
  )
}

function NominationForm({ item, state }: CandidatesProps): JSX.Element {
  const { client } = useTools()
  const [user, choose] = useState<number | null>(null)
  const named = [state.you?.id ?? null, ...item.candidates.map((one) => one.user)]
  const canSend = state.phase.type === 'in' && user !== null && !isUnderWay(state, 'nominate')
  return (
    <details>
      <summary>{texts.nominateIt}</summary>
      <form
        class="person-form"
        onSubmit={(event) => {
          event.preventDefault()
          if (!canSend) return
          client.give({ type: 'nominate', item: item.id, user })
          choose(null)
        }}
      >
        <PersonField
          id={`nominate-${item.id}`}
          label={texts.member}
          people={state.people}
          but={named}
          chosen={user}
          onChoose={choose}
        />
        <button aria-disabled={!canSend}>{texts.nominate}</button>
      </form>
    </details>
  )
}

/** Asks a nominee whether they accept. It is shown above the agenda, which may be collapsed. */
export const OwnNominations = ({ state }: { state: State }): JSX.Element => (
  <div class="nominations" role="status">
    {state.agenda
      .filter((item) => isAsked(item, state))
      .map((item) => (
        <OwnNomination key={item.id} item={item} state={state} />
      ))}
  </div>
)

function OwnNomination(props: CandidatesProps): JSX.Element {
  const asked = useRef<HTMLDivElement>(null)
  useFocusAfter(asked, () => document.querySelector<HTMLElement>('.agenda > summary'))
  return (
    <div ref={asked}>
      <OwnCandidacy {...props} />
    </div>
  )
}
