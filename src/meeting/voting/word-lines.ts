import { withoutDirections } from '../../hub/text.ts'
import { foldText } from '../model/fields.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import type { PutWords } from './words.ts'

/** Pieces that keep a line no longer than a member's message. An empty text has none. */
const piecesOf = (text: string): string[] => foldText(withoutDirections(text)).match(/.{1,9000}/gsu) ?? []

/** The lines with the words that a question was given, for the transcript and the site's page. */
export const wordLines = (
  number: number,
  {
    text = '',
    wordings = [],
    answers,
    question,
  }: PutWords & { answers: readonly string[]; question: string },
): SystemLine[] => [
  ...piecesOf(text === question ? '' : text).map((words) => systemLine('wordsPut', { number, words })),
  ...wordings.flatMap((wording, index) =>
    piecesOf(wording).map((words) =>
      systemLine('wordingPut', { number, answer: answers[index] ?? '', words }),
    ),
  ),
]
