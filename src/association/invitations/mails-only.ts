import type { ISql } from 'postgres'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'

// An association can choose that links leave Plenum by mail alone. Taking the choice back does not uncover the links
// that were mailed under it: they can only be replaced, which their members notice.

export async function isMailsOnly(sql: ISql): Promise<boolean> {
  return (await sql`select from plenum.association where mails_only`).length > 0
}

/** Throws unless the keys with these ids may be shown. */
export async function requireShowable(tx: ISql, keyIds: readonly number[]): Promise<void> {
  if (await isMailsOnly(tx))
    throw new Refusal(403, 'mailsOnly', 'the association has chosen that links are only sent by e-mail')
  const [{ n }] = await tx<[{ n: number }]>`
    select count(*)::int n from plenum.invitation where is_private and key_id in (select unnest(${keyIds as number[]}::int[]))`
  if (n > 0)
    throw new Refusal(
      403,
      'wasMailsOnly',
      `${n} of these links were mailed while links were only mailed, and are never shown`,
      { n },
    )
}

/** Throws unless an organiser may have a backup, which holds every link. */
export async function requireDownloadable(tx: ISql): Promise<void> {
  await lockRoll(tx)
  const [hidden] = await tx`
    select from plenum.invitation i join membership_meeting m on m.id = i.meeting_id
    where i.is_private and m.state < 3 limit 1`
  if (hidden || (await isMailsOnly(tx)))
    throw new Refusal(403, 'backupHasLinks', 'a backup holds links that are only sent by e-mail')
}
