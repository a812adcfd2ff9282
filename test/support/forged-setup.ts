// Stores the set-ups that a dishonest or an older server would, in a test's own database.
import { readArchive } from '../../src/belenios/archive.ts'
import { compact, hexHash } from '../../src/belenios/hashes.ts'
import { followed, toDecrypt } from '../../src/belenios/make-count.ts'
import { decryptionOf } from '../../src/belenios/make-decryption.ts'
import { makeSecondProofs } from '../../src/belenios/signed/make.ts'
import { credentialsText } from '../../src/belenios/make-setup.ts'
import { setupCodeOf, setupMessage, tallyMessage } from '../../src/belenios/signed/statements.ts'
import { channelOf, shareIn } from '../../src/belenios/teller.ts'
import { writeEvent } from '../../src/belenios/write.ts'
import { written } from '../../src/belenios/written.ts'
import type { Electorate } from './election.ts'

/** A teller's signature without any check of the weights, as an older page gives it. */
export const signBlindly = (people: Electorate, member: number, message: string): string =>
  written(channelOf({ group: 'Ed25519' }, people.codes.get(member)).sign(message).signature)

/** The proposal with another description of the election, and a statement that fits it. */
export function reworded({ election, statement }, change: (text: string) => string) {
  const changed = change(election)
  const fingerprint = compact(hexHash(changed))
  return { election: changed, statement: JSON.stringify({ ...JSON.parse(statement), fingerprint }) }
}

export const withoutShares = (text: string): string => text.replace(/\\n\\nShares per.*? in all\./, '')

/** Replaces the stored set-up. These tellers have signed it. */
export async function storeSetup(
  people: Electorate,
  { election, statement },
  signers: number[],
): Promise<void> {
  const { id, club } = people.vote
  await club.db.sql.begin(async (tx) => {
    await tx`
      update plenum.election set description = ${election}, statement = ${statement}, setup_code = ${setupCodeOf(statement)},
        stage = case when stage = 'keys' and tellers = ${signers.length} then 'ready' else stage end
      where meeting_id = ${id}`
    for (const member of signers)
      await tx`
        update plenum.election_teller set setup = ${signBlindly(people, member, setupMessage(statement))}
        where meeting_id = ${id} and member_id = ${member}`
  })
}

/** Gives members of an open vote without ballots other weights, as if the tellers had been handed those credentials to sign. */
export async function hideWeights(people: Electorate, weights: Record<number, bigint>): Promise<void> {
  const { id, club } = people.vote
  const { sql } = club.db
  const rows =
    await sql`select credential, member_id from plenum.election_credential where meeting_id = ${id}`
  const [{ election, trustees, statement, seconds }] =
    await sql`select description election, trustees, statement, seconds::int from plenum.election where meeting_id = ${id}`
  const credentials = credentialsText({
    questions: [],
    credentials: rows.map(({ credential, member_id }) => ({ credential, weight: weights[member_id] ?? 1n })),
  })
  const { bytes } = writeEvent(seconds, null, { type: 'Setup', setup: { election, trustees, credentials } })
  const [{ hash }] = readArchive(bytes).events
  await sql`update plenum.election_event set bytes = ${Buffer.from(bytes)}, hash = ${hash} where meeting_id = ${id}`
  const stated = JSON.parse(statement)
  stated.credentials.hash = hexHash(credentials)
  await storeSetup(people, { election, statement: JSON.stringify(stated) }, [...people.codes.keys()])
}

export async function signTallyBlindly(people: Electorate, member: number): Promise<void> {
  const { signatures, event } = (await people.vote.as(member, 'signatures')).json
  const { codes } = (await people.vote.as(member, 'codes')).json
  const signature = signBlindly(people, member, tallyMessage(signatures.statement, event, codes))
  await people.asTeller(member, { step: 'tally', text: signature })
}

/** Decrypts without any check of the weights, as an older page does. */
export async function decryptBlindly(people: Electorate, member: number): Promise<void> {
  const { json: data } = await people.asTeller(member)
  const archive = await people.archive()
  const { audit } = followed(archive)
  const share = await shareIn(data, people.codes.get(member), data.turn.output, true)
  const text = await decryptionOf(audit.election, toDecrypt(audit), share)
  await people.asTeller(member, {
    step: 'decryption',
    text,
    proof: makeSecondProofs(archive, text, String(share)),
  })
}
