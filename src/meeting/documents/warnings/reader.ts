// The only way to the warnings of minutes. A print derives them anew, so a changed rule would change what was approved.
// `frozen/` therefore keeps the rules of 0.5.0. Other rules need another reader, for the minutes that are sealed from then on.

import type { MinutesFacts } from '../../minutes/facts.ts'
import type { PrintedFacts } from '../../minutes/versions.ts'
import type { Vote } from '../minutes/votes.ts'
import type { Wording } from '../minutes/wording.ts'
import * as frozen from './frozen/warnings.ts'
import type { Warning } from './warning.ts'

type WarningReader = Readonly<{
  warningsAt: (facts: MinutesFacts, vote: Vote, wording: Wording) => Warning[]
  warningsAtAll: (facts: MinutesFacts, votes: readonly Vote[], wording: Wording) => Warning[]
  closingRemarks: (facts: MinutesFacts, wording: Wording) => string[]
  touchLines: (facts: MinutesFacts, wording: Wording) => string[]
  couldReplacedVotesDecide: (facts: MinutesFacts, vote: Vote) => boolean
  countVoided: (facts: MinutesFacts) => number
}>

/** Whoever approved minutes before 0.5.0 saw no warnings. */
const silent: WarningReader = {
  warningsAt: () => [],
  warningsAtAll: () => [],
  closingRemarks: () => [],
  touchLines: () => [],
  couldReplacedVotesDecide: () => false,
  countVoided: () => 0,
}

export const warningReader = (facts: PrintedFacts): WarningReader =>
  facts.wasApprovedInFull ? silent : frozen
