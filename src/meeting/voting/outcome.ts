// The one count. The running meeting, the recount of its minutes and the page "Check" all call `decide`.

import type { Fared, Measure, Ties } from '../../counting/majority.ts'
import type { Decision, Sums } from '../../counting/method.ts'
import type {
  Census,
  Choice,
  Declaration,
  Outcome,
  QuestionTerms,
  Rules,
  Tiebreak,
} from '../assembly/data.ts'
import type { Channel } from '../model/ledger.ts'
import type { Read } from '../model/secret.ts'
import { type Asked, methodOf, layoutOf } from './method.ts'
import { millionths, inShares, type Bound, boundOf } from '../../counting/shares.ts'
import { entitledIn, hasThresholds, isWeighed, leastCastIn, needsWeights } from './needed.ts'
import { lacksTurnout } from './verdict.ts'
import { isRanked } from './ranks.ts'
import { isNameless } from './secrecy.ts'
import { markWithheld } from './withheld.ts'
import type { AdvanceSums, ThresholdResult, SharesCast } from './data.ts'

/** A vote as it is counted. Its weight is in millionths of a share. An `unread` one was cast, and counts for nothing. */
export type Ballot = Readonly<{
  choice: Read
  weight: bigint
  source: Channel
  /** Set if it stands for another number of papers than one. `weight` is that of them all. */
  papers?: bigint
}>

/** What decides a question. */
export type Deciding = Asked &
  Pick<QuestionTerms, 'roles' | 'majority' | 'census' | 'manner' | 'mode'> &
  Readonly<{ barred: { length: number } }>

/** Who could vote: how many, and with how many shares. `hall` is set once the hall's part is confirmed. */
export type Electorate = Readonly<{
  heads: number
  shares: bigint
  /** The turnout, where the ballots do not show it. */
  voted?: Readonly<{ members: number; shares: bigint }>
  hall?: Readonly<{ voters: number; rankings?: number[][] | undefined; isHidden: boolean }> | undefined
}>

/** The shares of all on the roll who may vote on a question. */
export const sharesEntitled = ({ shares }: Census): bigint =>
  millionths(shares?.entitled ?? '0') - millionths(shares?.barred ?? '0')

export type Counts = Readonly<Record<Measure, Sums>>

function countIn(terms: Deciding, ballots: readonly Ballot[]): Counts {
  const read = ballots.filter(
    (ballot): ballot is Ballot & { choice: Choice | null } => ballot.choice !== 'unread',
  )
  const by = (weigh: (ballot: Ballot) => bigint): Sums =>
    methodOf(terms).count(
      layoutOf(terms),
      read.map((ballot) => ({ paper: ballot.choice, weight: weigh(ballot) })),
    )
  const heads = by(({ papers = 1n }) => papers)
  return { heads, shares: needsWeights(terms) ? by(({ weight }) => weight) : heads }
}

/** The part of `decide` that needs only totals. */
export function decisionOn(terms: Deciding, counts: Counts, electorate: Electorate, ties: Ties): Decision {
  const { heads, shares } = electorate
  const { roles, majority, election, census } = terms
  // Papers without names weigh the same. Counted as one each, their ranks can be counted again from the ballots alone.
  const by = isRanked(election?.method) && isNameless(terms) ? 'heads' : election?.by
  const decision = methodOf(terms).decide(
    { ...election, ...layoutOf(terms), by, roles, majority, ties },
    {
      heads: { ...counts.heads, electors: BigInt(heads), entitled: BigInt(entitledIn(terms)) },
      shares: { ...counts.shares, electors: shares, entitled: sharesEntitled(census) },
    },
  )
  return lacksTurnout(turnoutIn(terms, counts, electorate)) ? withoutEffect(decision) : decision
}

export function turnoutIn(
  terms: Deciding,
  { heads, shares }: Counts,
  { voted }: Electorate,
): Pick<Outcome, 'leastCast' | 'leastShares'> {
  const [cast, needed] = [voted?.members ?? Number(heads.papers), leastCastIn(terms)]
  const [held, least] = [voted?.shares ?? shares.papers, terms.census.turnout?.shares]
  return {
    ...(needed !== null && { leastCast: { cast, needed, met: cast >= needed } }),
    ...(least !== undefined && {
      leastShares: { cast: inShares(held), needed: least, met: held >= millionths(least) },
    }),
  }
}

/** A decision on which too few have voted: it keeps its numbers, and leaves nothing to a run-off or a lot. */
function withoutEffect({ election, ...decision }: Decision): Decision {
  const failed = { ...decision, carried: false, tied: false, winner: null }
  return election
    ? { ...failed, election: { elected: [], drawn: [], runOff: [], counts: election.counts } }
    : failed
}

/** Counts a question's ballots, and decides it by its method. `rules` say whose numbers are withheld. */
export function decide(
  terms: Deciding,
  ballots: readonly Ballot[],
  electorate: Electorate,
  { rules, ties = 'deciding' }: { rules?: Pick<Rules, 'elections'> | undefined; ties?: Ties } = {},
): Outcome {
  const { majority, manner } = terms
  const { hall } = electorate
  const all = countIn(terms, ballots)
  const { thresholds, byName = [], ...decision } = decisionOn(terms, all, electorate, ties)
  const cast = ballots.reduce((sum, { papers = 1n }) => sum + Number(papers), 0)
  const outcome = {
    ...decision,
    tally: all.heads.yes.map(Number),
    blank: Number(all.heads.blank),
    notVoted: electorate.heads - cast,
    electors: electorate.heads,
    base: majority?.base ?? null,
    need: majority?.need ?? null,
    atLeast: majority?.atLeast ?? false,
    tiebreak: null,
  }
  // Nobody has objected. Nothing was counted, so the numbers stay zero.
  if (hall && manner === 'assent') return { ...outcome, carried: true, assent: true }
  const from = (channel: Channel): Ballot[] => ballots.filter(({ source }) => source === channel)
  const inHall = hall && countIn(terms, from('hall'))
  const before = from('advance')
  const inAdvance = before.length > 0 ? countIn(terms, before) : undefined
  const unread = cast - Number(all.heads.papers)
  return markWithheld(
    {
      ...outcome,
      ...(hasThresholds(majority) &&
        (decision.election
          ? { election: { ...decision.election, thresholds: byName.map((its) => its.map(thresholdResult)) } }
          : { thresholds: thresholds.map(thresholdResult) })),
      ...(isWeighed(terms) && {
        shares: sharesCast(terms, electorate, all.shares, inHall?.shares, inAdvance?.shares),
      }),
      ...turnoutIn(terms, all, electorate),
      ...(unread > 0 && { unread }),
      ...(inAdvance && { advance: partOf(terms, inAdvance) }),
      ...(hall &&
        inHall && {
          hall: {
            voters: hall.voters,
            ...partOf(terms, inHall),
            ...(hall.rankings && { rankings: hall.rankings }),
            // Its numbers are removed only on output: a sealed urn's list takes its sums from them.
            ...(hall.isHidden && { isHidden: true }),
          },
        }),
    },
    rules,
  )
}

/** The heads of the ballots that came by one channel. */
const partOf = ({ election }: Deciding, { heads }: Counts): AdvanceSums => ({
  cast: Number(heads.papers),
  tally: heads.yes.map(Number),
  ...(election?.method === 'each' && { against: heads.no.map(Number) }),
  blank: Number(heads.blank),
})

/** Whether it would be carried if all electors voted for it, or for its `winners`. Only then can it pass without a count. */
export function couldCarry(
  terms: Deciding,
  electorate: Electorate,
  winners: readonly number[] = [],
): boolean {
  const { roles, election, answers } = terms
  const marks = Array.from({ length: answers.length }, (_, name) => Number(winners.includes(name)))
  const paper = election ? marks : (winners[0] ?? roles?.indexOf('yes') ?? 0)
  // Ranks have no majority to reach.
  if (isRanked(election?.method)) return electorate.heads >= (leastCastIn(terms) ?? 0)
  const all = (weight: bigint): Sums => methodOf(terms).count(layoutOf(terms), [{ paper, weight }])
  const counts = { heads: all(BigInt(electorate.heads)), shares: all(electorate.shares) }
  const decision = decisionOn(terms, counts, electorate, 'deciding')
  return decision.election ? decision.election.elected.length === winners.length : decision.carried === true
}

/** Whether those who are there could have decided what is declared. */
export const couldDeclare = (
  { result, winners }: Declaration,
  terms: Deciding,
  electorate: Electorate,
): boolean => ['rejected', 'accepted', 'disposed'].includes(result) || couldCarry(terms, electorate, winners)

function thresholdResult({ by, base, need, atLeast, yes, of, needed, met }: Fared): ThresholdResult {
  const written = by === 'shares' ? inShares : String
  const bound: Bound =
    by === 'shares' ? boundOf(of, need, atLeast) : { reach: 'atLeast', limit: String(needed) }
  return { by, base, need: [...need], atLeast, yes: written(yes), of: written(of), ...bound, met }
}

const sharesCast = (
  { census, election }: Deciding,
  { shares }: Electorate,
  all: Sums,
  inHall?: Sums,
  inAdvance?: Sums,
): SharesCast => ({
  tally: all.yes.map(inShares),
  ...(election?.method === 'each' && { against: all.no.map(inShares) }),
  blank: inShares(all.blank),
  notVoted: inShares(shares - all.papers),
  electors: inShares(shares),
  entitled: inShares(sharesEntitled(census)),
  ...((inHall ?? inAdvance) && {
    parts: {
      online: all.yes.map((whole, n) => inShares(whole - (inHall?.yes[n] ?? 0n) - (inAdvance?.yes[n] ?? 0n))),
      paper: all.yes.map((_, n) => inShares(inHall?.yes[n] ?? 0n)),
      ...(inAdvance && { advance: inAdvance.yes.map(inShares) }),
    },
  }),
})

/** The outcome after a tie has been broken. */
export const breakTie = (
  outcome: Outcome,
  { roles }: Pick<QuestionTerms, 'roles'>,
  tiebreak: Tiebreak,
): Outcome => ({
  ...outcome,
  carried: roles?.[tiebreak.answer] === 'yes',
  tiebreak,
})
