import { printable } from '../../edge/text/printable.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/members.json' with { type: 'json' }
import type { List } from '../list/list.ts'
import type { Remark } from '../list/remark.ts'
import type { Layout, Sheet } from '../list/types.ts'
import { type Question, withAnswer } from '../list/unused.ts'
import type { Plan } from './match.ts'
import { changeLine, doubtLine, personLine, questionLine } from './words.ts'

const t = catalogue('members', english)('en')

/** A list's text for a terminal, without the quotes. */
const bare = (text: string): string => printable(text).slice(1, -1).replaceAll('\\"', '"')

/** The flag that answers a remark. */
const remedies: Partial<Record<Remark['code'], string>> = {
  noNames: 'Name the columns in their order, as in -columns number,last,first,skip,email.',
  noHeader: '-columns corrects them.',
  whichDateOrder: 'Give -dates dmy or -dates mdy.',
  birthOrder: 'Give -dates dmy or -dates mdy.',
  joiningOrder: 'Give -dates dmy or -dates mdy.',
  whichDecimalMark: 'Give -decimal comma or -decimal point.',
  hiddenRow: '-no-member hidden leaves hidden rows out.',
  struckOut: '-no-member ROWS leaves rows out.',
  perhapsNoMember: '-no-member ROWS leaves rows out.',
  unknownStatus: 'If they may not, name the status with -no-vote, or with -left if they have left.',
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

/** Each question, with the flag for either answer. */
export const questionLines = (questions: readonly Question[], { columns }: Layout): string[] =>
  questions.map(
    (one) =>
      `question: ${bare(questionLine(one, t))} If so, give ${columnsFlag(withAnswer(columns, one))}; if not, ${columnsFlag(columns)}.`,
  )

/** Who is new, changed, gone or doubtful, a line each, and their numbers. */
export function planLines({ added, changed, gone, freed, voteless, doubts, unchanged }: Plan): string[] {
  const open = doubts.filter(({ isSame }) => isSame === null)
  const detail = ({ entitled, isVoteless, weight }: Plan['added'][number]): string =>
    (weight === undefined ? '' : `, weight ${weight}`) +
    (entitled ? '' : isVoteless ? ', without a vote' : ', without a vote, not invited')
  return [
    ...added.map((one) => `new: ${bare(personLine(one))}${detail(one)}`),
    ...[...changed, ...freed].map((one) => `changed: ${bare(changeLine(one, t))}`),
    ...gone.map(({ before }) => `gone: ${bare(personLine(before))}`),
    ...voteless.map((one) => `still without a vote: ${bare(personLine(one))}`),
    ...open.map((one) => `doubtful: ${bare(doubtLine(one, t))}`),
    `${added.length} new, ${changed.length + freed.length} changed, ${gone.length} gone, ${open.length} doubtful, ${unchanged} unchanged`,
  ]
}
