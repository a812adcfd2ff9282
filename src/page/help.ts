// Serves the manual for volunteers. Its pages are told apart by the query, so their links work below any prefix.
import type { Context } from 'hono'
import { commonStyle, documentHeaders, inlinePolicy } from '../edge/html/document.ts'
import { beginning, ending, saying } from '../edge/html/html.ts'
import { Markup, markup } from '../edge/html/markup.ts'
import { shortened } from '../edge/text/shortened.ts'
import { unpack } from '../edge/text/unpack.ts'
import { type HelpSearch, type HelpSection, indexHelp } from './help-search.ts'

/** The output of build/help.js. */
declare const PLENUM_HELP: Readonly<{ packed: string }>

type Page = Readonly<{ title: string; html: string; sections: readonly HelpSection[] }>

const limits = { search: 100, results: 12, excerpt: 180 }

const style = `${commonStyle}
nav, main { max-width: 44rem; margin: 0 auto; padding: .75rem 1.25rem; }
@media screen and (min-height: 30rem) {
  html { scroll-padding-top: 5rem; }
  nav { position: sticky; top: 0; background: var(--paper); }
}
.sections { columns: 16rem; }
.sections li { margin-bottom: .3rem; }
nav form { display: grid; grid-template-columns: auto minmax(0, 1fr) auto; gap: .6rem; align-items: center; }
main { padding-bottom: 3rem; line-height: 1.55; }
main > *, main li { margin-bottom: .7rem; }
h1 { font-size: 1.6rem; line-height: 1.2; }
h2, h3 { margin-top: 1.75rem; font-size: 1.2rem; }
ul, ol { padding-left: 1.5rem; list-style: revert; }
em { font-weight: 600; }
table, pre { display: block; overflow-x: auto; border-collapse: collapse; }
th, td { padding: .4rem .6rem .4rem 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; overflow-wrap: normal; }
`

let unpacked: ReadonlyMap<string, Page> | undefined
const pages = (): ReadonlyMap<string, Page> =>
  (unpacked ??= new Map(JSON.parse(unpack(PLENUM_HELP.packed)) as [string, Page][]))

let searchHelp: HelpSearch | undefined

function resultsFor(search: string): Markup {
  searchHelp ??= indexHelp([...pages().values()].flatMap(({ sections }) => sections))
  const found = searchHelp(search)
  if (found.length === 0)
    return saying('Nothing found', 'Try another English word, or look through the contents.')
  const rows = found.slice(0, limits.results).map(({ section, passage }) => {
    const { target, heading, title } = section
    return markup`<li><a href="?page=${target}">${heading}</a>${heading === title ? null : ` · ${title}`}<br>${shortened(passage, limits.excerpt)}</li>\n`
  })
  return markup`<h1>Best matches</h1><ol>${rows}</ol>`
}

export function serveHelp(c: Context): Response {
  const search = c.req.query('search')?.trim() ?? ''
  const show = (status: 200 | 400 | 404, title: string, main: Markup): Response => {
    const body = markup`<nav><form role="search"><a href="help">Contents</a>
<input type="search" name="search" value="${search}" aria-label="Search the help"><button>Search</button></form></nav>
<main>${main}</main>\n`
    return c.body(
      beginning('en', title, style) + body.text + ending,
      status,
      documentHeaders(inlinePolicy(style, null, true)),
    )
  }
  if (search.length > limits.search)
    return show(400, 'Search', saying('Too long', `A search can have at most ${limits.search} characters.`))
  if (search !== '') return show(200, 'Search', resultsFor(search))
  const page = pages().get(c.req.query('page') ?? '')
  return page
    ? show(200, page.title, new Markup(page.html))
    : show(404, 'No such page', saying('No such page', 'Search for it, or look through the contents.'))
}
