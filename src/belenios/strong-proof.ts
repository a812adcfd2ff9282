import * as v from 'valibot'
import { parsed } from './archive.ts'
import { readDecryption } from './decryption.ts'
import type { Election } from './election.ts'
import { demand, paired } from './fault.ts'
import { challengeOf, type Ciphertext, type Element, listed } from './group.ts'
import { commitment } from './proofs.ts'
import { proofOf, randomBelow } from './prove.ts'
import { demandInGroup, shapesOf } from './shapes.ts'
import { restored, type Tally } from './tally.ts'
import { stepwise, type Work } from './work.ts'
import { written } from './written.ts'

// A second Chaum-Pedersen proof for each factor of a partial decryption. Its hash covers the whole statement: this is the strong
// Fiat-Shamir transformation of Bernhard, Pereira and Warinschi, "How not to Prove Yourself" (2012).

/** That `factor` is `alpha` raised to the secret of a trustee's key. */
type Statement = readonly [Ciphertext, factor: Element]

/** No part can contain a bar or a comma, so two statements never have the same text. */
function challengeFor(
  { group, fingerprint }: Election,
  key: Element,
  [{ alpha, beta }, factor]: Statement,
  committed: readonly Element[],
): bigint {
  const statement = listed([group.generator, key, alpha, beta, factor])
  return challengeOf(group, `plenum-decrypt-1|${group.name}|${fingerprint}|${statement}|${listed(committed)}`)
}

/** Those of all questions, in one list. */
function* statementsOf({ group }: Election, decryption: string, tally: Tally): Work<Statement[]> {
  const lists = []
  for (const [pairs, factors] of paired(
    tally,
    readDecryption(group, decryption).decryption_factors,
    'questions',
  ))
    lists.push(paired(yield* restored(group, pairs), factors, 'factors'))
  return lists.flat()
}

/** The proofs, as JSON, for a partial decryption that `secret` has made of a checked tally. It takes two steps for each ciphertext. */
export function* strongProofsOf(
  election: Election,
  decryption: string,
  tally: Tally,
  secret: bigint,
): Work<string> {
  const { group } = election
  const key = group.generator.secretPower(secret)
  const proofs = yield* stepwise(yield* statementsOf(election, decryption, tally), (statement) => {
    const nonce = randomBelow(group.order)
    const committed = [group.generator.secretPower(nonce), statement[0].alpha.secretPower(nonce)]
    return proofOf(group, nonce, secret, challengeFor(election, key, statement, committed))
  })
  return written(proofs)
}

/**
 * Checks what `strongProofsOf` has made. The tally is checked elsewhere. It takes three steps for each ciphertext.
 *
 * @throws Fault
 */
export function* checkStrongProofs(
  election: Election,
  decryption: string,
  tally: Tally,
  publicKey: string,
  text: string,
): Work {
  const { group } = election
  const key = group.read(publicKey)
  demand(key, "the trustee's key is outside the group")
  const proofs = parsed(v.array(shapesOf(group).proof), text, 'the list of second proofs')
  const statements = yield* statementsOf(election, decryption, tally)
  yield* demandInGroup(
    statements.map(([, factor]) => factor),
    'the decryption',
  )
  yield* stepwise(paired(statements, proofs, 'second proofs'), ([statement, proof], at) => {
    const [{ alpha }, factor] = statement
    const committed = [commitment(group.generator, key, proof), commitment(alpha, factor, proof)]
    demand(
      challengeFor(election, key, statement, committed) === proof.challenge,
      `the second proof of factor ${at + 1} of a decryption is wrong`,
    )
  })
}
