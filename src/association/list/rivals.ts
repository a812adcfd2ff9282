// Finds the columns that could be meant in place of those that are used.
import { cleaned, isNothing } from './cells.ts'
import { readDate } from './dates.ts'
import type { Column, ListSource, Rows } from './types.ts'
import { isNo, isYes, mentionsBirth, roleOf } from './words.ts'

const sampleRows = 200

/** Only one column can hold each of these, and the wrong one changes who somebody is or whether they vote. */
const contestedRoles = ['number', 'account', 'weight', 'born', 'joined'] as const

const sampleOf = ({ entries }: ListSource): Rows => entries.slice(0, sampleRows).map(({ line }) => line)

const isPersonName = (role: Column['role']): boolean => role === 'name' || role === 'first' || role === 'last'

function dayOf(cell: string): string | null {
  const { dmy, mdy, ymd } = readDate(cell)
  return /^[\d ]*$/.test(cell) ? null : (dmy ?? mdy ?? ymd)
}

/** The role that an unused column fits as well as the column that has it, although their cells differ. */
export function rivalRoleOf(
  { at, heading }: Column,
  source: ListSource,
): (typeof contestedRoles)[number] | undefined {
  const { sheet, layout } = source
  const named = roleOf(heading)
  return contestedRoles.find((role) => {
    const used = layout.columns.indexOf(role)
    if (used === -1 || role !== (named?.role ?? 'joined')) return false
    const differing = sampleOf(source)
      .map((line) => ({ own: cleaned(line[at]), other: cleaned(line[used]) }))
      .filter(({ own, other }) => !isNothing(own) && own !== other)
    const usedDoubt = roleOf(sheet.rows[layout.header ?? -1]?.[used] ?? '')?.doubt ?? 0
    if (named) return named.doubt <= usedDoubt && differing.length > 0
    if (mentionsBirth(heading)) return false
    // Under another heading, days that are never later may be the first joining, and the used ones renewals.
    return (
      differing.length > 0 &&
      differing.every(({ own, other }) => (dayOf(own) ?? '9999') < (dayOf(other) ?? ''))
    )
  })
}

/** Whether most cells of the column `whole` have the words of the column `part` in them, and more. */
export function containsNamePart(rows: Rows, whole: number, part: number): boolean {
  const wordsOf = (cell?: string): string[] =>
    cleaned(cell)
      .toLowerCase()
      .split(/[\s,()]+/)
  const containing = rows.filter((line) => {
    const all = wordsOf(line[whole])
    const some = wordsOf(line[part])
    return all.length > some.length && some.every((word) => word !== '' && all.includes(word))
  })
  return containing.length * 2 > rows.length
}

/** Whether a column names people after their organisation although another has words, or gives a part of their name twice. */
export function givesDoubtfulNames({ at, role }: Column, source: ListSource): boolean {
  const { columns } = source.layout
  const rows = sampleOf(source)
  if (role === 'first' || role === 'last')
    return containsNamePart(rows, at, columns.indexOf(role === 'first' ? 'last' : 'first'))
  if (role !== 'organisation' || columns.some(isPersonName)) return false
  return columns.some(
    (one, other) => one === null && rows.some((line) => /^\p{L}[^@\d]+$/u.test(cleaned(line[other]))),
  )
}

/** Whether a column alone names the members, by one part of a name, while an unused column may have the other part. */
export function givesHalfNames({ at, role }: Column, source: ListSource): boolean {
  const { columns } = source.layout
  // Beside a whole name, the columns of its parts are not read.
  const isRead = (one: Column['role']): boolean => (role === 'name' ? one === 'name' : isPersonName(one))
  if (!isRead(role) || columns.filter(isRead).length > 1) return false
  const rows = sampleOf(source)
  const cellsOf = (column: number): string[] => rows.map((line) => cleaned(line[column]))
  const areMost = (cells: readonly string[]): boolean => cells.length * 2 > rows.length
  // Chinese, Japanese and Korean names are written without a space.
  if (role === 'name' && !areMost(cellsOf(at).filter((cell) => /^[\p{LC}'’-]+$/u.test(cell)))) return false
  return columns.some((one, other) => {
    if (one !== null) return other !== at && isPersonName(one)
    const words = cellsOf(other).filter((cell) => /^\p{L}[\p{L} .'’-]*$/u.test(cell))
    return areMost(words) && new Set(words).size > 1 && !words.every((word) => isYes(word) || isNo(word))
  })
}
