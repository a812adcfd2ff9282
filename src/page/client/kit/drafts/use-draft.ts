import { useLayoutEffect, useMemo, useReducer } from 'preact/hooks'
import { useWarningWhile } from '../leave-warning.ts'
import type { FormFields } from '../../../../hub/base-stamps.ts'
import { type Changes, hasChanges, joinWords, noChanges, unsavedIn, withChange } from './changes.ts'
import { type Drafts, draftWritten, type NamedDraft, type StoredDrafts } from './store.ts'

/** What a form's frame needs of its draft. */
export type DraftHandle = Readonly<{
  drafts: Drafts
  form: string
  /** How the form has found its draft; null if it began without one. */
  found: 'restored' | 'unconfirmed' | null
  /** Call it when the server has confirmed the save. The form goes on showing what was typed. */
  end: () => void
  /** Ends the draft, and shows what is stored. */
  discard: () => void
}>

/** One field, in the shape of `useState`. */
export type DraftField<Value> = readonly [Value, (next: Value | ((before: Value) => Value)) => void]

export type FormDraft<Fields> = DraftHandle &
  Readonly<{
    /** Fields follow what is stored until they are touched. */
    values: Fields
    changed: Partial<Fields>
    /** The version that the changes began from. */
    seen: Fields
    change: (more: Partial<Fields> | ((before: Fields) => Partial<Fields>)) => void
    field: <Name extends keyof Fields>(name: Name) => DraftField<Fields[Name]>
  }>

export type WordsOf<Fields> = (changed: Partial<Fields>) => readonly (string | undefined)[]

type OpenDraft = { changes: Changes; found: DraftHandle['found'] }

function restore(drafts: Drafts, form: string, stored: FormFields): OpenDraft {
  const kept = drafts.read(form)
  const changes = unsavedIn(kept ?? noChanges, stored)
  if (hasChanges(changes)) return { changes, found: kept?.sent ? 'unconfirmed' : 'restored' }
  if (kept) drafts.write(form, null)
  return { changes, found: null }
}

const useRedraw = (): [number, () => void] => useReducer<number, void>((times) => times + 1, 0)

/**
 * The state of an officer's form, which the browser keeps. `stored` is what the server has, or what a new form begins with.
 * Whatever is changed reaches the disk: name members by id, and use it for no secrets, birthdays, residences or imports.
 */
export function useDraft<Fields extends FormFields>(
  drafts: StoredDrafts,
  form: string,
  stored: Fields,
  wordsOf: WordsOf<Fields>,
): FormDraft<Fields> {
  // Only events write a draft. An effect could run after the save, and bring the draft back.
  const open = useMemo(() => restore(drafts, form, stored), [drafts, form])
  const [, redraw] = useRedraw()
  useWarningWhile(drafts.isOnlyInMemory(form))
  const valuesNow = (): Fields => ({ ...stored, ...open.changes.changed })
  const change: FormDraft<Fields>['change'] = (more) => {
    open.changes = withChange(open.changes, typeof more === 'function' ? more(valuesNow()) : more, stored)
    const unsaved = unsavedIn(open.changes, stored)
    const words = joinWords(wordsOf(unsaved.changed as Partial<Fields>))
    drafts.write(form, hasChanges(unsaved) ? { ...unsaved, words } : null)
    redraw()
  }
  function field<Name extends keyof Fields>(name: Name): DraftField<Fields[Name]> {
    function set(next: unknown): void {
      const value =
        typeof next === 'function' ? (next as (before: unknown) => unknown)(valuesNow()[name]) : next
      change({ [name]: value } as Partial<Fields>)
    }
    return [valuesNow()[name], set]
  }
  function end(): void {
    drafts.write(form, null)
    redraw()
  }
  return {
    drafts,
    form,
    found: open.found,
    values: valuesNow(),
    changed: open.changes.changed as Partial<Fields>,
    seen: { ...stored, ...open.changes.base },
    change,
    field,
    end,
    discard() {
      open.changes = noChanges
      open.found = null
      end()
    },
  }
}

/** All drafts, kept up to date with what this tab and others write. */
export function useDraftList(drafts: Drafts): NamedDraft[] {
  const [times, redraw] = useRedraw()
  useLayoutEffect(() => {
    const listening = new AbortController()
    for (const type of [draftWritten, 'storage'])
      addEventListener(type, () => redraw(), { signal: listening.signal })
    return () => listening.abort()
  }, [])
  return useMemo(() => drafts.list(), [drafts, times])
}
