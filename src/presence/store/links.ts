import { randomBytes } from 'node:crypto'
import type { ISql, Sql } from 'postgres'
import type { Key } from './store.ts'

/** One side of a link: a person, or one of their devices. */
export type Party = Readonly<{ user: string; client: string | null }>

export type Side = 'a' | 'b'

/**
 * Two parties whose browsers should connect. `queries` holds how each side identifies the other, as JSON
 * text. `asker` is the side whose token authorizes the link; null if the application created it or both sides
 * requested it.
 */
export type Link = Readonly<{
  token: string
  domain: string
  parties: Readonly<Record<Side, Party>>
  queries: Readonly<Record<Side, string>>
  asker: Side | null
}>

type LinkRow = {
  token: string
  domain: string
  a_user: string
  a_client: string
  b_user: string
  b_client: string
  a_query: string
  b_query: string
  asker: Side | null
}

/** Limits of the people that one user is linked with, and of the links between two users' devices. */
const maxPeople = 100
const maxBetween = 20
/** Limit of connections numbered in one transaction, where their index distinguishes them. */
export const maxTogether = 500

/** Explains a `LIMIT` of `connect`. */
export const tooManyLinks = ({ client }: Party): string =>
  `Too many links, at most ${maxPeople}${client === null ? '' : `, and ${maxBetween} between two people`}`

const toLink = (row: LinkRow): Link => ({
  token: row.token,
  domain: row.domain,
  parties: {
    a: { user: row.a_user, client: row.a_client || null },
    b: { user: row.b_user, client: row.b_client || null },
  },
  queries: { a: row.a_query, b: row.b_query },
  asker: row.asker,
})

const nameOf = ({ user, client }: Party): Buffer => Buffer.from(`${user}\0${client ?? ''}`)

/** Whether `one` is side a in the stored order. */
export const isFirst = (one: Party, other: Party): boolean => Buffer.compare(nameOf(one), nameOf(other)) < 0

/**
 * Links two parties, each with its query for the other (JSON text; null keeps the old one). `isByToken` means
 * that the first party's token authorizes the link. Returns the new or existing link, or why there is none.
 */
export async function connect(
  sql: Sql,
  domain: string,
  [one, other]: readonly [Party, Party],
  [ofOne, ofOther]: readonly [string | null, string | null],
  isByToken: boolean,
): Promise<Readonly<{ link: Link; isNew: boolean }> | 'OFFLINE' | 'LIMIT'> {
  const isOrdered = isFirst(one, other)
  const [a, b] = isOrdered ? [one, other] : [other, one]
  const [aQuery, bQuery] = isOrdered ? [ofOne, ofOther] : [ofOther, ofOne]
  const asker = isByToken ? (isOrdered ? 'a' : 'b') : null
  const token = randomBytes(21).toString('base64url')
  const [made] = await sql<{ token: string | null }[]>`
    select plenum.presence_connect(${domain}, ${token}, ${a.user}, ${a.client ?? ''}, ${b.user}, ${b.client ?? ''},
      ${aQuery}::text, ${bQuery}::text, ${asker}::text, ${maxPeople}::integer, ${maxBetween}::integer) token`
  if (!made || made.token === null) return 'OFFLINE'
  if (made.token === '') return 'LIMIT'
  const [link] = await sql<LinkRow[]>`select * from plenum.presence_link where token = ${made.token}`
  return link ? { link: toLink(link), isNew: made.token === token } : 'OFFLINE'
}

/** Ends a link. Returns false if it does not exist in this domain. */
export async function disconnect(sql: ISql, domain: string, token: string): Promise<boolean> {
  const { count } = await sql`delete from plenum.presence_link where token = ${token} and domain = ${domain}`
  return count > 0
}

/** Returns the tokens of those links that no longer exist. */
export async function findEnded(sql: ISql, tokens: readonly string[]): Promise<string[]> {
  const rows = await sql<{ token: string }[]>`
    select token from unnest(${tokens as string[]}::text[]) token
    where not exists (select from plenum.presence_link l where l.token = token.token)`
  return rows.map(({ token }) => token)
}

/**
 * Assigns each connection an increasing number, and loads its links. The numbers derive from transaction
 * ids, which are cluster-wide and need no privileges.
 */
export async function registerLinks(
  sql: Sql,
  keys: readonly Key[],
): Promise<{ number: number; links: Link[] }[]> {
  const of = (name: keyof Key): string[] => keys.map((key) => key[name])
  const rows = await sql<(LinkRow & { drawn: number; place: number | null })[]>`
    with k (domain, user_id, client, place) as (
      select * from unnest(${of('domain')}::text[], ${of('user')}::text[], ${of('client')}::text[]) with ordinality)
    select drawn::float8, found.* from txid_current() drawn left join (
      -- Each side by its own index: of one condition for both PostgreSQL before 18 would look at all links.
      select k.place::int, l.* from k
      join plenum.presence_link l on l.domain = k.domain and l.a_user = k.user_id and l.a_client in ('', k.client)
      union all
      select k.place::int, l.* from k
      join plenum.presence_link l on l.domain = k.domain and l.b_user = k.user_id and l.b_client in ('', k.client)
    ) found on true`
  const links = keys.map((): Link[] => [])
  for (const row of rows) if (row.place !== null) links[row.place - 1]?.push(toLink(row))
  return links.map((links, place) => ({ number: (rows[0]?.drawn ?? 0) * maxTogether + place, links }))
}
