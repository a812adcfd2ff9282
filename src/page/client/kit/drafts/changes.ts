// What a draft holds of its form. Pure functions.

import type { FormFields } from '../../../../hub/base-stamps.ts'

/** `base` has what was stored in each changed field when its change began. */
export type Changes = Readonly<{ changed: FormFields; base: FormFields }>

export const noChanges: Changes = { changed: {}, base: {} }

/** Null, an empty text and a missing field differ: each can be a choice. */
export const isSameJson = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one) === JSON.stringify(other)

const pick = (fields: FormFields, names: readonly string[]): FormFields =>
  Object.fromEntries(names.map((name) => [name, fields[name]]))

/** Leaves out the fields that are as they began, or as they are stored by now. */
export function unsavedIn({ changed, base }: Changes, stored: FormFields): Changes {
  const names = Object.keys(changed).filter(
    (name) => !isSameJson(changed[name], base[name]) && !isSameJson(changed[name], stored[name]),
  )
  return { changed: pick(changed, names), base: pick(base, names) }
}

/** A field keeps its first base, unless its form has shown what is stored since. */
export function withChange({ changed, base }: Changes, more: FormFields, stored: FormFields): Changes {
  const begun = Object.keys(more).filter(
    (name) => !(name in changed) || isSameJson(changed[name], stored[name]),
  )
  return { changed: { ...changed, ...more }, base: { ...base, ...pick(stored, begun) } }
}

export const hasChanges = ({ changed }: Changes): boolean => Object.keys(changed).length > 0

export const joinWords = (texts: readonly (string | undefined)[]): string =>
  texts.filter((text) => text?.trim()).join('\n')
