import { votesOnWhole } from '../voting/item-votes.ts'
import { wordsIn } from '../voting/words.ts'
import type { MinutesItem, MinutesPoll } from './facts.ts'

/** The counted polls that stand, and have put this item itself. */
export function pollsOnWhole(item: MinutesItem, polls: readonly MinutesPoll[]): MinutesPoll[] {
  const votes = polls.flatMap((source) => {
    const { id: poll, question, decision, annulled } = source
    if (source.item !== item.id || !decision?.outcome) return []
    const { repeats, outcome } = decision
    const isAnnulled = Boolean(annulled)
    return [{ source, poll, question, repeats, isAnnulled, carried: outcome.carried, ...wordsIn(decision) }]
  })
  const text = votes.find(({ isAnnulled }) => !isAnnulled)?.source.standing?.text ?? item.text
  return votesOnWhole({ ...item, text }, votes).map(({ source }) => source)
}
