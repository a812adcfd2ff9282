import type { ISql, PendingQuery, Row } from 'postgres'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import type { Trouble } from './data.ts'
import { noteDelivery, presentVersion } from './deliveries.ts'
import { type Asking, logAsking } from './links.ts'
import { addressees, chosen, firstUse, type Holder, readHolders, type Whom } from './list.ts'
import { describeMailServer, noMailServer, noteTrouble, noteWorking } from './mail-server.ts'
import { readNotice } from './notice.ts'
import type { Occasion } from './passages.ts'
import { isOfOneMail } from './trouble.ts'

/** How long a mail stays with a node that has died. */
export const claimSeconds = 15

export const occasionOf = (whom: Whom): Occasion =>
  whom === 'toRemind'
    ? 'reminder'
    : whom === 'toUpdate'
      ? 'change'
      : whom === 'toReport'
        ? 'minutes'
        : 'invitation'

async function requireTimely(tx: ISql, meeting: number, occasion: Occasion): Promise<void> {
  const { isOver } = await readNotice(tx, meeting)
  if (occasion !== 'minutes' && isOver) throw new Refusal(409, 'over', 'the meeting is over')
  if (occasion !== 'minutes') return
  const sealed = await tx`select from plenum.seal where meeting_id = ${meeting} limit 1`
  if (!isOver || sealed.length === 0)
    throw new Refusal(409, 'noMinutes', 'the meeting has no finished minutes')
}

/** Stores a mail for each who has an address, and returns how many. One for a single member goes first. */
export async function queueMails(tx: ISql, asking: Asking): Promise<number> {
  const { meeting, whom } = asking
  await lockRoll(tx)
  const occasion = occasionOf(whom)
  await requireTimely(tx, meeting, occasion)
  if (!(await describeMailServer(tx))) throw noMailServer()
  const { count } = await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, due_at, is_reminder, occasion)
    select key_id, ${meeting}, id, case when ${typeof whom === 'string'} then now() else 'epoch' end,
      ${occasion === 'reminder'}, ${occasion === 'change' || occasion === 'minutes' ? occasion : null}
    from (${chosen(tx, meeting, whom)}) invited where email is not null
    on conflict (key_id) do update
      set due_at = excluded.due_at, is_reminder = excluded.is_reminder, occasion = excluded.occasion, tries = 0, refusal = null,
        unconfirmed = 0, blocked_at = null
      where known.claim is null or known.due_at is null`
  if (count > 0) await logAsking(tx, 'mailed', asking)
  return count
}

/** Takes back the mails that wait. One that is on its way arrives, and is noted as sent. */
export async function stopMails(tx: ISql, meeting: number): Promise<void> {
  await tx`
    update plenum.invitation set due_at = null, refusal = null where meeting_id = ${meeting} and due_at is not null`
}

/** Milliseconds until the rate lets a mail go; null if none is due. It writes nothing. */
export async function untilTurn(sql: ISql): Promise<number | null> {
  const [next] = await sql<{ ms: number }[]>`
    select extract(epoch from next_at - now())::float8 * 1000 ms from plenum.mail_server
    where exists (select from plenum.invitation where due_at <= now())`
  return next?.ms ?? null
}

/** `version` is that of the meeting's notice; null for a mail about the minutes. */
export type Claimed = Readonly<{
  keyId: number
  meeting: number
  claim: string
  email: string
  occasion: Occasion
  holder: Holder
  version: number | null
}>

/** Takes the next turn of the rate, which all nodes share, and the mail that has waited longest. */
export async function claimMail(tx: ISql): Promise<Claimed | null> {
  // A change of the address either is seen here, or sees where the link goes.
  await lockRoll(tx)
  const turn = await tx`select from plenum.mail_server where next_at <= now() for update skip locked`
  if (turn.length === 0) return null
  const [mail] = await tx<(Omit<Claimed, 'holder' | 'version'> & { member: number; isWanted: boolean })[]>`
    with claimed as (
      update plenum.invitation set claim = gen_random_uuid(), due_at = now() + make_interval(secs => ${claimSeconds})
      where key_id = (select key_id from plenum.invitation where due_at <= now()
        order by due_at, key_id limit 1 for update skip locked)
      returning *)
    select i.key_id "keyId", k.meeting_id meeting, k.member_id member, i.claim, e.email,
      coalesce(i.occasion, case when i.is_reminder then 'reminder' else 'invitation' end) occasion,
      coalesce((m.state < 2) = (i.occasion is distinct from 'minutes') and e.email is not null
        and not (i.is_reminder and ${firstUse(tx)} is not null), false) "isWanted"
    from claimed i left join membership_membermeetingkey k on k.id = i.key_id
      left join membership_meeting m on m.id = k.meeting_id
      left join ${addressees(tx)} e on e.member_id = k.member_id`
  if (!mail) return null
  const [holder] = mail.isWanted ? await readHolders(tx, mail.meeting, mail) : []
  if (!holder) {
    await tx`update plenum.invitation set due_at = null, claim = null where key_id = ${mail.keyId}`
    return null
  }
  await tx`update plenum.mail_server set next_at = now() + interval '1 hour' / per_hour`
  // From now on the link may be at this address, even if the mail server is never heard to confirm it.
  await tx`
    update plenum.invitation set address = coalesce(address, ${mail.email}), is_private = is_private or mails_only
    from plenum.association where key_id = ${mail.keyId}`
  return {
    ...mail,
    holder,
    version: mail.occasion === 'minutes' ? null : await presentVersion(tx, mail.meeting),
  }
}

export async function renewClaim(sql: ISql, { keyId, claim }: Claimed): Promise<void> {
  await sql`
    update plenum.invitation set due_at = now() + make_interval(secs => ${claimSeconds})
    where key_id = ${keyId} and claim = ${claim} and due_at is not null`
}

/** With a try an hour these are the four days that RFC 5321, 4.5.4.1 asks for. */
const maxTries = 100
/** A mail that the server may have taken is handed over at most this often. */
const maxCopies = 2

/** Whether the server has taken other mails since it first would not have this one. Then the account is not the cause. */
async function isSingledOut(tx: ISql, keyId: number): Promise<boolean> {
  const taken = await tx`
    select from plenum.invitation
    where sent_at > (select blocked_at from plenum.invitation where key_id = ${keyId}) limit 1`
  return taken.length > 0
}

/** SQL for what a try changes in its row. A mail that is put off waits a minute, then twice as long each time, up to an hour. */
function changeAfter(
  tx: ISql,
  { email, meeting, occasion }: Claimed,
  trouble: Trouble | null,
): PendingQuery<Row[]> {
  if (trouble === null) {
    const what =
      occasion === 'minutes'
        ? tx`minutes_sent = (select coalesce(max(version), 0) from plenum.minutes where meeting_id = ${meeting})`
        : tx`sent_to = ${email}`
    return tx`due_at = null, refusal = null, unconfirmed = 0, sent_at = now(), ${what}`
  }
  // A mail that was stopped meanwhile stays so.
  const again = (condition = tx`true`, wait = tx`interval '0'`) =>
    tx`due_at = case when due_at is not null and ${condition} then now() + ${wait} end`
  const { kind, answer } = trouble
  if (kind === 'recipient')
    return tx`due_at = null, refusal = ${answer},
      address = case when num_nonnulls(sent_at, exported_at) + unconfirmed > 0 then address end`
  if (kind === 'later')
    return tx`${again(tx`tries + 1 < ${maxTries}`, tx`least(2 ^ least(tries, 6), 60) * interval '1 minute'`)},
      tries = tries + 1, refusal = ${answer}`
  if (kind === 'unconfirmed')
    return tx`${again(tx`unconfirmed + 1 < ${maxCopies}`)}, unconfirmed = unconfirmed + 1, refusal = null`
  return kind === 'blocked' ? tx`${again()}, blocked_at = coalesce(blocked_at, now())` : again()
}

/** Stores how a try has ended. */
export async function settleMail(tx: ISql, mail: Claimed, met: Trouble | null): Promise<void> {
  const { keyId, claim, meeting, holder, version, email } = mail
  const trouble: Trouble | null =
    met?.kind === 'blocked' && (await isSingledOut(tx, keyId)) ? { ...met, kind: 'recipient' } : met
  await (trouble && !isOfOneMail(trouble) ? noteTrouble(tx, trouble) : noteWorking(tx))
  if (trouble === null && version !== null)
    await noteDelivery(tx, { meeting, version, way: 'mail', address: email }, [holder.id])
  await tx`
    update plenum.invitation set claim = null, ${changeAfter(tx, mail, trouble)} where key_id = ${keyId} and claim = ${claim}`
}
