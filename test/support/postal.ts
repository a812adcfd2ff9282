import type { LongVote } from './long-vote.ts'

export const totals = (tally: number[], blank = 0) => ({
  totals: { papers: tally.reduce((sum, one) => sum + one, blank), tally, blank },
})

/** The counts of a vote's questions, in their order. */
export const countsOf = (...counts: object[]) => ({
  counts: counts.map((count, n) => ({ ...count, item: n + 1 })),
})

/** Lets the time end, ticks these slips off and enters the counts, as the organiser. Returns the entry's version. */
export async function enterPost(vote: LongVote, slips: number[], ...counts: object[]): Promise<number> {
  if ((await vote.phase()) === 'open') await vote.timeUp()
  await vote.reaches('collecting')
  await vote.desk('slips', { add: slips })
  return (await vote.desk('postcount', countsOf(...counts))).post.entry.version
}
