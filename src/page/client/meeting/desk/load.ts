import { useEffect, useState } from 'preact/hooks'
import { hasOffice } from '../../../../meeting/office/data.ts'
import { loadPart } from '../../kit/part.ts'
import * as hooks from '../hooks.ts'
import type * as part from '../parts/desk.ts'
import { isChair, type State } from '../state.ts'

export type DeskPart = typeof part

let loading: Promise<DeskPart> | null = null

/** After this many failures the page suggests a reload. */
const manyTimes = 3

/** Whether the user is a chair or a secretary of an assembly, whose page is the desk. */
export const isAtDesk = (state: State): boolean =>
  state.assembly !== null &&
  (isChair(state) || (state.you !== null && hasOffice(state.offices, state.you.id, 'secretary')))

/** Loads the desk, which members never need. `isMissing` means that loading has failed repeatedly. */
export function useDesk(isNeeded: boolean): { desk: DeskPart | null; isMissing: boolean } {
  const [desk, set] = useState<DeskPart | null>(null)
  const [failures, fail] = useState(0)
  useEffect(() => {
    if (!isNeeded || desk) return
    loading ??= loadPart<DeskPart>('desk', hooks, fail)
    void loading.then(set)
  }, [isNeeded])
  return { desk, isMissing: desk === null && failures >= manyTimes }
}
