// Where the browser keeps what officers have typed and not saved.

import { draftOwnerOf } from '../../../../secretariat/organiser-id.ts'
import { wallNow } from '../clock.ts'
import { openVault, type Vault } from '../vault.ts'
import type { Changes } from './changes.ts'

/** A request whose reply has not come. Another try has the same id, so the server acts once. */
export type SentRequest = Readonly<{ id: string; at: number; request: unknown }>

/** `words` are shown where the form is not. */
export type KeptDraft = Changes & Readonly<{ words: string; sent?: SentRequest | undefined }>

export type NamedDraft = KeptDraft & Readonly<{ form: string }>

/** One person's drafts, by the names of their forms. */
export type Drafts = Readonly<{
  read: (form: string) => KeptDraft | null
  write: (form: string, draft: KeptDraft | null) => void
  /** The latest comes first. */
  list: () => NamedDraft[]
}>

export type StoredDrafts = Drafts &
  Pick<Vault, 'watch'> &
  Readonly<{
    /** Whether the browser has refused to store this draft, so that it ends with the page. */
    isOnlyInMemory: (form: string) => boolean
  }>

type DatedDraft = KeptDraft & Readonly<{ at: number }>

const keptMs = 7 * 24 * 3_600_000

/** The window gets this event when this tab has written a draft. */
export const draftWritten = 'draftwritten'

const openDraftVault = (): Vault => openVault('drafts')
const vault = openDraftVault()

/** Deletes the draft if it is too old. */
function readFresh(name: string): DatedDraft | null {
  const draft = vault.read<DatedDraft | null>(name, null)
  if (!draft || wallNow() - draft.at < keptMs) return draft
  vault.write(name, null)
  return null
}

/** `person` is the id that somebody has in a meeting. Without a `meeting`, the drafts of all meetings are included. */
export function openDrafts(person: number, meeting?: number): StoredDrafts {
  const prefix = `${draftOwnerOf(person)}/${meeting === undefined ? '' : `${meeting}/`}`
  // Old drafts also end if their writer never comes back to this browser.
  for (const name of vault.names()) readFresh(name)
  function named(name: string): (DatedDraft & NamedDraft) | [] {
    const draft = name.startsWith(prefix) && readFresh(name)
    return draft ? { ...draft, form: name.slice(prefix.length) } : []
  }
  return {
    read: (form) => readFresh(prefix + form),
    write(form, draft) {
      vault.write(prefix + form, draft && { ...draft, at: wallNow() })
      dispatchEvent(new Event(draftWritten))
    },
    list: () =>
      vault
        .names()
        .flatMap(named)
        .sort((one, other) => other.at - one.at),
    watch: (form, changed) => vault.watch(prefix + form, changed),
    // A vault that is opened anew has nothing in memory.
    isOnlyInMemory: (form) =>
      readFresh(prefix + form)?.at !== openDraftVault().read<DatedDraft | null>(prefix + form, null)?.at,
  }
}

/** Notes that a form's request is under way, or with `undefined` that it was refused. */
export function markSent(drafts: Drafts, form: string, sent: SentRequest | undefined): void {
  const draft = drafts.read(form)
  if (draft) drafts.write(form, { ...draft, sent })
}
