// By which channels the votes of a result came. Pages import this file, so it must import nothing server-only.

import type { Outcome, QuestionTerms } from '../assembly/data.ts'
import { isRanked } from './ranks.ts'
import { isOnOneName } from './uncontested.ts'

/** `paper` is all that was counted in the hall. Null is withheld. */
export type Part = {
  name: 'advance' | 'online' | 'paper'
  tally: (number | null)[]
  against: (number | null)[]
  blank: number
}

type Held = { [Term in 'mode' | 'manner' | 'election']?: QuestionTerms[Term] | undefined }

/** Whether those in the hall raise their hands, rather than mark a ballot paper. */
export const isByHand = ({ mode, manner, election }: Held): boolean =>
  manner ? manner === 'hands' : mode !== 'secret' && !isRanked(election?.method)

/** Where hands were raised or the ballot offered to abstain, a vote for nobody is an abstention, and no blank paper. */
export const isBlankAbstention = (result?: (Held & { outcome?: Outcome | null }) | null): boolean =>
  (result?.outcome?.hall !== undefined && isByHand(result)) ||
  isOnOneName(result?.election, result?.outcome?.election?.counts.length ?? 0)

/** The parts of an outcome, in the order in which they are shown; none unless it has several, and shows them. */
export function partsIn(
  { hall, advance, tally, blank, election }: Outcome,
  manner: QuestionTerms['manner'],
): Part[] {
  if (!advance && (!hall || hall.isHidden || manner)) return []
  const [before, paper] = (
    [
      ['advance', advance],
      ['paper', hall],
    ] as const
  ).map(([name, sums]): Part[] =>
    sums ? [{ name, tally: sums.tally, against: sums.against ?? [], blank: sums.blank ?? 0 }] : [],
  ) as [Part[], Part[]]
  const rest = (all: number | null, of: (part: Part) => number | null | undefined): number | null =>
    all === null ? null : [...before, ...paper].reduce((left, part) => left - (of(part) ?? 0), all)
  const online: Part = {
    name: 'online',
    tally: tally.map((all, n) => rest(all, (part) => part.tally[n])),
    against: tally.map((_, n) => rest(election?.counts[n]?.no ?? null, (part) => part.against[n])),
    blank: rest(blank, (part) => part.blank) ?? 0,
  }
  return [...before, ...(manner ? [] : [online]), ...paper]
}
