import { useLayoutEffect, useState } from 'preact/hooks'
import { isStuck } from '../../kit/talk/command-queue.ts'
import type { State } from '../../live/state.ts'
import { isInHall } from '../hall/in-hall.ts'

function isSideInUse({ floor, log, queue, phase }: State): boolean {
  // The talk also lists the commands that could not be sent.
  const hasUnsent = queue.some((entry) => entry.asks || isStuck(entry) || phase.type !== 'in')
  return hasUnsent || log.count > 0 || Boolean(floor?.speaker ?? floor?.hands ?? floor?.waiting)
}

/**
 * In a hall people speak aloud, so the column of speakers and talk waits until it is first used. It then stays, so that the
 * buttons move only once. Returns what brings it out, or null once it is there.
 */
export function useHiddenSide(talk: State): (() => void) | null {
  const [isShown, show] = useState(false)
  const isInUse = isSideInUse(talk)
  useLayoutEffect(() => {
    if (isInUse) show(true)
  }, [isInUse])
  return isInHall(talk) && !isShown ? () => show(true) : null
}
