// No decision stands for a vote that was stopped or annulled, so the public would not learn of it otherwise.

import { isDecided } from '../minutes/acts/of-polls.ts'
import type { MinutesFacts, MinutesPoll } from '../minutes/facts.ts'
import { withoutMendedEntries } from '../minutes/mended-entries.ts'
import { amendedMotion } from '../parts/agenda/tree.ts'

/** Whether `other` has put the same item as `poll`, an amendment to it, or the same question outside the agenda. */
function isOnSameMatter({ items }: MinutesFacts, poll: MinutesPoll, other: MinutesPoll): boolean {
  const idsOf = ({ item, decision }: MinutesPoll): readonly number[] =>
    decision?.items ?? (item === null ? [] : [item])
  if (poll.item === null || other.item === null) return poll.question === other.question
  const own = new Set<number | null>(idsOf(poll))
  return idsOf(other).some((id) => own.has(id) || own.has(amendedMotion(items.find((one) => one.id === id))))
}

/** An objection ends a vote in the ordinary course. */
const isVoid = ({ decision, annulled, ending }: MinutesPoll): boolean =>
  annulled !== undefined || (ending === 'aborted' && decision !== undefined && decision.manner !== 'assent')

/** How many votes were stopped or annulled, and have no decision in their place. */
export function countVoided(printed: MinutesFacts): number {
  if (printed.long) return 0
  const facts = withoutMendedEntries(printed.restated?.sealed ?? printed)
  const decided = facts.polls.filter(isDecided)
  return facts.polls
    .filter(isVoid)
    .filter((poll) => !decided.some((other) => isOnSameMatter(facts, other, poll))).length
}
