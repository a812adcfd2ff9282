// An amendment in a secretary's words. Struck and inserted letters would run together when the page is copied.

import { type Passage, replacementsIn } from '../../minutes/changed-words.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { hasNumbers } from '../../parts/agenda/standing/paragraphs.ts'
import { type NumberedAmendment, passagesOf } from '../../parts/agenda/standing/passages.ts'
import { amendedMotion } from '../../parts/agenda/tree.ts'
import { ballotTextsIn, withSealedNumbers } from '../minutes/changes.ts'
import { isAdopted } from '../minutes/decisions.ts'
import type { ShortWording } from './texts.ts'

function replacementText({ before, after }: Passage, { short }: ShortWording): string {
  if (before === '') return short('amendment.add', { after })
  return after === '' ? short('amendment.strike', { before }) : short('amendment.replace', { before, after })
}

function changeText(amendment: NumberedAmendment, wording: ShortWording): string {
  const { original: before, text: after, numbers } = amendment
  const { t } = wording
  const replacements = (change: Passage): string =>
    replacementsIn(change)
      .map((one) => replacementText(one, wording))
      .join(' ')
  if (!before || !hasNumbers({ text: before, numbers })) return before ? replacements({ before, after }) : ''
  const passages = passagesOf(amendment, Infinity).map(({ place, pieces }) => {
    const side = (name: 'struck' | 'added'): string => pieces.map((one) => one.kept + one[name]).join('')
    const text =
      side('struck') === ''
        ? wording.short('amendment.insert', { after: side('added') })
        : replacements({ before: side('struck'), after: side('added') })
    return place ? t('labelled', { label: ballotTextsIn(t.language)('place', place), text }) : text
  })
  return passages.join('\n')
}

export const amendmentText = (item: MinutesItem, wording: ShortWording): string =>
  changeText(item, wording) || [item.title, item.text].filter(Boolean).join('\n')

/** What a member had sent in, if an officer has edited it since, or what was moved against an earlier text. Otherwise it is empty. */
export function amendmentAsSent(item: MinutesItem, wording: ShortWording): string {
  const { asMoved, isProposal, text } = item
  const moved = item.moved ?? asMoved?.text ?? text
  return asMoved || (isProposal && moved !== text)
    ? changeText({ ...(asMoved ?? item), text: moved }, wording)
    : ''
}

/** Whether the carried amendments, one after the other, lead from a motion as it was moved to its last text. */
export function followsFromAmendments({ id, moved, text }: MinutesItem, wording: ShortWording): boolean {
  let words = moved
  for (const { item } of wording.votes.filter((vote) => vote.isOnWhole && isAdopted(vote))) {
    if (!item || amendedMotion(item) !== id) continue
    if (item.original !== words) return false
    words = item.text
  }
  return words === text
}

/** A motion's words have their numbers where its amendments refer to those. */
export const withNumbersCited = (item: MinutesItem, words: string, { facts }: ShortWording): string =>
  facts.items.some((one) => amendedMotion(one) === item.id) ? withSealedNumbers(item, words) : words
