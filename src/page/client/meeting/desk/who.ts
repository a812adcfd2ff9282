import { hasOffice } from '../../../../meeting/parts/office/data.ts'
import { isChair, type State } from '../../live/state.ts'
import { isClerk } from '../../../../secretariat/organiser-id.ts'

/** Whether the user is a chair or a secretary of an assembly, whose page is the desk. */
export const isAtDesk = (state: State): boolean =>
  state.assembly !== null &&
  (isChair(state) || (state.you !== null && hasOffice(state.offices, state.you.id, 'secretary')))

/** The desk's patterns need Safari 16.4, which also brought this. In an older one an officer gets a member's page, and can vote. */
export const canRunDesk = (): boolean => 'adoptedStyleSheets' in document

/** Whether somebody at the desk can enter a casting vote. A clerk enters the chair's. */
export function mayBreakTie({ presiding }: State, admin: number, barred: readonly number[]): boolean {
  const voter = isClerk(admin) ? presiding?.id : admin
  return voter !== undefined && !barred.includes(voter)
}
