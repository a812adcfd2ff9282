// A schema cleans a text before it measures it, and checks each entry of a list before it counts them. So sizes come first.

import type { FieldPath } from './json.ts'

/** The longest text or key, and the longest list. */
export type SizeBounds = Readonly<{ text: number; list: number }>

/** Returns the path to the first part of parsed JSON that is too long, or null. */
export function findOversize(value: unknown, bounds: SizeBounds): FieldPath | null {
  if (typeof value === 'string') return value.length > bounds.text ? [] : null
  if (typeof value !== 'object' || value === null) return null
  if (Array.isArray(value) && value.length > bounds.list) return []
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    const within = findOversize(key, bounds) ?? findOversize(Reflect.get(value, key), bounds)
    if (within) return [{ key }, ...within]
  }
  return null
}
