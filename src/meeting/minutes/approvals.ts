import type { AttachedMinutes, MinutesFacts } from './facts.ts'

/** The earlier minutes that a meeting has approved. An item's first question decides that, or its repeat: further ones are about something else. */
export function approvedMinutes({
  items,
  polls,
}: Pick<MinutesFacts, 'items' | 'polls'>): (AttachedMinutes & { question: string })[] {
  return items.flatMap(({ id, approves }) => {
    if (!approves) return []
    const standing = polls.filter(
      ({ item, decision, annulled }) => item === id && decision?.outcome && !annulled,
    )
    const question = standing[0]?.question ?? ''
    const { decision } = standing.findLast((one) => one.question === question) ?? {}
    return decision?.kind === 'motion' && decision.outcome?.carried ? [{ ...approves, question }] : []
  })
}
