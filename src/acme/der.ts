// The two pieces of ASN.1 that ACME needs and node:crypto lacks.
import { createPublicKey, type KeyObject, sign, type X509Certificate } from 'node:crypto'

function element(tag: number, ...parts: Uint8Array[]): Buffer {
  const content = Buffer.concat(parts)
  const { length } = content
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff]
  return Buffer.concat([Buffer.from([tag, ...size]), content])
}

const sequence = (...parts: Uint8Array[]): Buffer => element(0x30, ...parts)
const oid = (hex: string): Buffer => element(0x06, Buffer.from(hex, 'hex'))

const extensionRequest = oid('2a864886f70d01090e')
const subjectAltName = oid('551d11')
const authorityKeyIdentifier = oid('551d23')
const ecdsaWithSha256 = oid('2a8648ce3d040302')

/** A certificate request (RFC 2986) for one name and a P-256 key. It has no subject, so the name is critical. */
export function certificateRequest(name: string, key: KeyObject): Buffer {
  const names = sequence(element(0x82, Buffer.from(name)))
  const extension = sequence(subjectAltName, element(0x01, Buffer.of(0xff)), element(0x04, names))
  const request = sequence(
    element(0x02, Buffer.of(0)),
    sequence(),
    createPublicKey(key).export({ type: 'spki', format: 'der' }),
    element(0xa0, sequence(extensionRequest, element(0x31, sequence(extension)))),
  )
  const signature = element(0x03, Buffer.of(0), sign('sha256', request, key))
  return sequence(request, sequence(ecdsaWithSha256), signature)
}

/** The name by which an authority knows a certificate (RFC 9773, section 4.1); null if it names no issuer's key. */
export function renewalId({ raw, serialNumber }: X509Certificate): string | null {
  const at = raw.indexOf(authorityKeyIdentifier)
  // The heads of an octet string, of a sequence and of its first field follow, with two bytes each.
  const field = at + authorityKeyIdentifier.length + 4
  if (at < 0 || raw[field] !== 0x80) return null
  const issuer = raw.subarray(field + 2, field + 2 + (raw[field + 1] ?? 0))
  const digits = BigInt(`0x${serialNumber}`).toString(16)
  // An integer whose first bit is set gets a zero byte in front.
  const padding = digits.length % 2 === 1 ? '0' : /^[89a-f]/.test(digits) ? '00' : ''
  return `${issuer.toString('base64url')}.${Buffer.from(padding + digits, 'hex').toString('base64url')}`
}
