// Releases up to 0.7.0 kept what was typed at the desk in the vault of its link.

import {
  type Drafts,
  draftWritten,
  type NamedDraft,
  openDrafts,
  type StoredDrafts,
} from '../../kit/drafts/store.ts'
import type { Vault } from '../../kit/vault.ts'
import type { OwnerAndDay } from '../../live/assembly/protocol.ts'
import { type DeskValueName, type DeskValues, isDeskValue, valueDraft, valueIn } from './desk-values.ts'
import { type EntryKind, formName } from './form-names.ts'
import { entryPrefix } from './names.ts'

type FormerEntry = {
  form: EntryKind
  text: string
  status?: string
  owner?: OwnerAndDay
  base?: { id: number; text: string }
}

function entryDraft(name: string, { form, text, status, owner = {}, base }: FormerEntry): NamedDraft {
  const item = Number(name.slice(entryPrefix.length))
  return {
    form: formName(form, Number.isNaN(item) ? null : item, base?.id),
    changed: {
      ...(form === 'keep' ? { status } : { text }),
      owner: owner.user ?? owner.owner,
      due: owner.due,
    },
    base: { text: base?.text ?? '', ...(status !== 'open' && { status: 'open' }) },
    words: [text, owner.owner, owner.due].filter(Boolean).join(', '),
  }
}

/** Reads them where they are, for a page that no longer learns whose they are. */
export function formerDrafts(vault: Vault): Drafts {
  function draftAt(name: string): NamedDraft | null {
    if (isDeskValue(name)) {
      const value = vault.read<DeskValues[DeskValueName] | null>(name, null)
      return value && { form: name, ...valueDraft(name, value) }
    }
    const entry = name.startsWith(entryPrefix) ? vault.read<FormerEntry | null>(name, null) : null
    return entry && entryDraft(name, entry)
  }
  const nameOf = (form: string): string => vault.names().find((name) => draftAt(name)?.form === form) ?? form
  return {
    list: () => vault.names().flatMap((name) => draftAt(name) ?? []),
    read: (form) => draftAt(nameOf(form)),
    write(form, draft) {
      vault.write(nameOf(form), valueIn(draft))
      dispatchEvent(new Event(draftWritten))
    },
  }
}

/** A person's drafts in a meeting. Those in the vault of their link are taken over. */
export function openMeetingDrafts(person: number, meeting: number, vault: Vault | null): StoredDrafts {
  const drafts = openDrafts(person, meeting)
  if (!vault) return drafts
  const former = formerDrafts(vault)
  for (const { form, ...draft } of former.list()) {
    if (drafts.read(form)?.words) continue
    drafts.write(form, draft)
    if (!drafts.isOnlyInMemory(form)) former.write(form, null)
  }
  return drafts
}
