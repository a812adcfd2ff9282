// Secrets that people read off paper or a screen, and type. Pages use this file too.

/** Crockford's Base32, which leaves out the letters that look like digits. */
export const signs = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** The number of signs in the code on a member's card. */
export const cardCodeLength = 12

/** A code with one sign for each of these random bytes. */
export const codeFrom = (bytes: Uint8Array): string => Array.from(bytes, (byte) => signs[byte % 32]).join('')

export const codeText = (code: string): string => code.replace(/.{4}(?!$)/g, '$&-')

/** What somebody has typed, without spaces and dashes, and with the signs that they must have meant. */
export const bareCode = (typed: string): string =>
  typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}.]/gu, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1')

/** Reads a code as people type it. Returns null for what cannot be one. */
export function readCode(typed: string, length = cardCodeLength): string | null {
  const code = bareCode(typed)
  return new RegExp(`^[${signs}]{${length}}$`).test(code) ? code : null
}
