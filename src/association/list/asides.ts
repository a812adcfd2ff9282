// Sums, captions and comments among the members, known by their shape. A row with an address is never one of them.
import { addSums } from './sums.ts'
import type { Aside, Asides, Entry, Layout } from './types.ts'
import { filledOf, isIdentified, type Usual, usualOf } from './usual.ts'
import { isFormerStatus, isTotal, namesGroup, namesSum } from './words.ts'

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

/** The rows that are no members, or may be none. */
export function asidesOf(
  entries: readonly Entry[],
  layout: Layout,
  prominentRows: ReadonlySet<number> = new Set(),
): Asides {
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
  return asides
}
