// Where few voted on paper, the minutes have no count of their own for them, but one of all papers together. Whoever
// counts again takes the published ballots away from that.

import type { Choice } from '../../assembly/data.ts'
import { type Asked, countChoices } from '../../voting/method.ts'
import type { Read } from '../../model/secret.ts'
import type { Count, Totals } from '../../voting/data.ts'

type Nameless = Pick<Count, 'totals' | 'rankings'>

const readable = (online: readonly Read[]): (Choice | null)[] => online.filter((one) => one !== 'unread')

/** Adds the ballots to these totals, or with the sign -1 takes them away. */
function withBallots(asked: Asked, totals: Totals, online: readonly Read[], sign: 1 | -1): Totals {
  const ballots = readable(online)
  const { yes, no, blank } = countChoices(asked, ballots)
  return {
    papers: totals.papers + sign * ballots.length,
    tally: totals.tally.map((votes, n) => votes + sign * (yes[n] ?? 0)),
    ...(totals.against && { against: totals.against.map((votes, n) => votes + sign * (no[n] ?? 0)) }),
    blank: totals.blank + sign * blank,
  }
}

export function togetherWith(
  asked: Asked,
  { totals, rankings = [] }: Count,
  online: readonly Read[],
): Nameless {
  // A teller may leave out `against` if it is all zeros, which its absence would then tell.
  const against = asked.election?.method === 'each' && { against: totals?.tally.map(() => 0) ?? [] }
  if (totals) return { totals: withBallots(asked, { ...against, ...totals }, online, 1) }
  const all = [...rankings, ...readable(online).filter((one) => Array.isArray(one))]
  return { rankings: all.sort((one, other) => (String(one) < String(other) ? -1 : 1)) }
}

/** The hall's own count; null if a ballot is not among the papers. The caller checks that papers can have these totals. */
export function apartFrom(
  asked: Asked,
  { totals, rankings }: Nameless,
  online: readonly Read[],
): Nameless | null {
  if (totals) return rankings ? null : { totals: withBallots(asked, totals, online, -1) }
  const left = new Map<string, number>()
  for (const ballot of readable(online)) left.set(String(ballot), (left.get(String(ballot)) ?? 0) + 1)
  const onPaper = (rankings ?? []).filter((paper) => {
    const ballots = left.get(String(paper)) ?? 0
    if (ballots > 0) left.set(String(paper), ballots - 1)
    return ballots === 0
  })
  return Array.from(left.values()).some(Boolean) ? null : { rankings: onPaper }
}
