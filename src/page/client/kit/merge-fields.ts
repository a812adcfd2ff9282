const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null

/** The database reorders keys, and leaves empty fields out. */
const isEqual = (one: unknown, other: unknown): boolean =>
  isObject(one) && isObject(other)
    ? Object.keys({ ...one, ...other }).every((key) => isEqual(one[key], other[key]))
    : (one ?? '') === (other ?? '')

function textsIn(value: unknown): string[] {
  if (isObject(value)) return Object.values(value).flatMap(textsIn)
  return typeof value === 'string' && value !== '' ? [value] : []
}

/** `unseen` is null unless both have changed one field. It then has the other person's texts that `merged` would erase. */
type MergedFields<Typed> = { merged: Typed; unseen: string[] | null }

export type FormFields = Readonly<Record<string, unknown>>

/** A form's fields, in which those that were left alone take what is stored now. */
export function mergeFields<Typed extends FormFields>(
  seen: FormFields,
  typed: Typed,
  stored: FormFields,
): MergedFields<Typed> {
  const changed = Object.keys(typed).filter(
    (field) => !isEqual(stored[field], seen[field]) && !isEqual(stored[field], typed[field]),
  )
  const untouched = changed.filter((field) => isEqual(typed[field], seen[field]))
  const contested = changed.filter((field) => !untouched.includes(field))
  const unseen = contested.flatMap((field) => {
    const known = new Set(textsIn([seen[field], typed[field]]))
    return textsIn(stored[field]).filter((text) => !known.has(text))
  })
  return {
    merged: { ...typed, ...Object.fromEntries(untouched.map((field) => [field, stored[field]])) },
    unseen: contested.length > 0 ? unseen : null,
  }
}
