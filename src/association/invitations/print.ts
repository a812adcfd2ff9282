import { setImmediate as breathe } from 'node:timers/promises'
import { formTextsIn } from '../../meeting/api.ts'
import { commonStyle, inlinePolicy } from '../../edge/html/document.ts'
import { beginning, ending } from '../../edge/html/html.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { access } from './access.ts'
import { type Form, votingForm } from './form.ts'
import { formStyle } from './form-questions.ts'
import { lettersFor, letterStyle, proxyForm } from './letter.ts'
import type { Card } from './links.ts'
import type { Holder } from './list.ts'
import {
  type InvitationTexts,
  type Notice,
  postTextsIn,
  textsIn,
  lastMomentText,
  whenText,
} from './notice.ts'
import { mayGiveProxy } from './passages.ts'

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
h3 { font-size: 11pt; }${letterStyle}${formStyle}@media print { :root { background: #fff; } .tools { display: none; } .sheet { margin: 0 auto; padding: 0; } }
`
const script = "document.querySelector('button').onclick = () => print()"

export const printPolicy = inlinePolicy(style, script)

const nameOf = ({ name, number }: Card, t: InvitationTexts): Markup =>
  markup`<bdi>${name}</bdi>${number === null ? null : markup` <small>${t('print.number', { number })}</small>`}`

function cardsFor(notice: Notice, base: string, t: InvitationTexts): (card: Card) => Markup {
  const when = notice.vote
    ? postTextsIn(t.language)('ends', { when: lastMomentText(notice, t, notice.vote.until) })
    : whenText(notice, t)
  const head = markup`<p><b>${notice.association}</b><br>${notice.title}<br>${when}</p>`
  return (card) =>
    markup`<article>${head}<h2>${nameOf(card, t)}</h2>${access(card, notice, base, t)}</article>\n`
}

const sheet = (look: string, content: Markup | Markup[]): Markup =>
  markup`<section class="sheet ${look}">${content}</section>\n`

function documentOf(
  title: string,
  about: string | Markup,
  sheets: readonly Markup[],
  t: InvitationTexts,
): string {
  const body = markup`<header class="tools"><button type="button" class="main">${t('print.now')}</button>
<p>${about}</p></header>\n<main>${sheets}</main>`
  return `${beginning(t.language, title, style)}${body.text}<script>${script}</script>\n${ending}`
}

export type Layout = Readonly<{
  form: 'cards' | 'letters'
  /** The side of the envelope's window. */
  window: 'left' | 'right'
  /** Whether a proxy form follows each letter. */
  withForm: boolean
  isSample?: boolean
}>

/** Cards to cut out, or a letter each, in the association's language. `voting` follows the letter of each who has a vote. */
export async function printedPages(
  { form, window, withForm, isSample }: Layout,
  notice: Notice,
  cards: readonly Card[],
  base: string,
  voting: Form | null,
): Promise<string> {
  const t = textsIn(notice.language)
  const [draw, perPage, look] =
    form === 'cards'
      ? [cardsFor(notice, base, t), cardsPerPage, 'cards']
      : [lettersFor(notice, base, withForm, t), 1, `letter ${window}`]
  const sheets: Markup[] = []
  for (let at = 0; at < cards.length; at += perPage) {
    const some = cards.slice(at, at + perPage)
    sheets.push(sheet(look, some.map(draw)))
    for (const card of form === 'letters' ? some : [])
      if (voting && card.hasVote) sheets.push(sheet('letter form', votingForm(notice, voting, card, t)))
    for (const card of form === 'letters' && withForm ? some : [])
      if (mayGiveProxy(notice, card)) sheets.push(sheet('letter', proxyForm(notice, card, t)))
    // A meeting may be running in this process.
    await breathe()
  }
  return documentOf(
    notice.title,
    isSample ? t('print.sample') : t('print.about', { n: cards.length }),
    sheets,
    t,
  )
}

/** Letters count as printed once they are opened, so a reload or a second press finds nobody who needs one. */
export function reprintPage({ form, window, withForm }: Layout, notice: Notice): string {
  const t = textsIn(notice.language)
  const again = `?form=${form}&group=unmailed&window=${window}&withForm=${withForm}`
  const about = markup`${t('print.done')} <a href="${again}">${t('print.again')}</a>`
  return documentOf(notice.title, about, [], t)
}

export function proxyPage(notice: Notice, principal: Holder | null): string {
  const t = textsIn(notice.language)
  return documentOf(
    t('proxy.title'),
    t('proxy.handIn'),
    [sheet('letter', proxyForm(notice, principal, t))],
    t,
  )
}

export function formPage(notice: Notice, form: Form, voter: Holder): string {
  const t = textsIn(notice.language)
  return documentOf(
    notice.title,
    formTextsIn(t.language)('handIn'),
    [sheet('letter form', votingForm(notice, form, voter, t))],
    t,
  )
}
