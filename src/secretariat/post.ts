import type { ISql, PendingQuery, Row } from 'postgres'
import type { ToldComment } from '../meeting/long/participation/comment-queries.ts'
import type { Incident } from '../meeting/incidents/kinds.ts'
import { addedSince } from './keys/latecomers.ts'
import type { Memo } from './memos.ts'
import { type EventType, storeEvent } from './webhook-events.ts'
import { oweRewrite } from '../db/rewrite.ts'

// Any door asks for mail here, in the transaction that stores what the mail tells. The association door sends it.

/** One stored answer. `mark`: a rank, or how a name is voted on. `marks` is null if a mail must not tell them. */
export type ToldAnswer = Readonly<{
  label: string
  question: string
  marks:
    | readonly Readonly<{
        answer: string
        mark: number | 'chosen' | 'yes' | 'no'
        role?: 'yes' | 'no' | 'abstain' | undefined
      }>[]
    | null
  isOnPaper: boolean
}>

/** Which of a teller's visits is meant, and by when. A mail that an older release has stored lacks it. */
export type TellerRound = Readonly<{
  task: string
  number: number
  of: number
  due: string
  urgency: 'ahead' | 'now' | 'late'
}>

/** What a mail is about. Its words are written when it goes, and one that is no longer true by then is dropped. */
export type Post = Readonly<
  | { kind: 'opening' }
  | { kind: 'added' }
  | { kind: 'extension' }
  /** It takes the place of one about the same `item` that still waits. */
  | ({ kind: 'memo'; item: string } & Memo)
  /** `id` is that of its row in plenum.long_incident. */
  | { kind: 'incident'; id: number; reader: 'member' | 'officer' }
  /** A mail that was stored before an upgrade has no `item`. */
  | { kind: 'nominated'; item?: number; proposer?: string | undefined }
  /** It waits until `due`. The `comments` are added when it goes, so none of them is hidden or erased. */
  | { kind: 'comments'; due: string; comments?: readonly ToldComment[] }
  | { kind: 'calledOff'; reason: string; wasUnopened?: true }
  /** `replaced`, and in a secret vote `isCounted` and `envelope`, are added for each voter when the mail goes. */
  | {
      kind: 'result'
      isCounted?: boolean
      envelope?: 'opened' | 'setAside'
      replaced?: 'own' | 'perhaps' | 'ownSeen' | 'perhapsSeen' | undefined
      abandoned?: Incident | undefined
    }
  /** It tells all answers that are stored for the member, or in a secret vote only the tracking code. */
  | { kind: 'receipt'; answers: readonly ToldAnswer[] }
  | { kind: 'receipt'; tracking: string }
  /** `page` is the tellers' page below `/meeting/ID/KEY/`. Each `turn` of a step is mailed once. */
  | { kind: 'teller'; step: 'key' | 'count'; turn: string; page: string; round?: TellerRound }
  | { kind: 'lateTellers'; step: 'key' | 'count'; turn: string; due: string; names: readonly string[] }
>

/** `all` have a link to the meeting. `voters` are on its voting list. */
export type Recipients = readonly number[] | 'all' | 'voters' | 'chairs' | 'tellers'

/** The webhook's event for each mail, if that goes to all. */
const eventsByKind: Readonly<Record<Post['kind'], EventType | null>> = {
  opening: 'vote.opened',
  extension: 'vote.extended',
  incident: 'notice.given',
  calledOff: 'vote.called_off',
  result: 'result.announced',
  // Members write these for each other, and a chat could not hide one again.
  comments: null,
  // These never go to all.
  added: null,
  memo: null,
  nominated: null,
  receipt: null,
  teller: null,
  lateTellers: null,
}

/** The sender derives such an event from the minutes, and gives it their time. */
const hasMinutes = (post: Post): boolean =>
  post.kind === 'result' || (post.kind === 'calledOff' && !post.wasUnopened)

type Expression = PendingQuery<Row[]>

/** Who was invited within this time before the opening is not told of it again. */
const freshHours = 1
/** Further receipts or memos within an hour wait, so that one member cannot use up the mail account's limit. */
const promptReceipts = 5

function recipients(sql: ISql, meeting: number, whom: Recipients): Expression {
  if (whom === 'all') return sql`true`
  if (whom === 'voters')
    return sql`k.member_id in (select member_id from plenum.roll where meeting_id = ${meeting} and not struck)`
  if (whom === 'chairs')
    return sql`k.member_id in (select member_id from membership_meeting_meetingadmins where meeting_id = ${meeting})`
  if (whom === 'tellers')
    return sql`k.member_id in (select member_id from plenum.election_teller where meeting_id = ${meeting})`
  // PostgreSQL plans anew for each array, which costs more than storing a receipt.
  return whom.length === 1
    ? sql`k.member_id = ${whom[0] ?? 0}`
    : sql`k.member_id = any(${whom as number[]}::int[])`
}

/** SQL for those whose invitation has yet to be written. It will have the newest end, so they need no mail about that. */
const yetToInvite = (sql: ISql, meeting: number): Expression => sql`
  select member_id from plenum.invitation
  where meeting_id = ${meeting} and due_at is not null and claim is null and not is_reminder and occasion is null`

/** SQL for what tells this mail from others of its kind to the same member. Null is unlike all others. */
function occurrence(sql: ISql, meeting: number, post: Post): Expression {
  if (post.kind === 'receipt') return sql`${'tracking' in post ? post.tracking : null}::text`
  if (post.kind === 'nominated') return sql`null::text`
  if (post.kind === 'comments') return sql`${post.due}::text`
  if (post.kind === 'teller' || post.kind === 'lateTellers') return sql`${`${post.step} ${post.turn}`}::text`
  if (post.kind === 'memo') return sql`null::text`
  if (post.kind === 'incident') return sql`${`${post.id} ${post.reader}`}::text`
  if (post.kind === 'extension')
    return sql`(select extract(epoch from until)::text from plenum.long_vote where meeting_id = ${meeting})`
  return sql`''`
}

/**
 * Stores a mail for each of these who has a link and an address. Asking again for the same mail adds none. Without a mail
 * server only the webhook's event is stored. A mail for which somebody has to act goes before receipts. It takes no lock but those of its own rows.
 * An incident also reaches a member whom it concerns and whose link is suspended.
 */
export async function askForMail(tx: ISql, meeting: number, whom: Recipients, post: Post): Promise<void> {
  const isBulk = whom === 'all' || whom === 'voters'
  const event = isBulk && !hasMinutes(post) && eventsByKind[post.kind]
  if (event) await storeEvent(tx, meeting, event, post.kind === 'incident' ? post.id : null)
  const wasInvitedEarly = () => tx`(
    select max(sent_at) from plenum.delivery where meeting_id = k.meeting_id and member_id = k.member_id)
    < now() - make_interval(hours => ${freshHours})`
  const wait = () => tx`(
    select case when count(*) < ${promptReceipts} then interval '0' else interval '15 minutes' end from plenum.post
    where meeting_id = k.meeting_id and member_id = k.member_id and kind = ${post.kind} and sent_at > now() - interval '1 hour')`
  const due = post.kind === 'comments' ? tx`${post.due}::text::timestamptz` : isBulk ? tx`now()` : tx`'epoch'`
  await tx`
    insert into plenum.post (meeting_id, member_id, kind, occurrence, details, is_bulk, due_at)
    select k.meeting_id, k.member_id, ${post.kind}, ${occurrence(tx, meeting, post)}, ${JSON.stringify(post)}::text::jsonb,
      ${isBulk}, ${post.kind === 'receipt' || post.kind === 'memo' ? tx`now() + ${wait()}` : due}
    from (select meeting_id, member_id from membership_membermeetingkey
      union all select meeting_id, member_id from plenum.suspended_key where ${post.kind === 'incident' && typeof whom !== 'string'}) k
    where k.meeting_id = ${meeting} and ${recipients(tx, meeting, whom)} and exists (select from plenum.mail_server)
      and coalesce((select email from plenum.member where member_id = k.member_id),
        (select email from plenum.invited_guest where member_id = k.member_id)) is not null
      and ${post.kind === 'opening' ? wasInvitedEarly() : tx`true`}
      and ${post.kind === 'extension' ? tx`k.member_id not in (${yetToInvite(tx, meeting)})` : tx`true`}
    order by k.member_id
    on conflict do nothing`
}

/** Drops a member's receipts that have not gone out, because the answers that they confirm no longer count. */
export async function dropReceipts(tx: ISql, meeting: number, member: number): Promise<void> {
  await tx`
    update plenum.post set due_at = null, details = '{}'
    where meeting_id = ${meeting} and member_id = ${member} and kind = 'receipt' and due_at is not null`
}

/**
 * The names of those whom a mail that was asked for at `since` has not reached and will not: there is no mail server,
 * they have no address or no link, or it was refused. If the mail repeats the invitation, a later letter does as well.
 */
export async function readUnmailed(
  sql: ISql,
  meeting: number,
  whom: Recipients,
  post: Post,
  since: Date,
): Promise<string[]> {
  const isInvitation = post.kind === 'extension' || post.kind === 'added'
  const isOwn = isInvitation ? sql`due_at is not null` : sql`occurrence = ${occurrence(sql, meeting, post)}`
  const rows = await sql<{ name: string }[]>`
    select fullname as name from (select member_id, fullname from plenum.member join membership_member on user_id = member_id) k
    where (${recipients(sql, meeting, whom)}) is true
      and (${whom !== 'all'} or k.member_id in (select member_id from membership_membermeetingkey where meeting_id = ${meeting}))
      and (${typeof whom !== 'string'} or k.member_id not in (${addedSince(sql, sql`${meeting}`, sql`${since.toISOString()}::text::timestamptz`)}))
      and k.member_id not in (
        select member_id from plenum.post
        where meeting_id = ${meeting} and kind = ${post.kind} and ${isOwn} and num_nonnulls(due_at, sent_at) > 0
        union all select member_id from plenum.invitation where meeting_id = ${meeting} and ${isInvitation} and due_at is not null
        union all select member_id from plenum.delivery
        where meeting_id = ${meeting} and ${isInvitation} and sent_at >= ${since.toISOString()}::text::timestamptz)
    order by fullname`
  return rows.map(({ name }) => name)
}

/**
 * How many members lack the mail of an incident because it was refused or is stuck. A mail that waits is stuck if the account
 * is in trouble, or after an hour. One that goes first is due at 'epoch', which says nothing about its age.
 */
export async function countUnreached(sql: ISql, meeting: number): Promise<number> {
  const [{ count }] = await sql<[{ count: number }]>`
    select count(distinct member_id)::int count from plenum.post
    where meeting_id = ${meeting} and kind in ('incident', 'extension', 'added') and sent_at is null
      and (refusal is not null
        or (due_at is not null and exists (select from plenum.mail_server where trouble is not null))
        or (due_at > 'epoch' and due_at < now() - interval '1 hour'))`
  return count
}

/** Deletes who was mailed which tracking code, and when. A member's last receipt still goes if it is waiting, and then loses its code. */
export async function forgetReceipts(tx: ISql, meeting: number): Promise<void> {
  await tx`
    delete from plenum.post p where meeting_id = ${meeting} and kind = 'receipt' and (due_at is null or exists (
      select from plenum.post where meeting_id = p.meeting_id and member_id = p.member_id and kind = p.kind and id > p.id))`
  await tx`update plenum.post set occurrence = null where meeting_id = ${meeting} and kind = 'receipt'`
  await oweRewrite(tx, 'plenum.post')
}
