// Keeps a form from erasing what somebody else has stored while it was open.
import {
  changedFields,
  contestedFields,
  type FormFields,
  stampOf,
  withBase,
} from '../../../hub/base-stamps.ts'
import english from '../../../texts/en/conflict.json' with { type: 'json' }
import { askInDialog } from './ask.tsx'
import { catalogue } from './texts.ts'

export const conflictText = catalogue(english)

/** A field as a person reads it. */
export type ShownField = readonly [label: string, value: string | number | boolean | null | undefined]

function wordsOf(value: ShownField[1]): string {
  if (typeof value === 'boolean') return conflictText(value ? 'yes' : 'no')
  return String(value ?? '') || conflictText('empty')
}

/** About as many characters fit into a line of the dialog on a phone. */
const lineLength = 28
const maxRows = 6

function rowsFor(words: string): number {
  const rows = words.split('\n').reduce((sum, line) => sum + Math.ceil((line.length + 1) / lineLength), 0)
  return Math.min(rows, maxRows)
}

/** Shows the fields that a save would replace, and returns whether it may. */
export function mayReplace(theirs: readonly ShownField[], title = conflictText('title')): Promise<boolean> {
  const fields = Array.from(new Map(theirs), ([label, value]) => (
    <label key={label} class="their-field">
      {label}
      <textarea readOnly rows={rowsFor(wordsOf(value))} dir="auto" value={wordsOf(value)} />
    </label>
  ))
  const children = (
    <>
      <p>{conflictText('about')}</p>
      {fields}
    </>
  )
  return askInDialog({ title, yes: conflictText('replace'), no: conflictText('back'), children })
}

/** The stored values that a question has shown. Whoever then puts such a field back means to replace that value. */
const shown = new Set<string>()

/**
 * For a form that is told what is stored, as at the desk. Returns its fields, in which those that were left alone take
 * what is stored now. If both have changed one, it asks; null means that nothing is to be saved.
 */
export async function reconcile<Typed extends FormFields>(
  seen: FormFields,
  typed: Typed,
  stored: FormFields,
  described: Record<keyof Typed, ShownField>,
): Promise<Typed | null> {
  const versionOf = (field: string): string => `${field} ${stampOf(stored[field])}`
  const disputed = Object.entries(typed).filter(([field]) => shown.has(versionOf(field)))
  const own = { ...Object.fromEntries(disputed), ...changedFields(seen, typed) }
  const contested = contestedFields(own, stored, withBase(own, seen).base)
  for (const field of contested) shown.add(versionOf(field))
  if (contested.length > 0 && !(await mayReplace(contested.map((field: keyof Typed) => described[field]))))
    return null
  const theirs = Object.fromEntries(Object.keys(typed).map((field) => [field, stored[field]]))
  return { ...typed, ...changedFields(seen, theirs), ...own }
}
