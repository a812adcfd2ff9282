// How a motion has changed since an amendment was moved. Pages import this file, so it must import nothing server-only.

import { compare, type Comparison, movesIn, positions, type Run, withSplitsJoined } from './comparison.ts'

/**
 * `text` is the motion as the amendment would leave it, and `original` the text that it was moved on. One that has yet to
 * be put has the motion's `carried` amendments.
 */
export type Amendment = Readonly<{
  text: string
  original?: string | undefined
  carried?: readonly Amendment[]
}>

export type ChangesSince = Pick<Comparison, 'before' | 'after' | 'steps' | 'changes'> &
  Readonly<{
    /** The present position of each paragraph that was moved, by its earlier one. */
    moves: ReadonlyMap<number, number>
    confusable: ReadonlySet<string>
    /** The keys that an annulment or an edit has taken away or brought. Nobody can tell which paragraphs those are. */
    untraced: ReadonlySet<string>
  }>

function copiesIn(keys: readonly string[]): Map<string, number> {
  const copies = new Map<string, number>()
  for (const key of keys) copies.set(key, (copies.get(key) ?? 0) + 1)
  return copies
}

/** The few paragraphs that another was moved past. They may as well have been struck or changed, and added anew beyond it. */
function passedIn({ before, after, changes }: Comparison): string[] {
  const sizeOf = ({ from, to, start, end }: Run): number => Math.max(to - from, end - start)
  const struckBy = new Map(changes.flatMap((run) => before.slice(run.from, run.to).map((key) => [key, run])))
  return changes.flatMap((adding) =>
    Array.from(new Set(after.slice(adding.start, adding.end).map((key) => struckBy.get(key)))).flatMap(
      (striking) => {
        if (!striking) return []
        const [from, to] = [Math.min(adding.to, striking.to), Math.max(adding.from, striking.from)]
        return to - from <= Math.max(sizeOf(adding), sizeOf(striking)) ? before.slice(from, to) : []
      },
    ),
  )
}

/** Once a text has changed, nobody can tell which copy of a paragraph is which. */
function confusableIn(comparison: Comparison): Set<string> {
  const { before, after } = comparison
  const [had, has] = [copiesIn(before), copiesIn(after)]
  return new Set([
    ...before.filter((key) => had.get(key) !== 1 || has.get(key) !== 1),
    ...passedIn(comparison),
  ])
}

/** The keys that only one of two texts has. */
function keysChanged({ before, after }: Comparison): string[] {
  const [had, has] = [new Set(before), new Set(after)]
  return [...before, ...after].filter((key) => had.has(key) !== has.has(key))
}

/** The keys of the paragraphs that an amendment rewrites in their place, each with the key that it gets. */
function rewritingsBy({ text, original = text }: Amendment): [string, string][] {
  const comparison = compare(original, text)
  const { before, after, steps } = comparison
  const moves = movesIn(comparison)
  const targets = new Set(moves.values())
  return steps.flatMap(({ from, to, start, end }) =>
    before
      .slice(from, Math.min(to, from + end - start))
      .flatMap((key, n): [string, string][] =>
        moves.has(from + n) || targets.has(start + n) ? [] : [[key, after[start + n] ?? '']],
      ),
  )
}

/** It stands for a paragraph that is known to be gone. No text has it. */
const gone = '\0'

/** The earlier paragraphs, as carried amendments have rewritten them. A rewritten one is gone even if a copy has been added. */
function latestKeys({ before, after }: Comparison, carried: readonly Amendment[]): string[] {
  const [had, has] = [copiesIn(before), copiesIn(after)]
  const rewritten = new Map(carried.flatMap(rewritingsBy))
  return before.map((key) => {
    if (!rewritten.has(key)) return key
    if (had.get(key) === has.get(key)) return gone
    let latest = key
    // Rewritings can go round in a circle.
    for (let left = carried.length; left > 0 && !has.has(latest); left--)
      latest = rewritten.get(latest) ?? latest
    return had.get(key) === 1 && has.get(latest) === 1 && !had.has(latest) ? latest : key
  })
}

/** Two texts alone cannot tell a rewritten paragraph from an addition beside it, nor find it once it is moved. */
export function comparedSince(
  present: string,
  { original = present, carried = [] }: Amendment,
): ChangesSince {
  const plain = compare(original, present)
  const { before, after } = plain
  const latest = original === present ? before : latestKeys(plain, carried)
  const aligned = latest.every((key, n) => key === before[n]) ? plain : compare(latest.join('\n'), present)
  const struck = new Set(aligned.steps.flatMap(({ from, to }) => positions(from, to)))
  const rewritten = latest.flatMap((key, from) => {
    if (key === before[from] || struck.has(from)) return []
    const start = after.indexOf(key)
    return { from, to: from + 1, start, end: start + 1 }
  })
  const steps = [...aligned.steps, ...rewritten].sort(
    (one, other) => one.from - other.from || one.start - other.start,
  )
  const traced = new Set(carried.flatMap(({ text, original = text }) => keysChanged(compare(original, text))))
  return {
    before,
    after,
    steps,
    changes: withSplitsJoined(steps, before, after),
    moves: movesIn(aligned),
    confusable: plain.changes.length === 0 ? new Set() : confusableIn(aligned),
    untraced: new Set(keysChanged(plain).filter((key) => !traced.has(key))),
  }
}
