import type { AttachedMinutes, MinutesFacts } from './facts.ts'
import { pollsOnWhole, standingsOf } from './standings.ts'

/** The earlier minutes that a meeting has approved. */
export function approvedMinutes(
  facts: Pick<MinutesFacts, 'items' | 'polls' | 'standings'>,
): (AttachedMinutes & { question: string })[] {
  const inForce = standingsOf(facts).votes.filter(
    ({ replacedBy, whole }) => (replacedBy ?? whole) === undefined,
  )
  const polls = [...pollsOnWhole(facts)].filter(({ id }) => inForce.some(({ poll }) => poll === id))
  return facts.items.flatMap(({ id, approves }) => {
    if (!approves) return []
    const { decision, question = '' } = polls.findLast(({ item }) => item === id) ?? {}
    return decision?.kind === 'motion' && decision.outcome?.carried ? [{ ...approves, question }] : []
  })
}
