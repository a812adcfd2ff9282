import { readFields } from '../../../hub/json.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Change } from '../../model/change.ts'
import { changeIn, type Part } from '../../model/part.ts'
import type { MemberId } from '../../model/member.ts'
import type { InAssembly } from '../../model/view.ts'
import { hasOffice, type Officer, type OfficesData, type Role } from './data.ts'
import { Appoint } from './protocol.ts'
import type { Appointment } from './types.ts'
import { systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import { isOrganiser, isClerk } from '../../../secretariat/organiser-id.ts'
import { presidingEvent, tellClerks } from './presiding.ts'
import type { Fact } from '../../model/facts.ts'
import { nameIn } from '../../voting/names.ts'

const noMember = refuse('noMember')
/** The number is limited because everybody gets the whole list. */
const maxOfficers = 50
const tooMany = refuse('tooManyOfficers', { max: maxOfficers })

/** Appoints or dismisses an attendee or a member on the roll. Several people may share an office. */
function appoint(
  meeting: InAssembly,
  by: MemberId,
  { user, role, appointed, replacesOthers, keepsDesk }: Appointment,
): Change | Rejection {
  const officers = meeting.assembly.parts.office
  const isOne = ({ user: other, role: theirs }: Officer): boolean => other === user && theirs === role
  const known = officers.find(isOne)
  const name = known?.name ?? meeting.attendees.get(user)?.name ?? nameIn(meeting, user)
  if (name === undefined || isOrganiser(user)) return noMember
  const staying = officers.filter((one) =>
    isOne(one) ? appointed : !(replacesOthers && appointed && one.role === role),
  )
  const isNew = appointed && !known
  if (isNew && staying.length >= maxOfficers) return tooMany
  const after = isNew ? [...staying, { user, name, role }] : staying
  return keepsDesk && !hasDeskLeft(meeting, after) ? refuse('lastDesk') : changeOffices(meeting, after, by)
}

function hasDeskLeft({ assembly, attendees }: InAssembly, after: OfficesData): boolean {
  const losesDesk = (id: MemberId): boolean =>
    !assembly.admins.includes(id) &&
    isElected(assembly.parts.office, id, 'chair') &&
    !isElected(after, id, 'chair')
  return Array.from(attendees.values()).some(({ id, admin }) => admin && !losesDesk(id))
}

const isElected = (officers: OfficesData, member: MemberId, role: Role): boolean =>
  officers.some((one) => one.user === member && one.role === role && one.replaced !== undefined)

/** An elected chair has the desk while they hold the role. `chairsWithDesk` says the same to those who join. */
function deskChanges({ assembly, attendees }: InAssembly, after: OfficesData): Fact[] {
  const before = assembly.parts.office
  const people = Array.from(new Set([...before, ...after].map(({ user }) => user))).flatMap((member) => {
    const attendee = attendees.get(member)
    const admin = isElected(after, member, 'chair')
    if (!attendee || assembly.admins.includes(member) || admin === isElected(before, member, 'chair'))
      return []
    return [{ member, admin, name: attendee.name, proxyName: attendee.proxyName, isRenamed: false }]
  })
  return people.length > 0 ? [{ type: 'attendeesChanged', people }] : []
}

/** The change that dismisses and appoints officers until they are those of `after`. */
export function changeOffices(meeting: InAssembly, after: OfficesData, by: MemberId): Change {
  const before = meeting.assembly.parts.office
  const less = (some: OfficesData, others: OfficesData): Officer[] =>
    some.filter(({ user, role }) => !hasOffice(others, user, role))
  const changes = [
    ...less(before, after).map((officer) => ({ ...officer, appointed: false, by })),
    ...less(after, before).map((officer) => ({ ...officer, appointed: true, by })),
  ]
  // They keep their role, but an election has confirmed it, or has been undone.
  const kept = after
    .filter(
      ({ user, role }) =>
        hasOffice(before, user, role) && isElected(before, user, role) !== isElected(after, user, role),
    )
    .map((officer) => ({ ...officer, appointed: true, by }))
  if (changes.length + kept.length === 0) return changeIn('office', [])
  const lines = changes.map(({ name, role, appointed }) =>
    systemLine(appointed ? 'appointed' : 'dismissed', { name, role }),
  )
  const { write, facts } = changeIn('office', lines, [...changes, ...kept], {
    type: 'officesChanged',
    officers: after,
  })
  return { write, facts: [...facts, ...deskChanges(meeting, after)] }
}

const eventOf = (officers: OfficesData) =>
  ({ type: 'offices', data: officers.map(({ user, name, role }) => ({ user, name, role })) }) as const

export const office: Part<'office'> = {
  commands: { appoint: { for: 'chair', read: (json) => readFields(Appoint, json) } },
  decide: (meeting, by, command) => appoint(meeting, by.id, command),
  build: (stored = []) => stored,
  pack: (officers) => officers,
  apply(meeting, fact) {
    if (fact.type !== 'part' || fact.part !== 'office') return
    const { parts } = meeting.assembly
    // A reading of the site from before this must not give the desk back, or take it.
    for (const { user, role, replaced } of [...parts.office, ...fact.fact.officers]) {
      const attendee = meeting.attendees.get(user)
      if (attendee && role === 'chair' && replaced) attendee.revision = ++meeting.revision
    }
    parts.office = fact.fact.officers
    if (!meeting.assembly.isFixed) meeting.assembly.revision = ++meeting.revision
  },
  tell: (meeting, fact) =>
    fact.type === 'part' && fact.part === 'office'
      ? [{ to: 'everyone', event: eventOf(meeting.assembly.parts.office) }, ...tellClerks(meeting, fact)]
      : tellClerks(meeting, fact),
  greet(meeting) {
    const told = [eventOf(meeting.assembly.parts.office)]
    return (member) => (member !== null && isClerk(member) ? [...told, presidingEvent(meeting)] : told)
  },
}
