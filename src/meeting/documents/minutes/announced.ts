// Tells the reader what members could not know from the agenda at the opening.

import { editionOf } from '../../minutes/edition.ts'
import type { ItemMark, MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { type Block, lines, written } from './block.ts'
import { isPutIn } from './joint.ts'
import { markAsReleased } from './released-marks.ts'
import { type Vote, votesOf } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

type Marked = Pick<MinutesFacts, 'items' | 'standings' | 'unannouncedItems' | 'restated'>

export function markOn(facts: Marked, item: MinutesItem, votes: readonly Vote[]): ItemMark | null {
  if (editionOf(facts).hasSealedStandings)
    return facts.unannouncedItems?.find((mark) => mark.item === item.id) ?? null
  const sealed = facts.restated?.sealed
  if (sealed) return markOn(sealed, sealed.items.find(({ id }) => id === item.id) ?? item, votesOf(sealed))
  return markAsReleased(facts.items, item, votes)
}

export function announcement(
  facts: Marked,
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Block[] {
  const mark = markOn(facts, item, votes)
  if (!mark) return []
  if (mark.how === 'unnumbered') return lines([t('late.words')])
  if (mark.how === 'added')
    return lines([mark.under === undefined ? t('late.item') : t('late.subItem', { label: mark.under })])
  return [...written(t('late.title'), mark.title), ...written(t('late.text'), mark.text)]
}

/** The marks of a vote and of its items, for the list of decisions. */
export function announcementMarks(
  facts: Marked,
  vote: Vote,
  votes: readonly Vote[],
  t: MinutesTexts,
): string[] {
  const text = t('late.words')
  const isMarked = (item: MinutesItem): boolean => announcement(facts, item, votes, t).length > 0
  if (vote.poll.decision?.purpose === 'side') return []
  if (vote.isUnannounced || vote.item?.label === '') return [text]
  if (vote.poll.decision?.items)
    return facts.items
      .filter((item) => isPutIn(vote, item) && isMarked(item))
      .map(({ label }) => t('labelled', { label: t('item', { label }), text }))
  return vote.poll.item !== null && vote.item && isMarked(vote.item) ? [text] : []
}
