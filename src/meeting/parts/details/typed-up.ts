// A meeting that is entered after its day. Nothing that members do on their devices can be dated back to that day.

import type { Rejection } from '../../../hub/rejection.ts'
import { withoutDirections } from '../../../hub/text.ts'
import type { Change } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import { changeIn } from '../../model/part.ts'
import { refuse } from '../../model/rejections.ts'
import type { Attendee, Meeting } from '../../model/view.ts'

export const isTypedUp = ({ assembly }: Meeting): boolean => assembly?.parts.details.typedUpBy !== undefined

/** What goes with the opening of such a meeting. */
export function beginTypingUp({ state, assembly, attendees }: Meeting, by: Attendee): Change | Rejection {
  if (state !== 'pending' || !assembly?.parts.details.isPast) return refuse('dayNotPassed')
  if (assembly.advance.voters.size > 0) return refuse('notDatedBack')
  const online = Array.from(attendees.values()).find(({ admin }) => !admin)
  if (online) return refuse('memberOnline', { name: online.name })
  const typedUpBy = withoutDirections(by.name)
  const details = { ...assembly.parts.details, typedUpBy }
  const lines = [systemLine('typedUp', { by: typedUpBy })]
  return changeIn('details', lines, { typedUpBy }, { type: 'detailsChanged', details })
}
