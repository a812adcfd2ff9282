// Finds what was not announced from the items' own acts, where the agenda at the opening is not on record.

import { hasSentences } from '../../parts/agenda/standing/sentences.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import { isSameQuestion } from '../../voting/asked.ts'
import { proposedText } from '../../voting/words.ts'
import { isDecided } from '../acts/of-polls.ts'
import { announcedWords, formerWords, isLate } from '../announced-words.ts'
import type { ItemMark, MinutesFacts, MinutesItem, MinutesPoll } from '../facts.ts'
import { pollsOnWhole } from '../standings.ts'

function markOn(
  { items, polls }: MinutesFacts,
  item: MinutesItem,
  onWhole: ReadonlySet<MinutesPoll>,
): ItemMark | null {
  if (item.label === '' && polls.some((poll) => poll.item === item.id)) return { how: 'unnumbered' }
  if (!isLate(item)) {
    const former = formerWords(item)
    return former.title || former.text ? { how: 'reworded', ...former } : null
  }
  const above = ancestorsOf(items, item)
  const own = polls.filter((poll) => poll.item === item.id && poll.decision)
  const decides =
    item.kind === 'motion' ||
    item.kind === 'election' ||
    own.length > 0 ||
    polls.some(({ decision }) => decision?.items?.includes(item.id))
  if (above.length > 0 && !decides) return null
  const announced = above.find((one) => !isLate(one))
  if (!announced) return { how: 'added' }
  // Without a text, it is the question that is decided.
  const putsOwnWords = (poll: MinutesPoll): boolean =>
    onWhole.has(poll) && (proposedText(item) !== undefined || isSameQuestion(item.title, poll.question, null))
  const isClause =
    announced.kind === 'motion' &&
    hasSentences(announcedWords(announced).text, proposedText(item) ?? item.title) &&
    own.filter(isDecided).every(putsOwnWords)
  return isClause ? null : { how: 'added', under: announced.label }
}

export function findItemMarks(facts: MinutesFacts): (ItemMark & { item: number })[] {
  const onWhole = pollsOnWhole(facts)
  return facts.items.flatMap((item) => {
    const mark = markOn(facts, item, onWhole)
    return mark ? [{ ...mark, item: item.id }] : []
  })
}
