import type { MinutesPoll } from '../minutes/facts.ts'
import { type Block, table } from './block.ts'
import { answerText } from './verdict.ts'
import type { MinutesTexts } from './wording.ts'

/** A vote in heads and in shares. The rows add up to the last one. */
export function sharesTable({ answers, decision }: MinutesPoll, t: MinutesTexts): Block[] {
  const { outcome } = decision ?? {}
  if (!outcome?.shares) return []
  const { shares, tally, blank, notVoted, unread = 0, electors } = outcome
  const row = (label: string, heads: number, amount = '0'): string[] => [
    label,
    t.number(heads),
    t.number(amount),
  ]
  return table(
    [t('answerColumn'), t('heads'), t('shares')],
    [
      ...answers.map((answer, n) => row(answerText(answer, t), tally[n] ?? 0, shares.tally[n])),
      ...(blank > 0 ? [row(t('blank'), blank, shares.blank)] : []),
      row(t('notVoted'), notVoted + unread, shares.notVoted),
      row(t('shares.electors'), electors, shares.electors),
    ],
    'counts',
  )
}
