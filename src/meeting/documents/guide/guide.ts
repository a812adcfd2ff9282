// The guides: one printed page for the chair, and one for members. They are the same for every meeting.
import type { Context } from 'hono'
import { commonStyle, documentHeaders, inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending } from '../../../edge/html/html.ts'
import { preferredLanguage } from '../../../edge/http/language.ts'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/guide.json' with { type: 'json' }
import { type Language, languageNames, languages } from '../../../texts/languages.ts'
import { screenNames } from './names.ts'

type Reader = 'chair' | 'member'
type Key = keyof typeof english

const textsIn = catalogue('guide', english)

// The printed sizes fit both A4 and Letter.
const style = `${commonStyle}
@page { margin: 14mm; }
header, main { max-width: 52rem; margin: 0 auto; padding: 1rem 1.25rem; }
header, nav { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: .5rem 1rem; }
nav a { padding: .25rem 0; }
nav [aria-current] { color: inherit; text-decoration: none; }
h1 { font-size: 1.8em; line-height: 1.2; }
h1 + p { margin: .4em 0 1em; font-size: 1.1em; }
main > div { columns: 17rem 2; column-gap: 2em; }
section { padding-bottom: .9em; break-inside: avoid; }
h2 { border-bottom: 1px solid; font-size: 1.15em; }
ul { padding-inline-start: 1.1em; list-style: disc; }
li { margin-top: .35em; }
@media print {
  :root, body { background: #fff; color: #000; }
  header { display: none; }
  main { max-width: none; padding: 0; line-height: 1.3; }
  .chair { font-size: 10pt; }
  .member { font-size: 12pt; }
}
`
const script = "document.querySelector('button').onclick = () => print()"
const policy = inlinePolicy(style, script)

/** The keys one level below this one, in the order of the catalogue: a reader's sections, or a section's lines. */
const keysBelow = (above: string): Key[] =>
  (Object.keys(english) as Key[]).filter((key) => key.replace(/\.\w+$/, '.') === `${above}.`)

function guideFor(reader: Reader, language: Language): string {
  const t = textsIn(language)
  // No text has a tab, so tabs can mark the words of the screen.
  const names = Object.fromEntries(
    Object.entries(screenNames(language)).map(([name, words]) => [name, `\t${words}\t`]),
  )
  const say = (key: Key): Markup[] =>
    t(key, names)
      .split('\t')
      .map((part, at) => (at % 2 === 0 ? markup`${part}` : markup`<b>${part}</b>`))
  const sections = keysBelow(reader).map((section) => {
    const lines = keysBelow(section).map((line) => markup`<li>${say(line)}</li>`)
    return markup`<section><h2>${t(section)}</h2><ul>${lines}</ul></section>\n`
  })
  const choices = languages.map(
    (one) =>
      markup`<a href="?language=${one}" lang="${one}"${one === language ? markup` aria-current="true"` : null}>${languageNames[one]}</a>`,
  )
  const title = t(`${reader}Title`)
  const body = markup`<header><button type="button" class="main">${t('print')}</button>
<nav aria-label="${t('languages')}">${choices}</nav></header>
<main class="${reader}"><h1>${title}</h1><p>${say(`${reader}Lead`)}</p>\n<div>${sections}</div></main>\n`
  return `${beginning(language, title, style)}${body.text}<script>${script}</script>\n${ending}`
}

/** In the language of `?language=`, or else the browser's. */
export function serveGuide(c: Context, reader: Reader): Response {
  const wanted = `${c.req.query('language') ?? ''},${c.req.header('accept-language') ?? ''}`
  const language = preferredLanguage(wanted, languages)
  return c.body(guideFor(reader, language), 200, {
    ...documentHeaders(policy),
    'content-language': language,
    'cache-control': 'no-cache',
    vary: 'accept-language',
  })
}
