// What the transcript says of the words that a question puts.

import { type SystemLine, systemLine } from '../../model/lines.ts'
import { wordLines } from '../../voting/word-lines.ts'
import type { PutWords } from '../../voting/words.ts'
import { itemOf } from './items.ts'
import { adoptingAnswer } from './standing/adopting.ts'
import { againstPresent, presentText, shownIn } from './standing/clashes.ts'
import { isNumbered, passagesOf, passageText, placesAsMoved } from './standing/passages.ts'
import { amendedMotion } from './tree.ts'
import type { Agenda, Item } from './types.ts'

type Put = PutWords & Parameters<typeof adoptingAnswer>[0]

/** An amendment of a long motion has its passages in place of the whole text. */
function passagesPut(agenda: Agenda, amendment: Item): Pick<PutWords, 'text'> {
  const motion = itemOf(agenda, amendedMotion(amendment))
  const present = motion && amendment.original ? shownIn(presentText(agenda, motion), amendment) : ''
  if (!isNumbered(present)) return {}
  const passages = passagesOf(present, againstPresent(present, amendment))
  const places = placesAsMoved(passages, amendment)
  return {
    text: passages
      .map(({ place, pieces }, n) => passageText({ place: places[n] ?? place, pieces }))
      .join(' '),
  }
}

/** A declared outcome has no answers to explain. */
export function putLines(agenda: Agenda, number: number, put: Put & { declared?: unknown }): SystemLine[] {
  const item = put.items ? undefined : itemOf(agenda, put.subjects?.[0]?.id ?? null)
  if (!item) return wordLines(number, put)
  const answer = put.declared ? undefined : adoptingAnswer(put, item)
  return [
    ...wordLines(number, { ...put, ...passagesPut(agenda, item) }),
    ...(answer ? [systemLine('answerAdopts', { number, item: item.label, answer })] : []),
  ]
}
