// Decides by shares, and by two thresholds. The page "Check" uses this too.

import { sum } from '../../counting/decimal.ts'
import { minimumOf, neededOf } from '../../counting/majority.ts'
import { boundOf, inShares, millionths, oneShare, reaches } from '../../counting/shares.ts'
import type { Census, Choice, Majority, Outcome, Role } from '../assembly/data.ts'
import { countsShares } from './needed.ts'
import type { SharesCast, ThresholdResult } from './data.ts'

/** In millionths: the weight of each choice, in their order, and the sums of the electors and of all who may vote. */
export type Weights = Readonly<{ each: readonly bigint[]; electors: bigint; entitled: bigint }>

/** `named` are the weights of the first choices. Those after them name nobody, which needs equal weights. */
export function weightsOf(
  { shares }: Census,
  electors: readonly bigint[],
  named: readonly bigint[],
  choices: number,
): Weights {
  return {
    each: Array.from({ length: choices }, (_, n) => named[n] ?? electors[0] ?? 0n),
    electors: sum(electors),
    entitled: millionths(shares?.entitled ?? '0') - millionths(shares?.barred ?? '0'),
  }
}

/** The weights for choices that are all the same: the first stands for every elector. */
export const asOne = (weights: Weights | undefined): Weights | undefined =>
  weights && { ...weights, each: [weights.electors] }

/** Adds which shares were cast on paper. `named` are those votes; if they have no names, all weights are equal. */
export function withPaperShares(
  outcome: Outcome,
  named: readonly { answer: Choice; weight: bigint }[],
): Outcome {
  const { shares, hall, electors } = outcome
  if (!shares || !hall) return outcome
  const paper = shares.tally.map((_, n) =>
    named.length > 0
      ? sum(named.map(({ answer, weight }) => (answer === n ? weight : 0n)))
      : (BigInt(hall.tally[n] ?? 0) * millionths(shares.electors)) / BigInt(electors),
  )
  const online = shares.tally.map((all, n) => inShares(millionths(all) - (paper[n] ?? 0n)))
  return { ...outcome, shares: { ...shares, parts: { online, paper: paper.map(inShares) } } }
}

/** A vote in one measure. A head is counted like one share. */
type Count = Readonly<{ tally: bigint[]; blank: bigint; electors: bigint; entitled: bigint }>

function countOf(answers: number, choices: readonly (Choice | null)[], { each, ...all }: Weights): Count {
  const sumFor = (answer: number | null): bigint => sum(each.filter((_, n) => choices[n] === answer))
  return {
    ...all,
    tally: Array.from({ length: answers }, (_, answer) => sumFor(answer)),
    blank: sumFor(null),
  }
}

const castOf = ({ tally, blank, electors, entitled }: Count): SharesCast => ({
  tally: tally.map(inShares),
  blank: inShares(blank),
  notVoted: inShares(electors - blank - sum(tally)),
  electors: inShares(electors),
  entitled: inShares(entitled),
})

function resultAt(
  { by = 'heads', base, need, atLeast }: NonNullable<Majority['and']>,
  { tally, blank, electors, entitled }: Count,
  roles: readonly Role[],
): ThresholdResult {
  const sumFor = (role: Role): bigint => sum(tally.filter((_, answer) => roles[answer] === role))
  const yes = sumFor('yes')
  const of = { decided: yes + sumFor('no'), cast: sum(tally) + blank, present: electors, entitled }[base]
  const bound =
    by === 'shares'
      ? boundOf(of, need, atLeast)
      : { reach: 'atLeast' as const, limit: String(neededOf(Number(of / oneShare), { need, atLeast })) }
  const met = of > 0n && reaches(yes, bound)
  return { by, base, need, atLeast, yes: inShares(yes), of: inShares(of), ...bound, met }
}

/** Whether the yes votes are exactly half of those cast. */
const isHalved = ({ base, need, yes, of }: ThresholdResult): boolean =>
  (base === 'decided' || base === 'cast') &&
  need[0] * 2 === need[1] &&
  yes !== '0' &&
  millionths(yes) * 2n === millionths(of)

type Terms = Readonly<{ majority: Majority; roles: readonly Role[] | null; entitled: number }>

/**
 * Decides a motion or a choice anew, by each threshold of its majority. `outcome` is its count of heads. Only the first
 * threshold picks a choice's leader, and only it can be tied. Without `weights` everybody has one share.
 */
export function byThresholds(
  outcome: Outcome,
  { majority, roles, entitled }: Terms,
  choices: readonly (Choice | null)[],
  weights?: Weights,
): Outcome {
  const { electors, tally } = outcome
  const ones = {
    each: choices.map(() => oneShare),
    ...{ electors: BigInt(electors) * oneShare, entitled: BigInt(entitled) * oneShare },
  }
  const counts = {
    heads: countOf(tally.length, choices, ones),
    shares: countOf(tally.length, choices, weights ?? ones),
  }
  const deciding = counts[majority.by ?? 'heads'].tally
  const leaders = deciding.flatMap((own, answer) => (deciding.every((one) => one <= own) ? [answer] : []))
  const meant = roles ?? tally.map((_, answer): Role => (answer === leaders[0] ? 'yes' : 'no'))
  const thresholds = [majority, ...(majority.and ? [majority.and] : [])].map((one) =>
    resultAt(one, counts[one.by ?? 'heads'], meant),
  )
  const yes = tally[meant.indexOf('yes')] ?? 0
  const minimum = minimumOf(majority, yes, { electors, entitled })
  const [first, second] = thresholds as [ThresholdResult, ThresholdResult?]
  const isRestMet = second?.met !== false && minimum?.met !== false
  const carried = first.met && isRestMet && (roles !== null || leaders.length === 1)
  const tied = roles !== null && !first.met && isRestMet && majority.tie !== 'fails' && isHalved(first)
  return {
    ...outcome,
    ...{ carried: tied ? null : carried, tied, minimum, thresholds },
    ...(!roles && { yes, no: outcome.yes + outcome.no - yes, winner: carried ? meant.indexOf('yes') : null }),
    ...(majority.by === 'shares' && { needed: 0 }),
    ...(countsShares(majority) && { shares: castOf(counts.shares) }),
  }
}
