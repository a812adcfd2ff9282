// The only way to the warnings of minutes. A print derives them anew, so a changed rule would change what was approved.
// `frozen/` therefore keeps the rules of 0.5.0. Other rules need another reader, for the minutes that are sealed from then on.

import type { MinutesFacts } from '../../minutes/facts.ts'
import type { PrintedFacts } from '../../minutes/versions.ts'
import { isUncounted } from '../../voting/declaration.ts'
import type { Vote } from '../minutes/votes.ts'
import type { Wording } from '../minutes/wording.ts'
import * as frozen from './frozen/warnings.ts'
import { touchesOf } from './frozen/touches.ts'
import type { Warning } from './warning.ts'
import { withoutMendedEntries } from '../../minutes/mended-entries.ts'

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

/** A count has its own note if entries mattered, and proxies are routine. But without a count, one voter less can be one objection less. */
function closingRemarks(facts: MinutesFacts, wording: Wording): string[] {
  const mayMatter =
    facts.polls.some(({ decision }) => isUncounted(decision?.outcome)) &&
    touchesOf(facts).some(({ kind }) =>
      ['given', 'taken', 'regrouped', 'removed', 'uninvited'].includes(kind),
    )
  return mayMatter || !facts.edition ? frozen.closingRemarks(facts, wording) : []
}

/** Reads the facts as they were sealed, so that no edit of a title or of the attendance removes a warning. */
function sealedReader(sealed: MinutesFacts): WarningReader {
  const asSealed = (vote: Vote): Vote => ({
    ...vote,
    poll: sealed.polls.find(({ id }) => id === vote.poll.id) ?? vote.poll,
    item: sealed.items.find(({ id }) => id === vote.item?.id),
  })
  return {
    warningsAt: (_, vote, wording) => frozen.warningsAt(sealed, asSealed(vote), wording),
    warningsAtAll: (_, some, wording) => frozen.warningsAtAll(sealed, some.map(asSealed), wording),
    closingRemarks: (_, wording) => closingRemarks(sealed, wording),
    touchLines: (_, wording) => frozen.touchLines(sealed, wording),
    couldReplacedVotesDecide: (_, vote) => frozen.couldReplacedVotesDecide(sealed, asSealed(vote)),
    countVoided: () => frozen.countVoided(sealed),
  }
}

export function warningReader(facts: PrintedFacts): WarningReader {
  const { wasApprovedInFull, restated, mendedEntries } = facts
  if (wasApprovedInFull) return silent
  return (restated ?? mendedEntries)
    ? sealedReader(withoutMendedEntries(restated?.sealed ?? facts))
    : { ...frozen, closingRemarks }
}
