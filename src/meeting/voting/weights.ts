// The weights of the roll: their sums, and which questions they allow.

import { sum } from '../../counting/decimal.ts'
import { boundOf, inShares, oneShare } from '../../counting/shares.ts'
import type { Rejection } from '../../hub/rejection.ts'
import type { Census, QuestionTerms } from '../assembly/data.ts'
import { countsShares, obstacleTo } from './needed.ts'
import { entitledBy, isEntitled } from './roll.ts'
import type { Assembly, Roll } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import { refuse } from '../rejections.ts'
import type { CensusShares } from './data.ts'
import type { Electorate } from './outcome.ts'

export const weightOf = (roll: Roll | null, member: MemberId): bigint => roll?.get(member)?.weight ?? oneShare

const weightsIn = (roll: Roll | null, members: Iterable<MemberId>): bigint[] =>
  Array.from(members, (member) => weightOf(roll, member))

export function sharesIn(roll: Roll, { rules, standings }: Assembly): CensusShares {
  const entitled = sum(weightsIn(roll, entitledBy(roll)))
  const { by, need, atLeast = true } = rules.quorum ?? {}
  return {
    entitled: inShares(entitled),
    present: inShares(sum(weightsIn(roll, standings.present))),
    represented: inShares(sum(weightsIn(roll, standings.represented))),
    ...(by === 'shares' && need && rules.call === 1 && { quorum: boundOf(entitled, need, atLeast) }),
  }
}

/** What a question's census needs, to be decided by shares. */
export function sharesAsked(
  roll: Roll,
  assembly: Assembly,
  { majority, barred }: Pick<QuestionTerms, 'majority' | 'barred'>,
): Pick<Census, 'shares'> {
  if (!countsShares(majority)) return {}
  const left = sum(
    weightsIn(
      roll,
      barred.filter((member) => isEntitled(roll, member)),
    ),
  )
  return { shares: { ...sharesIn(roll, assembly), ...(left > 0n && { barred: inShares(left) }) } }
}

/** Why these weights cannot be counted in this question, or null. Absent members matter too, as they may come late. */
export function sharesRefusal(
  roll: Roll,
  { rules }: Assembly,
  terms: Parameters<typeof obstacleTo>[1] & Pick<QuestionTerms, 'barred'>,
): Rejection | null {
  const areEqual = (): boolean => {
    const voters = Array.from(entitledBy(roll)).filter((member) => !terms.barred.includes(member))
    return new Set(weightsIn(roll, voters)).size <= 1
  }
  const obstacle = obstacleTo(rules, terms, areEqual)
  return obstacle && refuse(obstacle)
}

export const electorateOf = (roll: Roll | null, electors: ReadonlySet<MemberId>): Electorate => ({
  heads: electors.size,
  shares: sum(weightsIn(roll, electors)),
})
