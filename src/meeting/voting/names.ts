import { withoutDirections } from '../../hub/text.ts'
import type { Assembly } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'

/** Somebody who was struck off the roll is a member without a vote, and no guest. */
export const isGuest = ({ roll }: Pick<Assembly, 'roll'>, id: MemberId): boolean =>
  roll !== null && !roll.has(id)

export const invitedTo = ({ parts }: Assembly): [MemberId, { name: string }][] =>
  parts.guests.invited.map(([id, name]) => [id, { name: withoutDirections(name) }])

/** The name of a member or a guest; undefined if the meeting does not know them. */
export function nameIn(
  { assembly, attendees, departed }: Pick<Meeting, 'assembly' | 'attendees' | 'departed'>,
  id: MemberId,
): string | undefined {
  if (isOrganiser(id)) return undefined
  const known = assembly?.roll?.get(id) ?? attendees.get(id) ?? departed.get(id)
  return (known ?? (assembly && new Map(invitedTo(assembly)).get(id)))?.name
}
