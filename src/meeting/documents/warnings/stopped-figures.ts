// The desk imports this file, so it must import nothing server-only.

import type english from '../../../texts/en/figures.json'
import type { Texts } from '../../../texts/texts.ts'

type Asked = Readonly<{ answers: readonly string[]; roles?: readonly string[] | null | undefined }>

/** The totals at which a vote is stopped. */
export function stoppedFigures(
  { answers, roles }: Asked,
  tally: readonly number[],
  t: Texts<typeof english>,
): string {
  if (!roles) return answers.map((answer, n) => `${answer} (${t.number(tally[n] ?? 0)})`).join(', ')
  const votesFor = (role: string): number =>
    tally.reduce((all, votes, n) => all + (roles[n] === role ? votes : 0), 0)
  return t('forAndAgainst', { yes: votesFor('yes'), no: votesFor('no') })
}
