// Tells whether two questions are about the same thing.

import { isSameQuestion } from '../../voting/asked.ts'
import { itemOf } from '../agenda/items.ts'
import { allClausesOf, motionsAbove } from '../agenda/standing/relations.ts'
import { descendantsOf, isAmendment } from '../agenda/tree.ts'
import type { Agenda, Item } from '../agenda/types.ts'
import type { EndedQuestion, QuestionSubject } from './types.ts'

type GivenSubject = Pick<QuestionSubject, 'question' | 'answers' | 'kind'> & Partial<QuestionSubject>

export const subjectIn = (given: GivenSubject): QuestionSubject => ({
  purpose: given.purpose ?? null,
  item: given.item ?? null,
  items: given.items ?? null,
  question: given.question,
  answers: given.answers,
  kind: given.kind,
  repeats: given.repeats ?? null,
  text: given.text ?? null,
  wordings: given.wordings ?? null,
  bloc: given.bloc ?? null,
  manner: given.manner ?? null,
  declared: given.declared ?? null,
})

export const isByCount = ({ manner }: QuestionSubject): boolean =>
  manner !== 'assent' && manner !== 'declared'

const plainWords = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[\s.?!]+/g, ' ')
    .trim()

const wordsPut = ({ text, wordings }: QuestionSubject): string[] =>
  (wordings ?? [text ?? '']).map(plainWords).filter(Boolean)

const candidatesIn = ({ kind, answers, bloc }: QuestionSubject): readonly string[] =>
  bloc ?? (kind === 'election' ? answers : [])

export const idsDecided = ({ item, items }: QuestionSubject): (number | null)[] =>
  items?.toSorted((a, b) => a - b) ?? [item]

/** An election on no item is held to the item that its question names. */
function itemsDecided(agenda: Agenda, subject: QuestionSubject): Item[] {
  const { purpose, item, question } = subject
  if (purpose === 'side') return []
  if (item !== null) return idsDecided(subject).flatMap((id) => itemOf(agenda, id) ?? [])
  return agenda.filter(
    ({ title, draft }) => isSameQuestion(title, question, null) || draft?.['question'] === question,
  )
}

/**
 * Its items, their clauses, and the motions that they are clauses of. An amendment is decided apart. An election can fill
 * any seat under its item.
 */
export function itemsTouched(agenda: Agenda, subject: QuestionSubject): Item[] {
  const below = (item: Item): Item[] =>
    subject.purpose ? allClausesOf(agenda, item) : descendantsOf(agenda, item.id)
  return itemsDecided(agenda, subject).flatMap((item) =>
    isAmendment(item) ? [item] : [item, ...below(item), ...motionsAbove(agenda, item)],
  )
}

/** An election has no purpose, and a stored question may lack one. Their names and their words tell what they ask. */
function asksAlike(earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (later.repeats === earlier.poll) return true
  if (earlier.items ?? later.items) return idsDecided(earlier).some((id) => idsDecided(later).includes(id))
  const isSameAsked = plainWords(earlier.question) === plainWords(later.question)
  // A question on no item can come up again under a later item.
  if (earlier.item === null || later.item === null) return isSameAsked && earlier.openTo !== null
  if (earlier.item !== later.item) return false
  const elected = candidatesIn(earlier).filter(
    (_, index) => earlier.declared?.winners?.includes(index) ?? true,
  )
  // Further seats may be filled on the same item.
  if (elected.length > 0) return elected.some((name) => candidatesIn(later).includes(name))
  const [before, now] = [wordsPut(earlier), wordsPut(later)]
  return before.length === 0 || now.length === 0 ? isSameAsked : before.some((words) => now.includes(words))
}

/** Whether `later` asks again what `earlier` has decided, so that both cannot stand. */
export function asksAgain(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (!earlier.purpose || !later.purpose) return asksAlike(earlier, later)
  const items = itemsDecided(agenda, later)
  if (items.length === 0) return later.repeats === earlier.poll
  return itemsDecided(agenda, earlier).some((item) => items.includes(item))
}

/** Words that were counted cannot be declared under another item. Those of an amendment become their motion's. */
function hasSameWords(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (itemsDecided(agenda, earlier).some(isAmendment)) return false
  const wordsOf = (subject: QuestionSubject): string[] => {
    const words = wordsPut(subject)
    return words.length === 0 &&
      [earlier, later].some(({ purpose, item }) => purpose === 'side' || item === null)
      ? [plainWords(subject.question)]
      : words
  }
  return wordsOf(earlier).some((words) => wordsOf(later).includes(words))
}

/** Whether `later` could undo or bypass any part of `earlier`. In doubt it could: a count is always possible. */
export function couldOverrule(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  const touched = itemsTouched(agenda, later)
  return (
    asksAgain(agenda, earlier, later) ||
    itemsDecided(agenda, earlier).some((item) => touched.includes(item)) ||
    hasSameWords(agenda, earlier, later)
  )
}
