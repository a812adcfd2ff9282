import { isDeepStrictEqual } from 'node:util'

export type FieldChange = Readonly<{ path: string[]; before: unknown; after: unknown }>

const isRecord = (value: unknown): value is Record<string, unknown> =>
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
