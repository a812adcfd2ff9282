import { hasOffice } from '../../../../meeting/parts/office/data.ts'
import { isChair, type State } from '../../live/state.ts'
import { isOrganiser, isClerk } from '../../../../secretariat/organiser-id.ts'

/** Whether the user is a chair or a secretary of an assembly, whose page is the desk. */
export const isAtDesk = (state: State): boolean =>
  state.assembly !== null &&
  (isChair(state) || (state.you !== null && hasOffice(state.offices, state.you.id, 'secretary')))

/** The desk's patterns need Safari 16.4, which also brought this. In an older one an officer gets a member's page, and can vote. */
export const canRunDesk = (): boolean => 'adoptedStyleSheets' in document

/** An organiser who has come to prepare leaves the opening, the door and the big screen to the chair. */
export const onlyPrepares = ({ you }: State): boolean =>
  you !== null && isOrganiser(you.id) && !isClerk(you.id)

/** Whether somebody at the desk can enter a casting vote. A clerk enters the chair's. */
export function mayBreakTie({ presiding }: State, admin: number, barred: readonly number[]): boolean {
  const voter = isClerk(admin) ? presiding?.id : admin
  return voter !== undefined && !barred.includes(voter)
}
