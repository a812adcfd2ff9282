import { mod } from '@noble/curves/abstract/modular.js'
import { bytesToNumberBE } from '@noble/curves/utils.js'
import { randomBytes } from '@noble/hashes/utils.js'
import { challengeOf, type Ciphertext, type Element, type Group, listed } from './group.ts'
import type { Proof } from './shapes.ts'

// The making of the proofs that proofs.ts checks.

export type Random = (length: number) => Uint8Array

/** The spare bytes make the bias of the remainder negligible. */
export const randomBelow = (limit: bigint, random: Random = randomBytes): bigint =>
  bytesToNumberBE(random(Math.ceil(limit.toString(16).length / 2) + 16)) % limit

export const proofOf = ({ order }: Group, nonce: bigint, secret: bigint, challenge: bigint): Proof => ({
  challenge,
  response: mod(nonce - secret * challenge, order),
})

/** Proves that its maker knows `secret`. `prefix` binds the proof to its place, which makes it a signature. */
export function proveKnowledge(group: Group, prefix: string, secret: bigint, random?: Random): Proof {
  const nonce = randomBelow(group.order, random)
  const committed = group.generator.secretPower(nonce).toString()
  return proofOf(group, nonce, secret, challengeOf(group, `${prefix}|${committed}`))
}

/** A trustee's public key, with the proof that they know its secret. */
export function provenKeyOf(group: Group, secret: bigint): { pok: Proof; public_key: Element } {
  const key = group.generator.secretPower(secret)
  return { pok: proveKnowledge(group, `pok|${group.name}|${key.toString()}`, secret), public_key: key }
}

export type Keyed = Readonly<{ group: Group; key: Element; random?: Random | undefined }>

export const encrypted = ({ group, key }: Keyed, plain: Element, secret: bigint): Ciphertext => ({
  alpha: group.generator.secretPower(secret),
  beta: key.secretPower(secret).times(plain),
})

/** What the maker of a ciphertext knows of it: the number that it holds, and its randomness. */
export type Opening = Readonly<{ plain: number; secret: bigint }>

/**
 * Proves that at least one ciphertext holds the number beside it. The commitments of the specification are computed from the openings, so
 * that only the generator and the key are raised, and a true claim takes the same steps as a false one.
 */
export function proveOneOf(
  { group, key, random }: Keyed,
  prefix: string,
  claims: readonly (readonly [Opening, number])[],
): Proof[] {
  const { generator, order } = group
  const drawn = claims.map(([{ plain, secret }, number]) => ({
    secret,
    distance: BigInt(plain - number),
    nonce: randomBelow(order, random),
    challenge: randomBelow(order, random),
  }))
  const committed = drawn.flatMap(({ distance, nonce, challenge }) => [
    generator.secretPower(nonce),
    key.secretPower(nonce).times(generator.secretPower(distance * challenge)),
  ])
  const missing = drawn.reduce(
    (rest, { challenge }) => rest - challenge,
    challengeOf(group, `${prefix}|${listed(committed)}`),
  )
  // The commitments of a true claim do not depend on its challenge, which therefore can make up the sum.
  const real = drawn.findIndex(({ distance }) => distance === 0n)
  return drawn.map(({ nonce, secret, challenge }, at) =>
    proofOf(group, nonce, secret, mod(challenge + (at === real ? missing : 0n), order)),
  )
}
