import type { AssemblyFact, Fact } from './facts.ts'
import type { Write } from './writes.ts'

/** Part of a decision: a write, and the facts that hold once it is committed. */
export type Change = { write: Write; facts: Fact[] }

export const change = (write: Write, ...facts: Fact[]): Change => ({ write, facts })

/** Lists are joined. Any other field holds one value, so a second one throws rather than get lost. */
function mergeFields<Fields extends object>(one: Fields, other: Fields): Fields {
  const merged = new Map<string, unknown>(Object.entries(one))
  for (const [field, added] of Object.entries(other) as [string, unknown][]) {
    const known = merged.get(field)
    if (known === undefined) merged.set(field, added)
    else if (Array.isArray(known)) merged.set(field, known.concat(added))
    else if (field === 'parts' || field === 'assembly')
      merged.set(field, mergeFields(known as object, added as object))
    else if (known !== added) throw new Error(`two changes of one commit write ${field}`)
  }
  return Object.fromEntries(merged) as Fields
}

/** Merges two changes into one commit. */
export const both = (one: Change, other: Change): Change => ({
  write: mergeFields(one.write, other.write),
  facts: [...one.facts, ...other.facts],
})

/** Builds a change from a write and the resulting assembly facts. */
export const changeOf = (write: Write, ...facts: AssemblyFact[]): Change =>
  change(write, ...facts.map((fact) => ({ type: 'assembly', fact }) as const))
