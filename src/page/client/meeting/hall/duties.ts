import { useEffect, useState } from 'preact/hooks'
import type { PaperCountData } from '../../../../meeting/hall/data.ts'
import { hasOffice, type Role } from '../../../../meeting/office/data.ts'
import { loadPart } from '../../kit/part.ts'
import * as hooks from '../hooks.ts'
import type * as part from '../parts/hall.ts'
import { isChair, type State } from '../state.ts'

const may = (state: State, role: Role): boolean =>
  isChair(state) || hasOffice(state.offices, state.you?.id ?? -1, role)

export const mayCheckIn = (state: State): boolean =>
  may(state, 'usher') && (state.meeting?.state === 'pending' || state.meeting?.state === 'open')

/** What the user has to count in the hall for the running vote, if anything. */
export function countIn(state: State): PaperCountData | undefined {
  const { papercount } = state.hall
  return papercount?.poll === state.poll?.id && may(state, 'teller') ? papercount : undefined
}

/** Loads the pages of ushers and tellers, which other members never need. */
export function useHall(isNeeded: boolean): typeof part | null {
  const [loaded, set] = useState<typeof part | null>(null)
  useEffect(() => {
    if (isNeeded && !loaded) void loadPart<typeof part>('hall', hooks, () => undefined).then(set)
  }, [isNeeded])
  return loaded
}
