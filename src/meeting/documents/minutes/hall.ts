import type { MinutesPoll } from '../../minutes/facts.ts'
import { hasHandsBesideVotes } from '../../minutes/hall-totals.ts'
import { isBlankAbstention } from '../../voting/parts.ts'
import type { MinutesTexts, Wording } from './wording.ts'

export const blankText = (poll: MinutesPoll, t: MinutesTexts): string =>
  t(isBlankAbstention(poll.decision) ? 'hall.abstain' : 'blank')

/** How many voted on paper, and who vouches for their count. */
export function hallTexts(poll: MinutesPoll, { t, venue }: Wording): string[] {
  const { hall, decision } = poll
  const sums = decision?.outcome?.hall
  if (!hall || !sums) return []
  const turnout = hasHandsBesideVotes(poll) ? 'hall.handsTurnout' : 'hall.turnout'
  return [
    ...(decision.manner ? [] : [t(turnout, { cast: sums.cast, voters: sums.voters })]),
    ...(hall.invalid ? [t('hall.invalid', { count: hall.invalid })] : []),
    ...(sums.isHidden ? [t('hall.hidden')] : []),
    t('hall.counted', { name: hall.enteredBy ?? '', by: hall.confirmedBy, venue }),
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
