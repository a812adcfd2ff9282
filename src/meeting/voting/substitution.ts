import type { Mandate } from '../assembly/data.ts'
import type { Assembly } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import { hasArrived, peopleIn, standingOf } from './census.ts'
import { storedMandates } from './mandate.ts'
import { isSleeper } from './right.ts'

/** `answered` are the items that are still to be decided, and on which the delegate has voted in advance. */
export type DelegateStakes = Readonly<{
  isPresent: boolean
  proxies: Mandate[]
  answered: { id: number; title: string }[]
}>

/** What ends if a substitute takes this delegate's place. They keep the proxies that a guest could hold. */
export function stakesOfDelegate(meeting: Meeting, assembly: Assembly, delegate: MemberId): DelegateStakes {
  const { rules, advance, parts } = assembly
  const ends = ({ principal, holder, isException, isResting }: Mandate): boolean =>
    principal === delegate || (holder === delegate && !rules.mandates.guests && !isException && !isResting)
  const hasAnswered = (id: number): boolean =>
    advance.given.some(
      ({ item, isLapsed, votes }) =>
        item === id && !isLapsed && votes.some(([member]) => member === delegate),
    )
  // A vote waits for somebody who has not come back since an adjournment, but they are not present.
  const isAsleep = isSleeper(meeting, delegate) && hasArrived(meeting.departed.get(delegate))
  return {
    isPresent: standingOf(peopleIn(meeting), delegate) === 'present' || isAsleep,
    proxies: storedMandates(assembly).filter(ends),
    answered: parts.agenda.filter(({ id, decidedBy }) => decidedBy === undefined && hasAnswered(id)),
  }
}
