import type { JSX } from 'preact'
import { countIn, mayCheckIn } from '../hall/duties.ts'
import { usePart } from '../use-part.ts'
import type { State } from '../../live/state.ts'
import { MainButton } from '../../ballot/step.tsx'
import { t } from '../../proceedings/texts.ts'

/** Whether the user has something to do in the hall, as an usher or a teller. */
export const hasHallDuty = (state: State): boolean => mayCheckIn(state) || countIn(state) !== undefined

/** Calls an usher to those who wait for the booth, or a teller to the count. */
export function CallToHall({ state, onGo }: { state: State; onGo: () => void }): JSX.Element | null {
  const { poll, hall } = state
  const isAwaited = poll && mayCheckIn(state) && Boolean(hall.booth?.waiting.length)
  if (!isAwaited && (!countIn(state) || poll?.hall?.isConfirmed)) return null
  return (
    <div class="to-count">
      <MainButton label={t(isAwaited ? 'toBooth' : 'toCount')} onPress={onGo} />
    </div>
  )
}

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
