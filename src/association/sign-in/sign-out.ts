// A pass opens its page for an hour, but can sign out for a day: a meeting or a ballot may take longer than the hour.
import type { ISql } from 'postgres'
import { signOutHours } from '../../access/find-caller.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import { lockRoll } from '../roll.ts'
import { readOtherEntries, renewFetchedKeys } from './bindings.ts'

export async function findSignedInMember(sql: ISql, pass: string): Promise<number | null> {
  const [found] = await sql<{ member: number }[]>`
    select member_id member from plenum.home_pass join plenum.identity on id = identity_id where hash = ${hashOf(pass)}`
  return found?.member ?? null
}

/** Ends all that signing in has opened for this account, on any device. Returns false if the pass is unknown. */
export async function signOut(tx: ISql, pass: string): Promise<boolean> {
  await lockRoll(tx)
  const member = await findSignedInMember(tx, pass)
  if (member === null) return false
  const members = [member, ...(await readOtherEntries(tx, member))]
  await tx`delete from plenum.home_pass using plenum.identity where id = identity_id and member_id = any(${members}::int[])`
  await renewFetchedKeys(tx, members)
  return true
}

export async function forgetOldPasses(sql: ISql): Promise<void> {
  await sql`delete from plenum.home_pass where expires_at < now() - make_interval(hours => ${signOutHours})`
}
