import type { Brand } from '../../../edge/branding/brand.ts'
import { documentHeader } from '../../../edge/branding/branding.ts'
import { inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending } from '../../../edge/html/html.ts'
import { Markup, markup } from '../../../edge/html/markup.ts'
import type { Minutes } from '../../minutes/facts.ts'
import { sha256 } from '../../minutes/hashes.ts'
import { newestCode } from '../../minutes/versions.ts'
import { baseName } from '../record/file-name.ts'
import { withPlainSigns } from '../../../hub/controls.ts'
import { printScript, styleFor, tools } from '../record/page.ts'
import type { RecordHead } from '../../store/record.ts'
import type { Words } from '../record/words.ts'
import type { Block, Decision, Piece } from './block.ts'
import { minutesDocument, minutesTexts, type Printing } from './document.ts'
import { draftText } from './long.ts'
import { minutesStyle } from './style.ts'
import type { MinutesTexts } from './wording.ts'

/**
 * A page that is made to be passed on takes the key out of the browser's address, and so out of its printed footer. What
 * stands there instead is the public page on which minutes are checked. Its links have the key only while they are
 * followed, so that a saved page has none.
 */
const script = `${printScript}
addEventListener('DOMContentLoaded', () => {
  if (!document.querySelector('[data-keyless]')) return
  const base = location.href
  const resolving = (element, name, relative = element.getAttribute(name) || '') => () => {
    element.setAttribute(name, new URL(relative, base))
    setTimeout(() => element.setAttribute(name, relative))
  }
  for (const link of document.links) link.onclick = link.onauxclick = resolving(link, 'href')
  for (const form of document.forms) form.onsubmit = resolving(form, 'action')
  history.replaceState(null, '', '../check')
})`

const styleOf = (brand: Brand | null): string => styleFor(brand) + minutesStyle

/** The record's content security policy, but forms may post to the same origin. */
export const minutesPolicy = (brand: Brand | null): string => inlinePolicy(styleOf(brand), script, true)

/** `adding` is null unless the reader may correct and approve the minutes. */
type Reader = Readonly<{
  words: Words
  brand: Brand | null
  adding: { hasApproved: boolean } | null
  editAddress: string | null
  mayAttend: boolean
  printing: Printing
  /** Asks for the same print in another form; empty, or with its question mark. */
  query: string
}>

/** Minutes as an HTML document. */
export function minutesPage(
  head: RecordHead,
  minutes: Minutes,
  { words, brand, adding, editAddress, mayAttend, printing, query }: Reader,
): string {
  const t = minutesTexts(words.language)
  const [first = [], decisions = [], ...sections] = sectionsOf(minutesDocument(minutes, t, printing))
  const withForms = (blocks: readonly Block[]): Markup =>
    markup`${idOf(blocks) === 'signatures' && adding ? forms(minutes, adding.hasApproved, t) : null}${sectionMarkup(blocks, t)}`
  const isKeyless = query !== ''
  const warning = markup`<footer><p>${minutes.facts.long ? t('long.keepAddress') : words('keepAddress')}</p></footer>`
  const body = markup`<script>${new Markup(script)}</script>
<main class="minutes"${isKeyless ? markup` data-keyless` : null}>
<h1 lang="" dir="auto">${head.name}</h1>
${head.final ? null : markup`<p class="provisional">${draftText(minutes.facts, t)}</p>\n`}<p class="buttons">${editAddress ? markup`<a href="${editAddress}">${t('write')}</a>` : null}<a href="minutes.choose">${t('choose')}</a><a href="minutes.docx${query}" download>${t('file.docx')}</a></p>
${blocksMarkup(first, t)}${sectionMarkup(decisions, t)}${links(minutes, query, t)}${sections.map(withForms)}</main>
${isKeyless ? markup`<noscript>${warning}</noscript>` : warning}
`
  return [
    beginning(t.language, `${baseName(head)} – ${t('minutes')}`, styleOf(brand)),
    documentHeader(brand, t('minutes'), tools(head, words, mayAttend, minutes.facts.long && t('long.back')))
      .text,
    body.text,
    ending,
  ].join('')
}

/** Minutes as a later meeting attaches them. They stand below that meeting's address, so they have no links. */
export function attachedPage(
  head: RecordHead,
  minutes: Minutes,
  { words, brand }: Pick<Reader, 'words' | 'brand'>,
): string {
  const t = minutesTexts(words.language)
  const [first = [], ...sections] = sectionsOf(
    minutesDocument(minutes, t).filter(({ type }) => type !== 'link'),
  )
  const body = markup`<script>${new Markup(script)}</script>
<main class="minutes" data-keyless>
<h1 lang="" dir="auto">${head.name}</h1>
${blocksMarkup(first, t)}${sections.map((some) => sectionMarkup(some, t))}</main>
<noscript><footer><p>${words('keepAddress')}</p></footer></noscript>
`
  return [
    beginning(t.language, `${baseName(head)} – ${t('minutes')}`, styleOf(brand)),
    documentHeader(brand, t('minutes'), tools(head, words, false)).text,
    body.text,
    ending,
  ].join('')
}

const backLink = (t: MinutesTexts, address = 'minutes'): Markup =>
  markup`<a href="${address}">${t('toMinutes')}</a>`

/** An extract as an HTML document. `query` asks for the same extract as a file. */
export function extractPage(
  head: RecordHead,
  blocks: readonly Block[],
  { words, brand, query }: Pick<Reader, 'words' | 'brand' | 'query'>,
): string {
  const t = minutesTexts(words.language)
  const [first = [], ...sections] = sectionsOf(blocks)
  const body = markup`<script>${new Markup(script)}</script>
<main class="minutes" data-keyless>
<h1 lang="" dir="auto">${head.name}</h1>
<p class="buttons"><a href="minutes.extract.docx${query}" download>${t('file.docx')}</a><a href="minutes.extract.json${query}" download>${t('extract.file')}</a></p>
${blocksMarkup(first, t)}${sections.map((some) => sectionMarkup(some, t))}</main>
<noscript><footer><p>${words('keepAddress')}</p></footer></noscript>
`
  return [
    beginning(t.language, `${baseName(head)} – ${t('extract')}`, styleOf(brand)),
    documentHeader(brand, t('extract'), markup`${backLink(t)}${tools(head, words, false)}`).text,
    body.text,
    ending,
  ].join('')
}

/** A page beside the minutes, with a form. */
export function formPage(
  head: RecordHead,
  title: string,
  form: Markup,
  { t, brand, back }: Readonly<{ t: MinutesTexts; brand: Brand | null; back?: string }>,
): string {
  return [
    beginning(t.language, `${baseName(head)} – ${title}`, styleOf(brand)),
    documentHeader(brand, t('minutes'), backLink(t, back)).text,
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

function blocksMarkup(blocks: readonly Block[], t: MinutesTexts): Markup[] {
  const hasItems = blocks.some(({ type }) => type === 'item')
  return blocks.map((block) => blockMarkup(block, hasItems, t))
}

const pieceMarkup = ({ text, mark }: Piece): Markup =>
  mark === 'removed'
    ? markup`<del>${text}</del>`
    : mark === 'added'
      ? markup`<ins>${text}</ins>`
      : markup`${text}`

const headMarkup = (cells: readonly string[]): Markup =>
  markup`<thead><tr>${cells.map((cell) => markup`<th scope="col">${cell}</th>`)}</tr></thead>`

function decisionMarkup({ place, subject, wording, result }: Decision): Markup {
  const asked = markup`<p class="${wording === '' ? '' : 'terms'}" lang="" dir="auto">${subject}</p>`
  const adopted =
    wording === '' ? null : markup`<p class="written" lang="" dir="auto">${withPlainSigns(wording)}</p>`
  return markup`<tr><th scope="row">${place.map((one) => markup`<span>${one}</span> `)}</th><td>${asked}${adopted}</td><td dir="auto">${result}</td></tr>\n`
}

function blockMarkup(block: Block, hasItems: boolean, t: MinutesTexts): Markup {
  switch (block.type) {
    case 'facts':
      return markup`<dl>${block.rows.map(([term, value]) => markup`<div><dt>${term}</dt><dd dir="auto">${value}</dd></div>\n`)}</dl>\n`
    case 'warning':
      return markup`<div class="provisional" role="alert">${block.texts.map((text, n) => (n === 0 ? markup`<p><strong>${text}</strong></p>` : markup`<p lang="en">${text}</p>`))}</div>\n`
    case 'section':
      return markup`<h2>${block.title}</h2>\n`
    case 'item':
    case 'part': {
      const tag = block.type === 'part' && hasItems ? 'h4' : 'h3'
      return markup`<${tag} class="${block.type}"><span class="number">${block.number}</span> <span lang="" dir="auto">${block.title}</span></${tag}>\n`
    }
    case 'lines':
      return markup`${block.texts.map((text) => markup`<p dir="auto" class="${block.look ?? ''}">${text}</p>\n`)}`
    case 'text': {
      const label =
        block.label === '' ? null : markup`<b>${t('labelled', { label: block.label, text: '' })}</b>`
      const aside = block.aside ? markup` <bdi class="terms">${block.aside}</bdi>` : null
      return markup`<p class="written">${label}<bdi lang="">${block.pieces.map(pieceMarkup)}</bdi>${aside}</p>\n`
    }
    case 'grid': {
      const rows = block.rows.map(
        (row) => markup`<tr>${row.map((cell) => markup`<td dir="auto">${cell}</td>`)}</tr>\n`,
      )
      return markup`<div class="pasted" tabindex="0"><table lang="">${rows}</table></div>\n`
    }
    case 'decisions':
      return markup`<table class="decisions">
${headMarkup(block.head)}
<tbody>
${block.rows.map(decisionMarkup)}</tbody>
</table>
`
    case 'table': {
      const table = markup`<table class="${block.look === 'wide' ? '' : (block.look ?? '')}">
${headMarkup(block.head)}
<tbody>
${block.rows.map(([first = '', ...cells]) => markup`<tr><th scope="row" lang="" dir="auto">${first}</th>${cells.map((cell) => markup`<td dir="auto">${cell}</td>`)}</tr>\n`)}</tbody>
</table>
`
      return block.look === 'wide' ? markup`<div class="wide" tabindex="0">${table}</div>\n` : table
    }
    case 'link':
      return block.command === undefined
        ? markup`<p class="beside"><a href="${block.path}">${block.label}</a></p>\n`
        : markup`<p class="beside"><a href="${block.path}" download>${block.label}</a> <code lang="en">${block.command}</code></p>\n`
    case 'signatures':
      return markup`<ul class="signatures">${block.roles.map((role) => markup`<li>${role}</li>\n`)}</ul>\n`
  }
}

/** These forms only append notes. An approval is permanent, so its button is behind a question. */
function forms({ text, notes }: Minutes, hasApproved: boolean, t: MinutesTexts): Markup {
  const approval = hasApproved
    ? markup`<p>✓ ${t('youApproved')}</p>`
    : markup`<details><summary>${t('approve')}</summary>
<form method="post" action="minutes#corrections"><p>${t('approveWarning')}</p>
<input type="hidden" name="seen" value="${newestCode(sha256(text ?? ''), notes)}">
<button class="main" name="kind" value="approval">${t('approveNow')}</button></form>
</details>`
  return markup`<div class="add">${correctionForm(t)}
${approval}</div>
`
}

export const correctionForm = (
  t: MinutesTexts,
): Markup => markup`<form method="post" action="minutes#corrections">
<label for="text">${t('correction')}</label>
<textarea id="text" name="text" rows="3" required></textarea>
<button name="kind" value="correction">${t('correct')}</button>
</form>`
