// Titles that were made from a wording. Pages import this file, so it must import nothing server-only.

import { isShortFor, shortened } from '../../../../edge/text/shortened.ts'

/** The longest title that an agenda takes. */
export const maxTitle = 200

export const onOneLine = (text: string): string => text.replace(/\s+/g, ' ')

export const firstLineOf = (text: string): string => text.split('\n')[0] ?? ''

/** A title is all of the words, or their first line, which may have lost its colon. */
const titleForms = [onOneLine, firstLineOf, (text: string) => firstLineOf(text).replace(/ ?[:,;]$/, '')]

/**
 * The title as it would be if it had been made from `after`; undefined unless it was made from `before`. Headings stay,
 * so "Rents: Pay 60" becomes "Rents: Pay 55".
 */
export function retitled(title: string, before: string, after: string): string | undefined {
  for (const { 0: separator, index } of title.matchAll(/^|: /g)) {
    const start = index + separator.length
    const own = title.slice(start).replace(/ …$/, '…')
    const form = titleForms.find((one) => isShortFor(own, one(before)))
    if (form) return shortened(title.slice(0, start) + onOneLine(form(after)), maxTitle)
  }
  return undefined
}

export const isMadeFrom = (title: string, words: string): boolean => retitled(title, words, '') !== undefined

/** The share of a title's words that other words have too. */
function shareKept(words: string, title: string): number {
  const [own = [], others = []] = [title, words].map((text) => text.split(/[\s.,]+/).filter(Boolean))
  return own.filter((word) => others.includes(word)).length / own.length
}

/** Whether words keep most of a title, but not all. "To pay 350" replaces "To pay 300". */
export function replacesTitle(words: string, title: string): boolean {
  const share = shareKept(words, title)
  return share > 0.5 && share < 1
}

/** Whether a title is only their topic, as "Roof" is of "We mend it". One with a number may be a proposal. */
export const standsUnderTitle = (words: string, title: string): boolean =>
  shareKept(words, title) <= 0.5 && !/\d/.test(title)
