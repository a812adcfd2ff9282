// Tells the reader what members could not know from the agenda at the opening.

import { editionOf } from '../../minutes/edition.ts'
import type { ItemMark, MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import type { Reader } from '../decision/texts.ts'
import { type Block, lines, written } from './block.ts'
import { isPutIn } from './joint.ts'
import { markAsReleased } from './released-marks.ts'
import { type Vote, votesOf } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

type Marked = Pick<MinutesFacts, 'edition' | 'items' | 'standings' | 'unannouncedItems' | 'restated'>

export function markOn(facts: Marked, item: MinutesItem, votes: readonly Vote[]): ItemMark | null {
  if (editionOf(facts).hasSealedStandings)
    return facts.unannouncedItems?.find((mark) => mark.item === item.id) ?? null
  const sealed = facts.restated?.sealed
  if (sealed) return markOn(sealed, sealed.items.find(({ id }) => id === item.id) ?? item, votesOf(sealed))
  return markAsReleased(facts.items, item, votes)
}

/** The heading "Any other business" tells members enough, as long as no edit has replaced it. */
const isToldByHeading = ({ restated }: Marked, heading: MinutesItem | undefined, reader: Reader): boolean =>
  reader === 'member' && !restated?.changes.some(({ field, id }) => field === 'title' && id === heading?.id)

/** The mark outside the full version, where ordinary additions have none. */
export function plainMarkOn(
  facts: Marked,
  item: MinutesItem,
  votes: readonly Vote[],
  reader: Reader,
): ItemMark | null {
  const mark = markOn(facts, item, votes)
  if (mark?.how !== 'added') return mark
  if (mark.within === 'election') return null
  const heading = ancestorsOf(facts.items, item).find(({ label }) => label === mark.under)
  return mark.within === 'otherBusiness' && isToldByHeading(facts, heading, reader) ? null : mark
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

/** Of the votes on an item that is no motion, only those under "Any other business" are sealed as unannounced. */
const isOtherBusiness = ({ isUnannounced, poll, item }: Vote): boolean =>
  isUnannounced && poll.item !== null && item?.kind !== 'motion'

/** The marks of a vote and of its items, for the list of decisions. The full version has no `reader`. */
export function announcementMarks(
  facts: Marked,
  vote: Vote,
  votes: readonly Vote[],
  t: MinutesTexts,
  reader?: Reader,
): string[] {
  function marksOf(item: MinutesItem): string[] {
    const mark = reader ? plainMarkOn(facts, item, votes, reader) : markOn(facts, item, votes)
    if (!mark || announcement(facts, item, votes, t).length === 0) return []
    if (!reader || mark.how !== 'added') return [t('late.words')]
    if (mark.under === undefined && editionOf(facts).hasPlainWords) return [t('late.item')]
    return [mark.within === 'item' ? t('late.under', { label: mark.under ?? '' }) : t('late.words')]
  }
  if (vote.poll.decision?.purpose === 'side') return []
  const needsNoMark =
    reader &&
    isOtherBusiness(vote) &&
    editionOf(facts).omitsMarkOnOtherBusiness &&
    isToldByHeading(facts, vote.item, reader)
  if ((vote.isUnannounced && !needsNoMark) || vote.item?.label === '') return [t('late.words')]
  if (vote.poll.decision?.items)
    return facts.items
      .filter((item) => isPutIn(vote, item))
      .flatMap((item) =>
        marksOf(item).map((text) => t('labelled', { label: t('item', { label: item.label }), text })),
      )
  return vote.poll.item !== null && vote.item ? marksOf(vote.item) : []
}
