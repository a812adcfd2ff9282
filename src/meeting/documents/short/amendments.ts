// An amendment in a secretary's words. Struck and inserted letters would run together when the page is copied.

import { type Passage, replacementsIn } from '../../minutes/changed-words.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { amendedMotion } from '../../parts/agenda/tree.ts'
import { isAdopted } from '../minutes/decisions.ts'
import type { ShortWording } from './texts.ts'

function replacementText({ before, after }: Passage, { short }: ShortWording): string {
  if (before === '') return short('amendment.add', { after })
  return after === '' ? short('amendment.strike', { before }) : short('amendment.replace', { before, after })
}

function changeText({ original }: MinutesItem, after: string, wording: ShortWording): string {
  const changes = original ? replacementsIn({ before: original, after }) : []
  return changes.map((change) => replacementText(change, wording)).join(' ')
}

export const amendmentText = (item: MinutesItem, wording: ShortWording): string =>
  changeText(item, item.text, wording) || [item.title, item.text].filter(Boolean).join('\n')

/** What a member had sent in, if an officer has edited it since. Otherwise it is empty. */
export const amendmentAsSent = (item: MinutesItem, wording: ShortWording): string =>
  item.isProposal && item.moved && item.moved !== item.text ? changeText(item, item.moved, wording) : ''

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
