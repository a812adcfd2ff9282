// Where the cells have decided what a column holds, the stored members have the last word.
import { accountKey, bareAccount } from './accounts.ts'
import { addressIn, cleaned, isNothing, isNumberLike, isPhone, nameAndAddress } from './cells.ts'
import { readDate } from './dates.ts'
import { knownRowsOf, nameKey, pickAgreeing } from './known-rows.ts'
import type { KnownRow, Layout, Role, Sheet, StoredMember } from './types.ts'
import { fractionOf, readWeight } from './weights.ts'
import { type Named, roleOf } from './words.ts'

type Columns = Layout['columns']

/** `named` is what each heading says. It is empty for a list without any. */
type KnownTable = Readonly<{ rows: readonly KnownRow[]; named: readonly (Named | null)[] }>

function cellAt({ line }: KnownRow, at: number): string {
  const cell = cleaned(line[at])
  return isNothing(cell) ? '' : cell
}

const filledCells = ({ rows }: KnownTable, at: number): string[] =>
  rows.flatMap((row) => cellAt(row, at) || [])

const placesWhere = (columns: Columns, test: (role: Role | null, at: number) => boolean): number[] =>
  columns.flatMap((role, at) => (test(role, at) ? at : []))

/** Whether more than one cell in ten repeats another. People's own names and accounts do not. */
export const areRepeating = (cells: readonly string[]): boolean => new Set(cells).size < cells.length * 0.9

/** A column with this many odd cells may have been left out when the list had other rows. */
const areOftenOdd = (cells: readonly string[], isOdd: (cell: string) => boolean): boolean =>
  cells.filter(isOdd).length * 3 >= Math.max(1, cells.length)

const givesDay = (cell: string, stored: string): boolean => Object.values(readDate(cell)).includes(stored)
const isPartOf = (cell: string, stored: string): boolean => cell.includes(stored) || stored.includes(cell)

/** Whether a filled cell can be read as the stored value. */
const givesValue = {
  email: (cell, stored) => addressIn(cell)?.toLowerCase() === stored.toLowerCase(),
  number: (cell, stored) => cell.replace(/^0+/, '') === stored.replace(/^0+/, ''),
  account: (cell, stored) => accountKey(bareAccount(cell)) === accountKey(stored),
  weight: (cell, stored) =>
    ([',', '.'] as const).some((mark) => readWeight(fractionOf(cell).above, mark) === stored),
  born: givesDay,
  joined: givesDay,
  street: isPartOf,
  postcode: isPartOf,
  town: isPartOf,
  country: isPartOf,
} satisfies Partial<Record<Role & keyof StoredMember, (cell: string, stored: string) => boolean>>

type ComparedRole = keyof typeof givesValue

const isNamePart = (role: Role | null | undefined): boolean =>
  role === 'name' || role === 'first' || role === 'middle' || role === 'last'

/** An earlier release took words such as "Paid" for accounts. */
function areStoredLabels(table: KnownTable, at: number): boolean {
  const members = new Set(table.rows.map(({ member }) => member))
  const stored = [...members].flatMap(({ account }) => account ?? [])
  return areRepeating(stored) || filledCells(table, at).every((cell) => /^\p{Lu}\p{Ll}+$/u.test(cell))
}

/** Whether a list with other rows could have given an unused column this role. */
function mayHold(table: KnownTable, at: number, role: ComparedRole): boolean {
  const { named } = table
  if (role === 'account' && named[at] && areStoredLabels(table, at)) return false
  if (named[at]) return named[at].role === role
  const isByContent =
    role === 'email'
      ? !named.some((one) => one?.role === role || isNamePart(one?.role))
      : named.length === 0 && ['number', 'account', 'weight'].includes(role)
  return isByContent
}

/** Everybody has a weight of 1 unless a list says otherwise, so that is no sign of a column. */
function hasStoredValue(row: KnownRow, at: number, role: ComparedRole): boolean {
  const cell = cellAt(row, at)
  const stored = row.member[role]
  if (!cell || !stored || (role === 'weight' && stored === '1')) return false
  return givesValue[role](cell, stored)
}

/** Whether a list with other rows could have left this column unused. */
function mayBeUnused(table: KnownTable, at: number, role: ComparedRole): boolean {
  if (table.rows.some(({ member }) => member[role])) return false
  const doubt = table.named[at]?.doubt ?? Infinity
  const cells = filledCells(table, at)
  if (role === 'number')
    return doubt > 1 && cells.some((cell) => (table.named[at] ? isPhone(cell) : !isNumberLike(cell)))
  const hasNames = table.named.some((one) => isNamePart(one?.role))
  if (role !== 'account' || doubt === 0 || !hasNames) return false
  return areOftenOdd(cells, (cell) => /^\p{Lu}\p{Ll}+$|^[\dA-Z./-]+$|\s/u.test(cell))
}

/**
 * Whether the stored values may have come from this column, and still should. One with a worse heading than the guess
 * needs a stored value that no plain heading replaces: being as empty as the stored members is no sign.
 */
function isStoredSource(
  table: KnownTable,
  at: number,
  role: ComparedRole,
  guess: readonly number[],
): boolean {
  const { rows, named } = table
  const doubtAt = (place: number): number => named[place]?.doubt ?? Infinity
  const outranks = (other: number): boolean => (doubtAt(at) - doubtAt(other) || at - other) < 0
  if (named[at] && guess.length > 0 && guess.every(outranks)) return true
  const plainer = guess.filter((one) => doubtAt(one) === 0 && doubtAt(at) > 0)
  return rows.some((row) => hasStoredValue(row, at, role) && plainer.every((one) => cellAt(row, one) === ''))
}

function settleRole(table: KnownTable, columns: Columns, role: ComparedRole): Columns {
  const guess = placesWhere(columns, (one) => one === role)
  // These count beside whichever column is the main one.
  const further = guess.filter((at) => {
    const doubt = table.named[at]?.doubt ?? Infinity
    return (role === 'email' && doubt < 2) || (role === 'street' && doubt === 2)
  })
  const rivals = placesWhere(
    columns,
    (one, at) => one === null && mayHold(table, at, role) && isStoredSource(table, at, role, guess),
  ).map((at) => [at, ...further])
  const hasEmptyMain = role === 'email' && further.length > 0 && further.length < guess.length
  if (hasEmptyMain || guess.some((at) => mayBeUnused(table, at, role))) rivals.push(further)
  const chosen = pickAgreeing(table.rows, [guess, ...rivals], (places, row) => {
    const filled = places.filter((at) => cellAt(row, at) !== '')
    return filled.length === 0 ? !row.member[role] : filled.some((at) => hasStoredValue(row, at, role))
  })
  return columns.map((one, at) => (chosen.includes(at) ? role : one === role ? null : one))
}

function settleNames(table: KnownTable, columns: Columns): Columns {
  const { rows, named } = table
  const guess = placesWhere(columns, isNamePart)
  const nameIn = (places: readonly number[], row: KnownRow): string =>
    places.flatMap((at) => cellAt(row, at) || []).join(' ')
  const isByHeading = columns.some((role, at) => named[at] && (isNamePart(role) || role === 'organisation'))
  if (isByHeading && rows.filter((row) => nameIn(guess, row) === '').length * 2 < rows.length) return columns
  const open = placesWhere(
    columns,
    (role, at) =>
      (role === null || isNamePart(role)) &&
      (!isByHeading || isNamePart(named[at]?.role)) &&
      rows.some((row) => cellAt(row, at) !== '' && row.member.name.includes(cellAt(row, at))),
  )
  const rivals = [...open.map((at) => [at]), ...open.slice(1).map((_, index) => open.slice(index, index + 2))]
  const names = rows.flatMap((row) => nameIn(guess, row) || [])
  if (!isByHeading && (areRepeating(names) || areOftenOdd(names, (name) => /\d|^\p{Ll}+$/u.test(name))))
    rivals.push([])
  const chosen = pickAgreeing(rows, [guess, ...rivals], (places, row) => {
    const { name, email, account } = row.member
    const read = nameIn(places, row)
    if (read === '') return name === email || name === account
    return nameKey(nameAndAddress(read)?.name ?? read) === nameKey(name)
  })
  if (chosen === guess) return columns
  const isInOrder = pickAgreeing(
    rows,
    [true, false],
    (is, row) => is === (nameIn(chosen, row) === row.member.name),
  )
  const parts: Role[] = chosen.length === 1 ? ['name'] : isInOrder ? ['first', 'last'] : ['last', 'first']
  return columns.map((role, at) => parts[chosen.indexOf(at)] ?? (isNamePart(role) ? null : role))
}

/** Corrects the guessed roles where other ones give what is stored about the known rows. */
export function settleColumns(sheet: Sheet, layout: Layout): Layout {
  const rows = knownRowsOf(sheet).filter(({ at }) => at >= layout.start)
  if (rows.length === 0) return layout
  const headings = (sheet.rows[layout.header ?? -1] ?? []).slice(0, layout.columns.length).map(cleaned)
  const table = { rows, named: headings.map(roleOf) }
  let columns = settleNames(table, layout.columns)
  for (const role of Object.keys(givesValue) as ComparedRole[]) columns = settleRole(table, columns, role)
  return { ...layout, columns }
}
