import assert from 'node:assert/strict'
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { test } from 'node:test'
import compile from 'icu-minify/compile'
import { countLines, mapEntry, pathsOf } from '../../release/map.ts'
import { filesIn, pages, prose, read, root } from '../support/manual.ts'

/** The pages of organisers, chairs and members. */
const forVolunteers = pages.filter((page) => /^docs\/(organiser|chair|member)\//.test(page))

/** The anchors of a page's headings, as code hosting sites generate them. */
const anchors = (text: string): string[] =>
  Array.from(prose(text).matchAll(/^#+ (.+)$/gm), ([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\- ]/gu, '')
      .replaceAll(' ', '-'),
  )

/** What a page links to and shows, as paths below the root. */
const targetsOf = (page: string): string[] =>
  Array.from(
    prose(read(page)).matchAll(/\]\(([^)\s]+)\)|(?:src|srcset)="([^"]+)"/g),
    ([, link, picture]) => link ?? picture ?? '',
  )
    .filter((target) => !/^https?:/.test(target))
    .map((target) => (target.startsWith('#') ? page + target : join(dirname(page), target)))

function exists(target: string): boolean {
  const [file = '', anchor] = target.split('#')
  return existsSync(join(root, file)) && (anchor === undefined || anchors(read(file)).includes(anchor))
}

/** Each finding with its page in front. */
const findIn = (some: string[], find: (page: string) => string[]): string[] =>
  some.flatMap((page) => find(page).map((found) => `${page}: ${found}`))

test('links between pages point to existing files and headings', () => {
  assert.deepEqual(
    findIn(pages, (page) => targetsOf(page).filter((target) => !exists(target))),
    [],
  )
})

test('the pages that the source names exist', () => {
  // A migration is never edited, not even its comments.
  const sources = ['src', 'release', 'demo']
    .flatMap(filesIn)
    .filter((file) => /\.(tsx?|mjs)$/.test(file) && !file.endsWith('schema.ts'))
  const named = (file: string): string[] => read(file).match(/\bdocs\/[\w/-]+\.md(#[\w-]+)?/g) ?? []
  assert.deepEqual(
    findIn(sources, (file) => named(file).filter((target) => !exists(target))),
    [],
  )
})

test('the tests that promises and threats cite exist', () => {
  const promisesIn = (page: string): string =>
    /\/(promises|secrecy)\.md$/.test(page)
      ? read(page)
      : (/^#+ What (?:is promised|Belenios has checked)\n(.*?)^#/ms.exec(read(page))?.[1] ?? '')
  const cited = (page: string): string[] => promisesIn(page).match(/(?<=`)[\w-]+(\/[\w-]+)+(?=`)/g) ?? []
  const isTest = (name: string): boolean => exists(`${name.startsWith('src/') ? '' : 'test/'}${name}.test.ts`)
  assert.ok(pages.flatMap(cited).length > 150)
  assert.deepEqual(
    findIn(pages, (page) => cited(page).filter((name) => !isTest(name))),
    [],
  )
})

test('the index leads to every page', () => {
  const listed = ['docs/README.md', 'docs/decisions/README.md'].flatMap((index) => [
    index,
    ...targetsOf(index),
  ])
  assert.deepEqual(
    pages.filter((page) => page.startsWith('docs/') && !listed.includes(page)),
    [],
  )
})

/** A page without its pictures and the addresses of its links, on one line. */
const wordsOf = (page: string): string =>
  read(page)
    .replace(/\]\([^)]+\)|<[^>]+>/g, '')
    .replace(/\s+/g, ' ')

/** Every way in which a compiled message can read, with … for a value. */
function readingsOf(node: unknown): string[] {
  if (!Array.isArray(node)) return [typeof node === 'string' ? node : '…']
  return node.reduce(
    (before: string[], part: unknown) => {
      const [, kind, branches] = Array.isArray(part) ? part : []
      const own = !Array.isArray(part)
        ? readingsOf(part)
        : [1, 2, 3].includes(kind)
          ? Object.values(branches).flatMap(readingsOf)
          : ['…']
      return before.flatMap((start) => own.map((end) => start + end))
    },
    [''],
  )
}

/** The English texts, each whole and up to each of its punctuation marks. */
const onScreen = new Set(
  filesIn('src/texts/en')
    .flatMap((file) => Object.values<string>(JSON.parse(read(file))))
    .flatMap((message) => readingsOf(compile(message)))
    .flatMap((text) => [
      text,
      ...Array.from(text.matchAll(/[.,:]| \(|(?<=…)/g), ({ index }) => text.slice(0, index)),
    ]),
)

test('what volunteers read in italics is on the screen', () => {
  const names = (page: string): string[] =>
    Array.from(wordsOf(page).matchAll(/(?<!\w)_([^_]+)_(?!\w)/g), ([, name = '']) => name)
  const isShown = (name: string): boolean => onScreen.has(name) || onScreen.has(name.replace(/\d+/g, '…'))
  assert.ok(forVolunteers.flatMap(names).length > 200)
  assert.deepEqual(
    findIn(forVolunteers, (page) => names(page).filter((name) => !isShown(name))),
    [],
  )
})

test('volunteers meet no command, route, status code or matter of the server, and no second word for one thing', () => {
  const technical =
    /`|(?<![\w)])\/[a-z]+|\b(HTTP|RFC|SHA|API|JSON(?!\)))\b|(status|answers) [1-5]\d\d\b|nginx|postgres|database|websocket|pgeu|\.md\b|\bthe site\b/gi
  const synonyms = /\b(urns?|digests?|the record|mandates?|operators?|trustees?)\b/gi
  assert.deepEqual(
    findIn(forVolunteers, (page) =>
      [technical, synonyms].flatMap((words) => wordsOf(page).match(words) ?? []),
    ),
    [],
  )
  assert.deepEqual(
    forVolunteers.filter((page) => prose(read(page)) !== read(page)),
    [],
  )
})

test('every picture is shown on a page, and is made by `npm run pictures`', () => {
  const pictures = filesIn('docs/images').sort()
  const shown = new Set(pages.flatMap(targetsOf).filter((target) => target.startsWith('docs/images/')))
  assert.deepEqual([...shown].sort(), pictures)
  const taken = read('release/picture.ts').matchAll(/\btake\w*\('([\w-]+)'/g)
  assert.deepEqual(
    new Set(pictures.map((file) => basename(file).replace(/(-light|-dark)?\.webp$/, ''))),
    new Set(Array.from(taken, ([, name]) => name)),
  )
})

test('the architecture names the file of each function that it cites', () => {
  const cited = [...read('docs/contributor/architecture.md').matchAll(/`(\w+)\(\)`(?: \(`([^`]+)`\))?/g)]
  assert.ok(cited.length > 20)
  for (const [, name, file] of cited) {
    assert.ok(file, `${name}() has no file`)
    const source = read(file.startsWith('test/') ? file : `src/${file}`)
    assert.ok(new RegExp(`(function|const) ${name}\\b`).test(source), `${name}() is not in ${file}`)
  }
})

test("the architecture's map has each folder, and its size to within a fifth (npm run docs writes the sizes)", () => {
  const entries = [...read('docs/contributor/architecture.md').matchAll(mapEntry)]
  const mapped = entries.flatMap(([, entry]) => pathsOf(entry))
  const folders = readdirSync(join(root, 'src'), { withFileTypes: true }).filter((one) => one.isDirectory())
  assert.deepEqual(
    mapped.filter((path) => path.endsWith('/')).sort(),
    folders.map(({ name }) => `${name}/`).sort(),
  )
  for (const [, entry, size] of entries) {
    const lines = countLines(pathsOf(entry))
    assert.ok(Math.abs(Number(size.replaceAll(',', '')) - lines) <= lines / 5, `${entry}: ${lines} lines`)
  }
})
