import type { ISql } from 'postgres'
import { listDecisions } from '../../meeting/api.ts'
import type { ApiDeps } from './api.ts'
import { type Mailing, type MailPreview, namedRecipients } from '../invitations/data.ts'
import { sampleCard } from '../invitations/links.ts'
import { countChosen, readHolders, type Whom } from '../invitations/list.ts'
import { readNotice } from '../invitations/notice.ts'
import { baseUrl } from '../settings.ts'
import { paragraphsOf, textOf } from '../mail/body.ts'
import { mailTo } from '../mail/mail.ts'
import { occasionOf } from '../mail/queue.ts'
import { withLegalLinks } from '../mail/write.ts'

async function readRecipients(
  sql: ISql,
  meeting: number,
  whom: Whom,
): Promise<{ names: string; more: number }> {
  const named = await readHolders(sql, meeting, whom, { limit: namedRecipients })
  return {
    names: named.map(({ name }) => name).join(', '),
    more: (await countChosen(sql, meeting, whom)) - named.length,
  }
}

/** The mail that one of `whom` would get, but for the link. */
export async function previewMail(
  { sql, config, transaction }: Pick<ApiDeps, 'sql' | 'config' | 'transaction'>,
  meeting: number,
  mailing: Mailing,
  whom: Whom = mailing,
): Promise<MailPreview> {
  const notice = await readNotice(sql, meeting)
  const hasMinutes = mailing === 'toReport'
  // The clock may not have come to the last edit yet.
  if (hasMinutes && !notice.vote) await transaction((tx) => listDecisions(tx, meeting))
  const base = await baseUrl(sql, config)
  const mail = await mailTo(sql, notice, await sampleCard(sql, meeting, whom), occasionOf(mailing), base)
  const { subject, body } = await withLegalLinks(sql, mail, base)
  return {
    subject,
    text: textOf(body),
    paragraphs: paragraphsOf(body),
    ...(hasMinutes && { recipients: await readRecipients(sql, meeting, whom) }),
  }
}
