// Renders the manual's pages for volunteers, and those that they link to, for src/page/help.ts.
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { Marked } from 'marked'
import { packText } from './compress.js'

const folders = ['organiser', 'chair', 'member']
/** The addresses of earlier releases, and the pages that have their subjects now. */
const moved = { 'operator/online': 'operator/install', 'member/secret-days': 'member/secret' }
/** Sections, with the anchors that their subjects had in earlier releases. */
const formerAnchors = {
  'chair/hall#count-the-halls-votes': ['count-votes-on-paper'],
  'member/notes#when-an-act-could-matter': [
    'which-votes-are-touched',
    'how-plenum-weighs-them',
    'what-the-rule-cannot-see',
  ],
  'organiser/privacy#give-a-privacy-notice-and-a-legal-notice': ['give-a-privacy-notice-and-an-imprint'],
  'member/notes#what-the-minutes-say-of-officers': ['notes-that-stand-whatever-the-margin'],
  'promises#against-a-server-that-lies': ['threats', 'what-belenios-has-checked'],
  'promises#the-other-services': ['the-other-doors', 'chat', 'documents', 'topics', 'presence'],
  'reference/imports#the-preview': ['kinds-and-majorities'],
}
const read = (page) => readFileSync(`docs/${page}.md`, 'utf8')
const pageAt = (from, file) => posix.join(posix.dirname(from), file).replace(/\.md$/, '')
const linkedFrom = (page) =>
  Array.from(read(page).matchAll(/\]\(([\w./-]+\.md)/g), ([, file]) => pageAt(page, file)).filter(
    (one) => !one.startsWith('..'),
  )

/** As code hosting sites make them, so that the manual's links work in both places. */
const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\- ]/gu, '')
    .replaceAll(' ', '-')

function rendererFor(page, served) {
  const renderer = {
    heading({ tokens, depth, text }) {
      const former = formerAnchors[`${page}#${anchorOf(text)}`] ?? []
      const marks = former.map((anchor) => `<span id="${anchor}"></span>`).join('')
      return `${marks}<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`
    },
    link({ href, tokens }) {
      if (/^(https?:|#)/.test(href)) return false
      const [file, anchor] = href.split('#')
      const [target, words] = [pageAt(page, file), this.parser.parseInline(tokens)]
      return served.includes(target)
        ? `<a href="?page=${target}${anchor ? `#${anchor}` : ''}">${words}</a>`
        : words
    },
    // The only HTML in the manual is its pictures, of screens that this reader has open.
    html: () => '',
  }
  return new Marked({ renderer })
}

const plainText = (markdown) =>
  markdown
    .replace(/<img[^>]*>|\]\([^)]*\)|[[_*`]|\|\s*$/g, '')
    .replace(/\s+\|/g, ':')
    .replace(/\s+/g, ' ')
    .trim()

/** Each heading with its paragraphs, items and rows. */
function sectionsOf(page, markdown) {
  const parts = markdown.split(/^#+ /m).slice(1)
  const [title] = parts[0].split('\n')
  return parts.map((part) => {
    const [heading, ...blocks] = part.split(/\n\s*(?:-|\d+\.|\|) |\n\n/)
    const passages = blocks.map(plainText).filter((text) => /\p{L}/u.test(text))
    return { target: `${page}#${anchorOf(heading)}`, title, heading, passages }
  })
}

/** A screen with many tasks links to the top of its page, so a long page lists its sections there. */
function withSectionList(html) {
  const items = Array.from(
    html.matchAll(/<h2 id="([^"]+)">(.*)<\/h2>/g),
    ([, anchor, heading]) => `<li><a href="#${anchor}">${heading}</a></li>`,
  )
  if (items.length < 4) return html
  return html.replace(
    '</h1>',
    () => `</h1><ul class="sections" aria-label="On this page">${items.join('')}</ul>`,
  )
}

/** Returns the pages by name, as packed JSON. The list of contents has the empty name. */
export function buildHelp() {
  const own = folders
    .flatMap((folder) => readdirSync(`docs/${folder}`).map((file) => pageAt('', `${folder}/${file}`)))
    .sort((a, b) => a.localeCompare(b))
  const served = [...new Set([...own, 'pgeu-system', ...own.flatMap(linkedFrom)])]
  const contents = read('README').split('\n## Operators')[0]
  const pages = ['', ...served, ...Object.keys(moved)].map((page) => {
    const markdown = page === '' ? contents : read(moved[page] ?? page)
    const sections = sectionsOf(page, markdown)
    const html = rendererFor(page, served)
      .parse(markdown)
      .replace(/<(table|pre)>/g, '<$1 tabindex="0">')
    return [
      page,
      {
        title: sections[0].heading,
        html: withSectionList(html),
        sections: own.includes(page) ? sections : [],
      },
    ]
  })
  return packText('help', JSON.stringify(pages))
}
