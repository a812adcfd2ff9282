// A member's date of birth, postal address, day of joining and groups. No list is refused for them: what cannot be read is named and left out.
import { isError, isNothing } from './cells.ts'
import { isZeroDate, orderOf, readDate, readMonth } from './dates.ts'
import { limits, type Note } from './remark.ts'
import {
  addressParts,
  type Choices,
  type Entry,
  type Layout,
  type Particulars,
  particulars,
  type Role,
  type Sheet,
  type SomeParticulars,
} from './types.ts'
import { groupsOf } from './groups.ts'

export const isParticular = (role: Role | null): boolean =>
  role === 'house' || particulars.some((one) => one === role)

export const earliestBirth = '1900-01-01'

/** The particulars that are given, without the absent ones. */
export const particularsIn = (given: SomeParticulars): Partial<Particulars> =>
  Object.fromEntries(particulars.flatMap((one) => (given[one] === undefined ? [] : [[one, given[one]]])))

/** A Swedish personal number begins with the day of birth. The rest is not read. */
function dayInNumber(cell: string): string {
  const [, year = '', month, date] = /^((?:19|20)?\d\d)(\d\d)(\d\d)[- ]?\d{4}$/.exec(cell) ?? []
  return year === '' ? cell : `${date}.${month}.${year}`
}

/** Nobody is born in the future, so a year of two digits is the last such one. */
function inThePast(day: string | null, cell: string, today: string): string | null {
  if (day === null) return null
  const isShort = !/\d{4}/.test(cell)
  const past = isShort && day > today ? `${Number.parseInt(day) - 100}${day.slice(4)}` : day
  return past >= earliestBirth && past <= today ? past : null
}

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
  const [[first, ...more], [house]] = [filled('street'), filled('house')]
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

/** Returns the reader of a row's particulars. Those that the list has no column for are absent. */
export function particularsOf(
  entries: readonly Entry[],
  choices: Choices,
  { today, note, sheet, layout }: Readonly<{ today: string; note: Note; sheet: Sheet; layout: Layout }>,
): (entry: Entry) => Partial<Particulars> {
  if (!layout.columns.some(isParticular)) return () => ({})
  const order =
    choices.dates ?? orderOf(entries, 'born') ?? orderOf(entries, 'end') ?? orderOf(entries, 'joined')
  const groupsAt = groupsOf(entries, sheet, layout, note)
  const hasFiveDigits =
    entries.filter(({ cells }) => /^\d{5}$/.test(cells('postcode')[0] ?? '')).length >= entries.length / 2

  function bornOf({ row, cells }: Entry): string | null | undefined {
    const [cell] = cells('born')
    if (cell === undefined) return undefined
    if (isNothing(cell) || (!sheet.isOwn && isZeroDate(cell))) return null
    const text = dayInNumber(cell)
    const { dmy, mdy } = readDate(text, sheet.look?.is1904)
    const isOpen = !order && dmy !== mdy
    // A year alone is no day of birth.
    const day = isOpen || /^\d{4}$/.test(text) ? null : inThePast(order === 'mdy' ? mdy : dmy, text, today)
    if (day === null) note(isOpen ? 'birthOrder' : 'badBirth', row)
    return day ?? undefined
  }

  /** A year or a month stands for its last day. A membership can begin up to the end of next year. */
  function joinedOf({ row, cells }: Entry): string | null | undefined {
    const [cell] = cells('joined')
    if (cell === undefined) return undefined
    if (isNothing(cell) || isZeroDate(cell)) return null
    const { dmy, mdy } = readDate(cell, sheet.look?.is1904)
    const isOpen = !order && dmy !== mdy
    const read = isOpen ? null : ((order === 'mdy' ? mdy : dmy) ?? readMonth(cell))
    const day = inThePast(read, cell, `${Number.parseInt(today) + 1}-12-31`)
    if (day === null) note(isOpen ? 'joiningOrder' : 'badJoining', row)
    return day ?? undefined
  }

  return (entry) => {
    const address = addressOf(entry, layout, sheet.isOwn === true)
    const isTooLong = addressParts.some((part) => Array.from(address[part] ?? '').length > limits[part])
    if (isTooLong) note('longAddress', entry.row)
    else if (hasFiveDigits && !address.country && /^\d{4}$/.test(address.postcode ?? ''))
      note('shortPostcode', entry.row)
    return particularsIn({
      born: bornOf(entry),
      joined: joinedOf(entry),
      groups: groupsAt(entry),
      ...(isTooLong ? {} : address),
    })
  }
}
