// A save names what its sender has seen, so that it erases nothing else. Pages import this file.

/** For each field, the stamp of the value that is to be replaced. The values themselves might not fit into a frame. */
export type BaseStamps = Readonly<Record<string, number>>

export type FormFields = Readonly<Record<string, unknown>>

/** The database reorders keys, and leaves empty fields out. */
function inOrder(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const filled = Object.entries(value).filter(([, inner]) => inner !== null && inner !== '')
  return Object.fromEntries(filled.sort(([one], [other]) => (one < other ? -1 : 1)))
}

function textOf(value: unknown): string {
  if (value === null || value === undefined) return ''
  return typeof value === 'string' ? value : JSON.stringify(value, inOrder)
}

/** FNV-1a. It guards against accidents only: a sender may as well leave the base out. */
export function stampOf(value: unknown): number {
  const bytes = new TextEncoder().encode(textOf(value))
  return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5)
}

/** The fields, with the stamps of the values in `seen` that they replace. */
export const withBase = <Sent extends FormFields>(
  sent: Sent,
  seen: FormFields,
): Sent & { base: BaseStamps } => ({
  ...sent,
  base: Object.fromEntries(Object.keys(sent).map((field) => [field, stampOf(seen[field])])),
})

/** The fields that differ from `seen`. If one of `together` does, that counts for them all. */
export function changedFields<Typed extends FormFields>(
  seen: FormFields,
  typed: Typed,
  together: readonly string[] = [],
): Partial<Typed> {
  const differs = (field: string): boolean => textOf(typed[field]) !== textOf(seen[field])
  const isChanged = (field: string): boolean => (together.includes(field) ? together : [field]).some(differs)
  return Object.fromEntries(Object.entries(typed).filter(([field]) => isChanged(field))) as Partial<Typed>
}

/** The fields in which a save would replace a value that its sender has not seen. A field without a stamp replaces any. */
export const contestedFields = (sent: FormFields, stored: FormFields, base: BaseStamps = {}): string[] =>
  Object.keys(changedFields(stored, sent)).filter(
    (field) => field in base && base[field] !== stampOf(stored[field]),
  )

export const erasesUnseen = (...save: Parameters<typeof contestedFields>): boolean =>
  contestedFields(...save).length > 0

/** For each field that is a set of people, some of their ids. */
type People = Readonly<Record<string, readonly number[] | undefined>>

/** What a form sends: its changed fields, except that a set of people is changed by `add` and `remove`. */
export type Save = FormFields &
  Readonly<{ base?: BaseStamps | undefined; add?: People | undefined; remove?: People | undefined }>

function without(people: readonly number[], others: readonly number[] = []): number[] {
  const leftOut = new Set(others)
  return people.filter((id) => !leftOut.has(id))
}

/** Makes a save of `changed`, in which every list is a set of people. `replaced` has others' values that the sender has agreed to replace. */
export function saveOf<Changed extends FormFields>(
  changed: Changed,
  seen: FormFields,
  replaced: FormFields = {},
): Changed & { base: BaseStamps } {
  const whole: Record<string, unknown> = {}
  const add: Record<string, number[]> = {}
  const remove: Record<string, number[]> = {}
  for (const [field, value] of Object.entries(changed)) {
    const before = seen[field]
    if (Array.isArray(value) && Array.isArray(before) && !(field in replaced)) {
      add[field] = without(value, before)
      remove[field] = without(before, value)
    } else whole[field] = value
  }
  const sets = Object.keys(add).length > 0 && { add, remove }
  return { ...withBase(whole as Changed, { ...seen, ...replaced }), ...sets }
}

/** A save is refused. `stored` has the values that its sender has not seen. */
export class Contested extends Error {
  readonly stored: FormFields

  constructor(stored: FormFields) {
    super('somebody else has changed this meanwhile')
    this.stored = stored
  }
}

/** Returns `stored` with a save's changes, or throws `Contested`. The caller has locked what is stored. */
export function applySave<Stored extends FormFields>(
  stored: Stored,
  { base, add, remove, ...sent }: Save,
): Stored {
  const contested = contestedFields(sent, stored, base)
  const merged: Record<string, unknown> = { ...stored, ...sent }
  for (const field of Object.keys({ ...add, ...remove })) {
    const people = stored[field]
    // Somebody may have chosen all members, or a group, in place of a list.
    if (!Array.isArray(people)) contested.push(field)
    else merged[field] = [...new Set([...without(people, remove?.[field]), ...(add?.[field] ?? [])])]
  }
  if (contested.length > 0)
    throw new Contested(Object.fromEntries(contested.map((field) => [field, stored[field] ?? null])))
  return merged as Stored
}
