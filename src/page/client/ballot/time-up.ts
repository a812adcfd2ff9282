import { useEffect, useReducer } from 'preact/hooks'
import { steadyNow } from '../kit/clock.ts'
import type { State } from '../live/state.ts'

/** Whether the running question takes no more votes on devices. It can still be waiting for the hall's count. */
export const isTimeUp = ({ poll, pollEndsAt }: State): boolean =>
  poll?.kind !== undefined && !poll.manner && (poll.phase ?? 'urn') === 'urn' && pollEndsAt <= steadyNow()

/** Like `isTimeUp`, and renders again at the deadline. */
export function useTimeUp(state: State): boolean {
  const [ticks, tick] = useReducer((n: number) => n + 1, 0)
  const leftMs = state.pollEndsAt - steadyNow()
  useEffect(() => {
    if (leftMs <= 0) return
    const timer = setTimeout(() => tick(null), leftMs)
    return () => clearTimeout(timer)
  }, [state.pollEndsAt, ticks])
  return isTimeUp(state)
}
