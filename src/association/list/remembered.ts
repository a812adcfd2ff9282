// Keeps an organiser's choices by heading, and applies them to the next list.
import { cleaned, isAddress } from './cells.ts'
import { type ColumnReading, isUniform } from './columns.ts'
import { guessLayout, hasName } from './layout.ts'
import { limits } from './remark.ts'
import {
  captionColumn,
  type ColumnChoice,
  kindOf,
  type Layout,
  type ListSetup,
  type RememberedColumn,
  type Role,
  type Sheet,
} from './types.ts'
import { roleOf } from './words.ts'

const captionKey = '#captions'
const headerRows = 50

/** Case and spaces do not matter. A heading that is repeated or empty gets a number. */
function headingKeys(row: readonly string[] = []): string[] {
  const counts = new Map<string, number>()
  return row.slice(0, limits.columns).map((cell) => {
    const key = cleaned(cell).toLowerCase().replace(/[ _]/g, '').slice(0, 200).toWellFormed()
    const count = (counts.get(key) ?? 0) + 1
    counts.set(key, count)
    return count === 1 && key !== '' ? key : `${key}#${count}`
  })
}

/** The row with the most remembered headings, if they are three or half of it, and it beats the guess. */
function findHeader(sheet: Sheet, known: ReadonlyMap<string, RememberedColumn>): number | undefined {
  const scores = sheet.rows.slice(0, headerRows).map((row, index) => {
    if (sheet.known?.has(index) || row.some((cell) => isAddress(cleaned(cell)))) return 0
    const keys = headingKeys(row).filter((_, at) => cleaned(row[at]) !== '')
    const found = keys.filter((key) => known.has(key)).length
    return found > 2 || found * 2 >= keys.length ? found : 0
  })
  const best = Math.max(0, ...scores)
  const isEnough = best > 1 || (best === 1 && guessLayout(sheet).header === null)
  return isEnough ? scores.indexOf(best) : undefined
}

function recallRoles(
  guessed: Layout['columns'],
  kept: readonly (RememberedColumn | undefined)[],
  headings: readonly string[],
): (Role | null)[] {
  const keptRoles = kept.map((one) => one?.role ?? null)
  // "Name" is the whole name in one list and the surname in another, so a new part of the name makes all parts a guess again.
  const hasNewName = guessed.some(
    (role, at) => hasName([role]) && role !== 'organisation' && !kept[at] && roleOf(headings[at] ?? ''),
  )
  return guessed.map((role, at) => {
    const before = kept[at]
    if (hasName([role]) && !hasName(keptRoles) && roleOf(headings[at] ?? '')) return role
    if (hasNewName && hasName([before ? before.role : role])) return role
    if (before) return before.role
    const isTaken = hasName([role])
      ? hasName(keptRoles)
      : keptRoles.includes(role) && !kindOf(role).isRepeatable
    return isTaken ? null : role
  })
}

/** Guesses how a sheet is read, and lets what is remembered override the guess. `header` is a row that a person has chosen. */
export function recallSetup(
  sheet: Sheet,
  remembered: readonly RememberedColumn[],
  header?: number | null,
): ListSetup {
  const known = new Map(sheet.isOwn || sheet.accountList ? [] : remembered.map((one) => [one.heading, one]))
  const guessed = guessLayout(sheet, header === undefined ? findHeader(sheet, known) : header)
  const headings = sheet.rows[guessed.header ?? -1] ?? []
  const kept = headingKeys(headings).map((key) => known.get(key))
  if (!kept.some(Boolean)) return { layout: guessed, choices: {} }
  const roles = recallRoles(guessed.columns, kept, headings)
  const columns: Record<number, ColumnChoice> = { [captionColumn]: { remembered: known.get(captionKey) } }
  for (const [at, one] of kept.entries())
    columns[at] = one && one.role === roles[at] ? { remembered: one } : { origin: 'new' }
  const decimal = kept.find((one) => one?.role === 'weight')?.decimal
  return { layout: { ...guessed, columns: roles }, choices: { columns, ...(decimal && { decimal }) } }
}

/** What an import keeps for the next. Values that this list lacks stay remembered. No cell of an unused column is in it. */
export function choicesToRemember(
  sheet: Sheet,
  { layout, choices }: ListSetup,
  columns: readonly ColumnReading[],
): RememberedColumn[] {
  if (sheet.isOwn || layout.header === null) return []
  const keys = headingKeys(sheet.rows[layout.header])
  return columns.flatMap((column) => {
    const { at, role, choice, values, dates } = column
    const heading = at === captionColumn ? captionKey : keys[at]
    // Nobody has judged a column that was not asked about for having one value.
    if (heading === undefined || (isUniform(column) && choice.origin !== 'chosen')) return []
    const present = (values?.all ?? [])
      .slice(0, limits.values)
      .filter(({ key, group }) => Math.max(key.length, group?.length ?? 0) <= limits.value)
      .map(({ key, meaning, group }) => ({ key, meaning, group }))
    const absent =
      choice.remembered?.values.filter(({ key }) => !present.some((one) => one.key === key)) ?? []
    return {
      heading,
      role,
      dates: dates?.order ?? undefined,
      decimal: role === 'weight' ? choices.decimal : undefined,
      values: role === null ? [] : [...present, ...absent].slice(0, limits.values),
      seen: [],
    }
  })
}
