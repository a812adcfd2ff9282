import type { Vault } from '../../kit/vault.ts'
import type { Item } from '../../live/assembly/items.ts'
import { asStored, type NoteDrafts, rebaseDraft } from './note-draft.ts'
import type { UnsavedEntry } from '../../meeting/desk/unsaved-entries.tsx'
import type { TypedDecision } from '../../meeting/table/decision.tsx'
import { decisionsName, entryPrefix, notesName, unrecordedName } from './names.ts'

export type StoredNotes = readonly Pick<Item, 'id' | 'notes'>[]

/** `item` is null for an entry between items. */
export type UnsavedText = Readonly<{
  kind: 'notes' | 'decision' | UnsavedEntry['form']
  item: number | null
  text: string
  discard: () => void
}>

function discardItem(vault: Vault, name: string, id: string): void {
  const { [id]: _, ...others } = vault.read<Record<string, unknown>>(name, {})
  vault.write(name, Object.keys(others).length > 0 ? others : null)
}

function readNotes(vault: Vault, agenda: StoredNotes): UnsavedText[] {
  return Object.entries(vault.read<NoteDrafts>(notesName, {})).flatMap(([id, kept]) => {
    const item = Number(id)
    const { text, base } = rebaseDraft(kept, agenda.find((one) => one.id === item)?.notes)
    if (asStored(text) === base) return []
    return { kind: 'notes', item, text, discard: () => discardItem(vault, notesName, id) }
  })
}

function readDecisions(vault: Vault): UnsavedText[] {
  const decisions = vault.read<Record<number, TypedDecision>>(decisionsName, {})
  return Object.entries(decisions).map(([id, { question, whole, correction }]) => ({
    kind: 'decision',
    item: Number(id),
    text: [question, whole?.text, correction].filter(Boolean).join('\n'),
    discard: () => discardItem(vault, decisionsName, id),
  }))
}

const readUnrecorded = (vault: Vault): UnsavedText => ({
  kind: 'decision',
  item: null,
  text: vault.read<string[]>(unrecordedName, []).join('\n'),
  discard: () => vault.write(unrecordedName, null),
})

function readEntries(vault: Vault): UnsavedText[] {
  return vault.names().flatMap((name) => {
    const entry = name.startsWith(entryPrefix) && vault.read<UnsavedEntry | null>(name, null)
    if (!entry) return []
    const item = Number(name.slice(entryPrefix.length))
    return {
      kind: entry.form,
      item: Number.isNaN(item) ? null : item,
      text: [entry.text, entry.owner?.owner, entry.owner?.due].filter(Boolean).join(', '),
      discard: () => vault.write(name, null),
    }
  })
}

/** All that was typed at the desk or the table, and that the server has not confirmed. */
export function readUnsavedTexts(vault: Vault, agenda: StoredNotes): UnsavedText[] {
  const all = [
    ...readNotes(vault, agenda),
    ...readDecisions(vault),
    readUnrecorded(vault),
    ...readEntries(vault),
  ]
  return all.filter(({ text }) => text.trim() !== '')
}
