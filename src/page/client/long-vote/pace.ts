import type { VoteHead } from '../../../meeting/long/data.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

const soonMs = 2000
/** An extension, or an end before the time, shows within this. */
const usualMs = 120_000
const overMs = 3_600_000
/** The pages that are open at a deadline ask within this, and not all at once. */
const spreadMs = 4000

type Times = Pick<VoteHead, 'phase' | 'now' | 'opens' | 'until' | 'nominationsUntil'>

/** When a page that somebody looks at asks again: after the next deadline, and ever less often while one is overdue. */
export function nextLookMs({ phase, now, opens, until, nominationsUntil }: Times, random: number): number {
  if (phaseHas(phase, 'isFinished')) return overMs
  if (phaseHas(phase, 'isHidden')) return usualMs
  const inMs = (instant: string): number => Date.parse(instant) - Date.parse(now)
  const hasNominations =
    phaseHas(phase, 'isScheduled') && nominationsUntil !== null && inMs(nominationsUntil) > 0
  const dueMs = inMs(hasNominations ? nominationsUntil : phaseHas(phase, 'isScheduled') ? opens : until)
  // A vote that is decided is counted before its time.
  if (phase === 'counting' && dueMs > 0) return soonMs
  return Math.min(usualMs, dueMs > 0 ? dueMs + random * spreadMs : Math.max(soonMs, -dueMs / 4))
}
