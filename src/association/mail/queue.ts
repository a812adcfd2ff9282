import type { ISql, PendingQuery, Row } from 'postgres'
import { inBatches } from '../../db/batches.ts'
import { storeEvent } from '../../secretariat/webhook-events.ts'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import {
  awaitsCancellation,
  type Claimed,
  claimInvitation,
  claimPost,
  claimSeconds,
  isInvitationDue,
  isPostDue,
} from './claims.ts'
import { type Trouble, usualPerHour } from './data.ts'
import { noteDelivery } from '../invitations/deliveries.ts'
import { type Asking, logAsking, noteAddress } from '../invitations/links.ts'
import { chosen, isVoter, notices, type Whom } from '../invitations/list.ts'
import {
  describeMailServer,
  isLimitOfAccount,
  limitPauseMinutes,
  noMailServer,
  noteTrouble,
  noteWorking,
} from './mail-server.ts'
import { readNotice } from '../invitations/notice.ts'
import type { Occasion } from '../invitations/passages.ts'
import { isDoubtful, isOfOneMail, namesUnknownAddress, refusalPattern } from './trouble.ts'
import { forgetRefusals, recordRefusal, requeueRefused } from './refusals.ts'
import { countMail, nextTurn, uncountMail } from './pace.ts'
import { isClosedVote, keepSent, phasesWith } from '../../meeting/api.ts'
import { oweRewrite } from '../../db/rewrite.ts'

export const occasionOf = (whom: Whom): Occasion =>
  whom === 'toRemind'
    ? 'reminder'
    : whom === 'toUpdate'
      ? 'change'
      : whom === 'toReport' || (typeof whom === 'object' && whom.isMinutes)
        ? 'minutes'
        : 'invitation'

async function requireTimely(tx: ISql, meeting: number, occasion: Occasion): Promise<void> {
  const { isOver, vote } = await readNotice(tx, meeting)
  if (occasion !== 'minutes' && (isOver || vote?.isClosed))
    throw new Refusal(409, 'over', 'the meeting is over')
  if (occasion !== 'minutes') return
  const sealed = await tx`select from plenum.seal where meeting_id = ${meeting} limit 1`
  if (!isOver || sealed.length === 0)
    throw new Refusal(409, 'noMinutes', 'the meeting has no finished minutes')
}

/** Stores the mails that an organiser asks for, and returns how many. */
export async function queueMails(tx: ISql, asking: Asking): Promise<number> {
  const { meeting, whom } = asking
  await lockRoll(tx)
  await requireTimely(tx, meeting, occasionOf(whom))
  if (!(await describeMailServer(tx))) throw noMailServer()
  const count = await storeMails(tx, meeting, whom)
  if (count === 0) return 0
  await logAsking(tx, 'mailed', asking)
  await keepSent(tx, meeting)
  if (whom === 'toUpdate') await storeEvent(tx, meeting, 'invitation.changed')
  return count
}

/**
 * Stores a mail for each who has an address, and returns how many. One for a single member goes first. Who got a mail in
 * the last `quietSeconds` is left out. A final refusal stays until the next try, which is compared with it.
 */
export async function storeMails(
  tx: ISql,
  meeting: number,
  whom: Whom,
  quietSeconds: number | null = null,
): Promise<number> {
  const occasion = occasionOf(whom)
  const addressed = await tx<{ keyId: number; id: number }[]>`
    select key_id "keyId", id from (${chosen(tx, meeting, whom)}) invited
    where email is not null and (sent_at > now() - make_interval(secs => ${quietSeconds})) is not true`
  let stored = 0
  for (const batch of inBatches(addressed)) {
    const { count } = await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, due_at, is_reminder, occasion)
    select key_id, ${meeting}, id, case when ${typeof whom === 'string'} then now() else 'epoch' end,
      ${occasion === 'reminder'}, ${occasion === 'change' || occasion === 'minutes' ? occasion : null}
    from unnest(${batch.map(({ keyId }) => keyId)}::int[], ${batch.map(({ id }) => id)}::int[]) given (key_id, id)
    on conflict (key_id) do update
      set due_at = excluded.due_at, is_reminder = excluded.is_reminder, occasion = excluded.occasion, tries = 0,
        refusal = case when known.due_at is null then known.refusal end, unconfirmed = 0, blocked_at = null
      where known.claim is null or known.due_at is null`
    stored += count
  }
  return stored
}

/** Runs a change of members, and sends each invitation again that was refused at an address which it corrects. */
export async function mailingCorrected<Done>(
  tx: ISql,
  change: () => Promise<Done>,
  organiser: Asking['organiser'],
): Promise<Done> {
  await lockRoll(tx)
  const refused = await tx<{ meeting: number; member: number; email: string | null }[]>`
    select i.meeting_id::int meeting, i.member_id member, email from plenum.invitation i
      join membership_membermeetingkey k on k.id = key_id join plenum.member e on e.member_id = i.member_id
      join membership_meeting m on m.id = i.meeting_id, plenum.mail_server
    where refusal is not null and due_at is null and state < 2`
  const done = await change()
  for (const { meeting, member, email } of refused) {
    const corrected = await tx`select from plenum.member where member_id = ${member} and email <> ${email}`
    if (corrected.count === 0) continue
    const { isOver, vote } = await readNotice(tx, meeting)
    if (!isOver && !vote?.isClosed && !vote?.isDraft)
      await queueMails(tx, { meeting, whom: { member }, organiser })
  }
  return done
}

/**
 * Runs an import, and mails the links that it makes for votes whose invitations went out by mail. Otherwise
 * a member who has changed their address would be left with a link that no longer works.
 */
export async function mailingNewLinks<Done>(
  tx: ISql,
  importing: () => Promise<Done>,
  organiser: Asking['organiser'] = null,
): Promise<Done> {
  await lockRoll(tx)
  const [{ last }] = await tx<
    [{ last: number }]
  >`select coalesce(max(id), 0) as last from membership_membermeetingkey`
  const done = await mailingCorrected(tx, importing, organiser)
  const links = await tx<{ meeting: number; member: number }[]>`
    select meeting_id::int meeting, member_id member from membership_membermeetingkey k join plenum.long_vote v using (meeting_id), plenum.mail_server
    where k.id > ${last} and phase not in ${phasesWith(tx, 'isHidden')} and not ${isClosedVote(tx)} and (opened_at is null or ${isVoter(tx)})
      and not exists (select from plenum.invitation where key_id = k.id)
      and exists (select from plenum.link_log where meeting_id = k.meeting_id and action = 'mailed' and member_id is null)`
  for (const { meeting, member } of links) await queueMails(tx, { meeting, whom: { member }, organiser })
  return done
}

/** Takes back the mails that wait. One that is on its way arrives, and is noted as sent. */
export async function stopMails(tx: ISql, meeting: number): Promise<void> {
  // A claim locks the rows of the two tables in the other order.
  await lockRoll(tx)
  await tx`
    update plenum.invitation set due_at = null, refusal = null where meeting_id = ${meeting} and due_at is not null`
  await tx`
    update plenum.post set due_at = null where meeting_id = ${meeting} and due_at is not null and kind = any(${notices}::text[])`
  await forgetRefusals(tx)
}

type Turn = Readonly<{ ms: number; trouble: Trouble | null }>

/** How long it is until the limits let a mail go; null if none is due. It writes nothing. */
export async function untilTurn(sql: ISql): Promise<Turn | null> {
  const [next] = await sql<Turn[]>`
    select extract(epoch from ${nextTurn(sql)} - now())::float8 * 1000 ms, trouble from plenum.mail_server
    where ${isAnyMailDue(sql)}`
  return next ?? null
}

/** SQL for whether a stored mail waits for its turn. */
export const isAnyMailDue = (sql: ISql): PendingQuery<Row[]> =>
  sql`(exists (select from plenum.invitation where ${isInvitationDue(sql)} and not ${awaitsCancellation(sql)})
    or exists (select from plenum.post where ${isPostDue(sql)}))`

type Lane = (tx: ISql) => Promise<Claimed | null>

const lanes: Lane[] = [
  (tx) => claimInvitation(tx, tx`true`),
  (tx) => claimPost(tx, tx`not is_bulk`),
  (tx) => claimPost(tx, tx`is_bulk`),
]

/** Mails for which somebody has to act, and then invitations. One that was blocked lets the others show whose fault that is. */
const urgentLanes: Lane[] = [
  (tx) => claimPost(tx, tx`not is_bulk and kind <> 'receipt' and blocked_at is null`),
  (tx) => claimInvitation(tx, tx`not is_reminder and occasion is null and blocked_at is null`),
]

/**
 * Takes the next turn of the rate, which all nodes share. Invitations, mails to one member and mails to all get it in
 * turn, so that none holds up another. Of each, the one that has waited longest goes. If the account is known to
 * have a low limit, the urgent ones go before all that.
 */
export async function claimMail(tx: ISql): Promise<Claimed | null> {
  // A change of the address either is seen here, or sees where the link goes.
  await lockRoll(tx)
  const [turn] = await tx<{ lane: number; isScarce: boolean }[]>`
    select lane, (per_day is not null or per_hour < ${usualPerHour} or limited_at > now() - interval '7 days') is true "isScarce"
    from plenum.mail_server where ${nextTurn(tx)} <= now() for update skip locked`
  if (!turn) return null
  const inTurn = [...lanes.slice(turn.lane), ...lanes.slice(0, turn.lane)]
  for (const claim of turn.isScarce ? [...urgentLanes, ...inTurn] : inTurn) {
    const mail = await claim(tx)
    if (!mail) continue
    await tx`
      update plenum.mail_server set next_at = now() + interval '1 hour' / per_hour, lane = ${lanes.indexOf(claim) + 1}`
    await countMail(tx, mail.claim)
    const { errand } = mail
    if (errand.type === 'unlinked') return mail
    const linked =
      errand.type === 'links' ? errand.entries : [errand.type === 'memo' ? errand.reader : errand.holder]
    const keyIds = linked.flatMap((one) => one?.keyId ?? [])
    // Even if the mail server is never heard to confirm the mail.
    await noteAddress(tx, keyIds, mail.email)
    return mail
  }
  return null
}

const tableOf = (sql: ISql, { table }: Claimed) => sql(`plenum.${table}`)

/** SQL for whether a row is that of this mail, and still claimed for it. */
const isRowOf = (sql: ISql, { table, id, claim }: Claimed): PendingQuery<Row[]> =>
  sql`${sql(table === 'post' ? 'id' : 'key_id')} = ${id} and claim = ${claim}`

export async function renewClaim(sql: ISql, mail: Claimed): Promise<void> {
  await sql`
    update ${tableOf(sql, mail)} set due_at = now() + make_interval(secs => ${claimSeconds})
    where ${isRowOf(sql, mail)} and due_at is not null`
}

/** With a try an hour these are the four days that RFC 5321, 4.5.4.1 asks for. */
const maxTries = 100
/** A mail that the server may have taken is handed over at most this often. */
const maxCopies = 2

/** Whether the server has taken other mails since it first would not have this one. Then the account is not the cause. */
async function isSingledOut(tx: ISql, mail: Claimed): Promise<boolean> {
  const taken = await tx`
    select from (select sent_at from plenum.invitation union all select sent_at from plenum.post) sent
    where sent_at > (select blocked_at from ${tableOf(tx, mail)} where ${isRowOf(tx, mail)}) limit 1`
  return taken.length > 0
}

const nextTry = (tx: ISql, maxMinutes: number): PendingQuery<Row[]> =>
  tx`now() + least(2 ^ least(tries, 6), ${maxMinutes}) * interval '1 minute'`

/**
 * SQL for what a try changes in its row. A mail that is put off waits a minute, then twice as long each time, up to
 * `maxMinutes`. One that was first keeps its place if the account or the server is the cause.
 */
function changeAfter(
  tx: ISql,
  { isFirst, errand, claimedAt }: Claimed,
  trouble: Trouble | null,
  maxMinutes: number,
): PendingQuery<Row[]> {
  // A mail of the minutes lacks a correction that was made while it was on its way.
  const sentAt = errand.type === 'minutes' ? tx`${claimedAt}::text::timestamptz` : tx`now()`
  if (trouble === null) return tx`due_at = null, refusal = null, unconfirmed = 0, sent_at = ${sentAt}`
  // A mail that was stopped meanwhile stays so.
  const again = (condition = tx`true`, at = isFirst ? tx`timestamptz 'epoch'` : tx`now()`) =>
    tx`due_at = case when due_at is not null and ${condition} then ${at} end`
  const { kind, answer } = trouble
  if (kind === 'recipient') return tx`due_at = null, refusal = ${answer}`
  if (kind === 'later')
    return tx`${again(tx`tries + 1 < ${maxTries}`, nextTry(tx, maxMinutes))},
      tries = tries + 1, refusal = ${answer}`
  if (kind === 'unconfirmed')
    return tx`${again(tx`unconfirmed + 1 < ${maxCopies}`)}, unconfirmed = unconfirmed + 1, refusal = null`
  return kind === 'blocked'
    ? tx`${again(tx`true`, tx`now()`)}, blocked_at = coalesce(blocked_at, now())`
    : again()
}

/** Keeps what a member has been told by a mail that the server has taken. */
async function noteTold(tx: ISql, { errand, email, claimedAt }: Claimed): Promise<void> {
  if (!('holder' in errand)) return
  const { meeting, holder } = errand
  if (errand.type === 'notice') {
    await noteDelivery(tx, { meeting, version: errand.version, way: 'mail', address: email }, [holder.id])
    // A link that has replaced this one meanwhile has no address yet.
    await tx`update plenum.invitation set sent_at = now(), sent_to = ${email} where key_id = ${holder.keyId} and address is not null`
  } else if (errand.type === 'minutes' || errand.news.kind === 'result' || errand.news.kind === 'calledOff')
    await tx`
      update plenum.invitation set minutes_sent = (select coalesce(max(version), 0) from plenum.minutes
          where meeting_id = ${meeting} and made_at <= ${claimedAt}::text::timestamptz),
        minutes_first_sent_at = coalesce(minutes_first_sent_at, now())
      where key_id = ${holder.keyId}`
}

/** Shows the organiser that an address was refused. A link that has never arrived there need not be replaced. */
async function noteRefusal(tx: ISql, { errand, table }: Claimed, answer: string): Promise<void> {
  if (!('holder' in errand)) return
  await tx`
    update plenum.invitation i set refusal = ${answer},
      address = case when num_nonnulls(sent_at, exported_at) + unconfirmed > 0 or exists (
        select from plenum.post p where p.member_id = i.member_id and coalesce(p.meeting_id, i.meeting_id) = i.meeting_id
          and (p.sent_at is not null or p.unconfirmed > 0)) then address end
    where key_id = ${errand.holder.keyId} and address is not null and (${table === 'invitation'} or due_at is null)`
}

/** Decides between the address and the account, where the server's words leave that open. */
async function blame(tx: ISql, mail: Claimed, met: Trouble): Promise<Trouble> {
  if (met.kind === 'blocked' && (await isSingledOut(tx, mail))) return { ...met, kind: 'recipient' }
  return isDoubtful(met) && !(await isLimitOfAccount(tx, mail.email)) ? { ...met, kind: 'later' } : met
}

/**
 * Keeps a refused mail in the queue if other addresses have met the same refusal, now or at an earlier try. Returns
 * whether it did. Such a mail is given up only after the server has taken another.
 */
async function keepIfAccountRefused(tx: ISql, mail: Claimed, { answer }: Trouble): Promise<boolean> {
  const [row] = await tx<{ wasKept: boolean; tries: number; refusal: string | null }[]>`
    select blocked_at is not null and refusal is not null "wasKept", tries, refusal from ${tableOf(tx, mail)}
    where ${isRowOf(tx, mail)} and due_at is not null`
  // Without an answer, the address was too malformed to ask the server.
  if (!row || answer === '') return false
  // Inviting again puts all dead addresses in a row, and that says nothing about the account.
  const finalRefusal = !row.wasKept && row.tries === 0 ? row.refusal : null
  if (finalRefusal !== null && refusalPattern(finalRefusal) === refusalPattern(answer)) return false
  const isHopeless = namesUnknownAddress(answer) || row.tries + 1 >= maxTries
  if (row.wasKept && isHopeless && (await isSingledOut(tx, mail))) return false
  const isRepeated = await recordRefusal(tx, mail, answer)
  if (!isRepeated && !row.wasKept) return false
  // Neither wrong addresses that are tried again nor greylisting may keep holding up all other mail.
  const pausesAll = !row.wasKept && answer.startsWith('5')
  if (isRepeated) await noteTrouble(tx, { kind: 'blocked', answer }, pausesAll ? undefined : 0)
  if (pausesAll) await requeueRefused(tx, answer)
  await tx`
    update ${tableOf(tx, mail)} set claim = null, due_at = ${pausesAll ? tx`now()` : nextTry(tx, 60)},
      tries = tries + 1, refusal = ${answer}, blocked_at = coalesce(blocked_at, now())
    where ${isRowOf(tx, mail)}`
  return true
}

/** Stores how a try has ended. */
export async function settleMail(tx: ISql, mail: Claimed, met: Trouble | null): Promise<void> {
  // A refusal may change the rows of other mails, which a claim or a stop locks in another order.
  if (met) await lockRoll(tx)
  const trouble = met && (await blame(tx, mail, met))
  if (trouble && trouble.kind !== 'unconfirmed') await uncountMail(tx, mail.claim)
  const seemsOfAddress = trouble && isOfOneMail(trouble) && met.kind !== 'limit'
  if (seemsOfAddress && (await keepIfAccountRefused(tx, mail, trouble))) return
  if (trouble && !isOfOneMail(trouble)) await noteTrouble(tx, trouble)
  else if (met?.kind !== 'limit') await noteWorking(tx)
  if (trouble === null) await forgetRefusals(tx)
  if (trouble === null) await noteTold(tx, mail)
  if (trouble?.kind === 'recipient') await noteRefusal(tx, mail, trouble.answer)
  // If the limit is the account's after all, the mail has to be due again when the pause ends.
  const change = changeAfter(tx, mail, trouble, met?.kind === 'limit' ? limitPauseMinutes : 60)
  await tx`update ${tableOf(tx, mail)} set claim = null, ${change} where ${isRowOf(tx, mail)}`
  // A receipt holds the member's answers. Any other mail is kept while its refusal may turn out to be the account's.
  if (mail.table !== 'post') return
  const [emptied] = await tx<{ isAfterCount: boolean }[]>`
    update plenum.post p set details = '{}' from (select details from plenum.post where id = ${mail.id}) sent
    where id = ${mail.id} and due_at is null
      and (kind = 'receipt' or not exists (select from plenum.mail_refusal r where r.queue = 'post' and r.id = p.id))
    returning kind = 'receipt' and occurrence is null and sent.details -> 'tracking' is not null "isAfterCount"`
  // `forgetReceipts` has left it its member's tracking code.
  if (emptied?.isAfterCount) await oweRewrite(tx, 'plenum.post')
}
