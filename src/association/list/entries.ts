import { unguarded } from '../../edge/files/csv.ts'
import { bareAccount, isNoAccount } from './accounts.ts'
import { cleaned, isAddress } from './cells.ts'
import { limits, ListError, type Note } from './remark.ts'
import { type Entry, type Layout, placeOf, type Role, roles, type Sheet } from './types.ts'
import { nameRoles, roleOf } from './words.ts'

/** The columns of each role. Of several with addresses, the one with the surest heading comes first. */
function placesOf({ rows }: Sheet, { header, columns }: Layout): Record<Role, number[]> {
  const doubtOf = (column: number): number => roleOf(rows[header ?? -1]?.[column] ?? '')?.doubt ?? 0
  const places = Object.fromEntries(
    roles.map((role) => [role, columns.flatMap((one, at) => (one === role ? at : []))]),
  ) as Record<Role, number[]>
  places.email.sort((a, b) => doubtOf(a) - doubtOf(b))
  places.street.sort((a, b) => doubtOf(a) - doubtOf(b))
  return places
}

function nameOf(cells: Entry['cells']): string {
  const parts = [...cells('first'), ...cells('middle'), ...cells('last')].filter(
    (cell) => !/^[-–—]*$/.test(cell),
  )
  return cells('name').filter(Boolean).join(' ') || parts.join(' ') || (cells('organisation')[0] ?? '')
}

const inOneLine = (cell = ''): string =>
  cell
    .split(/[\n\v\f\r\u0085\u2028\u2029]/)
    .map((line) => line.trim())
    .filter(Boolean)
    .join(', ')

/** A cell as its role reads it. */
export function cellText(cell: string, role: Role | null, isOwn = false): string {
  const text = role === 'street' || role === 'groups' ? inOneLine(cell) : cell
  return isOwn ? unguarded(text).replace(/\s+/g, ' ').trim() : cleaned(text)
}

/** Tells whether a delimiter that was not quoted has cut a cell of a row in two. */
function cutsOf(
  { rows, delimiter }: Sheet,
  { header, start }: Layout,
  emails: readonly number[],
): (line: readonly string[]) => boolean {
  if (delimiter === null || delimiter === '\t') return () => false
  const width = rows[header ?? -1]?.length ?? Infinity
  const lengths = rows
    .slice(start, start + 100)
    .flatMap(({ length }) => length || [])
    .sort((a, b) => a - b)
  const usual = lengths[Math.floor((lengths.length - 1) / 2)] ?? 0
  // Belenios has a login after some addresses, and it may be as short as the end of one.
  const end = header === null && emails[0] === 0 ? /^(?:com|org|net|edu|gov|uk|au|nz|de|fr)$/ : /^[a-z]{2,4}$/
  // Of "bo@mail.example,org" there remains what looks like an address.
  const isCutAddress = (line: readonly string[]): boolean =>
    line.length > Math.max(usual, header === null ? 0 : width) &&
    emails.some((at) => line[at]?.includes('@') && end.test(line[at + 1] ?? ''))
  return (line) => line.slice(width).some(cleaned) || isCutAddress(line)
}

/**
 * The filled rows below the header, without repeated headings. Sums and captions are still among them.
 *
 * @throws ListError
 */
export function entriesOf(sheet: Sheet, layout: Layout, note: Note): Entry[] {
  const { rows, delimiter, look, isOwn } = sheet
  const { header, start } = layout
  const places = placesOf(sheet, layout)
  const headings = rows[header ?? -1]
  const personal = [...nameRoles, 'weight' as const].flatMap((role) => places[role])
  const isCut = cutsOf(sheet, layout, places.email)
  // Belenios ends a line early if its weight is 1.
  const missing = header === null && places.email[0] === 0 && places.weight[0] === 2 ? ['', '', '1'] : []
  const fullWidth = Math.max(2, headings?.filter(cleaned).length ?? 0)
  const entries: Entry[] = []
  let isAfterGap = false
  for (const [at, whole] of rows.entries()) {
    if (
      at < (header ?? -1) &&
      (whole.filter(cleaned).length >= fullWidth || sheet.known?.has(at) || whole.some(isAddress))
    )
      note('aboveHeadings', at + 1)
    if (at <= (header ?? -1)) continue
    if (whole.every((cell) => cellText(cell, null, isOwn) === '')) {
      isAfterGap = entries.length > 0
      continue
    }
    const row = at + 1
    // A list of nothing but names needs no quotes around "Berg, Anna".
    const line = delimiter === ',' && headings?.length === 1 ? [whole.join(',')] : whole
    const cells = (role: Role): string[] =>
      places[role].map((column) => cellText(line[column] ?? missing[column] ?? '', role, isOwn))
    const account = bareAccount(cells('account').find((cell) => !isNoAccount(cell, sheet)) ?? '')
    const name = nameOf(cells) || account || (cells('email').find((cell) => cell.includes('@')) ?? '')
    const hasAddress = line.some((cell) => cell.includes('@'))
    const isMerged = (column: number): boolean => look?.merged.has(placeOf(at, column)) ?? false
    const isHeader = headings && line.every((cell, column) => cleaned(cell) === cleaned(headings[column]))
    // A member's second line, as for a long postal address, has nothing of its own that tells who it is.
    const isSecondLine = personal.some(isMerged) && personal.every((one) => isMerged(one) || !line[one])
    const isCommentedOut = header === null && /^#(?!\d).*@/.test(line[0] ?? '')
    if (at < start || isCommentedOut || isHeader || isSecondLine) note('skipped', row)
    else if (name === '' && hasAddress) throw new ListError('noName', { row })
    else if (places.weight.some(isMerged)) throw new ListError('mergedWeight', { row })
    else {
      entries.push({ row, line, cells, name, hasAddress, isAfterGap, isCut: isCut(line) })
      isAfterGap = false
    }
    if (entries.length > 2 * limits.members) throw new ListError('tooMany', { most: limits.members })
  }
  return entries
}
