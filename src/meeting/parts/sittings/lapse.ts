import type { Millis } from '../../../hub/telling.ts'
import { type Change, changeOf } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { Due } from '../../model/part.ts'
import type { InAssembly } from '../../model/view.ts'

export const longBreakMs = 6 * 3_600_000

/** The end of a lasting quorum in a break that began at this time. Verifiers take no quorum from before its line. */
export function lapseDue({ assembly: { rules, recorded } }: InAssembly, adjournedAt: Millis): Due | null {
  if (rules.quorum?.at !== 'opening' || recorded !== true) return null
  const write = { lines: [systemLine('quorumLapsed')], assembly: { quorate: false } }
  return {
    at: adjournedAt + longBreakMs,
    change: () => changeOf(write, { type: 'quorumRecorded', quorate: false }),
  }
}

/** Null unless that is overdue. */
export function lapseBy(meeting: InAssembly, adjournedAt: Millis, now: Millis): Change | null {
  const due = lapseDue(meeting, adjournedAt)
  return due && due.at <= now ? due.change() : null
}
