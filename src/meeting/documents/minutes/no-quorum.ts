// Pages import this file, so it must import nothing server-only.

import type english from '../../../texts/en/outcomes.json'
import type { Texts } from '../../../texts/texts.ts'
import type { Census, Outcome } from '../../assembly/data.ts'
import { finalCensus } from '../../voting/verdict.ts'

/** Whether more have voted than attended at the start, as when phones wake. A final attendance has them all. */
export function hadLatecomers(census: Census, outcome: Outcome | null | undefined, voters: number): boolean {
  const { present, represented, advance = 0 } = census
  return !outcome?.attendance && voters > present + represented + advance
}

/** The sentence that goes with a result without a quorum, wherever that is shown. */
export function noQuorumTexts(
  census: Census,
  outcome: Outcome | null | undefined,
  voters: number,
  outcomes: Texts<typeof english>,
): string[] {
  if (finalCensus(census, outcome).quorate) return []
  return [
    hadLatecomers(census, outcome, voters)
      ? outcomes('noQuorumAtStart', { n: voters })
      : outcomes('noQuorum'),
  ]
}
