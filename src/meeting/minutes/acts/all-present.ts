import { finalCensus } from '../../voting/verdict.ts'
import type { FoundAct } from './data.ts'
import type { WeighedFacts } from './effect.ts'
import type { ActKind } from './kinds.ts'

/** After one of these, a full attendance may be an officer's doing. */
const doubts: ReadonlySet<ActKind> = new Set(['excluded', 'taken', 'displaced', 'removed', 'checkInUndone'])

/** Whether each voting member was there in person at every decision, annulled ones too. The census of one class cannot show that. */
export function wereAllPresent({ long, polls }: WeighedFacts, acts: readonly FoundAct[]): boolean {
  if (long || acts.some(({ kind }) => doubts.has(kind))) return false
  return polls
    .filter(({ decision }) => decision?.outcome)
    .flatMap(({ decision }) => decision ?? [])
    .every(({ census, outcome }) => !census.class && finalCensus(census, outcome).present === census.entitled)
}
