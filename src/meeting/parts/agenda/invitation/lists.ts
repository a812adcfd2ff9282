import type { Line, Marker } from './lines.ts'
import { isGreeting, isSignature, isUnfinished } from './words.ts'

export type Entry = Line & { marker: Marker }

/** Lines with the same kind of number or bullet. `end` is the number of the last line that belongs to its last entry. */
export type List = { entries: Entry[]; first: Entry; last: Entry; end: number }

/** Lists are not nested deeper than this; it bounds the work for each line. */
const maxOpen = 8

const isEntry = (line: Line): line is Entry => line.marker !== null && line.level === 0

const isClosing = ({ text }: Line): boolean => isGreeting(text) || isSignature(text)

/** Numbers may be aligned at their right. */
const isLevelWith = (one: Line, other: Line): boolean =>
  Math.abs(one.indent - other.indent) <=
  (one.marker?.value !== null && /^\(?I/.test(one.marker?.style ?? '') ? 3 : 1)

/** Whether `line` is the rest of the line before it, which a mail program or an editor has wrapped. */
export function isWrapped(before: Line, line: Line): boolean {
  if (line.text === '' || line.marker || line.level > 0 || /^(?:https?:|www\.)/.test(line.text)) return false
  if (/^\p{Ll}/u.test(line.text) || before.text.endsWith(',') || isUnfinished(before.text))
    return !before.text.endsWith(':')
  if (isClosing(line)) return false
  const width = before.indent + before.text.length
  const [word = ''] = line.text.split(' ', 1)
  return !/[.:!?)]$/.test(before.text) && width <= 100 && width + word.length >= 68
}

/** Finds the list that a line continues. `since` is the number of the last line of prose before it. */
function continued(open: readonly List[], line: Entry, since: number): List | undefined {
  const { style, value, rest } = line.marker
  const isNear = ({ last }: List): boolean => last.number > since
  const isSame = ({ last }: List): boolean => last.marker.style === style
  const isLevel = ({ last }: List): boolean => isLevelWith(last, line)
  if (value === null) return open.findLast((list) => isSame(list) && isLevel(list) && isNear(list))
  const isNext = ({ last }: List): boolean => last.marker.value === value - 1
  // Markdown counts for those who write 1 before every entry.
  const isLazy = ({ first, last }: List): boolean =>
    [first.marker.value, last.marker.value, value].every((one) => one === 1)
  const isFirm = style !== '1' || /^\p{Lu}/u.test(rest)
  const isBare = ({ marker }: Entry): boolean => marker.style.startsWith('1')
  // A line that is level with an outer list does not go on with one that is indented below that.
  const isInner = (list: List): boolean =>
    list.last.indent > line.indent + 1 &&
    open.slice(0, open.indexOf(list)).some((one) => isSame(one) && isLevel(one))
  return (
    open.findLast(
      (list) => isSame(list) && isLevel(list) && (isNext(list) || (isLazy(list) && isNear(list))),
    ) ??
    open.findLast((list) => value > 1 && isNext(list) && isNear(list) && isSame(list) && !isInner(list)) ??
    open.findLast(
      (list) =>
        value > 1 &&
        isNext(list) &&
        isNear(list) &&
        isFirm &&
        isBare(line) &&
        isBare(list.last) &&
        !isInner(list),
    ) ??
    open.findLast((list) => value > 1 && style !== '1' && isSame(list) && isLevel(list) && isNear(list))
  )
}

/** The number of the last line of an entry that no other follows: its sub-items, and what is indented or wrapped. */
function endOf(lines: readonly Line[], entry: Entry): number {
  let end: Line = entry
  for (let at = entry.number; at < lines.length; at++) {
    const line = lines[at]
    if (!line || line.level > 0) break
    if (line.text === '') continue
    const isBelow = end.number === at
    // A signature may be centred, or stand at the right.
    if (!isBelow && !line.marker && (isClosing(line) || line.indent > entry.indent + 12)) break
    const isOther = line.marker !== null && line.marker.style !== entry.marker.style
    const isTitle = end === entry && entry.marker.rest === ''
    const isPart = isOther && (isBelow || (entry.marker.value !== null && !line.marker?.isArabic))
    if (!(line.indent > entry.indent + 1 || isPart || isTitle || (isBelow && isWrapped(end, line)))) break
    end = line
  }
  return end.number
}

/** Among round bullets, dashes that another round bullet follows are sub-items that have lost their indentation. */
function withoutDashes(entries: Entry[]): Entry[] {
  const isDash = ({ text, marker }: Entry): boolean => marker.value === null && /^[-–—]/.test(text)
  const lastRound = entries.findLastIndex((entry) => !isDash(entry))
  return entries[0] && isDash(entries[0])
    ? entries
    : entries.filter((entry, at) => at > lastRound || !isDash(entry))
}

/** Groups all numbered and bulleted lines into lists, in the order in which they begin. */
function allLists(lines: readonly Line[]): List[] {
  const all: List[] = []
  let open: List[] = []
  let since = 0
  for (const [at, line] of lines.entries()) {
    if (!isEntry(line)) {
      const before = lines[at - 1]
      const isIndented = line.indent > (open[0]?.first.indent ?? 0) + 1
      const isApart = !before?.text || (line.text.endsWith(':') && !isWrapped(before, line))
      if (line.level > 0 || (line.text !== '' && !isIndented && isApart)) since = line.number
      continue
    }
    const list = continued(open, line, since)
    if (list) {
      list.entries.push(line)
      list.last = line
      // Its sub-lists end, but numbers may run on through sections.
      const place = open.indexOf(list)
      open = open.filter(({ last }, at) => at <= place || (last.marker.isArabic && !line.marker.isArabic))
      continue
    }
    const begun = { entries: [line], first: line, last: line, end: line.number }
    const isEnded = ({ last }: List): boolean =>
      last.marker.style === line.marker.style &&
      last.indent + 1 >= line.indent &&
      (line.marker.value ?? 1) <= 1
    const stay = open.filter((one) => !isEnded(one))
    open = [...(stay.length < maxOpen ? stay : stay.toSpliced(maxOpen / 2, 1)), begun]
    all.push(begun)
  }
  return all
}

/** Whether a list can be an agenda. "§ 5" and "50 years" are no numbers of items unless they count from 1. */
function isPlausible({ entries, first: { marker } }: List): boolean {
  if (marker.style === 'part' || entries.length < 2) return false
  return (marker.value ?? 1) <= 1 || (marker.isArabic && !['1', '§'].includes(marker.style))
}

/** Finds the lists that are not part of another one. */
export function listsOf(lines: readonly Line[]): List[] {
  const outer: List[] = []
  for (const list of allLists(lines).filter(isPlausible)) {
    const around = outer.at(-1)
    if (around && list.first.number <= around.end) {
      // Numbers that run on through the sections I, II, III are the items.
      const second = around.entries[1]?.number ?? 0
      const runsOn = list.first.number < second && list.last.number > second
      if (!runsOn || !list.first.marker.isArabic || around.first.marker.isArabic) continue
      outer.pop()
    }
    outer.push({ ...list, entries: withoutDashes(list.entries), end: endOf(lines, list.last) })
  }
  return outer
}
