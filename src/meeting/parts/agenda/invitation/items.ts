import { type Line, linksOf, shown } from './lines.ts'
import { isWrapped, type List } from './lists.ts'
import { isAnnex, isBusiness } from './words.ts'
import { maxTitle } from '../standing/titles.ts'

/** An item as the invitation has it. `number` is its number there, if it has one; its title runs from `line` to `titleEnd`. */
export type Invited = { title: string; text: string; number: number | null; line: number; titleEnd: number }

/** `end` is the number of the last line that the items were taken from. */
export type Found = { items: Invited[]; end: number }

export { maxTitle }

/** A title that is too long is cut, and stands in full in the text. */
export function itemOf(line: Line, whole: string, texts: readonly string[], number: number | null): Invited {
  const full = whole.replaceAll('\t', ' – ').replace(/ ?[:,;]$/, '')
  const isLong = full.length > maxTitle
  const start = full.slice(0, maxTitle - 2)
  const title = isLong ? `${start.replace(/ \S{0,30}$|[\ud800-\udbff]$/, '')} …` : full
  const text = [...(isLong ? [full] : []), ...linksOf(line), ...texts].join('\n').trim()
  return { title, text, number, line: line.number, titleEnd: line.number }
}

/** The lines after `line`, up to the one with the number `end`. */
const below = (lines: readonly Line[], line: Line, end: number): Line[] => lines.slice(line.number, end)

/** Joins wrapped lines, and the halves of a word that was divided. In "Kassen- und Prüfbericht" none was. */
export const unwrapped = (lines: readonly string[]): string =>
  lines
    .join('\n')
    .replace(
      /(?<=\p{Ll}{2})(?<![Vv]ice|self)-\n(?!(?:und|oder|bzw|sowie|och|eller|and|or|en|of)\b)(?=\p{Ll})/gu,
      '',
    )
    .replace(/(?<=[Vv]ice-|self-)\n/g, '')
    .replaceAll('\n', ' ')
    .trim()

/** Each entry is an item. Its sub-items, and whatever else stands before the next one, are its text. */
export function fromList(lines: readonly Line[], { entries, end, first, last }: List): Found {
  const isCounted = first.marker.isArabic && first.marker.value !== last.marker.value
  const items = entries.map((entry, at) => {
    const next = entries[at + 1]
    const body = below(lines, entry, next ? next.number - 1 : end)
    const title = [entry.marker.rest]
    let taken = entry.marker.rest === '' ? body.findIndex(({ text }) => text !== '') + 1 : 0
    if (taken > 0) title.push(body[taken - 1]?.text ?? '')
    for (let line = body[taken]; line && isWrapped(body[taken - 1] ?? entry, line); line = body[++taken])
      title.push(line.text)
    const texts = body.slice(taken).filter(({ level }) => level === 0)
    const item = itemOf(entry, unwrapped(title), texts.map(shown), isCounted ? entry.marker.value : null)
    return { ...item, titleEnd: entry.number + taken }
  })
  return { items, end }
}

/** The headings that count 1, 2, 3 at one level; empty if they do not. */
export function numberedOf(headings: readonly Line[]): Line[] {
  const start = headings.find(({ marker }) => marker && marker.value !== null && marker.value <= 1)
  if (!start) return []
  const same: Line[] = []
  for (const heading of headings.slice(headings.indexOf(start))) {
    const { level, marker } = heading
    const isNext = marker?.isArabic && start.marker?.isArabic && marker.value === same.length + 1
    if (level === start.level && (isNext || marker?.style === start.marker?.style)) same.push(heading)
  }
  return same.length > 1 ? same : []
}

/**
 * Each heading is an item, and what stands under it is its text. Where headings are numbered, those between them
 * are text, and the first one after them that is no usual item ends the agenda.
 */
export function fromHeadings(lines: readonly Line[], headings: readonly Line[], limit: number): Found {
  const numbered = numberedOf(headings)
  const last = numbered.at(-1)
  const after = last
    ? headings.filter(({ number, level }) => number > last.number && level <= last.level)
    : []
  const end = (after.find(({ text }) => isAnnex(text) || !isBusiness(text))?.number ?? limit + 1) - 1
  const chosen = last ? [...numbered, ...after.filter(({ number }) => number <= end)] : headings
  const items = chosen.map((heading, at) => {
    const { marker, text } = heading
    const hasNumber =
      marker && (at < numbered.length || (marker.isArabic && /^1[.)]|^top$/.test(marker.style)))
    const body = below(lines, heading, (chosen[at + 1]?.number ?? end + 1) - 1)
    const texts = body.map((line) => (line.level > 0 ? line.text : line.raw))
    const isCounted = hasNumber && marker.isArabic && last?.marker?.value !== 1
    return itemOf(heading, (hasNumber && marker.rest) || text, texts, isCounted ? marker.value : null)
  })
  return { items, end }
}

/** Each line is an item, except that what is indented belongs to the item above it. */
export function fromLines(lines: readonly Line[]): Found {
  const groups: { head: Line; parts: string[] }[] = []
  for (const line of lines) {
    const group = groups.at(-1)
    const isPart = line.marker && (line.marker.style === 'part' || /^\(?a/.test(line.marker.style))
    if (group && (line.indent > group.head.indent + 1 || (isPart && group.head.marker?.isArabic)))
      group.parts.push(shown(line))
    else groups.push({ head: line, parts: [] })
  }
  const items = groups.map(({ head, parts }) => {
    const { marker, text } = head
    const isMarked = marker && (marker.value === null || /^1[.)]|^top$/.test(marker.style))
    return itemOf(head, (isMarked && marker.rest) || text, parts, null)
  })
  return { items, end: lines.at(-1)?.number ?? 0 }
}
