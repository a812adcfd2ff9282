import type { ISql } from 'postgres'
import * as v from 'valibot'
import { filledLine, line } from '../fields.ts'
import { isAddress } from '../list/cells.ts'
import { logLinks } from '../../secretariat/keys/log.ts'
import { Refusal } from '../refusal.ts'
import { lockRoll } from '../roll.ts'
import { type MailServerData, maxPerDay, maxPerHour, type Trouble } from './data.ts'
import { addressesInRow } from './refusals.ts'

export const Address = v.pipe(filledLine(254), v.check(isAddress))
const upTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max))

export const MailServerFields = v.object({
  sender: Address,
  host: v.pipe(filledLine(253), v.regex(/^(?:[\w.-]+|[\da-f]*:[\da-f]*:[\da-f:.]+)$/i)),
  port: upTo(65_535),
  security: v.picklist(['starttls', 'tls', 'none']),
  username: line(254),
  /** Null keeps the stored one. */
  password: v.nullish(v.pipe(v.string(), v.maxLength(2000), v.regex(/^\P{Cc}*$/u)), null),
  perHour: upTo(maxPerHour),
  /** Left out, it stays as it is. */
  perDay: v.nullish(upTo(maxPerDay)),
})

export type MailServer = Omit<MailServerData, 'hasPassword' | 'trouble'> & Readonly<{ password: string }>

export const noMailServer = (): Refusal => new Refusal(409, 'noMailServer', 'no mail server is set up')

/** Throws if a restore has left the mail server without its password. */
export async function requirePassword(sql: ISql): Promise<void> {
  if ((await describeMailServer(sql))?.trouble?.kind === 'restored')
    throw new Refusal(
      409,
      'passwordRestored',
      'the restored backup had no password: it has to be given again',
    )
}

/** With the password: only for sending. */
export async function readMailServer(sql: ISql): Promise<MailServer | null> {
  const [server] = await sql<MailServer[]>`
    select sender, host, port, security, username, password, per_hour "perHour", per_day "perDay" from plenum.mail_server`
  return server ?? null
}

export async function describeMailServer(sql: ISql): Promise<MailServerData | null> {
  const [server] = await sql<MailServerData[]>`
    select sender, host, port, security, username, password <> '' "hasPassword", per_hour "perHour", per_day "perDay", trouble
    from plenum.mail_server`
  return server ?? null
}

/** A stored password is kept only for the same account: else an organiser could have it sent to a server of their own. */
export async function storeMailServer(
  tx: ISql,
  given: v.InferOutput<typeof MailServerFields>,
  organiser: string,
): Promise<void> {
  await lockRoll(tx)
  const { sender, host, port, security, username, perHour } = given
  if (given.password === null) await requirePassword(tx)
  const known = await readMailServer(tx)
  const { perDay = known?.perDay ?? null } = given
  const kept = given.password === null ? (known?.password ?? '') : ''
  if (kept !== '' && (known?.host !== host || known.username !== username))
    throw new Refusal(400, 'passwordAgain', 'another server or user name needs the password again')
  const password = given.password ?? kept
  if (security === 'none' && password !== '')
    throw new Refusal(400, 'passwordInClear', 'a password is only sent encrypted')
  await tx`
    insert into plenum.mail_server (sender, host, port, security, username, password, per_hour, per_day)
    values (${sender}, ${host}, ${port}, ${security}, ${username}, ${password}, ${perHour}, ${perDay})
    on conflict (one) do update set sender = excluded.sender, host = excluded.host, port = excluded.port,
      security = excluded.security, username = excluded.username, password = excluded.password,
      per_hour = excluded.per_hour, per_day = excluded.per_day, next_at = now(), trouble = null, doubted = '{}'`
  // Whoever has the account that sends the links can read them.
  if (known?.host !== host || known.port !== port || known.username !== username || known.sender !== sender)
    await logLinks(tx, { action: 'mailServer', meeting: null, member: null, organiser })
}

export const limitPauseMinutes = 30

/** Providers lock an account that keeps trying these. */
const pauseMinutes: Partial<Record<Trouble['kind'], number>> = {
  password: 15,
  relay: 15,
  limit: limitPauseMinutes,
  blocked: 5,
}

/** Makes all nodes leave the server alone for a while. */
export async function noteTrouble(
  sql: ISql,
  trouble: Trouble,
  minutes = pauseMinutes[trouble.detail ? 'password' : trouble.kind] ?? 0.5,
): Promise<void> {
  await sql`
    update plenum.mail_server set trouble = ${JSON.stringify(trouble)}::text::jsonb,
      limited_at = case when ${trouble.kind === 'limit'} then now() else limited_at end,
      next_at = greatest(next_at, now() + make_interval(secs => ${minutes * 60}))`
}

export async function noteWorking(sql: ISql): Promise<void> {
  await sql`
    update plenum.mail_server set trouble = null, doubted = '{}', next_at = least(next_at, now() + interval '1 hour' / per_hour)
    where trouble is not null or doubted <> '{}'`
}

/** Notes that a limit was named for this address. It is the account's if it meets a third address in a row, or yet another. */
export async function isLimitOfAccount(tx: ISql, address: string): Promise<boolean> {
  const [added] = await tx<{ count: number }[]>`
    update plenum.mail_server set doubted = doubted || hashtext(${address}) where hashtext(${address}) <> all(doubted)
    returning cardinality(doubted) count`
  return (added?.count ?? 0) >= addressesInRow
}

/** Stores whether links leave Plenum by mail alone. invitations/mails-only.ts enforces that. */
export async function chooseMailsOnly(tx: ISql, isOn: boolean, organiser: string): Promise<void> {
  await lockRoll(tx)
  if (isOn && !(await describeMailServer(tx))) throw noMailServer()
  const { count } = await tx`update plenum.association set mails_only = ${isOn} where mails_only <> ${isOn}`
  const action = isOn ? 'mailsOnly' : 'mailsOnlyEnded'
  if (count > 0) await logLinks(tx, { action, meeting: null, member: null, organiser })
}
