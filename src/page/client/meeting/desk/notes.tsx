import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Vault } from '../../kit/vault.ts'
import { minutesAddress } from '../../live/addresses.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useKept, useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { itemWith, nameOf } from './order.ts'
import { t } from '../../forms/terms/texts.ts'

const pauseMs = 700
const maxNotes = 20_000

/** The words of an item that the server has not confirmed. */
type Unsaved = Readonly<Record<number, string>>

export const unsavedNotes = (vault: Vault): Unsaved => vault.read('notes', {})

/** `isBrief`: the field stands below its item's title. */
type NotesProps = { state: State; item: Item | undefined; isBrief?: boolean }

/**
 * The notes for the minutes, on `item`. While they are being written they stay on their item, wherever the chair goes.
 * They are saved after each pause, and the browser keeps them until the server has them.
 */
export function Notes({ state, item: wanted, isBrief = false }: NotesProps): JSX.Element {
  const { client } = useTools()
  const { agenda, phase } = state
  const [unsaved, keep] = useKept<Unsaved>('notes', {})
  // What is in the field while it is in use: the server trims, which would swallow a space that was just typed.
  const [inUse, use] = useState<{ id: number; text: string | null } | null>(null)
  const sent = useRef(new Map<string, { text: string; command: string; isRefused: boolean }>())
  const item = itemWith(agenda, inUse?.id) ?? wanted
  const isConnected = phase.type === 'in'

  // An effect that ran later could miss a key that was pressed meanwhile, and take the newer words for stored.
  useLayoutEffect(() => {
    // The client's state is ahead of the one that is drawn.
    const { queue, refusals } = client.state
    for (const one of sent.current.values()) one.isRefused ||= refusals.some(({ key }) => key === one.command)
    const isStored = ([id, text]: [string, string]): boolean => {
      const last = sent.current.get(id)
      return last?.text === text && !last.isRefused && !queue.some((entry) => entry.id === last.command)
    }
    const entries = Object.entries(unsaved)
    const left = entries.filter((entry) => !isStored(entry))
    for (const [id] of entries.filter(isStored)) sent.current.delete(id)
    if (left.length < entries.length) return keep(Object.fromEntries(left))
    const due = left.filter(([id, text]) => sent.current.get(id)?.text !== text && text.length <= maxNotes)
    if (!isConnected || due.length === 0) return
    const save = (): void => {
      for (const [id, text] of due) {
        const command = client.give({ type: 'item', item: Number(id), notes: text })
        sent.current.set(id, { text, command, isRefused: false })
      }
    }
    const timer = setTimeout(save, inUse ? pauseMs : 0)
    return () => clearTimeout(timer)
  }, [unsaved, state.queue, isConnected, inUse === null])

  if (!item) return <p class="hint">{t('notes.noItem')}</p>
  const { id } = item
  const text = inUse?.text ?? unsaved[id] ?? item.notes ?? ''
  const saving =
    text === '' ? '' : t(id in unsaved ? (isConnected ? 'notes.saving' : 'notes.kept') : 'notes.saved')
  return (
    <div class="desk-notes">
      <div
        onFocusIn={() => use(inUse ?? { id, text: null })}
        // A field keeps the focus while another window is in front.
        onFocusOut={({ target }) => document.activeElement !== target && use(null)}
      >
        <Text
          id="desk-notes"
          label={isBrief ? t('notes.brief') : t('notes.on', { item: nameOf(item) })}
          rows={isBrief ? Math.min(12, text.split('\n').length + 1 + Math.floor(text.length / 80)) : 4}
          value={text}
          fault={text.length > maxNotes ? t('fault.long', { max: maxNotes }) : null}
          onWrite={(typed) => {
            use({ id, text: typed })
            keep({ ...unsaved, [id]: typed })
          }}
        />
      </div>
      {isBrief ? (
        <p class="desk-saving hint">{saving}</p>
      ) : (
        <p class="spread hint">
          <span role="status">
            {wanted && wanted.id !== id && t('notes.behind', { item: nameOf(wanted) })}
          </span>
          <span>
            {text !== '' && `${saving} · `}
            <a href={minutesAddress} target="_blank" rel="noopener">
              {t('notes.draft')}
            </a>
          </span>
        </p>
      )}
    </div>
  )
}
