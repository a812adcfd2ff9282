// What the minutes say of officers' acts, by their weight. Approved minutes rest on these rules: see `../reader.ts`.

import { isDeepStrictEqual } from 'node:util'
import type { MinutesFacts } from '../../../minutes/facts.ts'
import type { Vote } from '../../minutes/votes.ts'
import type { Wording } from '../../minutes/wording.ts'
import type { Warning } from '../warning.ts'
import { irregularitiesAt } from './irregularities.ts'
import { isOnSameMatter, reaching } from './scope.ts'
import type { Touch } from './touch.ts'
import { touchesOf } from './touches.ts'
import { weigh } from './weigh.ts'
import { actSentences, doubtText, summary, warningTexts } from './words.ts'

export { couldReplacedVotesDecide } from './weigh.ts'

/** A note names so many members in each sentence, and counts the others. */
const namesInNote = 10

/** An officer who has made themselves a proxy is still named, as the one who acted. */
function withoutReasonOrHolder({ reason: _reason, holder, ...touch }: Touch): Touch {
  return holder !== undefined && holder === touch.by ? { ...touch, holder } : touch
}

/** The notes that stand at one decision, wherever it is printed. A vote without an outcome has none. */
export function warningsAt(facts: MinutesFacts, vote: Vote, wording: Wording): Warning[] {
  if (!vote.poll.decision?.outcome) return []
  const t = warningTexts(wording.t.language)
  // The annulment may be what the meeting was opened again for.
  if (vote.poll.annulled)
    return facts.circumstances?.reopened ? [{ lead: t('always.reopened'), detail: '' }] : []
  const always = irregularitiesAt(facts, vote.poll, wording)
  const found = weigh(facts, vote)
  if (!found) return always
  const sentences = wording.isForOutsiders
    ? actSentences(found.touches.map(withoutReasonOrHolder), facts, t, 0)
    : actSentences(found.touches, facts, t, namesInNote)
  const detail = sentences.join(' ')
  return [{ lead: doubtText(found.doubt, found.touches, t), detail }, ...always]
}

/** The notes that stand at each of several decisions for one reason, such as a restore. A document may print them once. */
export function warningsAtAll(facts: MinutesFacts, votes: readonly Vote[], wording: Wording): Warning[] {
  const [first = [], ...others] = votes
    .filter(({ poll }) => poll.decision?.outcome && !poll.annulled)
    .map(({ poll }) => irregularitiesAt(facts, poll, wording))
  if (others.length === 0) return []
  return first.filter((one) =>
    others.every((theirs) => theirs.some((other) => isDeepStrictEqual(one, other))),
  )
}

/** Those that came in time for a vote which was held, and concern it. */
function touchesOfAnyVote(facts: MinutesFacts): Touch[] {
  const touches = touchesOf(facts)
  if (touches.length === 0) return []
  const tests = facts.polls.filter(({ ending }) => ending !== 'aborted').map((poll) => reaching(facts, poll))
  return touches.filter((touch) => tests.some((reaches) => reaches(touch)))
}

/** The sentence at the end of the short minutes, if any vote was touched. */
export function closingRemarks(facts: MinutesFacts, wording: Wording): string[] {
  const touches = touchesOfAnyVote(facts)
  const t = warningTexts(wording.t.language)
  return touches.length === 0 ? [] : [`${summary(touches, t)} ${t('listed')}`]
}

/** For the full version: the touches that no other section of it lists, or not with who acted. */
export function touchLines(facts: MinutesFacts, wording: Wording): string[] {
  const touches = touchesOf(facts).filter(({ isOnlySealed }) => isOnlySealed)
  return actSentences(touches, facts, warningTexts(wording.t.language), Infinity)
}

/** No decision stands for these, so the public would not learn of them. An objection ends a vote in the ordinary course. */
export function countVoided(facts: MinutesFacts): number {
  const standing = facts.polls.filter(({ decision, annulled }) => decision?.outcome && !annulled)
  return facts.polls.filter((poll) => {
    const { decision, annulled, ending } = poll
    const isVoid =
      annulled !== undefined || (ending === 'aborted' && decision && decision.manner !== 'assent')
    return isVoid && !facts.long && !standing.some((other) => isOnSameMatter(facts, other, poll))
  }).length
}
