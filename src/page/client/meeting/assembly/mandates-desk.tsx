import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import type { Ask } from '../desk-view.tsx'
import { useTools } from '../hooks.ts'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { NoteField } from './note-field.tsx'
import { MemberField } from './person-field.tsx'
import { words } from './words.ts'

type MandatesProps = { state: State; onAsk: (ask: Ask) => void }

/** Lists all proxies, and lets the chair record one given on paper. */
export function MandatesDesk({ state, onAsk }: MandatesProps): JSX.Element | null {
  const { client } = useTools()
  const { assembly, mandates, phase } = state
  if (!assembly?.rules.mandates.allowed && mandates.length === 0) return null
  const canSend = phase.type === 'in' && !isUnderWay(state, 'mandate')
  return (
    <section aria-labelledby="desk-proxies">
      <h3 id="desk-proxies">{words.proxies}</h3>
      {mandates.length === 0 ? (
        <p class="hint">{words.noProxies}</p>
      ) : (
        <ul class="mandates">
          {mandates.map(({ principal, principalName, holderName, counts }) => (
            <li key={principal}>
              <span>
                <bdi>{words.votesFor(holderName, principalName)}</bdi>{' '}
                <span class="hint">{counts ? words.counts : words.rests}</span>
              </span>
              <button
                type="button"
                class="bare"
                aria-label={words.endProxy(principalName)}
                aria-disabled={!canSend}
                onClick={() =>
                  canSend &&
                  onAsk({
                    type: 'act',
                    title: words.ask.endProxy(principalName),
                    more: words.ask.endProxyMore(holderName),
                    yes: words.ask.endProxyYes,
                    onYes: () => client.give({ type: 'mandate', principal, holder: null, note: '' }),
                  })
                }
              >
                <Cross />
              </button>
            </li>
          ))}
        </ul>
      )}
      {assembly?.rules.mandates.allowed && <PaperForm state={state} canSend={canSend} />}
    </section>
  )
}

function PaperForm({ state, canSend }: { state: State; canSend: boolean }): JSX.Element {
  const { client } = useTools()
  const [principal, choosePrincipal] = useState<number | null>(null)
  const [holder, chooseHolder] = useState<number | null>(null)
  const [note, write] = useState('')
  const canRecord = canSend && principal !== null && holder !== null && principal !== holder
  return (
    <details>
      <summary>{words.paperProxy}</summary>
      <form
        class="person-form"
        onSubmit={(event) => {
          event.preventDefault()
          if (!canRecord) return
          client.give({ type: 'mandate', principal, holder, note: note.trim() })
          choosePrincipal(null)
          write('')
        }}
      >
        <MemberField
          state={state}
          id="mandate-principal"
          label={words.principal}
          chosen={principal}
          onChoose={choosePrincipal}
        />
        <MemberField
          state={state}
          id="mandate-holder"
          label={words.holder}
          chosen={holder}
          onChoose={chooseHolder}
        />
        <NoteField id="mandate-note" label={words.note} value={note} onWrite={write} />
        <button aria-disabled={!canRecord}>{words.recordProxy}</button>
      </form>
    </details>
  )
}
