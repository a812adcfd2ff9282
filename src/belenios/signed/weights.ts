// What the weights of an election stand for. The statement's form is fixed, so this is a sentence in the election's
// description: the statement names that by its fingerprint, and programs that do not know the sentence sign it too.

import { type Election, signedNote } from '../election.ts'
import { demand } from '../fault.ts'
import type { Agreed, Statement } from './statements.ts'

/** With fewer ballots, a sum of unequal weights gives the votes away. */
const leastWeighedBallots = 30

export type WeightRange = Readonly<{ least: bigint; greatest: bigint }>

/** `unit` is the shares of the weight 1, as a decimal. `total` is the weight of the voting list, without the spares. */
export type StatedShares = WeightRange & Readonly<{ unit: string; total: bigint }>

export const sharesSentence = ({ unit, total, least, greatest }: StatedShares): string =>
  `\n\nShares per unit of weight: ${unit}. Voters weigh from ${least} to ${greatest}, and ${total} in all.`

const sentencePattern =
  /\n\nShares per unit of weight: (\d{1,20}(?:\.\d{1,6})?)\. Voters weigh from (\d{1,30}) to (\d{1,30}), and (\d{1,30}) in all\.$/

/** Null for an election that counts heads, is not signed, or is older than the sentence. */
export function statedSharesIn({ text }: Pick<Election, 'text'>): StatedShares | null {
  const { description } = JSON.parse(text) as { description: unknown }
  if (typeof description !== 'string' || !description.endsWith(signedNote)) return null
  const [, unit, least, greatest, total] =
    sentencePattern.exec(description.slice(0, -signedNote.length)) ?? []
  if (!unit || !least || !greatest || !total) return null
  return { unit, least: BigInt(least), greatest: BigInt(greatest), total: BigInt(total) }
}

const ascending = (weights: Iterable<bigint>): bigint[] => [...weights].sort((a, b) => Number(a - b))
const sumOf = (weights: readonly bigint[]): bigint => weights.reduce((sum, one) => sum + one, 0n)

export function rangeOf(weights: Iterable<bigint>): WeightRange {
  const sorted = ascending(weights)
  return { least: sorted[0] ?? 1n, greatest: sorted.at(-1) ?? 1n }
}

export const areAllOne = ({ least, greatest }: WeightRange): boolean => least === 1n && greatest === 1n

/** Whether `total` lies between the lightest and the heaviest choice of so many of these credentials. */
export function canWeigh(weights: Iterable<bigint>, voters: number, total: bigint): boolean {
  const sorted = ascending(weights)
  return sumOf(sorted.slice(0, voters)) <= total && total <= sumOf(sorted.reverse().slice(0, voters))
}

/** Whether the stated total can have become `total` by these changes in the number of voters. */
export function canBecome(stated: StatedShares, changes: readonly number[], total: bigint): boolean {
  const { least, greatest } = stated
  const lowest = sumOf(changes.map((change) => BigInt(change) * (change > 0 ? least : greatest)))
  const highest = sumOf(changes.map((change) => BigInt(change) * (change > 0 ? greatest : least)))
  return stated.total + lowest <= total && total <= stated.total + highest
}

type SignedQuestion = Statement['ballot']['questions'][number]

/** What each threshold of a question counts. */
function measuresOf({ majority, election }: SignedQuestion): unknown[] {
  if (!majority) return [election?.['by']]
  const second = majority['and'] as { by?: unknown } | undefined
  return second ? [majority['by'], second.by] : [majority['by']]
}

const countsShares = (question: SignedQuestion): boolean => measuresOf(question).includes('shares')

/** A weighted tally does not show how many members chose an answer. */
function needsHeads(question: SignedQuestion): boolean {
  const { majority, election } = question
  const minimum = majority?.['minimum'] ?? majority?.['leastCast'] ?? election?.['leastCast']
  return minimum !== undefined || measuresOf(question).some((by) => by !== 'shares')
}

export const areTooFewToHide = (range: WeightRange, ballots: number): boolean =>
  !areAllOne(range) && ballots < leastWeighedBallots

function demandAllowed({ ballot }: Statement, range: WeightRange): void {
  demand(
    areAllOne(range) || !ballot.questions.some(needsHeads),
    'the credentials have weights, although a question counts heads',
    'weights',
  )
  // A program may plan a vote without any minimum. The teller's page then warns instead.
  demand(
    ballot.leastBallots === 0 || !areTooFewToHide(range, ballot.leastBallots),
    `the weights differ, and fewer than ${leastWeighedBallots} ballots would be decrypted`,
    'weights',
  )
}

/** Checks a set-up before it is signed. One that counts shares has to state them, so a server cannot fall back on the older form. */
export function demandSignableWeights({ election, statement }: Agreed): void {
  const { credentials, voters, ballot } = statement
  const stated = statedSharesIn(election)
  demand(stated || !ballot.questions.some(countsShares), 'the set-up does not state its shares', 'weights')
  const shares = stated ?? { unit: '1', least: 1n, greatest: 1n, total: BigInt(voters) }
  demandAllowed(statement, shares)
  demand(
    canBecome(shares, [credentials.count - voters], BigInt(credentials.weight)) &&
      canBecome(shares, [-voters], 0n),
    "the credentials' weight is not that of the voters and the spares",
    'weights',
  )
}

/** Checks the weight of each credential in an archive against the signed set-up. */
export function demandSignedWeights({ election, statement }: Agreed, weights: readonly bigint[]): void {
  const range = rangeOf(weights)
  demandAllowed(statement, range)
  const stated = statedSharesIn(election)
  demand(
    !stated ||
      (stated.least === range.least &&
        stated.greatest === range.greatest &&
        canWeigh(weights, statement.voters, stated.total)),
    'the credentials have other weights than the set-up states',
    'weights',
  )
}
