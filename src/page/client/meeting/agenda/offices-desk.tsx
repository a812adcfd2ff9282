import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import { MemberField } from '../assembly/person-field.tsx'
import type { Officer } from '../assembly/protocol.ts'
import { useTools } from '../hooks.ts'
import type { State } from '../state.ts'
import { words } from './words.ts'

/** Lists the officers, and lets the chair appoint them. */
export function OfficesDesk({ state }: { state: State }): JSX.Element {
  const { client } = useTools()
  const [user, choose] = useState<number | null>(null)
  const [role, setRole] = useState<Officer['role']>('secretary')
  const isConnected = state.phase.type === 'in'
  return (
    <section aria-labelledby="desk-offices">
      <h3 id="desk-offices">{words.offices}</h3>
      <ul class="mandates">
        {state.offices.map((one) => (
          <li key={`${one.user} ${one.role}`}>
            <span>
              <bdi>{one.name}</bdi> <span class="hint">{words.roles[one.role]}</span>
            </span>
            <button
              type="button"
              class="bare"
              aria-disabled={!isConnected}
              aria-label={words.dismiss(one.name, words.roles[one.role])}
              onClick={() =>
                isConnected &&
                client.give({ type: 'appoint', user: one.user, role: one.role, appointed: false })
              }
            >
              <Cross />
            </button>
          </li>
        ))}
      </ul>
      <form
        class="person-form"
        onSubmit={(event) => {
          event.preventDefault()
          if (user === null || !isConnected) return
          client.give({ type: 'appoint', user, role, appointed: true })
          choose(null)
        }}
      >
        <MemberField state={state} id="office-person" label={words.person} chosen={user} onChoose={choose} />
        <div class="field">
          <label for="office-role">{words.role}</label>
          <select
            id="office-role"
            value={role}
            onChange={({ currentTarget }) => setRole(currentTarget.value as Officer['role'])}
          >
            {Object.entries(words.roles).map(([value, name]) => (
              <option key={value} value={value}>
                {name}
              </option>
            ))}
          </select>
        </div>
        <button aria-disabled={user === null || !isConnected}>{words.appoint}</button>
      </form>
    </section>
  )
}
