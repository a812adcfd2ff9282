import { choice } from './choice.ts'
import { sum } from './decimal.ts'
import { judge, type Measure, type Votes } from './majority.ts'
import type { Method } from './method.ts'

/** A choice whose answers mean yes, no or abstention. */
export const motion: Method<number | null> = {
  ...choice,
  decide(terms, counts) {
    const { roles, majority, ties } = terms
    if (!majority) return choice.decide(terms, counts)
    const sumOf = (role: string, measure: Measure = 'heads'): bigint =>
      sum(counts[measure].yes.filter((_, answer) => roles?.[answer] === role))
    const votesIn = (measure: Measure): Votes => ({
      ...counts[measure],
      yes: sumOf('yes', measure),
      no: sumOf('no', measure),
      silent: sumOf('abstain', measure) + counts[measure].blank,
    })
    const heads = { yes: Number(sumOf('yes')), no: Number(sumOf('no')), abstain: Number(sumOf('abstain')) }
    return { ...heads, ...judge(majority, votesIn, ties), winner: null }
  },
}
