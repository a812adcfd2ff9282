import { type FlagContext, onOff, UsageError, withReason } from '../../config/flag.ts'
import { isEncoding } from '../../edge/files/text-file.ts'
import type { OwnFlag } from '../../hub/door.ts'
import { advanceFlag, advanceKnownIn } from '../../meeting/api.ts'
import { type Choices, dateOrders, type Role, roles } from '../list/types.ts'
import { type DatabaseOptions, parseDatabaseUrl } from '../../db/conninfo.ts'

export type Asked = Readonly<{
  file: string
  site: DatabaseOptions | null
  isGoneKnown: boolean
  /** A number, a percentage, or null for the usual limit. */
  maxGone: string | null
  usesRemembered: boolean
  isDryRun: boolean
  isAdvanceKnown: boolean | null
  keepsOthers: boolean
  encoding: string | undefined
  sheet: string
  /** The index of the row of headings, null for none, or undefined to guess. */
  header: number | null | undefined
  columns: readonly (Role | null)[]
  choices: Choices
  same: readonly string[]
  different: readonly string[]
}>

/** A flag that takes words with commas between them, each of which must pass `isValid`. A word's own comma follows a backslash. */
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
    const all = text === '' ? [] : text.split(/(?<!\\),/).map((word) => word.replaceAll('\\,', ',').trim())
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

export const flags = {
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
    help: 'import nothing if more members would lose their vote or be gone; for a FILE, 10% but at least 1',
    parse(text: string) {
      if (!/^(?:\d+%?)?$/.test(text)) throw new UsageError()
      return text
    },
  },
  remembered: { ...onOff, help: 'read the columns as an organiser last chose on the page' },
  encoding: {
    value: 'name',
    default: '',
    takes: 'the name of an encoding, such as windows-1252 or windows-1250',
    help: 'the encoding of a file that is not UTF-8',
    parse(text: string) {
      if (text !== '' && !isEncoding(text)) throw new UsageError()
      return text
    },
  },
  sheet: {
    value: 'name',
    default: '',
    takes: "a sheet's name",
    help: 'the sheet of a workbook',
    parse: (text: string) => text,
  },
  header: {
    value: 'row',
    default: '',
    takes: 'the number of a row, or none',
    help: 'the row of headings',
    parse(text: string) {
      if (text !== '' && text !== 'none' && !isRow(text)) throw new UsageError()
      return text
    },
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

const ofFiles = [
  'encoding',
  'sheet',
  'header',
  'columns',
  'dates',
  'decimal',
  'votes',
  'no-vote',
  'left',
  'member',
  'no-member',
]

export function parse(
  [file = '', ...rest]: readonly string[],
  given: Readonly<Record<string, unknown>>,
): Asked {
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
  const statusesOf = (name: keyof typeof flags): string[] =>
    listOf(name).map((word) => (word === 'empty' ? '' : word.toLowerCase()))
  const dates = dateOrders.find((order) => order === listOf('dates')[0])
  const [decimal] = listOf('decimal')
  const header = given['header'] as string
  return {
    file,
    site,
    isGoneKnown: given['goneknown'] === true,
    maxGone: (given['max-gone'] as string) || null,
    usesRemembered: given['remembered'] === true,
    isDryRun: given['dry-run'] === true,
    isAdvanceKnown: advanceKnownIn(given),
    keepsOthers: given['add'] === true,
    encoding: (given['encoding'] as string) || undefined,
    sheet: given['sheet'] as string,
    header: header === '' ? undefined : header === 'none' ? null : Number(header) - 1,
    columns: listOf('columns').map((word) => roles.find((role) => role === word) ?? null),
    choices: {
      ...(dates ? { dates } : {}),
      ...(decimal ? { decimal: decimal === 'comma' ? ',' : '.' } : {}),
      statuses: Object.fromEntries([
        ...statusesOf('votes').map((word) => [word, true] as const),
        ...statusesOf('no-vote').map((word) => [word, false] as const),
        ...statusesOf('left').map((word) => [word, 'left'] as const),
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
