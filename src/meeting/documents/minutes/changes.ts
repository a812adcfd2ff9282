// Amendments and long motions, for the minutes and the invitation.

import { catalogue } from '../../../texts/catalogue.ts'
import ofChanges from '../../../texts/en/changes.json' with { type: 'json' }
import english from '../../../texts/en/vote.json' with { type: 'json' }
import type { Language } from '../../../texts/languages.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { namingPlaces } from '../../parts/agenda/standing/change.ts'
import { amendmentName } from '../../parts/agenda/standing/names.ts'
import {
  hasNumbers,
  type NumberedText,
  numbersOf,
  paragraphsOf,
} from '../../parts/agenda/standing/paragraphs.ts'
import {
  type NumberedAmendment,
  oldAndNew,
  type Passage,
  passagesOf,
} from '../../parts/agenda/standing/passages.ts'
import { type Block, type Piece, written } from './block.ts'
import type { MinutesTexts } from './wording.ts'

/** Documents name a paragraph in the words of the ballot. */
export const ballotTextsIn = catalogue('vote', english)

export const changeTextsIn = catalogue('changes', ofChanges)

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

export const markedPassages = (
  amendment: NumberedAmendment,
  { language }: MinutesTexts,
  context?: number,
): MarkedPassage[] =>
  passagesOf(amendment, context).map((passage) => ({
    label: passage.place ? ballotTextsIn(language)('place', passage.place) : '',
    pieces: marked(passage),
  }))

export const changeBlocks = (label: string, amendment: NumberedAmendment, t: MinutesTexts): Block[] =>
  markedPassages(amendment, t).map(({ label: place, pieces }) => ({
    type: 'text',
    label: [label, place].filter(Boolean).join(' · '),
    pieces,
  }))

/** An amendment's name in place of a title that quotes only a part of its change. Older minutes keep that title. */
export function nameByPlaces(item: MinutesItem, language: Language): string | null {
  const places = item.numbers === undefined ? null : namingPlaces(item)
  return places && amendmentName(places, item.mover, ballotTextsIn(language))
}

export const markedOldAndNew = (presentWording: string, text: string): Piece[] =>
  marked(oldAndNew(presentWording, text))

/** How a motion's last text differs from the words that it would replace. */
export const oldAndNewBlocks = ({ kind, presentWording, text }: MinutesItem, t: MinutesTexts): Block[] =>
  kind === 'motion' && presentWording && text !== ''
    ? [
        {
          type: 'text',
          label: changeTextsIn(t.language)('oldAndNew'),
          pieces: markedOldAndNew(presentWording, text),
        },
      ]
    : []

/** A motion's text, with the numbers by which its amendments name the paragraphs. */
export function withNumbersShown(motion: NumberedText): string {
  if (!hasNumbers(motion)) return motion.text
  const numbers = numbersOf(motion)
  return paragraphsOf(motion.text)
    .map((paragraph, n) => `\n¶ ${numbers[n]}\u2003${paragraph}`)
    .join('')
}

/** One of a motion's wordings, with its numbers if those were sealed. */
export function withSealedNumbers(item: MinutesItem, text: string): string {
  const numbers = text === item.text ? item.numbers : text === item.moved ? item.originalNumbers : undefined
  return item.kind === 'motion' && numbers ? withNumbersShown({ text, numbers }) : text
}

/** In older minutes a long motion's paragraphs have the numbers of their positions. */
export const numberedBlocks = (label: string, item: MinutesItem, text: string): Block[] =>
  written(label, item.numbers ? withSealedNumbers(item, text) : withNumbersShown({ text }))
