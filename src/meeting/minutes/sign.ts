import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  verify,
} from 'node:crypto'

const kind = 'ed25519'

/** Signs minutes. `key`: the public half, as SPKI in base64url. */
export type Signer = Readonly<{ key: string; pem: string; sign: (text: string) => Signature }>

/** A public key and its signature of a text, both in base64url. */
export type Signature = Readonly<{ key: string; signature: string }>

const spki = (key: KeyObject): Buffer => key.export({ type: 'spki', format: 'der' })

/** Generates a signing key, in PEM. */
export const makeKey = (): string =>
  generateKeyPairSync(kind).privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()

/** Reads a private key in PEM. Throws unless it is Ed25519. */
export function readSigner(pem: string): Signer {
  const own = createPrivateKey(pem)
  if (own.asymmetricKeyType !== kind) throw new Error('no Ed25519 key')
  const shown = createPublicKey(own)
  const key = spki(shown).toString('base64url')
  return {
    key,
    pem: shown.export({ type: 'spki', format: 'pem' }).toString(),
    sign: (text) => ({ key, signature: sign(null, Buffer.from(text), own).toString('base64url') }),
  }
}

export function isSignedBy(text: string, { key, signature }: Signature): boolean {
  try {
    const shown = createPublicKey({ key: Buffer.from(key, 'base64url'), type: 'spki', format: 'der' })
    return (
      shown.asymmetricKeyType === kind &&
      verify(null, Buffer.from(text), shown, Buffer.from(signature, 'base64url'))
    )
  } catch {
    return false
  }
}

/** Returns the hash in hex. */
export const sha256 = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex')

/** A public key's hash, which people use to compare keys. */
export const hashOfKey = (key: string): string => sha256(Buffer.from(key, 'base64url'))

/** Returns canonical JSON (RFC 8785), with sorted keys. */
export function canonical(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`
  const members = Object.entries(value)
    .filter(([, member]) => member !== undefined)
    .sort(([one], [other]) => (one < other ? -1 : 1))
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${canonical(member)}`).join()}}`
}
