import { hexOf } from '../parts/ballot/check.ts'
import { fromBase64url, toBase64url } from '../parts/ballot/texts.ts'
import { canonicalChunks } from './canonical.ts'
import { hash, isEd25519Signed } from './primitives.ts'

export { canonical } from './canonical.ts'

/** A public key and its signature of a text, both in base64url. */
export type Signature = Readonly<{ key: string; signature: string }>

export function isSignedBy(text: string | Uint8Array, { key, signature }: Signature): boolean {
  try {
    const [spki, bytes] = [fromBase64url(key), fromBase64url(signature)]
    return toBase64url(bytes) === signature && isEd25519Signed(text, spki, bytes)
  } catch {
    return false
  }
}

/** Returns the hash in hex. */
export const sha256 = (data: string | Uint8Array): string => hexOf(hash(data))

/** A public key's hash, which people use to compare keys. What is not Base64 has the hash of its text. */
export function hashOfKey(key: string): string {
  try {
    return sha256(fromBase64url(key))
  } catch {
    return sha256(key)
  }
}

/** The same as `sha256(canonical(value))`. */
export const hashOfJson = (value: unknown): string => hexOf(hash(...canonicalChunks(value)))
