import type { ISql } from 'postgres'
import type { Node } from '../../hub/door.ts'
import { readMailServer } from '../mail/mail-server.ts'
import { knownLanguage, textsIn } from '../invitations/notice.ts'
import { readSettings } from '../settings.ts'
import { isCopy } from '../../db/backup/restored.ts'
import { needTextsIn } from './texts.ts'

const patience = { greetingMs: 30_000, answerMs: 120_000 }

type MailboxWarning = Readonly<{ subject: string; body: string[] }>

/** Warns the association's own mailbox of an ending certificate and of failing off-site backups. Organisers need not have addresses. */
export async function warnMailbox({ sql, certificateEnding, upkeep }: Node): Promise<void> {
  const ending = certificateEnding()
  if (ending !== null)
    await sendWarning(sql, 'warn_at', (t, timeZone) => {
      const day = new Date(ending.at).toLocaleDateString(t.language === 'en' ? 'en-GB' : t.language, {
        dateStyle: 'long',
        timeZone,
      })
      return {
        subject: t('certificate.subject', { day }),
        body: [t('certificate.text', { day }), ending.reason ?? ''],
      }
    })
  const trouble = upkeep.offsiteTrouble()
  if (trouble !== null)
    await sendWarning(sql, 'offsite_warn_at', ({ language }) => {
      const t = needTextsIn(knownLanguage(language))
      return { subject: t('offsite'), body: [t('offsite.about'), trouble] }
    })
}

/** A warning goes every third day, and after a failure again in an hour. `column` holds the time of the next. */
async function sendWarning(
  sql: ISql,
  column: 'warn_at' | 'offsite_warn_at',
  write: (t: ReturnType<typeof textsIn>, timeZone: string) => MailboxWarning,
): Promise<void> {
  if (await isCopy(sql)) return
  // Of several nodes, one gets the row. A mail server that is being left alone is left alone here too.
  const { count } = await sql`
    update plenum.mail_server set ${sql(column)} = now() + interval '1 hour'
    where next_at <= now() and coalesce(${sql(column)}, '-infinity') < now()`
  const server = count > 0 ? await readMailServer(sql) : null
  if (!server) return
  const { name, language, zone } = await readSettings(sql)
  const known = knownLanguage(language)
  const smtp = new (await import('../mail/smtp.ts')).Smtp(patience)
  const trouble = await smtp.send(server, {
    from: name,
    to: { name, address: server.sender },
    language: known,
    ...write(textsIn(known), zone ?? 'UTC'),
  })
  smtp.close()
  if (!trouble) await sql`update plenum.mail_server set ${sql(column)} = now() + interval '3 days'`
}
