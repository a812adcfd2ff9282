import type { MinutesPoll } from '../../minutes/facts.ts'
import { hasHandsBesideVotes } from '../../minutes/hall-totals.ts'
import { type Part, partsIn } from '../../voting/parts.ts'
import { type Block, table } from './block.ts'
import { blankText } from './hall.ts'
import { postalSums } from './postal.ts'
import { answerText } from './verdict.ts'
import type { MinutesTexts } from './wording.ts'

type Cell = number | string | null | undefined

/** Postal ballots stand where a meeting has the hall's. */
export function partsOf(poll: MinutesPoll): Part[] {
  const { outcome, manner } = poll.decision ?? {}
  const byPost = postalSums(poll)
  return outcome ? partsIn(byPost ? { ...outcome, hall: byPost } : outcome, manner) : []
}

/** The votes in advance, online and on paper, with their sums; nothing unless a vote had several of these, and shows them. */
export function partsTable(poll: MinutesPoll, t: MinutesTexts): Block[] {
  const { answers, decision } = poll
  const { outcome, election, majority, manner } = decision ?? {}
  const parts = partsOf(poll)
  if (!outcome || parts.length === 0) return []
  const { tally, blank, shares } = outcome
  const isByHands = manner !== undefined || hasHandsBesideVotes(poll)
  const each = majority && !shares ? outcome.election?.counts : undefined
  const row = (label: string, of: (part: Part) => Cell, all: Cell, needed?: Cell): string[] => [
    label,
    ...[...parts.map(of), all, ...(each ? [needed] : [])].map((cell = null) =>
      cell === null ? '–' : t.number(cell),
    ),
  ]
  const rows = answers.flatMap((name, n) => {
    const votesFor = (label: string): string[] =>
      row(label, (part) => part.tally[n], tally[n], each?.[n]?.needed)
    return election?.method === 'each'
      ? [
          votesFor(t('forName', { name })),
          row(t('againstName', { name }), (part) => part.against[n], outcome.election?.counts[n]?.no),
        ]
      : [votesFor(election ? name : answerText(name, t))]
  })
  const inShares = (shares?.parts ? answers : []).map((name, n) =>
    row(
      t('shares.of', { answer: answerText(name, t) }),
      (part) => shares?.parts?.[part.name]?.[n],
      shares?.tally[n],
    ),
  )
  return table(
    [
      t(outcome.election?.ranked ? 'firsts' : election ? 'name' : 'answerColumn'),
      ...parts.map(({ name }) => t(`hall.${isByHands && name === 'paper' ? 'hands' : name}`)),
      t('hall.sum'),
      ...(each ? [t('neededColumn')] : []),
    ],
    [...rows, ...(blank > 0 ? [row(blankText(poll, t), (part) => part.blank, blank)] : []), ...inShares],
    'counts',
  )
}
