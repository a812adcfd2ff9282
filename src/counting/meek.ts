// Meek's single transferable vote, by the reference rule of the Proportional Representation Foundation. A tie is first
// settled by the earlier stages, where that rule draws lots at once.
import { sum } from './decimal.ts'
import {
  papersAStep,
  type Preferences,
  type RankedCount,
  type RankedMethod,
  type RankedTerms,
  type Stage,
  type Steps,
} from './ranked.ts'
import { atEnd, type Ties } from './ties.ts'
import { Progress, transferable } from './transferable.ts'

const places = 9
const whole = 10n ** BigInt(places)
/** A surplus below a millionth of a vote is not worth passing on. */
const negligible = whole / 1_000_000n

const dividedUp = (amount: bigint, by: bigint): bigint => (amount + by - 1n) / by

/**
 * The papers that come to one candidate by way of the same elected ones. They are shared out alike, so a pass visits
 * branches and not papers. Papers wait in `held` while the candidate is hopeful: `at` is the candidate's place on them.
 */
type Branch = { weight: bigint; held: { paper: Preferences; at: number }[]; next: Map<number, Branch> }

const newBranch = (): Branch => ({ weight: 0n, held: [], next: new Map() })

function* count(terms: RankedTerms, papers: readonly Preferences[], ties: Ties): Steps<RankedCount> {
  const { candidates, seats } = terms
  const valid = sum(papers.map(({ weight }) => weight))
  const progress = new Progress(terms, valid, places)
  const { hopeful, elected, history, stages } = progress
  /** The share that each candidate keeps of what reaches them. */
  const keep = Array.from({ length: candidates }, (_, one) => (hopeful.has(one) ? whole : 0n))
  const root = newBranch()
  let handled = 0

  /** Takes papers on from a branch, past the excluded and through the elected, to a hopeful candidate. */
  function* handOn(held: Branch['held'], from: Branch): Steps<void> {
    for (const { paper, at: last } of held) {
      let branch = from
      for (let at = last + 1; at < paper.order.length; at++) {
        const candidate = paper.order[at]!
        if (keep[candidate] === 0n) continue
        if (!branch.next.has(candidate)) branch.next.set(candidate, newBranch())
        branch = branch.next.get(candidate)!
        branch.weight += paper.weight
        if (!hopeful.has(candidate)) continue
        branch.held.push({ paper, at })
        break
      }
      if (handled++ % papersAStep === 0) yield
    }
  }

  /** Releases the papers that wait with candidates who have been elected or excluded. */
  function* release(parent: Branch): Steps<void> {
    for (const [candidate, branch] of [...parent.next]) {
      if (hopeful.has(candidate)) continue
      const isExcluded = keep[candidate] === 0n
      if (isExcluded) parent.next.delete(candidate)
      else yield* release(branch)
      yield* handOn(branch.held.splice(0), isExcluded ? parent : branch)
    }
  }

  function shareOut(parent: Branch, value: bigint, votes: bigint[]): bigint[] {
    for (const [candidate, branch] of parent.next) {
      const kept = keep[candidate] === whole ? value : dividedUp(value * keep[candidate]!, whole)
      votes[candidate]! += kept * branch.weight
      if (kept < value) shareOut(branch, value - kept, votes)
    }
    return votes
  }

  /** Lowers the shares of the elected until somebody reaches the quota, or the surplus stops shrinking. */
  function* balance(): Steps<{ votes: bigint[]; quota: bigint; surplus: bigint }> {
    for (let before: bigint | null = null; ;) {
      const votes = shareOut(
        root,
        whole,
        keep.map(() => 0n),
      )
      const quota = sum(votes) / BigInt(seats + 1) + 1n
      const over = sum(elected.map((one) => votes[one]! - quota))
      const surplus = over > 0n ? over : 0n
      const isSettled = surplus < negligible || (before !== null && surplus >= before)
      if (isSettled || [...hopeful].some((one) => votes[one]! >= quota)) return { votes, quota, surplus }
      for (const one of elected) {
        const share = dividedUp(dividedUp(keep[one]! * quota, whole) * whole, votes[one]!)
        keep[one] = share < whole ? share : whole
      }
      before = surplus
      yield
    }
  }

  yield* handOn(
    papers.map((paper) => ({ paper, at: -1 })),
    root,
  )
  let step: Pick<Stage, 'step' | 'candidate'> = { step: 'first', candidate: null }
  for (;;) {
    const { votes, quota, surplus } = yield* balance()
    const reached = progress.endStage(step, votes, quota)
    if (progress.isOver) break
    if (reached.length > 0) step = { step: 'balance', candidate: null }
    else {
      // What is left of the surplus could still reverse the order of those who are this close to the last.
      const fewest = votes[atEnd('fewest', progress.excludable, votes)[0]!]!
      const last = progress.excludable.filter((one) => votes[one]! <= fewest + surplus)
      const level = votes.map((amount, one) => (last.includes(one) && fewest > 0n ? fewest : amount))
      history[history.length - 1] = level
      const loser = ties.exclude(last, history, progress.spare)
      if (loser === null) break
      hopeful.delete(loser)
      keep[loser] = 0n
      step = { step: 'exclusion', candidate: loser }
    }
    yield* release(root)
  }
  return { elected, stages, ...ties.report() }
}

export const meek: RankedMethod = transferable(count)
