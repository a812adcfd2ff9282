import { isNothing } from './cells.ts'
import type { ColumnReading } from './columns.ts'
import { type ColumnDates, orderOfCell } from './date-orders.ts'
import { isSixDigits, isZeroDate, readDate, readMonth } from './dates.ts'
import { ListError, type Note, shortened } from './remark.ts'
import type { Entry, Listed, ListSource } from './types.ts'
import { isWordForDay, type ListedValue } from './values.ts'
import { isGrace, isNo, isYes } from './words.ts'

export type Standing = Pick<Listed, 'entitled' | 'isVoteless' | 'left' | 'isPresumed'>

/** Tells who may vote and who has left, from last days and from what the values mean. The strictest column decides. */
export function standingsOf(
  { today, sheet }: ListSource,
  columns: readonly ColumnReading[],
  note: Note,
): (entry: Entry) => Standing {
  const endDates = columns.filter(({ role }) => role === 'end').map(({ dates }) => dates)
  const deciding = columns.flatMap(({ role, values }) => (role && values) ?? [])
  const valuesOf = (...roles: ColumnReading['role'][]): ListedValue[] =>
    columns.flatMap(({ role, values }) => (roles.includes(role) && values?.all) || [])
  const inGrace = new Set(valuesOf('status').filter(({ word }) => isGrace(word)))
  const unreadable = new Set(
    valuesOf('entitled', 'former').filter(
      ({ isKnown, word }) => !isKnown && word !== '' && !isYes(word) && !isNo(word),
    ),
  )

  function endOf(cell: string, row: number, dates: ColumnDates | null): string {
    const order = orderOfCell(cell, dates)
    const readings = readDate(cell, sheet.look?.is1904)
    if (isSixDigits(dates?.example?.cell ?? '')) {
      // Among these, five digits are no count of days: a spreadsheet has dropped a zero.
      if (/^\d{5}$/.test(cell)) throw new ListError('badDate', { row, value: cell })
      if (!order && isSixDigits(cell)) throw new ListError('whichDateOrder', { row, value: cell })
    }
    const { dmy, mdy } = readings
    const date = order ? readings[order] : (dmy ?? mdy)
    if (date === null) {
      const month = readMonth(cell)
      if (month === null) throw new ListError('badDate', { row, value: shortened(cell) })
      note('monthOnly', row)
      return month
    }
    if (order || dmy === mdy || dmy === null || mdy === null) return date
    if (dmy < today !== mdy < today) throw new ListError('whichDateOrder', { row, value: cell })
    // Either way it decides alike; the later day claims the least.
    return dmy > mdy ? dmy : mdy
  }

  const isDay = (cell: string): boolean =>
    !isNothing(cell) &&
    !isNo(cell) &&
    !isYes(cell) &&
    !isWordForDay(cell) &&
    (sheet.isOwn === true || !isZeroDate(cell))

  return (entry) => {
    const { row } = entry
    const ends = entry.cells('end')
    const [left = null] = ends
      .flatMap((cell, at) => (isDay(cell) ? endOf(cell, row, endDates[at] ?? null) : []))
      .sort()
    const values = deciding.flatMap(({ inRow }) => inRow(entry))
    const unread = values.find((value) => unreadable.has(value))
    if (unread) throw new ListError('notYesOrNo', { row, value: shortened(unread.word) })
    const goesOn = values.some((value) => inGrace.has(value))
    const hasLeft =
      ends.some(isYes) ||
      (left !== null && left < today && !goesOn) ||
      values.some(({ meaning }) => meaning === 'left')
    const entitled = !hasLeft && values.every(({ meaning }) => meaning === 'votes')
    const isSaid =
      values.some(({ statesVote }) => statesVote) || ends.some((cell) => isNo(cell) && cell !== '0')
    return {
      entitled,
      ...(!entitled && !hasLeft && { isVoteless: true }),
      left: ends.length === 0 ? undefined : goesOn ? null : left,
      isPresumed: (entitled && !isSaid) || undefined,
    }
  }
}
