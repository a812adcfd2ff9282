import type { Brand } from '../../../edge/branding/brand.ts'
import { inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending } from '../../../edge/html/html.ts'
import { Markup, markup } from '../../../edge/html/markup.ts'
import { printScript } from '../../../edge/html/print-script.ts'
import type { Minutes } from '../../minutes/facts.ts'
import { printedFacts } from '../../minutes/printed.ts'
import { countCorrections, isApproved, newestCode } from '../../minutes/versions.ts'
import { withoutMendedEntries } from '../../minutes/mended-entries.ts'
import { baseName } from '../record/file-name.ts'
import { headerWithTools, keyWarning, styleFor, tools } from '../record/page.ts'
import type { RecordHead } from '../../store/record.ts'
import type { Words } from '../record/words.ts'
import type { Block, Printed } from './block.ts'
import { blocksMarkup } from './block-markup.ts'
import { minutesTexts, type Printing } from './document.ts'
import { associationOf } from './head.ts'
import { draftText } from './long.ts'
import { minutesStyle } from './style.ts'
import { subjectOf, votesOf } from './votes.ts'
import type { MinutesTexts } from './wording.ts'
import { draftNotice, draftScript, draftStyle, lastCorrection } from './draft-notice.ts'

const script = `${draftScript}
${printScript}`

export const styleOf = (brand: Brand | null): string => styleFor(brand) + minutesStyle + draftStyle

/** The record's content security policy, but forms may post to the same origin. */
export const minutesPolicy = (brand: Brand | null): string => inlinePolicy(styleOf(brand), script, true)

type Adding = Readonly<{ person: number; hasApproved: boolean }>

/** `adding` is null unless the reader may correct and approve the minutes. */
type Reader = Readonly<{
  words: Words
  brand: Brand | null
  adding: Adding | null
  editAddress: string | null
  sending: Sending | null
  backAddress: string | null
  isKeyShown: boolean
  printing: Printing
  /** Set if the short minutes give those present only as a number. */
  isCrowded: boolean
  /** Set if there are no short minutes, since the full version was approved. */
  isOnlyFull: boolean
}>

/** The query that asks for this print; empty, or with its question mark. */
export function queryOf({ isShort, withAttendance, without = [], persons = [] }: Printing): string {
  const options = [
    ...(isShort ? ['form=short'] : []),
    ...(withAttendance ? ['with=attendance'] : []),
    ...without.map((list) => `without=${list}`),
    ...(persons.length > 0 ? ['persons=yes'] : []),
  ]
  return options.length > 0 ? `?${options.join('&')}` : ''
}

/** On paper it takes the place of the page's header. */
function letterhead({ above }: Printed, brand: Brand | null): Markup | null {
  const name = above || (brand?.name ?? '')
  const logo = brand?.logo ? markup`<img src="${brand.logo.url}" alt="">` : null
  return name === '' ? null : markup`<p class="letterhead" lang="" dir="auto">${logo}${name}</p>\n`
}

/** A print repeats it on each sheet. */
const footMarkup = ({ foot, codes }: Printed): Markup =>
  markup`<div class="foot"><p lang="" dir="auto">${foot}</p>${codes.map((code) => markup`<p>${code}</p>\n`)}</div>\n`

type Sheet = Readonly<{
  isShort: boolean
  /** What stands before the short minutes, and below the title of the full version. It is not printed. */
  actions: Markup | null
  body: Markup
}>

const sheetMarkup = (printed: Printed, brand: Brand | null, { isShort, actions, body }: Sheet): Markup =>
  markup`<script>${new Markup(script)}</script>
<main class="minutes${isShort ? ' short' : ''}">
${isShort ? markup`${actions}${letterhead(printed, brand)}` : null}<h1 lang="" dir="auto">${printed.title}</h1>
${isShort ? null : actions}${body}${footMarkup(printed)}</main>
`

function printedMarkup({ blocks }: Printed, t: MinutesTexts): Markup {
  const [first = [], ...sections] = sectionsOf(blocks)
  return markup`${blocksMarkup(first, t)}${sections.map((some) => sectionMarkup(some, t))}`
}

/** The bar above the minutes. `state` says what they still need. */
export const barMarkup = (state: string, buttons: Markup, t: MinutesTexts): Markup =>
  markup`<nav class="minutes-bar" aria-label="${t('minutes')}"><p>${state}</p>${buttons}</nav>\n`

/** `address` leads to the page that shows the mail, and sends it. */
export type Sending = Readonly<{ state: 'unsent' | 'waiting' | 'unreached' | 'sent'; address: string }>

function barOf(
  { hash, notes, facts }: Minutes,
  { editAddress, sending, printing, isOnlyFull, words }: Reader,
  t: MinutesTexts,
): Markup {
  const otherForm = queryOf({ isShort: !printing.isShort, persons: printing.persons ?? [] })
  const more = [
    isOnlyFull ? null : markup`<a href="minutes${otherForm}">${t(printing.isShort ? 'full' : 'short')}</a>`,
    markup`<a href="minutes.choose">${t('choose')}</a>`,
    markup`<a href="minutes.docx${queryOf(printing)}" download>${t('file.docx')}</a>`,
  ]
  const buttons = markup`<details><summary>${t('bar.more')}</summary><div>${more}</div></details>
${editAddress && markup`<a href="${editAddress}">${t('bar.edit')}</a>`}<button type="button" id="print" hidden>${words('print')}</button>`
  if (sending?.state === 'unsent')
    return barMarkup(
      t('bar.unsent'),
      markup`${buttons}<a class="main" href="${sending.address}">${t('bar.send')}</a>`,
      t,
    )
  if (sending?.state === 'unreached' && !isApproved(notes))
    return barMarkup(
      t('bar.unreached'),
      markup`${buttons}<a href="${sending.address}">${t('bar.who')}</a>`,
      t,
    )
  if (sending && !isApproved(notes)) return barMarkup(t(`bar.${sending.state}`), buttons, t)
  return barMarkup(hash === null || facts.long || isApproved(notes) ? '' : t('bar.unapproved'), buttons, t)
}

function shortBody(minutes: Minutes, printed: Printed, reader: Reader, t: MinutesTexts): Markup {
  const { adding, printing, isCrowded } = reader
  // The forms lead back to `#corrections`, whose heading is there only once something is corrected.
  const hasAnchor = printed.blocks.some((block) => 'id' in block && block.id === 'corrections')
  const withList = queryOf({ ...printing, withAttendance: true })
  return markup`${printedMarkup(printed, t)}<nav aria-label="${t('downloads')}"><ul>
${isCrowded && !printing.withAttendance ? markup`<li><a href="minutes${withList}">${t('withAttendance')}</a></li>` : null}
<li><a href="minutes.txt${queryOf(printing)}" download>${t('file.text')}</a></li>
<li><a href="check">${t('check')}</a></li>
</ul></nav>
<div${hasAnchor ? null : markup` id="corrections"`}>${adding ? forms(minutes, adding, printing, t) : null}</div>\n`
}

function fullBody(minutes: Minutes, printed: Printed, { adding, printing }: Reader, t: MinutesTexts): Markup {
  const [first = [], decisions = [], ...sections] = sectionsOf(printed.blocks)
  const withForms = (blocks: readonly Block[]): Markup =>
    markup`${idOf(blocks) === 'signatures' && adding ? forms(minutes, adding, printing, t) : null}${sectionMarkup(blocks, t)}`
  return markup`${blocksMarkup(first, t)}${sectionMarkup(decisions, t)}${links(minutes, queryOf(printing), t)}${sections.map(withForms)}`
}

/** Minutes as an HTML document. */
export function minutesPage(head: RecordHead, minutes: Minutes, printed: Printed, reader: Reader): string {
  const { words, brand, backAddress, printing } = reader
  const { isShort = false } = printing
  const t = minutesTexts(words.language)
  const draft = head.final ? null : markup`<p class="provisional">${draftText(minutes.facts, t)}</p>\n`
  const back = markup`<a href="${backAddress}">${minutes.facts.long ? t('long.back') : words('back')}</a>`
  const body = (isShort ? shortBody : fullBody)(minutes, printed, reader, t)
  return [
    beginning(t.language, `${baseName(head)} – ${t('minutes')}`, styleOf(brand)),
    headerWithTools(brand, associationOf(minutes.facts), t('minutes'), markup`${backAddress ? back : null}`),
    barOf(minutes, reader, t).text,
    keyWarning(words, reader.isKeyShown),
    sheetMarkup(printed, brand, { isShort, actions: draft, body }).text,
    ending,
  ].join('')
}

/**
 * Minutes as a later meeting attaches them. They stand below that meeting's address, so their only link is `fullAddress`, which
 * the short minutes have.
 */
export function attachedPage(
  head: RecordHead,
  printed: Printed,
  {
    words,
    brand,
    facts,
    fullAddress,
    isKeyShown,
  }: Pick<Reader, 'words' | 'brand' | 'isKeyShown'> & Pick<Minutes, 'facts'> & { fullAddress: string | null },
): string {
  const t = minutesTexts(words.language)
  const blocks = printed.blocks.filter(({ type }) => type !== 'link')
  const actions =
    fullAddress === null ? null : markup`<p class="buttons"><a href="${fullAddress}">${t('full')}</a></p>\n`
  const body = printedMarkup({ ...printed, blocks }, t)
  return [
    beginning(t.language, `${baseName(head)} – ${t('minutes')}`, styleOf(brand)),
    headerWithTools(brand, associationOf(facts), t('minutes'), tools(head, words, false)),
    keyWarning(words, isKeyShown),
    sheetMarkup(printed, brand, { isShort: fullAddress !== null, actions, body }).text,
    ending,
  ].join('')
}

const backLink = (t: MinutesTexts): Markup => markup`<a href="minutes?form=short">${t('toMinutes')}</a>`

/** An extract as an HTML document. `query` asks for the same extract as a file. */
export function extractPage(
  head: RecordHead,
  printed: Printed,
  { words, brand, query, isKeyShown }: Pick<Reader, 'words' | 'brand' | 'isKeyShown'> & { query: string },
): string {
  const t = minutesTexts(words.language)
  const actions = markup`<p class="buttons"><a href="minutes.extract.docx${query}" download>${t('file.docx')}</a><a href="minutes.extract.json${query}" download>${t('extract.file')}</a></p>\n`
  const body = printedMarkup(printed, t)
  return [
    beginning(t.language, `${baseName(head)} – ${t('extract')}`, styleOf(brand)),
    headerWithTools(brand, printed.above, t('extract'), markup`${backLink(t)}${tools(head, words, false)}`),
    keyWarning(words, isKeyShown),
    sheetMarkup(printed, brand, { isShort: true, actions, body }).text,
    ending,
  ].join('')
}

/** A page beside the minutes, with a form. */
export function formPage(
  head: RecordHead,
  title: string,
  form: Markup,
  { t, brand, facts }: Pick<Minutes, 'facts'> & Readonly<{ t: MinutesTexts; brand: Brand | null }>,
): string {
  return [
    beginning(t.language, `${baseName(head)} – ${title}`, styleOf(brand)),
    headerWithTools(brand, associationOf(facts), t('minutes'), backLink(t)),
    markup`<main class="minutes">\n<h1>${title}</h1>\n${form}</main>\n`.text,
    ending,
  ].join('')
}

const idOf = ([first]: readonly Block[]): string => (first?.type === 'section' ? first.id : '')

const sectionMarkup = (blocks: readonly Block[], t: MinutesTexts): Markup =>
  markup`<section id="${idOf(blocks)}">${blocksMarkup(blocks, t)}</section>\n`

/** The blocks before the first section, and those of each section. */
function sectionsOf(blocks: readonly Block[]): Block[][] {
  const starts = [0, ...blocks.flatMap(({ type }, n) => (type === 'section' ? [n] : []))]
  return starts.map((start, n) => blocks.slice(start, starts[n + 1]))
}

const links = (
  { facts }: Minutes,
  query: string,
  t: MinutesTexts,
): Markup => markup`<nav aria-label="${t('downloads')}"><ul>
<li><a href="check">${t('check')}</a></li>
<li><a href="minutes.txt${query}" download>${t('file.text')}</a></li>
${facts.long ? null : markup`<li><a href="minutes.csv" download>${t('file.attendance')}</a></li>`}
<li><a href="minutes.questions.csv" download>${t('file.votes')}</a></li>
<li><a href="minutes.json" download>${t('file.data')}</a></li>
<li><a href="record">${t('transcript')}</a></li>
</ul></nav>
`

/** These forms only append notes. An approval is permanent, so its button is behind a question. */
function forms(
  minutes: Minutes,
  { person, hasApproved }: Adding,
  { isShort = false }: Printing,
  t: MinutesTexts,
): Markup {
  const { hash, notes } = minutes
  const action = `minutes${queryOf({ isShort })}#corrections`
  const approval = hasApproved
    ? markup`<p>✓ ${t('youApproved')}</p>`
    : markup`<details><summary>${t('approve')}</summary>
<form method="post" action="${action}"><p>${t('approveWarning')}</p>
<input type="hidden" name="seen" value="${newestCode(hash ?? '', notes)}">
<input type="hidden" name="seenCorrections" value="${countCorrections(notes)}">
<button class="main" name="kind" value="approval">${t('approveNow')}</button></form>
</details>`
  // Approved minutes have no way to the form in which they were edited.
  const unsavedEdit = isApproved(notes) ? draftNotice(minutes, person, 'edit', t) : null
  return markup`<div class="add">${unsavedEdit}${correctionForm(minutes, { isShort, person }, t)}
${approval}</div>
`
}

/** A correction of the whole is pointed out at every decision, so the form asks for its place. */
function decisionChoice(minutes: Minutes, t: MinutesTexts): Markup | null {
  const options = votesOf(withoutMendedEntries(printedFacts(minutes)))
    .filter(({ poll }) => poll.decision?.outcome)
    .map(
      (vote) =>
        markup`<option value="${vote.poll.id}">${t('labelled', { label: t('vote', { number: vote.number }), text: vote.poll.annulled ? t('annulledTitle', { question: subjectOf(vote) }) : subjectOf(vote) })}</option>`,
    )
  if (options.length === 0) return null
  return markup`<label for="poll">${t('correct.where')}</label><select id="poll" name="poll"><option value="">${t('choose.whole')}</option>${options}</select>`
}

/** Readers share this page, so the form's id is not drawn. It is new after each note that is saved. */
export const correctionForm = (
  minutes: Minutes,
  { isShort, person, text = '' }: Readonly<{ isShort: boolean; person: number; text?: string | undefined }>,
  t: MinutesTexts,
): Markup => markup`${draftNotice(minutes, person, 'correct', t)}<form id="correct" method="post" action="minutes?${isShort ? 'form=short&' : ''}request=${minutes.facts.version}-${minutes.notes.length}#corrections">
${decisionChoice(minutes, t)}<label for="text">${t('correction')}</label>
<textarea ${lastCorrection(minutes)} id="text" name="text" rows="3" required>${text}</textarea>
<button name="kind" value="correction">${t('correct')}</button>
</form>`
