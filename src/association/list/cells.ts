import { limits } from './remark.ts'

/** Removes a terminal's colours and other control sequences (ECMA-48), which a program's output brings along. */
export const withoutColours = (text: string): string =>
  // oxlint-disable-next-line no-control-regex -- a control character begins them
  text.replace(/(?:\u001b\[|\u009b)[0-?]*[ -/]*[@-~]|\u001b\(B/g, '')

/** A cell as one line of text, without what cannot be seen, and without the guards that exports put against formulas. */
export const cleaned = (cell: string | undefined): string =>
  cell === undefined || cell === ''
    ? ''
    : withoutColours(cell)
        .replace(/[\u00ad\u200b\u2060\ufeff\u202a-\u202e\u2066-\u2069]/g, '')
        .replace(/[\s\p{Cc}]+/gu, ' ')
        .trim()
        .replace(/^="([^"]*)"$|^'(?=[-=+@\d])/, '$1')
        .toWellFormed()
        .normalize('NFC')

/** What people and programs write for "nothing". */
export const isNothing = (cell: string): boolean =>
  /^(?:|[-–—]+|n\/?a|#n\/a|null|none|\\N|0000-00-00.*|00\.00\.0000)$/i.test(cell)

const address = /^[\p{L}\p{N}!#$%&'*+/=?^_`{|}~.-]+@[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+$/u

export const isAddress = (text: string): boolean => text.length <= limits.email && address.test(text)

/** The first e-mail address in a cell. */
export function addressIn(cell: string): string | null {
  if (isAddress(cell)) return cell
  if (!cell.includes('@')) return null
  // "anna berg@example.org" is a slip, not the address berg@example.org.
  const parts = cell.replace(/mailto:/gi, '').split(/:::|[;,<>()]| [/|] |(?<=@\S{1,253}) /)
  return parts.map((part) => part.trim()).find(isAddress) ?? null
}

/** Takes "Åsa Lindström <asa@example.org>" apart, as mail programs copy it. */
export function nameAndAddress(cell: string): { name: string; email: string } | null {
  const at = cell.lastIndexOf('<')
  const email = at > 0 ? cell.slice(at + 1).replace(/>[,;]?$/, '') : ''
  return isAddress(email)
    ? {
        name: cell
          .slice(0, at)
          .trim()
          .replace(/^"(.*)"$/, '$1'),
        email,
      }
    : null
}
