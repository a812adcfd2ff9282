import type { PaperCountData } from '../../../../meeting/parts/hall/data.ts'
import { hasOffice, type Role } from '../../../../meeting/parts/office/data.ts'
import { isChair, type State } from '../../live/state.ts'
import { onlyPrepares } from '../desk/who.ts'

const may = (state: State, role: Role): boolean =>
  isChair(state) || hasOffice(state.offices, state.you?.id ?? -1, role)

export const mayCheckIn = (state: State): boolean =>
  may(state, 'usher') &&
  !onlyPrepares(state) &&
  (state.meeting?.state === 'pending' || state.meeting?.state === 'open')

/** What the user has to count in the hall for the running vote, if anything. */
export function countIn(state: State): PaperCountData | undefined {
  const { papercount } = state.hall
  return papercount?.poll === state.poll?.id && may(state, 'teller') ? papercount : undefined
}

/** Whether the user may confirm what has been entered. A chair may confirm their own entry, unless the rules want two people. */
export const mayConfirm = (state: State, { member }: { member: number }): boolean =>
  member !== state.you?.id || (isChair(state) && !state.assembly?.rules.countedByTwo)
