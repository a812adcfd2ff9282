import assert from 'node:assert/strict'
import type { LongVote } from './long-vote.ts'

/** Fails unless the organiser's first page, the vote's overview and its minutes all give this turnout. */
export async function assertTurnout(vote: LongVote, voted: number, voters: number): Promise<void> {
  const wordsOf = (turnout): string => `${turnout?.voted} of ${turnout?.voters}`
  const expected = wordsOf({ voted, voters })
  const home = (await vote.club.ok('GET', '/under-way')).find(({ id }) => id === vote.id)
  const { turnout, phase } = await vote.desk()
  const { text } = await vote.minutes('minutes.txt')
  // The first page no longer lists a vote that is over.
  if (phase !== 'over') assert.equal(wordsOf(home), expected)
  assert.deepEqual(
    { overview: wordsOf(turnout), minutes: /\d+ of \d+(?= voted)/.exec(text)?.[0] },
    { overview: expected, minutes: expected },
  )
}
