import { isShortFor } from '../../../edge/text/shortened.ts'
import { foldText } from '../../../hub/text.ts'
import { isLate } from '../../minutes/announced-words.ts'
import { editionOf } from '../../minutes/edition.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { relationOf } from '../../parts/agenda/standing/relations.ts'
import { isAmendment } from '../../parts/agenda/tree.ts'
import { plainMarkOn } from '../minutes/announced.ts'
import type { Heading } from '../minutes/block.ts'
import { decidedWords } from '../minutes/decisions.ts'
import { subjectOf } from '../minutes/votes.ts'
import type { ShortWording } from './texts.ts'

/** What a heading says of an item that came onto the agenda in the meeting; empty if nothing. */
export function lateAside(item: MinutesItem, { facts, votes, reader, short }: ShortWording): string {
  const mark = plainMarkOn(facts, item, votes, reader)
  if (mark?.how !== 'added' || isAmendment(item)) return ''
  return mark.within === 'item' ? short('addedUnder', { label: mark.under ?? '' }) : short('late')
}

function divisionAside(item: MinutesItem, { facts: { items, acts = [] }, short }: ShortWording): string {
  const divided = items.find(({ id }) => id === item.parent && acts.some(({ motion }) => motion === id))
  return divided && relationOf(items, item) === 'clause' ? short('dividedFrom', { label: divided.label }) : ''
}

/** A decision that was typed under an item has its words as its title. They are printed once, beside the outcome. */
export function isTitledByWords(item: MinutesItem, { facts, votes }: ShortWording): boolean {
  const isAddedMotion = item.kind === 'motion' && item.parent && item.label !== '' && isLate(item)
  if (!isAddedMotion || !editionOf(facts).quotesAllDecisions) return false
  return votes
    .filter((vote) => vote.item === item && vote.isOnWhole && vote.poll.decision?.kind === 'motion')
    .some((vote) => isShortFor(item.title, foldText(decidedWords(vote, subjectOf(vote)))))
}

function titleOf(item: MinutesItem, wording: ShortWording): string {
  const { facts, t } = wording
  const { label, title } = item
  if (facts.long && facts.items.length === 1) return title
  if (label === '') return t('labelled', { label: t('proposal'), text: title })
  return isTitledByWords(item, wording) ? label : `${label} ${title}`
}

export function headingOf(item: MinutesItem, wording: ShortWording): Heading {
  const aside = `${divisionAside(item, wording)} ${lateAside(item, wording)}`.trim()
  return {
    type: wording.facts.items.some(({ id }) => id === item.parent) ? 'part' : 'item',
    number: '',
    title: titleOf(item, wording),
    ...(aside !== '' && { aside }),
  }
}
