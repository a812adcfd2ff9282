// Finds the member behind an account, and opens their page. It never makes a member, and never overwrites a binding.
import type { ISql } from 'postgres'
import { hashOf } from '../../edge/tokens/secret.ts'
import { addressKey, readAddressKeys } from '../../secretariat/mail-address.ts'
import { newKey } from '../../secretariat/site-tables.ts'
import { accountKey } from '../list/accounts.ts'
import { giveKeys, isMemberOn, lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import { endBindings } from './bindings.ts'
import { hasAccount, type Visitor } from './visitor.ts'

type Match = Readonly<{ member: number; way: 'account' | 'address' | 'connected' }>
type Binding = Readonly<{ id: string; member: number }>

/** `shared`: several people fit. `otherAccount`: the one who fits is bound to another. `taken`: it is another member's. */
export type Mismatch = 'unknown' | 'shared' | 'otherAccount' | 'taken'

/** Former members count only if no present one fits. No minutes name them, so such an entry could lock a voter out unseen. */
async function findByAccount(tx: ISql, visitor: Visitor): Promise<number[]> {
  const found = await tx<{ member: number; account: string; isPresent: boolean }[]>`
    select member_id member, account, ${isMemberOn(tx, today(tx))} "isPresent" from plenum.member
    where account is not null and lower(account collate "C") = any(${visitor.accounts.map(accountKey)}::text[])`
  const fitting = found.filter(({ account }) => hasAccount(visitor, account))
  const present = fitting.filter(({ isPresent }) => isPresent)
  return (present.length > 0 ? present : fitting).map(({ member }) => member)
}

async function matchByAddress(tx: ISql, { addresses }: Visitor): Promise<Match | Mismatch> {
  if (addresses.length === 0) return 'unknown'
  const keyOf = await readAddressKeys(tx, tx`select email from plenum.member`)
  const [found, other] = await tx<{ member: number; account: string | null }[]>`
    select member_id member, account from plenum.member where ${keyOf(tx`email`)} = any(${addresses.map(addressKey)}::text[])`
  if (other) return 'shared'
  return found?.account === null ? { member: found.member, way: 'address' } : 'unknown'
}

async function matchMember(tx: ISql, visitor: Visitor, connecting: number | null): Promise<Match | Mismatch> {
  const listed = await findByAccount(tx, visitor)
  if (connecting !== null)
    return listed.length === 0 || listed.includes(connecting)
      ? { member: connecting, way: 'connected' }
      : 'taken'
  const [member, other] = listed
  if (other !== undefined) return 'shared'
  return member === undefined ? await matchByAddress(tx, visitor) : { member, way: 'account' }
}

async function findOrBind(
  tx: ISql,
  issuer: string,
  visitor: Visitor,
  connecting: number | null,
): Promise<Binding | Mismatch> {
  const [known] = await tx<Binding[]>`
    select id, member_id member from plenum.identity where subject = ${visitor.subject} and issuer = ${issuer} and member_id is not null`
  if (known) return connecting === null || connecting === known.member ? known : 'taken'
  const match = await matchMember(tx, visitor, connecting)
  if (typeof match === 'string') return match
  const { member, way } = match
  const [earlier] = await tx<
    { issuer: string }[]
  >`select issuer from plenum.identity where member_id = ${member}`
  if (earlier?.issuer === issuer) return 'otherAccount'
  // A former provider's binding ends only now, so that a mistyped flag ends none.
  if (earlier && (await endBindings(tx, [member]))) await giveKeys(tx)
  const [made] = await tx<[Binding]>`
    insert into plenum.identity (issuer, subject, member_id, way) values (${issuer}, ${visitor.subject}, ${member}, ${way})
    returning id, member_id member`
  return made
}

/** Returns the secret of the member's page, which lasts an hour. `connecting` is a member who has shown their mailed link to it. */
export async function admitMember(
  tx: ISql,
  issuer: string,
  visitor: Visitor,
  connecting: number | null,
): Promise<{ secret: string } | Mismatch> {
  // A change of the list either is seen here, or ends this binding.
  await lockRoll(tx)
  const binding = await findOrBind(tx, issuer, visitor, connecting)
  if (typeof binding === 'string') return binding
  const secret = newKey()
  await tx`insert into plenum.home_pass (hash, identity_id, expires_at) values (${hashOf(secret)}, ${binding.id}, now() + interval '1 hour')`
  await tx`
    insert into plenum.sign_in as known (member_id, day, account) values (${binding.member}, ${today(tx)}, ${visitor.shownAs})
    on conflict (member_id, day, account) do update set times = known.times + 1`
  return { secret }
}

export async function endHomePass(tx: ISql, secret: string): Promise<void> {
  await tx`delete from plenum.home_pass where hash = ${hashOf(secret)}`
}

export const isAddressNeeded = async (sql: ISql): Promise<boolean> =>
  (await sql`select from plenum.member where account is null and email is not null limit 1`).count > 0

export type OwnSignIns = Readonly<{
  mayConnect: boolean
  days: readonly Readonly<{ day: string; account: string; times: number }>[]
}>

export async function readOwnSignIns(sql: ISql, member: number): Promise<OwnSignIns> {
  const unbound = await sql`
    select from plenum.member m, plenum.provider p where member_id = ${member}
      and not exists (select from plenum.identity where member_id = m.member_id and issuer = p.issuer)`
  const days = await sql<OwnSignIns['days']>`
    select day::text, account, times from plenum.sign_in where member_id = ${member} order by 1 desc, 2`
  return { mayConnect: unbound.count > 0, days }
}
