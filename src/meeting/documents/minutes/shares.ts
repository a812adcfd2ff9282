import type { MinutesPoll } from '../../minutes/facts.ts'
import { type Block, lines, table } from './block.ts'
import { answerText } from './verdict.ts'
import { type MinutesTexts, reasonTexts } from './wording.ts'
import { thresholdReason } from '../../voting/reasons.ts'
import { reasonText } from '../../voting/reason-words.ts'

/** A vote in heads, or ballots, and in shares. With one mark on a ballot the rows add up to the last one. */
export function sharesTable({ answers, decision }: MinutesPoll, t: MinutesTexts): Block[] {
  if (!decision?.outcome?.shares) return []
  const { shares, tally, blank, notVoted, unread = 0, electors, election } = decision.outcome
  const row = (label: string, heads: number | null = null, amount: string | null = null): string[] => [
    label,
    ...[heads, amount].map((one) => (one === null ? '–' : t.number(one))),
  ]
  const rowsOf = (name: string, n: number): string[][] =>
    shares.against
      ? [
          row(t('forName', { name }), tally[n], shares.tally[n]),
          row(t('againstName', { name }), election?.counts[n]?.no, shares.against[n]),
        ]
      : [row(election ? name : answerText(name, t), tally[n], shares.tally[n])]
  return [
    ...table(
      [
        t(election?.ranked ? 'firsts' : election ? 'name' : 'answerColumn'),
        t(decision.census.shares?.perPaper ? 'papers' : 'heads'),
        t('shares'),
      ],
      [
        ...answers.flatMap(rowsOf),
        ...(blank > 0 ? [row(t('blank'), blank, shares.blank)] : []),
        row(t('notVoted'), notVoted + unread, shares.notVoted),
        row(t('shares.electors'), electors, shares.electors),
      ],
      'counts',
    ),
    ...lines(tally.includes(null) ? [t('withheld')] : []),
  ]
}

/** How each name of an election has fared at its thresholds. */
export const nameThresholds = ({ answers, decision }: MinutesPoll, t: MinutesTexts): Block[] =>
  lines(
    (decision?.outcome?.election?.thresholds ?? []).flatMap((its, n) =>
      its
        ? [
            t('labelled', {
              label: answers[n] ?? '',
              text: its.map((one) => reasonText(thresholdReason(one), reasonTexts(t.language))).join(' '),
            }),
          ]
        : [],
    ),
  )
