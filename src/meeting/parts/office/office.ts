import { readFields } from '../../../hub/json.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Change } from '../../model/change.ts'
import { changeIn, type Part } from '../../model/part.ts'
import type { MemberId } from '../../model/member.ts'
import type { InAssembly } from '../../model/view.ts'
import { hasOffice, type Officer, type OfficesData } from './data.ts'
import { Appoint } from './protocol.ts'
import type { Appointment } from './types.ts'
import { systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import { isOrganiser } from '../../../secretariat/organiser-id.ts'

const noMember = refuse('noMember')
/** The number is limited because everybody gets the whole list. */
const maxOfficers = 50
const tooMany = refuse('tooManyOfficers', { max: maxOfficers })

/** Appoints or dismisses an attendee or a member on the roll. Several people may share an office. */
function appoint(
  { assembly, attendees }: InAssembly,
  by: MemberId,
  { user, role, appointed }: Appointment,
): Change | Rejection {
  const officers = assembly.parts.office
  const isOne = ({ user: other, role: theirs }: Officer): boolean => other === user && theirs === role
  const known = officers.find(isOne)
  const name = known?.name ?? attendees.get(user)?.name ?? assembly.roll?.get(user)?.name
  if (name === undefined || isOrganiser(user)) return noMember
  if ((known !== undefined) === appointed) return changeIn('office', [])
  if (appointed && officers.length >= maxOfficers) return tooMany
  const others = officers.filter((one) => !isOne(one))
  return changeOffices(officers, appointed ? [...others, { user, name, role }] : others, by)
}

/** The change that dismisses and appoints officers until they are those of `after`. */
export function changeOffices(before: OfficesData, after: OfficesData, by: MemberId): Change {
  const less = (some: OfficesData, others: OfficesData): Officer[] =>
    some.filter(({ user, role }) => !hasOffice(others, user, role))
  const changes = [
    ...less(before, after).map((officer) => ({ ...officer, appointed: false, by })),
    ...less(after, before).map((officer) => ({ ...officer, appointed: true, by })),
  ]
  if (changes.length === 0) return changeIn('office', [])
  const lines = changes.map(({ name, role, appointed }) =>
    systemLine(appointed ? 'appointed' : 'dismissed', { name, role }),
  )
  return changeIn('office', lines, changes, { type: 'officesChanged', officers: after })
}

const eventOf = (officers: OfficesData) =>
  ({ type: 'offices', data: officers.map(({ user, name, role }) => ({ user, name, role })) }) as const

export const office: Part<'office'> = {
  commands: { appoint: { for: 'chair', read: (json) => readFields(Appoint, json) } },
  decide: (meeting, by, command) => appoint(meeting, by.id, command),
  build: (stored = []) => stored,
  pack: (officers) => officers,
  apply({ assembly }, fact) {
    if (fact.type === 'part' && fact.part === 'office') assembly.parts.office = fact.fact.officers
  },
  tell: ({ assembly }, fact) =>
    fact.type === 'part' && fact.part === 'office'
      ? [{ to: 'everyone', event: eventOf(assembly.parts.office) }]
      : [],
  greet({ assembly }) {
    const told = [eventOf(assembly.parts.office)]
    return () => told
  },
}
