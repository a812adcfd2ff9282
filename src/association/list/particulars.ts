// A member's date of birth, postal address, day of joining and groups. No list is refused for them: what cannot be read is named and left out.
import { isAtMost } from '../../hub/text.ts'
import { isError } from '../../counting/error-cells.ts'
import { isNothing } from './cells.ts'
import type { ColumnReading } from './columns.ts'
import { orderOfCell } from './date-orders.ts'
import { isZeroDate } from './dates.ts'
import { describeField, mapFields, type Particular, particulars } from './member-fields.ts'
import { readDay } from './read-day.ts'
import { limits, type Note } from './remark.ts'
import {
  addressParts,
  type Listed,
  type ListSource,
  type Entry,
  isParticular,
  type Layout,
  type Particulars,
  plainParticulars,
  type Role,
  type SomeParticulars,
} from './types.ts'
import { groupsIn, groupsText } from './groups.ts'
import { groupLimits } from '../../secretariat/group-data.ts'

/** The particulars that are given, without the absent ones. */
export const particularsIn = (given: SomeParticulars): Partial<Particulars> =>
  Object.fromEntries(particulars.flatMap((one) => (given[one] === undefined ? [] : [[one, given[one]]])))

const postcodeFirst =
  /^(?:(?<street>.+?)[, ]+)?(?<postcode>(?:[A-Z]{1,2}-)?(?:\d{4} ?[A-Z]{2}(?= )|\d{3} \d\d|\d{4,5})) (?<town>\p{L}[^,\d]*(?: \d\d?)?)(?:, (?<country>[^,\d]+))?$/u
const postcodeLast =
  /^(?:(?<street>.*\d.*?), )?(?<town>\p{L}[^,\d]*?(?:, [A-Z]{2})?),? (?<postcode>[A-Z]{1,2}\d[A-Z\d]? \d[A-Z]{2}|[A-Z]\d[A-Z] \d[A-Z]\d|(?<=[A-Z]{2} )\d{5}(?:-\d{4})?)(?:, (?<country>[^,\d]+))?$/u

/** Takes apart a cell such as "Am Hang 4, 01067 Dresden" or "Leeds LS1 4AB". */
function split(cell: string | null | undefined): SomeParticulars | undefined {
  if (!cell || cell.length > 2 * limits.street) return undefined
  const parts = (postcodeFirst.exec(cell) ?? postcodeLast.exec(cell))?.groups
  return parts && { street: null, ...particularsIn(parts) }
}

function addressOf({ cells }: Entry, { columns }: Layout, isOwn: boolean): SomeParticulars {
  const filled = (role: Role): string[] =>
    cells(role).filter((cell) => (isOwn ? cell !== '' : !isNothing(cell) && !isError(cell)))
  const [first, ...more] = filled('street')
  const house = filled('house').join(' ')
  const isHouseFirst = columns.indexOf('house') < columns.indexOf('street')
  const line = (isHouseFirst ? [house, first] : [first, house]).filter(Boolean).join(' ')
  const [postcode, town, country] = (['postcode', 'town', 'country'] as const).map((role) =>
    columns.includes(role) ? (filled(role)[0] ?? null) : undefined,
  )
  const street = columns.includes('street') ? [line, ...more].join(', ') || null : undefined
  const given = { street, postcode, town, country }
  if (postcode !== undefined && town !== undefined) return given
  const place = split(town ?? postcode)
  if (place) return { ...given, ...place, street: street ?? place.street ?? street }
  if (postcode !== undefined || town !== undefined || street === undefined) return given
  // "1200 Main Street" is no postcode and town.
  const whole = split(street)
  // The one column holds the whole address, so the former town does not stay beside a new street.
  return { ...given, postcode: null, town: null, ...(whole?.street ? whole : {}) }
}

function plainText(
  name: Particular,
  { row, cells }: Entry,
  isOwn: boolean,
  note: Note,
): string | null | undefined {
  const [cell] = cells(name)
  if (cell === undefined) return undefined
  if (isOwn ? cell === '' : isNothing(cell) || isError(cell)) return null
  const field = describeField(name)
  if ('limit' in field && Array.from(cell).length <= field.limit) return cell
  note('longText', row)
  return undefined
}

/** Returns the reader of a row's groups. */
function groupsOf(
  columns: readonly ColumnReading[],
  isOwn: boolean,
  note: Note,
): (entry: Entry) => string | null | undefined {
  const grouping = columns.flatMap(({ role, values }) => (role && values?.setsGroups ? values : []))
  if (grouping.length === 0) return () => undefined
  const namesByValue = new Map(
    grouping.flatMap(({ all }) => all.map((value) => [value, groupsIn(value.group)] as const)),
  )
  const areTooMany = new Set([...namesByValue.values()].flat()).size > groupLimits.groups - (isOwn ? 0 : 1)
  return (entry) => {
    const names = grouping
      .flatMap(({ inRow }) => inRow(entry))
      .flatMap((value) => namesByValue.get(value) ?? [])
    if (!areTooMany && !names.some((name) => name.length > groupLimits.name || isError(name)))
      return groupsText(names)
    note('badGroups', entry.row)
    return undefined
  }
}

const dateRemarks = {
  born: { unordered: 'birthOrder', unread: 'badBirth' },
  joined: { unordered: 'joiningOrder', unread: 'badJoining' },
} as const

/** Returns the reader of a row's particulars. Those that the list has no column for are absent. */
export function particularsOf(
  source: ListSource,
  columns: readonly ColumnReading[],
  note: Note,
): (entry: Entry) => Partial<Particulars> & Pick<Listed, 'isJoiningVague'> {
  const { entries, sheet, layout, today } = source
  if (!columns.some(({ role, values }) => isParticular(role) || values?.setsGroups)) return () => ({})
  const groupsAt = groupsOf(columns, sheet.isOwn === true, note)
  const hasAddress = addressParts.some((part) => layout.columns.includes(part))
  const hasFiveDigits =
    entries.filter(({ cells }) => /^\d{5}$/.test(cells('postcode')[0] ?? '')).length >= entries.length / 2

  function dayReader(role: 'born' | 'joined'): (entry: Entry) => ReturnType<typeof readDay> | undefined {
    const dates = columns.find((one) => one.role === role)?.dates ?? null
    const known = new Map<string, ReturnType<typeof readDay>>()
    return ({ row, cells }) => {
      const [cell] = cells(role)
      if (cell === undefined) return undefined
      if (isNothing(cell) || (!sheet.isOwn && isZeroDate(cell))) return { day: null }
      const read = known.get(cell) ?? readDay(cell, role, orderOfCell(cell, dates), source)
      known.set(cell, read)
      if (read.day !== null) return read
      note(dateRemarks[role][read.needsOrder ? 'unordered' : 'unread'], row)
      return undefined
    }
  }
  const bornOf = dayReader('born')
  const joinedOf = dayReader('joined')

  return (entry) => {
    const address = hasAddress ? addressOf(entry, layout, sheet.isOwn === true) : {}
    const isTooLong = addressParts.some((part) => !isAtMost(address[part] ?? '', limits[part]))
    if (isTooLong) note('longAddress', entry.row)
    else if (hasFiveDigits && !address.country && /^\d{4}$/.test(address.postcode ?? ''))
      note('shortPostcode', entry.row)
    const born = bornOf(entry)
    const joined = joinedOf(entry)
    if (joined?.day && joined.day > today) note('joinsLater', entry.row)
    const read = particularsIn({
      ...mapFields(plainParticulars, (name) => plainText(name, entry, sheet.isOwn === true, note)),
      born: born?.day,
      joined: joined?.day,
      groups: groupsAt(entry),
      ...(isTooLong ? {} : address),
    })
    return joined?.isVague ? { ...read, isJoiningVague: true } : read
  }
}
