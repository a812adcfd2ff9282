import { encodingAdvice } from '../../edge/files/text-file.ts'
import { printable } from '../../edge/text/printable.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/members.json' with { type: 'json' }
import type { List } from '../list/list.ts'
import { type Remark, shortened } from '../list/remark.ts'
import { dateOrders, type Layout, type ListSource, type Sheet } from '../list/types.ts'
import { withRole } from '../list/choosing.ts'
import { askedTogether, type ColumnReading } from '../list/columns.ts'
import { readDay } from '../list/read-day.ts'
import type { Question } from '../list/unused.ts'
import { fewValues, type ListedValue } from '../list/values.ts'
import type { Plan } from './match.ts'
import { changeLine, columnName, doubtLine, goneLine, personLine, valueLine } from './words.ts'

const t = catalogue('members', english)('en')

/** A list's text for a terminal, without the quotes. */
const bare = (text: string): string => printable(text).slice(1, -1).replaceAll('\\"', '"')

/** The flag that answers a remark. */
const remedies: Partial<Record<Remark['code'], string>> = {
  unknownEncoding: `Or ${encodingAdvice}.`,
  noNames: 'Name the columns in their order, as in -columns number,last,first,skip,email.',
  noHeader: '-columns corrects them.',
  aboveHeadings: '-header ROW names the row of headings, and -header none says that there is none.',
  whichDateOrder: 'Give -dates dmy, mdy or ymd.',
  birthOrder: 'Give -dates dmy, mdy or ymd.',
  joiningOrder: 'Give -dates dmy, mdy or ymd.',
  whichDecimalMark: 'Give -decimal comma or -decimal point.',
  hiddenRow: '-no-member hidden leaves hidden rows out.',
  struckOut: '-no-member ROWS leaves rows out.',
  perhapsNoMember: '-no-member ROWS leaves rows out.',
  doubles: '-no-member ROWS leaves rows out.',
  sharedAccount: '-no-member ROWS leaves rows out.',
}

export const remarkLine = ({ code, values }: Remark): string =>
  bare(`${t(code, values)} ${remedies[code] ?? ''}`.trim())

/** How a file was read: its sheet, its columns, and all that was remarked. */
export function readingLines(
  sheets: readonly Sheet[],
  sheet: Sheet,
  { header, columns }: Layout,
  list: List,
): string[] {
  const headings = sheet.rows[header ?? -1]
  const nameOf = (column: number): string =>
    headings?.[column]?.trim() ? printable(headings[column].trim()) : `column ${column + 1}`
  const others = sheets.filter((one) => one !== sheet).map(({ name }) => printable(name))
  const unused = columns.flatMap((role, column) =>
    role === null && headings?.[column]?.trim() ? nameOf(column) : [],
  )
  return [
    ...(others.length > 0
      ? [`sheet: ${printable(sheet.name)}; not read: ${others.join(', ')} (-sheet chooses another)`]
      : []),
    `columns: ${columns.flatMap((role, column) => (role ? `${role} = ${nameOf(column)}` : [])).join(', ')}`,
    ...(unused.length > 0 ? [`not used: ${unused.join(', ')}`] : []),
    ...list.remarks.map((remark) => `note: ${remarkLine(remark)}`),
    ...list.borderline.flatMap(({ row, name, isMember }) =>
      isMember ? [] : `left out: row ${row}, ${printable(name)} (-member ${row} takes it)`,
    ),
  ]
}

const columnsFlag = (columns: Layout['columns']): string =>
  `-columns ${columns.map((role) => role ?? 'skip').join(',')}`

type ReadFile = Pick<ListSource, 'sheet' | 'layout' | 'today'>

const questions: Readonly<Record<Question['role'], string>> = {
  weight: 'Are these the members’ votes or shares?',
  end: 'Does it say when a membership ends?',
  joined: 'Is it the day of joining?',
  born: 'Is it the date of birth?',
  entitled: 'Does it say who may vote?',
  status: 'Does the right to vote depend on it?',
  number: 'Is it the member number?',
  account: 'Are these the accounts by which members sign in?',
  groups: 'Is it a group?',
  email: 'Are these the members’ own addresses?',
}

const meaningWords = { votes: 'votes', voteless: 'no vote', left: 'has left' } as const

/** Of many values, those that take a vote away come first. */
function meaningsOf(values: readonly ListedValue[]): string {
  const sorted =
    values.length > fewValues
      ? values.toSorted((a, b) => Number(a.meaning === 'votes') - Number(b.meaning === 'votes'))
      : values
  const shown = sorted
    .slice(0, fewValues)
    .map(
      (one) =>
        `${valueLine(one, t)} = ${meaningWords[one.meaning]}${one.group ? `, group ${shortened(one.group)}` : ''}`,
    )
  return shown.join('; ') + (values.length > fewValues ? '; …' : '')
}

/** How the values and dates of the used columns are read. */
export const valueLines = (columns: readonly ColumnReading[], file: ReadFile): string[] =>
  columns.flatMap((column) => {
    const { role, values, dates, samples } = column
    if (role === null) return []
    const name = printable(columnName(column, t))
    // A date of birth may be a personal number, which is not to reach a log.
    const cell = dates?.example?.cell ?? (role === 'born' ? undefined : samples[0])
    const day = dates && cell && readDay(cell, role, dates.order, file).day
    return [
      ...(day ? [`dates of ${name}: ${bare(cell)} is read as ${day}`] : []),
      ...(values?.all.length ? [`values of ${name}: ${bare(meaningsOf(values.all))}`] : []),
    ]
  })

function unusedQuestion(column: ColumnReading, { columns }: Layout): string {
  const { at, values, samples, question } = column
  if (!question) return 'is new, and is not used.'
  const examples = values
    ? values.all.map((one) => valueLine(one, t)).join(' · ')
    : shortened(samples.join(' · '))
  const asGroups =
    question.role === 'status' ? ` for groups, ${columnsFlag(withRole(columns, at, 'groups'))};` : ''
  return `(${examples}) is not used. ${questions[question.role]} If so, give ${columnsFlag(withRole(columns, at, question.role))};${asGroups} if not, ${columnsFlag(columns)}.`
}

function questionOf(column: ColumnReading, file: ReadFile): string {
  const { at, role, doubt, dates, values } = column
  if (role === null) return unusedQuestion(column, file.layout)
  if (doubt === 'names')
    return `is taken for names, which is a guess. If they are wrong, correct ${columnsFlag(file.layout.columns)}.`
  if (doubt === 'halfNames')
    return `may have only half of each name. If another column has the rest, put first and last into ${columnsFlag(file.layout.columns)}.`
  if (doubt === 'addresses')
    return `is used for the members’ links. ${questions.email} If so, give ${columnsFlag(file.layout.columns)}; if not, ${columnsFlag(withRole(file.layout.columns, at, null))}.`
  if (doubt === 'guessed')
    return `is taken for names, which is a guess. If it has none, give ${columnsFlag(withRole(file.layout.columns, at, null))}.`
  if (doubt === 'values') {
    const unknown = values?.all.filter(({ isKnown }) => !isKnown) ?? []
    const ofEmpty = unknown.some(({ word }) => word === '') ? ' Write empty for an empty cell.' : ''
    const ofComma = unknown.some(({ word }) => word.includes(','))
      ? ' Put a backslash before a comma in a value.'
      : ''
    return `has values whose meaning is a guess: ${meaningsOf(unknown)}. -votes, -no-vote and -left say what a value means.${ofEmpty}${ofComma}`
  }
  const cell = dates?.example?.cell ?? ''
  const readings = dateOrders.flatMap((order) => {
    const { day } = readDay(cell, role, order, file)
    return day ? `${day} with -dates ${order}` : []
  })
  return `has dates whose order is not certain: ${cell} is ${readings.join(', or ')}.`
}

const quotedName = (column: ColumnReading): string =>
  `“${column.heading === '' && column.at >= 0 ? column.at + 1 : columnName(column, t)}”`

/** The questions about the columns that are in doubt, with the flags that answer them. */
export function questionLines(columns: readonly ColumnReading[], file: ReadFile): string[] {
  const together = askedTogether(columns)
  const lines = columns
    .filter((column) => column.doubt !== null && !together.includes(column))
    .map((column) => `The column ${quotedName(column)} ${questionOf(column, file)}`)
  if (together.length > 0)
    lines.push(
      `The columns ${together.map(quotedName).join(', ')} are not used. Does one decide who votes? If not, give ${columnsFlag(file.layout.columns)}; if so, put its role, such as status, in the place of its skip.`,
    )
  return lines.map((line) => `question: ${bare(line)}`)
}

/** Names the column that is read as the member number, and how to skip it. */
export function numberAdvice({ rows }: Sheet, { header, columns }: Layout): string {
  const at = columns.indexOf('number')
  const name = printable(rows[header ?? -1]?.[at] ?? String(at + 1))
  return `if the column ${name} has no member numbers, skip it with ${columnsFlag(withRole(columns, at, null))}`
}

/** Who is new, changed, gone or doubtful, a line each, and their numbers. */
export function planLines({
  added,
  changed,
  gone,
  freed,
  voteless,
  leavers,
  doubts,
  unchanged,
}: Plan): string[] {
  const open = doubts.filter(({ isSame }) => isSame === null)
  const detail = ({ entitled, isVoteless, weight }: Plan['added'][number]): string =>
    (weight === undefined ? '' : `, weight ${weight}`) +
    (entitled ? '' : isVoteless ? ', without a vote' : ', without a vote, not invited')
  return [
    ...added.map((one) => `new: ${bare(personLine(one))}${detail(one)}`),
    ...[...changed, ...freed].map((one) => `changed: ${bare(changeLine(one, t))}`),
    ...gone.map((one) => `gone: ${bare(goneLine(one, t))}`),
    ...voteless.map((one) => `still without a vote: ${bare(personLine(one))}`),
    ...leavers.map(
      (one) => `note: ${bare(personLine(one))} is listed, but left on ${one.left}, and is not invited`,
    ),
    ...open.map((one) => `doubtful: ${bare(doubtLine(one, t))}`),
    `${added.length} new, ${changed.length + freed.length} changed, ${gone.length} gone, ${open.length} doubtful, ${unchanged} unchanged`,
  ]
}

/** It gives only names, as a program that sends a list may not be allowed to read the members. */
export const twinLines = ({ twins }: Plan): string[] =>
  twins.map(
    ({ name }) =>
      `${printable(name)} may be stored twice; both entries stay until an organiser joins them under Members`,
  )
