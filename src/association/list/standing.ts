import { isNothing } from './cells.ts'
import { readDate } from './dates.ts'
import { ListError, shortened } from './remark.ts'
import type { Choices, Role } from './types.ts'
import { isFormerStatus, isGrace, isMembersStatus, isNo, isYes } from './words.ts'

/** A member's row: its number from 1, and its cells of a role. */
export type Entry = Readonly<{ row: number; cells: (role: Role) => readonly string[] }>

/** A word in a column of statuses, how many have it, and whether they may vote. */
export type Status = { word: string; count: number; entitled: boolean; isKnown: boolean }

export type Standing = Readonly<{ entitled: boolean; left: string | null }>

/** Tells who may vote, from end dates, statuses and columns of yes and no. `statuses` fills as rows are read. */
export function standingsOf(
  entries: readonly Entry[],
  choices: Choices,
  today: string,
): { standingOf: (entry: Entry) => Standing; statuses: Map<string, Status> } {
  const order = choices.dates ?? orderOf(entries)
  const statuses = new Map<string, Status>()

  function endOf(cell: string, row: number): string | null {
    const { dmy, mdy } = readDate(cell)
    const date = order ? { dmy, mdy }[order] : (dmy ?? mdy)
    if (date === null) throw new ListError('badDate', { row, value: shortened(cell) })
    if (order || dmy === mdy || dmy === null || mdy === null) return date
    if (dmy < today !== mdy < today) throw new ListError('whichDateOrder', { row, value: cell })
    // Either way it decides alike; the later day claims the least.
    return dmy > mdy ? dmy : mdy
  }

  function statusOf(word: string): Status {
    const key = word.toLowerCase()
    const chosen =
      choices.statuses && Object.hasOwn(choices.statuses, key) ? choices.statuses[key] : undefined
    const status = statuses.get(key) ?? {
      word: shortened(word),
      count: 0,
      entitled: chosen ?? !isFormerStatus(word),
      isKnown: chosen !== undefined || isFormerStatus(word) || isMembersStatus(word),
    }
    status.count++
    statuses.set(key, status)
    return status
  }

  function standingOf({ row, cells }: Entry): Standing {
    const says = (cell: string): boolean => {
      if (isYes(cell)) return true
      if (isNothing(cell) || isNo(cell)) return false
      throw new ListError('notYesOrNo', { row, value: shortened(cell) })
    }
    const ends = cells('end').filter((cell) => !isNothing(cell) && !isNo(cell))
    const [left = null] = ends.flatMap((cell) => (isYes(cell) ? [] : (endOf(cell, row) ?? []))).sort()
    const words = cells('status').filter((cell) => !isNothing(cell))
    const goesOn = words.some(isGrace)
    const reasons = [
      ends.some(isYes) || (left !== null && left < today && !goesOn),
      ...words.map((word) => !statusOf(word).entitled),
      ...cells('former').map(says),
      ...cells('entitled').map((cell) => !says(cell)),
    ]
    return { entitled: !reasons.includes(true), left: goesOn ? null : left }
  }

  return { standingOf, statuses }
}

/** The order of day and month, if the dates show it. */
function orderOf(entries: readonly Entry[]): 'dmy' | 'mdy' | null {
  for (const { cells } of entries)
    for (const cell of cells('end')) {
      const { dmy, mdy } = readDate(cell)
      if ((dmy === null) !== (mdy === null)) return dmy === null ? 'mdy' : 'dmy'
    }
  return null
}
