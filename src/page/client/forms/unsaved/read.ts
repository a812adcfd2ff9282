import type { Drafts, NamedDraft } from '../../kit/drafts/store.ts'
import type { Item } from '../../live/assembly/items.ts'
import { decisionWords, readValue, valueDraft } from './desk-values.ts'
import { type FormKind, placeOfForm } from './form-names.ts'
import { asStored, rebaseDraft } from './note-draft.ts'

export type StoredNotes = readonly Pick<Item, 'id' | 'notes'>[]

/** `item` is null for an entry between items. */
export type UnsavedText = Readonly<{
  form: string
  kind: 'notes' | 'decision' | FormKind
  item: number | null
  text: string
  discard: () => void
}>

function discardItem(drafts: Drafts, form: 'notes' | 'table.decisions', item: number): void {
  const { [item]: _, ...others } = readValue(drafts, form) ?? {}
  drafts.write(form, Object.keys(others).length > 0 ? valueDraft(form, others) : null)
}

function readNotes(drafts: Drafts, agenda: StoredNotes): UnsavedText[] {
  const form = 'notes'
  return Object.entries(readValue(drafts, form) ?? {}).flatMap(([id, kept]) => {
    const item = Number(id)
    const { text, base } = rebaseDraft(kept, agenda.find((one) => one.id === item)?.notes)
    if (asStored(text) === base) return []
    return { form, kind: 'notes', item, text, discard: () => discardItem(drafts, form, item) }
  })
}

function readDecisions(drafts: Drafts): UnsavedText[] {
  const form = 'table.decisions'
  return Object.entries(readValue(drafts, form) ?? {}).map(([id, typed]) => ({
    form,
    kind: 'decision',
    item: Number(id),
    text: decisionWords(typed),
    discard: () => discardItem(drafts, form, Number(id)),
  }))
}

export function readForms(drafts: Drafts, list: readonly NamedDraft[]): UnsavedText[] {
  return list.flatMap(({ form, words }) => {
    const place =
      form === 'table.unrecorded' ? ({ kind: 'decision', item: null } as const) : placeOfForm(form)
    return place && words !== ''
      ? { ...place, form, text: words, discard: () => drafts.write(form, null) }
      : []
  })
}

/** All that was typed at the desk or the table, and that the server has not confirmed. */
export function readUnsavedTexts(drafts: Drafts, agenda: StoredNotes): UnsavedText[] {
  const all = [...readNotes(drafts, agenda), ...readDecisions(drafts), ...readForms(drafts, drafts.list())]
  return all.filter(({ text }) => text.trim() !== '')
}
