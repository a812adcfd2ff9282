// Organisers are found by their account alone, never by an address.
import type { ISql } from 'postgres'
import { accountKey } from '../list/accounts.ts'
import { endSignIns, newSession } from '../organisers.ts'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import { type Binding, type BindingScope, type Candidate, decideAdmission, isOfSubject } from './admission.ts'
import { bindingJson, storeBinding } from './bindings.ts'
import type { Mismatch } from './data.ts'
import { clearLockouts, noteLockouts } from './lockouts.ts'
import { hasAccount, type Visitor } from './visitor.ts'
import { revokeTokensOf } from '../tokens/store.ts'

type Listed = Readonly<{ id: number; account: string | null; binding: Binding | null }>

/** Returns the secret of a new session. */
export async function admitOrganiser(
  tx: ISql,
  scope: BindingScope,
  visitor: Visitor,
): Promise<{ secret: string } | Mismatch> {
  await lockRoll(tx)
  const all = await tx<Listed[]>`
    select id, account, (select ${bindingJson(tx)} from plenum.identity i where organiser_id = o.id) binding
    from plenum.organiser o order by id`
  const candidates = all.map(({ id, account, binding }): Candidate => ({
    id,
    binding,
    isPresent: true,
    fits: account !== null && hasAccount(visitor, account) ? 'account' : null,
  }))
  const { admitted, lockedOut, cause } = decideAdmission(candidates, scope, visitor.subject)
  await noteLockouts(tx, 'organiser_id', lockedOut, { account: visitor.shownAs, cause })
  if (!admitted) return cause
  if (!isOfSubject(admitted.binding, scope, visitor.subject)) await endSignIns(tx, admitted.id)
  await storeBinding(tx, 'organiser_id', admitted, { scope, visitor })
  return { secret: await newSession(tx, admitted.id, 'provider') }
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
  if (!former) return
  await clearLockouts(tx, 'organiser_id', [former.id])
  if (former.account === account) return
  await tx`update plenum.organiser set account = ${account} where id = ${former.id}`
  await endSignIns(tx, former.id)
  if (former.account !== null) await revokeTokensOf(tx, name)
}
