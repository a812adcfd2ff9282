import { isAtMost } from '../../hub/text.ts'
import { unsavedFormula } from '../../workbook/types.ts'
import { noteNumericAccounts, readAccount } from './accounts.ts'
import { asidesOf, rowChecksum } from './asides.ts'
import { isError, isNotAvailable } from '../../counting/error-cells.ts'
import { addressIn, cleaned, isAddress, isNothing, nameAndAddress } from './cells.ts'
import { entriesOf } from './entries.ts'
import { hasName } from './layout.ts'
import { hasDamagedLetters } from './letters.ts'
import { hasSeveralPeople } from './mailboxes.ts'
import { particularsOf } from './particulars.ts'
import { limits, ListError, type Note, type Remark, shortened, someRows } from './remark.ts'
import { sharesOf } from './shares.ts'
import { standingsOf } from './standing.ts'
import {
  type Aside,
  type Choices,
  type Entry,
  type Layout,
  type LeftOutRow,
  isParticular,
  type Listed,
  type ListSetup,
  type ListSource,
  placeOf,
  type Sheet,
} from './types.ts'
import { type ColumnReading, readColumns } from './columns.ts'
import { noteLookalikes, onePerPerson } from './same-person.ts'
import { mayDenyVote } from './words.ts'

/** A row that may be a member or not, and how it was taken. `Choices.rows` corrects that. */
export type Borderline = Readonly<{ row: number; name: string; isMember: boolean }>

export type List = Readonly<{
  members: Listed[]
  remarks: Remark[]
  borderline: Borderline[]
  leftOut: LeftOutRow[]
  hiddenRows: number
  columns: readonly ColumnReading[]
}>

/**
 * Reads the members of a sheet. Whatever is left out, joined or in doubt is in `remarks`. `today` is YYYY-MM-DD.
 *
 * @throws ListError
 */
export function readList(sheet: Sheet, layout: Layout, choices: Choices, today: string): List {
  const rows = readRows(sheet, { layout, choices }, today)
  return listMembers(rows, readColumns(rows))
}

type ListRows = ListSource &
  MemberRows &
  Readonly<{ note: Note; noted: ReadonlyMap<Remark['code'], number[]> }>

/**
 * The first step of `readList`.
 *
 * @throws ListError
 */
export function readRows(sheet: Sheet, { layout, choices }: ListSetup, today: string): ListRows {
  const { columns } = layout
  if (!hasName(columns) && !columns.includes('email') && !columns.includes('account'))
    throw new ListError(sheet.rows.some((row) => row.some(cleaned)) ? 'noNames' : 'emptyList')
  const noted = new Map<Remark['code'], number[]>()
  const note: Note = (code, row) => {
    const rows = noted.get(code)
    if (rows) rows.push(row)
    else noted.set(code, [row])
  }
  const { entries, captions, borderline, leftOut, hiddenRows } = memberRows(sheet, layout, choices, note)
  if (entries.length === 0) throw new ListError('emptyList')
  if (entries.length > limits.members) throw new ListError('tooMany', { most: limits.members })
  if (!sheet.isOwn) for (const entry of entries) checkCells(entry, sheet, layout, note)
  return { sheet, layout, choices, today, entries, captions, borderline, leftOut, hiddenRows, note, noted }
}

/**
 * The last step of `readList`.
 *
 * @throws ListError
 */
export function listMembers(source: ListRows, readings: readonly ColumnReading[]): List {
  const { sheet, layout, entries, leftOut, hiddenRows, note, noted } = source
  const { columns } = layout
  const standings = entries.map(standingsOf(source, readings, note))
  const shares = columns.includes('weight')
    ? sharesOf(source, (at) => standings[at]?.entitled === true)
    : null
  const particularsAt = particularsOf(source, readings, note)
  const listed = entries.map((entry, at): Listed => {
    const { entitled = true, left, isPresumed, isVoteless } = standings[at] ?? {}
    if (!entitled) note('withoutVote', entry.row)
    const { name, number, email } = personOf(entry, sheet, note)
    return {
      row: entry.row,
      name,
      number,
      email,
      weight: shares?.weights[at],
      entitled,
      left,
      isPresumed,
      ...(isVoteless && { isVoteless }),
      ...particularsAt(entry),
      ...readAccount(entry, sheet, note),
    }
  })
  if (!hasName(columns) && !listed.some(({ email, account }) => email || account))
    throw new ListError('noNames')
  const members = onePerPerson(listed, source, note)
  const borderline = withLookalikes(source.borderline, noteLookalikes(members, note))
  noteNumericAccounts(members, note)
  const hidden = columns.flatMap((role, at) => (role && sheet.look?.hiddenColumns.has(at) ? at : []))
  const remarks: Remark[] = [
    ...(layout.header === null && sheet.accountList?.isGuess !== false
      ? [{ code: 'noHeader', values: {} } as const]
      : []),
    ...(sheet.look?.isHidden ? [{ code: 'hiddenSheet', values: {} } as const] : []),
    ...hidden.map(
      (at) => ({ code: 'hiddenColumn', values: { column: headingOf(sheet, layout, at) } }) as const,
    ),
    ...Array.from(noted, ([code, rows]) => ({
      code,
      values: { count: rows.length, rows: someRows(rows.sort((a, b) => a - b)) },
    })),
    ...(shares?.remarks ?? []),
  ]
  return { members, remarks, borderline, leftOut, hiddenRows, columns: readings }
}

function withLookalikes(borderline: readonly Borderline[], lookalikes: ReadonlySet<Listed>): Borderline[] {
  const byRow = new Map(borderline.map((one) => [one.row, one]))
  for (const { row, name } of lookalikes) byRow.set(row, { row, name: shortened(name), isMember: true })
  return [...byRow.values()].sort((a, b) => a.row - b.row)
}

const headingOf = ({ rows }: Sheet, { header }: Layout, column: number): string =>
  shortened(cleaned(rows[header ?? -1]?.[column])) || String(column + 1)

type MemberRows = {
  entries: Entry[]
  captions: Map<Entry, string>
  borderline: Borderline[]
  leftOut: LeftOutRow[]
  hiddenRows: number
}

/** The rows that are members, each with the caption that it stands under. */
function memberRows(sheet: Sheet, layout: Layout, choices: Choices, note: Note): MemberRows {
  const { look, delimiter } = sheet
  const all = entriesOf(sheet, layout, note)
  const asides = sheet.isOwn ? new Map<Entry, Aside>() : asidesOf(all, layout, sheet)
  const found: MemberRows = { entries: [], captions: new Map(), borderline: [], leftOut: [], hiddenRows: 0 }
  let caption = ''
  for (const entry of all) {
    const { row, name, line } = entry
    const aside = asides.get(entry)
    const chosen = name === '' ? false : choices.rows?.[row]
    const isHidden = look?.hiddenRows.has(row - 1) ?? false
    const isStruck =
      look !== undefined &&
      layout.columns.some((role, at) => role && !isParticular(role) && look.struck.has(placeOf(row - 1, at)))
    const isMember = chosen ?? ((aside ?? 'unsure') === 'unsure' && !(isHidden && choices.skipsHidden))
    if (isHidden) found.hiddenRows++
    if (name !== '' && (aside || isStruck || chosen !== undefined))
      found.borderline.push({ row, name: shortened(name), isMember })
    if (!isMember) {
      note(isHidden ? 'hiddenSkipped' : 'skipped', row)
      if (name !== '' && (aside === 'caption' || aside === 'sum') && found.leftOut.length < limits.leftOut)
        found.leftOut.push({ checksum: rowChecksum(entry), isCaption: aside === 'caption' })
      if (aside === 'caption') caption = name || cleaned(line[0]) || caption
      continue
    }
    if (entry.isCut) throw new ListError('tooManyCells', { row, delimiter: delimiter ?? '' })
    if (!sheet.isOwn && hasSeveralPeople(entry, layout)) throw new ListError('severalPeople', { row })
    if (isHidden) note('hiddenRow', row)
    if (isStruck) note('struckOut', row)
    if (aside === 'unsure' && chosen === undefined) note('perhapsNoMember', row)
    const status = sheet.accountList?.statuses?.[row - 1]
    if (status && !mayDenyVote(caption)) found.captions.set(entry, status)
    else if (/\p{L}/u.test(caption)) found.captions.set(entry, caption)
    found.entries.push(entry)
  }
  return found
}

/** A spreadsheet's error stands for a value that nobody knows. Only an address can be done without. */
function checkCells({ row, line }: Entry, sheet: Sheet, layout: Layout, note: Note): void {
  let isMissing = false
  for (const [at, role] of layout.columns.entries()) {
    const cell = role === null || role === 'account' || isParticular(role) ? '' : (line[at] ?? '').trim()
    if (!isError(cell)) continue
    const about = { row, column: headingOf(sheet, layout, at), value: cell }
    if (cell === unsavedFormula) throw new ListError('unsavedFormula', about)
    if (isNotAvailable(cell) && !hasName([role]) && role !== 'middle') isMissing = true
    else if (role !== 'email') throw new ListError('errorCell', about)
  }
  if (isMissing) note('notAvailable', row)
}

/** A field is undefined if the list has no column for it. */
function personOf(entry: Entry, sheet: Sheet, note: Note): Pick<Listed, 'name' | 'number' | 'email'> {
  const { row, cells } = entry
  const [[number], addresses] = [cells('number'), cells('email')]
  // An empty cell for the address beside a name is meant to be empty.
  const isBare = isAddress(entry.name) && (addresses.length === 0 || cells('organisation')[0] === entry.name)
  const { name, email: beside } = (!sheet.isOwn && nameAndAddress(entry.name)) || {
    name: entry.name,
    email: isBare ? entry.name : undefined,
  }
  if (!isAtMost(name, limits.name)) throw new ListError('nameTooLong', { row, most: limits.name })
  if (!isAtMost(number ?? '', limits.number))
    throw new ListError('numberTooLong', { row, most: limits.number })
  if (!sheet.isOwn && /^\d(?:[.,]\d+)?E\+\d+$/i.test(number ?? ''))
    throw new ListError('numberRounded', { row, value: number ?? '' })
  if (hasDamagedLetters(name)) note('damagedLetters', row)
  const typed = addresses.find((cell) => !isNothing(cell))
  const email =
    typed === undefined ? beside : sheet.isOwn && isAddress(typed) ? typed : (addressIn(typed) ?? beside)
  if (
    email === undefined &&
    (typed !== undefined || (addresses.length > 0 ? /<.*@/ : /<.*@|^\S+@/).test(name))
  )
    note('badAddress', row)
  if (name === email && !sheet.isOwn) note('addressAsName', row)
  return {
    name,
    number: number !== undefined && (sheet.isOwn ? number === '' : isNothing(number)) ? null : number,
    email: email ?? (addresses.length > 0 ? null : undefined),
  }
}
