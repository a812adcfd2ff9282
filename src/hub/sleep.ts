import type { Millis } from './telling.ts'

const noticedMs = 60_000

/** The monotonic `clock` stands still while a laptop is closed. The function says once that it has missed time. */
export function watchSleep(clock: () => Millis, wallClock: () => number = Date.now): () => boolean {
  let lead = wallClock() - clock()
  return () => {
    const present = wallClock() - clock()
    if (present - lead < noticedMs) return false
    lead = present
    return true
  }
}
