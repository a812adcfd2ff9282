// People as mail programs and mailing lists write them. Their commas and quotation marks are not those of CSV.
import { ListError } from './remark.ts'
import type { Entry, Layout, Rows } from './types.ts'

const field = /^(?:to|b?cc|an|kopie|[àa]|cci|para|cco|till|kopia)[ \u00a0]?:/gim
const otherField = /^(?:from|von|de|från|sender|reply-to|subject|betreff|objet|asunto|ämne)\s?: /im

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
  // The name of a group stands before its first member.
  return people.map((one) => one.replace(/^, ?|^[^"<@:]+: (?=.*@)/, '')).filter(Boolean)
}

/** Takes off what mail programs and Mailman put around addresses. */
const plainly = (text: string): string =>
  text
    .replace(/(?<=@[\w.-]{1,250}'?) ?<mailto:[^<>]*>/gi, '')
    .replace(/^(?:> )+|^mailto:|^(?:Members of the \S+@|(?:\d+ )?(?:Non-)?digest).*:$/gim, '')
    .replace(/\[mailto:([^\s[\]]+)\]/gi, '<$1>')
    .replace(/(?<![^\s,;<])(['"])([^\s"@,;<>]+@[^\s'",;<>]+)\1(?! *<)/g, '$2')
    // Mailman's page of subscribers writes "at", and brackets those who get no mail.
    .replace(/^[ \t*•]*\(?([\w.+'-]+)(?: at |@)([\w-]+(?:\.[\w-]+)+)\)?(?= \(|[ \t]*$)/gm, '$1@$2')

/** A row of one cell for each person; null if the text is a table. */
export function mailboxesOf(text: string): Rows | null {
  if (/^\s*[\p{L}-]+ ?: .*@/u.test(text) && otherField.test(text)) throw new ListError('wholeMail')
  const lines = plainly(text)
    .split('\n')
    .map((line) => line.trim())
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
  const isPerson = (one: string): boolean => isMailbox(one) || isToLine || (isSure && isCaption(one))
  const isList = people.some(isMailbox) && people.every(isPerson)
  // Where commas part people, "Anna Berg, Ben Cole <address>" may be two.
  const row = people.findIndex((one) => /^[^", ]+ [^",]+, [^, ]+ [^<]/.test(one)) + 1
  if (isList && row > 0 && text.includes('>,')) throw new ListError('severalPeople', { row })
  return isList ? people.map((one) => [one]) : null
}

/** Whether a table has a To line in a name's cell or across a row, where all but one person would be lost. */
export function hasSeveralPeople({ name, line }: Entry, { header, columns }: Layout): boolean {
  if (!name.includes('@')) return header === null && line.filter((cell) => /\S <\S+@/.test(cell)).length > 1
  const text = (header === null ? line.join(' ') : name).slice(0, 2000).toLowerCase()
  const words = text.replace(/"[^"]*"|mailto:/g, '').split(/[\s<>(),;'"]+/)
  // The login between a bare address and a weight may be an address too.
  const hasLogin = columns.includes('weight') && !/[\s,;<]/.test(name)
  return new Set(words.filter((word) => /.@.+\./.test(word))).size > (hasLogin ? 2 : 1)
}
