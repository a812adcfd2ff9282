// Tells the reader what members could not know from the agenda at the opening.

import type { MinutesItem } from '../../minutes/facts.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import { proposedText } from '../../voting/words.ts'
import { announcedWords, isClauseOf, isLate } from '../../minutes/announced-words.ts'
import { type Block, lines, written } from './block.ts'
import { isPutIn } from './joint.ts'
import { subjectOf, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** A late sub-item needs no notice if it decides nothing, as a task or a report, or only a clause of an announced motion. */
export function lateTexts(
  items: readonly MinutesItem[],
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): string[] {
  const above = ancestorsOf(items, item)
  const own = votes.filter(({ poll }) => poll.item === item.id && poll.decision)
  const decides =
    item.kind === 'motion' ||
    item.kind === 'election' ||
    own.length > 0 ||
    votes.some((vote) => isPutIn(vote, item))
  if (above.length > 0 && !decides) return []
  const announced = above.find((one) => !isLate(one))
  if (!announced) return [t('late.item')]
  // Without a text, it is the question that is decided.
  const putsOwnWords = (vote: Vote): boolean =>
    vote.isOnWhole && (proposedText(item) !== undefined || subjectOf(vote) === item.title)
  const isClause =
    announced.kind === 'motion' &&
    isClauseOf(announced, proposedText(item) ?? item.title) &&
    own.every((vote) => putsOwnWords(vote) || vote.poll.annulled || !vote.poll.decision?.outcome)
  return isClause ? [] : [t('late.subItem', { label: announced.label })]
}

export function announcement(
  items: readonly MinutesItem[],
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Block[] {
  // One under a withdrawn or proposed item has no number, and can be put all the same.
  if (item.label === '' && votes.some(({ poll }) => poll.item === item.id)) return lines([t('late.words')])
  if (isLate(item)) return lines(lateTexts(items, item, votes, t))
  const { title, text } = announcedWords(item)
  return [
    ...([item.title, item.movedTitle, item.moved].includes(title) ? [] : written(t('late.title'), title)),
    ...([item.text, item.moved].includes(text) ? [] : written(t('late.text'), text)),
  ]
}

/** The marks of a vote and of its items, for the list of decisions. */
export function announcementMarks(
  items: readonly MinutesItem[],
  vote: Vote,
  votes: readonly Vote[],
  t: MinutesTexts,
): string[] {
  const text = t('late.words')
  const isMarked = (item: MinutesItem): boolean => announcement(items, item, votes, t).length > 0
  if (vote.isUnannounced || vote.item?.label === '') return [text]
  if (vote.poll.decision?.items)
    return items
      .filter((item) => isPutIn(vote, item) && isMarked(item))
      .map(({ label }) => t('labelled', { label: t('item', { label }), text }))
  return vote.poll.item !== null && vote.item && isMarked(vote.item) ? [text] : []
}
