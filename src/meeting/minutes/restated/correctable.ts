// Which decisions were only an officer's own typing, so that their words can be corrected.

import { relationOf } from '../../parts/agenda/standing/relations.ts'
import { isAmendment } from '../../parts/agenda/tree.ts'
import { isSameQuestion } from '../../voting/asked.ts'
import type { MinutesFacts, MinutesItem, MinutesPoll } from '../facts.ts'
import { castersIn } from './attendance.ts'

/** `words` has its title, its text and its prepared question. */
export type InvitedItem = Readonly<{ id: number; kind: string; words: string }>

/** Who besides the editors has had a meeting's words. The facts do not say it. `isSent` is about the minutes. */
export type Circulation = Readonly<{ isAtTable: boolean; invited: readonly InvitedItem[]; isSent: boolean }>

export type WhyFixed = 'notAtTable' | 'fromDevices' | 'notSingle' | 'ofMember' | 'ofTwoMeetings' | 'invited'

const itemOf = ({ items }: MinutesFacts, poll: MinutesPoll): MinutesItem | undefined =>
  items.find(({ id }) => id === poll.item)

/** The words of a single motion: its text, or else its question, unless that only puts the title. */
export function sealedWords(facts: MinutesFacts, poll: MinutesPoll): string {
  const { decision, standing, question } = poll
  const item = itemOf(facts, poll)
  const isByTitle = item !== undefined && isSameQuestion(item.title, question, null)
  const putsItemsText = item?.kind === 'motion' || (item?.kind === 'other' && isByTitle)
  return decision?.text || (putsItemsText && standing?.text) || (isByTitle ? item.title : question)
}

/** Whether it is the one decision on a motion that has no amendments or parts, and is no part itself. */
function isSingle({ items, polls }: MinutesFacts, poll: MinutesPoll, item: MinutesItem): boolean {
  const { kind, purpose, bloc, items: joint } = poll.decision ?? {}
  if (kind !== 'motion' || purpose !== 'motion' || bloc || joint || poll.annulled) return false
  const family = items.filter((one) => one === item || one.parent === item.id)
  return (
    !family.some((one) => isAmendment(one) || relationOf(items, one) === 'clause') &&
    !polls.some(
      (one) =>
        one.id !== poll.id &&
        one.item === item.id &&
        one.decision?.purpose === 'motion' &&
        one.decision.outcome &&
        !one.annulled,
    )
  )
}

/** Null if the words can be corrected. */
export function whyFixed(
  facts: MinutesFacts,
  poll: MinutesPoll,
  { isAtTable, invited }: Circulation,
): WhyFixed | null {
  const item = itemOf(facts, poll)
  // A vote on devices may have been annulled, and entered again by hand.
  const onItem = facts.polls.filter((one) => one.item === poll.item)
  if (!isAtTable && !facts.typedUp) return 'notAtTable'
  if (!poll.decision?.manner || onItem.some((one) => one.advance ?? castersIn(one).length > 0))
    return 'fromDevices'
  if (!item || !isSingle(facts, poll, item)) return 'notSingle'
  if (item.isProposal) return 'ofMember'
  const isCarriedOver = item.origin !== undefined && item.kind === 'motion'
  if (item.approves || item.followUp?.status === 'reading' || isCarriedOver) return 'ofTwoMeetings'
  const words = sealedWords(facts, poll)
  const hadWords = (one: InvitedItem): boolean =>
    (one.id === item.id && one.kind === 'motion') || one.words.includes(words)
  return invited.some(hadWords) ? 'invited' : null
}
