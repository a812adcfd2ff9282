import type { ISql } from 'postgres'
import { findKeyOwner, isBanned } from '../../access/find-caller.ts'
import { newKey } from '../../secretariat/site-tables.ts'
import { row } from '../../edge/files/csv.ts'
import { type Action, logLinks } from '../../secretariat/keys/log.ts'
import { inBatches } from '../../db/batches.ts'
import { holdMeetingWrites } from '../../meeting/api.ts'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import { newCode } from './codes.ts'
import { listedAtOnce, printedAtOnce } from './data.ts'
import { noteHandedOut } from './deliveries.ts'
import { addressees, firstUse, type Holder, type Link, readHolders, readLinks, type Whom } from './list.ts'
import { requireShowable } from './mails-only.ts'

/** It leads to a ballot, or to a page with a button, but never into a meeting. */
export const linkOf = (base: string, meeting: number, key: string): string => `${base}/join/${meeting}/${key}`

/** Who asks for whose links. `organiser` is null for the command line. */
export type Asking = Readonly<{ meeting: number; whom: Whom; organiser: string | null }>

export const notInvited = (): Refusal =>
  new Refusal(404, 'notInvited', 'this member has no link to the meeting')

export const logAsking = (tx: ISql, action: Action, { meeting, whom, organiser }: Asking): Promise<void> =>
  logLinks(tx, { action, meeting, member: typeof whom === 'string' ? null : whom.member, organiser })

/** The only way to show links, so that none is read without an entry in the log. */
async function takeLinks<Taken extends Link>(
  tx: ISql,
  action: 'exported' | 'printed' | 'shown',
  asking: Asking,
  read: (tx: ISql, meeting: number, whom: Whom) => Promise<Taken[]>,
): Promise<Taken[]> {
  await lockRoll(tx)
  const holders = await read(tx, asking.meeting, asking.whom)
  await requireShowable(
    tx,
    holders.map(({ keyId }) => keyId),
  )
  if (holders.length > 0) await logAsking(tx, action, asking)
  else if (typeof asking.whom !== 'string') throw notInvited()
  return holders
}

const idsOf = (holders: readonly Link[]): number[] => holders.map(({ id }) => id)

/** `shown` is for one link that is handed over by other means. */
export async function exportLinks(tx: ISql, action: 'exported' | 'shown', asking: Asking): Promise<Link[]> {
  const holders = await takeLinks(tx, action, asking, readLinks)
  for (const batch of inBatches(holders))
    await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, exported_at, address)
    select id, meeting_id, member_id, now(), case when ${action === 'exported'} then (
      select email from ${addressees(tx)} e where e.member_id = k.member_id) end
    from unnest(${batch.map(({ keyId }) => keyId)}::int[]) given (id) join membership_membermeetingkey k using (id)
    on conflict (key_id) do update set exported_at = now(), address = coalesce(known.address, excluded.address)`
  await noteHandedOut(tx, asking.meeting, action, idsOf(holders))
  return holders
}

/** The desk is only reached with a chair's key. Without `chair` it is that of the first. */
export async function showChairsKey(
  tx: ISql,
  meeting: number,
  chair: number | null,
  organiser: string,
): Promise<string> {
  const [found] = await tx<{ member: number }[]>`
    select member_id member from membership_meeting_meetingadmins a join membership_membermeetingkey k using (meeting_id, member_id)
    where meeting_id = ${meeting} and (${chair}::int is null or member_id = ${chair})
      and not ${isBanned(tx)}
    order by a.id limit 1`
  if (!found) throw new Refusal(404, 'noChair', 'this meeting has no such chair')
  const [holder] = await takeLinks(tx, 'shown', { meeting, whom: found, organiser }, readLinks)
  return holder?.key ?? ''
}

const linksAtOnce = 1000

/** Writes an export as CSV, in pieces. It has the links as they were logged, whatever has become of them since. */
export function* linkTable(links: readonly Link[], base: string, meeting: number): Generator<string> {
  yield 'number,name,email,link\r\n'
  for (const batch of inBatches(links, linksAtOnce))
    yield batch
      .map(({ number, name, email, key }) => row(number ?? '', name, email ?? '', linkOf(base, meeting, key)))
      .join('')
}

/** One of a group, or else of all, who has a vote if possible, with a key and a code that open nothing. */
export async function sampleCard(sql: ISql, meeting: number, whom: Whom): Promise<Card> {
  for (const among of [whom, 'all'] as const) {
    const some = await readHolders(sql, meeting, among, { limit: listedAtOnce })
    const holder = some.find(({ hasVote }) => hasVote) ?? some[0]
    if (holder) return { ...holder, key: 'XXXXXXXX', code: 'XXXXXXXXXXXX' }
  }
  throw notInvited()
}

export type Card = Holder & Readonly<{ code: string }>

/** A link keeps its short code, so that a second print does not end the first. */
export async function printLinks(
  tx: ISql,
  form: 'cards' | 'letters',
  asking: Asking,
  from: number,
): Promise<Card[]> {
  const holders = await takeLinks(tx, 'printed', asking, (sql, meeting, whom) =>
    readHolders(sql, meeting, whom, { from, limit: printedAtOnce }),
  )
  const rows = await tx<{ id: number; code: string }[]>`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, code, printed_at)
    select id, meeting_id, member_id, code, now()
    from unnest(${holders.map(({ keyId }) => keyId)}::int[], ${holders.map(newCode)}::text[]) given (id, code)
      join membership_membermeetingkey using (id)
    on conflict (key_id) do update set code = coalesce(known.code, excluded.code), printed_at = now()
    returning key_id id, code`
  await noteHandedOut(tx, asking.meeting, form, idsOf(holders))
  const codes = new Map(rows.map(({ id, code }) => [id, code]))
  return holders.map((holder) => ({ ...holder, code: codes.get(holder.keyId) ?? '' }))
}

/** Ends a link, with its short code and any mail that waits. The meeting's poller disconnects whoever is using it. */
export async function replaceLink(
  tx: ISql,
  meeting: number,
  member: number,
  organiser: string,
): Promise<void> {
  // An answer through the old link would otherwise mark the new one as used.
  await holdMeetingWrites(tx, meeting)
  await lockRoll(tx)
  const { count } = await tx`
    update membership_membermeetingkey set key = ${newKey()} where meeting_id = ${meeting} and member_id = ${member}`
  if (count === 0) throw notInvited()
  await tx`delete from plenum.invitation where meeting_id = ${meeting} and member_id = ${member}`
  await tx`delete from plenum.suspended_key where meeting_id = ${meeting} and member_id = ${member}`
  // The mail that had the old link may have the list too, which would open the new one.
  await tx`delete from plenum.list_link where member_id = ${member}`
  await tx`update plenum.home_pass set expires_at = least(expires_at, now()) from plenum.identity where id = identity_id and member_id = ${member}`
  await logLinks(tx, { action: 'replaced', meeting, member, organiser })
}

/** `isOnPaper`: their link was printed, and has not been mailed. */
export type Owner = Readonly<{ id: number; name: string; usedAt: Date | null; isOnPaper: boolean }>

/** The member whose link this is. */
export async function ownerOf(sql: ISql, meeting: number, key: string): Promise<Owner | null> {
  const owner = await findKeyOwner(sql, meeting, key)
  if (!owner) return null
  const [use] = await sql<Pick<Owner, 'usedAt' | 'isOnPaper'>[]>`
    select ${firstUse(sql)} "usedAt", i.printed_at is not null and i.sent_at is null "isOnPaper"
    from membership_membermeetingkey k left join plenum.invitation i on i.key_id = k.id
    where k.meeting_id = ${meeting} and k.member_id = ${owner.id}`
  const usedAt = use?.usedAt ? new Date(use.usedAt) : null
  return { id: owner.id, name: owner.name, usedAt, isOnPaper: use?.isOnPaper ?? false }
}

/** Whether this link waits for its member to be invited again. One that another has replaced does not. */
export async function isSuspended(sql: ISql, meeting: number, key: string): Promise<boolean> {
  const found = await sql`
    select from plenum.suspended_key s where meeting_id = ${meeting} and key = ${key} and not exists (
      select from membership_membermeetingkey where meeting_id = s.meeting_id and member_id = s.member_id)`
  return found.length > 0
}

/** Keeps that these links may be at an address from now on, so that they are replaced when the member has another. */
export async function noteAddress(tx: ISql, keyIds: readonly number[], address: string): Promise<void> {
  await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, address, is_private)
    select id, meeting_id, member_id, ${address}, mails_only from membership_membermeetingkey, plenum.association
    where id = any(${keyIds as number[]}::int[])
    on conflict (key_id) do update
      set address = coalesce(known.address, excluded.address), is_private = known.is_private or excluded.is_private`
}
