import { hasOffice } from '../../../../meeting/parts/office/data.ts'
import { isChair, type State } from '../../live/state.ts'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'

/** Whether the user is a chair or a secretary of an assembly, whose page is the desk. */
export const isAtDesk = (state: State): boolean =>
  state.assembly !== null &&
  (isChair(state) || (state.you !== null && hasOffice(state.offices, state.you.id, 'secretary')))

/** The desk's patterns need Safari 16.4, which also brought this. In an older one an officer gets a member's page, and can vote. */
export const canRunDesk = (): boolean => 'adoptedStyleSheets' in document

/** An organiser leaves the opening, the door and the big screen to the chair. */
export const onlyPrepares = ({ you }: State): boolean => isOrganiser(you?.id ?? 0)
