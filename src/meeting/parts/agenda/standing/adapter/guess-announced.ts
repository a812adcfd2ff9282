// Guesses by its words which announced item an election or a stored question without a purpose is on.

import { isSameQuestion } from '../../../../voting/asked.ts'
import { proposedText, type PutWords } from '../../../../voting/words.ts'
import { hasSentences } from '../sentences.ts'

type Words = Readonly<{ title: string; text: string }>
type Question = PutWords & Readonly<{ question: string }>

/** Whether a question on no item is about this one all the same. */
export const guessNamesItem = ({ title, text }: Words, put: Question): boolean =>
  isSameQuestion(title, put.question, null) || (text !== '' && [put.question, put.text].includes(text))

/** Whether a question asks nothing that an item has not announced. */
export function guessStaysWithin({ title, text }: Words, put: Question): boolean {
  const ownWords = (put.wordings ?? [put.text ?? '']).filter(Boolean)
  return ownWords.length > 0
    ? ownWords.every((words) => hasSentences(text, words))
    : isSameQuestion(title, put.question, null) || hasSentences(text, put.question)
}

/** Whether a question under a motion, which has not put that motion itself, has words of its own. */
export function guessGoesBeyond(item: Words & { kind: string }, announced: Words, put: Question): boolean {
  const namesWords = put.text !== undefined || put.wordings !== undefined
  const text = proposedText(item)
  return text !== undefined && namesWords && put.text !== text && !guessStaysWithin(announced, put)
}
