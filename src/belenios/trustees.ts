import * as v from 'valibot'
import { parsed } from './archive.ts'
import { demand, paired } from './fault.ts'
import { type Element, type Group, product } from './group.ts'
import { provesKnowledge } from './proofs.ts'
import { Count, type Proof, shapesOf } from './shapes.ts'
import { written } from './written.ts'

/**
 * A part of the election's key, of whose holders `threshold` must help to decrypt. `keys` are theirs. A single trustee is a part with one
 * holder. `signers` are the keys with which the holders of a threshold have signed.
 */
export type KeyPart = Readonly<{
  key: Element
  threshold: number
  keys: readonly Element[]
  signers: readonly Element[]
}>

/** A trustee's place in a threshold, in the order of a certificate's `context`. `index` begins at 1. */
export type Place = Readonly<{ group: string; size: number; threshold: number; index: number }>

export type Certified = Readonly<{ context?: Place | undefined; verification: Element; encryption: Element }>

export type Signed = Readonly<{ message: string; signature: Proof }>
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
    return { key, threshold: 1, keys: [key], signers: [] }
  })
}

export function provenKey(group: Group, { pok, public_key: key }: PublicKey): Element {
  demand(
    provesKnowledge(group, `pok|${group.name}|${key.toString()}`, key, pok),
    'a trustee does not prove that they know their key',
  )
  return key
}

/** A signature may be missing only for a certificate without a context: older releases of Belenios sign neither the list of certificates nor the keys. */
export function demandSigned(
  group: Group,
  { verification, context }: Certified,
  { message, signature }: Readonly<{ message: string; signature: Proof | undefined }>,
  fault: string,
): void {
  demand(signature ? provesKnowledge(group, `sigmsg|${message}`, verification, signature) : !context, fault)
}

export const unsigned = (index: number, what: string): string =>
  `trustee ${index} of a threshold has not signed ${what}`

export const contextOf = ({ group, size, threshold, index }: Place): Place => ({
  group,
  size,
  threshold,
  index,
})

/** Older releases of Belenios write no context. */
export function certifiedKeys(group: Group, place: Place, cert: Signed): Certified {
  const { element } = shapesOf(group)
  const context = v.object({ group: v.string(), size: Count, threshold: Count, index: Count })
  const certificate = v.object({ context: v.optional(context), verification: element, encryption: element })
  const keys = parsed(certificate, cert.message, "a trustee's certificate")
  demand(
    !keys.context || written(keys.context) === written(contextOf(place)),
    "a trustee's certificate was made for another place",
  )
  demandSigned(group, keys, cert, unsigned(place.index, 'their certificate'))
  return keys
}

/** The powers of the coefficients of a trustee's polynomial, who has signed them, and with `signature` all certificates. */
export function signedPowers(
  group: Group,
  { threshold, index }: Place,
  keys: Certified,
  {
    certs,
    coefexps,
    signature,
  }: Readonly<{ certs: readonly Signed[]; coefexps: Signed; signature: Proof | undefined }>,
): Element[] {
  demandSigned(group, keys, coefexps, unsigned(index, 'their polynomial'))
  const shape = v.object({ coefexps: few(shapesOf(group).element) })
  const powers = parsed(shape, coefexps.message, 'a polynomial').coefexps
  demand(powers.length === threshold, 'a polynomial does not fit the threshold')
  const message = `certs_sig|${written({ certs, coefexps: powers })}`
  demandSigned(group, keys, { message, signature }, unsigned(index, 'the certificates'))
  return powers
}

/** The generator to the power of a polynomial's value at `index`, from the powers of its coefficients. */
export const valueAt = ({ one }: Group, powers: readonly Element[], index: number): Element =>
  powers.reduceRight((value, coefficient) => value.power(BigInt(index)).times(coefficient), one)

/** The powers of the coefficients of the sum of polynomials. */
export const jointOf = (group: Group, polynomials: readonly (readonly Element[])[]): Element[] =>
  (polynomials[0] ?? []).map((_, degree) =>
    product(
      group,
      polynomials.map((powers) => powers[degree] as Element),
    ),
  )

/** The public key of a trustee's share, which must be the value of the joint polynomial at their index. */
export function shareKey(
  group: Group,
  joint: readonly Element[],
  index: number,
  keys: Certified,
  published: PublicKey,
): Element {
  const { public_key, signature } = published
  const key = provenKey(group, published)
  demand(key.equals(valueAt(group, joint, index)), "a trustee's key does not follow from the polynomials")
  demandSigned(group, keys, { message: public_key.toString(), signature }, unsigned(index, 'their key'))
  return key
}

function sharedPart(
  group: Group,
  { threshold, certs, coefexps, signatures, verification_keys }: Threshold,
): KeyPart {
  demand(
    threshold >= 1 && threshold <= certs.length,
    `${threshold} of ${certs.length} trustees are to decrypt`,
  )
  if (signatures) paired(certs, signatures, 'signatures of the certificates')
  const holders = paired(certs, coefexps, 'polynomials').map(([cert, signed], at) => {
    const place = { group: group.name, size: certs.length, threshold, index: at + 1 }
    const keys = certifiedKeys(group, place, cert)
    return {
      keys,
      powers: signedPowers(group, place, keys, { certs, coefexps: signed, signature: signatures?.[at] }),
    }
  })
  demand(
    new Set(holders.map(({ keys }) => !keys.context)).size === 1,
    'only some certificates of a threshold name their place',
  )
  const joint = jointOf(
    group,
    holders.map(({ powers }) => powers),
  )
  return {
    key: valueAt(group, joint, 0),
    threshold,
    keys: paired(holders, verification_keys, 'keys of trustees').map(([{ keys }, published], at) =>
      shareKey(group, joint, at + 1, keys, published),
    ),
    signers: holders.map(({ keys }) => keys.verification),
  }
}
