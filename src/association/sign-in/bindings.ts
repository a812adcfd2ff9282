// The keys that a member has fetched by signing in last only as long as the binding to that account.
import type { ISql, PendingQuery, Row } from 'postgres'
import { newKey } from '../../secretariat/site-tables.ts'
import { accountKey } from '../list/accounts.ts'
import { giveKeys } from '../roll.ts'
import { type BindingScope, bindingHolds, type Candidate } from './admission.ts'
import { clearLockouts, type PersonColumn } from './lockouts.ts'
import type { Visitor } from './visitor.ts'

/** A link that went to this address is replaced by `giveKeys`, and never comes back, because no member can have it. */
const nobodysAddress = ''

/** SQL for row `i` of `plenum.identity` as a `Binding`. */
export const bindingJson = (sql: ISql): PendingQuery<Row[]> => sql`json_build_object(
  'id', i.id, 'issuer', i.issuer, 'client', i.client, 'claim', i.claim, 'subject', i.subject, 'way', i.way, 'account', i.shown_as)`

/** The other entries to which the account of this member is bound. */
export async function readOtherEntries(sql: ISql, member: number): Promise<number[]> {
  const rows = await sql<{ id: number }[]>`
    select other.member_id id from plenum.identity own join plenum.identity other using (subject, issuer, client, claim)
    where own.member_id = ${member}::bigint and other.member_id <> own.member_id order by 1`
  return rows.map(({ id }) => id)
}

/** Binds the visitor to the person as whom they are admitted, or brings their binding up to date. Returns its id. */
export async function storeBinding(
  tx: ISql,
  column: PersonColumn,
  { id, binding, fits }: Candidate,
  { scope, visitor }: Readonly<{ scope: BindingScope; visitor: Visitor }>,
): Promise<string> {
  if (binding && bindingHolds(binding, scope)) {
    if (binding.account !== visitor.shownAs)
      await tx`update plenum.identity set shown_as = ${visitor.shownAs} where id = ${binding.id}`
    return binding.id
  }
  const { issuer, client, claim } = scope
  const row = { issuer, client, claim, subject: visitor.subject, shown_as: visitor.shownAs, way: fits }
  const [stored] = await tx<[{ id: string }]>`
    insert into plenum.identity ${tx({ ...row, [column]: id })}
    on conflict (${tx(column)}) do update set ${tx(row)} returning id`
  await clearLockouts(tx, column, [id])
  return stored.id
}

/**
 * Gives new secrets to the keys that went out only by signing in, also in meetings that are over. Nobody else has those,
 * and the member can fetch them again, so this is not told as a replaced link.
 */
export async function renewFetchedKeys(tx: ISql, members: number[]): Promise<void> {
  const fetched = await tx<{ id: number }[]>`
    select key_id id from plenum.invitation where member_id = any(${members}::int[]) and by_sign_in
      and num_nonnulls(address, sent_at, exported_at, printed_at, claim) = 0`
  await tx`
    with renewed (id, key) as (select * from unnest(${fetched.map(({ id }) => id)}::int[], ${fetched.map(() => newKey())}::text[])),
      suspended as (update plenum.suspended_key set key = renewed.key from renewed where key_id = renewed.id)
    update membership_membermeetingkey k set key = renewed.key from renewed where k.id = renewed.id`
}

/** Of one meeting, or of all. Returns whether any key has to be replaced. Then call `giveKeys` before the commit. */
export async function withdrawFetchedLinks(tx: ISql, members: number[], meeting?: number): Promise<boolean> {
  if (members.length === 0) return false
  const { count } = await tx`
    update plenum.invitation set address = ${nobodysAddress}
    where by_sign_in and member_id = any(${members}::int[]) and coalesce(meeting_id = ${meeting ?? null}::bigint, true)`
  return count > 0
}

/** Returns whether any key has to be replaced. Then call `giveKeys` before the commit. */
export async function endBindings(tx: ISql, members: number[]): Promise<boolean> {
  if (members.length === 0) return false
  await clearLockouts(tx, 'member_id', members)
  await renewFetchedKeys(tx, members)
  const hasLinks = await withdrawFetchedLinks(tx, members)
  await tx`
    with ended as (delete from plenum.identity where member_id = any(${members}::int[]) returning *)
    insert into plenum.former_identity select subject, issuer, member_id, clock_timestamp() from ended
    on conflict (subject, issuer, member_id) do update set ended_at = excluded.ended_at`
  return hasLinks
}

/** Whoever had a member's mail may have connected their own account with it. */
export async function endBindingByLink(tx: ISql, member: number, organiser: string): Promise<void> {
  const [isByLink] = await tx`select from plenum.identity where member_id = ${member} and way = 'connected'`
  if (isByLink && (await endBindings(tx, [member]))) await giveKeys(tx, organiser, { members: [member] })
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
  if (count > 0) await giveKeys(tx, change.organiser, { members: [member], meeting })
}

export async function noteFetched(tx: ISql, keyId: number): Promise<void> {
  await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, by_sign_in, is_private)
    select id, meeting_id, member_id, true, mails_only from membership_membermeetingkey, plenum.association where id = ${keyId}
    on conflict (key_id) do update set by_sign_in = true, is_private = known.is_private or excluded.is_private`
}
