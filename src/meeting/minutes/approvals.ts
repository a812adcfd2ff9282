import type { AttachedMinutes, MinutesFacts } from './facts.ts'
import { pollsOnWhole } from './item-polls.ts'

/** The earlier minutes that a meeting has approved. */
export function approvedMinutes({
  items,
  polls,
}: Pick<MinutesFacts, 'items' | 'polls'>): (AttachedMinutes & { question: string })[] {
  return items.flatMap((item) => {
    const { approves } = item
    if (!approves) return []
    const { decision, question = '' } = pollsOnWhole(item, polls).at(-1) ?? {}
    return decision?.kind === 'motion' && decision.outcome?.carried ? [{ ...approves, question }] : []
  })
}
