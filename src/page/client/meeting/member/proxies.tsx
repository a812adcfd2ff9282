import type { Mandate } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'

/** The proxies that the user holds. */
export const proxiesOf = ({ mandates, you }: State): Mandate[] =>
  mandates.filter(({ holder, isResting }) => holder === you?.id && !isResting)

export const givenBy = ({ mandates, you }: State): Mandate | undefined =>
  mandates.find(({ principal }) => principal === you?.id)

/** A proxy cannot be passed on, so its holder gives none. A new one replaces the one that was given. */
export function canChooseProxy(state: State): boolean {
  const { assembly, meeting } = state
  if (!assembly || state.isGuest || state.isVoteless || proxiesOf(state).length > 0) return false
  const { allowed, until } = assembly.rules.mandates
  return (
    allowed &&
    (meeting?.state === 'pending' || meeting?.state === 'open') &&
    (until === 'end' || assembly.forecast)
  )
}

export const canGiveProxy = (state: State): boolean => canChooseProxy(state) && !givenBy(state)
