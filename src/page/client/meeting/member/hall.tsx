import type { JSX } from 'preact'
import { countIn, mayCheckIn } from '../hall/duties.ts'
import { usePart } from '../use-part.ts'
import type { State } from '../../live/state.ts'

/** Whether the user has something to do in the hall, as an usher or a teller. */
export const hasHallDuty = (state: State): boolean => mayCheckIn(state) || countIn(state) !== undefined

export function HallDuties({ state }: { state: State }): JSX.Element | null {
  const { part } = usePart('hall', true)
  const [{ poll }, told] = [state, countIn(state)]
  return (
    part && (
      <>
        {poll && told && <part.Counting key={poll.id} state={state} poll={poll} told={told} />}
        {mayCheckIn(state) && <part.Door state={state} />}
      </>
    )
  )
}
