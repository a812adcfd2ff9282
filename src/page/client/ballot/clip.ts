// Cuts a text to the lines for which there is room, and says how much that hides.

import { t } from './texts.ts'

/** No screen has room for more. */
const maxLines = 80

/** Gives an element of the class `clipped` the most lines with which everything `fits`, or else the `least`. */
export function clipToFit(text: HTMLElement, least: number, fits: () => boolean): void {
  let [lines, tooMany] = [least, maxLines]
  while (lines + 1 < tooMany) {
    const tried = Math.floor((lines + tooMany) / 2)
    text.style.setProperty('--lines', `${tried}`)
    if (fits()) lines = tried
    else tooMany = tried
  }
  text.style.setProperty('--lines', `${lines}`)
}

/** Rounding can leave so many pixels. */
const slack = 2

export const overflows = ({ scrollHeight, clientHeight }: Element): boolean =>
  scrollHeight > clientHeight + slack

/** Such as "1 more change" or "4 more lines"; empty if the element shows all. */
export function amountHiddenIn(text: HTMLElement): string {
  if (!overflows(text)) return ''
  const shown = text.clientHeight
  // Browsers do not lay out all that they cut off.
  const lines = text.style.getPropertyValue('--lines')
  text.style.setProperty('--lines', 'none')
  const { top, height } = text.getBoundingClientRect()
  const marks = Array.from(text.querySelectorAll('ins, del')).filter((mark) => !mark.nextElementSibling)
  const changes = marks.filter((mark) => mark.getBoundingClientRect().top > top + shown - slack * 2).length
  text.style.setProperty('--lines', lines)
  if (changes > 0) return t('text.changes', { n: changes })
  return t('text.lines', { n: Math.max(1, Math.round(((height - shown) / shown) * Number(lines))) })
}
