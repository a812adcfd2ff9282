import type { AssemblyFact, Fact } from './facts.ts'
import type { Write } from './writes.ts'

/** Part of a decision: a write, and the facts that hold once it is committed. */
export type Change = { write: Write; facts: Fact[] }

export const change = (write: Write, ...facts: Fact[]): Change => ({ write, facts })

/** Merges two changes into one commit. Their writes must not overlap, except in `lines`. */
export const both = (one: Change, other: Change): Change => ({
  write: {
    ...one.write,
    ...other.write,
    lines: [...one.write.lines, ...other.write.lines],
    ...(one.write.parts && { parts: { ...one.write.parts, ...other.write.parts } }),
  },
  facts: [...one.facts, ...other.facts],
})

/** Builds a change from a write and the resulting assembly facts. */
export const changeOf = (write: Write, ...facts: AssemblyFact[]): Change =>
  change(write, ...facts.map((fact) => ({ type: 'assembly', fact }) as const))
