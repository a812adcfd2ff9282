// Takes a mail out of those that wait, and finds what it has to say. One that is no longer true is dropped.
import type { ISql, PendingQuery, Row } from 'postgres'
import { isBanned } from '../../access/find-caller.ts'
import {
  concernedBy,
  hasOpenNomination,
  type Incident,
  isClosedVote,
  type Period,
  phasesWith,
  readHolds,
  readIncident,
  readLeavingMemos,
  readOwnBallot,
  readRefilledSeats,
  readReplacement,
  readUnmailedComments,
  type RefilledSeats,
} from '../../meeting/api.ts'
import { unlistedMeetings } from '../../secretariat/decisions.ts'
import type { Memo } from '../../secretariat/memos.ts'
import type { Post } from '../../secretariat/post.ts'
import { presentVersion } from '../invitations/deliveries.ts'
import { addressees, firstUse, type Holder, owesVote, readHolders } from '../invitations/list.ts'
import { type Entry, isMemberNow, readEntries } from '../invitations/own-links.ts'
import type { Occasion } from '../invitations/passages.ts'

/** How long a mail stays with a node that has died. */
export const claimSeconds = 15

/** `holds` are the incidents that hold the count now. `isWaiting`: the vote stands still until an officer decides. */
export type IncidentNews = Extract<Post, { kind: 'incident' }> & {
  incident: Incident
  refilled: RefilledSeats | null
  holds: Incident[]
  isWaiting: boolean
}

/** The mails of a vote that do not repeat its invitation. */
export type News =
  | Exclude<Post, { kind: 'opening' | 'extension' | 'added' | 'memo' | 'incident' }>
  | IncidentNews

type ToHolder = { meeting: number; holder: Holder }

/** What a mail says. `version` is that of the meeting's notice. */
export type Errand = Readonly<
  | (ToHolder & { type: 'notice'; occasion: Exclude<Occasion, 'minutes'>; version: number })
  | (ToHolder & { type: 'minutes' })
  | (ToHolder & { type: 'news'; news: News })
  | { type: 'unlinked'; meeting: number; name: string; news: IncidentNews }
  | {
      type: 'memo'
      meeting: number | null
      name: string
      memo: Memo
      organiser: number | null
      reader: Holder | undefined
    }
  | { type: 'links'; member: number; name: string; entries: readonly Entry[] }
>

/** `id` is that of its row in `table`. `isFirst`: it was queued ahead of the others. It is written after `claimedAt`. */
export type Claimed = Readonly<{
  table: 'invitation' | 'post'
  id: number
  claim: string
  claimedAt: string
  isFirst: boolean
  email: string
  errand: Errand
}>

type Taken = Pick<Claimed, 'id' | 'claim' | 'claimedAt' | 'isFirst' | 'email'> & {
  meeting: number
  member: number
  isWanted: boolean
}

async function errandOf(
  tx: ISql,
  { meeting, member }: Taken,
  about: Occasion | News,
): Promise<Errand | null> {
  const [holder] = await readHolders(tx, meeting, { member })
  if (!holder) return null
  if (about === 'minutes') return { type: 'minutes', meeting, holder }
  if (typeof about !== 'string') return { type: 'news', meeting, holder, news: about }
  return { type: 'notice', meeting, holder, occasion: about, version: await presentVersion(tx, meeting) }
}

/** SQL for the votes that take no answers now, but may still be extended. Their invitations stay in the queue. */
const haltedVotes = (sql: ISql): PendingQuery<Row[]> =>
  sql`select meeting_id from plenum.long_vote v where phase not in ${phasesWith(sql, 'isClosed')} and ${isClosedVote(sql)}`

export const isInvitationDue = (sql: ISql): PendingQuery<Row[]> =>
  sql`due_at <= now() and meeting_id not in (${haltedVotes(sql)})
    and (occasion is distinct from 'minutes' or meeting_id not in (${unlistedMeetings(sql)}))`

export const isPostDue = (sql: ISql): PendingQuery<Row[]> =>
  sql`due_at <= now() and (kind <> 'added' or meeting_id not in (${haltedVotes(sql)}))
    and (kind <> 'result' or meeting_id not in (${unlistedMeetings(sql)}))`

/**
 * SQL for whether an invitation's member has still to get a cancellation, which would seem to be of the newer meeting if it
 * came later. One that is put off again and again holds up nothing.
 */
export const awaitsCancellation = (sql: ISql): PendingQuery<Row[]> => sql`
  (member_id in (select member_id from plenum.post
    where due_at is not null and not is_bulk and kind = 'memo' and tries < 5 and details ->> 'text' = 'cancelled')) is true`

/** `among` is a condition on the rows. */
export async function claimInvitation(tx: ISql, among: PendingQuery<Row[]>): Promise<Claimed | null> {
  const [mail] = await tx<(Taken & { occasion: Occasion })[]>`
    with next as materialized (
      select key_id next_id, due_at = 'epoch' "isFirst" from plenum.invitation where ${isInvitationDue(tx)} and ${among}
        and not ${awaitsCancellation(tx)}
      order by due_at, key_id limit 1 for update skip locked),
    claimed as (
      update plenum.invitation set claim = gen_random_uuid(), due_at = now() + make_interval(secs => ${claimSeconds})
      from next where key_id = next_id returning *)
    select i.key_id id, k.meeting_id meeting, k.member_id member, i.claim, to_json(statement_timestamp()) "claimedAt", "isFirst", e.email,
      coalesce(i.occasion, case when i.is_reminder then 'reminder' else 'invitation' end) occasion,
      coalesce(e.email is not null and case when i.occasion = 'minutes' then m.state > 1
        when m.state > 1 or ${isClosedVote(tx)} then false when not i.is_reminder then true
        when v.phase is null then ${firstUse(tx)} is null else ${owesVote(tx)} end, false) "isWanted"
    from claimed i left join membership_membermeetingkey k on k.id = i.key_id
      left join membership_meeting m on m.id = k.meeting_id left join plenum.long_vote v on v.meeting_id = m.id
      left join ${addressees(tx)} e on e.member_id = k.member_id`
  if (!mail) return null
  const errand = mail.isWanted ? await errandOf(tx, mail, mail.occasion) : null
  if (errand) return { ...mail, table: 'invitation', errand }
  await tx`update plenum.invitation set due_at = null, claim = null where key_id = ${mail.id}`
  return null
}

type TakenPost = Taken & {
  name: string
  organiser: number | null
  isBanned: boolean
  post: Post | { kind: 'links' }
}

async function errandOfIncident(
  tx: ISql,
  mail: TakenPost,
  post: Extract<Post, { kind: 'incident' }>,
): Promise<Errand | null> {
  const incident = await readIncident(tx, mail.meeting, post.id)
  const [running] = await tx<(Period & { isWaiting: boolean })[]>`
    select to_json(opened_at) opens, to_json(until) "until", phase = 'interrupted' "isWaiting" from plenum.long_vote
    where meeting_id = ${mail.meeting} and phase in ${phasesWith(tx, 'isRunning')} and ${post.reader === 'officer'}`
  const holds = running ? await readHolds(tx, mail.meeting, running) : []
  if (!incident) return null
  if (incident.type === 'voteLost' && post.reader === 'member') {
    const memo = (await readLeavingMemos(tx, mail.meeting))(mail.member, incident.cause)
    if (memo)
      return { type: 'memo', meeting: null, name: mail.name, memo, organiser: null, reader: undefined }
  }
  const refilled = await readRefilledSeats(tx, mail.meeting, incident)
  const news = { ...post, incident, refilled, holds, isWaiting: running?.isWaiting === true }
  const errand = mail.isBanned ? null : await errandOf(tx, mail, news)
  // A member who is banned or no longer invited still learns what has become of their vote.
  if (errand || !concernedBy(incident).includes(mail.member)) return errand
  return { type: 'unlinked', meeting: mail.meeting, name: mail.name, news }
}

async function errandOfPost(tx: ISql, mail: TakenPost): Promise<Errand | null> {
  const { post, member, name } = mail
  if (post.kind === 'opening' || post.kind === 'extension' || post.kind === 'added')
    return await errandOf(tx, mail, post.kind)
  if (post.kind === 'memo') {
    const { meeting, organiser } = mail
    const [reader] = meeting && member ? await readHolders(tx, meeting, { member }) : []
    return { type: 'memo', meeting, name, memo: post, organiser, reader }
  }
  if (post.kind === 'incident') return await errandOfIncident(tx, mail, post)
  if (post.kind === 'comments') {
    const comments = await readUnmailedComments(tx, mail.meeting, member, post.due)
    return comments.length === 0 ? null : await errandOf(tx, mail, { ...post, comments })
  }
  if (post.kind === 'result')
    return await errandOf(tx, mail, {
      ...post,
      ...(await readOwnBallot(tx, mail.meeting, member)),
      replaced: await readReplacement(tx, mail.meeting, member),
    })
  if (post.kind !== 'links') return await errandOf(tx, mail, post)
  const entries = await readEntries(tx, member)
  return entries.length === 0 && !(await isMemberNow(tx, member))
    ? null
    : { type: 'links', member, name, entries }
}

/** A newer mail of the same kind says what holds now, so the older one does not go. Every incident is told. */
export async function claimPost(tx: ISql, among: PendingQuery<Row[]>): Promise<Claimed | null> {
  const [mail] = await tx<TakenPost[]>`
    with next as materialized (
      select id next_id, due_at = 'epoch' "isFirst" from plenum.post where ${isPostDue(tx)} and ${among}
      order by due_at, id limit 1 for update skip locked),
    claimed as (
      update plenum.post set claim = gen_random_uuid(), due_at = now() + make_interval(secs => ${claimSeconds})
      from next where id = next_id returning *)
    select k.id, k.meeting_id meeting, k.member_id member, k.claim, to_json(statement_timestamp()) "claimedAt", "isFirst", k.details post,
      o.id organiser, coalesce(k.details #>> '{to,address}', e.email, o.email) email, coalesce(k.details #>> '{to,name}', p.fullname, o.name) as name,
      ${isBanned(tx)} "isBanned",
      coalesce(coalesce(k.details #>> '{to,address}', e.email, o.email) is not null
        and not exists (select from plenum.post
          where meeting_id = k.meeting_id and member_id = k.member_id and kind = k.kind and kind <> 'incident' and id > k.id
            and details -> 'item' is not distinct from k.details -> 'item')
        and case k.kind when 'opening' then ${owesVote(tx)}
          when 'nominated' then v.phase in ${phasesWith(tx, 'isScheduled')} and ${hasOpenNomination(tx, tx`(k.details ->> 'item')::int`)}
          when 'comments' then v.phase in ${phasesWith(tx, 'isRunning')}
          when 'lateTellers' then v.phase in ${phasesWith(tx, 'needsTellers')}
          when 'teller' then v.phase not in ${phasesWith(tx, 'isCounted')} when 'extension' then not ${isClosedVote(tx)}
          when 'added' then not ${isClosedVote(tx)} else true end, false) "isWanted"
    from claimed k left join plenum.long_vote v on v.meeting_id = k.meeting_id left join plenum.organiser o on o.id = k.organiser_id
      left join ${addressees(tx)} e on e.member_id = k.member_id left join membership_member p on p.user_id = k.member_id`
  if (!mail) return null
  const errand =
    mail.isWanted && (!mail.isBanned || mail.post.kind === 'incident') ? await errandOfPost(tx, mail) : null
  if (errand) return { ...mail, table: 'post', errand }
  await tx`update plenum.post set due_at = null, claim = null, details = '{}' where id = ${mail.id}`
  return null
}
