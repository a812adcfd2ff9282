import { invert, mod } from '@noble/curves/abstract/modular.js'
import * as v from 'valibot'
import { parsed } from './archive.ts'
import type { Election } from './election.ts'
import { demand, paired } from './fault.ts'
import { challengeOf, type Element, type Group, listed } from './group.ts'
import { commitment } from './proofs.ts'
import { Count, demandInGroup, looseShapesOf, Weight } from './shapes.ts'
import { restored, type Tally } from './tally.ts'
import type { KeyPart } from './trustees.ts'
import { stepwise, type Work } from './work.ts'

/** Of a summed question the weight for each answer, that of blank votes first if it has any; of a ranked one each ballot's numbers. */
export type Result = readonly (readonly bigint[] | readonly (readonly number[])[])[]

/** A partial decryption that helps to open the tally, and the exponent with which it does. */
export type Share = Readonly<{ text: string; exponent: bigint }>

export function readDecryption(group: Group, text: string) {
  const { element, proof } = looseShapesOf(group)
  const shape = v.object({
    decryption_factors: v.array(v.array(element)),
    decryption_proofs: v.array(v.array(proof)),
  })
  return parsed(shape, text, 'the decryption')
}

export const decryptionChallenge = (
  { group, fingerprint }: Election,
  key: string,
  committed: readonly Element[],
): bigint => challengeOf(group, `decrypt|${fingerprint}|${key}|${listed(committed)}`)

/** Checks that a partial decryption was made with the secret of the trustee's public key. */
export function* checkDecryption(election: Election, text: string, tally: Tally, publicKey: string): Work {
  const { group } = election
  const key = group.read(publicKey)
  demand(key, "the trustee's key is outside the group")
  const { decryption_factors, decryption_proofs } = readDecryption(group, text)
  yield* demandInGroup(decryption_factors.flat(), 'the decryption')
  const questions = paired(
    tally,
    paired(decryption_factors, decryption_proofs, 'lists of proofs'),
    'questions',
  )
  for (const [at, [pairs, [factors, proofs]]] of questions.entries()) {
    const claims = paired(yield* restored(group, pairs), paired(factors, proofs, 'proofs'), 'factors')
    yield* stepwise(claims, ([{ alpha }, [factor, proof]]) => {
      const committed = [commitment(group.generator, key, proof), commitment(alpha, factor, proof)]
      demand(
        decryptionChallenge(election, publicKey, committed) === proof.challenge,
        `the proof of a decryption in question ${at + 1} is wrong`,
      )
    })
  }
}

/** The Lagrange coefficient that takes the share of `index` to the secret, beside those of `indexes`. */
const coefficientOf = ({ order }: Group, index: number, indexes: readonly number[]): bigint =>
  indexes
    .filter((other) => other !== index)
    .reduce(
      (all, other) => mod(all * BigInt(other) * invert(mod(BigInt(other - index), order), order), order),
      1n,
    )

/** `given` has the decryptions by their trustee's number, which runs through all parts. */
export function sharesOf(
  group: Group,
  parts: readonly KeyPart[],
  given: ReadonlyMap<number, string>,
): Share[] {
  let before = 0
  return parts.flatMap(({ threshold, keys }) => {
    const first = before
    before += keys.length
    const indexes = keys
      .map((_, at) => at + 1)
      .filter((index) => given.has(first + index))
      .slice(0, threshold)
    demand(indexes.length === threshold, 'too few trustees have decrypted')
    return indexes.map((index) => ({
      text: given.get(first + index) as string,
      exponent: coefficientOf(group, index, indexes),
    }))
  })
}

/** What each ciphertext of the tally holds, by decryptions that are checked elsewhere. */
export function* decrypted({ group }: Election, tally: Tally, shares: readonly Share[]): Work<Element[][]> {
  let plain: Element[][] = []
  for (const pairs of tally) plain.push((yield* restored(group, pairs)).map(({ beta }) => beta))
  for (const { text, exponent } of shares) {
    const questions = paired(plain, readDecryption(group, text).decryption_factors, 'questions')
    plain = []
    for (const [rests, factors] of questions)
      plain.push(
        yield* stepwise(paired(rests, factors, 'factors'), ([rest, factor]) =>
          rest.over(factor.power(exponent)),
        ),
      )
  }
  return plain
}

export function readResult({ questions }: Election, text: string): Result {
  const shapes = questions.map(({ type }) => (type === 'ranked' ? v.array(v.array(Count)) : v.array(Weight)))
  return parsed(v.object({ result: v.strictTuple(shapes) }), text, 'the result').result
}

/**
 * A ranking counts only if the decrypted element is exactly the embedding of its numbers. An archive's result has numbers for any element;
 * in the result that counts, an invalid ranking has none.
 */
export const countedRanking = (
  { ranked }: Group,
  plain: Element,
  numbers: readonly number[],
): readonly number[] =>
  ranked && numbers.length <= ranked.capacity && ranked.embed(numbers).equals(plain) ? numbers : []

export const isInvalid = (entry: Result[number][number]): boolean =>
  typeof entry !== 'bigint' && entry.length === 0

/** Checks that the result is what the tally decrypts to, and returns the result that counts. */
export function* checkResult(
  election: Election,
  result: Result,
  tally: Tally,
  shares: readonly Share[],
): Work<Result> {
  const { group, questions } = election
  const plains = yield* decrypted(election, tally, shares)
  const counted = []
  for (const [at, [{ answers }, claims]] of paired(questions, result, 'questions').entries()) {
    const stated = paired(plains[at] ?? [], claims as (bigint | number[])[], 'numbers')
    counted.push(
      yield* stepwise(stated, ([plain, claim]) => {
        demand(
          typeof claim === 'bigint'
            ? group.generator.power(claim).equals(plain)
            : String(group.ranked?.numbersIn(plain, answers.length)) === String(claim),
          `the result of question ${at + 1} is not what was decrypted`,
        )
        return typeof claim === 'bigint' ? claim : countedRanking(group, plain, claim)
      }),
    )
  }
  return counted as Result
}
