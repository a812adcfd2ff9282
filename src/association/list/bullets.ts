// Reads accounts behind bullets or numbers, alone or on a page of Markdown.
import { bareAccount, withoutRemark } from './accounts.ts'
import { cleaned } from './cells.ts'
import { limits } from './remark.ts'
import type { Aside, Sheet } from './types.ts'
import { isFormerStatus, mayDenyVote, namesGroup, roleOf } from './words.ts'

const bullet = /^[^\S\n]*(?:[-–*+•\uf0b7]|\d+[.)])[^\S\n]+/m

/** A cell of CSV can have several lines, with bullets of its own. */
const openCell = /(?:^|[,;\t])"[^"\n]*$/m

/** `text` is without its bullet. A bare login is an item too, if it follows one. */
type Line = Readonly<{ at: number; text: string; isItem: boolean }>

/** Items that no other text parts, and the last heading above them. */
type Section = Readonly<{ heading: Line | undefined; items: Line[] }>

const isLogin = (text: string): boolean => /^\w[\w.-]*$/.test(bareAccount(text))

/** "Ada" may be a first name, and at the provider it would be a stranger's account. */
const isPlainlyLogin = (text: string): boolean =>
  isLogin(text) && !/^[A-Z][a-z]+(?:-[A-Z][a-z]+)?$|^[A-Z]+$/.test(text)

const isHeading = (text: string): boolean =>
  /^#|^\*\*.*\*\*$|:$|^\p{Lu}\p{L}+$/u.test(text) ||
  (text.length < 40 && (namesGroup(text) || isFormerStatus(text)))

/** Takes off a comment, a link, quotes, bold type, and a name beside the account. */
const bareItem = (text: string): string =>
  text
    .replace(/ #.*/, '')
    .replace(/^\[[^\]]*\]\((https:\/\/github\.com\/[\w-]+)\/?\)/, '$1')
    .replace(/^[^@~]* \((@[\w-]+)\)$/, '$1')
    .replace(/^(\S+) \([^@]*\)$/, '$1')
    .replace(/^(["'`]|\*\*)(.*)\1$/, '$2')

/** Looks in parentheses, other than a link's, in a comment, and after a dash. */
const statusBeside = (line: string): string | undefined =>
  line
    .match(/(?<= \()[^()@]+(?=\))|(?<= #).+|(?<=\S [-–—] \[?)[^[\]()#]+/g)
    ?.map((remark) => cleaned(remark))
    .find(mayDenyVote)

/** Markdown shows nothing of these comments. Their lines stay, so that rows keep their numbers. */
const withoutComments = (text: string): string =>
  text.replace(/<!--.*?(?:-->|$)/gs, (comment) =>
    comment.endsWith('-->') ? comment.replace(/.+/g, '') : comment,
  )

/** An entry that is struck out or commented out is no voter, and no heading of those below it. */
const isCancelled = ({ text }: Line): boolean => /^~~|^# ?- /.test(text)

function readLines(written: readonly string[]): Line[] {
  const lines: Line[] = []
  for (const [at, line] of written.entries()) {
    const text = cleaned(line.replace(bullet, ''))
    const isItem = bullet.test(line) || (lines.at(-1)?.isItem === true && isPlainlyLogin(text))
    if (/[\p{L}\d]/u.test(text))
      lines.push({ at, text: isItem ? withoutRemark(bareItem(text)) : text, isItem })
  }
  return lines
}

function sectionsOf(lines: readonly Line[]): Section[] {
  const sections: Section[] = []
  let heading: Line | undefined
  for (const [index, line] of lines.entries()) {
    if (line.isItem && !lines[index - 1]?.isItem) sections.push({ heading, items: [] })
    if (line.isItem) sections.at(-1)?.items.push(line)
    else if (isHeading(line.text)) heading = line
  }
  return sections
}

const countOf = (lines: readonly Line[], test: (text: string) => boolean): number =>
  lines.filter(({ text }) => test(text)).length

function areAccounts(items: readonly Line[], lines: readonly Line[]): boolean {
  const [top] = lines
  // Under a column's heading it is a table like any other.
  if (top && !top.isItem && roleOf(top.text)) return false
  const isMarkdown = lines.some(({ text }) => /^#+ /.test(text))
  const rivals = isMarkdown ? lines.filter(({ isItem }) => isItem) : lines
  return items.length * 2 >= rivals.length && countOf(items, isPlainlyLogin) * 3 > items.length
}

/** Returns null if the text is not such a list. The headings of several sections are captions, so they are asked about. */
export function sheetOfBullets(text: string): Sheet | null {
  const beginning = text.slice(0, 100_000)
  if (!bullet.test(beginning) || openCell.test(beginning)) return null
  const written = withoutComments(text).split('\n')
  if (written.length > 3 * limits.members) return null
  const lines = readLines(written)
  const valid = lines.filter((line) => !isCancelled(line))
  const sections = sectionsOf(valid).filter(({ items }) => countOf(items, isLogin) * 2 >= items.length)
  const items = sections.flatMap((section) => section.items)
  if (!areAccounts(items, valid)) return null
  const captions = sections.length > 1 ? sections.flatMap(({ heading }) => heading ?? []) : []
  const rows = written.map((): string[] => [])
  for (const line of lines) rows[line.at] = [line.isItem ? line.text : line.text.replace(/^#+ |\*\*/g, '')]
  const asides = new Map<number, Aside>(lines.map(({ at }) => [at, 'comment']))
  for (const { at } of items) asides.delete(at)
  for (const { at } of captions) asides.set(at, 'caption')
  const start = lines.find(({ at }) => asides.get(at) !== 'comment')?.at ?? 0
  return {
    name: '',
    rows,
    delimiter: '\t',
    accountList: { start, asides, statuses: written.map(statusBeside), isGuess: true },
  }
}
