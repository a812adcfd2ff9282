// After an adjournment, a page that is still connected makes its member present only once they say that they are back.

import { both, type Change, change } from '../../model/change.ts'
import { joinedLine } from '../../model/departure.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn } from '../../model/part.ts'
import { type Attendee, type InAssembly, isAdjourned } from '../../model/view.ts'
import { isNotBack } from '../../voting/census.ts'
import { revokeOnJoin } from '../../voting/mandate.ts'

/** Everybody whose page is connected, or may reconnect. */
export function onPages({ attendees, departed }: InAssembly): MemberId[] {
  const connected = Array.from(attendees.values()).filter(
    ({ isPage, isOrganiser, presence }) => !isOrganiser && (isPage === true || presence.type === 'away'),
  )
  return [...connected.map(({ id }) => id), ...departed.keys()]
}

export const awaitReturn = (members: MemberId[]): Change =>
  both(
    change({ lines: [], notBack: members }),
    changeIn('sittings', [], undefined, { type: 'notBack', members }),
  )

export function comeBack(meeting: InAssembly, by: Attendee): Change {
  if (!by.notBack) return change({ lines: [] })
  const back = both(
    change({ lines: [joinedLine('rejoined', by)], back: [by.id] }),
    changeIn('sittings', [], undefined, { type: 'back', member: by.id }),
  )
  const revoked = revokeOnJoin(meeting, [by.id])
  return revoked ? both(back, revoked) : back
}

export const isAsked = (meeting: InAssembly, member: MemberId): boolean =>
  isNotBack(meeting, member) && !isAdjourned(meeting)
