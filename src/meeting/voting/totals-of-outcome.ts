// Reads the totals of a question back from its published outcome.

import { sum } from '../../counting/decimal.ts'
import type { Sums } from '../../counting/method.ts'
import { millionths } from '../../counting/shares.ts'
import type { Outcome } from '../assembly/data.ts'
import { type Counts, type Deciding, type Electorate, sharesEntitled } from './outcome.ts'

export type CountedQuestion = Readonly<{
  terms: Deciding
  counts: Counts
  electorate: Required<Omit<Electorate, 'hall'>>
}>

function sumsOf({ tally, election, blank, electors, notVoted, unread = 0, shares }: Outcome): Counts {
  const heads: Sums = {
    yes: tally.map((votes) => BigInt(votes ?? 0)),
    no: tally.map((_, name) => BigInt(election?.counts[name]?.no ?? 0)),
    papers: BigInt(electors - notVoted - unread),
    blank: BigInt(blank),
  }
  if (!shares) return { heads, shares: heads }
  return {
    heads,
    shares: {
      yes: shares.tally.map((votes) => millionths(votes ?? '0')),
      no: shares.tally.map((_, name) => millionths(shares.against?.[name] ?? '0')),
      papers: millionths(shares.electors) - millionths(shares.notVoted),
      blank: millionths(shares.blank),
    },
  }
}

/** Adds up each of the `groups` of answers. The votes for all others become blank. */
function merged({ yes, no, papers }: Sums, groups: readonly (readonly number[])[]): Sums {
  const kept = groups.map((answers) => sum(answers.map((answer) => yes[answer] ?? 0n)))
  return { yes: kept, no: groups.map(([answer = 0]) => no[answer] ?? 0n), papers, blank: papers - sum(kept) }
}

/**
 * A motion comes back with one yes and one no. Its abstentions are blank, and so are the papers for a withdrawn name where
 * each has one mark. That is how they are counted, so each answer that is left can win.
 */
export function totalsOf(terms: Deciding, outcome: Outcome): CountedQuestion {
  const { roles, majority, election, census } = terms
  const counts = sumsOf(outcome)
  const electorate = {
    heads: outcome.electors,
    shares: outcome.shares ? millionths(outcome.shares.electors) : sharesEntitled(census),
    voted: {
      members: outcome.leastCast?.cast ?? Number(counts.heads.papers),
      shares: millionths(outcome.leastShares?.cast ?? '0'),
    },
  }
  const answers = outcome.tally.map((_, answer) => answer)
  const regrouped = (groups: number[][], changed: Partial<Deciding>): CountedQuestion => ({
    terms: { ...terms, ...changed, answers: groups },
    counts: { heads: merged(counts.heads, groups), shares: merged(counts.shares, groups) },
    electorate,
  })
  if (roles && majority && !election) {
    const sides = ['yes', 'no'] as const
    const groups = sides.map((side) => answers.filter((answer) => roles[answer] === side))
    return regrouped(groups, { roles: [...sides] })
  }
  if (election?.method !== 'single') return { terms, counts, electorate }
  const standing = answers.filter((name) => !election.withdrawn?.includes(name))
  return regrouped(
    standing.map((name) => [name]),
    { election: { ...election, withdrawn: [] } },
  )
}
