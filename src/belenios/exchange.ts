import * as v from 'valibot'
import { parsed } from './archive.ts'
import { groupNamed } from './election.ts'
import { demand, paired } from './fault.ts'
import type { Element, Group } from './group.ts'
import { type Proof, shapesOf } from './shapes.ts'
import {
  type Certified,
  certifiedKeys,
  jointOf,
  type Place,
  provenKey,
  shareKey,
  type Signed,
  signedPowers,
  valueAt,
} from './trustees.ts'
import { written } from './written.ts'

// The three rounds in which tellers make a shared key (Pedersen's protocol): what is public in them, which the server checks and passes on.

export function messagesOf(group: Group) {
  const { element, proof } = shapesOf(group)
  const signed = v.strictObject({ message: v.string(), signature: proof })
  const sealed = { polynomial: v.string(), secrets: v.array(v.string()) }
  return {
    signed,
    polynomial: v.strictObject({ ...sealed, coefexps: signed, signature: proof }),
    input: v.strictObject({ ...sealed, coefexps: v.array(signed), signatures: v.array(proof) }),
    output: v.strictObject({
      private_key: v.string(),
      public_key: v.strictObject({ pok: proof, public_key: element, signature: proof }),
    }),
  }
}

export type Holder = Readonly<{ place: Place; cert: Signed; keys: Certified }>

export function holderOf(place: Place, text: string): Holder {
  const group = groupNamed(place.group)
  const cert = parsed(messagesOf(group).signed, text, 'the certificate')
  const keys = certifiedKeys(group, place, cert)
  demand(keys.context, 'the certificate names no place')
  demand(
    !keys.verification.equals(group.one) && !keys.encryption.equals(group.one),
    "the certificate's keys hide nothing",
  )
  return { place, cert, keys }
}

/** All tellers, and among them the one of this place. */
export function holdersOf(place: Place, certs: readonly string[]): { all: Holder[]; own: Holder } {
  demand(certs.length === place.size, `there are ${certs.length} certificates instead of ${place.size}`)
  const all = certs.map((text, at) => holderOf({ ...place, index: at + 1 }, text))
  const own = all[place.index - 1]
  demand(own, `there is no teller ${place.index}`)
  return { all, own }
}

export const powersOf = (
  all: readonly Holder[],
  { place, keys }: Holder,
  coefexps: Signed,
  signature: Proof,
): Element[] =>
  signedPowers(groupNamed(place.group), place, keys, {
    certs: all.map(({ cert }) => cert),
    coefexps,
    signature,
  })

const readPolynomial = (group: Group, text: string) =>
  parsed(messagesOf(group).polynomial, text, 'the polynomial')

export const readOutput = (group: Group, text: string) =>
  parsed(messagesOf(group).output, text, "the teller's key")

/** @throws Fault */
export const checkCertificate = (place: Place, cert: string): void => void holderOf(place, cert)

/** @throws Fault */
export function checkPolynomial(place: Place, certs: readonly string[], polynomial: string): void {
  const { all, own } = holdersOf(place, certs)
  const { secrets, coefexps, signature } = readPolynomial(groupNamed(place.group), polynomial)
  paired(all, secrets, 'secrets')
  powersOf(all, own, coefexps, signature)
}

type Checked = Readonly<{ polynomial: string; secrets: string[]; coefexps: unknown; signature: unknown }>

/** What the checked polynomials have for the teller `index`. */
export function inputFor(index: number, polynomials: readonly string[]): string {
  const all = polynomials.map((text) => JSON.parse(text) as Checked)
  return JSON.stringify({
    polynomial: all[index - 1]?.polynomial,
    secrets: all.map(({ secrets }) => secrets[index - 1]),
    coefexps: all.map(({ coefexps }) => coefexps),
    signatures: all.map(({ signature }) => signature),
  })
}

/** @throws Fault */
export function checkOutput(
  place: Place,
  certs: readonly string[],
  polynomials: readonly string[],
  output: string,
): void {
  const group = groupNamed(place.group)
  const { all, own } = holdersOf(place, certs)
  const powers = paired(all, polynomials, 'polynomials').map(([holder, text]) => {
    const { coefexps, signature } = readPolynomial(group, text)
    return powersOf(all, holder, coefexps, signature)
  })
  shareKey(group, jointOf(group, powers), place.index, own.keys, readOutput(group, output).public_key)
}

/** The key of an election with the server as a single `trustee`, and with the polynomials of a teller's `input`. */
export function keyFrom(group: Group, trustee: string, all: readonly Holder[], input: string): Element {
  const { element, proof } = shapesOf(group)
  const single = parsed(v.object({ pok: proof, public_key: element }), trustee, "the server's key")
  const { coefexps, signatures } = parsed(messagesOf(group).input, input, "the tellers' messages")
  const powers = paired(all, paired(coefexps, signatures, 'signatures'), 'polynomials').map(
    ([holder, sent]) => powersOf(all, holder, ...sent),
  )
  return provenKey(group, single).times(valueAt(group, jointOf(group, powers), 0))
}

/** The tellers' entry in the election's list of trustees. */
export function makeThreshold(
  { group: name, threshold }: Pick<Place, 'group' | 'threshold'>,
  certs: readonly string[],
  polynomials: readonly string[],
  outputs: readonly string[],
): string {
  const group = groupNamed(name)
  const read = polynomials.map((text) => readPolynomial(group, text))
  return written({
    threshold,
    certs: certs.map((text) => parsed(messagesOf(group).signed, text, 'the certificate')),
    coefexps: read.map(({ coefexps }) => coefexps),
    signatures: read.map(({ signature }) => signature),
    verification_keys: outputs.map((text) => readOutput(group, text).public_key),
  })
}
