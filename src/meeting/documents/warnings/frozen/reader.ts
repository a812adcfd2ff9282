// Reads the minutes that were sealed without a list of acts.

import { editionOf } from '../../../minutes/edition.ts'
import type { MinutesFacts } from '../../../minutes/facts.ts'
import { isUncounted } from '../../../voting/declaration.ts'
import type { Vote } from '../../minutes/votes.ts'
import type { NoteWording, WarningReader } from '../warning.ts'
import { touchesOf } from './touches.ts'
import * as frozen from './warnings.ts'

/** A count has its own note if entries mattered, and proxies are routine. But without a count, one voter less can be one objection less. */
function hasClosingRemark(facts: MinutesFacts): boolean {
  const mayMatter =
    facts.polls.some(({ decision }) => isUncounted(decision?.outcome)) &&
    touchesOf(facts).some(({ kind }) =>
      ['given', 'taken', 'regrouped', 'removed', 'uninvited'].includes(kind),
    )
  return mayMatter || !editionOf(facts).omitsRoutineEntries
}

export function frozenReader(sealed: MinutesFacts, wording: NoteWording): WarningReader {
  const asSealed = (vote: Vote): Vote => ({
    ...vote,
    poll: sealed.polls.find(({ id }) => id === vote.poll.id) ?? vote.poll,
    item: sealed.items.find(({ id }) => id === vote.item?.id),
  })
  // Checking in is no touch, but checking in somebody absent takes their vote in advance.
  const replacedVotes = (vote: Vote): string[] =>
    wording.reader && frozen.couldReplacedVotesDecide(sealed, vote)
      ? [wording.t('advance.replaced', { count: vote.poll.advance?.replaced.length ?? 0 })]
      : []
  return {
    at: (vote) => ({
      sentences: replacedVotes(asSealed(vote)),
      warnings: frozen.warningsAt(sealed, asSealed(vote), wording),
    }),
    atAll: (votes) => ({
      sentences: [],
      warnings: frozen.warningsAtAll(sealed, votes.map(asSealed), wording),
    }),
    divisions: () => [],
    closingRemarks: () => (hasClosingRemark(sealed) ? frozen.closingRemarks(sealed, wording) : []),
    otherActs: () => frozen.touchLines(sealed, wording),
    doneBy: () => [],
  }
}
