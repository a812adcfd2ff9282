// Finds the order of day, month and year in each column of dates, and whether another order would do as well.
import { hasShortYear, isSixDigits, isZeroDate, readDate, type Readings } from './dates.ts'
import { cleaned } from './cells.ts'
import { knownRowsOf, pickAgreeing } from './known-rows.ts'
import { readDay } from './read-day.ts'
import { type Column, type DateOrder, dateOrders, type KnownRow, type ListSource } from './types.ts'

export type DateExample = Readings & Readonly<{ cell: string }>

export type ColumnDates = Readonly<{
  /** Null if no date needs one, or if nothing tells day from month. */
  order: DateOrder | null
  /** A cell whose day depends on the order, if there is one. */
  example: DateExample | null
  isInDoubt: boolean
  /** The order that the list alone suggests, if the stored members have overruled it. */
  overruled?: DateOrder
}>

/** A new cell that is no day in the stored members' order is read in the list's own. */
export function orderOfCell(cell: string, dates: ColumnDates | null): DateOrder | null {
  if (!dates?.order) return null
  return dates.overruled && readDate(cell)[dates.order] === null ? dates.overruled : dates.order
}

/**
 * `open` has each cell whose day depends on the order, and `short` those of them with a year of two digits.
 * `sixDigits` are kept apart, as they say nothing about dates that are written otherwise.
 */
type Evidence = Readonly<{
  column: Column
  open: DateExample[]
  short: DateExample[]
  sixDigits: DateExample[]
}>

function gatherEvidence(column: Column, { entries }: ListSource): Evidence {
  const cells = Array.from(new Set(entries.map(({ line }) => line[column.at])), (cell) => cleaned(cell))
  const sixDigits = cells
    .filter(isSixDigits)
    .map((cell) => ({ cell, ...readDate(cell) }))
    .filter((date) => dateOrders.some((order) => date[order]))
  const open = cells
    .filter((cell) => /^\d\d?[-/.]/.test(cell) && !isZeroDate(cell))
    .map((cell) => ({ cell, ...readDate(cell) }))
    .filter(({ dmy, mdy, ymd }) => dmy !== mdy || dmy !== ymd)
  return { column, open, short: open.filter(({ cell }) => hasShortYear(cell)), sixDigits }
}

/** The first date that is a day in only one of the two orders decides. */
function dayOrMonthFirst({ open }: Evidence): DateOrder | null {
  const telling = open.find(({ dmy, mdy }) => (dmy === null) !== (mdy === null))
  if (!telling) return null
  return telling.dmy === null ? 'mdy' : 'dmy'
}

const countUnread = (dates: readonly DateExample[], order: DateOrder): number =>
  dates.filter((date) => date[order] === null).length

/** Counts what speaks against an order: a number that can only be a year, and days of joining in the future. */
function countOddities(all: readonly Evidence[], order: DateOrder, today: string): number {
  return all.flatMap(({ column, short }) =>
    short.filter(({ cell, [order]: day }) => {
      if (day === null) return order === 'ymd' || (Number.parseInt(cell) > 31 && !cell.includes('.'))
      return column.role === 'joined' && cell.includes('-') && day > today
    }),
  ).length
}

/** Takes the order that gives the stored days, unless a person has chosen one. */
function settleOrder(guess: ColumnDates, { at, role, choice }: Column, source: ListSource): ColumnDates {
  const chosen = choice.dates ?? source.choices.dates ?? choice.remembered?.dates
  if (!role || !guess.example || (chosen === guess.order && !guess.isInDoubt)) return guess
  const field = role === 'born' || role === 'joined' ? role : 'left'
  const rows = knownRowsOf(source.sheet).filter(({ member }) => member[field])
  function dayBy(order: DateOrder | null, cell: string): string | null {
    if (order || field !== 'left') return readDay(cell, field === 'left' ? 'end' : field, order, source).day
    // Without an order, the later of two last days is stored, as long as both decide alike.
    const { dmy, mdy } = readDate(cell)
    if (!dmy || !mdy || isSixDigits(cell) || dmy < source.today !== mdy < source.today) return null
    return dmy > mdy ? dmy : mdy
  }
  const agrees = (one: DateOrder | null, { line, member }: KnownRow): boolean =>
    dayBy(one, cleaned(line[at])) === member[field]
  const order = pickAgreeing(rows, [guess.order, ...dateOrders, null], agrees)
  // When all renew, one new day can be the stored one in another order, as 26/03/27 is 27/03/26.
  const agreeing = rows.filter((row) => agrees(order, row))
  const isChance =
    new Set(agreeing.map(({ line }) => line[at])).size === 1 && agreeing.length * 2 < rows.length
  if (guess.order && isChance) return guess
  // Days that were stored without an order are corrected once the list shows one.
  if (order === null || order === guess.order) return guess
  return { ...guess, order, isInDoubt: true, ...(guess.order && { overruled: guess.order }) }
}

/** `columns` are the list's columns of dates. They usually share one order, so each is evidence for the others. */
export function findDateOrders(columns: readonly Column[], source: ListSource): Map<Column, ColumnDates> {
  const { today, choices } = source
  const all = columns.map((column) => gatherEvidence(column, source))
  const shared = all.map(dayOrMonthFirst).find(Boolean) ?? null
  const isYearLikelier = countOddities(all, 'ymd', today) < countOddities(all, shared ?? 'dmy', today)

  function datesOf(evidence: Evidence): ColumnDates {
    const { column, short, sixDigits } = evidence
    const goesBySixDigits = sixDigits.length > 0 && (column.role === 'end' || evidence.open.length === 0)
    const open = goesBySixDigits ? sixDigits : evidence.open
    const countDays = (date: DateExample): number =>
      new Set(dateOrders.flatMap((one) => date[one] ?? [])).size
    const example =
      [3, 2, 1].map((days) => open.find((date) => countDays(date) === days)).find(Boolean) ?? null
    const fewestUnread = Math.min(...dateOrders.map((order) => countUnread(open, order)))
    const fits = (order: DateOrder): boolean => countUnread(open, order) === fewestUnread
    const kept = column.choice.remembered?.dates
    const given = column.choice.dates ?? choices.dates ?? (kept && fits(kept) ? kept : undefined)
    if (given || !example) return { order: given ?? null, example, isInDoubt: false }
    if (goesBySixDigits) {
      const [only = null, ...others] = dateOrders.filter(fits)
      // A last day is always asked about: 991231 may stand for "never", and would take the vote away.
      const isInDoubt = others.length > 0 || column.role === 'end' || kept !== undefined
      return { order: isInDoubt ? null : only, example, isInDoubt }
    }
    const mayBeYearFirst = short.length > 0 && countUnread(short, 'ymd') <= fewestUnread
    if (mayBeYearFirst && isYearLikelier) return { order: 'ymd', example, isInDoubt: true }
    const own = open.every(({ dmy, mdy }) => dmy === mdy) ? 'dmy' : dayOrMonthFirst(evidence)
    // A last day takes the vote away, so it is never read by another column's order.
    const order = own ?? (column.role === 'end' ? null : shared)
    return { order, example, isInDoubt: own === null || mayBeYearFirst || kept !== undefined }
  }

  return new Map(
    all.map((evidence) => [evidence.column, settleOrder(datesOf(evidence), evidence.column, source)]),
  )
}
