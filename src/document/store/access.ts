import type { ISql } from 'postgres'
import { hashOf } from '../../edge/tokens/secret.ts'
import { createWithin, type Store } from './documents.ts'

export type TokenDraft = Readonly<{
  token: Buffer
  document: string
  user: string
  permissions: string
  expiresAt: Date
  /** The contents of a document to create; null creates none. */
  contents: Buffer | null
}>

/**
 * Stores a token and, if contents are given, creates its document, atomically. Returns false if the token
 * exists and has not expired, or if the document to create exists.
 */
export async function addToken({ sql, epoch }: Store, draft: TokenDraft): Promise<boolean> {
  const { document, user, permissions, contents } = draft
  const made = await sql
    .begin(async (tx) => {
      await tx`select plenum.fence(${epoch}::bigint)`
      const added = await tx`
      insert into plenum.document_token as known (hash, document, user_id, permissions, expires_at)
      values (${hashOf(draft.token)}, ${document}, ${user}, ${permissions}, ${draft.expiresAt.toISOString()}::timestamptz)
      on conflict (hash) do update set document = excluded.document, user_id = excluded.user_id,
        permissions = excluded.permissions, expires_at = excluded.expires_at
      where known.expires_at <= now()`
      if (added.count === 0) {
        await tx`
          select plenum.require_rows('plenum.document_token', count(*), 1) from plenum.document_token
          where hash = ${hashOf(draft.token)} and expires_at > now()`
        return false
      }
      if (contents === null) return true
      return await createWithin(tx, epoch, document, contents, null).then((isNew) => {
        if (!isNew) throw new NothingAdded()
        return true
      })
    })
    .catch((error: unknown) => {
      if (error instanceof NothingAdded) return false
      throw error
    })
  return made
}

/** Thrown to roll back the transaction. */
class NothingAdded extends Error {}

/** Changes the permissions of all of a user's tokens, and of JWTs issued so far. Returns the change's time. */
export async function updateUser({ sql, epoch }: Store, user: string, permissions: string): Promise<number> {
  const [row] = await sql<{ changedAt: number }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    tokens as (
      update plenum.document_token set permissions = ${permissions}
      where user_id = ${user} and (select ok from fenced) returning hash),
    users as (
      insert into plenum.document_user as known (id, permissions) select ${user}, ${permissions} from fenced where ok
      on conflict (id) do update set permissions = excluded.permissions, changed_at = now() returning id)
    select plenum.require_rows('plenum.document_user', (select count(*) from users), 1),
      plenum.require_rows('plenum.document_token', (select count(*) from tokens), count(*)),
      extract(epoch from now())::float8 as "changedAt"
    from plenum.document_token where user_id = ${user}`
  return row?.changedAt ?? 0
}

export type StoredToken = {
  hash: string
  document: string
  user: string
  permissions: string
  leftMs: number
  /** When its user was last changed, in Unix seconds. */
  changedAt: number | null
}

/** Looks up tokens by hash, including expired ones. */
export async function findTokens(sql: ISql, hashes: readonly string[]): Promise<Map<string, StoredToken>> {
  const rows = await sql<StoredToken[]>`
    select hash, document, user_id as user, permissions,
      (extract(epoch from expires_at - now()) * 1000)::float8 as "leftMs",
      (select extract(epoch from changed_at)::float8 from plenum.document_user where id = user_id) as "changedAt"
    from plenum.document_token where hash = any(${hashes as string[]}::text[])`
  return new Map(rows.map((row) => [row.hash, row]))
}

export type ChangedUser = { id: string; permissions: string; changedAt: number }

/** These users' permission overrides, each with its time in Unix seconds. */
export async function findUsers(sql: ISql, ids: readonly string[]): Promise<Map<string, ChangedUser>> {
  const rows = await sql<ChangedUser[]>`
    select id, permissions, extract(epoch from changed_at)::float8 as "changedAt"
    from plenum.document_user where id = any(${ids as string[]}::text[])`
  return new Map(rows.map((row) => [row.id, row]))
}

/** The hashes of tokens that expired more than `olderThanDays` ago, except those in `skipped`. */
export async function findExpiredTokens(
  sql: ISql,
  olderThanDays: number,
  skipped: readonly string[],
  limit: number,
): Promise<string[]> {
  const rows = await sql<{ hash: string }[]>`
    select hash from plenum.document_token
    where expires_at < now() - ${olderThanDays} * interval '1 day' and hash <> all(${skipped as string[]}::text[])
    order by expires_at limit ${limit}`
  return rows.map(({ hash }) => hash)
}

/** Atomically deletes those of these tokens that are still expired. Returns the count. */
export async function purgeTokens({ sql, epoch }: Store, hashes: readonly string[]): Promise<number> {
  const [row] = await sql<{ tokens: number }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    gone as (
      delete from plenum.document_token
      where hash = any(${hashes as string[]}::text[]) and expires_at < now() and (select ok from fenced)
      returning hash),
    found as materialized (
      select plenum.require_rows('plenum.document_token', (select count(*) from gone), count(*))
      from plenum.document_token where hash = any(${hashes as string[]}::text[]) and expires_at < now())
    select count(gone.*)::int tokens from found left join gone on true`
  return row?.tokens ?? 0
}
