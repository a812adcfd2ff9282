import type { RankedCount, SettledTie, Tie } from '../../counting/ranked.ts'
import type { RankedMethodName } from '../../counting/ranked-methods.ts'
import type { Election } from '../assembly/data.ts'
import { listLines } from '../assembly/lines.ts'
import { isByPairs } from './ranks.ts'

// Pages translate these phrases themselves.

export const variants: Readonly<Record<RankedMethodName, string>> = {
  scottish: 'the single transferable vote, Scottish rules of 2007',
  meek: "the single transferable vote, Meek's method",
  schulze: 'the Schulze method, with winning votes',
}

const unrankedNames = {
  last: 'is below all ranked names',
  'no-opinion': 'is not compared with other names',
  passedOver: 'gets no part of that vote',
}

const picks: Readonly<Record<Tie['for'], string>> = {
  exclusion: 'is excluded',
  surplus: 'passes on their surplus first',
  seat: 'is elected',
}

const settlings: Readonly<Record<SettledTie['by'], string>> = {
  'earlier-stage': 'by an earlier stage',
  lot: 'by lot',
  order: 'by the order of the paper, which changes no seat',
}

/** The lines that name the variant and what an unranked name means: both can change who wins. */
export const countingLines = (
  number: number,
  { method, unranked = 'last' }: Election & { method: RankedMethodName },
  electors: number,
): string[] => [
  `Question ${number} is counted by ${variants[method]}; may vote: ${electors}`,
  `Question ${number}: a name without a rank ${unrankedNames[isByPairs(method) ? unranked : 'passedOver']}`,
]

export const settledLine = (answers: readonly string[], tie: SettledTie): string =>
  `A tie is settled ${settlings[tie.by]}: ${answers[tie.picked]} ${picks[tie.for]}`

/** States a count. With `before`, the same count at its last tie, it states only what the lot has added. */
export function rankedLines(
  { seats }: Election,
  answers: readonly string[],
  { elected, settled, tie }: RankedCount,
  before?: RankedCount,
): string[] {
  const lots = settled.slice(before?.settled.length).filter(({ by }) => by === 'lot')
  const decided = [
    ...lots.map((lot) => settledLine(answers, lot)),
    ...elected.slice(before?.elected.length).map((name) => `Elected: ${answers[name]}, by the ranks`),
  ]
  if (tie) {
    const level = tie.among.map((name) => answers[name] ?? '')
    return [
      ...decided,
      ...listLines(`The count waits for a lot; whoever is drawn ${picks[tie.for]}: `, level),
    ]
  }
  return [
    ...decided,
    ...answers.flatMap((answer, name) => (elected.includes(name) ? [] : [`Not elected: ${answer}`])),
    ...(elected.length < seats ? [`Seats that nobody has: ${seats - elected.length}`] : []),
  ]
}
