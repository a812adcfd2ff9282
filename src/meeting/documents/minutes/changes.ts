// Amendments and long motions, for the minutes and the invitation.

import {
  isNumbered,
  paragraphsOf,
  type Passage,
  passagesOf,
  placeValues,
} from '../../parts/agenda/standing/passages.ts'
import { type Block, type Piece, written } from './block.ts'
import type { MinutesTexts } from './wording.ts'

/** `label` names its paragraphs. It is empty in a text without numbers. */
export type MarkedPassage = Readonly<{ label: string; pieces: Piece[] }>

const marked = ({ pieces }: Passage): Piece[] =>
  pieces
    .flatMap(({ kept, struck, added }): Piece[] => [
      { text: kept, mark: 'same' },
      { text: struck, mark: 'removed' },
      { text: added, mark: 'added' },
    ])
    .filter(({ text }) => text !== '')

export const markedPassages = (before: string, after: string, t: MinutesTexts): MarkedPassage[] =>
  passagesOf(before, after).map((passage) => ({
    label: passage.place ? t('paragraphs', placeValues(passage.place)) : '',
    pieces: marked(passage),
  }))

export const changeBlocks = (label: string, before: string, after: string, t: MinutesTexts): Block[] =>
  markedPassages(before, after, t).map(({ label: place, pieces }) => ({
    type: 'text',
    label: [label, place].filter(Boolean).join(' · '),
    pieces,
  }))

/** A motion's text, with the numbers by which its amendments name the paragraphs. */
export function numberedBlocks(label: string, text: string): Block[] {
  if (!isNumbered(text)) return written(label, text)
  const numbered = paragraphsOf(text).map((paragraph, n) => `¶ ${n + 1}\u2003${paragraph}`)
  return written(label, `\n${numbered.join('\n')}`)
}
