import type { MailServerData, Trouble } from '../../../../association/mail/data.ts'
import english from '../../../../texts/en/invitations.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'

export const t = catalogue(english)

export function troubleText(
  { kind, answer, detail }: Trouble,
  { host, port, sender }: Pick<MailServerData, 'host' | 'port' | 'sender'>,
): string {
  const cause = t(`trouble.${detail ?? kind}`, {
    host,
    port: String(port),
    sender,
  })
  return answer === '' ? cause : `${cause} ${t('answer', { answer })}`
}
