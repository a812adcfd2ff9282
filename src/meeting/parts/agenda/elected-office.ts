import type { MemberId } from '../../model/member.ts'
import type { InAssembly } from '../../model/view.ts'
import { hasOffice, type Officer, type OfficesData } from '../office/data.ts'
import { paperName } from './candidates.ts'
import type { Candidate } from './data.ts'
import { itemOf } from './items.ts'
import { electedBy, standing } from './outcome.ts'
import type { Agenda, Item } from './types.ts'

/** A candidate who was typed in by name is the member of that name, if there is exactly one. */
function memberOf(
  { assembly, attendees }: InAssembly,
  { user, name }: Candidate,
): Pick<Officer, 'user' | 'name'> | null {
  const members = new Map<MemberId, { name: string }>([...(assembly.roll ?? []), ...attendees])
  if (user !== null) return { user, name: members.get(user)?.name ?? name }
  const [found, namesake] = Array.from(members).filter(([, one]) => paperName(one.name) === name)
  return found && !namesake ? { user: found[0], name: found[1].name } : null
}

/** The members who were elected to a role on this item, and have accepted. */
const officersOf = (meeting: InAssembly, item: Item | undefined): Officer[] =>
  (item?.candidates ?? []).flatMap((candidate) => {
    if (!candidate.accepts) return []
    const role = standing(item?.counts).findLast((count) => electedBy(count).includes(candidate.name))?.office
    const member = role && memberOf(meeting, candidate)
    return member ? [{ ...member, role }] : []
  })

/**
 * The officers once the agenda has become `after`. Whoever accepts takes the role over from those who were not elected
 * with them, and loses it if they decline after all or the vote is annulled. Then those whom they replaced return.
 */
export function officersAfter(meeting: InAssembly, after: Agenda): OfficesData {
  const { agenda, office } = meeting.assembly.parts
  const changed = after.filter((item) => !agenda.includes(item))
  const earlier = changed.flatMap(({ id }) => officersOf(meeting, itemOf(agenda, id)))
  const elected = changed.flatMap((item) => officersOf(meeting, item))
  const added = elected.filter(({ user, role }) => !hasOffice(earlier, user, role))
  const stays = ({ user, role, replaced }: Officer): boolean =>
    hasOffice(elected, user, role) ||
    !((replaced && hasOffice(earlier, user, role)) || added.some((one) => one.role === role))
  const replacedIn = (role: Officer['role']): Officer[] =>
    office.flatMap((one) => (one.role !== role ? [] : stays(one) ? (one.replaced ?? []) : [one]))
  const officers = office.filter(stays)
  for (const one of added)
    if (!hasOffice(office, one.user, one.role)) officers.push({ ...one, replaced: replacedIn(one.role) })
  for (const { role, replaced = [] } of office)
    if (!officers.some((one) => one.role === role))
      for (const one of replaced) if (!hasOffice(officers, one.user, role)) officers.push(one)
  return officers
}
