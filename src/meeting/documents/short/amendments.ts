// An amendment in a secretary's words. Struck and inserted letters would run together when the page is copied.

import { type Passage, replacementsIn } from '../../minutes/changed-words.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { amendedMotion } from '../../parts/agenda/tree.ts'
import { isAdopted } from '../minutes/decisions.ts'
import type { Vote } from '../minutes/votes.ts'
import type { ShortWording } from './texts.ts'

function replacementText({ before, after }: Passage, { short }: ShortWording): string {
  if (before === '') return short('amendment.add', { after })
  return after === '' ? short('amendment.strike', { before }) : short('amendment.replace', { before, after })
}

export function amendmentText({ original, title, text, moved }: MinutesItem, wording: ShortWording): string {
  const changes = original ? replacementsIn({ before: original, after: moved ?? text }) : []
  if (changes.length === 0) return [title, text].filter(Boolean).join('\n')
  return changes.map((change) => replacementText(change, wording)).join(' ')
}

/** Whether the carried amendments, one after the other, lead from a motion as it was moved to its last text. */
export function followsFromAmendments({ id, moved, text }: MinutesItem, votes: readonly Vote[]): boolean {
  let words = moved
  for (const { item } of votes.filter((vote) => vote.isOnWhole && isAdopted(vote))) {
    if (!item || amendedMotion(item) !== id) continue
    if (item.original !== words) return false
    words = item.moved ?? item.text
  }
  return words === text
}
