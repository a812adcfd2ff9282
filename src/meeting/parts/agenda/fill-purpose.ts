// Gives a purpose to a question that names none. It is stored with the question, so no later vote can change it.

import type { Rejection } from '../../../hub/rejection.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { QuestionDraft } from '../../model/question.ts'
import { refuse } from '../../model/rejections.ts'
import { isSameQuestion } from '../../voting/asked.ts'
import { isProposal, textBeforeCorrection } from '../../voting/words.ts'
import { defaultItem, itemOf } from './items.ts'
import { decidingCount } from './outcome.ts'
import { purposeOf } from './standing/relations.ts'
import { titleOf, wordsOfWhole } from './standing/wording.ts'
import type { Agenda, Item } from './types.ts'

/** Other words may be only a part of the item, whatever the question is. */
function isItemsOwn(agenda: Agenda, item: Item, draft: QuestionDraft, question: string): boolean {
  const words = textBeforeCorrection(draft)
  if (words) return words === wordsOfWhole(agenda, item)
  const standing = decidingCount(item)
  const repeated = standing?.poll === draft.repeats ? standing.question : undefined
  return (
    isSameQuestion(titleOf(item), question, null) ||
    [item.text, item.draft?.['question'], repeated].includes(question)
  )
}

/** Refuses a question that could mean its item as well as something else, as "Postpone?" on a motion. */
export function fillPurpose(
  { parts: { agenda, declared }, advance, decided }: Assembly,
  draft: QuestionDraft,
  question: string,
): QuestionDraft | Rejection {
  if (draft.purpose ?? draft.election ?? draft.bloc) return draft
  const { item: id = defaultItem(agenda), items, kind, wordings } = draft
  if (items && kind === 'choice') return { ...draft, purpose: 'choice' }
  if (wordings) return refuse('purposeNeeded')
  const item = itemOf(agenda, items?.[0] ?? id)
  if (item && (items || isProposal(item) || item.approves)) {
    const isPut = items !== undefined || isItemsOwn(agenda, item, draft, question)
    return isPut
      ? { ...draft, item: id, purpose: purposeOf(agenda, item) ?? 'side' }
      : refuse('purposeNeeded')
  }
  // A side question would pass over the votes in advance, and nobody would be told.
  if (advance.given.some((given) => given.item === id)) return refuse('purposeNeeded')
  // Only `repeats` lets a count replace a declared side question. One on no item can come up again under a later item.
  const declaration = declared.findLast(
    (one) =>
      one.purpose === 'side' &&
      one.item === id &&
      one.question === question &&
      one.text === (draft.text ?? null) &&
      (id === null ? one.openTo : one.declared) &&
      decided.has(one.poll),
  )
  return { ...draft, purpose: 'side', repeats: draft.repeats ?? declaration?.poll ?? null }
}
