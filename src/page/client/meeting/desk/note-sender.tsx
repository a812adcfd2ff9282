import { type ComponentChildren, createContext, type JSX } from 'preact'
import { useContext, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { withBase } from '../../../../hub/base-stamps.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { headingsName, writerName } from '../../forms/unsaved/names.ts'
import { asStored, type NoteDraft, type NoteDrafts, rebaseDraft } from '../../forms/unsaved/note-draft.ts'
import { nameOf } from './order.ts'
import { useDeskValue } from '../../forms/unsaved/meeting-drafts.ts'

const pauseMs = 700
export const maxNotes = 20_000
const noDrafts: NoteDrafts = {}

/** What is in the field that has the cursor: the server trims, which would swallow a space that was just typed. */
type FieldInUse = { id: number; draft: NoteDraft | null }

type Drafts = {
  unsaved: NoteDrafts
  keep: (unsaved: NoteDrafts) => void
  inUse: FieldInUse | null
  use: (field: FieldInUse | null) => void
}

const DraftsContext = createContext<Drafts>(null as never)
export const useNoteDrafts = (): Drafts => useContext(DraftsContext)

/**
 * Saves the notes of all items after each pause, whether or not their fields are shown. The browser keeps them until the server
 * has them. What somebody else writes is worked in at once.
 */
export function NoteSender({ state, children }: { state: State; children: ComponentChildren }): JSX.Element {
  const { client, vault } = useTools()
  const { agenda, phase, meeting } = state
  const [unsaved, keep] = useDeskValue('notes', noDrafts)
  const [inUse, use] = useState<FieldInUse | null>(null)
  const sent = useRef(new Map<number, { notes: string; command: string; isRefused: boolean }>())
  const canSend = phase.type === 'in' && (meeting?.state === 'pending' || meeting?.state === 'open')

  useEffect(() => {
    const headings = Object.fromEntries(agenda.map((item) => [item.id, nameOf(item)]))
    vault.write(headingsName, { ...vault.read(headingsName, {}), ...headings })
    vault.write(writerName, [state.you?.id, meeting?.id])
  }, [agenda])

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
    if (!canSend || agenda !== client.state.agenda) return
    const drafts = agenda.flatMap(({ id, notes }) => {
      const kept = unsaved[id]
      return kept === undefined || notes === undefined ? [] : [{ id, draft: rebaseDraft(kept, notes) }]
    })
    for (const { id, draft } of drafts) {
      const isStored = asStored(draft.text) === draft.base && !isWaiting(id)
      if (!isStored && draft === unsaved[id]) continue
      if (inUse?.id === id) use({ id, draft: { text: draft.text, base: draft.base } })
      const { [id]: _, ...others } = unsaved
      const rest = Object.keys(others).length > 0 ? others : noDrafts
      return keep(isStored ? rest : { ...rest, [id]: draft })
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
  }, [unsaved, state.queue, agenda, canSend, inUse === null])

  return <DraftsContext.Provider value={{ unsaved, keep, inUse, use }}>{children}</DraftsContext.Provider>
}
