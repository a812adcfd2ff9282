// A provider that throttles or suspends an account may refuse each recipient as if the address were wrong. Only the
// repetition shows that, so the refusals since the last accepted mail are remembered.

import type { ISql } from 'postgres'
import type { Claimed } from './claims.ts'
import { refusalPattern } from './trouble.ts'

/** The same refusal for this many addresses in a row is the account's. */
export const addressesInRow = 3

/** Records a refusal, and returns whether enough addresses have met it to blame the account. */
export async function recordRefusal(tx: ISql, mail: Claimed, answer: string): Promise<boolean> {
  const pattern = refusalPattern(answer)
  const keyId = 'holder' in mail.errand ? mail.errand.holder.keyId : null
  await tx`
    insert into plenum.mail_refusal (queue, id, key_id, address, pattern)
    values (${mail.table}, ${mail.id}, ${keyId}, hashtext(${mail.email}), ${pattern})
    on conflict (queue, id) do update set address = excluded.address, pattern = excluded.pattern`
  const addresses = await tx`
    select distinct address from plenum.mail_refusal where pattern = ${pattern} limit ${addressesInRow}`
  return addresses.length === addressesInRow
}

/** Queues the mails again that met this refusal before it was known to be the account's. */
export async function requeueRefused(tx: ISql, answer: string): Promise<void> {
  const refused = (queue: Claimed['table']) =>
    tx`select id, key_id from plenum.mail_refusal where queue = ${queue} and pattern = ${refusalPattern(answer)}`
  const requeued = () => tx`due_at = now(), blocked_at = coalesce(blocked_at, now())`
  const isNew = () => tx`refusal is not null and claim is null and (due_at is null or blocked_at is null)`
  await tx`update plenum.invitation i set ${requeued()} from (${refused('invitation')}) r where i.key_id = r.id and ${isNew()}`
  await tx`
    update plenum.post p set ${requeued()} from (${refused('post')}) r where p.id = r.id and ${isNew()} and details <> '{}'`
  await tx`
    update plenum.invitation i set refusal = null from (${refused('post')}) r where i.key_id = r.key_id and due_at is null`
}

/** Makes the recorded refusals final, and erases what those mails would have said. */
export async function forgetRefusals(tx: ISql): Promise<void> {
  await tx`
    with forgotten as (delete from plenum.mail_refusal returning queue, id)
    update plenum.post p set details = '{}' from forgotten f where f.queue = 'post' and p.id = f.id and due_at is null`
}
