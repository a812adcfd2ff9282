import { hexToBytes } from '@noble/hashes/utils.js'
import * as v from 'valibot'
import { codeFrom } from '../../edge/tokens/typed-code.ts'
import { Hash, parsed } from '../archive.ts'
import { type Election, readElection } from '../election.ts'
import { demand } from '../fault.ts'
import { type Element, type Group, product } from '../group.ts'
import { hexHash } from '../hashes.ts'
import { provesKnowledge } from '../proofs.ts'
import { Count, shapesOf } from '../shapes.ts'
import { type KeyPart, readTrustees } from '../trustees.ts'

// What tellers sign with the keys of their certificates, beyond Belenios' format (docs/clients/secret-long-votes.md).
// A member's page loads this file, so it does not import the checks of ballots or of the count.

const Worded = v.strictObject({
  question: v.string(),
  text: v.string(),
  answers: v.array(v.string()),
  kind: v.string(),
  roles: v.nullable(v.array(v.picklist(['yes', 'no', 'abstain']))),
  majority: v.nullable(v.looseObject({})),
  election: v.exactOptional(v.looseObject({ method: v.string(), seats: Count })),
})

const Statement = v.strictObject({
  fingerprint: v.string(),
  credentials: v.strictObject({ hash: Hash, count: Count, weight: v.pipe(v.string(), v.digits()) }),
  voters: Count,
  threshold: Count,
  tellers: v.array(v.strictObject({ name: v.string(), key: v.string() })),
  ballot: v.strictObject({
    text: v.string(),
    questions: v.array(Worded),
    leastBallots: Count,
    turnout: v.nullable(v.looseObject({})),
    oneOffice: v.exactOptional(v.literal(true)),
    byPost: v.exactOptional(v.literal(true)),
  }),
  papers: v.array(v.strictObject({ name: v.string(), sha256: Hash })),
})

/** The set-up of an election. `voters` were on the voting list when it was made, and `ballot` is what they are shown. */
export type Statement = v.InferOutput<typeof Statement>

const ByTeller = v.array(v.nullable(v.string()))

export const Signatures = v.strictObject({
  statement: v.string(),
  setup: ByTeller,
  tally: ByTeller,
  shuffles: ByTeller,
})

/** The statement's JSON, and each teller's signatures in the order of the tellers. */
export type Signatures = v.InferOutput<typeof Signatures>

export const readStatement = (text: string): Statement => parsed(Statement, text, 'the set-up')

/** The code that people compare. It has 150 bits of the statement's hash, and must not look like a teller's secret code. */
export const setupCodeOf = (statement: string): string =>
  codeFrom(hexToBytes(hexHash(statement)).slice(0, 30))
    .replace(/.{5}(?!$)/g, '$&-')
    .toLowerCase()

// No message of Belenios begins as these do. `event` is the hash of the archive's EncryptedTally, which covers all ballots.
export const setupMessage = (statement: string): string => `plenum-setup-1|${hexHash(statement)}`
export const tallyMessage = (statement: string, event: string, codes: readonly string[]): string =>
  `plenum-tally-1|${hexHash(statement)}|${event}|${hexHash(JSON.stringify([...codes].sort()))}`
export const shuffleMessage = (event: string, shuffleHash: string): string =>
  `plenum-shuffle-1|${event}|${shuffleHash}`

export const isSigned = (group: Group, key: Element, message: string, signature?: string | null): boolean =>
  typeof signature === 'string' &&
  provesKnowledge(group, `sigmsg|${message}`, key, parsed(shapesOf(group).proof, signature, 'a signature'))

/** An election, with the keys by which its tellers sign. */
export type Agreed = Readonly<{ election: Election; signers: readonly Element[]; statement: Statement }>

/** Checks that a statement is about this election and these tellers. */
export function demandStated({ election, signers, statement }: Agreed, threshold: number): void {
  const keys = signers.map((key) => key.toString())
  demand(statement.fingerprint === election.fingerprint, 'the set-up names another election', 'setup')
  demand(election.isSigned, 'the election does not say that its tellers sign', 'setup')
  demand(
    statement.threshold === threshold &&
      new Set(keys).size === keys.length &&
      JSON.stringify(keys) === JSON.stringify(statement.tellers.map(({ key }) => key)),
    'the set-up names other tellers than those who hold the key',
    'key',
  )
}

/** Checks that all who share the election's key with the server have signed its set-up. */
export function agreedBy(election: Election, parts: readonly KeyPart[], signatures: Signatures): Agreed {
  const [server, shared] = parts
  demand(
    parts.length === 2 &&
      server?.signers.length === 0 &&
      shared?.signers.length &&
      election.key.equals(product(election.group, [server.key, shared.key])),
    "the election's key is not that of the server and the tellers",
    'key',
  )
  const agreed = { election, signers: shared.signers, statement: readStatement(signatures.statement) }
  demandStated(agreed, shared.threshold)
  for (const [at, key] of shared.signers.entries())
    demand(
      isSigned(election.group, key, setupMessage(signatures.statement), signatures.setup[at]),
      `teller ${at + 1} has not signed the set-up`,
      'setup',
    )
  return agreed
}

/** The same from the texts of the election and its trustees. */
export function checkSetup(text: string, trustees: string, signatures: Signatures): Agreed {
  const election = readElection(text)
  return agreedBy(election, readTrustees(election.group, trustees), signatures)
}

/** The places, from 1, of the tellers who have signed the tally of the ballots with these tracking codes. */
export function tallySigners(
  { election, signers }: Agreed,
  { statement, tally }: Signatures,
  event: string,
  codes: readonly string[],
): number[] {
  const message = tallyMessage(statement, event, codes)
  return signers.flatMap((key, at) => (isSigned(election.group, key, message, tally[at]) ? [at + 1] : []))
}
