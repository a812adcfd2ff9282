import type { Millis } from '../../hub/telling.ts'
import type { WallAt } from '../model/part.ts'
import type { welcomeFrame } from './protocol.ts'

/** The server details for the welcome frame, and the wall clock in milliseconds. */
export type Server = Omit<Parameters<typeof welcomeFrame>[2], 'now'> & { wallClock: () => number }

/** `zone` may change while the server runs. */
export const serverOf = ({
  zone,
  ...server
}: Pick<Server, 'version' | 'graceMs' | 'ratePerSecond' | 'wallClock'> & {
  zone: () => { timezone: string; utcOffset: number }
}): Server => ({
  ...server,
  get timezone() {
    return zone().timezone
  },
  get utcOffset() {
    return zone().utcOffset
  },
})

/** Returns a function that converts monotonic time to wall-clock time. */
export function wallFrom({ wallClock }: Server, now: Millis): WallAt {
  const wall = wallClock()
  return (at = now) => wall + Math.round(at - now)
}
