import type { Attendee, MinutesFacts } from '../../minutes/facts.ts'
import { presentIn } from '../../minutes/presence.ts'
import type { MinutesTexts } from './wording.ts'

/** Whether somebody who attended is no member, and was never on the voting list. */
export const isGuestIn = (
  { rollChanges }: MinutesFacts,
  { id, name, isEntitled, isVoteless }: Attendee,
): boolean =>
  !isEntitled &&
  !isVoteless &&
  !rollChanges.some((change) => (change.id === undefined ? change.name === name : change.id === id))

/** The guests who were marked present by name, and are not known in another way too. */
export function visitorsIn(facts: MinutesFacts): string[] {
  const { visitors = [], guestSpeakers = [] } = facts
  const present = presentIn(facts)
  return visitors.filter((name) => !guestSpeakers.includes(name) && !present.some((one) => one.name === name))
}

const maxNamed = 10

/** The guests for the first page, each with the votes that they held. The annex names a crowd of them. */
export function guestsText(facts: MinutesFacts, t: MinutesTexts): string {
  const { guestSpeakers = [], guestHolders = [] } = facts
  const names = presentIn(facts)
    .filter((one) => isGuestIn(facts, one))
    .map(({ id, name }) => {
      const count = guestHolders.find((holder) => holder.id === id)?.principals.length
      return count === undefined ? name : t('guest.holding', { name, count })
    })
  const all = [...names, ...visitorsIn(facts), ...guestSpeakers]
  return all.length > maxNamed ? t.number(all.length) : all.join(', ')
}
