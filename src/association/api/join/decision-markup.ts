// The parts of a decision that the member's page and the public page have in common.
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { decisionTextsIn } from '../../../secretariat/decisions.ts'
import type { WordedDecision } from '../../../secretariat/result-data.ts'
import type { Language } from '../../../texts/languages.ts'
import { unfoldedWording } from '../../data.ts'

export const outcomeMarkup = (verdict: string, { outcome, figures }: WordedDecision): Markup =>
  markup`<p class="decision-outcome"><b data-verdict="${verdict}">${outcome}</b> <span class="hint">${figures}</span></p>`

/** `shown` are the words with their marks. */
export function wordsMarkup(
  words: string,
  language: Language,
  shown: (Markup | string)[] = [words],
): Markup | null {
  if (words === '') return null
  const quote = markup`<blockquote dir="auto">${shown}</blockquote>`
  return words.length > unfoldedWording
    ? markup`<details><summary>${decisionTextsIn(language)('wording')}</summary>${quote}</details>`
    : quote
}

export const warningsMarkup = ({ warnings }: WordedDecision): Markup[] =>
  warnings.map(
    ({ lead, detail }) => markup`<p class="decision-warning" role="note"><b>${lead}</b> ${detail}</p>`,
  )
