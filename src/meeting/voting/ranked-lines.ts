import type { RankedCount, SettledTie } from '../../counting/ranked.ts'
import type { RankedMethodName } from '../../counting/ranked-methods.ts'
import type { Election } from '../assembly/data.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import { isByPairs, isByPoints } from './ranks.ts'
import { namesOn } from './marks.ts'

/** The lines that name the variant and what an unranked name means: both can change who wins. */
export const countingLines = (
  number: number,
  { method, unranked = 'last' }: Election & { method: RankedMethodName },
  electors: number,
): SystemLine[] => [
  systemLine('countedBy', { number, method, electors }),
  systemLine('unranked', {
    number,
    unranked: isByPairs(method)
      ? unranked === 'last'
        ? 'last'
        : 'noOpinion'
      : isByPoints(method)
        ? 'voids'
        : 'passedOver',
  }),
]

export const settledLine = (answers: readonly string[], tie: SettledTie): SystemLine =>
  systemLine('tieSettled', {
    settled: tie.by === 'earlier-stage' ? 'earlierStage' : tie.by,
    name: answers[tie.picked] ?? '',
    fate: tie.for,
  })

/** States a count. With `before`, the same count at its last tie, it states only what the lot has added. */
export function rankedLines(
  election: Election,
  answers: readonly string[],
  { elected, settled, tie }: RankedCount,
  before?: RankedCount,
): SystemLine[] {
  const nameOf = (index: number): string => answers[index] ?? ''
  const { seats } = election
  const names = namesOn({ answers, election })
  const isPerson = (index: number): boolean => index < names.length
  const lots = settled.slice(before?.settled.length).filter(({ by }) => by === 'lot')
  const decided = [
    ...lots.map((lot) => settledLine(answers, lot)),
    ...elected
      .slice(before?.elected.length)
      .filter(isPerson)
      .map((index) => systemLine('electedByRanks', { name: nameOf(index) })),
  ]
  if (tie)
    return [
      ...decided,
      ...listLines(tie.among.map(nameOf), (people) =>
        election.openTie || isByPoints(election.method)
          ? systemLine('tieOpen', { people })
          : systemLine('lotAwaited', { fate: tie.for, people }),
      ),
    ]
  const empty = seats - elected.filter(isPerson).length
  return [
    ...decided,
    ...names.flatMap((name, index) =>
      elected.includes(index) ? [] : [systemLine('notElectedByRanks', { name })],
    ),
    ...(elected.every(isPerson) ? [] : [systemLine('nominationsReopened')]),
    ...(empty > 0 ? [systemLine('seatsEmpty', { seats: empty })] : []),
  ]
}
