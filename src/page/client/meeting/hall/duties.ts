import type { PaperCountData } from '../../../../meeting/parts/hall/data.ts'
import { hasOffice, type Role } from '../../../../meeting/parts/office/data.ts'
import { isChair, type State } from '../../live/state.ts'
import { onlyPrepares } from '../../forms/prepare/who.ts'
import { isClerk } from '../../../../secretariat/organiser-id.ts'

const may = (state: State, role: Role): boolean =>
  isChair(state) || hasOffice(state.offices, state.you?.id ?? -1, role)

export const mayCheckIn = (state: State): boolean =>
  may(state, 'usher') &&
  !onlyPrepares(state) &&
  (state.meeting?.state === 'pending' || state.meeting?.state === 'open')

/** What the user has to count in the hall for the running vote, if anything. */
export function countIn(state: State): PaperCountData | undefined {
  const { papercount } = state.hall
  if (!papercount?.size && !state.poll?.hall) return undefined
  return papercount?.poll === state.poll?.id && may(state, 'teller') ? papercount : undefined
}

type Entry = Readonly<{ member: number; name: string }>

/** A clerk who is also a member enters counts under that member's id. */
export const isOwnEntry = ({ you }: State, { member, name }: Entry): boolean =>
  you !== null && (member === you.id || (isClerk(you.id) && name === you.name))

/** Whether the user may confirm what has been entered. A chair may confirm their own entry, unless the rules want two people. */
export const mayConfirm = (state: State, entry: Entry): boolean =>
  !isOwnEntry(state, entry) || (isChair(state) && !state.assembly?.rules.countedByTwo)
