// What votes and minutes need to know of the provider by which people sign in.
import type { ISql, PendingQuery, Row } from 'postgres'

type StoredProvider = Readonly<{
  issuer: string
  client: string | null
  label: string
  claim: string
  isOnlyWay: boolean
  downSince: string | null
}>

export const readProvider = async (sql: ISql): Promise<StoredProvider | undefined> =>
  (
    await sql<
      StoredProvider[]
    >`select issuer, client, label, claim, is_only_way "isOnlyWay", to_json(down_since) "downSince" from plenum.provider`
  )[0]

/** SQL for whether the holder of key `k` finds a vote by signing in: they have an account of their own, and no mail can reach them. */
export const comesBySignIn = (
  sql: ISql,
): PendingQuery<Row[]> => sql`(exists (select from plenum.provider) and (k.member_id in (
  select min(member_id) from plenum.member where account is not null group by lower(account collate "C")
  having count(*) = 1 and (count(email) = 0 or not exists (select from plenum.mail_server)))) is true)`
