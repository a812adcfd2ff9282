// Sums, captions and comments among the members, known by their shape. A row with an address is never one of them.
import { nameKey, pickAgreeing } from './known-rows.ts'
import { addSums } from './sums.ts'
import type { Aside, Asides, Entry, Layout, Sheet } from './types.ts'
import { filledOf, hasAccount, isIdentified, type Usual, usualOf } from './usual.ts'
import { amountOf, type Mark } from './weights.ts'
import { isFormerStatus, isTotal, namesGroup, namesSum } from './words.ts'

/** How many rows below a possible caption are compared with the stored members. */
const sectionSample = 20

/** What its words alone give away: "Total", or "Printed 1.12.2026". */
function byWords(entry: Entry, usual: Usual): Aside | null {
  const { name, line } = entry
  if (isTotal(name) || (isTotal(line[0] ?? '') && !isIdentified(entry))) return 'sum'
  if (namesSum(name) && !usual.isPersonLike(entry)) return 'sum'
  // Formulas that copy a list show 0 below its end.
  if (name === '0') return 'comment'
  if (isIdentified(entry)) return null
  if (filledOf(entry) > 1)
    return name === '' ? 'comment' : namesSum(name) || namesGroup(name) ? 'unsure' : null
  if (/^#|^[-=_* ]+$|: |\d[./-]\d\d?[./-]\d/.test(name)) return 'comment'
  return name === '' || name.endsWith(':') || namesGroup(name) || isFormerStatus(name) ? 'caption' : null
}

/** A caption has a row to itself. So has a member of whom only the name is known, so it takes two more signs. */
function addCaptions(
  entries: readonly Entry[],
  usual: Usual,
  asides: Asides,
  prominentRows: ReadonlySet<number>,
): void {
  const isProminent = ({ row }: Entry): boolean => prominentRows.has(row - 1)
  const isPlainList =
    entries.filter((one) => isProminent(one) && filledOf(one) > 1).length < entries.length / 4
  const isLone = (entry: Entry): boolean => !entry.hasAddress && filledOf(entry) === 1
  const lone = entries.flatMap((entry, at) => (isLone(entry) ? { entry, next: entries[at + 1] } : []))
  const isRare = usual.hasAddresses || usual.width > 1
  const standsOut = lone.map(({ entry, next }) => ({
    entry,
    isOdd: !usual.isPersonLike(entry),
    isSetOff:
      (isRare && isPlainList && isProminent(entry)) ||
      (entry.isAfterGap && (next ? !next.isAfterGap : !usual.isPersonLike(entry))),
    leads: next !== undefined && !isLone(next),
  }))
  // A list in sections has a caption above its first member, too.
  const hasSections =
    isRare &&
    lone[0]?.entry === entries[0] &&
    standsOut
      .slice(1)
      .some(({ entry, isOdd, isSetOff, leads }) => leads && (isOdd || isSetOff || asides.has(entry)))
  for (const { entry, isOdd, isSetOff, leads } of standsOut) {
    if (asides.has(entry)) continue
    const isFirst = entry === entries[0]
    const signs = [
      isOdd,
      isSetOff,
      usual.width > 1 && leads,
      hasSections && leads,
      isFirst && isRare && leads && (hasSections || isOdd),
    ]
    if (signs.filter(Boolean).length > 1) asides.set(entry, 'caption')
    else if (isRare && (isOdd || isSetOff)) asides.set(entry, 'unsure')
  }
}

/** A login can be any word. One that is also written as a caption or a sum would be is named. */
function keepLogins(asides: Asides, usual: Usual): void {
  for (const entry of asides.keys()) {
    const isCapitalised = /^[A-Z][A-Za-z-]+$/.test(entry.name)
    const isLogin = hasAccount(entry)
      ? usual.width <= 1 || filledOf(entry) > 1 || !isCapitalised
      : usual.hasBareWords && !isCapitalised && /^[a-z][\w-]*$/i.test(entry.name)
    if (!isLogin || (isTotal(entry.name) && isCapitalised && filledOf(entry) > 1)) continue
    if (isCapitalised && byWords(entry, usual)) asides.set(entry, 'unsure')
    else asides.delete(entry)
  }
}

/** It stays the same when the amounts of a sum change. */
export const rowChecksum = (entry: Entry): number =>
  Array.from(entry.name).reduce(
    (sum, letter) => (sum * 65_599 + (letter.codePointAt(0) ?? 0)) % 68_719_476_731,
    filledOf(entry),
  )

const shareIn = (entry: Entry | undefined, mark: Mark): number =>
  amountOf(entry?.cells('weight')[0] ?? '', mark)?.amount ?? 0

/** A sum is no less than the row that it follows or leads. So a member who once passed for one is not left out for good. */
function isBelowNeighbours(entries: readonly Entry[], at: number): boolean {
  const neighbours = [entries[at - 1], entries[at + 1]]
  return ([',', '.'] as const).every((mark) => {
    const own = shareIn(entries[at], mark)
    const others = neighbours.map((one) => shareIn(one, mark)).filter((share) => share > 0)
    return own > 0 && others.length > 0 && others.every((share) => own < share)
  })
}

function recallLeftOut(entries: readonly Entry[], asides: Asides, { known, leftOut = [] }: Sheet): void {
  if (leftOut.length === 0) return
  const kinds = new Map(
    leftOut.map(({ checksum, isCaption }) => [checksum, isCaption ? 'caption' : 'sum'] as const),
  )
  for (const [at, entry] of entries.entries()) {
    const kind = entry.hasAddress || known?.has(entry.row - 1) ? undefined : kinds.get(rowChecksum(entry))
    if (kind && !isBelowNeighbours(entries, at)) asides.set(entry, kind)
  }
}

/** A stored member stays one, and a row in doubt is a caption if the members below it are stored as that would have it. */
function settleAsides(entries: readonly Entry[], asides: Asides, { known }: Sheet): void {
  if (!known) return
  let caption = ''
  for (const [at, entry] of entries.entries()) {
    if (!asides.has(entry)) continue
    const member = known.get(entry.row - 1)?.member
    if (member && nameKey(member.name) === nameKey(entry.name)) asides.set(entry, 'unsure')
    else if (!member && asides.get(entry) === 'unsure' && filledOf(entry) === 1) {
      const next = entries.slice(at + 1, at + 1 + sectionSample)
      const end = next.findIndex((one) => asides.get(one) === 'caption')
      const below = next.slice(0, end === -1 ? undefined : end).flatMap(({ row }) => known.get(row - 1) ?? [])
      const haveLeft = isFormerStatus(caption)
      const agreeing = pickAgreeing(
        below,
        [haveLeft, isFormerStatus(entry.name)],
        (hasLeft, row) => hasLeft !== row.member.entitled,
      )
      if (agreeing !== haveLeft) asides.set(entry, 'caption')
    }
    if (asides.get(entry) === 'caption') caption = entry.name || (entry.line[0] ?? '')
  }
}

function statedAsides(entries: readonly Entry[], byIndex: ReadonlyMap<number, Aside>): Asides {
  const asides: Asides = new Map()
  for (const entry of entries) {
    const aside = byIndex.get(entry.row - 1)
    if (aside) asides.set(entry, aside)
  }
  return asides
}

/** The rows that are no members, or may be none. */
export function asidesOf(entries: readonly Entry[], layout: Layout, sheet: Sheet): Asides {
  if (sheet.accountList) return statedAsides(entries, sheet.accountList.asides)
  const prominentRows = sheet.look?.prominentRows ?? new Set()
  const usual = usualOf(entries)
  const asides: Asides = new Map()
  for (const entry of entries) {
    const aside = entry.hasAddress ? null : byWords(entry, usual)
    if (aside) asides.set(entry, aside)
  }
  addCaptions(entries, usual, asides, prominentRows)
  addSums(entries, layout, usual, asides)
  // The last row may count the others, where they have their addresses.
  const last = entries.at(-1)
  const count = String(
    entries.filter((one) => one !== last && (asides.get(one) ?? 'unsure') === 'unsure').length,
  )
  if (last && !last.hasAddress && last.cells('email').includes(count)) asides.set(last, 'sum')
  keepLogins(asides, usual)
  recallLeftOut(entries, asides, sheet)
  settleAsides(entries, asides, sheet)
  return asides
}
