import * as v from 'valibot'
import { parsed } from '../archive.ts'
import type { Audit } from '../audit.ts'
import type { Check } from '../checks.ts'
import { rankedIn } from '../election.ts'
import { demand } from '../fault.ts'
import { hexHash } from '../hashes.ts'
import {
  type Agreed,
  agreedBy,
  isSigned,
  setupCodeOf,
  shuffleMessage,
  Signatures,
  type Statement,
  tallySigners,
} from './statements.ts'
import { demandSignedWeights } from './weights.ts'

// Holds the file election.proofs.json against an archive that has been verified. All functions throw Fault.

const ProofFile = v.strictObject({
  format: v.literal('plenum-proofs-1'),
  signatures: v.nullable(Signatures),
  decryptions: v.array(v.nullable(v.string())),
})

/** `signatures` is null without tellers. `decryptions` has the second proofs, in the order of the archive's trustees. */
export type ProofFile = v.InferOutput<typeof ProofFile>

export const readProofFile = (text: string): ProofFile => parsed(ProofFile, text, 'the file of proofs')

export const codesIn = ({ counted }: Audit): string[] => Array.from(counted.values(), ({ code }) => code)

/** Checks that the archive is the election whose set-up the tellers have signed. */
export function agreedIn(audit: Audit, signatures: Signatures): Agreed {
  const agreed = agreedBy(audit.election, audit.parts, signatures)
  const { credentials } = agreed.statement
  const weight = [...audit.weights.values()].reduce((sum, one) => sum + one, 0n)
  demand(
    credentials.hash === audit.credentialsHash &&
      credentials.count === audit.weights.size &&
      credentials.weight === String(weight),
    'the credentials are not those of the set-up',
    'setup',
  )
  demandSignedWeights(agreed, [...audit.weights.values()])
  return agreed
}

/** The hash of the event with the tally, if that has enough ballots. One without weight hides no other. */
export function tallyEventIn({ events, counted }: Audit, { statement }: Agreed): string {
  const event = events.find(({ type }) => type === 'EncryptedTally')
  const { length } = [...counted.values()].filter(({ weight }) => weight > 0n)
  const { leastBallots } = statement.ballot
  demand(event, 'the archive has no encrypted tally yet')
  demand(length >= leastBallots, `${length} ballots count, and it takes ${leastBallots}`, 'few')
  return event.hash
}

/** Checks all that must come before a decryption, and returns the places of those who have signed the tally. */
export function demandOpenable(audit: Audit, agreed: Agreed, signatures: Signatures): number[] {
  const { election, signers, statement } = agreed
  const event = tallyEventIn(audit, agreed)
  const places = tallySigners(agreed, signatures, event, codesIn(audit))
  const tooFew = (what: string): string => `fewer than ${statement.threshold} tellers have signed ${what}`
  demand(places.length >= statement.threshold, tooFew('this tally'), 'tally')
  const shufflers = signers.filter((key, at) => {
    // The server is trustee 1.
    const hash = audit.shufflers.get(at + 2)
    return hash && isSigned(election.group, key, shuffleMessage(event, hash), signatures.shuffles[at])
  })
  demand(
    rankedIn(election).length === 0 || shufflers.length >= statement.threshold,
    tooFew('a shuffle in the archive'),
    'shuffles',
  )
  return places
}

/** The check of the second proofs of a trustee's decryption. */
export function secondCheck(
  { parts, tally }: Audit,
  owner: number,
  text: string,
  proofs?: string | null,
): Check {
  const key = parts.flatMap(({ keys }) => keys)[owner - 1]
  demand(key && tally && proofs, `the decryption of trustee ${owner} has no second proofs`)
  return { type: 'strong', text, tally, key: key.toString(), proofs }
}

/** What a sound file says. `hash` is its SHA-256, and `setup` is null without tellers. */
export type Proven = Readonly<{ hash: string; setup: (Statement & { code: string }) | null }>

/** Checks the signatures, and leaves the costly `checks` to the caller. */
export function followProofFile(audit: Audit, file: string): { proven: Proven; checks: Check[] } {
  const { signatures, decryptions } = readProofFile(file)
  const hasTellers = audit.parts.length > 1 || audit.parts.some(({ signers }) => signers.length > 0)
  demand(signatures || !hasTellers, "the file of proofs lacks the tellers' signatures")
  const agreed = signatures && agreedIn(audit, signatures)
  if (agreed && audit.decryptions.size > 0) demandOpenable(audit, agreed, signatures)
  const setup = agreed && { ...agreed.statement, code: setupCodeOf(signatures.statement) }
  return {
    proven: { hash: hexHash(file), setup },
    checks: Array.from(audit.decryptions, ([owner, text]) =>
      secondCheck(audit, owner, text, decryptions[owner - 1]),
    ),
  }
}
