import type { JSX } from 'preact'
import { hasOffice } from '../../../../meeting/office/data.ts'
import type { Ask } from '../desk-view.tsx'
import { useTools } from '../hooks.ts'
import type { PreparedPolls } from '../prepared.ts'
import { isChair } from '../state.ts'
import type { State } from '../state.ts'
import { AddForm } from './add-form.tsx'
import { ItemDesk } from './item-desk.tsx'
import { OfficesDesk } from './offices-desk.tsx'
import { words } from './words.ts'

export type AgendaDeskProps = { state: State; onAsk: (ask: Ask) => void }

const maxTitle = 200

/** The agenda editor for chairs and secretaries: items with their texts, questions and notes. */
export function AgendaDesk({ state, onAsk }: AgendaDeskProps): JSX.Element {
  const { agenda } = state
  return (
    <>
      <section aria-labelledby="desk-agenda">
        <h3 id="desk-agenda" tabIndex={-1}>
          {words.agenda}
        </h3>
        {agenda.length === 0 && <p class="hint">{words.empty}</p>}
        <ol class="agenda-desk">
          {agenda.map((item) => (
            <ItemDesk key={item.id} item={item} state={state} onAsk={onAsk} />
          ))}
        </ol>
        <AddForm state={state} />
      </section>
      {isChair(state) && <OfficesDesk state={state} />}
    </>
  )
}

/** The agenda editor for secretaries who are not chairs and so have no desk. */
export const SecretaryView = (props: AgendaDeskProps): JSX.Element | null => {
  const { state } = props
  const isSecretary = state.you !== null && hasOffice(state.offices, state.you.id, 'secretary')
  return isSecretary && !isChair(state) ? (
    <div class="desk">
      <h2 class="hidden">{words.roles.secretary}</h2>
      <AgendaDesk {...props} />
    </div>
  ) : null
}

type UploadProps = { state: State; polls: PreparedPolls; onKeep: (polls: PreparedPolls) => void }

/** Offers to move polls prepared in this browser to the agenda, where all chairs see them. */
export function Upload({ state, polls, onKeep }: UploadProps): JSX.Element | null {
  const { client } = useTools()
  const waiting = polls.filter(({ held }) => !held)
  if (waiting.length === 0) return null
  const canSend = state.phase.type === 'in'
  return (
    <div class="upload">
      <p>{words.upload(waiting.length)}</p>
      <p class="hint">{words.uploadMore}</p>
      <button
        type="button"
        aria-disabled={!canSend}
        onClick={() => {
          if (!canSend) return
          for (const { id: _, held: __, item: ___, ...draft } of waiting) {
            const title = Array.from(draft.question).slice(0, maxTitle).join('')
            client.give({
              type: 'item',
              title,
              kind: draft.kind === 'motion' || draft.kind === 'election' ? draft.kind : 'other',
              draft,
            })
          }
          onKeep(polls.filter(({ held }) => held))
          document.getElementById('desk-agenda')?.focus()
        }}
      >
        {words.uploadIt}
      </button>
    </div>
  )
}
