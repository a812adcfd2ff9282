import { withoutDirections } from '../../hub/text.ts'
import type { Assembly } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import type { Invited } from '../parts/guests/types.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'

/** Somebody who was struck off the roll is a member without a vote, and no guest. */
export const isGuest = ({ roll }: Pick<Assembly, 'roll'>, id: MemberId): boolean =>
  roll !== null && !roll.has(id)

type Named = [MemberId, { name: string }]

const named = ([id, name]: Invited[number]): Named => [id, { name: withoutDirections(name) }]

export const invitedTo = ({ parts }: Assembly): Named[] =>
  parts.guests.invited.filter(([, , isNewcomer]) => !isNewcomer).map(named)

/** The members who were added after the opening, and are not on the roll yet. */
export const newcomersTo = ({ parts, roll }: Assembly): Named[] =>
  parts.guests.invited.filter(([id, , isNewcomer]) => isNewcomer && !roll?.has(id)).map(named)

/** The name of a member or a guest; undefined if the meeting does not know them. */
export function nameIn(
  { assembly, attendees, departed }: Pick<Meeting, 'assembly' | 'attendees' | 'departed'>,
  id: MemberId,
): string | undefined {
  if (isOrganiser(id)) return undefined
  const known = assembly?.roll?.get(id) ?? attendees.get(id) ?? departed.get(id)
  return (known ?? (assembly && new Map(invitedTo(assembly)).get(id)))?.name
}
