import type { Sql } from 'postgres'
import { printable } from '../../edge/text/printable.ts'
import { readBytes } from '../../edge/files/read-file.ts'
import { isMisread, mib } from '../../edge/files/text-file.ts'
import { withKnownRows } from '../list/known-rows.ts'
import { guessLayout, likeliestSheet } from '../list/layout.ts'
import { type List, readList } from '../list/list.ts'
import { limits, ListError, shortened } from '../list/remark.ts'
import { findMarkDoubt } from '../list/shares.ts'
import type { ColumnReading } from '../list/columns.ts'
import {
  captionColumn,
  type Choices,
  type Listed,
  type ListSetup,
  type RememberedColumn,
  type Sheet,
} from '../list/types.ts'
import { sheetOfYaml } from '../list/yaml.ts'
import { numberAdvice, questionLines, readingLines, remarkLine, valueLines } from '../members/report.ts'
import { chooseRole } from '../list/choosing.ts'
import { recallSetup } from '../list/remembered.ts'
import { readImportChoices } from '../members/import-choices.ts'
import { readStoredSample } from '../members/store.ts'
import { Refusal } from '../refusal.ts'
import type { Asked } from './flags.ts'

/** `inDoubt` has the headings of the columns whose question can be mailed. */
export type Read = Readonly<{
  members: Listed[]
  leftOut?: List['leftOut']
  lines: string[]
  /** Each column that cannot be read without a guess at who votes, with the flags that answer. */
  undecided: string[]
  inDoubt: string[]
  /** The headings of the columns whose question is about what is stored, not only about what else might count. */
  guessed?: string[]
  /** A column is left out although its heading is known, because the stored members agree with another. */
  isPassedOver?: boolean
}>

/** The flags count before what is remembered. Whoever names the columns has answered the questions about their roles. */
function setupOf(sheet: Sheet, asked: Asked, remembered: readonly RememberedColumn[]): ListSetup {
  const recalled = recallSetup(sheet, remembered, asked.header)
  if (typeof asked.header === 'number' && recalled.layout.header !== asked.header)
    throw new Refusal(
      409,
      'noHeader',
      `nothing is imported: -header ${asked.header + 1} is not one of the first 50 filled rows`,
    )
  const choices = { ...recalled.choices, ...asked.choices }
  if (asked.columns.length === 0) return { ...recalled, choices }
  const columns = { ...choices.columns }
  for (let at = 0; at < limits.columns; at++) {
    const kept = columns[at]?.remembered
    columns[at] = { origin: 'chosen', remembered: kept?.role === asked.columns[at] ? kept : undefined }
  }
  return { layout: { ...recalled.layout, columns: asked.columns }, choices: { ...choices, columns } }
}

/** The statuses of the flags that no used column has. */
const unmatchedStatuses = ({ columns }: List, { statuses = {} }: Choices): string[] =>
  Object.keys(statuses).filter(
    (word) =>
      word !== '' && !columns.some(({ role, values }) => role && values?.all.some(({ key }) => key === word)),
  )

/** A list without a column of statuses takes for it the unused column that has a status of the flags. */
function readWithStatuses(sheet: Sheet, setup: ListSetup, today: string): ListSetup & { list: List } {
  const list = readList(sheet, setup.layout, setup.choices, today)
  const unmatched = setup.layout.columns.includes('status') ? [] : unmatchedStatuses(list, setup.choices)
  const column = list.columns.find(
    ({ doubt, values }) => doubt === 'unused' && values?.all.some(({ key }) => unmatched.includes(key)),
  )
  return column ? readWithStatuses(sheet, chooseRole(setup, column.at, 'status'), today) : { ...setup, list }
}

/** Captions and remarks have no heading, so their words stand for one. */
const headingOf = ({ heading, at, samples }: ColumnReading): string =>
  heading || (at === captionColumn ? shortened(samples.join(', ')) : `#${at + 1}`)

const isGuessed = ({ role, question }: ColumnReading): boolean => role !== null || Boolean(question?.isRival)

/** The flags that settle a column in question, or null if its question does not stop the import. */
function flagsThatDecide({ doubt, role, question }: ColumnReading): string | null {
  if (role === 'weight') return '-decimal'
  if (doubt === 'dates') return '-dates'
  if (doubt === 'values') return '-votes, -no-vote or -left'
  return question?.needsAnswer || (doubt === 'rival' && question?.role === 'weight') ? '-columns' : null
}

/** Nobody may be watching, and such names would replace the right ones. The message is also shown to organisers, so it has no name. */
function requireUngarbled(members: readonly Listed[], { file, encoding }: Asked): void {
  const rows = members.filter(({ name }) => isMisread(name)).map(({ row }) => row)
  if (rows.length === 0) return
  const advice = encoding
    ? 'The file seems to be UTF-8, so leave -encoding out.'
    : 'The file was saved like that, so export it again, or correct those names.'
  throw new Refusal(
    409,
    'garbledNames',
    `nothing is imported from ${printable(file)}: names are garbled, as "Ã¼" for "ü", first in row ${rows[0]}. ${advice}`,
  )
}

export async function readFile(sql: Sql, asked: Asked, today: string): Promise<Read> {
  const bytes = readBytes(asked.file === '-' ? 0 : asked.file, limits.fileMegabytes * mib)
  // Its libraries are loaded only here, not at every start.
  const content = (await import('../list/sheets.ts')).readSheets(bytes, asked.encoding)
  const sheets =
    'yaml' in content ? [sheetOfYaml(content.yaml, await import('../list/yaml-parser.ts'))] : content
  const chosen =
    asked.sheet === '' ? sheets[likeliestSheet(sheets)] : sheets.find(({ name }) => name === asked.sheet)
  if (!chosen) throw new ListError('noSuchSheet', { names: sheets.map(({ name }) => name).join(', ') })
  const sheet = withKnownRows(chosen, await readStoredSample(sql))
  const setup = setupOf(sheet, asked, asked.usesRemembered ? await readImportChoices(sql) : [])
  try {
    const { list, layout } = readWithStatuses(sheet, setup, today)
    const { members, columns } = list
    requireUngarbled(members, asked)
    const isUnknown = asked.usesRemembered && !columns.some(({ choice }) => choice.remembered)
    const hasMarkDoubt = findMarkDoubt(list.remarks) !== undefined
    const questioned = columns.filter(
      ({ doubt, role }) => doubt !== null || (hasMarkDoubt && role === 'weight'),
    )
    const ownRoles = guessLayout(chosen, layout.header).columns
    // Doubtful names or addresses and a second column for a field are no news by themselves, so they cause no mail.
    const inDoubt = questioned.filter(
      ({ doubt, choice, at }) =>
        doubt !== 'names' &&
        doubt !== 'halfNames' &&
        doubt !== 'addresses' &&
        (doubt !== 'rival' || choice.origin === 'new' || ownRoles[at]),
    )
    return {
      members,
      leftOut: list.leftOut,
      lines: [
        ...readingLines(sheets, chosen, layout, list),
        ...(isUnknown
          ? ['note: No choices are remembered for these headings. Import the list once on the page.']
          : []),
        ...unmatchedStatuses(list, asked.choices).map(
          (word) => `note: No used column has the status ${printable(word)}.`,
        ),
        ...valueLines(columns, { sheet, layout, today }),
        ...questionLines(columns, { sheet, layout, today }),
      ],
      undecided: questioned.flatMap((column) => {
        const flags = flagsThatDecide(column)
        return flags ? `${printable(headingOf(column))} with ${flags}` : []
      }),
      isPassedOver: inDoubt.some(({ role, at }) => role === null && ownRoles[at]),
      inDoubt: inDoubt.map(headingOf),
      guessed: questioned.filter(isGuessed).map(headingOf),
    }
  } catch (error) {
    if (!(error instanceof ListError) || error.remark.code !== 'numberTwice') throw error
    const advice = numberAdvice(sheet, setup.layout)
    throw new Refusal(
      409,
      'numberTwice',
      `nothing is imported from ${printable(asked.file)} (${advice}): ${remarkLine(error.remark)}`,
    )
  }
}
