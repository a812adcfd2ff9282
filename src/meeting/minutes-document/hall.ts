import type { MinutesPoll } from '../minutes/facts.ts'
import { type Block, table } from './block.ts'
import { answerText } from './verdict.ts'
import type { MinutesTexts } from './wording.ts'

/** Where no ballot paper is marked, a vote for nobody is an abstention. */
export const isByHand = ({ hall, decision }: MinutesPoll): boolean =>
  hall !== undefined && decision?.mode !== 'secret' && decision?.manner !== 'paper'

export const blankText = (poll: MinutesPoll, t: MinutesTexts): string =>
  t(isByHand(poll) ? 'hall.abstain' : 'blank')

/** How many voted on paper, and who vouches for their count. */
export function hallTexts({ hall, decision }: MinutesPoll, t: MinutesTexts): string[] {
  const sums = decision?.outcome?.hall
  if (!hall || !sums) return []
  return [
    ...(decision.manner ? [] : [t('hall.turnout', { cast: sums.cast, voters: sums.voters })]),
    ...(hall.invalid ? [t('hall.invalid', { count: hall.invalid })] : []),
    ...(sums.isHidden ? [t('hall.hidden')] : []),
    t('hall.counted', { name: hall.enteredBy ?? '', by: hall.confirmedBy }),
  ]
}

/** Who opened the booth for whom. */
export function boothTexts({ booth = [] }: MinutesPoll, t: MinutesTexts): string[] {
  return Array.from(new Set(booth.map(({ by }) => by)), (usher) =>
    t('hall.booth', {
      by: usher,
      names: t.list(booth.flatMap(({ name, by }) => (by === usher ? [name] : []))),
    }),
  )
}

/** The votes online and on paper, with their sums; nothing unless a vote had both, and shows them. */
export function bothParts(poll: MinutesPoll, t: MinutesTexts): Block[] {
  const { answers, decision } = poll
  const { outcome, election, majority, manner } = decision ?? {}
  if (!outcome?.hall || outcome.hall.isHidden || manner) return []
  const { hall, tally, blank } = outcome
  const row = (label: string, all: number | null = null, paper: number | null = null): string[] => [
    label,
    ...(all === null || paper === null ? ['–', '–', '–'] : [all - paper, paper, all].map((n) => t.number(n))),
  ]
  const each = majority && !outcome.shares ? outcome.election?.counts : undefined
  const needed = (n: number | null): string[] => {
    const votes = n === null ? undefined : each?.[n]?.needed
    return each ? [votes === undefined ? '–' : t.number(votes)] : []
  }
  const rows = answers.flatMap((name, n) =>
    hall.against
      ? [
          [...row(t('forName', { name }), tally[n], hall.tally[n]), ...needed(n)],
          [
            ...row(t('againstName', { name }), outcome.election?.counts[n]?.no, hall.against[n]),
            ...needed(null),
          ],
        ]
      : [[...row(election ? name : answerText(name, t), tally[n], hall.tally[n]), ...needed(n)]],
  )
  const { parts, tally: inAll = [] } = outcome.shares ?? {}
  const inShares = answers.flatMap((name, n) =>
    parts
      ? [
          [
            t('shares.of', { answer: answerText(name, t) }),
            ...[parts.online, parts.paper, inAll].map(({ [n]: shares = null }) =>
              shares === null ? '–' : t.number(shares),
            ),
          ],
        ]
      : [],
  )
  return table(
    [
      t(outcome.election?.ranked ? 'firsts' : election ? 'name' : 'answerColumn'),
      t('hall.online'),
      t('hall.paper'),
      t('hall.sum'),
      ...(each ? [t('neededColumn')] : []),
    ],
    [
      ...rows,
      ...(blank > 0 ? [[...row(blankText(poll, t), blank, hall.blank), ...needed(null)]] : []),
      ...inShares,
    ],
    'counts',
  )
}
