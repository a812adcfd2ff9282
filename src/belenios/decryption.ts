import { invert, mod } from '@noble/curves/abstract/modular.js'
import * as v from 'valibot'
import { parsed } from './archive.ts'
import type { Election } from './election.ts'
import { demand, paired } from './fault.ts'
import { challengeOf, type Element, type Group, listed, product } from './group.ts'
import { commitment } from './proofs.ts'
import { Count, Weight } from './shapes.ts'
import type { Tally } from './tally.ts'

/** A trustee's part of the decryption of each ciphertext of the tally. */
export type Factors = readonly (readonly Element[])[]

/** Of a summed question the weight for each answer, that of blank votes first if it has any; of a ranked one each ballot's numbers. */
export type Result = readonly (readonly bigint[] | readonly (readonly number[])[])[]

/** Reads a partial decryption, and checks that it was made with the secret of `key`. */
export function readFactors(
  { group, shapes, fingerprint }: Election,
  text: string,
  tally: Tally,
  key: Element,
): Factors {
  const { decryption_factors, decryption_proofs } = parsed(
    v.object({
      decryption_factors: v.array(v.array(shapes.element)),
      decryption_proofs: v.array(v.array(shapes.proof)),
    }),
    text,
    'the decryption',
  )
  const questions = paired(
    tally,
    paired(decryption_factors, decryption_proofs, 'lists of proofs'),
    'questions',
  )
  for (const [at, [ciphertexts, [factors, proofs]]] of questions.entries())
    for (const [{ alpha }, [factor, proof]] of paired(
      ciphertexts,
      paired(factors, proofs, 'proofs'),
      'factors',
    )) {
      const committed = listed([commitment(group.generator, key, proof), commitment(alpha, factor, proof)])
      demand(
        challengeOf(group, `decrypt|${fingerprint}|${key.toString()}|${committed}`) === proof.challenge,
        `the proof of a decryption in question ${at + 1} is wrong`,
      )
    }
  return decryption_factors
}

/** The Lagrange coefficient that takes the share of `index` to the secret, beside those of `indexes`. */
const coefficientOf = ({ order }: Group, index: number, indexes: readonly number[]): bigint =>
  indexes
    .filter((other) => other !== index)
    .reduce(
      (all, other) => mod(all * BigInt(other) * invert(mod(BigInt(other - index), order), order), order),
      1n,
    )

/** The decryptions that open the tally, each with its exponent. `given` has them by their trustee's number, which runs through all parts. */
function sharesOf({ group, parts }: Election, given: ReadonlyMap<number, Factors>): [Factors, bigint][] {
  let before = 0
  return parts.flatMap(({ threshold, keys }) => {
    const first = before
    before += keys.length
    const indexes = keys
      .map((_, at) => at + 1)
      .filter((index) => given.has(first + index))
      .slice(0, threshold)
    demand(indexes.length === threshold, 'too few trustees have decrypted')
    return indexes.map((index): [Factors, bigint] => [
      given.get(first + index) as Factors,
      coefficientOf(group, index, indexes),
    ])
  })
}

/** Reads the result, and checks that it is what the tally decrypts to. */
export function readResult(
  election: Election,
  text: string,
  tally: Tally,
  given: ReadonlyMap<number, Factors>,
): Result {
  const { group, questions } = election
  const shapes = questions.map(({ type }) => (type === 'ranked' ? v.array(v.array(Count)) : v.array(Weight)))
  const { result } = parsed(v.object({ result: v.strictTuple(shapes) }), text, 'the result')
  const shares = sharesOf(election, given)
  for (const [at, [{ answers }, claims]] of paired(questions, result, 'questions').entries())
    for (const [place, [{ beta }, claim]] of paired(
      tally[at] ?? [],
      claims as (bigint | number[])[],
      'numbers',
    ).entries()) {
      const factors = shares.map(([all, exponent]) =>
        ((all[at] as Element[])[place] as Element).power(exponent),
      )
      const plain = beta.over(product(group, factors))
      demand(
        typeof claim === 'bigint'
          ? group.generator.power(claim).equals(plain)
          : String(group.ranked?.numbersIn(plain, answers.length)) === String(claim),
        `the result of question ${at + 1} is not what was decrypted`,
      )
    }
  return result
}
