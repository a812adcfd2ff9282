import { runCheck } from '../checks.ts'
import { groupNamed } from '../election.ts'
import { holderOf, holdersOf, inputFor, keyFrom } from '../exchange.ts'
import { demand } from '../fault.ts'
import { compact, hexHash } from '../hashes.ts'
import { followed, toDecrypt } from '../make-count.ts'
import { credentialsText, electionText, type Plan } from '../make-setup.ts'
import { strongProofsOf } from '../strong-proof.ts'
import type { Place } from '../trustees.ts'
import { finish } from '../work.ts'
import type { Contribution } from '../write.ts'
import { secondCheck } from './file.ts'
import { isSigned, setupCodeOf, type Statement } from './statements.ts'

// The server's part in what the tellers sign, and in the second proofs.

type Tellers = Readonly<{ threshold: number; names: string[]; certs: string[]; polynomials: string[] }>

/** The set-up that tellers are asked to sign. The key follows from their polynomials, so their third round need not be over. */
export function makeStatement(
  plan: Omit<Plan, 'threshold'>,
  { threshold, names, certs, polynomials }: Tellers,
  { voters, ballot, papers }: Pick<Statement, 'voters' | 'ballot' | 'papers'>,
): { election: string; statement: string; code: string } {
  const { all } = holdersOf({ group: plan.group, size: certs.length, threshold, index: 1 }, certs)
  const election = electionText(
    plan,
    keyFrom(groupNamed(plan.group), plan.trustee, all, inputFor(1, polynomials)),
  )
  const statement = JSON.stringify({
    fingerprint: compact(hexHash(election)),
    credentials: {
      hash: hexHash(credentialsText(plan)),
      count: plan.credentials.length,
      weight: String(plan.credentials.reduce((sum, { weight }) => sum + weight, 0n)),
    },
    voters,
    threshold,
    tellers: all.map(({ keys }, at) => ({ name: names[at] ?? '', key: keys.verification.toString() })),
    ballot,
    papers,
  } satisfies Statement)
  return { election, statement, code: setupCodeOf(statement) }
}

/** @throws Fault */
export function checkSignature(place: Place, cert: string, message: string, signature?: string): void {
  const key = holderOf(place, cert).keys.verification
  demand(
    isSigned(groupNamed(place.group), key, message, signature),
    "the teller's signature is missing or wrong",
  )
}

export function makeSecondProofs(archive: Uint8Array, decryption: string, secret: string): string {
  const { audit } = followed(archive)
  return finish(strongProofsOf(audit.election, decryption, toDecrypt(audit), BigInt(secret)))
}

/** @throws Fault */
export function checkSecondProofs(archive: Uint8Array, { owner, text }: Contribution, proofs?: string): void {
  const { audit } = followed(archive)
  runCheck(audit.election.text, secondCheck(audit, owner, text, proofs))
}
