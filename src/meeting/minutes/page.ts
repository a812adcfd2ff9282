import type { Brand } from '../../edge/brand.ts'
import { documentHeader } from '../../edge/branding.ts'
import { inlinePolicy } from '../../edge/document.ts'
import { beginning, ending } from '../../edge/html.ts'
import { Markup, markup } from '../../edge/markup.ts'
import { baseName } from '../record/file-name.ts'
import { printScript, styleFor, tools } from '../record/page.ts'
import type { RecordHead } from '../record/record.ts'
import type { Block } from './block.ts'
import { type Language, minutesDocument } from './document.ts'
import type { Minutes } from './facts.ts'

/** The record's content security policy, but forms may post to the same origin. */
export const minutesPolicy = (brand: Brand | null): string => inlinePolicy(styleFor(brand), printScript, true)

/** Minutes as an HTML document. `mayAdd`: whether the reader may correct and approve them. */
export function minutesPage(
  head: RecordHead,
  minutes: Minutes,
  { language, brand, mayAdd }: { language: Language; brand: Brand | null; mayAdd: boolean },
): string {
  const { words, own } = language
  const blocks = minutesDocument(minutes, language)
  const first = blocks.findIndex(({ type }) => type === 'section')
  const body = markup`<script>${new Markup(printScript)}</script>
<main class="minutes">
<h1 lang="" dir="auto">${head.name}</h1>
${head.final ? null : markup`<p class="provisional">${own.draft}</p>\n`}${blocks.slice(0, first).map(blockMarkup)}${files(language)}${passages(blocks.slice(first))}${mayAdd ? forms(language) : null}</main>
<footer><p>${words.keepAddress}</p></footer>
`
  return [
    beginning(words.language, `${baseName(head)} – ${own.minutes}`, styleFor(brand)),
    documentHeader(brand, own.minutes, tools(head, words)).text,
    body.text,
    ending,
  ].join('')
}

const isHeading = (block: Block | undefined): boolean => block !== undefined && 'title' in block

/** Wraps headings with what follows them, to be printed on one sheet. Signatures stay with the digest that they confirm. */
function passages(blocks: readonly Block[]): Markup[] {
  const starts = blocks.flatMap((block, n) =>
    isHeading(block) && !isHeading(blocks[n - 1]) && blocks[n + 1]?.type !== 'signatures' ? [n] : [],
  )
  return starts.map(
    (start, n) => markup`<div class="passage">${blocks.slice(start, starts[n + 1]).map(blockMarkup)}</div>\n`,
  )
}

const files = ({ words, own }: Language): Markup => markup`<nav aria-label="${words.downloads}"><ul>
<li><a href="minutes.txt" download>${own.files.text}</a></li>
<li><a href="minutes.csv" download>${own.files.attendance}</a></li>
<li><a href="minutes.questions.csv" download>${own.files.questions}</a></li>
<li><a href="minutes.json" download>${own.files.data}</a></li>
<li><a href="record">${words.record}</a></li>
</ul></nav>
`

function blockMarkup(block: Block): Markup {
  switch (block.type) {
    case 'facts':
      return markup`<dl>${block.rows.map(([term, value]) => markup`<div><dt>${term}</dt><dd dir="auto">${value}</dd></div>\n`)}</dl>\n`
    case 'warning':
      return markup`<div class="provisional" role="alert">${block.texts.map((text, n) => (n === 0 ? markup`<p><strong>${text}</strong></p>` : markup`<p lang="en">${text}</p>`))}</div>\n`
    case 'section':
      return markup`<h2>${block.title}</h2>\n`
    case 'item':
      return markup`<h3 class="item"><span class="number">${block.number}</span> <span lang="" dir="auto">${block.title}</span></h3>\n`
    case 'question':
      return markup`<h3><span class="number">${block.number}</span> <span lang="" dir="auto">${block.title}</span></h3>\n`
    case 'lines': {
      const result = new Markup(block.isResult ? ' class="decision"' : '')
      return markup`${block.texts.map((text) => markup`<p dir="auto"${result}>${text}</p>\n`)}`
    }
    case 'table': {
      const table = markup`<table>
<thead><tr>${block.head.map((cell) => markup`<th scope="col">${cell}</th>`)}</tr></thead>
<tbody>
${block.rows.map(([first = '', ...cells]) => markup`<tr><th scope="row" lang="" dir="auto">${first}</th>${cells.map((cell) => markup`<td dir="auto">${cell}</td>`)}</tr>\n`)}</tbody>
</table>
`
      return block.isWide ? markup`<div class="wide" tabindex="0">${table}</div>\n` : table
    }
    case 'download':
      return markup`<p class="download"><a href="${block.path}" download>${block.label}</a> <code lang="en">${block.command}</code></p>\n`
    case 'signatures':
      return markup`<ul class="signatures">${block.roles.map((role) => markup`<li>${role}</li>\n`)}</ul>\n`
  }
}

/** These forms only append notes. */
const forms = ({ own }: Language): Markup => markup`<form method="post" action="minutes">
<label for="text">${own.correct}</label>
<textarea id="text" name="text" rows="3" maxlength="10000" required></textarea>
<button name="kind" value="correction">${own.correct}</button>
</form>
<form method="post" action="minutes"><button name="kind" value="approval">${own.approve}</button></form>
`
