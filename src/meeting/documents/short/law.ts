// What the law behind a preset demands of minutes.

import type { MinutesFacts } from '../../minutes/facts.ts'

/**
 * Article 17 of the French decree of 1967 wants the names of those who voted against or abstained, and the attendance sheet.
 * Rules that were adapted lose their preset, but keep its form for postal votes.
 */
export const isForFrenchCoOwners = ({ rules }: MinutesFacts): boolean =>
  rules.preset === 'fr-copro' || rules.advance?.form === 'fr-copro'

/** A German register looks for the number of those present, and for a sentence that they could decide. */
export const isUnderGermanLaw = ({ rules }: MinutesFacts): boolean =>
  rules.preset === 'de' || rules.preset === 'de-weg'

export const isOnLetterPaper = ({ rules }: MinutesFacts): boolean => rules.preset === 'us'
