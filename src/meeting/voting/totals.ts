// Turns what tellers have entered into papers like any others. The page "Check" uses this too.

import type { Choice, Outcome } from '../assembly/data.ts'
import { type Asked, isChoice } from './method.ts'
import type { Count, NamelessCount, PostalCount, Totals, HallSums } from './data.ts'
import { isRanked } from './ranks.ts'

const times = <One>(count: number, one: () => One): One[] => Array.from({ length: count }, one)
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

export const papersIn = ({ votes, totals, rankings }: Count = {}): number =>
  votes?.length ?? totals?.papers ?? rankings?.length ?? 0

export const postalPapersIn = (post: PostalCount | undefined): number => post?.encrypted ?? papersIn(post)

/** Deals the marks out to the papers in turn. If any papers give these totals, then so do these. */
function dealMarks({ papers, tally, against = [], blank }: Totals): number[][] {
  const dealt = times(papers, () => tally.map(() => 0))
  let next = 0
  for (const [name, yes] of tally.entries())
    for (let n = 0; n < yes + (against[name] ?? 0); n++)
      dealt[next++ % (papers - blank)]![name] = n < yes ? 1 : -1
  return dealt
}

/** The papers of a count that names nobody. Totals must have passed `areTotals`. */
export function namelessOf({ election }: Asked, { totals, rankings = [] }: Count = {}): (Choice | null)[] {
  if (!totals) return rankings
  if (election) return dealMarks(totals)
  return [
    ...totals.tally.flatMap((votes, answer) => times(votes, () => answer)),
    ...times(totals.blank, () => null),
  ]
}

/** Whether valid papers can give these totals. The caller has bounded `papers`. */
export function areTotals(asked: Asked, totals: Totals): boolean {
  const { papers, tally, against = tally.map(() => 0), blank } = totals
  const marked = papers - blank
  if (![papers, blank, marked, ...tally, ...against].every((one) => Number.isSafeInteger(one) && one >= 0))
    return false
  if (tally.length !== asked.answers.length || against.length !== tally.length) return false
  if (!asked.election) return sum(tally) === marked && sum(against) === 0
  return (
    tally.every((yes, name) => yes + (against[name] ?? 0) <= marked) &&
    sum(tally) + sum(against) >= marked &&
    dealMarks(totals).every((paper) => isChoice(asked, paper))
  )
}

/** Whether at most `most` papers without names can give this count. The invalid ones are among them. */
export function isNamelessCount(asked: Asked, count: NamelessCount, most: number): boolean {
  const { totals, rankings, invalid = 0 } = count
  if (!Number.isSafeInteger(invalid) || invalid < 0 || !(papersIn(count) + invalid <= most)) return false
  return isRanked(asked.election?.method)
    ? !totals && rankings !== undefined && rankings.every((one) => isChoice(asked, one))
    : !rankings && totals !== undefined && areTotals(asked, totals)
}

/** An outcome without the numbers of a hidden part. */
export function withoutHidden(outcome: Outcome): Outcome {
  if (!outcome.hall?.isHidden) return outcome
  const { voters, cast, tally } = outcome.hall
  const hall: HallSums = { voters, cast, tally: tally.map(() => null), blank: null, isHidden: true }
  if (!outcome.shares) return { ...outcome, hall }
  const { parts: _, ...shares } = outcome.shares
  return { ...outcome, hall, shares }
}
