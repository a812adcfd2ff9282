import { isDeepStrictEqual } from 'node:util'
import type { PartEvent } from '../../assembly/data.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { Change } from '../../model/change.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn, type Part } from '../../model/part.ts'
import type { InAssembly } from '../../model/view.ts'
import { isGuest } from '../../voting/names.ts'
import { isEntitled, isReplaced, isVoteless, occupantOf, placeOf } from '../../voting/roll.ts'
import type { Invited } from './types.ts'

/** The change that takes over the guests whom somebody else has invited, or null if they are known. */
export const followGuests = (known: Invited = [], invited: Invited = []): Change | null =>
  isDeepStrictEqual(known, invited)
    ? null
    : changeIn('guests', [], undefined, { type: 'guestsInvited', invited })

/** Who has this member's place, or whose place they have. */
function substitutionOf(
  { roll }: Assembly,
  id: MemberId,
): { replacedBy: string } | { replaces: string } | null {
  if (!roll) return null
  if (isReplaced(roll, id) && placeOf(roll, id) === id)
    return { replacedBy: occupantOf(roll, id)?.name ?? '' }
  const delegate = isEntitled(roll, id) && placeOf(roll, id) !== id && roll.get(placeOf(roll, id))
  return delegate ? { replaces: delegate.name } : null
}

const eventOf = (assembly: Assembly, id: MemberId): PartEvent => ({
  type: 'guest',
  data: {
    isGuest: isGuest(assembly, id),
    ...(isVoteless(assembly.roll, id) && { isVoteless: true }),
    ...substitutionOf(assembly, id),
  },
})

const isTold = (assembly: Assembly, id: MemberId): boolean =>
  isGuest(assembly, id) || isVoteless(assembly.roll, id) || substitutionOf(assembly, id) !== null

/** Whom a fact may have made a guest, or a member. */
function concerned({ attendees }: InAssembly, fact: Fact): MemberId[] {
  if (fact.type !== 'assembly') return []
  if (fact.fact.type === 'rollChanged')
    return [...new Set([fact.fact.member, fact.fact.place ?? fact.fact.member])]
  return fact.fact.type === 'rollRead' && fact.fact.people ? Array.from(attendees.keys()) : []
}

/** Those who have a key to the meeting, and no vote: guests, and members without one. Substitutes and their delegates are told of each other. The others hear nothing of it. */
export const guests: Part<'guests'> = {
  commands: {},
  decide: () => changeIn('guests', []),
  build: (invited = []) => ({ invited, told: new Set() }),
  pack: ({ invited }) => invited,
  apply(meeting, fact) {
    const { assembly } = meeting
    const state = assembly.parts.guests
    if (fact.type === 'part' && fact.part === 'guests') state.invited = fact.fact.invited
    const seen = fact.type === 'joined' ? fact.people.map(({ id }) => id) : concerned(meeting, fact)
    for (const id of seen) if (isTold(assembly, id)) state.told.add(id)
  },
  tell(meeting, fact) {
    const { assembly } = meeting
    // Who was told is forgotten in a restart, after which the roll can only change by one.
    const isEnrolled = fact.type === 'assembly' && fact.fact.type === 'rollChanged' && fact.fact.entitled
    return concerned(meeting, fact)
      .filter((id) => isEnrolled || assembly.parts.guests.told.has(id))
      .map((id) => ({ to: [id], event: eventOf(assembly, id) }))
  },
  greet:
    ({ assembly }) =>
    (member) =>
      member !== null && isTold(assembly, member) ? [eventOf(assembly, member)] : [],
}
