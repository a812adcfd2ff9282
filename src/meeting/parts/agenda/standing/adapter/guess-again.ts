// Guesses by their words whether two questions are about the same thing, where one of them names no purpose.

import { isSameQuestion } from '../../../../voting/asked.ts'
import { isProposal } from '../../../../voting/words.ts'
import { itemOf } from '../../items.ts'
import { ancestorsOf, descendantsOf, isAmendment } from '../../tree.ts'
import type { Agenda, Item } from '../../types.ts'
import type { EndedQuestion, QuestionSubject } from '../../../declared/types.ts'

export const plainWords = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[\s.?!]+/g, ' ')
    .trim()

const candidatesIn = ({ kind, answers, bloc }: QuestionSubject): readonly string[] =>
  bloc ?? (kind === 'election' ? answers : [])

export const wordsPut = ({ text, wordings }: QuestionSubject): string[] =>
  (wordings ?? [text ?? '']).map(plainWords).filter(Boolean)

/** Whether it may settle its item, and not only a clause or a side question. */
function isOnWhole(subject: QuestionSubject, item: Item): boolean {
  if (candidatesIn(subject).length > 0 || subject.wordings) return true
  if (subject.kind !== 'motion' || !(isProposal(item) || item.kind === 'election' || item.approves))
    return false
  return (subject.text ?? item.text) === item.text
}

export const idsDecided = ({ item, items }: QuestionSubject): (number | null)[] =>
  items?.toSorted((a, b) => a - b) ?? [item]

/** The items that a question would decide: its own, or those that it names though it is put on none. */
function itemsOf(agenda: Agenda, subject: QuestionSubject): Item[] {
  const { item, question } = subject
  if (item !== null) return agenda.filter(({ id }) => idsDecided(subject).includes(id))
  const words = [plainWords(question), ...wordsPut(subject)]
  return agenda.filter(
    ({ title, text, draft }) =>
      isSameQuestion(title, question, null) ||
      draft?.['question'] === question ||
      (text !== '' && words.includes(plainWords(text))),
  )
}

/** Those items with all under them, and the motions that they are part of. An amendment is decided apart. */
export const guessTouched = (agenda: Agenda, subject: QuestionSubject): Item[] =>
  itemsOf(agenda, subject).flatMap((item) => {
    if (isAmendment(item)) return [item]
    const below = descendantsOf(agenda, item.id).filter((one) => !isAmendment(one))
    return [item, ...below, ...ancestorsOf(agenda, item).filter(isProposal)]
  })

/** Whether `later` asks again what `earlier` has decided, so that both cannot stand. */
export function guessAsksAgain(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (later.repeats === earlier.poll) return true
  if (earlier.items ?? later.items) return idsDecided(earlier).some((id) => idsDecided(later).includes(id))
  const isSameAsked = plainWords(earlier.question) === plainWords(later.question)
  const item = itemOf(agenda, earlier.item)
  // A question on no item, such as on a break, can come up again under a later item.
  if (!item || later.item === null) return isSameAsked && earlier.openTo !== null
  if (earlier.item !== later.item) return false
  const elected = candidatesIn(earlier).filter(
    (_, index) => earlier.declared?.winners?.includes(index) ?? true,
  )
  // Further seats may be filled on the same item.
  if (elected.length > 0) return elected.some((name) => candidatesIn(later).includes(name))
  const [before, now] = [wordsPut(earlier), wordsPut(later)]
  if (before.length === 0 || now.length === 0) return isSameAsked
  return before.some((words) => now.includes(words)) || (isOnWhole(earlier, item) && isOnWhole(later, item))
}

/** Whether `later` could undo or bypass any part of `earlier`. In doubt it could: a count is always possible. */
export function guessCouldOverrule(agenda: Agenda, earlier: EndedQuestion, later: QuestionSubject): boolean {
  if (guessAsksAgain(agenda, earlier, later)) return true
  const item = itemOf(agenda, earlier.item)
  const [before, now] = [wordsPut(earlier), wordsPut(later)]
  if (item && earlier.item === later.item && !earlier.items && !later.items) {
    const isSideChoice = earlier.kind === 'choice' && !earlier.wordings && later.kind !== 'choice'
    const isSettling = isOnWhole(earlier, item) || isOnWhole(later, item)
    const overlaps = before.some((one) => now.some((other) => one.includes(other) || other.includes(one)))
    return !isSideChoice && (isSettling || overlaps)
  }
  // The words of an amendment that was carried become those of its motion.
  const isWorkedIn = item && isAmendment(item) && item.outcome?.verdict === 'carried'
  if (!isWorkedIn && before.some((words) => now.includes(words))) return true
  if ((!item || later.item === null) && plainWords(earlier.question) === plainWords(later.question))
    return true
  const touched = guessTouched(agenda, later)
  return itemsOf(agenda, earlier).some((one) => touched.includes(one))
}
