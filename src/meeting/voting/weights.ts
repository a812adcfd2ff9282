// The weights of the roll: their sums, and which questions they allow.

import { defaultMajority } from './usual-rules.ts'
import { sum } from '../../counting/decimal.ts'
import { boundOf, inShares, oneShare } from '../../counting/shares.ts'
import type { Rejection } from '../../hub/rejection.ts'
import type { Census, Majority, QuestionTerms, Rules } from '../assembly/data.ts'
import type { QuestionDraft } from '../model/question.ts'
import { countsShares, hasSharesQuorum, isWeighed } from './needed.ts'
import { maxPapersEach, sharesPerPaper } from './several-papers.ts'
import { isNameless } from './secrecy.ts'
import { entitledBy, isEntitled } from './roll.ts'
import type { Assembly, Roll } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import { refuse } from '../model/rejections.ts'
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
    ...(standings.advance.size > 0 && { advance: inShares(sum(weightsIn(roll, standings.advance))) }),
    ...(by === 'shares' && need && rules.call === 1 && { quorum: boundOf(entitled, need, atLeast) }),
  }
}

/** The weights of all who may vote on a question. Absent members matter too, as they may come late. */
const weightsBut = (roll: Roll, barred: readonly MemberId[]): bigint[] =>
  weightsIn(
    roll,
    Array.from(entitledBy(roll)).filter((member) => !barred.includes(member)),
  )

const differ = (weights: readonly bigint[]): boolean => new Set(weights).size > 1

/**
 * A question that says what it counts. Without a majority that would be heads, which nobody expects where an ordinary
 * motion is decided by shares that differ.
 */
export function withMeasure<Draft extends Omit<QuestionDraft, 'anyway'>>(
  draft: Draft,
  roll: Roll,
  { majorities }: Rules,
): Draft | Rejection {
  const { kind, majority, election, barred } = draft
  if (kind === 'motion' || majority !== null || election?.by) return draft
  if (
    !countsShares(majorities[defaultMajority(majorities, draft) ?? 'ordinary']) ||
    !differ(weightsBut(roll, barred))
  )
    return draft
  return election ? { ...draft, election: { ...election, by: 'shares' } } : refuse('mostVotesByShares')
}

/** The shares of those on the roll who have no vote in a question. */
export function sharesBarred(roll: Roll, barred: readonly MemberId[]): Pick<CensusShares, 'barred'> {
  const left = sum(
    weightsIn(
      roll,
      barred.filter((member) => isEntitled(roll, member)),
    ),
  )
  return left > 0n ? { barred: inShares(left) } : {}
}

/** Whether the votes on a question may count differently, so that totals of heads cannot stand for them. */
export const hasUnequalVotes = (
  roll: Roll,
  terms: Pick<QuestionTerms, 'majority' | 'barred' | 'election'>,
): boolean => isWeighed(terms) && differ(weightsBut(roll, terms.barred))

type Weighing = Pick<QuestionTerms, 'majority' | 'barred' | 'mode' | 'manner' | 'election'>

/** What a question's census needs, to be decided by shares; or why these weights cannot be counted in it. */
export function sharesAsked(
  roll: Roll,
  assembly: Assembly,
  terms: Weighing,
): Pick<Census, 'shares'> | Rejection {
  const { majority, barred, election, manner } = terms
  if (!isWeighed(terms)) return hasSharesQuorum(majority) ? { shares: sharesIn(roll, assembly) } : {}
  const shares = { ...sharesIn(roll, assembly), ...sharesBarred(roll, barred) }
  const weights = weightsBut(roll, barred)
  if (!isNameless(terms) || !differ(weights)) return { shares }
  if (!election || manner === 'hands') return refuse('secretByShares')
  if (election.leastCast || (majority && countsHeads(majority))) return refuse('papersHaveNoHeads')
  const perPaper = sharesPerPaper(weights)
  return perPaper === null
    ? refuse('tooManyVotesEach', { max: maxPapersEach })
    : { shares: { ...shares, perPaper: inShares(perPaper) } }
}

export const countsHeads = ({ by, and, minimum, leastCast }: Majority): boolean =>
  by !== 'shares' || (and !== undefined && and.by !== 'shares') || (minimum ?? leastCast) !== undefined

export const electorateOf = (roll: Roll | null, electors: ReadonlySet<MemberId>): Electorate => ({
  heads: electors.size,
  shares: sum(weightsIn(roll, electors)),
})
