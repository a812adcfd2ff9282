// The postal ballots of a secret vote. Nothing proves them, so the check shows them apart.

import { printable } from '../../edge/text/printable.ts'
import type { Happening } from '../incidents/kinds.ts'
import type { NamelessCount, PostalCount } from '../voting/data.ts'
import { type Asked, countChoices } from '../voting/method.ts'
import type { Pooled } from '../voting/pooled.ts'
import { isNamelessCount, namelessOf, postalPapersIn } from '../voting/totals.ts'
import type { LongFacts, MinutesCheck, MinutesPoll } from './facts.ts'

type WithIncidents = Readonly<{ incidents: readonly Happening[] }>

export const postalCountIn = ({
  incidents,
}: WithIncidents): Extract<Happening, { type: 'postCounted' }> | undefined =>
  incidents.find((one) => one.type === 'postCounted')

/** How many of the archive's ballots the server has made from postal papers. */
export function encryptedEnvelopes(long: WithIncidents): number {
  const counted = postalCountIn(long)
  return counted?.isEncrypted ? counted.envelopes : 0
}

/** Whether a question's postal ballots can come from the envelopes that were opened. */
export function fitsEnvelopes(long: LongFacts, asked: Asked, post: PostalCount): boolean {
  const envelopes = long.voted.onPaper
  const { encrypted = -1, invalid = 0, totals, rankings } = post
  if (!postalCountIn(long)?.isEncrypted)
    return post.encrypted === undefined && isNamelessCount(asked, post, envelopes)
  const areCounts = [encrypted, invalid].every((papers) => Number.isSafeInteger(papers) && papers >= 0)
  return areCounts && encrypted + invalid <= envelopes && !totals && !rankings
}

/** How many opened envelopes a question's count has neither as a valid paper nor as an invalid one. */
export function missingPostalPapers(long: LongFacts | undefined, { totals }: MinutesPoll): number {
  if (!long || !totals?.post) return 0
  return long.voted.onPaper - postalPapersIn(totals.post) - (totals.post.invalid ?? 0)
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
    fitsEnvelopes(long, { answers, election: decision?.election }, post) &&
    totals.voted.members - postalPapersIn(post) === voted.members - envelopes &&
    isAmong(totals, post)
  return isRight ? null : 'its postal ballots do not fit the envelopes and the totals'
}

/** For a ranking these are the first preferences. */
function figuresOf(asked: Asked & Pick<MinutesPoll, 'answers'>, post: PostalCount): string[] {
  if (post.encrypted !== undefined) return [`${post.encrypted} encrypted into the ballot box`]
  const { yes, no, blank } = countChoices(asked, namelessOf(asked, post))
  return [
    ...asked.answers.map(
      (answer, n) => `${printable(answer)} ${yes[n]}${no[n] ? ` (${no[n]} against)` : ''}`,
    ),
    `blank ${blank}`,
  ]
}

/** Says how much of a result rests on those who counted. */
export function postFindings(long: LongFacts | undefined, poll: MinutesPoll): MinutesCheck[] {
  const { question, answers, decision, totals } = poll
  const counted = long && postalCountIn(long)
  if (!counted || !totals?.post || faultOfPost(long, poll)) return []
  const { post } = totals
  const figures = [
    ...figuresOf({ answers, election: decision?.election }, post),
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
