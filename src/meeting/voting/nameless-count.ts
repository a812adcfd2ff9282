// Checks what tellers enter of papers that name nobody, from the hall or by post.

import type { Rejection } from '../../hub/rejection.ts'
import type { Election } from '../assembly/data.ts'
import { refuse } from '../model/rejections.ts'
import type { NamelessCount } from './data.ts'
import { marksRefusal } from './marks-refusal.ts'
import { isRanked } from './ranks.ts'
import { areTotals } from './totals.ts'

type Asked = Readonly<{ answers: readonly string[]; election?: Election | undefined }>

/** Returns the count as it is stored, or why no papers can give it. The caller has bounded their number. */
export function namelessCount(asked: Asked, given: NamelessCount): NamelessCount | Rejection {
  const { answers, election } = asked
  const { totals, rankings, invalid } = given
  const spoilt = invalid ? { invalid } : {}
  if (!election || !isRanked(election.method)) {
    if (!totals || rankings) return refuse('invalid', { field: 'totals' })
    return areTotals(asked, totals)
      ? { totals, ...spoilt }
      : refuse('totalsImpossible', { papers: totals.papers })
  }
  if (!rankings || totals) return refuse('invalid', { field: 'rankings' })
  for (const ranks of rankings) {
    const refusal = marksRefusal(election, answers.length, ranks)
    if (refusal) return refusal
  }
  // The order in which papers were handed in must not be kept.
  return { rankings: rankings.toSorted((one, other) => (String(one) < String(other) ? -1 : 1)), ...spoilt }
}
