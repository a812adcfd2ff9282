// Organisers are found by their account alone, never by an address.
import type { ISql } from 'postgres'
import { accountKey } from '../list/accounts.ts'
import { endSignIns, newSession } from '../organisers.ts'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import type { Mismatch } from './members.ts'
import { hasAccount, type Visitor } from './visitor.ts'
import { revokeTokensOf } from '../tokens/store.ts'

type Listed = Readonly<{ id: number; account: string | null; subject: string | null }>

/** Returns the secret of a new session. */
export async function admitOrganiser(
  tx: ISql,
  issuer: string,
  visitor: Visitor,
): Promise<{ secret: string } | Mismatch> {
  await lockRoll(tx)
  const all = await tx<Listed[]>`
    select o.id, account, subject from plenum.organiser o left join plenum.identity on organiser_id = o.id and issuer = ${issuer}`
  const known = all.find(({ subject }) => subject === visitor.subject)
  if (known) return { secret: await newSession(tx, known.id, 'provider') }
  const [found, other] = all.filter(({ account }) => account !== null && hasAccount(visitor, account))
  if (!found) return 'unknown'
  if (other) return 'shared'
  if (found.subject !== null) return 'otherAccount'
  await endSignIns(tx, found.id)
  await tx`insert into plenum.identity (issuer, subject, organiser_id, way) values (${issuer}, ${visitor.subject}, ${found.id}, 'account')`
  return { secret: await newSession(tx, found.id, 'provider') }
}

/** Whoever has signed in with the former account is signed out, and keeps no token. */
export async function storeOrganiserAccount(tx: ISql, name: string, account: string | null): Promise<void> {
  await lockRoll(tx)
  const [taken] =
    await tx`select from plenum.organiser where lower(account collate "C") = ${accountKey(account)} and name <> ${name}`
  if (taken) throw new Refusal(409, 'organiserAccountTaken', 'another organiser has this account')
  const [former] = await tx<
    Pick<Listed, 'id' | 'account'>[]
  >`select id, account from plenum.organiser where name = ${name}`
  if (!former || former.account === account) return
  await tx`update plenum.organiser set account = ${account} where id = ${former.id}`
  await endSignIns(tx, former.id)
  if (former.account !== null) await revokeTokensOf(tx, name)
}
