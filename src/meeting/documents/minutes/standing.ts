import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** What a reader cannot tell from a vote's own result: that it is on no item, resolves nothing, or went by other rules. */
export function standingTexts(
  { poll, yieldsTo, repeatedIn, whole, departures }: Vote,
  t: MinutesTexts,
): string[] {
  const waits =
    whole !== undefined && poll.decision?.outcome?.carried && (repeatedIn ?? yieldsTo) === undefined
  return [
    ...(poll.decision?.purpose === 'side' && poll.item === null ? [t('standing.side')] : []),
    ...(yieldsTo === undefined ? [] : [t('standing.yields')]),
    ...(waits && whole !== 'included' ? [t(`standing.${whole}`)] : []),
    ...departures.flatMap((departure) => (departure === 'wordsUnknown' ? [] : t(`standing.${departure}`))),
  ]
}
