import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject, sign } from 'node:crypto'
import type { Signature } from './hashes.ts'

const kind = 'ed25519'

/** Signs minutes. `key`: the public half, as SPKI in base64url. */
export type Signer = Readonly<{
  key: string
  pem: string
  sign: (text: string) => Signature
  /** For a thread. It is no field, so that printing the settings cannot show it. */
  exportPrivateKey: () => string
}>

const spki = (key: KeyObject): Buffer => key.export({ type: 'spki', format: 'der' })

/** Generates a signing key, in PEM. */
export const makeKey = (): string =>
  generateKeyPairSync(kind).privateKey.export({ type: 'pkcs8', format: 'pem' })

/** Reads a private key in PEM. Throws unless it is Ed25519. */
export function readSigner(pem: string): Signer {
  const own = createPrivateKey(pem)
  if (own.asymmetricKeyType !== kind) throw new Error('no Ed25519 key')
  const shown = createPublicKey(own)
  const key = spki(shown).toString('base64url')
  return {
    key,
    pem: shown.export({ type: 'spki', format: 'pem' }),
    exportPrivateKey: () => pem,
    sign: (text) => ({ key, signature: sign(null, Buffer.from(text), own).toString('base64url') }),
  }
}
