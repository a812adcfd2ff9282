// The title, wording and background of a pasted motion.

import { shortened } from '../../../../edge/text/shortened.ts'
import { maxTitle } from '../../../../meeting/parts/agenda/invitation/items.ts'
import {
  findMotion,
  splitAtMovers,
  splitAtReason,
} from '../../../../meeting/parts/agenda/invitation/labels.ts'
import type { PlacedLine } from '../../../../meeting/parts/agenda/invitation/outline.ts'

export type Words = Readonly<{ title: string; text: string; background: string }>

type Pasted = Pick<PlacedLine, 'title' | 'text' | 'written'>

const joined = (...parts: string[]): string => parts.filter((part) => part !== '').join('\n')

/** An item's own line, without its number, and its text. A title that was cut stands whole in the text. */
export function allWordsOf({ title, text, written }: Pasted): string {
  if (title.endsWith(' …') && text.startsWith(title.slice(0, -2))) return text
  return joined(written.endsWith(':') ? `${title}:` : title, text)
}

/** The lines below a title that does not run on into them. They may be the whole motion, a part of it, or a remark. */
export function wordsBelowTitle({ title, text }: Words): string | null {
  return text.startsWith(`${title}\n`) ? text.slice(title.length).trim() : null
}

export const titleFrom = (wording: string): string => shortened(wording.replace(/\s+/g, ' ').trim(), maxTitle)

/**
 * Without labels, all words are the wording. "Fees / It is time. / Motion: That fees rise. / Reason: Costs." has the title
 * "Fees", the wording "That fees rise.", and the rest as background. The title is empty if the wording comes first.
 */
export function motionWords(item: Pasted): Words {
  const all = allWordsOf(item)
  const labelled = findMotion(all)
  const [moved, reason] = splitAtReason(labelled?.wording ?? all)
  const [text, movers] = splitAtMovers(moved)
  if (!labelled) {
    if (text === '') return { title: item.title, text: all, background: '' }
    return { title: splitAtReason(item.title)[0], text, background: joined(movers, reason) }
  }
  const [first = '', ...above] = labelled.above.trim().split('\n')
  const heading = [first.replace(/ ?:$/, ''), labelled.name].filter(Boolean).join(': ')
  const title = titleFrom(heading)
  return {
    title,
    text: text.replace(/^\p{Ll}/u, (letter) => letter.toUpperCase()),
    background: joined(title === heading ? '' : heading, ...splitAtReason(above.join('\n')), movers, reason),
  }
}
