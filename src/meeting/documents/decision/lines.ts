import { shortened } from '../../../edge/text/shortened.ts'
import type { Language } from '../../../texts/languages.ts'
import { minutesTexts } from '../minutes/wording.ts'
import type { VoteResult } from './decision.ts'

/** A decision as plain text, without its subject. */
export function decisionLines(
  { outcome, words, figures, remarks, warnings }: Omit<VoteResult, 'verdict' | 'isAdopted'>,
  language: Language,
): string[] {
  return [
    words === '' ? outcome : minutesTexts(language)('labelled', { label: outcome, text: words }),
    figures,
    remarks.join(' '),
    ...warnings.map(({ lead, detail }) => `${lead} ${detail}`.trim()),
  ].filter((line) => line !== '')
}

/** For a text of limited length, in which long words must not push out figures and warnings. */
export const withShortWords = <Worded extends { words: string }>(decision: Worded): Worded => ({
  ...decision,
  words: shortened(decision.words, 200),
})
