import type { Sql, TransactionSql } from 'postgres'
import { type FlagContext, onOff, UsageError, withReason } from '../config/flag.ts'
import { printable } from '../edge/text/printable.ts'
import { readBytes } from '../edge/files/read-file.ts'
import { FileError, mib } from '../edge/files/text-file.ts'
import type { Outcome, OwnFlag } from '../hub/door.ts'
import { advanceFlag, advanceKnownIn, askFirst, withAdvanceWarning, guardAllAdvance } from '../meeting/api.ts'
import { commandLine, recordReading } from '../secretariat/activity/record.ts'
import { describeError } from '../db/pool.ts'
import { performAct } from './activity/tell.ts'
import { onOwnDatabase, sayRefusal } from './own-command.ts'
import { readSettings } from './settings.ts'
import { touchedLines } from './members/touched.ts'
import { todayIn } from './list/dates.ts'
import { likeliestSheet } from './list/layout.ts'
import { type List, readList } from './list/list.ts'
import { limits, ListError } from './list/remark.ts'
import {
  type Choices,
  dateOrders,
  type Listed,
  type ListSetup,
  type RememberedColumn,
  type Role,
  roles,
  type Sheet,
} from './list/types.ts'
import {
  numberAdvice,
  planLines,
  questionLines,
  readingLines,
  remarkLine,
  valueLines,
} from './members/report.ts'
import { importList, type PlannedImport, planOf, readMembers } from './members/store.ts'
import { memberTable } from './members/table.ts'
import { type DatabaseOptions, parseDatabaseUrl } from '../db/conninfo.ts'
import { mailingNewLinks } from './mail/queue.ts'
import { gapLines, readSite, requireFewGone } from './members/site.ts'
import { chooseRole } from './list/choosing.ts'
import { recallSetup } from './list/remembered.ts'
import type { ImportRequest, RightsChange } from './members/data.ts'
import { readImportChoices } from './members/import-choices.ts'
import { clearImportNotices, leaveImportNotice, noteUndoneCorrections } from './members/import-notices.ts'
import { Refusal } from './refusal.ts'

type Asked = Readonly<{
  file: string
  site: DatabaseOptions | null
  isGoneKnown: boolean
  /** A number, a percentage, or empty for no limit. */
  maxGone: string
  usesRemembered: boolean
  isDryRun: boolean
  isAdvanceKnown: boolean | null
  keepsOthers: boolean
  sheet: string
  columns: readonly (Role | null)[]
  choices: Choices
  same: readonly string[]
  different: readonly string[]
}>

/** A flag that takes words with commas between them, each of which must pass `isValid`. */
const words = (
  value: string,
  takes: string,
  help: string,
  isValid: (word: string) => boolean,
): OwnFlag<string[]> => ({
  value,
  default: '',
  takes,
  help,
  parse(text) {
    const all = text === '' ? [] : text.split(',').map((word) => word.trim())
    if (!all.every(isValid)) throw new UsageError()
    return all
  },
})

const isRow = (word: string): boolean => /^[1-9]\d*$/.test(word)

const rowsFlag = (help: string): OwnFlag<string[]> =>
  words(
    'rows',
    'numbers of rows with commas between them, or all',
    help,
    (word) => isRow(word) || word === 'all',
  )

const flags = {
  'dry-run': { ...onOff, help: 'print what would change, and change nothing' },
  add: { ...onOff, help: 'those who are not in the file keep their vote' },
  site: {
    value: 'DBURL',
    default: '',
    secret: true,
    filled: true,
    takes: 'a PostgreSQL URL or keywords, as -dburl does',
    help: 'read the members from the database of pgeu-system, instead of FILE',
    parse: (text: string, { env, host }: FlagContext) =>
      text === '' ? null : withReason(() => parseDatabaseUrl(text, env, host)),
  } as const,
  goneknown: { ...onOff, help: 'with -site: import although many members are gone early' },
  'max-gone': {
    value: 'limit',
    default: '',
    takes: 'a number of members, or a share such as 10%',
    help: 'import nothing if more members would lose their vote or be gone',
    parse(text: string) {
      if (!/^(?:\d+%?)?$/.test(text)) throw new UsageError()
      return text
    },
  },
  remembered: { ...onOff, help: 'read the columns as an organiser last chose on the page' },
  sheet: {
    value: 'name',
    default: '',
    takes: "a sheet's name",
    help: 'the sheet of a workbook',
    parse: (text: string) => text,
  },
  columns: words(
    'roles',
    `a word for each column, with commas between them: skip, ${roles.join(', ')}`,
    'what each column holds',
    (word) => ['skip', ...roles].includes(word),
  ),
  dates: words('order', 'dmy, mdy or ymd', 'the order of day, month and year', (word) =>
    dateOrders.some((order) => order === word),
  ),
  decimal: words(
    'mark',
    'comma or point',
    'the decimal mark of weights',
    (word) => word === 'comma' || word === 'point',
  ),
  votes: words(
    'statuses',
    'statuses with commas between them',
    'statuses that give a vote',
    (word) => word !== '',
  ),
  'no-vote': words(
    'statuses',
    'statuses with commas between them',
    'statuses that give no vote',
    (word) => word !== '',
  ),
  left: words(
    'statuses',
    'statuses with commas between them',
    'statuses of those who have left',
    (word) => word !== '',
  ),
  member: words(
    'rows',
    'numbers of rows with commas between them',
    'rows that are members, though they look like sums or captions',
    isRow,
  ),
  'no-member': words(
    'rows',
    'numbers of rows with commas between them, or hidden',
    'rows that are no members',
    (word) => isRow(word) || word === 'hidden',
  ),
  same: rowsFlag('doubtful rows that are the member whom they resemble'),
  different: rowsFlag('doubtful rows that are somebody else'),
  ...advanceFlag,
}

const ofFiles = ['sheet', 'columns', 'dates', 'decimal', 'votes', 'no-vote', 'left', 'member', 'no-member']

function parse([file = '', ...rest]: readonly string[], given: Readonly<Record<string, unknown>>): Asked {
  const site = given['site'] as Asked['site']
  // A FILE is named in messages, so it must not be a URL with a password.
  if (
    /^postgres(?:ql)?:\/\/|\bpassword=/.test(file) ||
    (site && (file || given['remembered'] === true || ofFiles.some((name) => String(given[name]))))
  )
    throw new UsageError(
      'import reads a database with -site DBURL, and then takes no FILE, nor a flag for reading one',
    )
  if ((!file && !site) || rest.length > 0)
    throw new UsageError('import takes one FILE with the list of members, and perhaps -dry-run')
  const listOf = (name: keyof typeof flags): string[] => given[name] as string[]
  const dates = dateOrders.find((order) => order === listOf('dates')[0])
  const [decimal] = listOf('decimal')
  return {
    file,
    site,
    isGoneKnown: given['goneknown'] === true,
    maxGone: given['max-gone'] as string,
    usesRemembered: given['remembered'] === true,
    isDryRun: given['dry-run'] === true,
    isAdvanceKnown: advanceKnownIn(given),
    keepsOthers: given['add'] === true,
    sheet: given['sheet'] as string,
    columns: listOf('columns').map((word) => roles.find((role) => role === word) ?? null),
    choices: {
      ...(dates ? { dates } : {}),
      ...(decimal ? { decimal: decimal === 'comma' ? ',' : '.' } : {}),
      statuses: Object.fromEntries([
        ...listOf('votes').map((word) => [word.toLowerCase(), true] as const),
        ...listOf('no-vote').map((word) => [word.toLowerCase(), false] as const),
        ...listOf('left').map((word) => [word.toLowerCase(), 'left'] as const),
      ]),
      rows: Object.fromEntries([
        ...listOf('member').map((row) => [row, true] as const),
        ...listOf('no-member').map((row) => [row, false] as const),
      ]),
      skipsHidden: listOf('no-member').includes('hidden'),
    },
    same: listOf('same'),
    different: listOf('different'),
  }
}

/**
 * `isOpen`: an unused column very likely counts. `inDoubt` has the headings of all columns with a question.
 * `guessesLoss`: one of them has a value that gives no vote by a guess.
 */
type Read = Readonly<{
  members: Listed[]
  lines: string[]
  isOpen: boolean
  inDoubt: string[]
  guessesLoss?: boolean
}>

/** The flags count before what is remembered. Whoever names the columns has answered the questions about their roles. */
function setupOf(sheet: Sheet, asked: Asked, remembered: readonly RememberedColumn[]): ListSetup {
  const recalled = recallSetup(sheet, remembered)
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
    (word) => !columns.some(({ role, values }) => role && values?.all.some(({ key }) => key === word)),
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

async function readFile(sql: Sql, asked: Asked, today: string): Promise<Read> {
  const bytes = readBytes(asked.file === '-' ? 0 : asked.file, limits.fileMegabytes * mib)
  // Its libraries are loaded only here, not at every start.
  const sheets = (await import('./list/sheets.ts')).readSheets(bytes)
  const sheet =
    asked.sheet === '' ? sheets[likeliestSheet(sheets)] : sheets.find(({ name }) => name === asked.sheet)
  if (!sheet) throw new ListError('noSuchSheet', { names: sheets.map(({ name }) => name).join(', ') })
  const setup = setupOf(sheet, asked, asked.usesRemembered ? await readImportChoices(sql) : [])
  try {
    const { list, layout } = readWithStatuses(sheet, setup, today)
    const { members, columns } = list
    const isUnknown = asked.usesRemembered && !columns.some(({ choice }) => choice.remembered)
    const inDoubt = columns.filter(({ doubt }) => doubt !== null)
    return {
      members,
      lines: [
        ...readingLines(sheets, sheet, layout, list),
        ...(isUnknown
          ? ['note: No choices are remembered for these headings. Import the list once on the page.']
          : []),
        ...unmatchedStatuses(list, asked.choices).map(
          (word) => `note: No used column has the status ${printable(word)}.`,
        ),
        ...valueLines(columns, { sheet, layout, today }),
        ...questionLines(columns, { sheet, layout, today }),
      ],
      isOpen: inDoubt.some(({ question }) => question?.needsAnswer),
      guessesLoss: inDoubt.some(({ values }) =>
        values?.all.some(({ isKnown, meaning }) => !isKnown && meaning !== 'votes'),
      ),
      inDoubt: inDoubt.map(({ heading, at }) => heading || `#${at + 1}`),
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

/** Says why -max-gone refuses an import, or returns null. */
function tooManyGone({ dropped, membersBefore }: RightsChange, { maxGone }: Asked): string | null {
  const limit = maxGone.endsWith('%') ? (Number.parseInt(maxGone) * membersBefore) / 100 : Number(maxGone)
  if (maxGone === '' || dropped <= limit) return null
  return `${dropped} of ${membersBefore} members would lose their vote or be gone, and -max-gone allows ${maxGone}`
}

/** A row that is named counts before "all". */
function answersOf({ same, different }: Asked, members: readonly Listed[]): Record<string, boolean> {
  const answerTo = (row: string): boolean | null =>
    same.includes(row) ? true : different.includes(row) ? false : null
  return Object.fromEntries(
    members.flatMap(({ row }) => {
      const answer = answerTo(String(row)) ?? answerTo('all')
      return answer === null ? [] : [[row, answer]]
    }),
  )
}

/** In an earlier release the flag kept those people out. */
const noVoteWarning =
  'warning: people with a status of -no-vote are invited, as members without a vote; -left keeps them out'

const failureKind = ({ site }: Asked): 'siteFailed' | 'importFailed' => (site ? 'siteFailed' : 'importFailed')

type Imported = PlannedImport &
  Readonly<{ isMade: boolean; undone: number[]; effect: Parameters<typeof withAdvanceWarning>[1] }>

async function storeList(
  tx: TransactionSql,
  asked: Asked,
  request: ImportRequest,
  today: string,
): Promise<Imported> {
  const { site } = asked
  const actor = site ? ({ type: 'siteImport', name: '' } as const) : commandLine
  const { result, effect } = await performAct(tx, { actor, act: 'imported' }, () =>
    guardAllAdvance(tx, asked.isAdvanceKnown, () =>
      site ? mailingNewLinks(tx, () => importList(tx, request)) : importList(tx, request),
    ),
  )
  if (site && !asked.isGoneKnown) requireFewGone(result.plan, today)
  const excess = tooManyGone(result.rights, asked)
  if (excess) throw new Refusal(409, 'tooManyGone', `nothing is imported: ${excess}; -dry-run names them`)
  if (result.isMade) await clearImportNotices(tx, failureKind(asked))
  return { ...result, effect, undone: await noteUndoneCorrections(tx) }
}

/** Imports, and tells the organisers if that fails. */
async function run(sql: Sql, asked: Asked): Promise<Outcome> {
  const tell = async (reason: string): Promise<void> => {
    if (!asked.isDryRun) await leaveImportNotice(sql, failureKind(asked), reason)
  }
  try {
    const { isMade, ...outcome }: ImportOutcome = await tryImport(sql, asked).catch(sayRefusal)
    // The lines before the last name members.
    if (!isMade) await tell(outcome.text.slice(outcome.text.lastIndexOf('\n') + 1))
    return outcome
  } catch (error) {
    // If the database is away, the first error is the one to report.
    await Promise.allSettled([tell('nothing is imported: the output of the command has the error')])
    throw error
  }
}

type ImportOutcome = Outcome & Readonly<{ isMade?: boolean }>

async function tryImport(sql: Sql, asked: Asked): Promise<ImportOutcome> {
  const { site } = asked
  const file = site ? 'the site' : printable(asked.file)
  try {
    const today = todayIn((await readSettings(sql)).zone)
    const { members, lines, isOpen, inDoubt, guessesLoss }: Read = site
      ? { members: await readSite(site, today), lines: [], isOpen: false, inDoubt: [] }
      : await readFile(sql, asked, today)
    const request = {
      members,
      answers: answersOf(asked, members),
      keepsOthers: asked.keepsOthers,
      hasStableIds: site !== null,
    }
    const { plan, isMade, touched, effect, rights, undone }: Imported = asked.isDryRun
      ? { ...(await planOf(sql, request)), isMade: false, effect: null, undone: [] }
      : await sql.begin((tx) => storeList(tx, asked, request, today))
    if (isMade && (asked.usesRemembered || (guessesLoss && rights.dropped > 0)))
      await (inDoubt.length > 0
        ? leaveImportNotice(sql, 'importAsks', inDoubt.join(', '))
        : clearImportNotices(sql, 'importAsks'))
    const excess = tooManyGone(rights, asked)
    if (excess) lines.push(`note: The import would be refused: ${excess}.`)
    for (const { before } of [...plan.changed, ...plan.gone])
      if (undone.includes(before.id))
        lines.push(`note: An organiser's correction of ${printable(before.name)} is undone.`)
    const gaps = site && isMade ? gapLines(await readMembers(sql)) : []
    // A script that imports such a list must go on working, so a question does not stop the import.
    const imported = isOpen
      ? 'the list is imported, but WITHOUT the columns in question: if they count, import it again with -columns'
      : 'the list is imported'
    const end = isMade
      ? imported
      : asked.isDryRun
        ? 'this is a dry run: nothing is changed'
        : 'nothing is imported: say who the doubtful are, with -same ROWS and -different ROWS (numbers with commas, or all)'
    const outcome = {
      text: [...lines, ...touchedLines(touched), ...planLines(plan), end, ...gaps].join('\n'),
      ok: (isMade && gaps.length === 0) || asked.isDryRun,
      ...(Object.values(asked.choices.statuses ?? {}).includes(false) && { aside: noVoteWarning }),
    }
    return { ...withAdvanceWarning(outcome, effect), isMade }
  } catch (error) {
    if (error instanceof FileError)
      return { text: `nothing is imported: ${file} ${error.message}`, ok: false }
    if (error instanceof ListError)
      return { text: `nothing is imported from ${file}: ${remarkLine(error.remark)}`, ok: false }
    return askFirst(error)
  }
}

export const importCommand = onOwnDatabase<Asked>({
  name: 'import',
  args: 'FILE',
  help: 'import a list of members (-dry-run)',
  manual: `Reads a list of members from an xlsx or CSV file, or from standard input if FILE is -, and prints the columns that it used and who is new, changed, gone or doubtful. Those who are gone are no longer invited, unless -add is given. The import is whole or not at all; with -dry-run nothing is changed. While a row is doubtful nothing is imported: -same ROWS and -different ROWS say whether those rows are the members whom they resemble. An unused column of dates, shares or few values is left out with a question, which -columns answers. Dates that can be read in two ways get a question too. With -remembered the columns and values are read as an organiser last chose on the page. With -max-gone 20 or -max-gone 10% nothing is imported if more members would lose their vote or be gone. Organisers see on their first page if an import fails, or undoes a correction of theirs. What it has guessed can be corrected: -sheet NAME; -columns with a word for each column (skip, ${roles.join(', ')}); -dates dmy, mdy or ymd; -decimal comma or point; -votes and -no-vote with the statuses or groups that give a vote or none, and -left with those of people who have left; -member ROWS and -no-member ROWS for rows that are members or not, and -no-member hidden for all that a workbook hides. With -site DBURL in place of FILE it reads the paid-up members of a pgeu-system database, whose user ids are their numbers and rows; an id that was imported before is the same member. It then imports nothing if there are none, or if more than a tenth are gone before their last day, unless -goneknown is given; and it exits with 1 after the import while a voter lacks an address or a day of joining.`,
  flags,
  parse,
  run,
})

/** A replica, or a role that may only read, still gives the list. Returns a warning if the export cannot be logged. */
async function logExport(sql: Sql): Promise<string> {
  try {
    await sql.begin((tx) => recordReading(tx, { actor: commandLine, act: 'membersExported' }))
    return ''
  } catch (error) {
    return `this export is not in the organisers' log: ${describeError(error)}`
  }
}

export const membersCommand = onOwnDatabase({
  name: 'members',
  args: '',
  help: 'print the members as CSV',
  manual:
    'Prints the members as CSV, with the columns number, name, email, entitled (true or false), left (the last day of the membership), weight if any is not 1, and born, street, postcode, town and country if any member has one of these, and former (true for who is not invited) if somebody without a vote has no last day in the past. The last columns are joined, groups and account, each if any member has it. Text that a spreadsheet would take for a formula gets an apostrophe in front.',
  async run(sql) {
    const table = memberTable(await readMembers(sql), todayIn((await readSettings(sql)).zone))
    return { text: table.replaceAll('\r\n', '\n').trimEnd(), ok: true, aside: await logExport(sql) }
  },
})
