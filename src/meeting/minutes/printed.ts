// Prepares sealed facts for the documents.

import { isMadeFrom } from '../parts/agenda/standing/titles.ts'
import { titleOf } from '../parts/agenda/standing/wording.ts'
import type { Minutes, MinutesFacts, MinutesItem } from './facts.ts'
import { withMissingFacts } from './missing/fill-in.ts'
import { restate } from './restated/restate.ts'
import { withReports } from './versions.ts'

/** The earlier wording that a title was made from. After an edit, only the amendments still have it. */
function wordingInTitle(facts: MinutesFacts, item: MinutesItem): string | undefined {
  const { id, title, moved } = item
  if (!moved) return undefined
  const amended = facts.items.flatMap(({ parent, original }) => (parent === id && original) || [])
  return [moved, ...amended].find((words) => isMadeFrom(title, words))
}

/** The facts before any statement is applied. A title that was amended appears only as the text that was moved. */
export function sealedFacts({ facts, notes }: Pick<Minutes, 'facts' | 'notes'>): MinutesFacts {
  const { items, ...written } = withReports(withMissingFacts(facts), notes)
  const renamed = (item: MinutesItem): MinutesItem => ({
    ...item,
    title: titleOf({ ...item, original: wordingInTitle(facts, item) }),
  })
  return { ...written, items: items.map(renamed) }
}

/** What a document is printed from. */
export const printedFacts = (minutes: Pick<Minutes, 'facts' | 'notes'>): MinutesFacts =>
  restate(sealedFacts(minutes), minutes.notes)
