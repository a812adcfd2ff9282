import { isDeepStrictEqual } from 'node:util'

export type FieldChange = Readonly<{ path: string[]; before: unknown; after: unknown }>

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The innermost values that differ. */
export function differingFields(before: unknown, after: unknown, path: string[] = []): FieldChange[] {
  const [was, is] = [before ?? {}, after ?? {}]
  if (!isRecord(was) || !isRecord(is))
    return isDeepStrictEqual(before, after) ? [] : [{ path, before, after }]
  return Object.keys({ ...was, ...is }).flatMap((name) =>
    differingFields(was[name], is[name], [...path, name]),
  )
}

const shortText = 200
const context = 60

/** Leaves out the beginning and the end that two long texts share. No difference is cut off, so a small one cannot hide a later one. */
export function differingPassages(before: string, after: string): [string, string] {
  if (Math.max(before.length, after.length) <= shortText) return [before, after]
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head++
  let tail = 0
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  const start = Math.max(head - context, 0)
  const rest = Math.max(tail - context, 0)
  const cut = (text: string): string =>
    `${start > 0 ? '…' : ''}${text.slice(start, text.length - rest).toWellFormed()}${rest > 0 ? '…' : ''}`
  return [cut(before), cut(after)]
}
