// Finds the columns that are left unused, although they look as if they decided who has how many votes.
import { addressIn, cleaned, isNothing } from './cells.ts'
import { isZeroDate, readDate } from './dates.ts'
import { shortened } from './remark.ts'
import type { Entry, Layout, Role, Sheet } from './types.ts'
import { amountOf } from './weights.ts'
import { hintsOf, isFormerStatus, isNo, isYes } from './words.ts'

/** Does this column hold `role`? With `needsAnswer` that is so likely that nothing is imported until somebody has said. */
export type Question = Readonly<{
  column: number
  heading: string
  examples: string
  role: Extract<Role, 'weight' | 'end' | 'entitled' | 'status' | 'email'>
  needsAnswer: boolean
}>

/** `sample` is the first of the filled cells; `all` gives every one. */
type Column = Readonly<{ heading: string; sample: readonly string[]; hasGaps: boolean; all: () => string[] }>

type Guess = Readonly<{ role: Question['role']; isLikely: boolean }> | null

const sampleCells = 200
const maxColumns = 500

/** Of the questions that need no answer. An export has dozens of columns, and nobody would read them all. */
const maxOffers = 5

const mostly = ({ sample }: Column, test: (cell: string) => boolean): boolean =>
  sample.filter(test).length >= sample.length * 0.75

function asYesOrNo(column: Column): Guess {
  const hints = hintsOf(column.heading)
  if (!column.sample.every((cell) => isYes(cell) || isNo(cell))) return null
  if (hints.end && !hints.vote && !hints.other)
    return column.all().some(isYes) ? { role: 'end', isLikely: true } : null
  if (!column.hasGaps && column.all().every(isYes)) return null
  return hints.vote || !hints.other ? { role: 'entitled', isLikely: hints.vote } : null
}

function asDates(column: Column, today: string): Guess {
  const hints = hintsOf(column.heading)
  // Plain numbers are read as years or days only where the heading speaks for it.
  const dayOf = (cell: string): string | null =>
    hints.end || !/^\d+$/.test(cell) ? (readDate(cell).dmy ?? readDate(cell).mdy) : null
  const days = column.sample.flatMap((cell) => dayOf(cell) ?? []).sort()
  const [first, last] = [days[0], days.at(-1)]
  if (!first || !last || days.length < column.sample.length / 2) return null
  if (hints.end) return { role: 'end', isLikely: first < today }
  // Everybody was born and has joined, but only some have left, and a membership may run into the future.
  const isRecent = Number.parseInt(last) > Number.parseInt(today) - 15
  return !hints.other && isRecent && (column.hasGaps || last > today)
    ? { role: 'end', isLikely: false }
    : null
}

function asShares(column: Column): Guess {
  const hints = hintsOf(column.heading)
  const { sample } = column
  const isAmount = (cell: string): boolean =>
    /^\d[\d.,' /]*[%‰]?$/.test(cell) &&
    !/^0\d/.test(cell) &&
    (amountOf(cell, '.') ?? amountOf(cell, ',')) !== null
  if (!mostly(column, isAmount)) return null
  const cells = column.all()
  // Equal shares decide as no shares do.
  if (!column.hasGaps && new Set(cells).size === 1) return null
  if (hints.shares || hints.vote) return { role: 'weight', isLikely: !hints.money }
  if (hints.other) return null
  // Postal codes, years and phones have one length, and a running number counts up.
  const isCode = sample.every((cell) => /^[\d ]{4,}$/.test(cell) && cell.length === sample[0]?.length)
  const counts = sample.every((cell, at) => Number(cell) === Number(sample[0]) + at)
  // Shares add up to 1, 100, 1,000 and so on. Small numbers make 10 by chance.
  const isWhole = (['.', ','] as const).some((mark) => {
    const sum = cells.reduce((total, cell) => total + (amountOf(cell, mark)?.amount ?? 0), 0)
    const power = Math.round(Math.log10(sum))
    return power >= 0 && power !== 1 && Math.abs(sum / 10 ** power - 1) < 0.0005
  })
  if (isWhole && cells.length > 1) return { role: 'weight', isLikely: true }
  return isCode || counts ? null : { role: 'weight', isLikely: false }
}

function asWords(column: Column): Guess {
  if (mostly(column, (cell) => addressIn(cell) !== null)) return { role: 'email', isLikely: false }
  const words = [...new Set(column.sample)]
  const hints = hintsOf(column.heading)
  if (words.length > 10 || !words.every((word) => /^\p{L}/u.test(word))) return null
  if (hints.vote && (words.length > 1 || column.hasGaps)) return { role: 'status', isLikely: true }
  return words.some(isFormerStatus) ? { role: 'status', isLikely: !hints.other } : null
}

/** The questions about the columns that `layout` leaves unused. `today` is YYYY-MM-DD. */
export function questionsOf(
  sheet: Sheet,
  layout: Layout,
  members: readonly Entry[],
  today: string,
): Question[] {
  const questions = layout.columns.slice(0, maxColumns).flatMap((used, at): Question | [] => {
    if (used !== null) return []
    const heading = cleaned(sheet.rows[layout.header ?? -1]?.[at])
    const raw = members.map(({ line }) => line[at] ?? '').filter((cell) => cell.trim() !== '')
    const filled = (cells: readonly string[]): string[] =>
      cells.map(cleaned).filter((cell) => !isNothing(cell))
    const first = filled(raw.slice(0, sampleCells))
    const sample = first.filter((cell) => cell === '0' || !isZeroDate(cell))
    const hasGaps = raw.length < members.length || sample.length < Math.min(raw.length, sampleCells)
    const column = { heading, sample, hasGaps, all: () => filled(raw) }
    const guess =
      sample.length > 0 &&
      (asYesOrNo(column) ?? asDates(column, today) ?? asShares(column) ?? asWords(column))
    if (!guess) return []
    const isTaken = layout.columns.includes(guess.role)
    if (isTaken && !guess.isLikely) return []
    const examples = shortened([...new Set(sample)].slice(0, 3).join(' · '))
    return {
      column: at,
      heading: shortened(heading),
      examples,
      role: guess.role,
      needsAnswer: guess.isLikely && !isTaken,
    }
  })
  return [
    ...questions.filter(({ needsAnswer }) => needsAnswer),
    ...questions.filter(({ needsAnswer }) => !needsAnswer).slice(0, maxOffers),
  ]
}

/** The columns after a "yes". A member has one number of votes, so another column of them is given up. */
export const withAnswer = (columns: Layout['columns'], { column, role }: Question): Layout['columns'] =>
  columns.map((one, at) => (at === column ? role : one === 'weight' && role === 'weight' ? null : one))
