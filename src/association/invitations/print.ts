import { setImmediate as breathe } from 'node:timers/promises'
import type { ISql } from 'postgres'
import { ballotStyle, formTextsIn } from '../../meeting/api.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { printPage, printPolicyFor, sheet, sheetStyle } from '../../edge/html/print-page.ts'
import { access } from './access.ts'
import { enclosedFor, type EnclosureChoice, printingAdvice, readEnclosures } from './enclosures.ts'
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
import { readQuestionNotes } from './question-notes.ts'

const cardsPerPage = 8

const style = `${sheetStyle}.cards { display: grid; grid-template-columns: 92mm 92mm; }
.cards article { display: grid; align-content: space-between; gap: 1mm; min-height: 62mm; padding: 3mm 4mm; border: .2mm dashed #888; font-size: 8pt; break-inside: avoid; }
h2 { font-size: 12pt; line-height: 1.2; }
h2 small { font-size: 8.5pt; font-weight: 400; }
.access { display: grid; grid-template-columns: auto minmax(0, 1fr); align-items: center; gap: 2mm; break-inside: avoid; }
.access div { display: grid; gap: 1mm; }
svg { width: 33mm; height: 33mm; }
.code { font: 700 13pt/1.2 ui-monospace, 'DejaVu Sans Mono', Consolas, monospace; white-space: nowrap; }
h3 { font-size: 11pt; }${letterStyle}${formStyle}${ballotStyle}`

export const printPolicy = printPolicyFor(style)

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

function documentOf(
  title: string,
  about: string | Markup,
  sheets: readonly Markup[],
  t: InvitationTexts,
  more: readonly Markup[] = [],
): string {
  const advice = [markup`<p>${about}</p>`, ...more]
  return printPage({ language: t.language, title, style, button: t('print.now'), advice, sheets })
}

export type Layout = EnclosureChoice &
  Readonly<{
    form: 'cards' | 'letters'
    /** The side of the envelope's window. */
    window: 'left' | 'right'
  }>

type Printing = Readonly<{ layout: Layout; notice: Notice; cards: readonly Card[]; base: string }>
type Printed = Readonly<{ sheets: Markup[]; advice: Markup[] }>

async function printCards({ notice, cards, base }: Printing, t: InvitationTexts): Promise<Printed> {
  const draw = cardsFor(notice, base, t)
  const sheets: Markup[] = []
  for (let at = 0; at < cards.length; at += cardsPerPage) {
    sheets.push(sheet('cards', cards.slice(at, at + cardsPerPage).map(draw)))
    // A meeting may be running in this process.
    await breathe()
  }
  return { sheets, advice: printingAdvice(notice, []) }
}

async function printLetters(sql: ISql, printing: Printing, t: InvitationTexts): Promise<Printed> {
  const { layout, notice, cards, base } = printing
  const all = await readEnclosures(sql, notice, layout)
  const draw = lettersFor(notice, await readQuestionNotes(sql, notice), base, t)
  const sheets: Markup[] = []
  for (const card of cards) {
    const enclosed = enclosedFor(all, notice, card)
    sheets.push(sheet(`letter ${layout.window}`, draw(card, enclosed)))
    if (enclosed.ballot) sheets.push(sheet('ballots', enclosed.ballot.paper))
    if (enclosed.form) sheets.push(sheet('letter form', votingForm(notice, enclosed.form, card, t)))
    if (enclosed.hasProxyForm) sheets.push(sheet('letter', proxyForm(notice, card, t)))
    await breathe()
  }
  const letters = cards.map((card) => enclosedFor(all, notice, card))
  return { sheets, advice: printingAdvice(notice, letters) }
}

/** Cards to cut out, or a letter each with its enclosures, in the association's language. */
export async function printedPages(sql: ISql, printing: Printing): Promise<string> {
  const { layout, notice, cards } = printing
  const t = textsIn(notice.language)
  const { sheets, advice } = await (layout.form === 'cards'
    ? printCards(printing, t)
    : printLetters(sql, printing, t))
  const about = layout.isSample ? t('print.sample') : t('print.about', { n: cards.length })
  return documentOf(notice.title, about, sheets, t, advice)
}

/** Letters count as printed once they are opened, so a reload or a second press finds nobody who needs one. */
export function reprintPage({ form, window, withForm, withPapers }: Layout, notice: Notice): string {
  const t = textsIn(notice.language)
  const again = `?form=${form}&group=unmailed&window=${window}&withForm=${withForm}&withPapers=${withPapers}`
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
