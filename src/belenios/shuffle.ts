import * as v from 'valibot'
import { parsed } from './archive.ts'
import type { Election } from './election.ts'
import { demand, paired } from './fault.ts'
import { challengeOf, type Ciphertext, type Element, product } from './group.ts'
import { hexHash } from './hashes.ts'
import type { Tally } from './tally.ts'

// Wikström's proof of a shuffle, in the form of CHVote 1.3.2. The one-letter names are those of the specification.

type ShuffleProof = readonly [
  commitments: readonly [Element, Element, Element, readonly [Element, Element], readonly Element[]],
  responses: readonly [bigint, bigint, bigint, bigint, readonly bigint[], readonly bigint[]],
  permutation: readonly Element[],
  chain: readonly Element[],
]

/** Checks a shuffle of the ranked questions' ciphertexts, and returns the tally after it. */
export function readShuffle(election: Election, text: string, before: Tally): Tally {
  const { element, exponent, ciphertext } = election.shapes
  const [elements, exponents] = [v.array(element), v.array(exponent)]
  const proof = v.strictTuple([
    v.strictTuple([element, element, element, v.strictTuple([element, element]), elements]),
    v.strictTuple([exponent, exponent, exponent, exponent, exponents, exponents]),
    elements,
    elements,
  ])
  const shuffle = parsed(
    v.object({ ciphertexts: v.array(v.array(ciphertext)), proofs: v.array(proof) }),
    text,
    'the shuffle',
  )
  const ranked = election.questions.flatMap(({ type }, at) => (type === 'ranked' ? [at] : []))
  const after = [...before]
  for (const [at, [shuffled, given]] of paired(
    ranked,
    paired(shuffle.ciphertexts, shuffle.proofs, 'proofs'),
    'questions',
  )) {
    demand(
      isShuffle(election, before[at] ?? [], shuffled, given),
      `the proof of the shuffle of question ${at + 1} is wrong`,
    )
    after[at] = shuffled
  }
  return after
}

const each = (elements: readonly Element[]): string => elements.map((one) => `${one.toString()},`).join('')
const flat = (ciphertexts: readonly Ciphertext[]): Element[] =>
  ciphertexts.flatMap(({ alpha, beta }) => [alpha, beta])

function isShuffle(
  { group, key, fingerprint }: Election,
  before: readonly Ciphertext[],
  after: readonly Ciphertext[],
  [[t1, t2, t3, [t41, t42], tChain], [s1, s2, s3, s4, sChain, sPermuted], permutation, chain]: ShuffleProof,
): boolean {
  const { ranked, generator: g, order } = group
  const lists = [after, tChain, sChain, sPermuted, permutation, chain]
  if (!ranked || lists.some(({ length }) => length !== before.length)) return false
  const h = ranked.generatorAt(-1)
  const generators = before.map((_, at) => ranked.generatorAt(at))
  const statement = each([...flat(before), ...flat(after), ...permutation])
  const seed = hexHash(`shuffle-challenges|${fingerprint}|${statement}`)
  const u = before.map((_, at) => challengeOf(group, seed + hexHash(String(at))))
  const committed = each([t1, t2, t3, t41, t42, ...tChain])
  const c = challengeOf(
    group,
    `shuffle-challenge|${fingerprint}|${committed}${statement}${each(chain)}${key.toString()}`,
  )

  const raised = (bases: readonly Element[], exponents: readonly bigint[]): Element =>
    product(
      group,
      bases.map((base, at) => base.power(exponents[at] as bigint)),
    )
  const holds = (t: Element, claimed: Element, answer: Element): boolean =>
    t.times(claimed.power(c)).equals(answer)
  const isReencrypted = (t: Element, half: keyof Ciphertext, base: Element): boolean =>
    holds(
      t,
      raised(
        before.map((one) => one[half]),
        u,
      ),
      raised(
        after.map((one) => one[half]),
        sPermuted,
      ).over(base.power(s4)),
    )
  const allOfU = u.reduce((all, one) => (all * one) % order, 1n)
  return (
    holds(t1, product(group, permutation).over(product(group, generators)), g.power(s1)) &&
    holds(t2, (chain.at(-1) ?? h).over(h.power(allOfU)), g.power(s2)) &&
    holds(t3, raised(permutation, u), g.power(s3).times(raised(generators, sPermuted))) &&
    isReencrypted(t41, 'beta', key) &&
    isReencrypted(t42, 'alpha', g) &&
    chain.every((link, at) =>
      holds(
        tChain[at] as Element,
        link,
        raised([g, chain[at - 1] ?? h], [sChain[at], sPermuted[at]] as bigint[]),
      ),
    )
  )
}
