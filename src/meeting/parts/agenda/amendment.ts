import type { Rejection } from '../../../hub/rejection.ts'
import { foldText } from '../../model/fields.ts'
import { isOn, itemOf, noItem, noMotion, underVote, wasVotedOn } from './items.ts'
import {
  carriedAmendments,
  clausesLeft,
  hasFailed,
  passageIn,
  titleOf,
  wordingLeft,
  wordingOf,
} from './standing/wording.ts'
import type { Agenda, Amending, Item } from './types.ts'
import { refuse } from '../../model/rejections.ts'
import { wordsOf } from './standing/edits.ts'
import { type NumberedAmendment, placeSign, placesOf } from './standing/passages.ts'
import { amendedMotion } from './tree.ts'
import { isMadeFrom, maxTitle } from './standing/titles.ts'
import { changeOf, namingPlaces, quoted } from './standing/change.ts'

const isOutdated = refuse('motionChanged')
const changesNothing = refuse('amendsNothing')

/** Of the motion's title, so that all of it stays within the limit of a title. */
const maxNamed = 80

/** Whether a text goes back to what a clause said before it was amended. The clause's words would replace that passage again. */
function undoesClause(agenda: Agenda, motion: Item, text: string): boolean {
  return clausesLeft(agenda, motion)
    .filter((clause) => carriedAmendments(agenda, clause).length > 0 && !hasFailed(clause))
    .some((clause) => (passageIn(agenda, clause, text) ?? wordingLeft(clause)) !== wordingLeft(clause))
}

/** The fields of the amendment that would give a motion this text. `asked` is the item being voted on. */
export function amendmentOf(
  agenda: Agenda,
  { item, text, original, title, background }: Amending,
  asked: number | null,
): Pick<Item, 'kind' | 'parent' | 'title' | 'text' | 'original' | 'background'> | Rejection {
  const motion = itemOf(agenda, item)
  if (!motion || !isOn(motion)) return noItem
  if (motion.kind !== 'motion') return noMotion
  if (motion.voted) return wasVotedOn
  if (asked === item) return underVote
  if (original !== undefined && original !== motion.text && original !== wordingOf(motion)) return isOutdated
  if (undoesClause(agenda, motion, text)) return refuse('clauseAmended')
  const edited = original ?? motion.text
  const usual = usualTitle(motion, edited, text)
  if (usual === null) return changesNothing
  return {
    ...{ kind: 'amendment', parent: item, title: title ?? usual, text, original: edited },
    ...(background && { background }),
  }
}

/** Null if the amendment changes nothing. */
export function usualTitle(motion: Item, original: string, text: string): string | null {
  const change = changeOf(original, text)
  if (change === null) return null
  // A title that is the motion's wording would stand beside the amendment's outcome.
  const isTitleEdited = isMadeFrom(motion.title, original) || titleOf(motion) !== motion.title
  return foldText(isTitleEdited ? change : `${quoted(wordsOf(motion.title), maxNamed)}: ${change}`)
}

/** An item's name in no language, as in "Programme: ¶ 10, ¶ 12 · Dan Eng". */
export function plainName(
  item: NumberedAmendment & Pick<Item, 'kind' | 'title' | 'mover'>,
  motionTitle = '',
): string {
  const places = namingPlaces(item)
  if (!places) return item.title
  const subject = [quoted(wordsOf(motionTitle), maxNamed), places.map(placeSign).join(', ')]
    .filter(Boolean)
    .join(': ')
  return quoted([[subject, item.mover].filter(Boolean).join(' · ')], maxTitle)
}

/** Sorts by the first paragraph that an amendment changes: 8, after 8, 8a, 9. It is empty in a short motion. */
function positionOf(amendment: NumberedAmendment): string {
  const [place] = placesOf(amendment)
  if (!place) return ''
  const isAddition = place.kind === 'after' || place.kind === 'first'
  const number = (isAddition ? place.to : place.from).replace(/^\d+/, (digits) => digits.padStart(5, '0'))
  return isAddition ? `${number}+` : number
}

/** A long motion's amendments stand in the order of its text, which also puts those to one paragraph together. */
export function amendmentAfter(
  agenda: Agenda,
  { parent, text, original = '' }: Pick<Item, 'parent' | 'text' | 'original'>,
): number | null {
  const motion = itemOf(agenda, parent)
  const position = positionOf({ text, original, numbers: motion?.numbers })
  if (position === '') return null
  const isLater = (one: Item): boolean =>
    amendedMotion(one) === parent && !one.voted && positionOf(one) > position
  return agenda.find(isLater)?.id ?? null
}
