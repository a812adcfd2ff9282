import { createHmac, randomBytes } from 'node:crypto'
import { revokeTokensOf } from './tokens/store.ts'
import type { ISql } from 'postgres'
import { lockRoll } from '../secretariat/keys/roll-lock.ts'
import type { Memo } from '../secretariat/memos.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import type { OrganiserData } from './data.ts'
import { noGroup, Refusal } from './refusal.ts'
import type { Organiser } from '../access/caller.ts'
import { asPass, findLinkedOrganiser, passPrefix, unexpired } from '../access/find-caller.ts'
import { readProvider } from '../secretariat/provider.ts'

/** The name of the organiser that `init` makes, until they give their own. */
export const firstOrganiser = 'Organiser'
export const sessionHours = { link: 30 * 24, provider: 12, operator: 12 } as const

const newSecret = (): string => randomBytes(32).toString('base64url')

/** The secret is in the fragment, which reaches no server's log. */
export const organiserLink = (base: string, secret: string): string => `${base}/organise#${secret}`

/**
 * Gives the organiser of this name, who may be new, a link and returns its secret. Their former link ends, and so do
 * their sessions and tokens: whoever found a lost link may have used it.
 */
export async function linkOrganiser(sql: ISql, name: string): Promise<string> {
  const secret = newSecret()
  await sql`
    with linked as (
      insert into plenum.organiser (name, link_hash, seen_activity)
      select ${name}, ${hashOf(secret)}, coalesce(max(id), 0) from plenum.activity
      on conflict (name) do update set link_hash = excluded.link_hash, linked_at = now()
      returning id),
    unbound as (delete from plenum.identity where organiser_id in (select id from linked)),
    mailed as (delete from plenum.organiser_link where organiser_id in (select id from linked))
    delete from plenum.organiser_session where organiser_id in (select id from linked)`
  await revokeTokensOf(sql, name)
  return secret
}

/** Returns the secret of a further link, which works once within a day. Anybody can ask for one, so it ends no other. */
export async function newMailedLink(sql: ISql, id: number, address: string): Promise<string> {
  const secret = newSecret()
  await sql`
    with expired as (delete from plenum.organiser_link where expires_at < now())
    insert into plenum.organiser_link (hash, organiser_id, address, expires_at)
    values (${hashOf(secret)}, ${id}, ${address}, now() + interval '1 day')`
  return secret
}

export async function storeAddress(tx: ISql, name: string, email: string | null): Promise<void> {
  await tx`
    update plenum.post set refusal = null
    where organiser_id = (select id from plenum.organiser where name = ${name} and email is distinct from ${email})`
  await tx`update plenum.organiser set email = ${email} where name = ${name}`
}

/** Like `linkOrganiser`, for a command. For an hour the link also works where organisers have to sign in at the provider. */
export async function linkByCommand(sql: ISql, name: string): Promise<string> {
  const secret = await linkOrganiser(sql, name)
  await sql`
    with expired as (delete from plenum.operator_link where expires_at < now())
    insert into plenum.operator_link (hash, expires_at) values (${hashOf(secret)}, now() + interval '1 hour')`
  return secret
}

/** Exchanges a link's secret for that of a new session; null if there is no such link. */
export async function openSession(tx: ISql, link: string): Promise<string | null> {
  const organiser = await findLinkedOrganiser(tx, link)
  if (organiser === null) return null
  // A mailed link stays in a mailbox, so it works once.
  await tx`delete from plenum.organiser_link where hash = ${hashOf(link)}`
  if (!(await readProvider(tx))?.isOnlyWay) return await newSession(tx, organiser, 'link')
  const [isOperators] = await tx`select from ${unexpired(tx, 'operator_link')} l where hash = ${hashOf(link)}`
  if (!isOperators) throw providerOnly()
  return await newSession(tx, organiser, 'operator')
}

export const providerOnly = (): Refusal =>
  new Refusal(403, 'providerOnly', 'organisers sign in with their account here, not by a link')

/** Returns its secret. */
export async function newSession(
  tx: ISql,
  organiser: number,
  way: keyof typeof sessionHours,
): Promise<string> {
  const secret = newSecret()
  await tx`
    with expired as (delete from plenum.organiser_session where expires_at < now())
    insert into plenum.organiser_session (hash, organiser_id, expires_at, by_sign_in)
    values (${hashOf(secret)}, ${organiser}, now() + make_interval(hours => ${sessionHours[way]}), ${way === 'provider'})`
  return secret
}

/** Ends an organiser's binding to an account, with the sessions that it has opened. */
export async function endSignIns(tx: ISql, organiser: number): Promise<void> {
  await tx`delete from plenum.identity where organiser_id = ${organiser}`
  await tx`delete from plenum.organiser_session where organiser_id = ${organiser} and by_sign_in`
}

export async function endSession(sql: ISql, secret: string): Promise<void> {
  await sql`delete from plenum.organiser_session where hash = ${hashOf(secret)}`
}

/** A session always gets the same pass for one purpose, so that its browser keeps one cookie for that. */
export const passSecretOf = (cookie: string, purpose: string): string =>
  createHmac('sha512', cookie).update(purpose).digest('base64url')

/** Returns a secret that opens a meeting's documents like a member's key, and nothing else. One to `act` runs a vote in writing too, and one to `edit` only edits the minutes. */
export async function givePass(
  sql: ISql,
  meeting: number,
  { session }: Organiser,
  cookie: string,
  purpose: 'read' | 'act' | 'edit',
): Promise<string> {
  const pass = asPass(passPrefix, passSecretOf(cookie, `${purpose} ${meeting}`))
  await sql`
    insert into plenum.reading_pass (hash, meeting_id, session, may_act, may_edit)
    values (${hashOf(pass)}, ${meeting}, ${session}, ${purpose === 'act'}, ${purpose === 'edit'})
    on conflict (hash) do nothing`
  return pass
}

/** The oldest comes first. */
export async function listOrganisers(sql: ISql): Promise<OrganiserData[]> {
  return await sql<OrganiserData[]>`
    select o.id, o.name, o.email, o.account, o.role, o.group_id "group",
      (select shown_as from plenum.identity where organiser_id = o.id) "signsInAs",
      (select count(*)::int from ${unexpired(sql, 'organiser_session')} s where s.organiser_id = o.id) sessions,
      (select case when due_at is null then refusal end from plenum.post where organiser_id = o.id order by id desc limit 1) "mailRefusal"
    from plenum.organiser o order by o.id`
}

export async function refuseTakenName(sql: ISql, name: string): Promise<void> {
  const [taken] = await sql`select from plenum.organiser where name = ${name}`
  if (taken) throw new Refusal(409, 'nameTaken', 'there is an organiser of this name already')
}

/** A name is given once, because the log of links relies on it. */
export async function nameFirstOrganiser(tx: ISql, id: number, name: string): Promise<void> {
  if (name === firstOrganiser) return
  await refuseTakenName(tx, name)
  await tx`update plenum.organiser set name = ${name} where id = ${id} and name = ${firstOrganiser}`
}

async function requireAdministrator(tx: ISql): Promise<void> {
  const [left] = await tx`select from plenum.organiser where role = 'administrator' limit 1`
  if (!left) throw new Refusal(409, 'lastAdministrator', 'the last administrator has to stay')
}

/** Returns an organiser's name. The lock keeps two administrators from removing each other at once. */
export async function lockOrganiser(tx: ISql, id: number): Promise<string> {
  await lockRoll(tx)
  const [known] = await tx<{ name: string }[]>`select name from plenum.organiser where id = ${id} for update`
  if (!known) throw new Refusal(404, 'noOrganiser', 'there is no such organiser')
  return known.name
}

export async function storeRole(
  tx: ISql,
  name: string,
  { role, group }: Pick<OrganiserData, 'role' | 'group'>,
): Promise<void> {
  if ((role === 'groupOrganiser') !== (group !== null))
    throw new Refusal(400, 'invalid', 'a group goes with the role groupOrganiser, and only with that', {
      field: 'group',
    })
  if (
    group !== null &&
    (await tx`select from plenum.member_group where id = ${group} for key share`).count === 0
  )
    throw noGroup()
  await tx`update plenum.organiser set role = ${role}, group_id = ${group} where name = ${name}`
  if (role !== 'administrator') await revokeTokensOf(tx, name)
  await requireAdministrator(tx)
}

export async function removeOrganiser(tx: ISql, id: number): Promise<void> {
  await lockRoll(tx)
  await tx`delete from plenum.organiser where id = ${id}`
  await requireAdministrator(tx)
}

/** Queues a mail with a link that signs this organiser in, and that nobody else sees. */
export async function mailOrganisersLink(tx: ISql, name: string, by: string): Promise<void> {
  const memo: Memo = { text: 'newOrganiser', values: { by } }
  const { count } = await tx`
    insert into plenum.post (organiser_id, kind, details, due_at)
    select id, 'memo', ${JSON.stringify({ kind: 'memo', ...memo })}::text::jsonb, 'epoch'
    from plenum.organiser, plenum.mail_server where name = ${name} and email is not null`
  if (count === 0)
    throw new Refusal(409, 'noMailServer', "mailing a link needs a mail server, and the organiser's address")
}
