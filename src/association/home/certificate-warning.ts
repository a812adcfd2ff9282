import type { Node } from '../../hub/door.ts'
import { readMailServer } from '../mail/mail-server.ts'
import { knownLanguage, textsIn } from '../invitations/notice.ts'
import { readSettings } from '../settings.ts'
import { isCopy } from '../../db/backup/restored.ts'

const patience = { greetingMs: 30_000, answerMs: 120_000 }

/**
 * Writes to the association's own mailbox, every third day, while the certificate is ending. Organisers need
 * not have addresses. After a failure it is tried again in an hour.
 */
export async function mailWarning({ sql, certificateEnding }: Node): Promise<void> {
  const ending = certificateEnding()
  if (ending === null || (await isCopy(sql))) return
  // Of several nodes, one gets the row. A mail server that is being left alone is left alone here too.
  const { count } = await sql`
    update plenum.mail_server set warn_at = now() + interval '1 hour'
    where next_at <= now() and (warn_at is null or warn_at < now())`
  const server = count > 0 ? await readMailServer(sql) : null
  if (!server) return
  const { name, language, zone } = await readSettings(sql)
  const known = knownLanguage(language)
  const t = textsIn(known)
  const day = new Date(ending.at).toLocaleDateString(known === 'en' ? 'en-GB' : known, {
    dateStyle: 'long',
    timeZone: zone ?? 'UTC',
  })
  const smtp = new (await import('../mail/smtp.ts')).Smtp(patience)
  const trouble = await smtp.send(server, {
    from: name,
    to: { name, address: server.sender },
    subject: t('certificate.subject', { day }),
    language: known,
    body: [t('certificate.text', { day }), ending.reason ?? ''],
  })
  smtp.close()
  if (!trouble) await sql`update plenum.mail_server set warn_at = now() + interval '3 days'`
}
