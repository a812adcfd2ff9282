import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** What a reader cannot tell from a vote's own result: that it is a side question, resolves nothing, or went by other rules. */
export function standingTexts(
  { poll, yieldsTo, repeatedIn, whole, departures, addedUnder }: Vote,
  t: MinutesTexts,
): string[] {
  const waits =
    whole !== undefined && poll.decision?.outcome?.carried && (repeatedIn ?? yieldsTo) === undefined
  const side = addedUnder ? t('late.under', { label: addedUnder }) : t('standing.side')
  return [
    ...(poll.decision?.purpose === 'side' && poll.item === null ? [side] : []),
    ...(yieldsTo === undefined ? [] : [t('standing.yields')]),
    ...(waits && whole !== 'included' ? [t(`standing.${whole}`)] : []),
    ...departures.flatMap((departure) => (departure === 'wordsUnknown' ? [] : t(`standing.${departure}`))),
  ]
}
