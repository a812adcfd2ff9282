// A member asks for their links again. They go to the stored address alone, with a link to the member's home, which its
// address calls a list. No other link opens the home, since it may have been printed, exported or handed to a proxy.
import { createHash } from 'node:crypto'
import type { ISql, PendingQuery, Row } from 'postgres'
import type { HomeOwner } from '../../access/caller.ts'
import { findHomeOwner, isBanned } from '../../access/find-caller.ts'
import {
  acceptanceEnd,
  hasOpenNomination,
  hasVoted,
  isConvened,
  isOpenVote,
  isTellersTurn,
  outdatedAdvance,
  phasesWith,
} from '../../meeting/api.ts'
import { lockSpace } from '../../db/schema.ts'
import { addressKey, readAddressKeys } from '../../secretariat/mail-address.ts'
import { newKey } from '../../secretariat/site-tables.ts'
import { isMemberOn } from '../roll.ts'
import { today } from '../settings.ts'
import { addressees, owesVote } from './list.ts'
import { type InvitationTexts, lastMomentText, postTextsIn, whenText } from './notice.ts'
import { readZone, type Zone } from '../../secretariat/zone.ts'

/** How often links can be asked for, on all nodes together. Addresses that are nobody's count like the others. */
export const requestLimits = { addressHour: 3, addressDay: 6, callerHour: 30, allHour: 600 } as const

const requestLock = 41

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')

/** `member` is set if the caller has shown one of their links. Then nobody else at the address is written to. */
export type LinkRequest = Readonly<{
  address: string
  caller: string
  member?: number
  isOrganisers?: boolean
}>

/**
 * Stores a request, unless there were too many. It does not look whose address that is, so neither its answer nor its
 * time can tell.
 */
export async function requestLinks(
  tx: ISql,
  { address, caller, member, isOrganisers = false }: LinkRequest,
): Promise<boolean> {
  const { addressHour, addressDay, callerHour, allHour } = requestLimits
  await tx`select pg_advisory_xact_lock(${lockSpace}, ${requestLock})`
  await tx`delete from plenum.link_request where asked_at < now() - interval '1 day'`
  const { count } = await tx`
    insert into plenum.link_request (address, caller, is_answered, is_organisers)
    select own.address, own.caller, ${member !== undefined}, ${isOrganisers}
    from (select ${hashOf(addressKey(address))}::text address, ${hashOf(caller)}::text caller) own
    where (
      select count(*) filter (where r.address = own.address) < ${addressDay}
        and count(*) filter (where is_recent and r.address = own.address) < ${addressHour}
        and count(*) filter (where is_recent and r.caller = own.caller) < ${callerHour}
        and count(*) filter (where is_recent) < ${allHour}
      from (select *, asked_at > now() - interval '1 hour' is_recent from plenum.link_request) r)`
  if (count > 0 && member !== undefined) await queueLinks(tx, tx`select ${member}::int`)
  return count > 0
}

/** Stores the mail for these members, unless one is still waiting. Somebody is looking for it, so it goes early. */
async function queueLinks(sql: ISql, members: PendingQuery<Row[]>): Promise<void> {
  await sql`
    with asking (member) as (${members})
    insert into plenum.post (member_id, kind, details, due_at)
    select member, 'links', '{"kind":"links"}', 'epoch' from asking
    where not exists (select from plenum.post where meeting_id is null and kind = 'links' and member_id = member and due_at is not null)
    order by member`
}

/** Stores a mail for each member or organiser at an address for which links were asked. */
export async function answerRequests(tx: ISql): Promise<void> {
  const asked = await tx<{ address: string; is_organisers: boolean }[]>`
    update plenum.link_request set is_answered = true where not is_answered returning address, is_organisers`
  if (asked.length === 0) return
  const keyOf = await readAddressKeys(
    tx,
    tx`select email from plenum.organiser union all select email from ${addressees(tx)} e`,
  )
  const wasAsked = (isOrganisers: boolean): PendingQuery<Row[]> => {
    const hashes = asked.filter((one) => one.is_organisers === isOrganisers).map(({ address }) => address)
    return tx`encode(sha256(convert_to(${keyOf(tx`email`)}, 'UTF8')), 'hex') = any(${hashes}::text[])`
  }
  await tx`
    insert into plenum.post (organiser_id, kind, details, due_at)
    select id, 'memo', '{"kind":"memo","text":"signIn"}', 'epoch' from plenum.organiser where ${wasAsked(true)}`
  await queueLinks(tx, tx`select member_id from ${addressees(tx)} e where ${wasAsked(false)}`)
}

/** A vote or a meeting that is not over, with a member's key to it. `until` is set for a vote. */
export type Entry = Readonly<{
  meeting: number
  member: number
  keyId: number
  key: string
  title: string
  start: Date
  zone: Zone
  place: string
  call: string
  until: Date | null
  isOpen: boolean
  hasBegun: boolean
  hasVoted: boolean
  /** Set if a question that is still on the agenda is not as the member has answered it in advance. */
  outdated: 'lapsed' | 'changed' | null
  nominationsUntil: Date | null
  /** What the member is asked to do now. */
  task: 'vote' | 'teller' | 'nominated' | 'attend' | null
}>

type EntryRow = Omit<Entry, 'zone'> & { zone: string }

/** Open votes first, and then the nearest. Drafts, and meetings to which nobody has been invited yet, are the organisers' own. */
const selectEntries = (sql: ISql, member: number): Promise<EntryRow[]> => sql<EntryRow[]>`
  select m.id meeting, k.member_id member, k.id "keyId", k.key, m.name title, greatest(m.dateandtime, ${acceptanceEnd(sql, 'v')}) "start", v.until,
    coalesce(nullif(d.timezone, ''), a.zone, current_setting('timezone')) zone, coalesce(d.place, '') place,
    coalesce(d.call_url, '') call, coalesce(${isOpenVote(sql)}, false) "isOpen",
    m.state = 1 "hasBegun", ${hasVoted(sql, sql`k.meeting_id`, sql`k.member_id`)} "hasVoted",
    ${outdatedAdvance(sql, sql`m.id`, sql`k.member_id`)} outdated,
    case when v.nominations_until > now() then v.nominations_until end "nominationsUntil",
    case when ${owesVote(sql)} then 'vote' when ${isTellersTurn(sql)} then 'teller'
      when ${acceptanceEnd(sql, 'v')} > now() and ${hasOpenNomination(sql)} then 'nominated'
      when v.phase is null and (m.state = 1 or m.dateandtime between now() - interval '6 hours' and now() + interval '1 hour') then 'attend' end task
  from membership_membermeetingkey k join membership_meeting m on m.id = k.meeting_id cross join plenum.association a
    left join plenum.details d on d.meeting_id = m.id left join plenum.long_vote v on v.meeting_id = m.id
  where k.member_id = ${member} and m.state < 2
    and coalesce(v.phase not in ${phasesWith(sql, 'isHidden')}, m.state = 1 or ${isConvened(sql, sql`m.id`)}
      or exists (select from plenum.delivery where meeting_id = m.id and member_id = k.member_id))
    and not ${isBanned(sql)}
  order by "isOpen" desc, case when v.phase in ${phasesWith(sql, 'takesAnswers')} then v.until else m.dateandtime end, m.id`

export async function readEntries(sql: ISql, member: number): Promise<Entry[]> {
  const entries = []
  for (const row of await selectEntries(sql, member))
    entries.push({ ...row, zone: await readZone(sql, row.zone) })
  return entries
}

/** When an open vote ends, or when anything else begins. */
export function entryTime(entry: Entry, t: InvitationTexts): string {
  const p = postTextsIn(t.language)
  if (entry.until === null) return t('notice.when', { when: whenText(entry, t) })
  if (entry.hasBegun && !entry.isOpen) return p('join.over')
  return entry.isOpen
    ? p('ends', { when: lastMomentText(entry, t, entry.until) })
    : p('opens', { when: whenText(entry, t) })
}

/** Returns the secret of a link to a member's list, which lasts 30 days. */
export async function newListLink(sql: ISql, member: number, address: string): Promise<string> {
  const secret = newKey()
  await sql`delete from plenum.list_link where expires_at < now()`
  await sql`
    insert into plenum.list_link (hash, member_id, address, expires_at)
    values (${hashOf(secret)}, ${member}, ${address}, now() + interval '30 days')`
  return secret
}

/** False for a guest, and for somebody who has left. */
export const isMemberNow = async (sql: ISql, member: number): Promise<boolean> =>
  (await sql`select from plenum.member where member_id = ${member} and ${isMemberOn(sql, today(sql))}`)
    .length > 0

export type ListOwner = HomeOwner & Readonly<{ isMember: boolean }>

/** The member whose list this opens. */
export async function listOwner(sql: ISql, secret: string): Promise<ListOwner | null> {
  const owner = await findHomeOwner(sql, secret)
  return owner ? { ...owner, isMember: await isMemberNow(sql, owner.id) } : null
}
