import { isMisread } from '../../edge/text-file.ts'
import { addressIn, cleaned, isNothing, nameAndAddress } from './cells.ts'
import { hasName } from './layout.ts'
import { limits, ListError, type Remark, shortened, someRows } from './remark.ts'
import { type Entry, standingsOf, type Status } from './standing.ts'
import { type Choices, type Layout, type Listed, type Role, roles, type Sheet } from './types.ts'
import { markOf, readWeight } from './weights.ts'
import { isTotal } from './words.ts'

export type List = Readonly<{ members: Listed[]; remarks: Remark[]; statuses: Status[] }>

/** Collects the rows that a remark is about. */
type Note = (code: Remark['code'], row: number) => void

/**
 * Reads the members of a sheet. Whatever is left out, joined or in doubt is in `remarks`. `today` is YYYY-MM-DD.
 *
 * @throws ListError
 */
export function readList(sheet: Sheet, layout: Layout, choices: Choices, today: string): List {
  const { columns } = layout
  if (!hasName(columns))
    throw new ListError(sheet.rows.some((row) => row.some(cleaned)) ? 'noNames' : 'emptyList')
  const noted = new Map<Remark['code'], number[]>()
  const note: Note = (code, row) => void (noted.get(code)?.push(row) ?? noted.set(code, [row]))
  const entries = entriesOf(sheet, layout, note)
  if (entries.length === 0) throw new ListError('emptyList')
  if (entries.length > limits.members) throw new ListError('tooMany', { most: limits.members })
  const { standingOf, statuses } = standingsOf(entries, choices, today)
  const weightOf = columns.includes('weight') ? weightsOf(entries, choices) : null
  const listed = entries.map((entry): Listed => {
    const { row, cells } = entry
    const written = nameOf(entry)
    const { name, email: beside } = nameAndAddress(written) ?? { name: written }
    const [number = ''] = cells('number')
    if (name.length > limits.name) throw new ListError('nameTooLong', { row, most: limits.name })
    if (number.length > limits.number) throw new ListError('numberTooLong', { row, most: limits.number })
    if (/^\d(?:[.,]\d+)?E\+\d+$/i.test(number)) throw new ListError('numberRounded', { row, value: number })
    if (/[?\ufffd]|\p{Ll}[ŠŸ€†…]/u.test(name) || isMisread(name)) note('damagedLetters', row)
    const typed = cells('email').filter((cell) => !isNothing(cell))
    const email = typed.map(addressIn).find((one) => one !== null) ?? beside
    if (email === undefined && typed.length > 0) note('badAddress', row)
    const standing = standingOf(entry)
    if (!standing.entitled) note('withoutVote', row)
    return {
      row,
      name,
      number: columns.includes('number') ? (isNothing(number) ? null : number) : undefined,
      email: email ?? (columns.includes('email') ? null : undefined),
      weight: weightOf?.(entry, standing.entitled),
      ...standing,
    }
  })
  const members = onePerNumber(listed, note)
  noteNamesakes(members, note)
  const unknown = [...statuses.values()].filter(({ isKnown }) => !isKnown).slice(0, 20)
  const remarks: Remark[] = [
    ...(layout.header === null ? [{ code: 'noHeader', values: {} } as const] : []),
    ...Array.from(noted, ([code, rows]) => ({
      code,
      values: { count: rows.length, rows: someRows(rows.sort((a, b) => a - b)) },
    })),
    ...unknown.map(({ word, count }) => ({ code: 'unknownStatus', values: { word, count } }) as const),
  ]
  return { members, remarks, statuses: [...statuses.values()] }
}

function nameOf({ cells }: Entry): string {
  const parts = [...cells('first'), ...cells('middle'), ...cells('last')].filter(
    (cell) => !/^[-–—]*$/.test(cell),
  )
  return cells('name').filter(Boolean).join(' ') || parts.join(' ') || (cells('organisation')[0] ?? '')
}

/** The rows that are members. */
function entriesOf({ rows, delimiter }: Sheet, { header, start, columns }: Layout, note: Note): Entry[] {
  const places = new Map(roles.map((role) => [role, columns.flatMap((one, at) => (one === role ? at : []))]))
  const headings = rows[header ?? -1]
  const entries: Entry[] = []
  for (const [at, whole] of rows.entries()) {
    if (at <= (header ?? -1) || whole.every((cell) => cleaned(cell) === '')) continue
    const row = at + 1
    // A list of nothing but names needs no quotes around "Berg, Anna".
    const line = delimiter !== null && headings?.length === 1 && delimiter === ',' ? [whole.join(',')] : whole
    const cells = (role: Role): string[] => places.get(role)?.map((column) => cleaned(line[column])) ?? []
    const entry = { row, cells }
    const name = nameOf(entry)
    const hasAddress = (): boolean => line.some((cell) => cell.includes('@'))
    if (at < start || (headings && line.every((cell, column) => cleaned(cell) === cleaned(headings[column]))))
      note('skipped', row)
    else if (name === '' && hasAddress()) throw new ListError('noName', { row })
    else if (name === '' || (!hasAddress() && isAside(line, name))) note('skipped', row)
    else if (
      delimiter !== null &&
      delimiter !== '\t' &&
      headings &&
      line.slice(headings.length).some(cleaned)
    )
      throw new ListError('tooManyCells', { row, delimiter })
    else entries.push(entry)
  }
  return entries
}

/** A sum, a comment or a line such as "Printed 1.12.2026", among the members. */
const isAside = (line: readonly string[], name: string): boolean =>
  isTotal(name) ||
  isTotal(line[0] ?? '') ||
  (line.filter(cleaned).length === 1 && /^#|^[-=_* ]+$|: |\d[./-]\d\d?[./-]\d/.test(name))

/** One decimal mark holds for the whole column, and shares like 412/1000 need one denominator. */
function weightsOf(
  entries: readonly Entry[],
  choices: Choices,
): (entry: Entry, entitled: boolean) => string | undefined {
  const split = ({ cells }: Entry): string[] => (cells('weight')[0] ?? '').split(/ ?\/ ?/)
  const marks = new Set(entries.map((entry) => markOf(split(entry)[0] ?? '')))
  const shown = marks.has(',') === marks.has('.') ? undefined : marks.has(',') ? ',' : '.'
  const [, denominator] = split(
    entries.find(({ cells }) => !isNothing(cells('weight')[0] ?? '')) ?? (entries[0] as Entry),
  )
  return (entry, entitled) => {
    const [cell = ''] = entry.cells('weight')
    const about = { row: entry.row, value: shortened(cell) }
    if (isNothing(cell) && !entitled) return undefined
    const [count = '', ...below] = split(entry)
    const own = markOf(count)
    const mark = own === 'either' ? (choices.decimal ?? shown) : (own ?? '.')
    if (mark === undefined) throw new ListError('whichDecimalMark', about)
    const weight = below.join('/') === (denominator ?? '') ? readWeight(count, mark) : null
    if (weight === null) throw new ListError('badWeight', about)
    return weight
  }
}

/** Some programs export a row for each membership. Those of one number and one name are one member. */
function onePerNumber(listed: readonly Listed[], note: Note): Listed[] {
  const members: Listed[] = []
  const places = new Map<string, number>()
  for (const member of listed) {
    const { number, name, email, weight, row } = member
    const place = number ? places.get(number) : undefined
    const earlier = members[place ?? -1]
    if (place === undefined || !earlier) {
      if (number) places.set(number, members.length)
      members.push(member)
    } else if (earlier.name !== name || earlier.email !== email || weight !== undefined)
      throw new ListError('numberTwice', { first: earlier.row, second: row, number: number ?? '' })
    else {
      note('joined', row)
      if (member.entitled) members[place] = { ...member, row: earlier.row }
    }
  }
  return members
}

function noteNamesakes(members: readonly Listed[], note: Note): void {
  const twice = (keyOf: (member: Listed) => string): Listed[] => {
    const counts = new Map<string, number>()
    for (const key of members.map(keyOf)) counts.set(key, (counts.get(key) ?? 0) + 1)
    return members.filter((member) => counts.get(keyOf(member)) !== 1)
  }
  const doubles = new Set(twice(({ name, email }) => `${name}\n${email ?? ''}`.toLowerCase()))
  for (const member of twice(({ name }) => name.toLowerCase()))
    note(doubles.has(member) ? 'doubles' : 'namesakes', member.row)
}
