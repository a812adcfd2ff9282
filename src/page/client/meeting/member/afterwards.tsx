import type { JSX } from 'preact'
import type { State } from '../../live/state.ts'
import { Recounts } from '../question/recount.tsx'
import { Awaited } from '../../kit/awaited.tsx'
import { usePart } from '../use-part.ts'

export function Closing({ state }: { state: State }): JSX.Element {
  const { part } = usePart('forms', true)
  return part ? <part.Closing state={state} /> : <Awaited />
}

/** For a member who is out of the meeting: their ballots are still checked, and once it `isOver` they get its last screen. */
export const Afterwards = ({ state, isOver }: { state: State; isOver: boolean }): JSX.Element => (
  <div class={isOver ? 'afterwards over' : 'afterwards'}>
    <Recounts state={state} />
    {isOver && <Closing state={state} />}
  </div>
)
