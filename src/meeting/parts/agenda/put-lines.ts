// What the transcript says of the words that a question puts.

import { type SystemLine, systemLine } from '../../model/lines.ts'
import { wordLines } from '../../voting/word-lines.ts'
import type { PutWords } from '../../voting/words.ts'
import { itemOf } from './items.ts'
import { adoptingAnswer } from './standing/adopting.ts'
import { passagesOf, passageText, placesOf } from './standing/passages.ts'
import { isAmendment } from './tree.ts'
import type { Agenda, Item } from './types.ts'

type Put = PutWords & Parameters<typeof adoptingAnswer>[0]

/** An amendment of a long motion has its passages in place of the whole text. */
const passagesPut = (item: Item): Pick<PutWords, 'text'> =>
  isAmendment(item) && placesOf(item).length > 0 ? { text: passagesOf(item).map(passageText).join(' ') } : {}

/** A declared outcome has no answers to explain. */
export function putLines(agenda: Agenda, number: number, put: Put & { declared?: unknown }): SystemLine[] {
  const item = put.items ? undefined : itemOf(agenda, put.subjects?.[0]?.id ?? null)
  if (!item) return wordLines(number, put)
  const answer = put.declared ? undefined : adoptingAnswer(put, item)
  return [
    ...wordLines(number, { ...put, ...passagesPut(item) }),
    ...(answer ? [systemLine('answerAdopts', { number, item: item.label, answer })] : []),
  ]
}
