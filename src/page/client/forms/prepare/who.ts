import { isClerk, isOrganiser } from '../../../../secretariat/organiser-id.ts'
import type { State } from '../../live/state.ts'

/** An organiser who has come to prepare leaves the opening, the door and the big screen to the chair. */
export const onlyPrepares = ({ you }: State): boolean =>
  you !== null && isOrganiser(you.id) && !isClerk(you.id)
