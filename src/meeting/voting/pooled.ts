// The votes on a question without their voters: only totals, which are enough to decide it again. The page "Check"
// uses this too.

import { sum } from '../../counting/decimal.ts'
import type { Sums, Weighted } from '../../counting/method.ts'
import { type Decimal, inShares, millionths } from '../../counting/shares.ts'
import type { Choice, Marks } from '../assembly/data.ts'
import type { PostalCount } from './data.ts'
import { type Asked, isChoice, layoutOf, methodOf } from './method.ts'
import { entitledIn } from './needed.ts'
import { type Ballot, type Deciding, type Electorate, sharesEntitled } from './outcome.ts'
import { isRanked } from './ranks.ts'

/** `against` is set if each name is voted on with yes or no. */
export type Amounts<Amount> = { papers: Amount; blank: Amount; tally: Amount[]; against?: Amount[] }

/** A ranked election has `rankings`, and any other question `heads`. Shares are there only where they count. */
export type Pooled = {
  /** How many members have voted, and with how many shares if a least turnout asks for those. */
  voted: { members: number; shares?: Decimal }
  heads?: Amounts<number>
  shares?: Amounts<Decimal>
  rankings?: { ranks: Marks; papers: number; shares?: Decimal }[]
  /** Decrypted rankings that nobody could have cast. They count for nothing. */
  unread?: number
  /** The postal ballots. All of the above include them, but for the invalid ones. */
  post?: PostalCount
}

function amountsOf<Amount>(
  { election }: Asked,
  { papers, blank, yes, no }: Sums,
  written: (amount: bigint) => Amount,
): Amounts<Amount> {
  const against = election?.method === 'each' && { against: no.map(written) }
  return { papers: written(papers), blank: written(blank), tally: yes.map(written), ...against }
}

/** Adds ballots up. Equal rankings are put together, in an order that does not tell whose they are. */
export function pool(
  asked: Asked,
  all: readonly Omit<Ballot, 'source'>[],
  isWeighed: boolean,
): Omit<Pooled, 'voted'> {
  const ballots = all.flatMap(({ choice, weight, papers = 1n }) =>
    choice === 'unread' ? [] : [{ paper: choice, weight, papers }],
  )
  if (isRanked(asked.election?.method)) {
    const piles = new Map<string, { ranks: Marks; papers: number; weight: bigint }>()
    for (const { paper, weight, papers } of ballots) {
      const pile = piles.get(String(paper)) ?? { ranks: paper as Marks, papers: 0, weight: 0n }
      piles.set(String(paper), {
        ...pile,
        papers: pile.papers + Number(papers),
        weight: pile.weight + weight,
      })
    }
    const sorted = Array.from(piles).sort(([one], [other]) => (one < other ? -1 : 1))
    return {
      ...(ballots.length < all.length && { unread: all.length - ballots.length }),
      rankings: sorted.map(([, { weight, ...pile }]) =>
        isWeighed ? { ...pile, shares: inShares(weight) } : pile,
      ),
    }
  }
  const count = (papers: readonly Weighted[]): Sums => methodOf(asked).count(layoutOf(asked), papers)
  const heads = amountsOf(
    asked,
    count(ballots.map(({ paper, papers }) => ({ paper, weight: papers }))),
    Number,
  )
  return isWeighed ? { heads, shares: amountsOf(asked, count(ballots), inShares) } : { heads }
}

type Pile = readonly [choice: Choice | null, amount: bigint]

/** Deals each name's yes and no out to the marked papers in turn. A pile of equal ones ends wherever such a run does. */
export function dealMarks(yes: readonly bigint[], no: readonly bigint[], marked: bigint): Pile[] {
  const marks = yes.map((own, name) => own + (no[name] ?? 0n))
  const starts = marks.map((_, name) => sum(marks.slice(0, name)))
  const ends = starts.flatMap((start, name) => [start + yes[name]!, start + marks[name]!])
  const cuts = marked === 0n ? [] : [...new Set([0n, ...ends.map((end) => end % marked)])]
  cuts.sort((one, other) => Number(one - other))
  return cuts.map((cut, n): Pile => {
    const paper = starts.map((start, name) => {
      const turn = (cut + marked - (start % marked)) % marked
      return turn < yes[name]! ? 1 : turn < marks[name]! ? -1 : 0
    })
    return [paper, (cuts[n + 1] ?? marked) - cut]
  })
}

/** Piles of papers that give these totals; null if no valid papers can. */
function deal<Amount>(asked: Asked, totals: Amounts<Amount>, read: (one: Amount) => bigint): Pile[] | null {
  const [yes, blank] = [totals.tally.map(read), read(totals.blank)]
  const no = totals.against?.map(read) ?? yes.map(() => 0n)
  const marked = read(totals.papers) - blank
  if (yes.length !== asked.answers.length || no.length !== yes.length) return null
  if ([blank, marked, ...yes, ...no].some((amount) => amount < 0n)) return null
  if (!asked.election) return sum(yes) === marked && sum(no) === 0n ? [[null, blank], ...yes.entries()] : null
  const marks = yes.map((own, name) => own + (no[name] ?? 0n))
  if (marks.some((own) => own > marked) || sum(marks) < marked) return null
  const piles = dealMarks(yes, no, marked)
  return piles.every(([paper]) => isChoice(asked, paper)) ? [[yes.map(() => 0), blank], ...piles] : null
}

/** Ballots that are counted to these totals, in heads and in shares; null if valid ballots cannot give them. */
export function ballotsFor(asked: Asked, { heads, shares, rankings, unread = 0 }: Pooled): Ballot[] | null {
  const source = 'online'
  if (isRanked(asked.election?.method)) {
    const isRight = rankings?.every(({ ranks, papers }) => papers > 0 && isChoice(asked, ranks))
    if (!rankings || !isRight || heads || shares || unread < 0) return null
    return [
      ...rankings.map(({ ranks, papers, shares = '0' }): Ballot => ({
        choice: ranks,
        papers: BigInt(papers),
        weight: millionths(shares),
        source,
      })),
      { choice: 'unread', papers: BigInt(unread), weight: 0n, source },
    ]
  }
  const inHeads = heads && !rankings && !unread ? deal(asked, heads, BigInt) : null
  const weighed = shares ? deal(asked, shares, millionths) : []
  if (!inHeads || !weighed) return null
  return [
    ...inHeads.map(([choice, papers]): Ballot => ({ choice, papers, weight: 0n, source })),
    ...weighed.map(([choice, weight]): Ballot => ({ choice, papers: 0n, weight, source })),
  ]
}

/** The electorate of a long vote's question of which only totals are known: all who may vote on it. */
export function pooledElectorate(
  terms: Pick<Deciding, 'majority' | 'census' | 'barred'>,
  { voted }: Pooled,
): Electorate {
  const shares = sharesEntitled(terms.census)
  const { perPaper } = terms.census.shares ?? {}
  return {
    heads: perPaper === undefined ? entitledIn(terms) : Number(shares / millionths(perPaper)),
    shares,
    voted: { members: voted.members, shares: millionths(voted.shares ?? '0') },
  }
}
