// How two texts differ, in whole paragraphs. Pages import this file, so it must import nothing server-only.

import { diffArrays } from 'diff'
import { keysOf } from './paragraphs.ts'
import { remembered } from './remembered.ts'

/** The earlier text's entries `from` up to `to` have become the later one's `start` up to `end`. Either may be none. */
export type Run = Readonly<{ from: number; to: number; start: number; end: number }>

export type Comparison = Readonly<{
  /** The keys of both texts' paragraphs. */
  before: readonly string[]
  after: readonly string[]
  /** Each reworded paragraph by itself, and what was struck, added or replaced between those. */
  steps: readonly Run[]
  /** The same, but a paragraph that was split is one change. */
  changes: readonly Run[]
}>

/** The work grows with the square of the lines that differ. Beyond this, all between the first and the last of them is one run. */
const maxEditLength = 1000

/** Of the struck and the added paragraphs of one run. */
const maxPairs = 2500

export const isAddition = ({ from, to }: Run): boolean => from === to

export const isStriking = ({ start, end }: Run): boolean => start === end

export const growthOf = (runs: readonly Run[]): number =>
  runs.reduce((sum, { from, to, start, end }) => sum + end - start - (to - from), 0)

export const positions = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, n) => from + n)

function outermostRun(before: readonly string[], after: readonly string[]): Run {
  let [from, to, end] = [0, before.length, after.length]
  while (from < Math.min(to, end) && before[from] === after[from]) from++
  while (from < Math.min(to, end) && before[to - 1] === after[end - 1]) [to, end] = [to - 1, end - 1]
  return { from, to, start: from, end }
}

export function runsOf(before: string[], after: string[]): Run[] {
  const parts = diffArrays(before, after, { maxEditLength })
  if (!parts) return [outermostRun(before, after)]
  const runs: Run[] = []
  let [to, end] = [0, 0]
  for (const { count, added, removed } of parts) {
    const isChange = added || removed
    const begun = isChange && runs.at(-1)?.to === to ? runs.pop() : undefined
    const { from, start } = begun ?? { from: to, start: end }
    if (!added) to += count
    if (!removed) end += count
    if (isChange) runs.push({ from, to, start, end })
  }
  return runs
}

/** If the first of two equal paragraphs is reworded, the comparison may find it added, and the second one struck. */
function joinedAcrossCopies(runs: readonly Run[], before: string[], after: string[]): Run[] {
  const joined: Run[] = []
  for (const run of runs) {
    const last = joined.at(-1)
    const kept = last ? before.slice(last.to, run.from) : []
    const [to, end] = [run.to - kept.length, run.end - kept.length]
    if (last && kept.every((key, n) => key === before[to + n] && key === after[end + n]))
      joined.splice(-1, 1, { ...last, to, end })
    else joined.push(run)
  }
  return joined
}

const wordsIn = (paragraph = ''): Set<string> => new Set(paragraph.toLowerCase().match(/[\p{L}\p{N}]+/gu))

/** The share of their words that both have. It is 0 unless that is most of the shorter one. */
function likeness(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const shared = Array.from(one).filter((word) => other.has(word)).length
  return shared * 2 > Math.min(one.size, other.size) ? (shared * 2) / (one.size + other.size) : 0
}

/**
 * Tells the reworded paragraphs of a run from those beside them. All of them have changed, so likeness never decides
 * which paragraph an amendment may change.
 */
function stepsOf(run: Run, before: string[], after: string[]): Run[] {
  const [struck, added] = [before.slice(run.from, run.to), after.slice(run.start, run.end)]
  if (struck.length * added.length > maxPairs) return [run]
  const addedWords = added.map(wordsIn)
  const pairs = struck
    .map(wordsIn)
    .flatMap((words, n) =>
      addedWords.map((other, k) => ({
        from: run.from + n,
        start: run.start + k,
        like: likeness(words, other),
      })),
    )
    .filter(({ like }) => like > 0)
    .sort((one, other) => other.like - one.like)
  function split({ from, to, start, end }: Run): Run[] {
    const pair = pairs.find(
      (one) => from <= one.from && one.from < to && start <= one.start && one.start < end,
    )
    if (!pair) return from < to || start < end ? [{ from, to, start, end }] : []
    return [
      ...split({ from, to: pair.from, start, end: pair.start }),
      { from: pair.from, to: pair.from + 1, start: pair.start, end: pair.start + 1 },
      ...split({ from: pair.from + 1, to, start: pair.start + 1, end }),
    ]
  }
  return split(run)
}

/** Joins an addition with the reworded paragraph beside it, if it has taken words from that. A moved paragraph has not. */
export function withSplitsJoined(
  steps: readonly Run[],
  before: readonly string[],
  after: readonly string[],
): Run[] {
  const isPartOf = (addition: Run, reworded: Run): boolean => {
    const rest = wordsIn(after.slice(reworded.start, reworded.end).join(' '))
    const lost = Array.from(wordsIn(before[reworded.from])).filter((word) => !rest.has(word))
    const added = after.slice(addition.start, addition.end)
    return !added.some((key) => before.includes(key)) && likeness(new Set(lost), wordsIn(added.join(' '))) > 0
  }
  const changes: Run[] = []
  for (const step of steps) {
    const last = changes.at(-1)
    const isSplit =
      last?.to === step.from &&
      (isAddition(step) ? isPartOf(step, last) : isAddition(last) && isPartOf(last, step))
    if (isSplit) changes.splice(-1, 1, { ...last, to: step.to, end: step.end })
    else changes.push(step)
  }
  return changes
}

export const compare = /* @__PURE__ */ remembered((earlier, later): Comparison => {
  const [before, after] = [keysOf(earlier), keysOf(later)]
  const runs = joinedAcrossCopies(runsOf(before, after), before, after)
  const steps = runs.flatMap((run) => stepsOf(run, before, after))
  return { before, after, steps, changes: withSplitsJoined(steps, before, after) }
})

function byKey(places: readonly number[], keys: readonly string[]): Map<string | undefined, number[]> {
  const grouped = new Map<string | undefined, number[]>()
  for (const place of places) {
    const known = grouped.get(keys[place]) ?? []
    known.push(place)
    grouped.set(keys[place], known)
  }
  return grouped
}

/** The later position of each paragraph that was moved, by its earlier one: its words were struck as often as added. */
export function movesIn({ before, after, steps }: Comparison): Map<number, number> {
  const struck = steps.flatMap(({ from, to }) => positions(from, to))
  const added = steps.flatMap(({ start, end }) => positions(start, end))
  const addedByKey = byKey(added, after)
  const moves = new Map<number, number>()
  for (const [key, sources] of byKey(struck, before)) {
    const targets = addedByKey.get(key) ?? []
    if (targets.length === sources.length) sources.forEach((source, n) => moves.set(source, targets[n] ?? 0))
  }
  return moves
}
