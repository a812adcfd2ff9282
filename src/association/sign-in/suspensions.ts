// When the list ends a member's binding, the account may be a stranger's, or only have a new name. So its former entries, which
// may have its place in a running vote, are suspended until it next gets in. They stay bound, or whoever has taken their outdated
// account names would get them. A suspended binding has a row in `former_identity` whose end is still open: 'infinity'.
import type { ISql } from 'postgres'
import { recordSideEffects } from '../../secretariat/activity/record.ts'
import { isMemberOn } from '../roll.ts'
import { today } from '../settings.ts'
import { renewFetchedKeys, withdrawFetchedLinks } from './bindings.ts'

type Account = Readonly<{ issuer: string; subject: string }>

/** Call it before the bindings of `ending` end. Call `giveKeys` for the returned entries before the commit. */
export async function suspendFormerEntries(tx: ISql, ending: number[]): Promise<number[]> {
  if (ending.length === 0) return []
  // These are the other entries of each account that loses all of its present ones.
  const entries = await tx<{ member: number; name: string }[]>`
    select member_id member, shown_as as name from plenum.identity
    where member_id <> all(${ending}::int[]) and (subject, issuer, client, claim) in (
      select subject, issuer, client, claim from plenum.identity join plenum.member using (member_id)
      where ${isMemberOn(tx, today(tx))} group by 1, 2, 3, 4 having every(member_id = any(${ending}::int[])))
    order by 1`
  if (entries.length === 0) return []
  const members = entries.map(({ member }) => member)
  await tx`
    insert into plenum.former_identity
    select subject, issuer, member_id, 'infinity' from plenum.identity where member_id = any(${members}::int[])
    on conflict (subject, issuer, member_id) do update set ended_at = excluded.ended_at`
  await tx`delete from plenum.home_pass using plenum.identity where id = identity_id and member_id = any(${members}::int[])`
  await renewFetchedKeys(tx, members)
  await withdrawFetchedLinks(tx, members)
  // The minutes of a running vote name its voters by these.
  await recordSideEffects(tx, 'accountDisconnected', entries)
  return members
}

/** The entries whose binding to this account has ended, or is suspended. */
export type PastEntry = Readonly<{ id: number; isSuspended: boolean }>

export const readPastEntries = async (sql: ISql, { issuer, subject }: Account): Promise<PastEntry[]> =>
  await sql<PastEntry[]>`
    select member_id id, ended_at = 'infinity' "isSuspended" from plenum.former_identity
    where subject = ${subject} and issuer = ${issuer}`

export async function liftSuspensions(tx: ISql, { issuer, subject }: Account): Promise<void> {
  await tx`delete from plenum.former_identity where subject = ${subject} and issuer = ${issuer} and ended_at = 'infinity'`
}
