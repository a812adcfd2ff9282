// The keys that a member has fetched by signing in last only as long as the binding to that account.
import type { ISql } from 'postgres'
import { accountKey } from '../list/accounts.ts'
import { giveKeys } from '../roll.ts'

/** A link that went to this address is replaced by `giveKeys`, and never comes back, because no member can have it. */
const nobodysAddress = ''

/** Returns whether any key has to be replaced. Then call `giveKeys` before the commit. */
export async function endBindings(tx: ISql, members: number[]): Promise<boolean> {
  if (members.length === 0) return false
  await tx`delete from plenum.identity where member_id = any(${members}::int[])`
  const { count } = await tx`
    update plenum.invitation set address = ${nobodysAddress} where by_sign_in and member_id = any(${members}::int[])`
  return count > 0
}

type Reachable = Readonly<{ id: number; email: string | null; account?: string | null | undefined }>

/** The members whose binding does not outlast these changes. Call it before they are stored. */
export async function findEndingBindings(sql: ISql, changed: readonly Reachable[]): Promise<number[]> {
  const coming = new Map(changed.map((one) => [one.id, one]))
  const bound = await sql<(Reachable & { way: string })[]>`
    select member_id id, email, account, way from plenum.identity join plenum.member using (member_id)
    where member_id = any(${[...coming.keys()]}::int[])`
  return bound
    .filter(({ id, email, account, way }) => {
      const after = coming.get(id)
      // Otherwise an organiser could keep a vote by changing an address and changing it back.
      const hasMoved = way !== 'account' && email?.toLowerCase() !== after?.email?.toLowerCase()
      return hasMoved || accountKey(account) !== accountKey(after?.account)
    })
    .map(({ id }) => id)
}

/**
 * An account that an organiser has entered since the meeting was made does not share a link that has gone out: it gets a
 * new one. So the member notices, and a vote over their answer is an incident.
 */
export async function replaceEarlierLink(tx: ISql, meeting: number, member: number): Promise<void> {
  const [change] = await tx<{ organiser: string | null }[]>`
    select organiser from plenum.link_log where meeting_id = ${meeting} and action = 'accountChanged'
      and coalesce(member_id = ${member}, true) order by member_id is null, id desc limit 1`
  if (!change) return
  const { count } = await tx`
    update plenum.invitation set address = ${nobodysAddress} where not by_sign_in and key_id in (
      select k.id from membership_membermeetingkey k join membership_meeting m on m.id = k.meeting_id
      where m.id = ${meeting} and m.state < 2 and k.member_id = ${member})`
  if (count > 0) await giveKeys(tx, change.organiser)
}

export async function noteFetched(tx: ISql, keyId: number): Promise<void> {
  await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, by_sign_in, is_private)
    select id, meeting_id, member_id, true, mails_only from membership_membermeetingkey, plenum.association where id = ${keyId}
    on conflict (key_id) do update set by_sign_in = true, is_private = known.is_private or excluded.is_private`
}
