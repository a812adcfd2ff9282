// What an invitation says of an item: a motion once, and each amendment as the passages that it changes.

import { type Markup, markup } from '../../edge/html/markup.ts'
import {
  amendmentName,
  asAmended,
  ballotTextsIn,
  changeTextsIn,
  hasNumbers,
  markedOldAndNew,
  namingPlaces,
  numbersChangedBy,
  numbersOf,
  onSameParagraph,
  type Place,
  placesOf,
  renumbered,
  markedPassages,
  type MarkedPassage,
  minutesTexts,
  paragraphsOf,
  recommendationText,
} from '../../meeting/api.ts'
import { type InvitationTexts, itemLine, type Notice, postTextsIn } from './notice.ts'

type Item = Notice['agenda'][number]

/** `number` stands in the margin. */
type Paragraph = Readonly<{ number?: string; pieces: MarkedPassage['pieces'] }>

export type BookEntry = Readonly<{ heading: string; isAmendment: boolean; paragraphs: Paragraph[] }>

export const bookStyle = `
.amendment { margin-inline-start: 1em; padding-inline-start: .7em; border-inline-start: 2px solid; }
p.numbered { padding-inline-start: 2em; }
p.numbered::before { content: attr(data-number); float: inline-start; margin-inline-start: -2em; font-size: .85em; }
ins { font-weight: 700; }
del + ins { margin-inline-start: .25em; }
`

const plain = (text: string): Paragraph[] => (text === '' ? [] : [{ pieces: [{ text, mark: 'same' }] }])

function numbered(motion: Item): Paragraph[] {
  const numbers = numbersOf(motion)
  return paragraphsOf(motion.text).map((text, n) => ({
    number: numbers[n] ?? '',
    pieces: [{ text, mark: 'same' }],
  }))
}

/** Of a paragraph that has changed since, only so many characters stay around each change. */
const outdatedContext = 20

/** An amendment has the numbers and the words that its motion has now. One whose paragraph has changed says so. */
function amendmentInMotion(
  item: Item,
  motion: Item,
  t: InvitationTexts,
): { places: Place[]; paragraphs: Paragraph[] } {
  const present = motion.text || motion.title
  const text = asAmended(present, item)
  const own = {
    ...item,
    numbers: hasNumbers(motion) ? item.numbers || renumbered(motion, item.original ?? '') : '',
  }
  const shown = own.numbers === '' && text !== null ? { original: present, text } : own
  const passages = markedPassages(
    shown,
    minutesTexts(t.language),
    text === null ? outdatedContext : undefined,
  )
  const places = placesOf(shown)
  if (text !== null) return { places, paragraphs: passages }
  const changed = numbersChangedBy(own)
  const now = numbered(motion).filter(({ number = '' }) => changed.includes(number))
  return { places, paragraphs: [...now, ...plain(t('notice.overtaken')), ...passages] }
}

function amendmentEntry({ agenda }: Notice, item: Item, motion: Item, t: InvitationTexts): BookEntry {
  const { places, paragraphs } = amendmentInMotion(item, motion, t)
  const others = onSameParagraph(agenda, item).map(({ label }) => label)
  const isNamed = places.length > 0 || namingPlaces(item) !== null
  const title = isNamed ? amendmentName(places, '', ballotTextsIn(t.language)) : item.title
  const heading = [
    itemLine({ label: item.label, title }),
    item.mover,
    others.length > 0 && t('notice.sameParagraph', { labels: t.list(others) }),
  ]
  const reason = item.background ? t('notice.reason', { reason: item.background }) : ''
  return {
    heading: heading.filter(Boolean).join(' · '),
    isAmendment: true,
    paragraphs: [
      ...paragraphs,
      ...plain(reason),
      ...plain(recommendationText(item, minutesTexts(t.language))),
    ],
  }
}

const oldAndNew = (presentWording: string, text: string, { language }: InvitationTexts): Paragraph[] => [
  ...plain(
    minutesTexts(language)('labelled', { label: changeTextsIn(language)('oldAndNew'), text: '' }).trim(),
  ),
  { pieces: markedOldAndNew(presentWording, text) },
]

export function bookEntry(notice: Notice, item: Item, t: InvitationTexts): BookEntry {
  const { kind, text, original, mover, background, presentWording, hasMinutes } = item
  const motion = kind === 'amendment' && original && notice.agenda.find(({ id }) => id === item.parent)
  if (motion) return amendmentEntry(notice, item, motion, t)
  // "The minutes are approved" alone would read as a fact.
  const words = hasMinutes && text !== '' ? postTextsIn(t.language)('approval.proposed', { text }) : text
  const own = kind === 'motion' && hasNumbers(item) ? numbered(item) : plain(words)
  const isMoved = mover !== '' && (kind === 'motion' || kind === 'amendment')
  return {
    heading: [itemLine(item), ...(isMoved ? [mover] : [])].join(' · '),
    isAmendment: kind === 'amendment',
    paragraphs: [
      ...plain(recommendationText(item, minutesTexts(t.language))),
      ...own,
      ...(kind === 'motion' && presentWording && text !== '' ? oldAndNew(presentWording, text, t) : []),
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
