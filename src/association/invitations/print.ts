import { setImmediate as breathe } from 'node:timers/promises'
import { correction, generate } from 'lean-qr'
import { toSvgPath } from 'lean-qr/extras/svg'
import { commonStyle, inlinePolicy } from '../../edge/document.ts'
import { beginning, ending } from '../../edge/html.ts'
import { type Markup, markup } from '../../edge/markup.ts'
import { codeText } from './codes.ts'
import { type Card, linkOf } from './links.ts'
import { agendaLines, factLines, type InvitationTexts, type Notice, textsIn, whenText } from './notice.ts'

const cardsPerPage = 8

// The sizes fit both A4 and Letter.
const style = `${commonStyle}
@page { margin: 12mm; }
.tools { position: sticky; left: 0; display: flex; flex-wrap: wrap; align-items: center; gap: .5rem 1rem; max-width: 206mm; margin: 0 auto; padding: 1rem; }
.tools p { flex: 1 1 14rem; }
.sheet { box-sizing: content-box; width: 184mm; margin: 0 auto 1rem; padding: 10mm; background: #fff; color: #000; font-size: 10.5pt; line-height: 1.35; break-after: page; }
.sheet:last-of-type { break-after: auto; }
.cards { display: grid; grid-template-columns: 92mm 92mm; }
.cards article { display: grid; align-content: space-between; gap: 1mm; min-height: 62mm; padding: 3mm 4mm; border: .2mm dashed #888; font-size: 8pt; break-inside: avoid; }
h2 { font-size: 12pt; line-height: 1.2; }
h2 small { font-size: 8.5pt; font-weight: 400; }
.access { display: grid; grid-template-columns: auto minmax(0, 1fr); align-items: center; gap: 2mm; break-inside: avoid; }
.access div { display: grid; gap: 1mm; }
svg { width: 33mm; height: 33mm; }
.code { font: 700 13pt/1.2 ui-monospace, 'DejaVu Sans Mono', Consolas, monospace; white-space: nowrap; }
.letter article { padding: 8mm 12mm; }
.letter article > * + * { margin-top: 5mm; }
.letter .to { margin: 22mm 0 18mm; }
.letter .access { gap: 5mm; padding: 3mm; border: .3mm solid #000; }
.letter svg { width: 40mm; height: 40mm; }
.letter .code { font-size: 16pt; }
h3 { font-size: 11pt; }
@media print { :root { background: #fff; } .tools { display: none; } .sheet { margin: 0 auto; padding: 0; } }
`
const script = "document.querySelector('button').onclick = () => print()"

export const printPolicy = inlinePolicy(style, script)

function qrCode(link: string): Markup {
  const code = generate(link, { minCorrectionLevel: correction.M })
  const side = code.size + 8
  return markup`<svg viewBox="-4 -4 ${side} ${side}" shape-rendering="crispEdges" aria-hidden="true"><path d="${toSvgPath(code)}"/></svg>`
}

const nameOf = ({ name, number }: Card, t: InvitationTexts): Markup =>
  markup`<bdi>${name}</bdi>${number === null ? null : markup` <small>${t('print.number', { number })}</small>`}`

const access = ({ key, code, isGuest }: Card, meeting: number, base: string, t: InvitationTexts): Markup =>
  markup`<div class="access">${qrCode(linkOf(base, meeting, key))}<div><p>${t('print.how')}</p>
<p><b>${base.replace(/^https:\/\//, '')}/join</b></p><p class="code">${codeText(code)}</p><p>${t(isGuest ? 'notice.guest' : 'print.personal')}</p></div></div>`

function cardsFor(notice: Notice, base: string, t: InvitationTexts): (card: Card) => Markup {
  const head = markup`<p><b>${notice.association}</b><br>${notice.title}<br>${whenText(notice, t)}</p>`
  return (card) =>
    markup`<article>${head}<h2>${nameOf(card, t)}</h2>${access(card, notice.id, base, t)}</article>\n`
}

function lettersFor(notice: Notice, base: string, t: InvitationTexts): (card: Card) => Markup {
  const facts = markup`<div><h3>${notice.title}</h3>${factLines(notice, t).map((line) => markup`<p>${line}</p>`)}</div>`
  const items = agendaLines(notice).map((line) => markup`<li>${line}</li>`)
  const agenda =
    items.length === 0 ? null : markup`<div><h3>${t('notice.agenda')}</h3><ul>${items}</ul></div>`
  return (card) => markup`<article><p><b>${notice.association}</b></p><h2 class="to">${nameOf(card, t)}</h2>
<p>${t('notice.greeting', { name: card.name })}</p><p>${t('notice.invites')}</p>
${facts}${access(card, notice.id, base, t)}${agenda}</article>\n`
}

/** Cards to cut out, or a letter each, in the association's language. */
export async function printedPages(
  form: 'cards' | 'letters',
  notice: Notice,
  cards: readonly Card[],
  base: string,
): Promise<string> {
  const t = textsIn(notice.language)
  const [draw, perPage, look] =
    form === 'cards'
      ? [cardsFor(notice, base, t), cardsPerPage, 'cards']
      : [lettersFor(notice, base, t), 1, 'letter']
  const sheets: Markup[] = []
  for (let at = 0; at < cards.length; at += perPage) {
    sheets.push(markup`<section class="sheet ${look}">${cards.slice(at, at + perPage).map(draw)}</section>\n`)
    // A meeting may be running in this process.
    await breathe()
  }
  const body = markup`<header class="tools"><button type="button" class="main">${t('print.now')}</button>
<p>${t('print.about', { n: cards.length })}</p></header>\n<main>${sheets}</main>`
  return `${beginning(t.language, notice.title, style)}${body.text}<script>${script}</script>\n${ending}`
}
