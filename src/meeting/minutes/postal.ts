// The postal ballots of a secret vote. Nothing proves them, so the check shows them apart.

import { printable } from '../../edge/text/printable.ts'
import type { Incident } from '../incidents/kinds.ts'
import type { NamelessCount } from '../voting/data.ts'
import { countChoices } from '../voting/method.ts'
import type { Pooled } from '../voting/pooled.ts'
import { isNamelessCount, namelessOf, papersIn } from '../voting/totals.ts'
import type { LongFacts, MinutesCheck, MinutesPoll } from './facts.ts'

export const postalCountIn = ({
  incidents,
}: LongFacts): Extract<Incident, { type: 'postCounted' }> | undefined =>
  incidents.find((one) => one.type === 'postCounted')

/** How many opened envelopes a question's count has neither as a valid paper nor as an invalid one. */
export function missingPostalPapers(long: LongFacts | undefined, { totals }: MinutesPoll): number {
  if (!long || !totals?.post) return 0
  return long.voted.onPaper - papersIn(totals.post) - (totals.post.invalid ?? 0)
}

function isAmong({ heads, rankings: piles = [] }: Pooled, { totals, rankings = [] }: NamelessCount): boolean {
  if (totals)
    return (
      heads !== undefined &&
      totals.blank <= heads.blank &&
      totals.tally.every((votes, n) => votes <= (heads.tally[n] ?? 0)) &&
      (totals.against ?? []).every((votes, n) => votes <= (heads.against?.[n] ?? 0))
    )
  const left = new Map(piles.map(({ ranks, papers }) => [String(ranks), papers]))
  for (const ranks of rankings) left.set(String(ranks), (left.get(String(ranks)) ?? 0) - 1)
  return Array.from(left.values()).every((papers) => papers >= 0)
}

/** What is wrong with a question's postal ballots, or null. */
export function faultOfPost(long: LongFacts, { answers, decision, totals }: MinutesPoll): string | null {
  const { terms, voted } = long
  if (!totals) return null
  const { post } = totals
  if (!terms.byPost) return post ? 'it has postal ballots, which the terms do not allow' : null
  const { envelopes } = postalCountIn(long) ?? {}
  if (!post || envelopes === undefined) return 'the count of its postal ballots is missing'
  const isRight =
    envelopes === voted.onPaper &&
    isNamelessCount({ answers, election: decision?.election }, post, envelopes) &&
    totals.voted.members - papersIn(post) === voted.members - envelopes &&
    isAmong(totals, post)
  return isRight ? null : 'its postal ballots do not fit the envelopes and the totals'
}

/** Says how much of a result rests on those who counted. For a ranking these are the first preferences. */
export function postFindings(long: LongFacts | undefined, poll: MinutesPoll): MinutesCheck[] {
  const { question, answers, decision, totals } = poll
  const counted = long && postalCountIn(long)
  if (!counted || !totals?.post || faultOfPost(long, poll)) return []
  const { post } = totals
  const asked = { answers, election: decision?.election }
  const { yes, no, blank } = countChoices(asked, namelessOf(asked, post))
  const figures = [
    ...answers.map((answer, n) => `${printable(answer)} ${yes[n]}${no[n] ? ` (${no[n]} against)` : ''}`),
    `blank ${blank}`,
    `invalid ${post.invalid ?? 0}`,
  ]
  const who = `entered by ${printable(counted.enteredBy)}, confirmed by ${printable(counted.by)}`
  return [
    {
      check: 'post',
      ok: null,
      text: `${printable(question)}: not proven, as they rest on those who counted (${who}): the postal ballots of ${counted.envelopes} envelopes: ${figures.join(', ')}`,
    },
  ]
}
