import { differsFrom, jointWords } from '../parts/agenda/joint-words.ts'
import type { MinutesItem, MinutesPoll } from './facts.ts'

/** Whether a vote on several items has put the words that those items have. After an annulment they may have changed. */
export function hasWordsOfItems(
  { decision, answers, annulled }: MinutesPoll,
  items: readonly MinutesItem[],
): boolean {
  if (!decision?.items || annulled) return true
  const taken = decision.items.flatMap((id) => items.find((item) => item.id === id) ?? [])
  return (
    taken.length === decision.items.length &&
    !differsFrom(decision, jointWords({ ...decision, answers }, taken))
  )
}
