import type { AttachedMinutes, MinutesFacts, MinutesItem } from './facts.ts'
import { pollsOnWhole, standingsOf } from './standings.ts'
import type { PutWords } from '../voting/words.ts'

/** If the motion to approve was amended, its new words are the correction. */
function correctionIn({ moved, text }: MinutesItem, put: PutWords): string | undefined {
  return (moved ?? text) === text ? put.correction : put.text || text
}

/** The earlier minutes that a meeting has approved. */
export function approvedMinutes(
  facts: Pick<MinutesFacts, 'items' | 'polls' | 'standings'>,
): (AttachedMinutes & { question: string; correction?: string })[] {
  const inForce = standingsOf(facts).votes.filter(
    ({ replacedBy, whole }) => (replacedBy ?? whole) === undefined,
  )
  const polls = [...pollsOnWhole(facts)].filter(({ id }) => inForce.some(({ poll }) => poll === id))
  return facts.items.flatMap((approval) => {
    const { id, approves } = approval
    if (!approves) return []
    const { decision, question = '' } = polls.findLast(({ item }) => item === id) ?? {}
    if (decision?.kind !== 'motion' || !decision.outcome?.carried) return []
    const correction = correctionIn(approval, decision)
    return [{ ...approves, question, ...(correction && { correction }) }]
  })
}
