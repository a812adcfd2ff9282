import { withoutPageBreaks } from './pages.ts'
import { isLabel, isMonth, ordinalOf } from './words.ts'

/** A number or a bullet. Lines of one list have the same `style`; `value` is null for a bullet. */
export type Marker = { style: string; value: number | null; isArabic: boolean; rest: string }

export type Line = {
  /** From 1, as an editor counts. */
  number: number
  raw: string
  indent: number
  /** The line without indentation, the marks of a heading, and markup. It is empty if there is nothing to read. */
  text: string
  /** The level of a heading, or 0. */
  level: number
  marker: Marker | null
}

export const lineBreak = /\r\n|[\n\r\v\f\u2028\u2029]/

const link = /!?\[([^[\]]*)\]\(([^()\s]*)\)/g

/** Takes Markdown's marks off a text, and folds its spaces. */
function bare(text: string): string {
  return text
    .replace(link, '$1')
    .replace(/\*\*|__|`|\u00ad|\u200b|\ufeff/g, '')
    .replace(/(?<=^|\s)([*_])([^\s*_][^*_]*)\1(?=[\s.,:]|$)/g, '$2')
    .replace(/\\([.)*_#-])/g, '$1')
    .replace(/\s+/g, (space) => (space.includes('\t') ? '\t' : ' '))
    .trim()
}

/** The addresses of a line's links, which `text` lacks. */
export const linksOf = ({ raw }: Line): string[] =>
  Array.from(raw.matchAll(link), ([, , address = '']) => address)

/** A line as part of an item's text: links keep their addresses, and Word's own bullets become readable. */
export const shown = ({ raw, level, text }: Line): string =>
  level > 0
    ? text
    : bare(
        unquoted(raw).replace(link, (_, words: string, to: string) => (words === to ? to : `${words} ${to}`)),
      )
        .replace(/^(?:[\uf000-\uf0ff]|[o§]\t)\s?/, '• ')
        .replaceAll('\t', ' ')

const bullets = [
  ['hollow', /^(?:o\t|[◦○]\s?)/],
  ['square', /^(?:§\t(?!\d)|[▪■\uf0a7]\s?)/],
  ['bullet', /^(?:[-*+–—]\s(?:\[[ x]\] )?|[•●·‣⁃∙➢➤►▶→✓☐\uf000-\uf0ff]\s?|Ø\t|-(?=\p{Lu}))/u],
] as const

const word =
  /^(top|to|tagesordnungspunkt|traktandum|punkt|pkt|punto|(?:agenda )?item|point|nr|no|n°|§)[\s.-]?(?:n° ?)?(\d{1,3})(?!\d)/i
const part = /^(?:\.\d|\.? ?[a-z][.)]|[a-z]\b)/
const separator = /^\s?(?:\.?º[.)]?-?|\.-|\.?\)|[.:°/–—-])?\s?(?:[:–—-]\s)?/
const arabic =
  /^(\(?)(\d{1,3})(?:\s?(\.?º\.?-|[°º] ?[/-]|\.?º|\.-|\.?\)|[.:°/§–—-])[.)]?(?!\d|(?<=-)\p{Ll})|(?=(\s|$)))\s?(?:[–—-]\s)?/u
const lettered = /^(\(?)([a-z]|[A-Z]|[ivx]{2,6}|[IVX]{2,6})(\.?\)|\.(?=\s)|\s[–-](?=\s))\s?/

function romanOf(letters: string): number {
  const values = Array.from(letters.toLowerCase(), (one) => (one === 'x' ? 10 : one === 'v' ? 5 : 1))
  return values.reduce((sum, one, at) => sum + (one < (values[at + 1] ?? 0) ? -one : one), 0)
}

function numberOf(text: string): Marker | null {
  const [named = '', name, count] = word.exec(text) ?? []
  const after = text.slice(named.length)
  if (name && part.test(after)) return { style: 'part', value: null, isArabic: false, rest: text }
  if (name)
    return {
      style: name.toLowerCase(),
      value: Number(count),
      isArabic: true,
      rest: after.replace(separator, ''),
    }
  if (/^\d{1,2}(?:\.[1-9]\d?(?:\.\d)?\.?\s|\.? ?[a-z]\)|[a-z]\.?\s)/.test(text))
    return { style: 'part', value: null, isArabic: false, rest: text }
  const short = text.replace(/^(\d{1,2})\.0\s/, '$1. ')
  const [whole = '', open, digits, mark, space] = arabic.exec(short) ?? []
  const rest = short.slice(whole.length)
  if (digits && !(mark === '.' && isMonth(rest)))
    return {
      style: `${open}1${mark ?? (space === '\t' ? '.' : '')}`,
      value: Number(digits),
      isArabic: true,
      rest,
    }
  const [spelt = '', ordinal = ''] = /^(\p{L}{5,10}) ?(?:\.?[-–]|[.:)])\s/u.exec(text) ?? []
  if (ordinalOf(ordinal) > 0)
    return { style: 'ordinal', value: ordinalOf(ordinal), isArabic: true, rest: text.slice(spelt.length) }
  const [all = '', bracket, letters, end] = lettered.exec(text) ?? []
  if (!letters) return null
  const isRoman = /^[ivx]+$/i.test(letters)
  const kind = isRoman ? 'i' : 'a'
  return {
    style: `${bracket}${letters === letters.toLowerCase() ? kind : kind.toUpperCase()}${end}`,
    value: isRoman ? romanOf(letters) : Number.parseInt(letters, 36) - 9,
    isArabic: false,
    rest: text.slice(all.length),
  }
}

const clock = /^\d\d?[:.h]\d\d(?: ?(?:uhr|h|[ap]m))?\s/i

function markerOf(text: string): Marker | null {
  const [time] = clock.exec(text) ?? []
  const timed = time && numberOf(text.slice(time.length))
  if (timed && timed.isArabic && timed.style !== '1')
    return { ...timed, rest: `${time.trim()}\t${timed.rest}` }
  for (const [style, pattern] of bullets) {
    const [bullet] = pattern.exec(text) ?? []
    if (bullet === undefined) continue
    const rest = text.slice(bullet.length)
    return (
      (word.test(rest) && !rest.startsWith('§') && numberOf(rest)) || {
        style,
        value: null,
        isArabic: false,
        rest,
      }
    )
  }
  return numberOf(text)
}

/** A forwarded e-mail has its lines behind > signs. */
const unquoted = (raw: string): string => raw.replace(/^>[> ]{0,8}?(?: |$)(?!>)/, '')

const rule = /^(?:[-=_*~|:+ ]{3,}|==?|--)$/

export function lineOf(raw: string, number: number): Line {
  const own = unquoted(raw)
  const trimmed = own.trim()
  const indent = own.slice(0, own.length - own.trimStart().length).replaceAll('\t', '    ').length
  const level =
    indent < 4 ? (/^(?:#{1,6}(?=\s)|#{2,6}(?=[^#])|#(?=\p{Lu}))/u.exec(trimmed)?.[0].length ?? 0) : 0
  const isRow = trimmed.startsWith('|')
  const marked = rule.test(trimmed) ? '' : bare(isRow ? trimmed.replaceAll('|', '\t') : trimmed.slice(level))
  const text = level > 0 ? marked.replace(/ #+$/, '') : marked
  // The first item may share its line with the caption.
  const [caption = ''] = /^[^:]{1,40}:\s(?=1[.)]\s)/.exec(text) ?? []
  if (isLabel(caption.trim()) && !/\s2[.)]\s/.test(text))
    return {
      number,
      raw,
      indent: caption.length,
      text,
      level: 0,
      marker: markerOf(text.slice(caption.length)),
    }
  return { number, raw, indent, text, level: text === '' ? 0 : level, marker: markerOf(text) }
}

/** The number of lines that are a site generator's front matter. */
function frontMatter(raws: readonly string[]): number {
  const fence = raws[0]?.trim()
  if ((fence !== '+++' && fence !== '---') || !/^[\w-]+ ?[:=]/.test(raws[1] ?? '')) return 0
  return raws.findIndex((raw, at) => at > 0 && raw.trim() === fence) + 1
}

/** I, V and X read as Roman numbers, but after H, U and W they are letters, unless II follows. */
function continueLetters(lines: readonly Line[]): void {
  const withLetters = lines.flatMap(({ marker, text, indent }) =>
    marker && /^\(?[aAiI]\W/.test(marker.style)
      ? [{ marker, indent, letters: /[a-z]+/i.exec(text)?.[0] ?? '' }]
      : [],
  )
  const last = new Map<string, { value: number | null; indent: number }>()
  for (const [at, { marker, indent, letters }] of withLetters.entries()) {
    const style = marker.style.replace('i', 'a').replace('I', 'A')
    const [before, value] = [last.get(style), Number.parseInt(letters, 36) - 9]
    const isNext = before?.value === value - 1 && Math.abs(before.indent - indent) <= 1
    if (isNext && withLetters[at + 1]?.letters.toLowerCase() !== 'ii') Object.assign(marker, { style, value })
    last.set(marker.style, { value: marker.value, indent })
  }
}

/** Splits a text into lines, and tells headings, numbers and bullets. Front matter, comments and page breaks are empty lines. */
export function linesOf(source: string): Line[] {
  const raws = source
    // Normalizing takes time by the square of the accents on one letter.
    .replace(/\p{M}{31,}/gu, (marks) => marks.slice(0, 30))
    .normalize('NFC')
    .replace(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'))
    .replace(/<!--[^]*?(?:-->|$)/g, (comment) => comment.replace(/[^\n\r\v\f\u2028\u2029]+/g, ''))
    .split(lineBreak)
  const skipped = frontMatter(raws)
  const lines = withoutPageBreaks(raws).map((raw, at) => lineOf(at < skipped ? '' : raw, at + 1))
  let isCode = false
  for (const [at, line] of lines.entries()) {
    const next = lines[at + 1]
    const underline = /^(?:={3,}|-{3,})$/.exec(next?.raw.trim() ?? '')?.[0]
    const isAlone = !lines[at - 1]?.text
    if (line.raw.startsWith('```')) isCode = !isCode
    if (isCode && line.level > 0) Object.assign(line, { level: 0, marker: null })
    else if (next && underline && line.text !== '' && line.level === 0 && isAlone) {
      line.level = underline.startsWith('=') ? 1 : 2
      next.raw = ''
    }
  }
  continueLetters(lines)
  return lines
}
