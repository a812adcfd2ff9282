import { isShortFor } from '../../../edge/text/shortened.ts'
import { foldText } from '../../../hub/text.ts'
import { isLate } from '../../minutes/announced-words.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { relationOf } from '../../parts/agenda/standing/relations.ts'
import { descendantsOf, isAmendment } from '../../parts/agenda/tree.ts'
import { plainMarkOn } from '../minutes/announced.ts'
import type { Heading } from '../minutes/block.ts'
import { decidedWords, isAdopted, isStep } from '../minutes/decisions.ts'
import { printedItems } from '../minutes/entries.ts'
import { decidedTitle, hasVoidTitle } from '../minutes/titles.ts'
import { subjectOf } from '../minutes/votes.ts'
import type { ShortWording } from './texts.ts'

/** What a heading says of an item that came onto the agenda in the meeting; empty if nothing. */
export function lateAside(item: MinutesItem, { facts, reader, short }: ShortWording): string {
  const mark = plainMarkOn(facts, item, reader)
  if (mark?.how !== 'added' || isAmendment(item)) return ''
  return mark.within === 'item' ? short('addedUnder', { label: mark.under ?? '' }) : short('late')
}

function divisionAside(item: MinutesItem, { facts: { items, acts = [] }, short }: ShortWording): string {
  const divided = items.find(({ id }) => id === item.parent && acts.some(({ motion }) => motion === id))
  return divided && relationOf(items, item) === 'clause' ? short('dividedFrom', { label: divided.label }) : ''
}

/** A decision that was typed under an item has its words as its title. They are printed once, beside the outcome. */
export function isTitledByWords(item: MinutesItem, { votes }: ShortWording): boolean {
  const isAddedMotion = item.kind === 'motion' && item.parent && item.label !== '' && isLate(item)
  if (!isAddedMotion) return false
  return votes
    .filter((vote) => vote.item === item && vote.isOnWhole && vote.poll.decision?.kind === 'motion')
    .some((vote) => isShortFor(item.title, foldText(decidedWords(vote, subjectOf(vote)))))
}

/** Such a decision stands beside the others of the item above it, unless it has amendments or sub-items itself. */
export const hasNoHeading = (item: MinutesItem, wording: ShortWording): boolean =>
  isTitledByWords(item, wording) &&
  printedItems(wording.facts).every(({ parent, isTask }) => parent !== item.id || isTask)

/** Words that were not resolved must not head what was. They are quoted under a plain heading. */
export function isTitleQuoted(item: MinutesItem, { facts, votes }: ShortWording): boolean {
  if (!hasVoidTitle(facts, item, votes)) return false
  const family = [item, ...descendantsOf(facts.items, item.id)]
  const adopted = votes.filter(
    (vote) => isAdopted(vote) && !isStep(vote) && family.some((one) => one === vote.item),
  )
  return adopted.length > 0 && !adopted.some((vote) => vote.item === item && vote.isOnWhole)
}

/** A long motion without a topic has its beginning as its title, and all its words follow. */
const isCutWording = ({ kind, title, text }: MinutesItem): boolean =>
  kind === 'motion' && title.endsWith('…') && isShortFor(title, foldText(text))

function titleOf(item: MinutesItem, wording: ShortWording): string {
  const { facts, votes, t, short } = wording
  const { label, title } = item
  if (facts.long && facts.items.length === 1) return title
  if (label === '') return t('labelled', { label: t('proposal'), text: title })
  const isPlain = isTitleQuoted(item, wording) || isCutWording(item)
  return `${label} ${isPlain ? short('motion') : decidedTitle(facts, item, votes, t)}`
}

/** How an item came about; empty if it was announced. */
export const asideOf = (item: MinutesItem, wording: ShortWording): string =>
  `${divisionAside(item, wording)} ${lateAside(item, wording)}`.trim()

export function headingOf(item: MinutesItem, wording: ShortWording): Heading {
  const aside = asideOf(item, wording)
  return {
    type: wording.facts.items.some(({ id }) => id === item.parent) ? 'part' : 'item',
    number: '',
    title: titleOf(item, wording),
    ...(aside !== '' && { aside }),
  }
}
