// Which votes can be held in secret, and with which weights. Pure functions.

import { sum } from '../../../counting/decimal.ts'
import type { LongTerms } from '../data.ts'
import type { Question } from '../questions.ts'
import { refused } from '../refused.ts'
import { isWeighed, majorityFor } from '../../voting/needed.ts'
import { isRanked } from '../../voting/ranks.ts'
import { divisorOf } from '../../voting/several-papers.ts'
import { countsHeads } from '../../voting/weights.ts'
import type { Rules } from '../../assembly/rules.ts'
import { electionLimits, sparesFor } from './data.ts'
import { type Asked, electionQuestions } from './questions.ts'
import { conflictsIn } from '../../voting/term-kinds.ts'

/** In millionths of a share. `matters`: a question counts shares. `perPaper` is set if it does, and the weights differ. */
export type Weighing = Readonly<{ matters: boolean; perPaper: bigint | null }>

export const askedIn = ({ item, terms: { question, answers, election } }: Question): Asked => ({
  ...{ item, question, answers, election },
})

const marksIn = (questions: readonly Question[]): number =>
  electionQuestions(questions.map(askedIn)).flatMap((one) => (one.type === 'summed' ? one.answers : []))
    .length

/** Throws if the ballots of all these voters could not be counted. The refusal says how many voters there is room for. */
export function requireCountable(questions: readonly Question[], voters: number, hasTellers: boolean): void {
  const ranked = questions.filter(({ terms }) => isRanked(terms.election?.method)).length
  if (hasTellers && voters * ranked > electionLimits.rankings)
    throw refused('secretTooManyRankings', { voters, max: Math.floor(electionLimits.rankings / ranked) })
  const marks = marksIn(questions)
  if (voters * marks > electionLimits.allMarks)
    throw refused('secretTooLarge', { voters, max: Math.floor(electionLimits.allMarks / marks) })
}

/** Throws why these questions cannot be put in secret to voters with these weights. The questions are settled. */
export function weighingOf(
  { terms: vote, rules }: Readonly<{ terms: LongTerms; rules: Rules }>,
  questions: readonly Question[],
  weights: readonly bigint[],
): Weighing {
  for (const { answer } of conflictsIn({ ...vote, names: 'secret' }))
    if (typeof answer === 'object') throw refused(answer.refusal)
  for (const { item, terms } of questions) {
    if (terms.barred.length > 0 || terms.class) throw refused('secretBarred', { item })
    if (isRanked(terms.election?.method) && terms.answers.length > electionLimits.rankedNames)
      throw refused('secretTooManyRanked', { item })
  }
  if (marksIn(questions) > electionLimits.marks) throw refused('secretTooLong')

  const measured = questions.map(({ item, terms }) => ({
    ...{ item, election: terms.election, majority: majorityFor(rules, terms) ?? null },
  }))
  const matters = measured.some(isWeighed)
  const voters = weights.filter((weight) => !matters || weight > 0n).length
  if (voters < (vote.leastBallots ?? 0)) throw refused('secretFewVoters')
  const areEqual = new Set(weights).size < 2
  const isTurnoutWeighed = vote.turnout !== null && 'by' in vote.turnout && vote.turnout.by === 'shares'
  if (vote.byPost && !areEqual && (matters || isTurnoutWeighed)) throw refused('secretPostWeighed')
  if (!matters || areEqual) return { matters, perPaper: null }
  for (const question of measured) {
    const { item, election, majority } = question
    if (isWeighed(question) && isRanked(election?.method)) throw refused('secretWeighedRanks', { item })
    if (!isWeighed(question) || election?.leastCast || (majority && countsHeads(majority)))
      throw refused('secretHeadsAndShares', { item })
  }
  if (voters < electionLimits.leastWeighed) throw refused('secretFewWeighed')
  if ((vote.leastBallots ?? Infinity) < electionLimits.leastWeighed) throw refused('secretLeastWeighed')
  const perPaper = weights.reduce(divisorOf, 0n)
  if (sum(weights) / perPaper > electionLimits.weights) throw refused('secretWeightsTooFine')
  return { matters, perPaper }
}

/**
 * The weights of the spare credentials: one for every twenty voters, the commonest weights first. No weight has more
 * spares than voters while others are left, as whoever has the spares could vote with them.
 */
export function spareWeights(weights: readonly bigint[]): bigint[] {
  const times = new Map<bigint, number>()
  const numbered = weights.map((weight) => {
    const round = times.get(weight) ?? 0
    times.set(weight, round + 1)
    return { weight, round }
  })
  const voters = ({ weight }: { weight: bigint }): number => times.get(weight) ?? 0
  numbered.sort(
    (one, other) =>
      one.round - other.round || voters(other) - voters(one) || Number(one.weight - other.weight),
  )
  const length = sparesFor(weights.length)
  return Array.from({ length }, (_, at) => numbered[at % numbered.length]?.weight ?? 0n)
}
