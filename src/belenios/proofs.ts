import { challengeOf, type Ciphertext, type Element, type Group, listed } from './group.ts'
import type { Proof } from './shapes.ts'

/** What the prover has committed to, if `power` is `base` raised to the prover's secret. */
export const commitment = (base: Element, power: Element, { challenge, response }: Proof): Element =>
  base.power(response).times(power.power(challenge))

/** Whether a proof shows that its maker knows the logarithm of `key`. `prefix` binds it to its place. */
export const provesKnowledge = (group: Group, prefix: string, key: Element, proof: Proof): boolean =>
  challengeOf(group, `${prefix}|${commitment(group.generator, key, proof).toString()}`) === proof.challenge

/** The claim that a ciphertext holds a number. */
export type Claim = readonly [Ciphertext, number]

/** Whether the proofs show that at least one of the claims is true. There is a proof for each claim. */
export function provesOneOf(
  { group, key }: Readonly<{ group: Group; key: Element }>,
  prefix: string,
  claims: readonly Claim[],
  proofs: readonly Proof[],
): boolean {
  if (claims.length !== proofs.length) return false
  const commitments = claims.flatMap(([{ alpha, beta }, number], at) => {
    const proof = proofs[at] as Proof
    const rest = beta.over(group.generator.power(BigInt(number)))
    return [commitment(group.generator, alpha, proof), commitment(key, rest, proof)]
  })
  const sum = proofs.reduce((all, { challenge }) => all + challenge, 0n)
  return challengeOf(group, `${prefix}|${listed(commitments)}`) === sum % group.order
}
