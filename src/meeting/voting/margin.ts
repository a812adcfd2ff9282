// Whether some votes could have changed an outcome. It reads only totals, so the answer tells nothing of how they were cast.

import type { Measure } from '../../counting/majority.ts'
import type { Decision, Sums } from '../../counting/method.ts'
import { inShares, millionths } from '../../counting/shares.ts'
import type { Census, Outcome } from '../assembly/data.ts'
import type { LongTerms } from '../long/data.ts'
import { isWeighed } from './needed.ts'
import { type Deciding, decisionOn, turnoutIn } from './outcome.ts'
import { least, type Shift, shifted } from './shifted-sums.ts'
import { type CountedQuestion, totalsOf } from './totals-of-outcome.ts'
import { leastTurnout } from './turnout.ts'
import { lacksTurnout } from './verdict.ts'

/** A number of members, and their shares in millionths. */
export type Amount = Readonly<Record<Measure, bigint>>

/** The touched votes of one question, by where they stood when it was counted. */
export type Stakes = Readonly<{
  /** They could vote, and may have voted in any way. */
  counted: Amount
  /** They were on the voting list, and have not voted. */
  absent: Amount
  /** They were taken off the voting list. */
  unlisted: Amount
}>

/** `turnout` is the term of a long vote, and undefined in a meeting. */
export type WeighedQuestion = Readonly<{
  terms: Deciding
  outcome: Outcome
  turnout?: LongTerms['turnout'] | undefined
}>

/** The census if these members had been on the voting list too. */
export function withListed(census: Census, { heads, shares }: Amount): Census {
  return {
    ...census,
    entitled: census.entitled + Number(heads),
    ...(census.shares && {
      shares: { ...census.shares, entitled: inShares(millionths(census.shares.entitled) + shares) },
    }),
  }
}

/** The question as it would have stood with all who were kept from it, before any of them votes. */
function widened(
  { terms, counts, electorate }: CountedQuestion,
  { absent, unlisted }: Stakes,
  turnout: WeighedQuestion['turnout'],
): CountedQuestion {
  const census = withListed(terms.census, unlisted)
  const isLong = turnout !== undefined
  const joining = (measure: Measure): bigint => unlisted[measure] + (isLong ? 0n : absent[measure])
  return {
    terms: { ...terms, census: { ...census, ...(isLong && leastTurnout(turnout, { ...terms, census })) } },
    counts,
    electorate: {
      ...electorate,
      heads: electorate.heads + Number(joining('heads')),
      shares: electorate.shares + joining('shares'),
    },
  }
}

/** The question with `voted` changed by so much. */
const withTurnout = (question: CountedQuestion, { heads, shares }: Amount): CountedQuestion => {
  const { voted } = question.electorate
  const changed = { members: voted.members + Number(heads), shares: voted.shares + shares }
  return { ...question, electorate: { ...question.electorate, voted: changed } }
}

const lacksVoters = ({ terms, counts, electorate }: CountedQuestion): boolean =>
  lacksTurnout(turnoutIn(terms, counts, electorate))

const decided = ({ terms, counts, electorate }: CountedQuestion): Decision =>
  decisionOn(terms, counts, electorate, 'deciding')

/** All that a decision brings about. The order of those elected is no part of it. */
export function effectOf({
  carried,
  winner,
  election,
}: Pick<Decision, 'carried' | 'winner' | 'election'>): string {
  const sorted = (names: readonly number[] = []): number[] => names.toSorted((one, other) => one - other)
  return JSON.stringify([carried, winner, sorted(election?.elected), sorted(election?.runOff)])
}

/** If any move of votes changes the decision, one of these does: each answer by itself, neighbours, and the last winner against each. */
function shiftsFor(question: CountedQuestion): Shift[] {
  const { terms, counts } = question
  const { election } = terms
  const { yes } = counts[terms.majority?.by ?? election?.by ?? 'heads']
  const ranking = yes
    .map((_, answer) => answer)
    .filter((answer) => !election?.withdrawn?.includes(answer))
    .sort((one, other) => Number((yes[other] ?? 0n) - (yes[one] ?? 0n)))
  const lastWinner = decided(question).election?.elected.at(-1) ?? ranking[0]
  const nobody = election?.reopen ? yes.length - 1 : undefined
  const hasNo = election?.method === 'each'
  const isMarked = hasNo || yes.length > 1
  return ranking.flatMap((answer, place): Shift[] => [
    { up: undefined, down: answer, isMarked, hasNo, lowersFirst: true },
    ...[...new Set([undefined, ranking[place - 1], ranking[place + 1], lastWinner, nobody])]
      .filter((down) => down !== answer)
      .map((down) => ({ up: answer, down, isMarked: true, hasNo, lowersFirst: false })),
  ])
}

/** With two measures, an answer may have to pass several others, and heavy votes may come from each. */
function withoutRivals(sums: Sums, { up }: Shift, movable: bigint): Sums {
  return { ...sums, yes: sums.yes.map((own, answer) => (answer === up ? own : own - least(own, movable))) }
}

/** Then two votes for different names make a run-off, which no move towards one name shows. */
const lacksAnyVote = ({ terms, counts: { heads } }: CountedQuestion): boolean =>
  terms.election?.method === 'single' && heads.yes.length > 1 && heads.papers === heads.blank

/** A name that shares all votes equally with re-opening the nominations gets no run-off, though with a vote less it might. */
function isLevelWithNobody({ terms: { election, majority }, counts }: CountedQuestion): boolean {
  if (election?.method !== 'single' || !election.reopen) return false
  const [nobody = 0n, ...names] = counts[majority?.by ?? 'heads'].yes.toReversed()
  return nobody > 0n && names.includes(nobody)
}

/** Where a member gets several papers, heads count those. */
function inPapers(stakes: Stakes, { shares }: Census): Stakes {
  if (shares?.perPaper === undefined) return stakes
  const each = millionths(shares.perPaper)
  const papers = (amount: Amount): Amount => ({ ...amount, heads: (amount.shares + each - 1n) / each })
  return { counted: papers(stakes.counted), absent: papers(stakes.absent), unlisted: papers(stakes.unlisted) }
}

/**
 * What could differ if the touched votes had gone any other way; null if nothing could. It needs all totals, and a method
 * without ranks. It misses nothing. It may warn too soon with shares, which it takes to be divisible, and where totals
 * leave open which marks share a paper or a name comes level with re-opening the nominations.
 */
export function whatCouldDiffer(
  { terms, outcome, turnout }: WeighedQuestion,
  touched: Stakes,
): 'result' | 'turnout' | null {
  const stakes = inPapers(touched, terms.census)
  const { counted, absent, unlisted } = stakes
  const actual = totalsOf(terms, outcome)
  const wider = widened(actual, stakes, turnout)
  const { counts, electorate } = actual
  const added = (measure: Measure): bigint => absent[measure] + unlisted[measure]
  const idle = (measure: Measure): bigint =>
    BigInt(electorate[measure]) - counts[measure].papers - (turnout === undefined ? 0n : absent[measure])

  const fewest = withTurnout(wider, { heads: -counted.heads, shares: -counted.shares })
  const most = withTurnout(wider, {
    heads: counted.heads + added('heads'),
    shares: counted.shares + added('shares'),
  })
  const isLacking = lacksVoters(actual)
  if (isLacking) return lacksVoters(most) ? null : 'turnout'

  const isChoice = !terms.election && !terms.roles
  const moved = (shift: Shift, measure: Measure): Sums => {
    const leeway = {
      movable: counted[measure],
      idle: idle(measure) > 0n ? idle(measure) : 0n,
      added: added(measure),
    }
    const sums = shifted(counts[measure], shift, leeway)
    const hasRivals = isChoice && isWeighed(terms) && shift.up !== undefined && shift.down === undefined
    return hasRivals ? withoutRivals(sums, shift, leeway.movable) : sums
  }
  const effect = effectOf(decided(actual))
  const changesEffect = (shift: Shift): boolean => {
    const heads = moved(shift, 'heads')
    const shares = isWeighed(terms) ? moved(shift, 'shares') : heads
    const other = { ...most, counts: { heads, shares } }
    return effectOf(decided(other)) !== effect || isLevelWithNobody(other)
  }
  const couldSplit = counted.heads + added('heads') > 1n && lacksAnyVote(actual)
  if (couldSplit || shiftsFor(actual).some(changesEffect)) return 'result'
  return lacksVoters(fewest) ? 'turnout' : null
}
