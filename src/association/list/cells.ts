import { isNotAvailable } from '../../counting/error-cells.ts'
import { limits } from './remark.ts'

/** Removes a terminal's colours and other control sequences (ECMA-48), which a program's output brings along. */
export const withoutColours = (text: string): string =>
  // oxlint-disable-next-line no-control-regex -- a control character begins them
  text.replace(/(?:\u001b\[|\u009b)[0-?]*[ -/]*[@-~]|\u001b\(B/g, '')

/** Most cells need no cleaning. */
const isPlain = /^(?:[\w@.À-ÿ-]+(?: [\w@.À-ÿ-]+)*)?$/

/** A cell as one line of text, without what cannot be seen, and without the guards that exports put against formulas. */
export const cleaned = (cell = ''): string =>
  cell.length < 100 && isPlain.test(cell)
    ? cell
    : withoutColours(cell)
        .replace(/[\u00ad\u200b\u2060\ufeff\u202a-\u202e\u2066-\u2069]/g, '')
        .replace(/[\s\p{Cc}]+/gu, ' ')
        .trim()
        .replace(/^="([^"]*)"$|^'(?=[-=+@\d])/, '$1')
        .toWellFormed()
        .normalize('NFC')

/** What people and programs write for "nothing". */
export const isNothing = (cell: string): boolean =>
  /^(?:|[-–—]+|n\/?a|null|none|\\N|0000-00-00.*|00\.00\.0000)$/i.test(cell) || isNotAvailable(cell)

const address = /^[\p{L}\p{N}!#$%&'*+/=?^_`{|}~.-]+@[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+$/u

export const isAddress = (text: string): boolean => text.length <= limits.email && address.test(text)

export const isPhone = (cell: string): boolean =>
  /^(?:\+|\(?0{1,2}[1-9])[\d ()/.-]{7,}$|^\(?\d{3}\)?[ .-]\d{3}[ .-]\d{4}$/.test(cell)

export const isNumberLike = (cell: string): boolean => /^\p{L}{0,3}-?\d{1,8}$/u.test(cell)

const isSound = (text: string): boolean => isAddress(text) && !/^\.|\.[.@]/.test(text)

/** What stands between two addresses. */
const between = /^(?:[\s;,/|&+]|:::|\b(?:and|or|und|oder|et|ou|och|eller|y|o)\s)+/i

/**
 * The first e-mail address in a cell. Whatever else the cell holds has to be a name before brackets, a comment, or
 * another address: "anna,berg@example.org" is a slip, and berg@example.org is somebody else.
 */
export function addressIn(cell: string): string | null {
  if (isSound(cell)) return cell
  if (!cell.includes('@') || cell.length > 2000) return null
  const text = cell.replace(/mailto:/gi, '').replace(/^[\s;,]+/, '')
  const [, first = '', rest = ''] =
    /^(?:[^@<>]*|\S+ ?)<\s?([^<>]+?)\s?>(.*)$/.exec(text) ??
    /^(?:[^@()]* )?\(([^()]*@[^()]*)\)(.*)$/.exec(text) ??
    /^(?:\([^()]*\) )?([^@]*@[^\s;,/|(]*)(.*)$/.exec(text) ??
    []
  const after = rest.replace(/^ ?\([^()]*\)/, '').replace(between, '')
  return isSound(first) && /^$|^[^\s;,@]+@|^[^@;]*<[^<>]*@/.test(after) ? first : null
}

/** Decodes a word of RFC 2047. A broken one stays, and is reported as damaged letters. */
function decodedWord(word: string, charset: string, form: string, text: string): string {
  const byteOf = (_: string, hex = '20'): string => String.fromCharCode(Number(`0x${hex}`))
  try {
    const bytes = /b/i.test(form) ? atob(text) : text.replace(/_|=([\da-f]{2})/gi, byteOf)
    return new TextDecoder(charset).decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)))
  } catch {
    return word
  }
}

/** Takes "Åsa Berg <asa@example.org>" or "asa@example.org (Åsa Berg)" apart. Without a name, the address is one. */
export function nameAndAddress(cell: string): { name: string; email: string } | null {
  const { name = '', email = '' } =
    (
      /^(?<name>.*)< ?(?:mailto:)?(?<email>[^<> ]*) ?(?:>[,;]?)?$/.exec(cell) ??
      /^(?<name>[^@(]+)\((?<email>[^ ()]+)\)$/.exec(cell) ??
      /^(?<email>[^ (]+) ?\((?<name>.*)\)$/.exec(cell)
    )?.groups ?? {}
  if (!isSound(email)) return null
  const bare = cleaned(name.replace(/=\?([\w-]+)\?([bq])\?([^?]*)\?=(?: (?==\?))?/gi, decodedWord))
    .replace(/^"(.*)"$/, '$1')
    .replace(/^'(.*)'$/, '$1')
    .replace(/\\(["\\()])/g, '$1')
  return { name: bare.trim() || email, email }
}
