// A proxy for whoever chairs is an ordinary proxy whose holder follows the chair. So the rules' limits hold for it too.

import type { Rejection } from '../../hub/rejection.ts'
import type { Assembly } from '../model/assembly.ts'
import { type Change, changeOf } from '../model/change.ts'
import { listLines, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { refuse } from '../model/rejections.ts'
import type { Meeting } from '../model/view.ts'
import type { MandateWrite } from '../model/writes.ts'
import { representedBy } from '../voting/census.ts'
import { heldVotes } from '../voting/lines.ts'
import { type AskedMandate, changeMandate } from '../voting/mandate.ts'
import { holdsAll } from '../voting/proxy-limits.ts'
import { nameIn } from '../voting/names.ts'
import { isEntitled } from '../voting/roll.ts'
import type { Mandate } from './data.ts'
import { possibleChairs, presidingIn } from '../parts/office/presiding.ts'

/** The first possible chair; in an open meeting, the first who is there. */
function presentChair(meeting: Meeting, assembly: Assembly): MemberId | undefined {
  return (meeting.state === 'open' ? presidingIn(meeting)?.id : undefined) ?? possibleChairs(assembly)[0]
}

type Appointment = Omit<AskedMandate, 'holder'> & { holder: MemberId | 'chair' | null }

export function appointHolder(
  meeting: Meeting,
  assembly: Assembly,
  { holder, ...asked }: Appointment,
): Change | Rejection {
  if (holder !== 'chair') return changeMandate(meeting, assembly, { ...asked, holder })
  const chair = presentChair(meeting, assembly)
  if (chair === undefined) return refuse('noMember')
  // An exception is made for one holder, and does not follow the chair.
  return changeMandate(meeting, assembly, {
    ...asked,
    holder: chair,
    ...(!asked.waiver && { toChair: true }),
  })
}

/** Whether a chair who has just taken `taken` proxies may take another. */
function mayTake(meeting: Meeting, { rules, roll, mandates }: Assembly, chair: MemberId, taken = 0): boolean {
  const name = nameIn(meeting, chair)
  if (name === undefined || !roll || !(rules.mandates.guests || isEntitled(roll, chair))) return false
  const held = mandates.heldBy(chair).length + representedBy(meeting.attendees, name).length
  return !holdsAll(rules.mandates, held + taken)
}

export function isChairFull(meeting: Meeting, assembly: Assembly): boolean {
  const chair = presentChair(meeting, assembly)
  return chair === undefined || !mayTake(meeting, assembly, chair)
}

/**
 * Passes these proxies to a new chair, the oldest first; null if there is nothing to pass. One that the new chair may not
 * hold rests, unless its holder is still one of the chairs. Nothing moves during a vote.
 */
export function followChair(meeting: Meeting, assembly: Assembly): Change | null {
  const { forChair, resting, mandates, roll } = assembly
  const count = forChair.size + resting.size
  if (count === 0 || !roll || meeting.poll || meeting.state === 'finished') return null
  const chair = presentChair(meeting, assembly)
  if (chair === undefined || forChair.heldBy(chair).length === count) return null

  const chairs = possibleChairs(assembly)
  const moving: Mandate[] = []
  const lapsed: Mandate[] = []
  const fits = ({ principal }: Mandate): boolean =>
    principal !== chair && mayTake(meeting, assembly, chair, moving.length)
  for (const mandate of forChair.values()) {
    if (mandate.holder === chair) continue
    if (fits(mandate)) moving.push(mandate)
    else if (!chairs.includes(mandate.holder)) lapsed.push(mandate)
  }
  for (const mandate of resting.values())
    if (mandates.heldBy(mandate.principal).length === 0 && fits(mandate)) moving.push(mandate)
  if (moving.length + lapsed.length === 0) return null

  const holderName = nameIn(meeting, chair) ?? ''
  const given = moving.map(({ principal, principalName, source }): Mandate => ({
    principal,
    principalName,
    holder: chair,
    holderName,
    source,
    toChair: true,
  }))
  const paused = lapsed.map((mandate): Mandate => ({ ...mandate, isResting: true }))
  const writes = [
    ...given.map(({ principal, source }): MandateWrite => ({
      principal,
      holder: chair,
      source,
      note: '',
      by: 0,
      toChair: true,
    })),
    ...lapsed.map(({ principal }): MandateWrite => ({
      principal,
      holder: null,
      source: 'operator',
      note: '',
      by: 0,
      isResting: true,
    })),
  ]
  const lines = [
    ...listLines(heldVotes(given), (people) => systemLine('proxies', { people })),
    ...listLines(heldVotes(lapsed), (people) => systemLine('proxiesResting', { people })),
  ]
  return changeOf(
    { lines, assembly: { mandates: writes } },
    { type: 'mandated', given: [...given, ...paused], ended: [...moving, ...lapsed] },
  )
}
