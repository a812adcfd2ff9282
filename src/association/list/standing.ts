import { isNothing } from './cells.ts'
import { isZeroDate, orderOf, readDate, readMonth } from './dates.ts'
import { ListError, type Note, shortened } from './remark.ts'
import type { Choices, Entry, Layout, Listed, Meaning, Sheet } from './types.ts'
import {
  asksIfActive,
  isFormerStatus,
  isGrace,
  isMembersStatus,
  isNo,
  isVotelessStatus,
  isYes,
} from './words.ts'

/** A word in a column of statuses, how many have it, and what it means. `key` is its name in `Choices`. */
export type Status = { key: string; word: string; count: number; meaning: Meaning; isKnown: boolean }

export type Standing = Pick<Listed, 'entitled' | 'isVoteless' | 'left' | 'isPresumed'>

function meaningOf(word: string, chosen: boolean | Meaning | undefined): Meaning {
  if (typeof chosen === 'string') return chosen
  if (chosen === true) return 'votes'
  if (isFormerStatus(word)) return 'left'
  return chosen === false || isVotelessStatus(word) ? 'voteless' : 'votes'
}

/** Tells who may vote and who has left, from end dates, statuses, captions and columns of yes and no. `statuses` fills as rows are read. */
export function standingsOf(
  entries: readonly Entry[],
  choices: Choices,
  { today, note, sheet, layout }: Readonly<{ today: string; note: Note; sheet: Sheet; layout: Layout }>,
): { standingOf: (entry: Entry, caption: string | undefined) => Standing; statuses: Map<string, Status> } {
  const order = choices.dates ?? orderOf(entries, 'end')
  const statuses = new Map<string, Status>()
  // Plenum's own table had no members without a vote before it had the column for those who have left.
  const isOlder = sheet.isOwn === true && !layout.columns.includes('former')
  const isAboutMembership = layout.columns.flatMap((role, at) =>
    role === 'entitled' ? isOlder || asksIfActive(sheet.rows[layout.header ?? -1]?.[at] ?? '') : [],
  )

  function endOf(cell: string, row: number): string {
    const { dmy, mdy } = readDate(cell, sheet.look?.is1904)
    const date = order ? { dmy, mdy }[order] : (dmy ?? mdy)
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

  function statusOf(word: string): Status {
    const key = word.toLowerCase()
    const chosen =
      choices.statuses && Object.hasOwn(choices.statuses, key) ? choices.statuses[key] : undefined
    const status = statuses.get(key) ?? {
      key,
      word: shortened(word),
      count: 0,
      meaning: meaningOf(word, chosen),
      isKnown:
        chosen !== undefined || isFormerStatus(word) || isMembersStatus(word) || isVotelessStatus(word),
    }
    status.count++
    statuses.set(key, status)
    return status
  }

  function standingOf({ row, cells }: Entry, caption: string | undefined): Standing {
    const says = (cell: string): boolean => {
      if (isYes(cell)) return true
      if (isNothing(cell) || isNo(cell)) return false
      throw new ListError('notYesOrNo', { row, value: shortened(cell) })
    }
    const ends = cells('end').filter(
      (cell) => !isNothing(cell) && !isNo(cell) && (sheet.isOwn || !isZeroDate(cell)),
    )
    // A word in the place of a day, such as "Lifetime" or "resigned", is a status.
    const isWord = (cell: string): boolean => /^\D*[\p{L}∞]\D*$/u.test(cell)
    const told = ends.filter((cell) => !isYes(cell))
    const [left = null] = told.flatMap((cell) => (isWord(cell) ? [] : endOf(cell, row))).sort()
    const words = cells('status').filter((cell) => !isNothing(cell))
    const goesOn = words.some(isGrace)
    const meant = [...words, ...told.filter(isWord), ...(caption ? [caption] : [])].map(
      (word) => statusOf(word).meaning,
    )
    const mayVote = cells('entitled').map(says)
    const hasLeft = [
      ends.some(isYes) || (left !== null && left < today && !goesOn),
      meant.includes('left'),
      ...cells('former').map(says),
      ...mayVote.map((isSo, at) => !isSo && isAboutMembership[at]),
    ].includes(true)
    const entitled = !hasLeft && !meant.includes('voteless') && !mayVote.includes(false)
    const isSaid =
      words.length + cells('former').length + cells('entitled').length > 0 ||
      cells('end').some((cell) => isNo(cell) && cell !== '0')
    return {
      entitled,
      ...(!entitled && !hasLeft && { isVoteless: true }),
      left: cells('end').length === 0 ? undefined : goesOn ? null : left,
      isPresumed: (entitled && !isSaid) || undefined,
    }
  }

  return { standingOf, statuses }
}
