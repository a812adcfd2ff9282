// The tellers' signatures and the second proofs, as members and verifiers get them.

import type { ISql } from 'postgres'
import type { ProofFile } from '../../../belenios/signed/file.ts'
import type { Statement } from '../../../belenios/signed/statements.ts'
import type { StatedShares } from '../../../belenios/signed/weights.ts'
import type { ArchiveFacts } from '../../minutes/facts.ts'
import { canonical, sha256 } from '../../minutes/hashes.ts'
import type { SignedElection } from './data.ts'
import type { Election } from './read.ts'

/** Null unless a signed election has opened. */
export async function readSigned(sql: ISql, meeting: number): Promise<SignedElection | null> {
  const [row] = await sql<SignedElection[]>`
    select description election, trustees, tally_event "event", (
      select json_build_object('statement', e.statement, 'setup', json_agg(setup order by place),
        'tally', json_agg(tally order by place), 'shuffles', json_agg(shuffle_proof order by place))
      from plenum.election_teller where meeting_id = e.meeting_id) signatures
    from plenum.election e where meeting_id = ${meeting} and has_proofs and e.statement is not null`
  return row ?? null
}

/** The shares that the stored set-up states, with its number of voters. Null if it states none. */
export async function readStatedShares(
  sql: ISql,
  meeting: number,
): Promise<{ shares: StatedShares; voters: number } | null> {
  const [row] = await sql<{ text: string; statement: string }[]>`
    select description "text", statement from plenum.election where meeting_id = ${meeting} and statement is not null`
  if (!row) return null
  const { statedSharesIn } = await import('../../../belenios/signed/weights.ts')
  const shares = statedSharesIn(row)
  return shares && { shares, voters: (JSON.parse(row.statement) as Statement).voters }
}

/** The text of election.proofs.json, or null if there is none. Signed minutes name its hash, so no byte of it may ever change. */
export async function readProofFile(sql: ISql, meeting: number): Promise<string | null> {
  const [row] = await sql<Pick<ProofFile, 'decryptions'>[]>`
    select to_json(array[server_proofs] || array(
      select decryption_proof from plenum.election_teller where meeting_id = ${meeting} order by place)) decryptions
    from plenum.election where meeting_id = ${meeting} and has_proofs`
  const signatures = (await readSigned(sql, meeting))?.signatures ?? null
  return row ? canonical({ format: 'plenum-proofs-1', signatures, ...row } satisfies ProofFile) : null
}

/** What the minutes say of the tellers and of that file. A teller who has been renamed has the name that they signed. */
export async function readProofFacts(
  sql: ISql,
  { meeting, tellers, setupCode }: Election,
): Promise<Pick<ArchiveFacts, 'tellers' | 'proofs'>> {
  const [file, signed] = [await readProofFile(sql, meeting), await readSigned(sql, meeting)]
  const named = signed ? (JSON.parse(signed.signatures.statement) as Statement).tellers : tellers
  return {
    tellers: named.map(({ name }) => name),
    ...(file !== null && { proofs: { hash: sha256(file), ...(setupCode !== null && { setupCode }) } }),
  }
}
