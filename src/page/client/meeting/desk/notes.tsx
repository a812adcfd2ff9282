import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { minutesAddress } from '../../live/addresses.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { State } from '../../live/state.ts'
import { withPlainSigns } from '../../../../hub/controls.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { itemWith, nameOf } from './order.ts'
import { t } from '../../forms/terms/texts.ts'
import { rebaseDraft } from '../../forms/unsaved/note-draft.ts'
import { maxNotes, useNoteDrafts } from './note-sender.tsx'
import { useSteadyCaret } from '../../kit/steady-caret.ts'
import { followAfterMs } from './writing.ts'

/** `isBrief`: the field stands below its item's title, and belongs to that item alone. */
type NotesProps = { state: State; item: Item | undefined; isBrief?: boolean; fieldId?: string }

/** The notes for the minutes, on `item`. While they are being written they stay on their item, and after a pause they follow the chair. */
export function Notes({
  state,
  item: wanted,
  isBrief = false,
  fieldId = 'desk-notes',
}: NotesProps): JSX.Element {
  const { agenda, phase } = state
  const { unsaved, keep, inUse: anyInUse, use } = useNoteDrafts()
  const inUse = isBrief && anyInUse?.id !== wanted?.id ? null : anyInUse
  const item = itemWith(agenda, inUse?.id) ?? wanted
  const isConnected = phase.type === 'in'

  // A field that is removed gets no event for losing the focus.
  const isInUse = useRef(false)
  isInUse.current = inUse !== null
  useLayoutEffect(
    () => () => {
      if (isInUse.current) use(null)
    },
    [],
  )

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
  useSteadyCaret(fieldId, text)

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
          id={fieldId}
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
            <a href={minutesAddress} target="_blank" rel="opener">
              {t('notes.draft')}
            </a>
          </span>
        </p>
      )}
    </div>
  )
}
