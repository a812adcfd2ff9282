// Stores whether the provider is down, for all nodes.
import type { ISql, Sql } from 'postgres'
import { holdMeetingWrites, isOpenVote, recordProviderOutage, recordSignInLimit } from '../../meeting/api.ts'

/** What shows an outage. It is `refuted` once a sign-in has worked, until the next probe. */
export type Evidence = 'probe' | 'signIn' | 'refuted'

export type Outage = Readonly<{ cause: string | null; evidence: Evidence; isProvoked: boolean }>
export type StoredHealth = Outage & Readonly<{ isDown: boolean; isFlooded: boolean; usual: string[] | null }>

export async function readHealth(sql: ISql): Promise<StoredHealth | undefined> {
  const [health] = await sql<StoredHealth[]>`
    select down_since is not null "isDown", down_cause cause, evidence, is_provoked "isProvoked",
      (flooded_at > now() - interval '1 hour') is true "isFlooded", usual_faults usual
    from plenum.provider`
  return health
}

export async function readOpenVotes(sql: ISql): Promise<number[]> {
  const votes = await sql<
    { id: number }[]
  >`select meeting_id::int id from plenum.long_vote v where ${isOpenVote(sql)}`
  return votes.map(({ id }) => id)
}

/** Returns false if one is under way already. */
export async function beginOutage(sql: ISql, { cause, evidence, isProvoked }: Outage): Promise<boolean> {
  const { count } = await sql`
    update plenum.provider set down_since = now(), down_cause = ${cause}, evidence = ${evidence}, is_provoked = ${isProvoked}
    where down_since is null`
  return count > 0
}

export async function changeEvidence(sql: ISql, from: readonly Evidence[], to: Evidence): Promise<void> {
  await sql`update plenum.provider set evidence = ${to} where down_since is not null and evidence in ${sql(from)}`
}

/** Ends an outage without an incident. */
export async function forgetOutage(sql: ISql): Promise<void> {
  await sql`update plenum.provider set down_since = null, down_cause = null, evidence = default, is_provoked = default`
}

async function recordInOpenVotes(
  sql: Sql,
  record: (tx: ISql, meeting: number) => Promise<void>,
): Promise<void> {
  for (const meeting of await readOpenVotes(sql))
    await sql.begin(async (tx) => {
      await holdMeetingWrites(tx, meeting)
      await record(tx, meeting)
    })
}

export const storeTurnedAway = (sql: Sql): Promise<void> => recordInOpenVotes(sql, recordSignInLimit)

export async function endOutage(sql: Sql): Promise<void> {
  await recordInOpenVotes(sql, recordProviderOutage)
  await forgetOutage(sql)
}

export async function storeUsualFaults(sql: ISql, usual: readonly string[]): Promise<void> {
  await sql`update plenum.provider set usual_faults = ${JSON.stringify(usual)}::text::jsonb`
}

export async function storeFlood(sql: ISql): Promise<void> {
  await sql`update plenum.provider set flooded_at = now()`
}
