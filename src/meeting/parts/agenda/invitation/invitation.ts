// Finds the agenda in the text of an invitation, for `plenum agenda` and for the desk alike.
import { type Found, fromHeadings, fromLines, fromList, type Invited, maxTitle, numberedOf } from './items.ts'
import { type Line, lineBreak, linesOf } from './lines.ts'
import { isWrapped, type List, listsOf } from './lists.ts'
import { isCrowded, nestedAgenda } from './misread.ts'
import {
  isAnnex,
  isBusiness,
  isTableHead,
  isGreeting,
  isLabel,
  isSignature,
  mentionsAgenda,
  namesMeeting,
} from './words.ts'

export const maxInvitationBytes = 1024 * 1024
export const maxInvitationLines = 10_000

/** The items, from the lines `from` to `to`. `leftOut` counts the other lines that have text. */
export type Invitation = { items: readonly Invited[]; from: number; to: number; leftOut: number }

/**
 * Why nothing is taken. `several`: the agenda may begin at any of `lines`, whose first words are `starts`.
 * `none`: nothing is clearly an agenda.
 * `source`: it is the source of a web page, a document or an e-mail. `long`: it has too many lines.
 */
export type Doubt = {
  doubt: 'several' | 'none' | 'source' | 'long'
  lines: readonly number[]
  starts: readonly string[]
}

const maxNamed = 5
const maxStart = 40
const doubt = (kind: Doubt['doubt'], lines: readonly Line[] = []): Doubt => ({
  doubt: kind,
  lines: lines.slice(0, maxNamed).map(({ number }) => number),
  starts: lines.slice(0, maxNamed).map(({ text }) => text.slice(0, maxStart)),
})
const several = (lists: readonly List[]): Doubt =>
  doubt(
    'several',
    lists.map(({ first }) => first),
  )

const source =
  /^(?:\{\\rtf|<!doctype html|<html|<\?xml|\\documentclass|content-transfer-encoding: ?(?:quoted|base64))/im

const businessIn = (lines: readonly Line[]): number => lines.filter(({ text }) => isBusiness(text)).length
const isNumbered = ({ first }: List): boolean => first.marker.value !== null
/** "Date: …" and "Place: …" often stand between the caption and the items. */
const isFacts = (list: List): boolean =>
  !isNumbered(list) &&
  list.entries.every(({ marker }) => /^[^:]{1,15}: /.test(marker.rest)) &&
  businessIn(list.entries) === 0

type Text = { lines: readonly Line[]; lists: readonly List[] }

/** The lines with text between a list and the one before it. */
const leadOf = ({ lines, lists }: Text, at: number): Line[] =>
  lines.slice(lists[at - 1]?.end ?? 0, (lists[at]?.first.number ?? 1) - 1).filter(({ text }) => text !== '')

const isCaption = ({ text, marker }: Line): boolean => !marker && isLabel(text)

/** The lists that stand under a caption such as "Agenda", with no heading between. */
function captioned(text: Text): List[] {
  let isUnder = false
  return text.lists.filter((list, at) => {
    for (const line of leadOf(text, at))
      isUnder = isCaption(line) || (isUnder && line.level === 0 && !isAnnex(line.text))
    if (!isUnder || isFacts(list)) return false
    isUnder = false
    return true
  })
}

/** The first of the lines between a list and its caption, if they may be an agenda without numbers. */
function plainAbove(text: Text, list: List): Line | undefined {
  const lead = leadOf(text, text.lists.indexOf(list))
  const plain = lead
    .slice(lead.findLastIndex(isCaption) + 1)
    .filter((line) => !isProse(line) && !line.text.includes(': '))
  const isRival = businessIn(plain) > 1 || (businessIn(list.entries) === 0 && lead.at(-1)?.text.endsWith(':'))
  return plain.length > 1 && isRival ? plain[0] : undefined
}

/** The lists that a sentence about the agenda leads to. */
const announced = (text: Text): List[] =>
  text.lists.filter(({ entries }, at) => {
    const [before, last] = [-2, -1].map((back) => leadOf(text, at).at(back))
    if (!last || last.level > 0) return false
    const words = before && isWrapped(before, last) ? `${before.text} ${last.text}` : last.text
    if (businessIn(entries) > 0) return mentionsAgenda(words)
    // "The agenda is attached. Please bring:" leads to something else.
    return !/[.!]$/.test(words) && mentionsAgenda(words.split(/(?<=\p{Ll}{3})[.!] /u).at(-1) ?? '')
  })

/** Takes the only list, unless the agenda seems to go on in the next one, which then counts anew. */
function fromOnly(text: Text, lists: readonly List[]): Found | Doubt {
  const [list, other] = lists
  if (!list) return doubt('none')
  if (other) return several(lists)
  const at = text.lists.indexOf(list) + 1
  const next = text.lists[at]
  if (next?.first.marker.style !== list.first.marker.style) return fromList(text.lines, list)
  const [between, ...more] = leadOf(text, at)
  const isSection = !between || (more.length === 0 && between.text.length <= 60 && !isAnnex(between.text))
  const skips = (next.first.marker.value ?? 0) > (list.last.marker.value ?? 0)
  const goesOn = skips || next.first.number === list.end + 1 || (isSection && businessIn(next.entries) > 0)
  return goesOn ? several([list, next]) : fromList(text.lines, list)
}

/** Chooses among lists that nothing announces. */
function fromLists(text: Text): Found | Doubt {
  const signed = text.lists.findIndex(
    (_, at) => at > 0 && leadOf(text, at).some((line) => isSignature(line.text)),
  )
  const most = Math.max(...text.lists.slice(0, Math.max(0, signed)).map(({ entries }) => businessIn(entries)))
  // Notes stand below the signature, but so may the agenda.
  const isNotes = ({ entries }: List, at: number): boolean => at >= signed && businessIn(entries) * 2 < most
  const lists = text.lists.filter(
    (list, at) => !isAnnex(leadOf(text, at).at(-1)?.text ?? '') && !isNotes(list, at),
  )
  const usual = lists.filter(({ entries }) => businessIn(entries) > 0)
  const numbered = lists.filter(isNumbered)
  if (usual.length > 0)
    return fromOnly(
      text,
      lists.filter((list) => isNumbered(list) || usual.includes(list)),
    )
  // A letter may list anything.
  if (leadOf(text, 0).some(isProse)) return doubt('none')
  return fromOnly(text, numbered.length > 0 ? numbered : lists)
}

const isProse = ({ text }: Line): boolean => /[.!:,]$/.test(text) || isGreeting(text)

/** The headings that may be items, and the line at which they end: those under a caption, or all but the title. */
function headingsOf(lines: readonly Line[]): { headings: Line[]; end: number; isCaptioned: boolean } {
  const all = lines.filter(({ level }) => level > 0)
  const at = all.findIndex((one, at) => isCaption(one) && (all[at + 1]?.level ?? 0) > one.level)
  const [first, caption] = [all[0], all[at]]
  if (caption) {
    const next = all.slice(at + 1).find(({ level }) => level <= caption.level)
    const end = next ? next.number - 1 : lines.length
    return { headings: all.slice(at + 1).filter(({ number }) => number <= end), end, isCaptioned: true }
  }
  const isTitle = first?.level === 1 && all.length > 1 && all.filter(({ level }) => level === 1).length === 1
  return { headings: isTitle ? all.slice(1) : all, end: lines.length, isCaptioned: false }
}

/** Takes lines without numbers or bullets: those under a caption, or all if they are no letter. */
function fromPlain(lines: readonly Line[]): Found | Doubt {
  const written = lines.filter(({ text }) => text !== '' && !isTableHead(text))
  if (written.length === 1 && (written[0]?.text.length ?? 0) <= maxTitle) return fromLines(written)
  const start = written.findIndex(isCaption)
  const [first, second] = written
  const isList = (some: readonly Line[], hasCommas = false): boolean =>
    some.length > 0 &&
    some.every(
      ({ text }, at) =>
        text.length <= maxTitle && !isGreeting(text) && (at === 0 || hasCommas || !text.endsWith(',')),
    ) &&
    !some.some(({ text }) => /\p{Ll}{3}[.!] \p{Lu}.{40}/u.test(text))
  // "Agenda" is an item too, of lines that begin with the opening.
  if (start === -1 || (start > 0 && businessIn(written.slice(0, start)) > 0 && isList(written))) {
    const rest = first && second && (first.level > 0 || namesMeeting(first.text)) ? written.slice(1) : written
    return isList(rest) ? fromLines(rest) : doubt('none')
  }
  const under = written.slice(start + 1)
  const isDense = under[1]?.number === (under[0]?.number ?? 0) + 1
  const end = under.findIndex(
    (line, at) =>
      line.level > 0 || isGreeting(line.text) || (isDense && at > 0 && !lines[line.number - 2]?.text),
  )
  const block = end === -1 ? under : under.slice(0, end)
  if (block.some(({ marker }) => marker) && block.some((line) => !line.marker && isProse(line)))
    return doubt('none')
  const isEven = block.every(isProse) || !block.some(({ text }) => text.length > 40 && /[.!]$/.test(text))
  // A comma after one line wraps a sentence. After every line it ends an entry.
  const hasCommas = block.every(
    ({ text }, at) =>
      text.endsWith(',') === at < block.length - 1 && (/^\p{Lu}/u.test(text) || !text.includes(', ')),
  )
  return (block.length > 1 || block[0]?.marker) && isList(block, hasCommas) && isEven
    ? fromLines(block)
    : doubt('none')
}

/** The lists that are more like an agenda than the headings are, under a heading that may be its caption in other words. */
function underSection(text: Text, headings: readonly Line[]): List[] {
  return text.lists.filter(({ first, entries }) => {
    const heading = headings.findLast(({ number }) => number < first.number)
    if (!heading || isBusiness(heading.text)) return false
    const least = mentionsAgenda(heading.text) ? 1 : 2
    return businessIn(entries) >= Math.max(least, businessIn(headings) + 1)
  })
}

/** Whether the usual business stands in lines without a mark, so that bullets among them are details. */
function isPlainWithBullets({ lines, lists }: Text): boolean {
  const plain = lines.filter(({ text, marker }) => text !== '' && !marker)
  const isDetail = (list: List): boolean => !isNumbered(list) && businessIn(list.entries) < businessIn(plain)
  return (
    businessIn(plain) > 1 && !plain.some(isProse) && lists.every(isDetail) && !('doubt' in fromPlain(lines))
  )
}

function find(lines: readonly Line[]): Found | Doubt {
  const text = { lines, lists: listsOf(lines) }
  const { headings, end, isCaptioned } = headingsOf(lines)
  const underCaption = captioned(text)
  const [first, second] = headings
  const [named] = underCaption
  // Among headings that begin with the opening, "Agenda" may be an item with a list in its text.
  const above = headings.filter(
    ({ number, level }) => number < (named?.first.number ?? 0) && level === first?.level,
  )
  if (named && first && businessIn(above) > 0 && above.some(isCaption) && businessIn(named.entries) === 0)
    return doubt('several', [first, named.first])
  const plain = named && plainAbove(text, named)
  if (plain) return doubt('several', [plain, named.first])
  if (named) return fromOnly(text, underCaption)
  const [list] = text.lists
  const inSentence = announced(text)
  const early = text.lists.filter((one) => one.first.number < (first?.number ?? 0))
  if (inSentence.some((one) => early.includes(one))) return fromOnly(text, inSentence)
  if (first && (second || isCaptioned) && !isAnnex(first.text)) {
    const usual = text.lists.filter(({ entries }) => businessIn(entries) > 1)
    // Numbers that run on under several headings make sections of those.
    const running = text.lists.filter(
      (one) =>
        one.first.marker.isArabic &&
        lines.slice(one.first.number, one.last.number).some(({ level }) => level > 0),
    )
    if (running.length > 0) return fromOnly(text, running)
    const rival = early.find((one) => isNumbered(one) || usual.includes(one))
    if (rival && !isCaptioned) return doubt('several', [rival.first, first])
    const numbered = numberedOf(headings)
    const starts = numbered.filter(
      ({ marker }, at) => at === 0 || (marker?.value === 1 && (numbered[at - 1]?.marker?.value ?? 0) > 1),
    )
    if (starts.length > 1) return doubt('several', starts)
    const sections = isCaptioned || numbered.length > 0 ? [] : underSection(text, headings)
    if (sections.length > 0) return fromOnly(text, sections)
    if (isCaptioned || businessIn(headings) > 0 || numbered.length > 0)
      return fromHeadings(lines, headings, end)
    if (inSentence.length > 0 || usual.length > 0)
      return fromOnly(text, inSentence.length > 0 ? inSentence : usual)
    // No word is known. A letter with sections and a long list may have either as its agenda.
    const long = text.lists.find(({ entries }) => entries.length > 2)
    if (long && lines.slice(0, first.number - 1).some(isProse)) return doubt('several', [first, long.first])
    if (!lines.some(({ text }) => isGreeting(text)) && !headings.some(isCaption))
      return fromHeadings(lines, headings, end)
    if (!list) return headings.some(isCaption) ? fromPlain(lines) : doubt('none')
  }
  if (inSentence.length > 0) return fromOnly(text, inSentence)
  if (list) return isPlainWithBullets(text) ? fromPlain(lines) : fromLists(text)
  if (!first || isCaption(first) || namesMeeting(first.text) || lines.some(isCaption)) return fromPlain(lines)
  const hasLetter = lines.slice(0, first.number - 1).some((line) => line.level === 0 && line.text.length > 60)
  return hasLetter ? doubt('none') : fromHeadings(lines, headings, end)
}

/** Finds the items of an invitation, or says why it takes none. */
export function readInvitation(text: string): Invitation | Doubt {
  if (text.split(lineBreak, maxInvitationLines + 1).length > maxInvitationLines) return doubt('long')
  if (source.test(text)) return doubt('source')
  const lines = linesOf(text)
  const found = find(lines)
  if ('doubt' in found) return found
  const from = found.items[0]?.line ?? 1
  if (isCrowded(found.items)) return doubt('none')
  const nested = nestedAgenda(found.items)
  if (nested) {
    const inner = lines.slice(nested.line).filter((line) => line.text !== '')
    return doubt('several', [...lines.slice(from - 1, from), ...inner.slice(0, 1)])
  }
  const to = lines.slice(0, found.end).findLast((line) => line.text !== '')?.number ?? from
  const leftOut = lines.filter((line) => line.text !== '' && (line.number < from || line.number > to)).length
  return { items: found.items, from, to, leftOut }
}
