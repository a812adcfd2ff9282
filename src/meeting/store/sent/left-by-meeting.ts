// The agenda as it would be if only the meeting had changed it since the opening: by amendments, and by its clauses.

import { foldText } from '../../../hub/text.ts'
import { editsByLine } from '../../parts/agenda/standing/packed.ts'
import { withEdits } from '../../parts/agenda/standing/unpacked.ts'
import { relationOf } from '../../parts/agenda/standing/relations.ts'
import { hasSentences } from '../../parts/agenda/standing/sentences.ts'
import { carriedAmendments, wordingOf } from '../../parts/agenda/standing/wording.ts'
import { workIn } from '../../parts/agenda/standing/work-in.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import type { Agenda, Item } from '../../parts/agenda/types.ts'

/** Earlier releases kept no `parent` and no `relation`. */
export type OpenedItem = Pick<Item, 'id' | 'kind' | 'title' | 'text' | 'draft' | 'candidates' | 'relation'> &
  Partial<Pick<Item, 'parent'>>

/** `isWorkedIn`: only the chair could work its amendments in, or word it against a changed text, so nobody can tell what its words should be. */
export type LeftItem = Item & { isWorkedIn?: boolean }

/** A vote on a clause resolves nothing by itself, so that may be on less than a sentence. */
const isPartOf = (texts: readonly string[], words: string, isPutAsClause: boolean): boolean =>
  texts.some((text) => hasSentences(text, words) || (isPutAsClause && text.includes(words)))

const wordsAsEntered = ({ original, text, title }: Item): string => (original ?? text) || title

/**
 * Earlier releases put several amendments to one paragraph as they were moved. This is the text that those left, and is
 * only to compare with. Null if they have changed the same words.
 */
function withEachAsMoved(announced: string, amendments: readonly Item[]): string | null {
  if (amendments.some(({ original }) => original !== announced)) return null
  const edits = amendments
    .flatMap(({ text }) => editsByLine(announced, text))
    .sort((one, other) => one.from - other.from)
  return edits.every(({ from }, n) => from > (edits[n - 1]?.to ?? -1)) ? withEdits(announced, edits) : null
}

/** Null if one of its amendments is no whole text, or two have changed the same words. */
function amendedText(agenda: Agenda, announced: string, is: Item): string | null {
  const inOrder = carriedAmendments(agenda, is).toSorted(
    (one, other) => (one.decidedBy ?? 0) - (other.decidedBy ?? 0),
  )
  // An amendment does not excuse what was rewritten before it.
  if (inOrder.length === 0 || foldText(wordsAsEntered(is)) !== foldText(announced)) return announced
  const { text, toWord } = workIn({ title: is.title, text: announced }, inOrder)
  return toWord.length === 0 ? text : withEachAsMoved(announced, inOrder)
}

function leftOf(agenda: Agenda, was: OpenedItem, is: Item): LeftItem {
  const { title, parent = is.parent, relation } = was
  const placed = { ...is, title, parent, ...(relation && { relation }) }
  if (is.asMoved && foldText(is.asMoved.text) === foldText(was.text)) return { ...placed, isWorkedIn: true }
  if (was.text === '' && carriedAmendments(agenda, is).length === 0) return placed
  const text = amendedText(agenda, was.text || wordsAsEntered(is), is)
  if (text === null) return { ...placed, isWorkedIn: true }
  const outcome = is.outcome && { verdict: is.outcome.verdict, names: [] }
  return { ...placed, text, original: was.text || (is.original ?? is.text), ...(outcome && { outcome }) }
}

/** The nearest item above a late one that is not late itself, if that is a motion. */
export function openedMotionAbove(
  opened: readonly OpenedItem[],
  agenda: Agenda,
  late: Item,
): OpenedItem | undefined {
  const [above] = ancestorsOf(agenda, late).flatMap(({ id }) => opened.filter((one) => one.id === id))
  return late.kind === 'motion' && above?.kind === 'motion' ? above : undefined
}

/** Of the items that came later, it has only those that were made from a part of their motion, or by dividing it as it was left. */
export function leftByMeeting(opened: readonly OpenedItem[], agenda: Agenda): LeftItem[] {
  return agenda.flatMap((is) => {
    const was = opened.find(({ id }) => id === is.id)
    if (was) return leftOf(agenda, was, is)
    const motion = openedMotionAbove(opened, agenda, is)
    const present = agenda.find(({ id }) => id === motion?.id)
    if (!motion || !present) return []
    const left = leftOf(agenda, motion, present)
    const texts = motion.text === '' ? [] : [motion.text, left.text]
    const isDivided =
      present.separately &&
      is.parent === present.id &&
      relationOf(agenda, is) === 'clause' &&
      wordingOf(left) === wordingOf(present)
    const isPutAsClause = is.counts?.some(({ purpose }) => purpose === 'clause') ?? false
    const text = wordsAsEntered(is)
    return isDivided || isPartOf(texts, text, isPutAsClause) ? leftOf(agenda, { ...is, text }, is) : []
  })
}
