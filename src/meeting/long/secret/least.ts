// The least number of ballots, below which a secret vote is not decrypted.

import type { ISql } from 'postgres'
import type { Happening } from '../../incidents/kinds.ts'
import type { Vote } from '../read.ts'

/** Null if enough ballots are cast. One without weight adds nothing to the totals, so it hides no other. */
export async function readShortfall(
  sql: ISql,
  { meeting, terms: { leastBallots: least } }: Pick<Vote, 'meeting' | 'terms'>,
): Promise<Happening | null> {
  if (least === undefined) return null
  const [{ ballots }] = await sql<[{ ballots: number }]>`
    select count(*)::int ballots from plenum.election_credential
    where meeting_id = ${meeting} and ballots > 0 and shares is distinct from 0`
  return ballots < least ? { type: 'fewBallots', ballots, least } : null
}
