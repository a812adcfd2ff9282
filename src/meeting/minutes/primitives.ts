// The cryptography of checking minutes. A page gets primitives-browser.ts in place of this file ("browser" in package.json).

import { createHash, createPublicKey, verify } from 'node:crypto'

/** The SHA-256 of these parts in a row. A text is hashed as UTF-8. */
export function hash(...parts: readonly (string | Uint8Array)[]): Uint8Array {
  const state = createHash('sha256')
  for (const part of parts) state.update(part)
  return state.digest()
}

export const byteLength = (text: string): number => Buffer.byteLength(text)

/** Whether an Ed25519 key, given as SPKI, has signed a text. May throw if it is no key. */
export function isEd25519Signed(text: string | Uint8Array, spki: Uint8Array, signature: Uint8Array): boolean {
  const key = createPublicKey({ key: Buffer.from(spki), type: 'spki', format: 'der' })
  const bytes = typeof text === 'string' ? Buffer.from(text) : text
  return key.asymmetricKeyType === 'ed25519' && verify(null, bytes, key, signature)
}
