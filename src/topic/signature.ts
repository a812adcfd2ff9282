import { type KeyObject, verify, X509Certificate } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import { pythonJson } from './python-json.ts'

/** Whether a message has a valid signature from an authorized publisher. `object` is the parsed `text`. */
export type Verifier = (topic: string, text: string, object: object) => boolean

type Signer = Readonly<{ key: KeyObject; from: number; to: number }>

const knownSigners = 1000
const maxCertificate = 16 * 1024
const notSigned = ['signature', 'certificate']

/**
 * Verifies fedmsg messages. `signature` is RSA-SHA1 (PKCS #1 v1.5) over Python's serialization of the message
 * without `signature` and `certificate`. The certificate must be currently valid and issued by one of
 * `authorities`.
 *
 * @param authorities certificates in PEM
 * @param now returns Unix milliseconds
 * @throws Error if `authorities` contains no certificate
 */
export function fedmsgVerifier(authorities: string, now: () => number): Verifier {
  const pems = authorities.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g)
  if (!pems) throw new Error('there is no certificate in PEM')
  const issuers = pems.map((pem) => new X509Certificate(pem))
  const signers = new LRUCache<string, Signer | 'nobody'>({ max: knownSigners })
  const signerOf = (certificate: string): Signer | 'nobody' => {
    const known = signers.get(certificate) ?? readSigner(certificate, issuers)
    signers.set(certificate, known)
    return known
  }
  return (topic, text, object) => {
    const { topic: signedTopic, signature, certificate } = object as Record<string, unknown>
    if (typeof signature !== 'string' || typeof certificate !== 'string') return false
    // Otherwise a signed message could be replayed under another topic.
    if (signedTopic !== topic || certificate.length > maxCertificate) return false
    const signer = signerOf(certificate)
    if (signer === 'nobody' || now() < signer.from || now() > signer.to) return false
    const signed = pythonJson(text, notSigned)
    return (
      signed !== null && verify('sha1', Buffer.from(signed), signer.key, Buffer.from(signature, 'base64'))
    )
  }
}

/** `certificate` is PEM in Base64. */
function readSigner(certificate: string, issuers: readonly X509Certificate[]): Signer | 'nobody' {
  try {
    const read = new X509Certificate(Buffer.from(certificate, 'base64'))
    const isSigned = issuers.some((issuer) => read.checkIssued(issuer) && read.verify(issuer.publicKey))
    const key = read.publicKey
    if (!isSigned || key.asymmetricKeyType !== 'rsa') return 'nobody'
    return { key, from: Date.parse(read.validFrom), to: Date.parse(read.validTo) }
  } catch {
    // The certificate is malformed, or has an unsupported key type.
    return 'nobody'
  }
}
