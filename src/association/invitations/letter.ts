import { type Markup, markup } from '../../edge/html/markup.ts'
import { access } from './access.ts'
import type { Card } from './links.ts'
import type { Holder } from './list.ts'
import {
  agendaHeading,
  dayText,
  factLines,
  type InvitationTexts,
  itemLine,
  type Notice,
  postTextsIn,
  whenText,
} from './notice.ts'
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

// With the page's margin, the address is from 50 to 90 mm below the top, and 25 mm from the left or 110 mm from it.
// That is in the window of an envelope for a sheet that is folded twice.
export const letterStyle = `
.letter article { padding: 0 7mm 0 12mm; font-size: 10pt; line-height: 1.27; }
.letter article > * + * { margin-top: 3mm; }
.letter p, .letter li { white-space: pre-line; overflow-wrap: anywhere; }
.letter header { height: 33mm; padding-top: 6mm; overflow: hidden; font-size: 14pt; font-weight: 700; line-height: 1.2; }
.letter address { width: 80mm; min-height: 45mm; margin: 0; padding-top: 8mm; font-style: normal; line-height: 1.25; }
.letter.right address { margin-left: 85mm; }
.letter address small { display: block; margin-bottom: 3mm; overflow: hidden; font-size: 7pt; text-decoration: underline; text-overflow: ellipsis; white-space: nowrap; }
.letter .dated { text-align: end; }
.letter .access { gap: 4mm; padding: 1mm 3mm 1mm 1mm; border: .3mm solid #000; }
.letter .facts { font-weight: 700; }
.letter h3 { break-after: avoid; }
.letter li p { margin: .5mm 0 1.5mm 6mm; }
.letter .signed { break-inside: avoid; break-before: avoid; }
.letter .blank { min-height: 18mm; padding-top: 9mm; }
.letter .blank span { display: block; min-height: 6mm; border-bottom: .2mm solid #000; font-size: 12pt; }
.letter .blank small { font-size: 8.5pt; }
`

export const paragraphs = (texts: readonly string[]): Markup[] =>
  texts.filter((text) => text !== '').map((text) => markup`<p dir="auto">${text}</p>`)

/** A line to write on. */
export const blank = (label: string, text = ''): Markup =>
  markup`<div class="blank"><span dir="auto">${text}</span><small>${label}</small></div>`

const factsOf = (notice: Notice, t: InvitationTexts): Markup =>
  markup`<div class="facts">${paragraphs(factLines(notice, t))}</div>`

/** Where English is spoken, the postcode follows the town. */
function addressLines({ name, postal }: Holder, { language }: InvitationTexts): string[] {
  const { street, postcode, town, country } = postal
  const place = language === 'en' ? [town, postcode] : [postcode, town]
  return [name, street ?? '', place.filter(Boolean).join(' '), country ?? '']
}

/** `hasForm`: a proxy form follows it. */
export function lettersFor(
  notice: Notice,
  base: string,
  hasForm: boolean,
  t: InvitationTexts,
): (card: Card) => Markup {
  const { association, papers, wording } = notice
  const items = notice.agenda.map(
    (item) => markup`<li dir="auto">${itemLine(item)}${paragraphs([item.text])}</li>`,
  )
  const agenda =
    items.length === 0 ? null : markup`<div><h3>${agendaHeading(notice, t)}</h3><ul>${items}</ul></div>`
  const named =
    papers.length === 0 ? '' : t('print.papers', { names: t.list(papers.map(({ name }) => name)) })
  const proxy = `${proxyLimits(notice, t)} ${t(hasForm ? 'print.proxyForm' : 'print.proxy')}`
  const [facts, today] = [factsOf(notice, t), dayText(new Date(), notice, t)]
  const subject = notice.vote
    ? postTextsIn(t.language)(notice.vote.nominationsUntil ? 'print.nominations' : 'print.subject', {
        title: notice.title,
      })
    : t('print.subject', { title: notice.title })
  return (card) => {
    const dated = card.number === null ? today : `${t('print.number', { number: card.number })} · ${today}`
    // The code may be on a second sheet, which must not get into another envelope.
    const personal = [t('join.for', { name: card.name }), ...withoutPhone(notice, card, t), named]
    const hints = [
      ...termsOf(notice, card, t),
      ...deadlineOf(notice, card, t),
      ...[advanceOffer(notice, card, t)].filter(Boolean),
      ...(mayGiveProxy(notice, card) ? [proxy] : []),
    ]
    return markup`<article><header dir="auto">${association}</header>
<address><small dir="auto">${association}</small>${paragraphs(addressLines(card, t))}</address><p class="dated">${dated}</p>
<h2>${subject}</h2>${paragraphs(openingOf(notice, card, 'invitation', t))}${facts}
${paragraphs([notice.vote?.text ?? ''])}${agenda}${access(card, notice, base, t)}${paragraphs([personal.join(' '), hints.join(' '), ...guideOf(notice, card, base, t), wording.closing])}
<p class="signed" dir="auto">${signatureOf(notice)}</p></article>\n`
  }
}

/** Without `principal` the name is left to be written in. It holds no link, because it is handed to somebody else. */
export function proxyForm(
  notice: Notice,
  principal: Pick<Holder, 'name' | 'number'> | null,
  t: InvitationTexts,
): Markup {
  const { name = '', number = null } = principal ?? {}
  const own = number === null ? name : `${name}, ${t('print.number', { number })}`
  return markup`<article><header dir="auto">${notice.association}</header><h2>${t('proxy.title')}</h2>
<div>${paragraphs([notice.title, whenText(notice, t), notice.place])}</div>
${blank(t('proxy.principal'), own)}<p>${t('proxy.gives')}</p>${blank(t('proxy.holder'))}<p>☐ ${postTextsIn(t.language)('proxy.orChair')}</p>
${blank(t('proxy.dated'))}${blank(t('proxy.signature'))}<p>${proxyLimits(notice, t)} ${t('proxy.handIn')}</p></article>\n`
}
