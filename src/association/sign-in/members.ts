// Finds the member behind an account, and opens their page. It never makes a member, and never overwrites a binding that holds.
import type { ISql, PendingQuery, Row } from 'postgres'
import { hashOf } from '../../edge/tokens/secret.ts'
import { addressKey, readAddressKeys } from '../../secretariat/mail-address.ts'
import { newKey } from '../../secretariat/site-tables.ts'
import { accountKey } from '../list/accounts.ts'
import { giveKeys, isMemberOn, lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import { type BindingScope, bindingHolds, type Candidate, decideAdmission, isOfSubject } from './admission.ts'
import { bindingJson, endBindings, storeBinding } from './bindings.ts'
import { tellOfConnection } from './connections.ts'
import type { AccountData, Mismatch } from './data.ts'
import { noteLockouts, readLockout } from './lockouts.ts'
import { liftSuspensions, type PastEntry, readPastEntries } from './suspensions.ts'
import { hasAccount, type Visitor } from './visitor.ts'

type ListedMember = Omit<Candidate, 'fits'> & Readonly<{ account: string | null }>
type MemberCandidate = ListedMember & Candidate

/** `listed` are the members whom the visitor's account fits, or to whom it is or was bound. */
type Arrival = Readonly<{
  scope: BindingScope
  visitor: Visitor
  listed: readonly MemberCandidate[]
  past: readonly PastEntry[]
}>

const readListed = async (sql: ISql, ids: PendingQuery<Row[]>): Promise<ListedMember[]> =>
  await sql<ListedMember[]>`
    select member_id id, account, ${isMemberOn(sql, today(sql))} "isPresent",
      (select ${bindingJson(sql)} from plenum.identity i where i.member_id = m.member_id) binding
    from plenum.member m where member_id = any(array(${ids})) order by member_id`

async function findByAccount(
  tx: ISql,
  { issuer }: BindingScope,
  visitor: Visitor,
): Promise<MemberCandidate[]> {
  const found = await readListed(
    tx,
    tx`select member_id from plenum.identity where subject = ${visitor.subject} and issuer = ${issuer}
      union all select member_id from plenum.member
      where account is not null and lower(account collate "C") = any(${visitor.accounts.map(accountKey)}::text[])`,
  )
  return found.map((one) => ({
    ...one,
    fits: one.account !== null && hasAccount(visitor, one.account) ? 'account' : null,
  }))
}

/** An address stands in for no listed account, and for none that was disconnected: the same stranger would be back at once. */
async function findByAddress(tx: ISql, { addresses }: Visitor): Promise<MemberCandidate[]> {
  if (addresses.length === 0) return []
  const keyOf = await readAddressKeys(tx, tx`select email from plenum.member`)
  const all = await readListed(
    tx,
    tx`select member_id from plenum.member where ${keyOf(tx`email`)} = any(${addresses.map(addressKey)}::text[])`,
  )
  const present = all.filter(({ isPresent }) => isPresent)
  const found = present.length > 0 ? present : all
  const [only, other] = found
  if (only && !other) {
    const [wasDisconnected] =
      await tx`select from plenum.activity where member = ${only.id} and act = 'accountDisconnected' limit 1`
    if (wasDisconnected || only.account !== null) return []
  }
  return found.map((one) => ({ ...one, fits: 'address' }))
}

const isBoundTo = ({ binding }: ListedMember, scope: BindingScope, { subject }: Visitor): boolean =>
  bindingHolds(binding, scope) && isOfSubject(binding, scope, subject)

/** A suspended entry lets the account in only if the list speaks for that. */
const isClosed = ({ id, isPresent, fits }: Candidate, past: readonly PastEntry[]): boolean =>
  !isPresent && !fits && past.some((entry) => entry.id === id && entry.isSuspended)

async function matchMember(
  tx: ISql,
  { scope, visitor, listed, past }: Arrival,
): Promise<Candidate | Mismatch> {
  const isFound = listed.some((one) => one.isPresent && (one.fits || isBoundTo(one, scope, visitor)))
  const addressed = isFound || !scope.matchesAddresses ? [] : await findByAddress(tx, visitor)
  const open = listed.filter((one) => !isClosed(one, past))
  const { admitted, lockedOut, cause } = decideAdmission([...open, ...addressed], scope, visitor.subject)
  await noteLockouts(tx, 'member_id', lockedOut, { account: visitor.shownAs, cause })
  return admitted ?? cause
}

/** A link, which may have been forwarded, never overrules the account that the list has. */
async function matchConnecting(
  tx: ISql,
  { scope, visitor, listed }: Arrival,
  member: number,
): Promise<Candidate | Mismatch> {
  const [own] = await readListed(tx, tx`select ${member}::int`)
  if (!own) return 'unknown'
  if (isBoundTo(own, scope, visitor)) return { ...own, fits: null }
  const isListed = listed.some(({ id, fits }) => id === member && fits)
  if (listed.some((one) => one.isPresent && (isBoundTo(one, scope, visitor) || (one.fits && !isListed))))
    return 'taken'
  if (bindingHolds(own.binding, scope) || (own.account !== null && !isListed)) return 'otherAccount'
  return { ...own, fits: 'connected' }
}

/** Ends the bindings of this member or this account that no longer hold, and returns the id of the one that does. */
async function bindMember(
  tx: ISql,
  { scope, visitor, listed, past }: Arrival,
  member: Candidate,
): Promise<string> {
  const { id, fits } = member
  const isOwn = ({ binding }: Candidate): boolean => isOfSubject(binding, scope, visitor.subject)
  const lapsed = listed.filter((one) => one.id !== id && isOwn(one) && !bindingHolds(one.binding, scope))
  // An account that turns out to be another member's does not get its suspended entries back.
  const isBack = past.some((entry) => entry.id === id)
  const forfeited = isBack ? [] : listed.filter((one) => isClosed(one, past))
  const ending = [...lapsed, ...forfeited, ...(member.binding && !isOwn(member) ? [member] : [])].map(
    (one) => one.id,
  )
  if (await endBindings(tx, ending)) await giveKeys(tx, null, { members: ending })
  if (past.some(({ isSuspended }) => isSuspended))
    await liftSuspensions(tx, { issuer: scope.issuer, subject: visitor.subject })
  if (!isOwn(member) && fits !== 'account')
    await tellOfConnection(tx, id, visitor.shownAs, fits === 'address')
  return await storeBinding(tx, 'member_id', member, { scope, visitor })
}

/** Returns the secret of the member's page, which lasts an hour. `connecting` is a member who has shown their mailed link to it. */
export async function admitMember(
  tx: ISql,
  scope: BindingScope,
  visitor: Visitor,
  connecting: number | null,
): Promise<{ secret: string } | Mismatch> {
  // A change of the list either is seen here, or ends this binding.
  await lockRoll(tx)
  const past = await readPastEntries(tx, { issuer: scope.issuer, subject: visitor.subject })
  const arrival = { scope, visitor, past, listed: await findByAccount(tx, scope, visitor) }
  const member =
    connecting === null ? await matchMember(tx, arrival) : await matchConnecting(tx, arrival, connecting)
  if (typeof member === 'string') return member
  const binding = await bindMember(tx, arrival, member)
  const secret = newKey()
  await tx`insert into plenum.home_pass (hash, identity_id, expires_at) values (${hashOf(secret)}, ${binding}, now() + interval '1 hour')`
  await tx`
    insert into plenum.sign_in as known (member_id, day, account) values (${member.id}, ${today(tx)}, ${visitor.shownAs})
    on conflict (member_id, day, account) do update set times = known.times + 1`
  return { secret }
}

export const isAddressNeeded = async (sql: ISql): Promise<boolean> =>
  (await sql`select from plenum.member where account is null and email is not null limit 1`).count > 0

export async function readAccountData(
  sql: ISql,
  scope: BindingScope | undefined,
  member: number,
): Promise<AccountData | null> {
  const [listed] = await readListed(sql, sql`select ${member}::bigint`)
  if (!listed) return null
  const { binding } = listed
  const holds = scope !== undefined && bindingHolds(binding, scope)
  return {
    binding: binding && { account: binding.account, way: binding.way, holds },
    lockout: await readLockout(sql, member),
  }
}

export type OwnSignIns = Readonly<{
  /** The account that signs in as this member. */
  account: string | null
  mayConnect: boolean
  days: readonly Readonly<{ day: string; account: string; times: number }>[]
}>

export async function readOwnSignIns(
  sql: ISql,
  scope: BindingScope | undefined,
  member: number,
): Promise<OwnSignIns> {
  const [listed] = scope ? await readListed(sql, sql`select ${member}::int`) : []
  const account =
    scope && listed?.binding && bindingHolds(listed.binding, scope) ? listed.binding.account : null
  const days = await sql<OwnSignIns['days']>`
    select day::text, account, times from plenum.sign_in where member_id = ${member} order by 1 desc, 2`
  return { account, mayConnect: account === null && listed?.account === null, days }
}
