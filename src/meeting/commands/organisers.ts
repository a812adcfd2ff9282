import { isClerk } from '../../secretariat/organiser-id.ts'
import type { Change } from '../model/change.ts'
import type { Attendee, Meeting } from '../model/view.ts'

/** Whether this is an organiser whose desk ends at the opening. */
export const onlyPrepares = ({ id, isOrganiser }: Pick<Attendee, 'id' | 'isOrganiser'>): boolean =>
  isOrganiser === true && !isClerk(id)

/** Marks an organiser's change as theirs: before the opening for the activity log, and from then on for the minutes. */
export function withOrganiser({ state }: Meeting, by: Attendee, made: Change): Change {
  if (!by.isOrganiser) return made
  const isPreparation = state === 'pending' && !made.write.state
  return { ...made, write: { ...made.write, ...(isPreparation ? { organiser: by.name } : { clerk: by.id }) } }
}
