// A secret election where shares differ. A weight on a ballot would name its voter, so all papers weigh the same, and
// each member gets as many as their shares make.

import { millionths } from '../../counting/shares.ts'
import type { Rejection } from '../../hub/rejection.ts'
import type { Census, QuestionTerms } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import type { Poll, Question } from '../model/poll.ts'
import { refuse } from '../model/rejections.ts'
import { maxMarks } from './marks.ts'
import { isRanked } from './ranks.ts'
import { minVoters } from './secrecy.ts'

/** An old phone has to make and send them all. */
export const maxPapersEach = 30

export const divisorOf = (one: bigint, other: bigint): bigint =>
  other === 0n ? one : divisorOf(other, one % other)

/** The most shares that a paper can carry; null if somebody would get no paper, or too many. */
export function sharesPerPaper(weights: readonly bigint[]): bigint | null {
  const each = weights.reduce(divisorOf, 0n)
  return weights.every((weight) => weight > 0n && weight <= each * BigInt(maxPapersEach)) ? each : null
}

type Asked = Readonly<{ kind: string; census?: Census }>

/** The shares on each paper, in millionths; null if each vote has one paper. */
export function perPaperIn({ census }: Asked): bigint | null {
  const each = census?.shares?.perPaper
  return each === undefined ? null : millionths(each)
}

/** How many papers a vote of this weight has. */
export function papersFor(asked: Asked, weight: bigint): number {
  const each = perPaperIn(asked)
  return each === null ? 1 : Number(weight / each)
}

/** How many papers all electors have together. */
export const papersInAll = (poll: Poll): number =>
  perPaperIn(poll) === null
    ? poll.ledger.entries.size
    : Array.from(poll.ledger.entries.values()).reduce((all, { weight }) => all + papersFor(poll, weight), 0)

/** How many of them are cast in the hall. Where members have several, that is all or none. */
export const papersInHall = (poll: Poll): number =>
  poll.manner && perPaperIn(poll) !== null ? papersInAll(poll) : poll.ledger.inHall

/** How many votes the hall can have: none of somebody whose vote in advance stands again. */
export const mostInHall = (question: Question): number =>
  papersInHall(question) - (question.manner ? 0 : (question.hall?.undone?.length ?? 0))

/** Whether some of `others` have exactly `papers` together. */
function areMatched(papers: number, others: readonly number[]): boolean {
  const sums = new Set([0])
  for (const one of others) {
    for (const sum of Array.from(sums)) if (sum + one <= papers) sums.add(sum + one)
    if (sums.has(papers)) return true
  }
  return false
}

/** Whether dividing a total by `step` shows how a few have voted: by its remainder, or by what is left without that. */
function showsFew(counts: readonly number[], step: number): boolean {
  const odd = counts.filter((papers) => papers % step !== 0)
  if (odd.length === 0 || odd.reduce((all, papers) => all + (papers % step), 0) >= step) return false
  return odd.length < minVoters || counts.filter((papers) => papers >= step).length < minVoters
}

/** Whether a name's total can show how somebody has voted, if each marks all their papers alike. */
export function totalsGiveAway(counts: readonly number[]): boolean {
  const isMatched = (papers: number): boolean =>
    areMatched(papers, counts.toSpliced(counts.indexOf(papers), 1))
  const most = counts.reduce((one, other) => Math.max(one, other), 1)
  const steps = Array.from({ length: most - 1 }, (_, n) => n + 2)
  return !Array.from(new Set(counts)).every(isMatched) || steps.some((step) => showsFew(counts, step))
}

/** Whether a pile of equal ballots would point to its voter: few have that number of papers. */
const hasRareNumber = (counts: readonly number[]): boolean =>
  Array.from(new Set(counts)).some(
    (papers) => papers > 1 && counts.filter((one) => one === papers).length < minVoters,
  )

/** Why these votes cannot be cast on several papers in secret, or null. `by` is who casts each, if that is known. */
export function papersRefusal(
  question: Pick<QuestionTerms, 'election' | 'manner'> & Asked & { answers: { length: number } },
  votes: readonly { weight: bigint; by: MemberId | string | null }[],
): Rejection | null {
  const { election, manner, answers } = question
  if (!election || perPaperIn(question) === null) return null
  const counts = votes.map(({ weight }) => papersFor(question, weight))
  const byPerson = new Map<unknown, number>()
  for (const [n, vote] of votes.entries())
    byPerson.set(vote.by ?? vote, (byPerson.get(vote.by ?? vote) ?? 0) + (counts[n] ?? 0))
  if ([counts, Array.from(byPerson.values())].some(totalsGiveAway)) return refuse('totalsGiveAway')
  // Of marks that are counted in the hall only the totals are published.
  const isEachShown = !manner || isRanked(election.method)
  return isEachShown && maxMarks(election, answers.length) > 1 && hasRareNumber(counts)
    ? refuse('pilesGiveAway', { min: minVoters })
    : null
}
