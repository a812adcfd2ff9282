import { formTextsIn } from '../../meeting/api.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { access } from './access.ts'
import { enclosureLine, type Enclosures } from './enclosures.ts'
import type { Card } from './links.ts'
import type { Holder } from './list.ts'
import {
  dayText,
  factLines,
  type InvitationTexts,
  isElection,
  itemLine,
  type Notice,
  postTextsIn,
  whenText,
} from './notice.ts'
import { bookEntry, bookStyle, entryMarkup } from './motion-book.ts'
import { blank, factsMarkup, nameAndNumber, paragraphs } from './paper-parts.ts'
import {
  advanceOffer,
  deadlineOf,
  guideOf,
  mayGiveProxy,
  openingOf,
  proxyLimits,
  signatureOf,
  termsOf,
  withoutPhone,
} from './passages.ts'
import { slipOf } from './postal-ballot.ts'
import { waysToVote } from './ways-to-vote.ts'

// With the page's margin, the address is from 50 to 90 mm below the top, and 25 mm from the left or 110 mm from it.
// That is in the window of an envelope for a sheet that is folded twice.
export const letterStyle = `${bookStyle}
.letter article { padding: 0 7mm 0 12mm; font-size: 10pt; line-height: 1.27; }
.letter article > * + * { margin-top: 3mm; }
.letter p, .letter li { white-space: pre-line; overflow-wrap: anywhere; }
.letter header { height: 33mm; padding-top: 6mm; overflow: hidden; font-size: 14pt; font-weight: 700; line-height: 1.2; }
.letter address { width: 80mm; min-height: 45mm; margin: 0; padding-top: 8mm; font-style: normal; line-height: 1.25; }
.letter.right address { margin-left: 85mm; }
.letter address small { display: block; margin-bottom: 3mm; max-height: 2.5em; overflow: hidden; font-size: 7pt; text-decoration: underline; }
.letter .dated { text-align: end; }
.letter .access { gap: 4mm; padding: 1mm 3mm 1mm 1mm; border: .3mm solid #000; }
.letter .facts { font-weight: 700; }
.letter h3 { break-after: avoid; }
.letter li p { margin: 0 0 1mm 6mm; }
.letter ol { padding-left: 6mm; list-style: decimal; break-inside: avoid; }
.letter .addressed { padding-right: 0; }
.letter .addressed > * + * { margin-top: 2mm; }
.letter .addressed address { margin-top: 0; }
.letter.left .addressed .dated { margin-top: -5mm; }
.letter .addressed svg { width: 30mm; height: 30mm; }
.letter .addressed .slip { margin-top: 5mm; padding-top: 1mm; border-top: .3mm dashed #000; break-inside: avoid; }
.letter .slip p { margin-top: 2mm; }
.letter .slip .blank { width: 90mm; min-height: 0; padding-top: 3mm; }
.letter .signed { break-inside: avoid; break-before: avoid; }
.letter .blank { min-height: 18mm; padding-top: 9mm; }
.letter .blank span { display: block; min-height: 6mm; border-bottom: .2mm solid #000; font-size: 12pt; }
.letter .blank small { font-size: 8.5pt; }
`

/** Where English is spoken, the postcode follows the town. */
function addressLines({ name, postal }: Holder, { language }: InvitationTexts): string[] {
  const { street, postcode, town, country } = postal
  const place = language === 'en' ? [town, postcode] : [postcode, town]
  return [name, street ?? '', place.filter(Boolean).join(' '), country ?? '']
}

function subjectOf(notice: Notice, t: InvitationTexts): string {
  const { vote, title } = notice
  if (!vote) return t('print.subject', { title })
  const p = postTextsIn(t.language)
  if (vote.nominationsUntil) return p('print.nominations', { title })
  return p(isElection(notice) ? 'print.election' : 'print.subject', { title })
}

function meetingMatter(notice: Notice, notes: ReadonlyMap<number, string>, t: InvitationTexts): Markup {
  const items = notice.agenda.map((item) =>
    entryMarkup(bookEntry(notice, item, t), '', paragraphs([notes.get(item.id) ?? ''])),
  )
  const agenda =
    items.length === 0 ? null : markup`<div><h3>${t('notice.agenda')}</h3><ul>${items}</ul></div>`
  return markup`${factsMarkup(factLines(notice, t))}${agenda}`
}

/** `notes` say who stands, or what a motion needs. */
function voteMatter({ agenda, vote }: Notice, notes: ReadonlyMap<number, string>): Markup {
  const items = agenda.map((item) => {
    const heading = agenda.length === 1 ? item.title : itemLine(item)
    const note = notes.get(item.id)
    return markup`<li dir="auto"><b>${heading}</b>${note ? ` – ${note}` : null}${paragraphs([item.text])}</li>`
  })
  return markup`${paragraphs([vote?.text ?? ''])}<ul>${items}</ul>`
}

export function lettersFor(
  notice: Notice,
  notes: ReadonlyMap<number, string>,
  base: string,
  t: InvitationTexts,
): (card: Card, enclosed: Enclosures) => Markup {
  const { association, sender, papers, wording, vote } = notice
  const matter = vote ? voteMatter(notice, notes) : meetingMatter(notice, notes, t)
  const named =
    papers.length === 0 ? '' : t('print.papers', { names: t.list(papers.map(({ name }) => name)) })
  const today = dayText(new Date(), notice, t)
  return (card, enclosed) => {
    const { ballot, hasProxyForm } = enclosed
    const dated = card.number === null ? today : `${t('print.number', { number: card.number })} · ${today}`
    const personal = [
      // The code may be on a second sheet, which must not get into another envelope. A slip has the name anyway.
      ballot ? '' : t('join.for', { name: card.name }),
      ...withoutPhone(notice, card, t),
      enclosed.papers.length > 0 ? '' : named,
    ]
    const proxy = `${proxyLimits(notice, t)} ${t(hasProxyForm ? 'print.proxyForm' : 'print.proxy')}`
    const hints = [
      ...termsOf(notice, card, 'letter'),
      ...deadlineOf(notice, card, t),
      advanceOffer(notice, card, t),
      mayGiveProxy(notice, card) ? proxy : '',
    ]
    const remarks = [personal, hints].map((sentences) => sentences.filter(Boolean).join(' '))
    return markup`<article class="addressed"><header dir="auto">${association}</header>
<address><small dir="auto">${sender}</small>${paragraphs(addressLines(card, t))}</address><p class="dated">${dated}</p>
<h2>${subjectOf(notice, t)}</h2>${paragraphs(openingOf(notice, card, 'invitation', t))}${matter}
${vote && waysToVote(notice, vote, card, enclosed)}${access(card, notice, base, t)}
${paragraphs([...remarks, ...guideOf(notice, card, base, t), wording.closing])}
<p class="signed" dir="auto">${signatureOf(notice)}</p>${paragraphs([enclosureLine(enclosed, notice)])}
${ballot && slipOf(notice, ballot, card, t)}</article>\n`
  }
}

/** Without `principal` the name is left to be written in. It holds no link, because it is handed to somebody else. */
export function proxyForm(
  notice: Notice,
  principal: Pick<Holder, 'name' | 'number'> | null,
  t: InvitationTexts,
): Markup {
  const own = principal ? nameAndNumber(principal, t) : ''
  const returnTo = notice.returnTo && formTextsIn(t.language)('returnTo', { address: notice.returnTo })
  return markup`<article><header dir="auto">${notice.association}</header><h2>${t('proxy.title')}</h2>
<div>${paragraphs([notice.title, whenText(notice, t), notice.place])}</div>
${blank(t('proxy.principal'), own)}<p>${t('proxy.gives')}</p>${blank(t('proxy.holder'))}<p>☐ ${postTextsIn(t.language)('proxy.orChair')}</p>
${blank(t('proxy.dated'))}${blank(t('proxy.signature'))}<p>${proxyLimits(notice, t)} ${t('proxy.handIn')}</p>${paragraphs([returnTo])}</article>\n`
}
