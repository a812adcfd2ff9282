import type { MemberId } from '../../model/member.ts'
import type { InAssembly } from '../../model/view.ts'
import { hasOffice, type Officer, type OfficesData, allRoles, type Role, rolesIn } from '../office/data.ts'
import { paperName } from './candidates.ts'
import type { Candidate } from './data.ts'
import { itemOf } from './items.ts'
import { electedBy, standingElections } from './outcome.ts'
import type { Agenda, Count, Item } from './types.ts'
import { isOrganiser } from '../../../secretariat/organiser-id.ts'
import { invitedTo } from '../../voting/names.ts'

/** A candidate who was typed in by name is the member of that name, if there is exactly one. */
function memberOf(
  { assembly, attendees, departed }: InAssembly,
  { user, name }: Candidate,
): Pick<Officer, 'user' | 'name'> | null {
  const members = new Map<MemberId, { name: string }>([
    ...invitedTo(assembly),
    ...departed,
    ...(assembly.roll ?? []),
    ...attendees,
  ])
  if (user !== null) return { user, name: members.get(user)?.name ?? name }
  const [found, namesake] = Array.from(members).filter(
    ([id, one]) => !isOrganiser(id) && paperName(one.name) === name,
  )
  return found && !namesake ? { user: found[0], name: found[1].name } : null
}

/** Whether these counts, which all give one role, give it to this name. */
type Winning = (counts: readonly Count[], name: string) => boolean

const hasEverWon: Winning = (counts, name) => counts.some((count) => electedBy(count).includes(name))

/** A repeated election replaces the result for those on its paper. */
const hasWonLast: Winning = (counts, name) =>
  hasEverWon(counts.filter(({ bloc, answers }) => (bloc ?? answers).includes(name)).slice(-1), name)

/** The members who were elected to a role on this item, and have accepted. */
const officersOf = (meeting: InAssembly, item: Item | undefined, hasWon: Winning): Officer[] =>
  (item?.candidates ?? []).flatMap((candidate) => {
    if (!candidate.accepts) return []
    const giving = (role: Role): Count[] =>
      standingElections(item?.counts).filter(({ office }) => rolesIn(office).includes(role))
    const roles = allRoles.filter((role) => hasWon(giving(role), candidate.name))
    const member = roles.length > 0 && memberOf(meeting, candidate)
    return member ? roles.map((role) => ({ ...member, role })) : []
  })

/** A new chair or secretary takes over. The other roles are often filled one election at a time, so their holders stay. */
const isTakenOver = (role: Role): boolean => role === 'chair' || role === 'secretary'

/**
 * The officers once the agenda has become `after`. Whoever accepts gets the role, and loses it if they decline after all
 * or the vote is annulled. Then those whom they replaced return.
 */
export function officersAfter(meeting: InAssembly, after: Agenda): OfficesData {
  const { agenda, office } = meeting.assembly.parts
  const changed = after.filter((item) => !agenda.includes(item))
  const earlier = changed.flatMap(({ id }) => officersOf(meeting, itemOf(agenda, id), hasEverWon))
  const elected = changed.flatMap((item) => officersOf(meeting, item, hasWonLast))
  const electedAnywhere = after.flatMap((item) => officersOf(meeting, item, hasWonLast))
  const added = elected.filter(({ user, role }) => !hasOffice(earlier, user, role))
  const isUndone = ({ user, role, replaced }: Officer): boolean =>
    replaced !== undefined && hasOffice(earlier, user, role) && !hasOffice(electedAnywhere, user, role)
  const isReplaced = ({ user, role, replaced }: Officer): boolean => {
    // An appointed chair whom the meeting elects takes over from themselves, and so gets the desk.
    if (hasOffice(added, user, role)) return role === 'chair' && !replaced
    return isTakenOver(role) && !hasOffice(elected, user, role) && added.some((one) => one.role === role)
  }
  const replacedIn = (role: Role): Officer[] =>
    office
      .filter((one) => one.role === role)
      .flatMap((one) => (isReplaced(one) && !isUndone(one) ? [one] : (one.replaced ?? [])))
  const officers = office.filter((one) => !isUndone(one) && !isReplaced(one))
  for (const one of added)
    if (!hasOffice(officers, one.user, one.role)) officers.push({ ...one, replaced: replacedIn(one.role) })
  // Somebody's own election may have been undone while they were replaced.
  const returning = (one: Officer): Officer[] =>
    one.replaced && !hasOffice(electedAnywhere, one.user, one.role) ? one.replaced.flatMap(returning) : [one]
  for (const { role, replaced = [] } of office)
    if (!officers.some((one) => one.role === role))
      for (const one of replaced.flatMap(returning))
        if (!hasOffice(officers, one.user, role)) officers.push(one)
  return officers
}
