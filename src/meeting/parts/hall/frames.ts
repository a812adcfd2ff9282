import type { PartEvent } from '../../assembly/data.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import type { PartTelling } from '../../model/part.ts'
import type { InAssembly } from '../../model/view.ts'
import { hasOffice, type Role } from '../office/data.ts'
import { formOf } from './count.ts'
import { askedInHall } from './gone.ts'
import { byLastName } from '../../model/last-name.ts'
import { nameIn } from '../../voting/names.ts'
import { type Question, questionOf } from '../../model/poll.ts'
import { areFew, takesTotals } from '../../voting/secrecy.ts'
import { hallVoteOf, votesUsedBy } from '../../voting/ledger.ts'
import { mostInHall } from '../../voting/several-papers.ts'

function sumsOf(meeting: InAssembly): PartEvent {
  const { hall } = meeting.assembly.parts
  const onPaper = Array.from(hall.keys()).filter((member) => hall.get(member) === 'paper')
  const few = areFew(onPaper) && onPaper.map((member) => nameIn(meeting, member) ?? '')
  return {
    type: 'hall',
    data: { checkedIn: hall.size, onPaper: onPaper.length, ...(few && { few }) },
  }
}

/** The members who are checked in on paper, and are barred, have no vote, or have cast it online. */
function withoutHand({ assembly: { parts, roll } }: InAssembly, { ledger }: Question): string[] {
  return Array.from(parts.hall).flatMap(([member, way]) =>
    way === 'paper' && ledger.entries.get(member)?.channel !== 'hall' ? (roll?.get(member)?.name ?? []) : [],
  )
}

/** Null unless the running vote has something for tellers to count. */
function countOf(meeting: InAssembly): PartEvent | null {
  const question = questionOf(meeting.poll)
  if (!question || question.manner === 'assent' || question.declared) return null
  // Tellers have to hear that their last voter was a mistake.
  const hadVoters = question.hall !== undefined && question.mode !== 'secret' && !question.manner
  if (question.ledger.inHall === 0 && !hadVoters) return null
  const {
    voters,
    agreed: _,
    needsNames: __,
    omitted: _omitted,
    late: _late,
    last: _last,
    switched: formerWays = {},
    ...entry
  } = hallVoteOf(question)
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const inHall = Object.entries(voters).filter(([id]) => !entry.undone?.includes(Number(id)))
  const listed = inHall.map(([id, by]) => {
    const member = Number(id)
    return { member, name: nameOf(member), ...(by !== member && { by: nameOf(by) }) }
  })
  const size = mostInHall(question)
  const people = question.manner ? question.ledger.inHall : new Set(inHall.map(([, by]) => by)).size
  const notCounted = takesTotals(question) ? withoutHand(meeting, question) : []
  const switched = Object.keys(formerWays)
    .map(Number)
    .map((member) => ({
      member,
      name: nameOf(member),
      proxies: votesUsedBy(question, member)
        .filter((one) => one in voters)
        .map(nameOf),
    }))
  listed.sort((one, other) => byLastName(one.name, other.name, 'en'))
  return {
    type: 'papercount',
    data: {
      poll: question.id,
      form: formOf(question),
      size,
      people,
      voters: listed,
      ...(notCounted.length > 0 && { notCounted }),
      ...(switched.length > 0 && { switched }),
      ...askedInHall(meeting, question),
      ...entry,
    },
  }
}

/** Sends an event to the chairs, and to those who hold one of these offices. */
export function tellOfficers(
  { assembly, attendees }: InAssembly,
  roles: Role[],
  event: PartEvent | null,
): PartTelling[] {
  if (!event) return []
  const officers = assembly.parts.office.flatMap(({ user, role }) =>
    roles.includes(role) && !attendees.get(user)?.admin ? [user] : [],
  )
  return [
    { to: 'admins', event },
    { to: Array.from(new Set(officers)), event },
  ]
}

export function tellHall(meeting: InAssembly, fact: Fact): PartTelling[] {
  const sums = (): PartTelling[] => tellOfficers(meeting, ['usher', 'teller'], sumsOf(meeting))
  const count = (): PartTelling[] => tellOfficers(meeting, ['teller'], countOf(meeting))
  if (fact.type === 'part' && fact.part === 'hall') {
    if (fact.fact.type === 'hallVoteChanged') return count()
    const { member, way } = fact.fact
    const ofHands = meeting.poll && takesTotals(meeting.poll) ? count() : []
    return [{ to: [member], event: { type: 'checkin', data: { way } } }, ...sums(), ...ofHands]
  }
  if (fact.type === 'attendeesChanged' || (fact.type === 'part' && fact.part === 'office'))
    return [...(meeting.assembly.parts.hall.size > 0 ? sums() : []), ...count()]
  // The door's list leaves out the check-ins that are in doubt.
  if (fact.type === 'part' && fact.part === 'sittings')
    return fact.fact.type === 'fellSilent' || fact.fact.type === 'stayed' ? sums() : []
  const hasNewVoters =
    fact.type === 'pollOpened' || (fact.type === 'assembly' && fact.fact.type === 'electorsJoined')
  return hasNewVoters && meeting.poll?.manner ? count() : []
}

export function greetInHall(meeting: InAssembly): (member: MemberId | null) => PartEvent[] {
  const { hall, office } = meeting.assembly.parts
  let sums: PartEvent | undefined
  let count: PartEvent | null | undefined
  return (member) => {
    if (member === null) return []
    const way = hall.get(member)
    const counts = meeting.attendees.get(member)?.admin || hasOffice(office, member, 'teller')
    const events: (PartEvent | null)[] = way ? [{ type: 'checkin', data: { way } }] : []
    if (hall.size > 0 && (counts || hasOffice(office, member, 'usher')))
      events.push((sums ??= sumsOf(meeting)))
    if (counts) events.push((count ??= countOf(meeting)))
    return events.filter((event) => event !== null)
  }
}
