import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Vault } from '../../kit/vault.ts'
import { minutesAddress } from '../../live/addresses.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useKept, useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { withPlainSigns } from '../../../../hub/controls.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { itemWith, nameOf } from './order.ts'
import { t } from '../../forms/terms/texts.ts'
import { asStored, type NoteDraft, rebaseDraft } from './note-draft.ts'
import { withBase } from '../../../../hub/base-stamps.ts'
import { useSteadyCaret } from '../../kit/steady-caret.ts'

const pauseMs = 700
/** Whoever has typed nothing for so long is done with an item. Within a sentence they get longer. */
const followAfterMs = (typed: string): number => (/[.!?\n] ?$/.test(typed) ? 10_000 : 30_000)
const maxNotes = 20_000

/** The words of an item that the server has not confirmed. */
type Unsaved = Readonly<Record<number, NoteDraft | string>>

export const unsavedNotes = (vault: Vault): Unsaved => vault.read('notes', {})

/** `isBrief`: the field stands below its item's title. */
type NotesProps = { state: State; item: Item | undefined; isBrief?: boolean }

/**
 * The notes for the minutes, on `item`. While they are being written they stay on their item, and after a pause they follow the chair.
 * They are saved after each pause, and the browser keeps them until the server has them. What somebody else writes is worked in at once.
 */
export function Notes({ state, item: wanted, isBrief = false }: NotesProps): JSX.Element {
  const { client } = useTools()
  const { agenda, phase } = state
  const [unsaved, keep] = useKept<Unsaved>('notes', {})
  // What is in the field while it is in use: the server trims, which would swallow a space that was just typed.
  const [inUse, use] = useState<{ id: number; draft: NoteDraft | null } | null>(null)
  const sent = useRef(new Map<number, { notes: string; command: string; isRefused: boolean }>())
  const item = itemWith(agenda, inUse?.id) ?? wanted
  const isConnected = phase.type === 'in'

  // An effect that ran later could miss a key that was pressed meanwhile, and take the newer words for stored.
  useLayoutEffect(() => {
    // The client's state is ahead of the one that is drawn.
    const { queue, refusals } = client.state
    const isWaiting = (id: number): boolean =>
      queue.some((entry) => entry.id === sent.current.get(id)?.command)
    for (const one of sent.current.values())
      one.isRefused ||= refusals.some(({ key, code }) => key === one.command && code !== 'textChanged')
    // Such notes are sent again, with the newer text worked in.
    for (const { key, code, command } of refusals)
      if (code === 'textChanged' && command && 'notes' in command) client.dismissRefusal(key)
    if (!isConnected || agenda !== client.state.agenda) return
    const drafts = agenda.flatMap(({ id, notes }) => {
      const kept = unsaved[id]
      return kept === undefined || notes === undefined ? [] : [{ id, draft: rebaseDraft(kept, notes) }]
    })
    for (const { id, draft } of drafts) {
      const isStored = asStored(draft.text) === draft.base && !isWaiting(id)
      if (!isStored && draft === unsaved[id]) continue
      if (inUse?.id === id) use({ id, draft: { text: draft.text, base: draft.base } })
      const { [id]: _, ...others } = unsaved
      return keep(isStored ? others : { ...others, [id]: draft })
    }
    const due = drafts.find(({ id, draft: { text } }) => {
      const last = sent.current.get(id)
      return !isWaiting(id) && text.length <= maxNotes && !(last?.isRefused && last.notes === asStored(text))
    })
    if (!due) return
    const save = (): void => {
      const { id, draft } = due
      const notes = asStored(draft.text)
      keep({ ...unsaved, [id]: { ...draft, sent: notes } })
      const command = client.give({ type: 'item', item: id, ...withBase({ notes }, { notes: draft.base }) })
      sent.current.set(id, { notes, command, isRefused: false })
    }
    const timer = setTimeout(save, inUse ? pauseMs : 0)
    return () => clearTimeout(timer)
  }, [unsaved, state.queue, agenda, isConnected, inUse === null])

  const heldUntil = useRef(-Infinity)
  const ahead = wanted && wanted.id !== item?.id ? wanted : null
  useLayoutEffect(() => {
    if (!ahead) return
    const wait = Math.max(0, heldUntil.current - performance.now())
    const timer = setTimeout(() => use({ id: ahead.id, draft: null }), wait)
    return () => clearTimeout(timer)
  }, [ahead?.id, inUse])

  const kept = item && (unsaved[item.id] ?? inUse?.draft)
  const draft = kept === undefined || kept === null ? null : rebaseDraft(kept, item?.notes)
  const text = draft?.text ?? item?.notes ?? ''
  useSteadyCaret('desk-notes', text)

  if (!item) return <p class="hint">{t('notes.noItem')}</p>
  const { id } = item
  const saving =
    text === '' ? '' : t(id in unsaved ? (isConnected ? 'notes.saving' : 'notes.kept') : 'notes.saved')
  return (
    <div class={ahead ? 'desk-notes behind' : 'desk-notes'}>
      <div
        onFocusIn={() => use(inUse ?? { id, draft: null })}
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
            const written = { base: item.notes ?? '', ...draft, text: withPlainSigns(typed) }
            heldUntil.current = performance.now() + followAfterMs(typed)
            use({ id, draft: written })
            keep({ ...unsaved, [id]: written })
          }}
        />
      </div>
      {isBrief ? (
        <p class="desk-saving hint">{saving}</p>
      ) : (
        <p class="spread hint">
          <span role="status">{ahead && t('notes.behind', { item: nameOf(ahead) })}</span>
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
