import type { ISql } from 'postgres'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import type { Trouble } from './data.ts'
import { type Asking, logAsking } from './links.ts'
import { addressees, chosen, firstUse } from './list.ts'
import { describeMailServer, noMailServer, noteTrouble, noteWorking } from './mail-server.ts'
import type { Addressee } from './mail.ts'
import { readNotice } from './notice.ts'
import { isOfOneMail } from './trouble.ts'

/** How long a mail stays with a node that has died. */
export const claimSeconds = 15

/** Stores a mail for each who has an address, and returns how many. One for a single member goes first. */
export async function queueMails(tx: ISql, asking: Asking): Promise<number> {
  const { meeting, whom } = asking
  await lockRoll(tx)
  if ((await readNotice(tx, meeting)).isOver) throw new Refusal(409, 'over', 'the meeting is over')
  if (!(await describeMailServer(tx))) throw noMailServer()
  const { count } = await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, due_at, is_reminder)
    select key_id, ${meeting}, id, case when ${typeof whom === 'string'} then now() else 'epoch' end, ${whom === 'toRemind'}
    from (${chosen(tx, meeting, whom)}) invited where email is not null
    on conflict (key_id) do update
      set due_at = excluded.due_at, is_reminder = excluded.is_reminder, tries = 0, refusal = null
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

export type Claimed = Addressee & Readonly<{ keyId: number; meeting: number; claim: string }>

/** Takes the next turn of the rate, which all nodes share, and the mail that has waited longest. */
export async function claimMail(tx: ISql): Promise<Claimed | null> {
  // A change of the address either is seen here, or sees where the link goes.
  await lockRoll(tx)
  const turn = await tx`select from plenum.mail_server where next_at <= now() for update skip locked`
  if (turn.length === 0) return null
  const [mail] = await tx<(Claimed & { isWanted: boolean })[]>`
    with claimed as (
      update plenum.invitation set claim = gen_random_uuid(), due_at = now() + make_interval(secs => ${claimSeconds})
      where key_id = (select key_id from plenum.invitation where due_at <= now()
        order by due_at, key_id limit 1 for update skip locked)
      returning *)
    select i.key_id "keyId", k.meeting_id meeting, i.claim, i.is_reminder "isReminder", k.key, p.fullname as name, e.email, e."isGuest",
      coalesce(m.state < 2 and e.email is not null and not (i.is_reminder and ${firstUse(tx)} is not null), false) "isWanted"
    from claimed i left join membership_membermeetingkey k on k.id = i.key_id
      left join membership_meeting m on m.id = k.meeting_id
      left join membership_member p on p.user_id = k.member_id left join ${addressees(tx)} e on e.member_id = k.member_id`
  if (!mail) return null
  if (!mail.isWanted) {
    await tx`update plenum.invitation set due_at = null, claim = null where key_id = ${mail.keyId}`
    return null
  }
  await tx`update plenum.mail_server set next_at = now() + interval '1 hour' / per_hour`
  // From now on the link may be at this address, even if the mail server is never heard to confirm it.
  await tx`
    update plenum.invitation set address = coalesce(address, ${mail.email}), is_private = is_private or mails_only
    from plenum.association where key_id = ${mail.keyId}`
  return mail
}

export async function renewClaim(sql: ISql, { keyId, claim }: Claimed): Promise<void> {
  await sql`
    update plenum.invitation set due_at = now() + make_interval(secs => ${claimSeconds})
    where key_id = ${keyId} and claim = ${claim} and due_at is not null`
}

/** Stores how a try has ended. A mail that is put off waits a minute, then twice as long each time, up to an hour. */
export async function settleMail(
  tx: ISql,
  { keyId, claim, email }: Claimed,
  trouble: Trouble | null,
): Promise<void> {
  await (trouble && !isOfOneMail(trouble) ? noteTrouble(tx, trouble) : noteWorking(tx))
  const unlessStopped = (wait = tx`interval '0'`) => tx`case when due_at is not null then now() + ${wait} end`
  const change =
    trouble === null
      ? tx`due_at = null, refusal = null, sent_at = now(), sent_to = ${email}`
      : trouble.kind === 'recipient'
        ? tx`due_at = null, refusal = ${trouble.answer},
          address = case when num_nonnulls(sent_at, exported_at) > 0 then address end`
        : trouble.kind === 'later'
          ? tx`due_at = ${unlessStopped(tx`least(2 ^ least(tries, 6), 60) * interval '1 minute'`)},
            tries = tries + 1, refusal = ${trouble.answer}`
          : tx`due_at = ${unlessStopped()}`
  await tx`update plenum.invitation set claim = null, ${change} where key_id = ${keyId} and claim = ${claim}`
}
