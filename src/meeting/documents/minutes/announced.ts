// Tells the reader what members could not know from the agenda at the opening.

import type { ItemMark, MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import type { Reader } from '../decision/texts.ts'
import { type Block, lines, written } from './block.ts'
import { isPutIn } from './joint.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

type Marked = Pick<MinutesFacts, 'items' | 'unannouncedItems' | 'restated'>

export const markOn = ({ unannouncedItems }: Marked, { id }: MinutesItem): ItemMark | null =>
  unannouncedItems?.find(({ item }) => item === id) ?? null

/** The heading "Any other business" tells members enough, as long as no edit has replaced it. */
const isToldByHeading = ({ restated }: Marked, heading: MinutesItem | undefined, reader: Reader): boolean =>
  reader === 'member' && !restated?.changes.some(({ field, id }) => field === 'title' && id === heading?.id)

/** The mark outside the full version, where ordinary additions have none. */
export function plainMarkOn(facts: Marked, item: MinutesItem, reader: Reader): ItemMark | null {
  const mark = markOn(facts, item)
  if (mark?.how !== 'added') return mark
  if (mark.within === 'election') return null
  const heading = ancestorsOf(facts.items, item).find(({ label }) => label === mark.under)
  return mark.within === 'otherBusiness' && isToldByHeading(facts, heading, reader) ? null : mark
}

export function announcement(facts: Marked, item: MinutesItem, t: MinutesTexts): Block[] {
  const mark = markOn(facts, item)
  if (!mark) return []
  if (mark.how === 'unnumbered') return lines([t('late.words')])
  if (mark.how === 'added')
    return lines([mark.under === undefined ? t('late.item') : t('late.subItem', { label: mark.under })])
  return [...written(t('late.title'), mark.title), ...written(t('late.text'), mark.text)]
}

/** Of the votes on an item that is no motion, only those under "Any other business" are sealed as unannounced. */
const isOtherBusiness = ({ isUnannounced, poll, item }: Vote): boolean =>
  isUnannounced && poll.item !== null && item?.kind !== 'motion'

/** The marks of a vote and of its items, for the list of decisions. The full version has no `reader`. */
export function announcementMarks(facts: Marked, vote: Vote, t: MinutesTexts, reader?: Reader): string[] {
  function marksOf(item: MinutesItem): string[] {
    const mark = reader ? plainMarkOn(facts, item, reader) : markOn(facts, item)
    if (!mark || announcement(facts, item, t).length === 0) return []
    if (!reader || mark.how !== 'added') return [t('late.words')]
    if (mark.under === undefined) return [t('late.item')]
    return [mark.within === 'item' ? t('late.under', { label: mark.under ?? '' }) : t('late.words')]
  }
  if (vote.poll.decision?.purpose === 'side' && !vote.isUnannounced) return []
  const needsNoMark = reader && isOtherBusiness(vote) && isToldByHeading(facts, vote.item, reader)
  if ((vote.isUnannounced && !needsNoMark) || vote.item?.label === '') return [t('late.words')]
  if (vote.poll.decision?.items)
    return facts.items
      .filter((item) => isPutIn(vote, item))
      .flatMap((item) =>
        marksOf(item).map((text) => t('labelled', { label: t('item', { label: item.label }), text })),
      )
  return vote.poll.item !== null && vote.item ? marksOf(vote.item) : []
}
