// People as somebody types them into a message: "1. Ada Young - ada@example.org".
import { cleaned } from './cells.ts'
import { guessLayout } from './layout.ts'
import { readList } from './list.ts'
import { ListError } from './remark.ts'
import type { Sheet } from './types.ts'

const numberOrBullet = /^(?:\d{1,5}[.):]? |\d{1,5}[.)](?=\p{Lu})|[-–*•] )(?:[-–] )?/u
const separator = String.raw`(?: ?[:–—] ?| ?- | -| )`
const namePart = String.raw`(?<name>[^@\d<>]*?[\p{L}.)])`
const addressPart = String.raw`<?(?<email>[^\s@<>:–—]+@[^\s@<>:–—]*[\p{L}\d])>?`
const forms = [namePart + separator + addressPart, addressPart + separator + namePart, addressPart].map(
  (form) => new RegExp(`^${form}[.,;]?$`, 'u'),
)

/** A line in the form of mail programs. Null if its address has anything but a name beside it. */
function asMailbox(line: string): string | null {
  const text = cleaned(line).replace(numberOrBullet, '')
  if (!text.includes('@')) return text
  const found = text.length < 1000 && forms.map((form) => form.exec(text)?.groups).find(Boolean)
  if (!found) return null
  const { name, email = '' } = found
  return name === undefined ? email : `${name} <${email}>`
}

function lacksNames(sheet: Sheet): boolean {
  try {
    // No day can decide whether there are names.
    readList(sheet, guessLayout(sheet), {}, '2000-01-01')
    return false
  } catch (error) {
    return error instanceof ListError && error.remark.code === 'noNames'
  }
}

/** Reads a pasted text as a message, if it has no names as a `table`. Otherwise it returns that table. */
export function orSheetOfMessage(table: Sheet): Sheet {
  if (table.rows.some((row) => row.length > 1)) return table
  const lines = table.rows.map(([line = '']) => asMailbox(line))
  const isUnchanged = lines.every((line, row) => line === cleaned(table.rows[row]?.[0]))
  if (isUnchanged || lines.includes(null) || !lacksNames(table)) return table
  return { name: '', rows: lines.map((line) => [line ?? '']), delimiter: '\t' }
}
