// Finds the rows that add up others, whatever they are called.
import { cleaned } from './cells.ts'
import type { Asides, Entry, Layout } from './types.ts'
import { isIdentified, type Usual } from './usual.ts'
import { type Amount, amountOf } from './weights.ts'
import { namesSum } from './words.ts'

/** Sums are looked for in the shares, and in this many other columns of numbers, such as fees. */
const maxOtherColumns = 5

/** A row whose amount is that of `count` rows before it, and what follows it directly. */
type Match = Readonly<{ entry: Entry; amount: number; count: number; next: 'member' | 'sum' | 'other' }>

type Column = Readonly<{ amounts: ReadonlyMap<Entry, Amount | null>; isShares: boolean }>

/** Adds up a column. `isSum` is asked about each row that equals all rows before it, or those of its section. */
function addUp(
  entries: readonly Entry[],
  { amounts }: Column,
  asides: Asides,
  isSum: (match: Match, found: number) => boolean,
): Match[] {
  const sums: Match[] = []
  let now = { total: 0, count: 0, slack: 0 }
  const starts = { list: now, sum: now, section: now }
  for (const [at, entry] of entries.entries()) {
    const kindOf = (other: Entry | undefined): Match['next'] => {
      const aside = other && (asides.get(other) ?? 'unsure')
      return aside === 'sum'
        ? aside
        : other && aside === 'unsure' && Math.abs(other.row - entry.row) < 2
          ? 'member'
          : 'other'
    }
    const { amount, rounding } = amounts.get(entry) ?? { amount: 0, rounding: 0 }
    const kind = kindOf(entry)
    const start =
      kind === 'member' && amount > 0 && !isIdentified(entry)
        ? Object.values(starts).find(
            ({ total, slack }) => Math.abs(now.total - total - amount) <= now.slack - slack + amount * 1e-9,
          )
        : undefined
    const match = start && { entry, amount, count: now.count - start.count, next: kindOf(entries[at + 1]) }
    if (match && isSum(match, sums.length)) sums.push(match)
    if (kind === 'sum' || sums.at(-1)?.entry === entry) starts.sum = now
    else if (kind === 'member') {
      if (kindOf(entries[at - 1]) !== 'member') starts.section = now
      now = { total: now.total + amount, count: now.count + 1, slack: now.slack + rounding }
    }
  }
  return sums
}

/** One owner may well have as much as the two before, so the name or the place of a row has to speak for a sum too. */
function markSums(entries: readonly Entry[], column: Column, usual: Usual, asides: Asides): void {
  const mark = (matches: readonly Match[], aside: 'sum' | 'unsure'): void => {
    for (const { entry } of matches) asides.set(entry, aside)
  }
  const isOdd = ({ entry }: Match): boolean => !usual.isPersonLike(entry)
  const isPossible = (match: Match, found: number): boolean =>
    namesSum(match.entry.name) ||
    (isOdd(match) ? match.count > 1 || found > 0 : column.isShares && match.count > 1)
  // A sum may stand above its rows.
  mark(
    addUp(
      entries.toReversed(),
      column,
      asides,
      (one) => isOdd(one) && one.count > 1 && one.next !== 'member',
    ),
    'sum',
  )
  // Parts that follow one another to the end, each with its sum, are no coincidence.
  const parts = addUp(entries, column, asides, isPossible)
  if (parts.length > 1 && parts.at(-1)?.next !== 'member' && (usual.hasAddresses || parts.every(isOdd)))
    return mark(parts, 'sum')
  mark(parts, 'unsure')
  const isLikely = (match: Match): boolean =>
    match.next === 'other' &&
    (isOdd(match) || usual.hasAddresses || match.count > 3 || /^10+$/.test(String(match.amount)))
  mark(
    addUp(
      entries,
      column,
      asides,
      (one, found) => namesSum(one.entry.name) || (isPossible(one, found) && isLikely(one)),
    ),
    'sum',
  )
}

/** A sum at the end may be out of date, or leave out rows that a filter hides. It is still more than any share. */
function markStaleSum(entries: readonly Entry[], { amounts }: Column, usual: Usual, asides: Asides): void {
  const last = entries.at(-1)
  if (!last || entries.length < 3 || isIdentified(last)) return
  const amountIn = (entry: Entry): number => amounts.get(entry)?.amount ?? 0
  if (entries.some((one) => one !== last && amountIn(one) >= amountIn(last))) return
  if (namesSum(last.name)) asides.set(last, 'sum')
  else if (!asides.has(last) && !usual.isPersonLike(last)) asides.set(last, 'unsure')
}

/** Adds the sums, and what may be one, to `asides`. */
export function addSums(entries: readonly Entry[], { columns }: Layout, usual: Usual, asides: Asides): void {
  const candidates = entries.filter((one) => !isIdentified(one))
  const odd = candidates.filter((one) => !usual.isPersonLike(one)).slice(-100)
  const others = columns
    .flatMap((role, at) => (role === null && odd.some(({ line }) => /\d/.test(line[at] ?? '')) ? at : []))
    .slice(0, maxOtherColumns)
  const shares = candidates.length > 0 ? columns.indexOf('weight') : -1
  for (const at of shares === -1 ? others : [shares, ...others]) {
    const hasMarks = entries.some(({ line }) => /[.,]/.test(line[at] ?? ''))
    for (const mark of hasMarks ? (['.', ','] as const) : (['.'] as const)) {
      const amounts = new Map(entries.map((entry) => [entry, amountOf(cleaned(entry.line[at]), mark)]))
      const column = { amounts, isShares: at === shares }
      markSums(entries, column, usual, asides)
      if (column.isShares) markStaleSum(entries, column, usual, asides)
    }
  }
}
