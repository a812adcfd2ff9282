import { createHash } from 'node:crypto'
import type { Fragment, ISql } from 'postgres'
import type { Store } from './documents.ts'

/** A document's name in the log and on the bus. It is a hash, because the id may be enough to open the document. */
export const hashOfId = (id: string): string => createHash('sha256').update(id).digest('base64url')

/** A document's room name, unique across all doors. `hasOwner` computes the same in SQL. */
export const roomOf = (id: string): string => `document.${hashOfId(id)}`

/** The SQL condition that a live node owns the document with this `id`, which holds while anybody has it open. */
export const hasOwner = (sql: ISql): Fragment => sql`
  coalesce((
    select plenum.node_lives(node) from plenum.room
    where name = 'document.' || translate(encode(sha256(convert_to(id, 'UTF8')), 'base64'), '+/=', '-_')), false)`

/**
 * Returns a store whose statements also fail unless `node` owns the document. The check is embedded in the epoch
 * expression, so that a standalone process's statements do not include it.
 */
export const ownedBy = ({ sql, epoch }: Store, id: string, node: number): Store => ({
  sql,
  epoch: sql`(case when plenum.require_owner(${roomOf(id)}, ${node}) then ${epoch}::bigint end)`,
})

/** Rejects as a write would if another process has taken over. */
export async function checkFence({ sql, epoch }: Store): Promise<void> {
  await sql`select plenum.fence(${epoch}::bigint)`
}

/** The room names of the documents that a node owns. */
export async function findClaims(sql: ISql, node: number): Promise<string[]> {
  const rows = await sql<{ name: string }[]>`
    select name from plenum.room where node = ${node} and name like 'document.%'`
  return rows.map(({ name }) => name)
}

/** Deletes the claims that no live node holds. Otherwise every id that a client ever requested would keep its row. */
export async function purgeClaims(sql: ISql): Promise<void> {
  await sql`
    delete from plenum.room where name in (
      select name from plenum.room where name like 'document.%' and not plenum.node_lives(node)
      for update skip locked)`
}
