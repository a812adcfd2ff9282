// Guesses what an unused column holds. Its values decide whether it is in doubt, and its heading only helps to suggest a role.
import { addressIn, cleaned, isNothing } from './cells.ts'
import { isSixDigits, isZeroDate, readDate, readMonth } from './dates.ts'
import type { Column as ListColumn, ListSource, Role } from './types.ts'
import { fewValues, type ListedValue } from './values.ts'
import { amountOf } from './weights.ts'
import { areOffices, hintsOf, isFormerStatus, isNo, isVotelessStatus, isYes } from './words.ts'

/** Does this column hold `role`? `needsAnswer`: that is likely, and no other column has the role. */
export type Question = Readonly<{
  role: Extract<
    Role,
    'weight' | 'end' | 'joined' | 'born' | 'entitled' | 'status' | 'groups' | 'email' | 'number' | 'account'
  >
  needsAnswer: boolean
  /** It fits as well as the column that has the role. */
  isRival?: true
}>

/** `sample` is the first of the filled cells; `all` gives every one. */
type Column = Readonly<{
  heading: string
  sample: readonly string[]
  hasGaps: boolean
  isSparse: boolean
  all: () => string[]
}>

type Guess = Readonly<{ role: Question['role']; isLikely: boolean }> | null

const sampleCells = 200

const mostly = ({ sample }: Column, test: (cell: string) => boolean): boolean =>
  sample.filter(test).length >= sample.length * 0.75

function asYesOrNo(column: Column): Guess {
  const hints = hintsOf(column.heading)
  if (!column.sample.every((cell) => isYes(cell) || isNo(cell))) return null
  if (hints.end && !hints.vote && !hints.other)
    return column.all().some(isYes) ? { role: 'end', isLikely: true } : null
  if (!column.hasGaps && column.all().every(isYes)) return null
  return { role: hints.vote ? 'entitled' : 'groups', isLikely: hints.vote }
}

/** Reads 240630, or a spreadsheet's count of days. That looks like a postcode, which most members would have. */
function dayOfNumber(cell: string, { isSparse }: Column): string | null {
  if (isSixDigits(cell)) return readDate(cell).ymd
  return isSparse && /^[34]\d{4}$/.test(cell) ? readDate(cell).ymd : null
}

function asDates(column: Column, today: string): Guess {
  const hints = hintsOf(column.heading)
  const areNumberedDays =
    !hints.shares &&
    !hints.other &&
    !hints.vote &&
    column.sample.every((cell) => dayOfNumber(cell, column) !== null)
  const dayOf = (cell: string): string | null => {
    if (areNumberedDays) return dayOfNumber(cell, column)
    // Other plain numbers are read as years or days only where the heading speaks for it.
    if (!hints.end && /^\d+$/.test(cell) && (hints.shares || !/^(?:19|20)\d\d(?:\d{4})?$/.test(cell)))
      return null
    const { dmy, mdy, ymd } = readDate(cell)
    // 12/1000 is a share.
    const month = hints.shares || /^\d+[./](?!19|20)/.test(cell) ? null : readMonth(cell)
    // Of a date with a month in an unknown language, the year is enough.
    return dmy ?? mdy ?? ymd ?? month ?? /^\d\d?\.? [\p{L} .]+ ((?:19|20)\d\d)\b/u.exec(cell)?.[1] ?? null
  }
  const days = column.sample.flatMap((cell) => dayOf(cell) ?? []).sort()
  const [first, middle] = [days[0], days[Math.floor((days.length - 1) / 2)]]
  if (!first || !middle || days.length < column.sample.length / 2) return null
  if (hints.end) return { role: 'end', isLikely: first < today }
  // Everybody was born and has joined, but only some have left, and a membership may run into the future.
  if (!hints.other && (column.isSparse || middle > today)) return { role: 'end', isLikely: false }
  return { role: Number.parseInt(middle) < Number.parseInt(today) - 30 ? 'born' : 'joined', isLikely: false }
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
  if (words.length > fewValues || !words.every((word) => /^\p{L}/u.test(word))) return null
  if (areOffices(words)) return { role: 'groups', isLikely: false }
  if (hints.vote && (words.length > 1 || column.hasGaps)) return { role: 'status', isLikely: true }
  return words.some((word) => isFormerStatus(word) || isVotelessStatus(word))
    ? { role: 'status', isLikely: !hints.other }
    : null
}

/** Whether a column's few values sort the members into kinds. Phones, accounts and dates do not, however short the list. */
export function areCategories(values: readonly ListedValue[]): boolean {
  const filled = values.filter(({ key }) => key !== '')
  const personal = filled.filter(
    ({ word }) => /@|\d(?:[ ./-]?\d){4}/.test(word) && !/^\p{L}{3,} /u.test(word),
  )
  if (values.length < 2 || personal.length * 2 > filled.length) return false
  const isNumber = ({ word }: ListedValue): boolean => /^[\d.,/ %]+$/.test(word)
  return values.some(({ count }) => count > 1) || (filled.length <= 6 && !filled.every(isNumber))
}

/** What to ask about an unused column, if anything. A role that another column has is suggested only if that is likely. */
export function questionAbout(
  { at, heading }: ListColumn,
  { entries, layout, today }: ListSource,
  hasFewValues: boolean,
): Question | null {
  const raw = entries.map(({ line }) => line[at] ?? '').filter((cell) => cell.trim() !== '')
  const filled = (cells: readonly string[]): string[] => cells.map(cleaned).filter((cell) => !isNothing(cell))
  const sample: string[] = []
  let scanned = 0
  while (scanned < raw.length && sample.length < sampleCells) {
    const cell = cleaned(raw[scanned++])
    if (!isNothing(cell) && (cell === '0' || !isZeroDate(cell))) sample.push(cell)
  }
  if (sample.length === 0) return null
  const share = (raw.length / entries.length) * (sample.length / scanned)
  const column = { heading, sample, hasGaps: share < 1, isSparse: share <= 0.5, all: () => filled(raw) }
  const guess = asYesOrNo(column) ?? asDates(column, today) ?? asShares(column) ?? asWords(column)
  const openQuestion: Question = { role: 'status', needsAnswer: false }
  if (!guess) return hasFewValues ? openQuestion : null
  const { role, isLikely } = guess
  const isTaken = role !== 'groups' && layout.columns.includes(role)
  if (!isTaken || isLikely) return { role, needsAnswer: isLikely && !isTaken }
  if (role === 'joined' || role === 'born') return null
  // A second column of last days could still take votes away.
  return hasFewValues || role === 'end' ? openQuestion : null
}
