import { hexOf } from '../parts/ballot/check.ts'
import { fromBase64url, toBase64url } from '../parts/ballot/texts.ts'
import { hash, isEd25519Signed } from './primitives.ts'

/** A public key and its signature of a text, both in base64url. */
export type Signature = Readonly<{ key: string; signature: string }>

export function isSignedBy(text: string, { key, signature }: Signature): boolean {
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

const wordsInChunk = 16_384

/** Canonical JSON in chunks. Joined level by level, the minutes of 10,000 would be in memory several times over. */
function canonicalChunks(whole: unknown): string[] {
  const chunks: string[] = []
  const words: string[] = []
  const write = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) words.push(JSON.stringify(value))
    else if (Array.isArray(value)) {
      words.push('[')
      for (let n = 0; n < value.length; n++) {
        if (n > 0) words.push(',')
        write(value[n])
      }
      words.push(']')
    } else {
      const members = value as Record<string, unknown>
      words.push('{')
      let comma = ''
      for (const name of Object.keys(members).sort()) {
        if (members[name] === undefined) continue
        words.push(comma, JSON.stringify(name), ':')
        write(members[name])
        comma = ','
      }
      words.push('}')
    }
    if (words.length >= wordsInChunk) chunks.push(words.splice(0).join(''))
  }
  write(whole)
  return [...chunks, words.join('')]
}

/** Returns canonical JSON (RFC 8785), with sorted keys. */
export const canonical = (value: unknown): string => canonicalChunks(value).join('')

/** The same as `sha256(canonical(value))`. */
export const hashOfJson = (value: unknown): string => hexOf(hash(...canonicalChunks(value)))
