import type { ISql, PendingQuery, Row } from 'postgres'
import type { AssociationConfig } from './flags.ts'
import { Refusal } from './refusal.ts'
import { boardNames } from '../secretariat/group-data.ts'

/** The board's name follows the association's language, until somebody gives it another. */

/** `name` is empty, and `zone` null, until an organiser has given them. */
export type Settings = Readonly<{ name: string; language: string; zone: string | null }>

/** Whether `plenum init` has made this database Plenum's own. It works on any database. */
export async function isOwn(sql: ISql): Promise<boolean> {
  const [table] = await sql`select where to_regclass('plenum.association') is not null`
  return table !== undefined && (await sql`select from plenum.association`).length > 0
}

export async function readSettings(sql: ISql): Promise<Settings> {
  const [row] = await sql<Settings[]>`select name, language, zone from plenum.association`
  if (!row) throw new Error("the database is not Plenum's own")
  return row
}

/** Keeps others from changing the settings, the postal address and the legal texts until the transaction ends. */
export async function lockSettings(tx: ISql): Promise<void> {
  await tx`select from plenum.association for no key update`
}

export async function storeSettings(sql: ISql, { name, language, zone }: Settings): Promise<void> {
  // Every start evaluates this file, for `isOwn`.
  const { unlistDecisions, renameInComingMeetings } = await import('../meeting/api.ts')
  if (zone !== null) await requireZone(sql, zone)
  await renameInComingMeetings(sql, name)
  if (language !== (await readSettings(sql)).language) await unlistDecisions(sql)
  await sql`update plenum.association set name = ${name}, language = ${language}, zone = ${zone}`
  const board = new Map(Object.entries(boardNames)).get(language) ?? boardNames.en
  await sql`
    update plenum.member_group set name = ${board} where is_board and listed_as is null
      and name = any(${Object.values(boardNames)}::text[])
      and not exists (select from plenum.member_group where lower(${board}) in (lower(name), lower(listed_as)))`
}

export async function readPostalAddress(sql: ISql): Promise<string> {
  const [row] = await sql<{ address: string }[]>`select postal_address address from plenum.association`
  return row?.address ?? ''
}

export async function storePostalAddress(sql: ISql, address: string): Promise<void> {
  await sql`update plenum.association set postal_address = ${address}`
}

/** Returns the database's name for a zone. What is stored is the browser's, which may be another. */
export async function requireZone(sql: ISql, zone: string): Promise<string> {
  const [{ known }] = await sql<[{ known: string | null }]>`select plenum.known_zone(${zone}) known`
  if (known === null)
    throw new Refusal(400, 'invalid', `the database does not know the zone ${zone}`, { field: 'zone' })
  return known
}

/** SQL for the present day in the association's zone. */
export const today = (sql: ISql): PendingQuery<Row[]> => sql`(
  select (now() at time zone coalesce(plenum.known_zone(zone), current_setting('timezone')))::date from plenum.association)`

/** Keeps the server's address, so that commands print the right links without the server's flags. */
export async function rememberUrl(sql: ISql, { url, ownUrl }: AssociationConfig): Promise<void> {
  await sql`update plenum.association set url = ${url ?? ownUrl}`
}

/** The address with which links begin, without a slash at its end. */
export async function baseUrl(sql: ISql, { url, ownUrl }: AssociationConfig): Promise<string> {
  return url ?? (await rememberedUrl(sql)) ?? ownUrl
}

export async function rememberedUrl(sql: ISql): Promise<string | null> {
  const [row] = await sql<{ url: string | null }[]>`select url from plenum.association`
  return row?.url ?? null
}
