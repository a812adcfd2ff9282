import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { useTools } from '../hooks.ts'
import { isChair, type State } from '../state.ts'
import { nameOf } from '../words.ts'
import { words } from './words.ts'

/** Shows a chair who is waiting to be let in, wherever on the page the chair is working. */
export function LobbyView({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const [putOff, setPutOff] = useState<readonly number[]>([])
  const { lobby } = words
  if (!isChair(state) || state.lobby.length === 0) return null
  const shown = state.lobby.filter(({ id }) => !putOff.includes(id))
  return (
    <section class="lobby" aria-label={lobby.title} aria-live="polite">
      {shown.map((one) => (
        <div key={one.id} class="row">
          <p>
            {lobby.title}: <bdi>{nameOf(one)}</bdi> {!one.onRoll && lobby.notOnRoll}
          </p>
          <button
            type="button"
            class="main"
            aria-label={`${lobby.admit}: ${nameOf(one)}`}
            onClick={() => client.give({ type: 'admit', user: one.id })}
          >
            {lobby.admit}
          </button>
          <button type="button" onClick={() => setPutOff([...putOff, one.id])}>
            {lobby.later}
          </button>
        </div>
      ))}
      {shown.length < state.lobby.length && (
        <button type="button" class="link" onClick={() => setPutOff([])}>
          {lobby.more(state.lobby.length - shown.length)}
        </button>
      )}
    </section>
  )
}
