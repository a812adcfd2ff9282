import { cleaned, isAddress, isNothing, isNumberLike, isPhone, nameAndAddress } from './cells.ts'
import { areRepeating, settleColumns } from './known-columns.ts'
import { knownRowsOf, nameKey, pickAgreeing } from './known-rows.ts'
import { limits } from './remark.ts'
import { containsNamePart } from './rivals.ts'
import { isParticular, kindOf, type Layout, type Role, type Sheet } from './types.ts'
import {
  isFormerStatus,
  isLabelHeading,
  isMembersStatus,
  isNo,
  isStreet,
  isYes,
  type Named,
  nameRoles,
  namesGroup,
  roleOf,
} from './words.ts'

/** How many filled rows are searched for the header, and looked at to guess from what cells hold. */
const sampleRows = 50

type Columns = (Role | null)[]
type Row = Readonly<{ at: number; cells: readonly string[]; isKnown: boolean }>

export const hasName = (columns: readonly (Role | null)[]): boolean =>
  columns.some((role) => nameRoles.some((one) => one === role))

function sampleOf({ rows, known }: Pick<Sheet, 'rows' | 'known'>): Row[] {
  const sample: Row[] = []
  for (const [at, row] of rows.entries()) {
    const cells = row.slice(0, limits.columns).map(cleaned)
    const isKnown = known?.has(at) === true
    if (cells.some((cell) => cell !== '') && sample.push({ at, cells, isKnown }) === sampleRows) break
  }
  return sample
}

/** Whether a column's cells, or its place, speak against the role that its heading names. */
function belies({ role, doubt }: Named, cells: readonly string[], before: readonly string[]): boolean {
  const mostly = (test: (cell: string) => boolean): boolean => cells.filter(test).length > cells.length / 2
  if (role === 'organisation' || role === 'email' || (role === 'name' && doubt === 2))
    return mostly((cell) => isYes(cell) || isNo(cell))
  if (role === 'groups') return mostly(isAddressLike)
  if (isParticular(role)) return mostly((cell) => isAddressLike(cell) || (isYes(cell) && cell !== '1'))
  // A bare "Account" may be that of a bank, or a customer's name.
  if (role === 'account')
    return doubt > 0 && mostly((cell) => /^(?:[A-Z]{2}\d\d\w{10,}|[\d./-]+)$|\s/.test(cell))
  if (role !== 'number' || doubt < 2) return false
  // A bare "No." is that of a phone, or of the house in the street before it, whatever the word for "street" is.
  const last = before.at(-1) ?? ''
  const isAfterName = hasName(before.map((one) => roleOf(one)?.role ?? null))
  const neighbour = roleOf(last)?.role ?? null
  const isAside = neighbour === null || isParticular(neighbour)
  return mostly(isPhone) || (isAside && (isAfterName || isStreet(last)))
}

/** A bare "No." beside the street is that of the house. */
function asHouse({ role }: Named, cells: readonly string[], beside: readonly string[]): Named | null {
  const isBesideStreet = beside.some((heading) => roleOf(heading)?.role === 'street')
  return role === 'number' && isBesideStreet && !cells.some(isPhone) ? { role: 'house', doubt: 1 } : null
}

const areLabels = (cells: readonly string[]): boolean =>
  areRepeating(cells.filter((cell) => !isNothing(cell))) ||
  (cells.length > 0 && cells.every((cell) => isYes(cell) || isNo(cell)))

/** Members who are stored with a part of their name twice keep it, or a timed import would not know them. */
function isWholeName(sheet: Sheet, below: readonly Row[], name: number, part: number): boolean {
  return pickAgreeing(
    knownRowsOf(sheet),
    containsNamePart(
      below.map(({ cells }) => cells),
      name,
      part,
    )
      ? [true, false]
      : [false],
    (isWhole, { line, member }) =>
      nameKey(member.name) === nameKey(cleaned(isWhole ? line[name] : `${line[name]} ${line[part]}`)),
  )
}

function byHeadings(sheet: Sheet, header: readonly string[], below: readonly Row[]): Columns {
  const found = header.map((heading, column) => {
    const said = roleOf(heading)
    const cells = below.flatMap((row) => row.cells[column] || [])
    const isBelied = said && !sheet.isOwn && belies(said, cells, header.slice(0, column))
    const named = isBelied ? asHouse(said, cells, [header[column - 1] ?? '', header[column + 1] ?? '']) : said
    if (!named) return null
    // Beside other columns, a user name is likely that of another system. At the provider it would be a stranger's.
    if (named.role === 'account' && named.doubt === 2 && header.filter(Boolean).length > 1) return null
    // An "Account" of "Paid" and "Owing" is nobody's own.
    if (
      named.role === 'account' &&
      named.doubt === 1 &&
      header.filter(Boolean).length > 1 &&
      !sheet.isOwn &&
      areLabels(cells)
    )
      return null
    // Exports have every column that their program knows, and an empty one must not win. Nor must a hidden one.
    const isEmpty = below.length > 0 && cells.length === 0
    const isHidden = sheet.look?.hiddenColumns.has(column) === true
    return { ...named, isHidden, rank: named.doubt + (isEmpty ? 10 : 0) + (isHidden ? 5 : 0) }
  })
  const best = (role: Role): number =>
    Math.min(...found.map((one) => (one?.role === role ? one.rank : Infinity)))
  const columns = found.map((one, column): Role | null => {
    if (!one) return null
    const first = found.findIndex((other) => other?.role === one.role && other.rank === best(one.role))
    const isTwin = one.role !== 'groups' && header.indexOf(header[column] ?? '') !== column
    // A further address counts where the first is missing, if its heading says that it is the member's own.
    const isFurther =
      kindOf(one.role).isRepeatable ||
      (one.role === 'last' && /apellido/i.test(header[column] ?? '')) ||
      (one.role === 'email' && one.doubt < 2) ||
      ((one.role === 'street' || one.role === 'house') && one.doubt === 2)
    return first === column || (isFurther && !isTwin && !one.isHidden) ? one.role : null
  })
  const [name, hasFirst, hasLast] = [
    columns.indexOf('name'),
    columns.includes('first'),
    columns.includes('last'),
  ]
  if (name === -1) return columns
  // "Name" beside "Vorname" is the surname, and "Nombre" beside "Apellidos" the first name.
  if (
    hasFirst !== hasLast &&
    found[name]?.doubt === 1 &&
    !isWholeName(sheet, below, name, columns.indexOf(hasFirst ? 'first' : 'last'))
  )
    return columns.with(name, hasFirst ? 'last' : 'first')
  if (hasFirst && hasLast) return columns.with(name, null)
  return columns.map((role) => (role === 'first' || role === 'middle' || role === 'last' ? null : role))
}

/** A damaged address too tells what its column is for. */
const isAddressLike = (cell: string): boolean => /\S@\S/.test(cell)

const isNameLike = (cell: string): boolean =>
  (/^[^<].*</.test(cell) && nameAndAddress(cell) !== null) || (/\p{L}/u.test(cell) && !/[@\d]/.test(cell))

const heliosType = /^(?:password|google|github|gitlab|facebook|twitter|linkedin|yahoo|live|cas|ldap)$/i

/** The columns of the voter lists of Helios and Belenios, which have no headings. */
function ofVotingTool(rows: readonly Row[], isUneven: boolean): Columns | null {
  const width = Math.max(0, ...rows.map(({ cells }) => cells.findLastIndex(Boolean) + 1))
  const all = (column: number, form: RegExp): boolean =>
    rows.every(({ cells }) => form.test(cells[column] ?? ''))
  const most = (column: number, form: RegExp): boolean =>
    rows.filter(({ cells }) => form.test(cells[column] ?? '')).length * 2 >= rows.length
  if (width < 2 || width > 5) return null
  // A fifth cell in only some rows is the rest of a name with a comma.
  const rest = all(4, /./) ? null : 'name'
  // Helios has "type,login,address,name". Of somebody who signs in elsewhere, it knows only the login.
  if (width === 2 && all(0, /^github$/i)) return [null, 'account']
  if (all(0, heliosType))
    return ([null, all(2, /@/) ? null : 'organisation', 'email', 'name', rest] as const).slice(0, width)
  if (width !== 3) return null
  // Its older form is "login,address,name".
  if (all(0, /^(?!\p{Lu}\p{Ll}+$)[\w.-]+$/u) && all(1, /@/) && most(2, /^\D+ \D+$/))
    return [null, 'email', 'name']
  // Belenios has "address,login,weight".
  const hasLogins = all(1, /^\S*$/) && (isUneven || most(1, /^[a-z._-]*$|[\d@]/))
  const hasWeights = !all(2, /^\D*$/) && most(2, /^(?:0|[1-9]\d{0,6})?(?:\.0)?$/)
  if (!most(0, /^\S+@\S+$/) || !hasLogins || !hasWeights) return null
  return ['email', all(1, /^[^@\d]+$/) ? 'name' : null, 'weight']
}

/** Adds the name and the address by what the cells hold, where no heading has told. */
function byContent(known: Columns, rows: readonly Row[], headings: readonly string[] = []): Columns {
  const width = Math.max(known.length, ...rows.map(({ cells }) => cells.length))
  const columns: Columns = Array.from({ length: width }, (_, column) => known[column] ?? null)
  const cellsOf = (column: number): string[] => rows.flatMap(({ cells }) => cells[column] || [])
  const mostly = (column: number, test: (cell: string) => boolean): boolean =>
    columns[column] === null && cellsOf(column).filter(test).length >= Math.max(1, cellsOf(column).length / 2)
  const find = (test: (cell: string) => boolean): number =>
    columns.findIndex((_, column) => mostly(column, test))
  const isWord = (cell: string): boolean => isNameLike(cell) && !cell.includes(' ')
  const needsNoName = known.includes('account') || rows.some(({ cells }) => cells.some(isAddressLike))
  // A word that comes again and again is a group's, unless it is a family's name before the first names.
  const isLabel = (column: number): boolean =>
    isLabelHeading(headings[column] ?? '') ||
    (new Set(cellsOf(column)).size < cellsOf(column).length &&
      cellsOf(column).every((cell) => isPhrase(cell) || /^\p{Ll}+$/u.test(cell))) ||
    (cellsOf(column).every(isWord) &&
      new Set(cellsOf(column)).size * 2 < cellsOf(column).length &&
      !mostly(column + 1, isWord))
  const name = hasName(columns)
    ? -1
    : columns.findIndex(
        (_, column) =>
          mostly(column, isNameLike) && !mostly(column, isSalutation) && !(needsNoName && isLabel(column)),
      )
  if (name !== -1) {
    const isSplit =
      mostly(name + 1, isNameLike) &&
      [name, name + 1].some((one) => mostly(one, (cell) => !cell.includes(' '))) &&
      !mostly(name, (cell) => cell.includes(' '))
    columns.splice(name, isSplit ? 2 : 1, ...(isSplit ? (['first', 'last'] as const) : (['name'] as const)))
  }
  // Beside headings that are understood, an address under another one may be anybody's.
  const email = columns.includes('email') || hasName(known) ? -1 : find(isAddressLike)
  if (email !== -1) columns[email] = 'email'
  if (known.length === 0 && name === 1 && mostly(0, isNumberLike)) columns[0] = 'number'
  return columns
}

/** "Online form" is not written as a name is. */
const isPhrase = (cell: string): boolean => /^\p{Lu}.* \p{Ll}+$/u.test(cell)

const isSalutation = (cell: string): boolean =>
  /^(?:mrs?|ms|miss|dr|herrn?|frau|m|mme|madame|monsieur|sra?)\.?$/i.test(cell)

const filledOf = ({ cells }: Row): number => cells.filter((cell) => cell !== '').length

/** Without addresses, a header in an unknown language has only words, and one of them stands above dates. */
function headerAboveDates(sample: readonly Row[]): number {
  const index = sample.findIndex((row) => filledOf(row) > 1)
  const headings = sample[index]?.cells ?? []
  const isAboveDates = (heading: string, column: number): boolean => {
    const below = sample.slice(index + 1).flatMap(({ cells }) => cells[column] || [])
    const isWord = /\p{L}{2}/u.test(heading) && !isMembersStatus(heading) && !isFormerStatus(heading)
    const dates = below.filter((cell) => /^\d+[-/.] ?\d\d?[-/.] ?\d/.test(cell))
    return isWord && dates.length > 1 && dates.length * 2 >= below.length && !below.includes(heading)
  }
  return !headings.some((cell) => /\d/.test(cell)) && headings.some(isAboveDates) ? index : -1
}

/** Whether a row is the heading of a list of accounts. "GitHub" can also be a member, an employer, or the type of a voter in Helios. */
function headsAccounts(sample: readonly Row[], index: number): boolean {
  const { at, cells } = sample[index] ?? { at: 0, cells: [] }
  const column = cells.findIndex((cell) => roleOf(cell)?.role === 'account')
  const above = sample[index - 1]
  const isAtTop = !above || above.at < at - 1 || above.cells[0]?.startsWith('#') === true
  const isAfterPerson = cells.slice(0, column).some((cell) => /^\p{Lu}\S+ \p{Lu}/u.test(cell))
  const isOfHelios =
    sample.slice(index).every((row) => heliosType.test(row.cells[0] ?? '')) && cells.length > 1
  const below = sample.slice(index + 1).flatMap((row) => row.cells[column] || [])
  // A firm of that name would be stored with the others.
  const isAmongFirms =
    !sample.some(({ isKnown }) => isKnown) &&
    /^github$/i.test(cells[column] ?? '') &&
    below.filter((cell) => /^\p{Lu}.* /u.test(cell) && !namesGroup(cell)).length * 4 > below.length
  return column !== -1 && isAtTop && !isAfterPerson && !isOfHelios && !isAmongFirms
}

/** How plainly a row consists of headings. A member's cells can be "Member", "Email" and "No", which gives 0. */
function headingStrength({ cells }: Row, below: readonly Row[]): number {
  const named = cells.map(roleOf)
  const headsAddresses = named.some(
    (one, column) =>
      one?.role === 'email' && one.doubt < 2 && below.some((row) => isAddressLike(row.cells[column] ?? '')),
  )
  const areAllHeadings =
    named.filter(Boolean).length > 1 && cells.every((cell, column) => !cell || named[column])
  const headsNames = named.some(
    (one) => one && one.role !== 'organisation' && hasName([one.role]) && one.doubt < 2,
  )
  return Number(headsAddresses) + Number(areAllHeadings) + Number(headsNames)
}

/** Whether a row is like those around it: it follows one as full, or its words for headings recur in their columns. */
function isAmongMembers(sample: readonly Row[], row: Row): boolean {
  const follows = sample.some(
    (one) => one.at === row.at - 1 && (one.isKnown || filledOf(one) >= Math.max(2, filledOf(row))),
  )
  const others = sample.filter(
    ({ cells }) => cells.join() !== row.cells.join() && cells.filter(Boolean).length > 1,
  )
  const recurs = row.cells.every(
    (cell, column) => !roleOf(cell) || isNo(cell) || others.some(({ cells }) => cells[column] === cell),
  )
  return recurs || (follows && !row.cells.every((cell) => !cell || roleOf(cell)))
}

/** The row whose words are headings that Plenum knows. `first` is the place of the first row with an address. */
function headerByWords(sample: readonly Row[], first: number): number | undefined {
  const candidates = sample
    .map((row, index) => ({
      row,
      index,
      named: new Set(row.cells.flatMap((cell) => roleOf(cell)?.role ?? [])),
    }))
    // One word that could be a heading makes no header of a row among the members.
    .filter(
      ({ named, index }) =>
        named.size > ([...named].some(isParticular) && !hasName([...named]) ? 2 : 1) ||
        (index < (first === -1 ? 5 : first) &&
          (hasName([...named]) || named.has('email') || headsAccounts(sample, index))),
    )
    .filter(({ row }) => !row.cells.some(isAddress))
    .map((one) => ({ ...one, strength: headingStrength(one.row, sample.slice(one.index + 1)) }))
    .filter(
      ({ row, strength }) => (strength > 1 || !row.isKnown) && (strength > 0 || !isAmongMembers(sample, row)),
    )
  // A later row has to be plainer than an earlier one, or as plain and wider.
  const unbeaten = candidates.filter(({ row, strength }, place) =>
    candidates
      .slice(0, place)
      .every(
        (earlier) =>
          strength > earlier.strength ||
          (filledOf(row) > filledOf(earlier.row) &&
            (strength === earlier.strength || filledOf(row) > filledOf(earlier.row) + 1)),
      ),
  )
  return unbeaten.sort((a, b) => b.named.size - a.named.size || filledOf(b.row) - filledOf(a.row))[0]?.index
}

/** A header in a language that is not known has a word where the rows below have addresses. */
function headerAboveAddresses(sample: readonly Row[], first: number): number {
  const wide = sample.slice(0, first).findIndex((row) => filledOf(row) > 1)
  const index = wide === -1 ? first - 1 : wide
  const { cells = [] } = sample[index] ?? {}
  const column = sample[first]?.cells.findIndex(isAddressLike) ?? -1
  const isPerson =
    (cells.length === 1 || index < first - 1) && /^\p{Lu}\S+ (?:\S+ )?\p{Lu}/u.test(cells[0] ?? '')
  return !isPerson && /^[^@\d]{3,}$/.test(cells[column] ?? '') ? index : -1
}

/** The place of the header in a sample, or -1. */
function headerIn(sample: readonly Row[]): number {
  const first = sample.findIndex(({ cells }) => cells.some(isAddressLike))
  const worded = headerByWords(sample, first)
  if (worded !== undefined) return worded
  const shaped = [first === -1 ? -1 : headerAboveAddresses(sample, first), headerAboveDates(sample)]
  return (
    shaped.find((index) => sample[index]?.isKnown === false && !sample[index].cells.some(isAddressLike)) ?? -1
  )
}

/** Guesses what each column holds, and the header row unless it is given. */
export function guessLayout(sheet: Sheet, headerRow?: number | null): Layout {
  if (sheet.accountList && typeof headerRow !== 'number')
    return { header: null, start: sheet.accountList.start, columns: ['account'] }
  return settleColumns(sheet, layoutByCells(sheet, headerRow))
}

function layoutByCells(sheet: Sheet, headerRow?: number | null): Layout {
  const sample = sampleOf(sheet)
  const index = headerRow === undefined ? headerIn(sample) : sample.findIndex(({ at }) => at === headerRow)
  const [header, below] = [sample[index], sample.slice(index + 1)]
  if (header) {
    const columns = byContent(byHeadings(sheet, header.cells, below), below, header.cells).slice(
      0,
      header.cells.length,
    )
    return { header: header.at, start: header.at + 1, columns }
  }
  // Single cells at the top, with an empty row below them, are a title.
  const wide = sample.findIndex((row) => row.isKnown || filledOf(row) > 1 || isAddress(row.cells[0] ?? ''))
  const start =
    sample.slice(0, wide + 1).findLast(({ at }, place) => at > (sample[place - 1]?.at ?? at) + 1)?.at ?? 0
  const rows = sample.filter(({ at }) => at >= start)
  // The first weight may come late in the list.
  const wider = sampleOf({ rows: sheet.rows.filter((row, at) => at >= start && row[2]) })
  const voters = [...rows.filter((row) => filledOf(row) > 1), ...wider.slice(0, 1)]
  const isUneven = rows.some(({ cells }) => cells.length < 3)
  return { header: null, start, columns: ofVotingTool(voters, isUneven) ?? byContent([], rows) }
}

/** The sheet that the workbook opens with, if that is a list. Else the visible one that looks most like one. */
export function likeliestSheet(sheets: readonly Sheet[]): number {
  const scores = sheets.map((sheet) => {
    const { header, columns } = guessLayout(sheet)
    const signs = hasName(columns) ? 1 + Number(header !== null) + Number(columns.includes('email')) : 0
    if (sheet.look?.isHidden) return signs / 4
    return sheet.look?.isActive && signs > 0 ? signs + (signs > 1 ? 2 : 0.5) : signs
  })
  return scores.reduce((best, score, at) => (score > (scores[best] ?? 0) ? at : best), 0)
}
