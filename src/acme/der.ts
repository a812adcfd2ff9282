// The two pieces of ASN.1 that ACME needs and node:crypto lacks.
import { createPublicKey, type KeyObject } from 'node:crypto'
import type * as X509 from '@peculiar/x509'

/** The library is large, and does not load without the polyfill. */
async function load(): Promise<typeof X509> {
  await import('reflect-metadata/lite')
  return await import('@peculiar/x509')
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }

/** A certificate request (RFC 2986) for one name and a P-256 key. It has no subject, so the name is critical. */
export async function certificateRequest(name: string, key: KeyObject): Promise<string> {
  const { Pkcs10CertificateRequestGenerator, SubjectAlternativeNameExtension } = await load()
  const pkcs8 = key.export({ type: 'pkcs8', format: 'der' })
  const spki = createPublicKey(key).export({ type: 'spki', format: 'der' })
  const request = await Pkcs10CertificateRequestGenerator.create({
    keys: {
      privateKey: await crypto.subtle.importKey('pkcs8', pkcs8, algorithm, false, ['sign']),
      publicKey: await crypto.subtle.importKey('spki', spki, algorithm, true, ['verify']),
    },
    signingAlgorithm: algorithm,
    extensions: [new SubjectAlternativeNameExtension([{ type: 'dns', value: name }], true)],
  })
  return request.toString('base64url')
}

/** The name by which an authority knows a certificate (RFC 9773, section 4.1); null if it names no issuer's key. */
export async function renewalId(pem: string): Promise<string | null> {
  const { AuthorityKeyIdentifierExtension, X509Certificate } = await load()
  const certificate = new X509Certificate(pem)
  const issuer = certificate.getExtension(AuthorityKeyIdentifierExtension)?.keyId
  if (!issuer) return null
  // An integer whose first bit is set gets a zero byte in front.
  const serial = certificate.serialNumber.replace(/^[89a-f]/, '00$&')
  return [issuer, serial].map((hex) => Buffer.from(hex, 'hex').toString('base64url')).join('.')
}
