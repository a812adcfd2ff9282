// What an invitation says of an item: a motion once, and each amendment as the passages that it changes.

import { type Markup, markup } from '../../edge/html/markup.ts'
import {
  competitorsOf,
  isNumbered,
  markedPassages,
  type MarkedPassage,
  minutesTexts,
  paragraphsOf,
  recommendationText,
} from '../../meeting/api.ts'
import { type InvitationTexts, itemLine, type Notice, postTextsIn } from './notice.ts'

type Item = Notice['agenda'][number]

/** `number` stands in the margin. */
type Paragraph = Readonly<{ number?: number; pieces: MarkedPassage['pieces'] }>

export type BookEntry = Readonly<{ heading: string; isAmendment: boolean; paragraphs: Paragraph[] }>

export const bookStyle = `
.amendment { margin-inline-start: 1em; padding-inline-start: .7em; border-inline-start: 2px solid; }
p.numbered { padding-inline-start: 2em; }
p.numbered::before { content: attr(data-number); float: inline-start; margin-inline-start: -2em; font-size: .85em; }
ins { font-weight: 700; }
del + ins { margin-inline-start: .25em; }
`

const plain = (text: string): Paragraph[] => (text === '' ? [] : [{ pieces: [{ text, mark: 'same' }] }])

function amendmentEntry({ agenda }: Notice, item: Item, original: string, t: InvitationTexts): BookEntry {
  const passages = markedPassages(original, item.text, minutesTexts(t.language))
  const rivals = competitorsOf(agenda, item).map(({ label }) => label)
  const title = t.list(passages.flatMap(({ label }) => label || [])) || item.title
  const heading = [
    itemLine({ label: item.label, title }),
    item.mover,
    rivals.length > 0 && t('notice.competes', { labels: t.list(rivals) }),
  ]
  const reason = item.background ? t('notice.reason', { reason: item.background }) : ''
  return {
    heading: heading.filter(Boolean).join(' · '),
    isAmendment: true,
    paragraphs: [...passages, ...plain(reason), ...plain(recommendationText(item, minutesTexts(t.language)))],
  }
}

export function bookEntry(notice: Notice, item: Item, t: InvitationTexts): BookEntry {
  const { kind, text, original, mover, background, hasMinutes } = item
  if (kind === 'amendment' && original) return amendmentEntry(notice, item, original, t)
  // "The minutes are approved" alone would read as a fact.
  const words = hasMinutes && text !== '' ? postTextsIn(t.language)('approval.proposed', { text }) : text
  const own =
    kind === 'motion' && isNumbered(text)
      ? paragraphsOf(text).flatMap((one, n) =>
          plain(one).map((paragraph) => ({ ...paragraph, number: n + 1 })),
        )
      : plain(words)
  const isMoved = mover !== '' && (kind === 'motion' || kind === 'amendment')
  return {
    heading: [itemLine(item), ...(isMoved ? [mover] : [])].join(' · '),
    isAmendment: kind === 'amendment',
    paragraphs: [
      ...plain(recommendationText(item, minutesTexts(t.language))),
      ...own,
      ...plain(background ? t('notice.background', { background }) : ''),
    ],
  }
}

/** For a mail, where a line through a word may not show. */
export function entryLines({ paragraphs }: BookEntry, { language }: InvitationTexts): string[] {
  const t = minutesTexts(language)
  return paragraphs.map(({ number, pieces }) => {
    const words = pieces.map(({ text, mark }) => (mark === 'same' ? text : t(mark, { text })))
    return `${number ? `¶ ${number}  ` : ''}${words.join('')}`
  })
}

function paragraphMarkup({ number, pieces }: Paragraph, look: string): Markup {
  const words = pieces.map(({ text, mark }) =>
    mark === 'removed' ? markup`<del>${text}</del>` : mark === 'added' ? markup`<ins>${text}</ins>` : text,
  )
  return number
    ? markup`<p class="${look} numbered" data-number="${number}" dir="auto">${words}</p>`
    : markup`<p class="${look}" dir="auto">${words}</p>`
}

/** `look` is the class of its paragraphs, and `more` follows them. */
export const entryMarkup = (entry: BookEntry, look: string, more: Markup[] = []): Markup =>
  markup`<li class="${entry.isAmendment ? 'amendment' : ''}" dir="auto">${entry.heading}${entry.paragraphs.map((one) => paragraphMarkup(one, look))}${more}</li>`
