// People as mail programs and mailing lists write them. Their commas and quotation marks are not those of CSV.
import type { Entry, Layout, Rows } from './types.ts'

const field = /^(?:to|b?cc|an|kopie|[àa]|cci|para|cco|till|kopia)[ \u00a0]?:/gim

/** "Name <address>", "address (Name)" or an address. A damaged address passes, to be named later. */
const mailbox =
  /^(?:(?:"(?:[^"\\]|\\.)*" *|(?!")(?:[^<>@,;|\t\d]+, )?[^<>,;|\t]*)<[^<>]+>|[^\s@,;|"]+@[^\s@,;|"(]+(?: *\([^@]*\))?)$/

const isMailbox = (text: string): boolean => text.length < 1000 && text.includes('@') && mailbox.test(text)

/** The people of a To line, which may be folded. A comma before any address is that of "Berg, Anna". */
function peopleIn(text: string): string[] {
  const people: string[] = []
  let [person, hasAddress] = ['', false]
  for (const [token] of `${text};`.matchAll(/"(?:[^"\\]|\\.){0,300}"|<[^<>]*>|\([^()]*\)|[^"<(,;\n]+|./gs)) {
    if (token === ';' || (hasAddress && (token === ',' || token === '\n'))) {
      people.push(person.replace(/\s+/g, ' ').trim())
      ;[person, hasAddress] = ['', false]
    } else {
      person += token
      hasAddress ||= token.includes('@') && !token.startsWith('"')
    }
  }
  return people.filter(Boolean)
}

/** A row of one cell for each person; null if the text is a table. */
export function mailboxesOf(text: string): Rows | null {
  const lines = text.split('\n').map((line) => line.trim())
  const filled = lines.filter(Boolean)
  const isToLine = filled[0]?.search(field) === 0
  const isCaption = (line: string): boolean => /^#(?![,;|\t])|^[^@,;|\t"]*$/.test(line)
  if (!isToLine && filled.some(isMailbox) && filled.every((line) => isMailbox(line) || isCaption(line)))
    return lines.map((line) => [line])
  // Lines of "address,login" are a table, even if the logins are addresses.
  const runsOn =
    filled[0]?.includes('@') &&
    (filled.length === 1 || /[>)][,;]|[,;] |[,;][^,;@]+@[^,;]+[,;]$/.test(filled[0]))
  if (!isToLine && !runsOn) return null
  const people = peopleIn(lines.join('\n').replace(field, ';'))
  // Outlook writes some people by their name alone.
  const isSure = isToLine || (filled.length === 1 && people.filter((one) => one.endsWith('>')).length > 1)
  const isList = people.some(isMailbox) && people.every((one) => isMailbox(one) || (isSure && isCaption(one)))
  return isList ? people.map((one) => [one]) : null
}

/** Whether a table has a To line in a name's cell or across a row, where all but one person would be lost. */
export function hasSeveralPeople({ name, line }: Entry, { header }: Layout): boolean {
  if (!name.includes('@')) return false
  const text = (header === null ? line.join(' ') : name).slice(0, 2000).toLowerCase()
  const words = text.replace(/"[^"]*"|mailto:/g, '').split(/[\s<>(),;'"]+/)
  // The login beside a bare address may be an address too.
  return new Set(words.filter((word) => /.@.+\./.test(word))).size > (/[\s,;<]/.test(name) ? 1 : 2)
}
