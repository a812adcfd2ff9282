import { randomBytes } from 'node:crypto'
import type { ISql } from 'postgres'
import { hashOf } from '../../edge/tokens/secret.ts'
import type { Unfinished } from '../../hub/door.ts'
import type { Act } from '../../secretariat/activity/record.ts'
import { lockRoll } from '../../secretariat/keys/roll-lock.ts'
import { notAllowed, Refusal } from '../refusal.ts'
import { maxTokenName, type TokenData } from './data.ts'

export type NewToken = Pick<TokenData, 'name' | 'mayWrite' | 'readsGroups' | 'readsMembers'>

const namePattern = /^[\p{L}\p{M}\p{N} ._-]+$/u

export function actOfNewToken({ mayWrite, readsMembers }: NewToken): Act {
  if (mayWrite) return 'writingTokenMade'
  return readsMembers ? 'memberTokenMade' : 'readingTokenMade'
}

/** Returns the secret, which is not stored. `maker` is an administrator's id, or null for the command line. */
export async function createToken(
  tx: ISql,
  { name, mayWrite, readsGroups, readsMembers }: NewToken,
  maker: number | null,
): Promise<string> {
  if (!namePattern.test(name) || name.length > maxTokenName)
    throw new Refusal(
      400,
      'tokenName',
      `a token's name has up to ${maxTokenName} letters, digits, spaces, dots and hyphens`,
    )
  await lockRoll(tx)
  // Their role may have changed while this waited for the lock.
  const [administrator] =
    await tx`select from plenum.organiser where id = ${maker} and role = 'administrator'`
  if (maker !== null && !administrator) throw notAllowed()
  // The prefix lets scanners find a token that was published by mistake.
  const secret = `plenum_${randomBytes(32).toString('base64url')}`
  const { count } = await tx`
    insert into plenum.api_token (name, hash, may_write, reads_groups, reads_members, organiser_id)
    values (${name}, ${hashOf(secret)}, ${mayWrite}, ${readsGroups}, ${readsMembers}, ${maker}) on conflict (name) do nothing`
  if (count === 0)
    throw new Refusal(409, 'tokenTaken', 'there is a token of this name: revoke it, or choose another name')
  return secret
}

export async function listTokens(sql: ISql): Promise<TokenData[]> {
  return await sql<TokenData[]>`
    select t.id, t.name, may_write "mayWrite", reads_groups "readsGroups", reads_members "readsMembers",
      o.name maker, to_json(t.created_at) "createdAt", to_json(used_at) "usedAt"
    from plenum.api_token t left join plenum.organiser o on o.id = t.organiser_id order by t.id`
}

export async function revokeToken(tx: ISql, id: number | null): Promise<void> {
  await lockRoll(tx)
  const { count } = await tx`delete from plenum.api_token where id = ${id}`
  if (count === 0) throw new Refusal(404, 'noToken', 'there is no such token')
}

export async function revokeTokensOf(tx: ISql, organiser: string): Promise<void> {
  await tx`delete from plenum.api_token where organiser_id in (select id from plenum.organiser where name = ${organiser})`
}

/** Writes at most once a minute. */
export async function noteTokenUse(sql: ISql, id: number): Promise<void> {
  await sql`
    update plenum.api_token set used_at = now() where id = ${id} and (used_at > now() - interval '1 minute') is not true`
}

export async function describeRestoredTokens(sql: ISql): Promise<Unfinished[]> {
  return (await listTokens(sql)).map(({ name }) => ({
    text: `the token "${name}" works, even if it was revoked since`,
    isAtStake: false,
  }))
}
