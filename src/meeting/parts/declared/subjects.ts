// Tells whether two questions are about the same thing.

import { itemOf } from '../agenda/items.ts'
import {
  guessAsksAgain,
  guessCouldOverrule,
  guessTouched,
  idsDecided,
  plainWords,
  wordsPut,
} from '../agenda/standing/adapter/guess-again.ts'
import { allClausesOf, motionsAbove } from '../agenda/standing/relations.ts'
import { isAmendment } from '../agenda/tree.ts'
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

const itemsDecided = (agenda: Agenda, subject: QuestionSubject): Item[] =>
  subject.purpose === 'side' ? [] : idsDecided(subject).flatMap((id) => itemOf(agenda, id) ?? [])

/** Its items, their clauses, and the motions that they are clauses of. An amendment is decided apart. */
export function itemsTouched(agenda: Agenda, subject: QuestionSubject): Item[] {
  if (!subject.purpose) return guessTouched(agenda, subject)
  return itemsDecided(agenda, subject).flatMap((item) =>
    isAmendment(item) ? [item] : [item, ...allClausesOf(agenda, item), ...motionsAbove(agenda, item)],
  )
}

/** Whether `later` asks again what `earlier` has decided, so that both cannot stand. */
export function asksAgain(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (!earlier.purpose || !later.purpose) return guessAsksAgain(agenda, earlier, later)
  const items = itemsDecided(agenda, later)
  if (items.length === 0) return later.repeats === earlier.poll
  return itemsDecided(agenda, earlier).some((item) => items.includes(item))
}

/** Words that were counted cannot be declared under another item. Those of an amendment become their motion's. */
function hasSameWords(earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (earlier.purpose === 'amendment') return false
  const wordsOf = (subject: QuestionSubject): string[] => {
    const words = wordsPut(subject)
    return words.length === 0 && [earlier, later].some(({ purpose }) => purpose === 'side')
      ? [plainWords(subject.question)]
      : words
  }
  return wordsOf(earlier).some((words) => wordsOf(later).includes(words))
}

/** Whether `later` could undo or bypass any part of `earlier`. In doubt it could: a count is always possible. */
export function couldOverrule(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (!earlier.purpose || !later.purpose) return guessCouldOverrule(agenda, earlier, later)
  const touched = itemsTouched(agenda, later)
  return (
    asksAgain(agenda, earlier, later) ||
    itemsDecided(agenda, earlier).some((item) => touched.includes(item)) ||
    hasSameWords(earlier, later)
  )
}
