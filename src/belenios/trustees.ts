import * as v from 'valibot'
import { parsed } from './archive.ts'
import { demand, paired } from './fault.ts'
import { type Element, type Group, product } from './group.ts'
import { provesKnowledge } from './proofs.ts'
import { Count, type Proof, shapesOf, written } from './shapes.ts'

/**
 * A part of the election's key, of whose holders `threshold` must help to decrypt. `keys` are theirs. A single trustee is a part with one
 * holder.
 */
export type KeyPart = Readonly<{ key: Element; threshold: number; keys: readonly Element[] }>

type Signed = Readonly<{ message: string; signature: Proof }>
type PublicKey = Readonly<{ pok: Proof; public_key: Element; signature?: Proof | undefined }>
type Threshold = Readonly<{
  threshold: number
  certs: readonly Signed[]
  coefexps: readonly Signed[]
  signatures?: readonly Proof[] | undefined
  verification_keys: readonly PublicKey[]
}>

/** Checking a threshold takes time by the square of its trustees. */
export const maxTrustees = 100

const few = <Entry extends v.GenericSchema>(entry: Entry) =>
  v.pipe(v.array(entry), v.nonEmpty(), v.maxLength(maxTrustees))

/** Reads the trustees, and checks their proofs and signatures. */
export function readTrustees(group: Group, text: string): KeyPart[] {
  const { element, proof } = shapesOf(group)
  const publicKey = v.object({ pok: proof, public_key: element, signature: v.optional(proof) })
  const signed = v.object({ message: v.string(), signature: proof })
  const threshold = v.object({
    threshold: Count,
    certs: few(signed),
    coefexps: few(signed),
    signatures: v.optional(few(proof)),
    verification_keys: few(publicKey),
  })
  const kinds = parsed(
    few(v.strictTuple([v.picklist(['Single', 'Pedersen']), v.unknown()])),
    text,
    'the list of trustees',
  )
  return kinds.map(([kind, json]) => {
    if (kind === 'Pedersen')
      return sharedPart(group, parsed(threshold, JSON.stringify(json), 'a threshold of trustees'))
    const key = provenKey(group, parsed(publicKey, JSON.stringify(json), 'a trustee'))
    return { key, threshold: 1, keys: [key] }
  })
}

function provenKey(group: Group, { pok, public_key: key }: PublicKey): Element {
  demand(
    provesKnowledge(group, `pok|${group.name}|${key.toString()}`, key, pok),
    'a trustee does not prove that they know their key',
  )
  return key
}

/** Older releases of Belenios write no context, and sign neither the list of certificates nor the keys. What is there is checked. */
function sharedPart(
  group: Group,
  { threshold, certs, coefexps, signatures, verification_keys }: Threshold,
): KeyPart {
  const { element } = shapesOf(group)
  const context = v.object({ group: v.string(), size: Count, threshold: Count, index: Count })
  const certificate = v.object({ context: v.optional(context), verification: element, encryption: element })
  demand(
    threshold >= 1 && threshold <= certs.length,
    `${threshold} of ${certs.length} trustees are to decrypt`,
  )
  if (signatures) paired(certs, signatures, 'signatures of the certificates')
  const published = paired(certs, verification_keys, 'keys of trustees').map(([, key]) => key)
  const polynomials = paired(certs, coefexps, 'polynomials').map(([cert, signed], at) => {
    const keys = parsed(certificate, cert.message, "a trustee's certificate")
    const demandSigned = (message: string, signature: Proof | undefined, what: string): void =>
      demand(
        !signature || provesKnowledge(group, `sigmsg|${message}`, keys.verification, signature),
        `trustee ${at + 1} of a threshold has not signed ${what}`,
      )
    const expected = { group: group.name, size: certs.length, threshold, index: at + 1 }
    demand(
      written(keys.context ?? expected) === written(expected),
      "a trustee's certificate was made for another place",
    )
    demandSigned(cert.message, cert.signature, 'their certificate')
    demandSigned(signed.message, signed.signature, 'their polynomial')
    const powers = parsed(v.object({ coefexps: few(element) }), signed.message, 'a polynomial').coefexps
    demand(powers.length === threshold, 'a polynomial does not fit the threshold')
    demandSigned(`certs_sig|${written({ certs, coefexps: powers })}`, signatures?.[at], 'the certificates')
    demandSigned(published[at]?.public_key.toString() ?? '', published[at]?.signature, 'their key')
    return powers
  })
  const joint = Array.from({ length: threshold }, (_, degree) =>
    product(
      group,
      polynomials.map((powers) => powers[degree] as Element),
    ),
  )
  const valueAt = (index: number): Element =>
    joint.reduceRight((value, coefficient) => value.power(BigInt(index)).times(coefficient), group.one)
  const keys = published.map((one) => provenKey(group, one))
  demand(
    keys.every((key, at) => key.equals(valueAt(at + 1))),
    "a trustee's key does not follow from the polynomials",
  )
  return { key: valueAt(0), threshold, keys }
}
