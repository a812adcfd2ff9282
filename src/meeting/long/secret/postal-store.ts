// Reads the slips and the count of a secret vote's postal ballots.

import type { ISql } from 'postgres'
import { oweRewrite } from '../../../db/rewrite.ts'
import type { MemberId } from '../../model/member.ts'
import { hasBallot } from '../../store/turnout.ts'
import { type Envelope, type PostalEntry, slipsToOpen } from './data.ts'

type StoredCount = Readonly<{
  counts: PostalEntry[]
  by: string
  /** The id of the person in charge, if no organiser has entered it. */
  chair: MemberId | null
  version: number
  envelopes: number
  isConfirmed: boolean
  /** Whether more than one person has made an entry. */
  isShared: boolean
  encryptsUpTo: number
}>

export type Post = Readonly<{
  slips: readonly MemberId[]
  /** Those of them whose envelopes count: they are on the voting list, and have not voted online. */
  toOpen: readonly MemberId[]
  /** Those whose envelopes the entry includes. */
  opened: readonly MemberId[]
  /** How many have also voted online. */
  setAside: number
  entry: (StoredCount & { isOutdated: boolean }) | null
}>

export async function readPost(sql: ISql, meeting: number): Promise<Post> {
  const slips = await sql<{ id: MemberId; isOpened: boolean; isStruck: boolean; hasVotedOnline: boolean }[]>`
    select s.member_id id, is_opened "isOpened", struck "isStruck", ${hasBallot(sql, sql`s.meeting_id`, sql`s.member_id`)} "hasVotedOnline"
    from plenum.postal_slip s join plenum.roll using (meeting_id, member_id) where s.meeting_id = ${meeting} order by 1`
  const [count] = await sql<StoredCount[]>`
    select coalesce(counts, '[]') counts, entered_by "by", entered_by_chair chair, version, envelopes, is_confirmed "isConfirmed",
      is_shared "isShared", encrypts_up_to "encryptsUpTo"
    from plenum.postal_count where meeting_id = ${meeting}`
  const toOpen = slipsToOpen(slips.filter(({ isStruck }) => !isStruck))
  const isOutdated = toOpen.length !== count?.envelopes || toOpen.some(({ isOpened }) => !isOpened)
  return {
    slips: slips.map(({ id }) => id),
    toOpen: toOpen.map(({ id }) => id),
    opened: slips.filter(({ isOpened }) => isOpened).map(({ id }) => id),
    setAside: slips.filter(({ hasVotedOnline }) => hasVotedOnline).length,
    entry: count ? { ...count, isOutdated } : null,
  }
}

type WithTerms = Readonly<{ meeting: number; terms: { byPost?: boolean } }>

/** Whether the vote takes postal ballots, and their count is not confirmed yet. */
export const awaitsPost = async (sql: ISql, { meeting, terms }: WithTerms): Promise<boolean> =>
  terms.byPost === true && !(await readPost(sql, meeting)).entry?.isConfirmed

/** Once an envelope may be open, its member must not get another chance to vote online. */
export async function hasPostalCountBegun(sql: ISql, { meeting, terms }: WithTerms): Promise<boolean> {
  if (!terms.byPost) return false
  const { slips, entry } = await readPost(sql, meeting)
  return slips.length > 0 || entry !== null
}

/** Gives the confirmed count, if there is one. From then on only the polls have its numbers. */
export async function takePostalCount(
  tx: ISql,
  meeting: number,
): Promise<Readonly<{ voters: readonly MemberId[]; counts: readonly PostalEntry[] }> | null> {
  const { opened, entry } = await readPost(tx, meeting)
  await tx`update plenum.postal_count set counts = null where meeting_id = ${meeting}`
  if (entry) await oweRewrite(tx, 'plenum.postal_count')
  return entry?.isConfirmed ? { voters: opened, counts: entry.counts } : null
}

/** What has become of a member's envelope. It is empty until the count is confirmed, and if they sent none. */
export async function readEnvelope(
  sql: ISql,
  meeting: number,
  member: MemberId,
): Promise<{ envelope?: Envelope }> {
  const [own] = await sql<{ envelope: Envelope }[]>`
    select case when is_opened then 'opened' else 'setAside' end envelope
    from plenum.postal_slip s join plenum.postal_count using (meeting_id)
    where s.meeting_id = ${meeting} and s.member_id = ${member} and is_confirmed
      and (is_opened or ${hasBallot(sql, sql`s.meeting_id`, sql`s.member_id`)})`
  return own ?? {}
}
