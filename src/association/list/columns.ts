// Says for every column how it is read, and what a person should look at.
import { cleaned, isNothing } from './cells.ts'
import { type ColumnDates, findDateOrders } from './date-orders.ts'
import { isZeroDate } from './dates.ts'
import { hasName } from './layout.ts'
import { limits } from './remark.ts'
import { givesDoubtfulNames, givesHalfNames, rivalRoleOf } from './rivals.ts'
import {
  captionColumn,
  type Choices,
  type Column,
  kindOf,
  type Layout,
  type ListSource,
  type Sheet,
} from './types.ts'
import { areCategories, type Question, questionAbout } from './unused.ts'
import { type ColumnValues, readValues } from './values.ts'
import { mayHeadOthersAddresses, roleOf } from './words.ts'

/** Its words are `check.DOUBT` in the catalogue `members`. */
export type ColumnDoubt =
  | 'unused'
  | 'new'
  | 'values'
  | 'dates'
  | 'guessed'
  | 'names'
  | 'halfNames'
  | 'addresses'
  | 'rival'

export type ColumnReading = Column &
  Readonly<{
    values: ColumnValues | null
    dates: ColumnDates | null
    /** What an unused column seems to hold. */
    question: Question | null
    doubt: ColumnDoubt | null
  }>

function samplesOf({ rows }: Sheet, start: number, at: number): string[] {
  const samples = new Set<string>()
  let filled = 0
  for (let row = start; row < rows.length && samples.size < 3 && filled < 200; row++) {
    const cell = rows[row]?.[at]
    if (!cell?.trim()) continue
    filled++
    samples.add(cleaned(cell))
  }
  return [...samples]
}

/** The columns with their samples. This works even for a list that cannot be read. */
export function listColumns(sheet: Sheet, layout: Layout, choices: Choices): ColumnReading[] {
  const { header, start, columns } = layout
  const widest = Math.max(0, ...sheet.rows.slice(header ?? start, start + 30).map(({ length }) => length))
  return Array.from({ length: Math.max(columns.length, Math.min(limits.columns, widest)) }, (_, at) => ({
    at,
    heading: cleaned(sheet.rows[header ?? -1]?.[at]),
    role: columns[at] ?? null,
    samples: samplesOf(sheet, start, at),
    choice: choices.columns?.[at] ?? {},
    values: null,
    dates: null,
    question: null,
    doubt: null,
  }))
}

/** Whether an unused column says the same of everybody, or nothing. */
export const isUniform = ({ role, question, samples }: Omit<ColumnReading, 'doubt'>): boolean =>
  role === null &&
  question === null &&
  samples.filter((cell) => !isNothing(cell) && !isZeroDate(cell)).length < 2

/** The unused columns in doubt that are unlikely to decide who votes. If there are several, they share one question. */
export function askedTogether(columns: readonly ColumnReading[]): ColumnReading[] {
  const minor = columns.filter(
    ({ role, doubt, question }) => role === null && doubt && doubt !== 'rival' && !question?.needsAnswer,
  )
  return minor.length > 1 ? minor : []
}

export const countQuestions = (columns: readonly ColumnReading[]): number =>
  columns.filter(({ doubt }) => doubt).length - Math.max(0, askedTogether(columns).length - 1)

function findDoubt(column: Omit<ColumnReading, 'doubt'>, source: ListSource): ColumnDoubt | null {
  const { role, heading, choice, values, dates, question } = column
  const { remembered, origin } = choice
  if (dates?.isInDoubt && (!choice.isConfirmed || dates.order === null)) return 'dates'
  if (choice.isConfirmed || column.samples.length === 0) return null
  if (role === null) {
    if (origin === 'chosen' || remembered || isUniform(column)) return null
    if (question) return question.isRival ? 'rival' : 'unused'
    return origin === 'new' ? 'new' : null
  }
  if (values?.all.some(({ isKnown }) => !isKnown) || origin === 'proposed') return 'values'
  if (remembered || origin === 'chosen') return null
  const isByContent = hasName([role]) && heading !== '' && roleOf(heading) === null
  if (isByContent) return 'guessed'
  if (givesHalfNames(column, source)) return 'halfNames'
  if (role === 'email' && mayHeadOthersAddresses(heading)) return 'addresses'
  return givesDoubtfulNames(column, source) ? 'names' : null
}

function readUnused(column: Column, source: ListSource): Pick<ColumnReading, 'values' | 'question'> {
  if (column.samples.length === 0 || source.sheet.isOwn) return { values: null, question: null }
  const counted = readValues(column, source)
  if (counted?.all.length === 1 && source.entries.length > 1) return { values: null, question: null }
  const values = counted && areCategories(counted.all) ? counted : null
  const question = questionAbout(column, source, values !== null)
  const rival = rivalRoleOf(column, source)
  // Earlier days may be those of birth or of leaving, which is the better question.
  if (rival && (!question || roleOf(column.heading)))
    return { values, question: { role: rival, needsAnswer: false, isRival: true } }
  return { values, question }
}

/** Captions between the rows are read as one more column of statuses. */
export function readColumns(source: ListSource): ColumnReading[] {
  const { sheet, layout, choices, captions } = source
  const columns: Column[] = listColumns(sheet, layout, choices)
  if (captions.size > 0) {
    const samples = [...new Set(captions.values())].slice(0, 3)
    columns.push({
      at: captionColumn,
      heading: '',
      role: 'status',
      samples,
      choice: choices.columns?.[captionColumn] ?? {},
    })
  }
  const orders = findDateOrders(
    columns.filter(({ role }) => kindOf(role).hasDates),
    source,
  )
  return columns.map((column) => {
    const read = {
      ...column,
      dates: orders.get(column) ?? null,
      ...(column.role === null
        ? readUnused(column, source)
        : { values: kindOf(column.role).hasMeanings ? readValues(column, source) : null, question: null }),
    }
    return { ...read, doubt: findDoubt(read, source) }
  })
}
