// Finds that a member's link is another than before, and reaches them at the addresses that they had.
import type { ISql } from 'postgres'
import { connectingActs, readLoggedActs, readLoggedChanges } from '../activity/changes.ts'
import { mailAddresses, mailMember, type Memo } from './memos.ts'

/**
 * Whether a member's present link was first used after `at`, when they sent an answer, which must then have come through
 * another link. No answer is dated later than the last moment before `until`.
 */
export async function isLinkNewer(
  sql: ISql,
  meeting: number,
  member: number,
  { at, until }: Readonly<{ at: string; until: string }>,
): Promise<boolean> {
  const [link] = await sql<{ used: Date }[]>`
    select date_trunc('milliseconds', used_at) used from membership_membermeetingkey k join plenum.invitation i on i.key_id = k.id
    where k.meeting_id = ${meeting} and k.member_id = ${member} and used_at is not null`
  return link !== undefined && Math.min(new Date(link.used).getTime(), Date.parse(until) - 1) > Date.parse(at)
}

/** Whether the link went to an account that was connected after `at`. Like a newer link, that may be somebody else's. */
export async function isAccountNewer(
  sql: ISql,
  meeting: number,
  member: number,
  at: string,
): Promise<boolean> {
  const since = sql`
    select ${at}::text::timestamptz from membership_membermeetingkey k join plenum.invitation i on i.key_id = k.id
    where k.meeting_id = ${meeting} and k.member_id = ${member} and by_sign_in`
  return (await readLoggedActs(sql, { acts: connectingActs, member, since })).length > 0
}

/** The log does not name the members of a large change, so that counts for all. */
export async function wasLinkReplaced(
  sql: ISql,
  meeting: number,
  member: number,
  since = '-infinity',
): Promise<boolean> {
  const entries = await sql`
    select from plenum.link_log where meeting_id = ${meeting} and action = 'replaced'
      and coalesce(member_id = ${member}, true) and done_at > ${since}::text::timestamptz limit 1`
  return entries.count > 0
}

/** The addresses that a member has had since a vote was made. */
async function readAddresses(tx: ISql, meeting: number, member: number): Promise<string[]> {
  const changes = await readLoggedChanges(tx, {
    subjects: ['member'],
    members: [member],
    afterEntry: tx`select coalesce(min(id), 0) from plenum.activity where meeting = ${meeting}`,
  })
  const former = changes.flatMap(({ before }) => before?.email ?? [])
  const delivered = await tx<{ address: string }[]>`
    select address from plenum.delivery where meeting_id = ${meeting} and member_id = ${member} and way = 'mail' and address is not null`
  return [...delivered.map(({ address }) => address), ...former]
}

/** The rows name neither the member nor an address once the mails have gone. */
export async function mailEveryAddress(tx: ISql, meeting: number, member: number, memo: Memo): Promise<void> {
  await mailMember(tx, member, memo, await readAddresses(tx, meeting, member))
}

/** The incident's own mail goes only to the present address, which the officer may just have entered. */
export async function tellFormerAddressesOfLoss(tx: ISql, meeting: number, member: number): Promise<void> {
  const addresses = await readAddresses(tx, meeting, member)
  if (addresses.length === 0) return
  const [{ title }] = await tx<
    [{ title: string }]
  >`select name title from membership_meeting where id = ${meeting}`
  const former = tx`
    select address from unnest(${addresses}::text[]) address, plenum.member
    where member_id = ${member} and lower(address) is distinct from lower(email)`
  await mailAddresses(tx, member, { text: 'rightChanged', values: { isLoss: 'true' }, quote: title }, former)
}
