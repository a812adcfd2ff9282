// Who is in the chair. That need not be the one at the desk: a clerk may enter what the chair says.

import { isClerk } from '../../../secretariat/organiser-id.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import type { PartTelling } from '../../model/part.ts'
import type { Attendee, InAssembly, Meeting } from '../../model/view.ts'
import { nameIn } from '../../voting/names.ts'
import type { Presiding } from './data.ts'

/** Those who hold the role of chair, or else the meeting's admins. */
export function possibleChairs({ parts, admins }: Assembly): readonly MemberId[] {
  const appointed = parts.office.flatMap(({ user, role }) => (role === 'chair' ? [user] : []))
  return appointed.length > 0 ? appointed : admins
}

/** The first of them who is there, online or in the hall. */
export function presidingIn(meeting: Meeting): Presiding | null {
  const { assembly, attendees } = meeting
  const id =
    assembly && possibleChairs(assembly).find((one) => attendees.has(one) || assembly.parts.hall.has(one))
  return id === undefined ? null : { id, name: nameIn(meeting, id) ?? '' }
}

/** The chair for whom somebody at the desk acts. A clerk never stands in for one who is missing. */
export function chairBehind(meeting: Meeting, by: Attendee): Presiding | null {
  if (by.isOrganiser) return presidingIn(meeting)
  const chairs = meeting.assembly?.parts.office.filter(({ role }) => role === 'chair') ?? []
  const isChair = chairs.length === 0 || chairs.some(({ user }) => user === by.id)
  return (isChair ? null : presidingIn(meeting)) ?? { id: by.id, name: by.name }
}

export function presidingEvent(meeting: InAssembly): PartTelling['event'] {
  const chair = presidingIn(meeting)
  if (chair) return { type: 'presiding', data: { chair } }
  const awaited = possibleChairs(meeting.assembly).map((id) => ({ id, name: nameIn(meeting, id) ?? '' }))
  return { type: 'presiding', data: { chair, awaited: awaited.filter(({ name }) => name !== '') } }
}

function mayChangeChair({ assembly }: InAssembly, fact: Fact): boolean {
  const isChair = (member: MemberId): boolean => possibleChairs(assembly).includes(member)
  if (fact.type === 'joined') return fact.people.some(({ id }) => isChair(id))
  if (fact.type === 'departed') return fact.people.some(({ member }) => isChair(member))
  if (fact.type === 'assembly') return fact.fact.type === 'adminsRead'
  if (fact.type !== 'part') return false
  if (fact.part === 'hall') return fact.fact.type === 'checkedIn' && isChair(fact.fact.member)
  return fact.part === 'office'
}

export function tellClerks(meeting: InAssembly, fact: Fact): PartTelling[] {
  const clerks = mayChangeChair(meeting, fact) ? Array.from(meeting.attendees.keys()).filter(isClerk) : []
  return clerks.length > 0 ? [{ to: clerks, event: presidingEvent(meeting) }] : []
}
