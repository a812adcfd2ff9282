// Shows an officer the mail with the minutes, and its recipients. The meeting's own route then sends it.
import type { Context } from 'hono'
import { deskUsers, isOneOf } from '../../../access/caller.ts'
import { findMeetingCaller } from '../../../access/find-caller.ts'
import { keyOf } from '../../../edge/handles/key-cookie.ts'
import { commonStyle, documentHeaders, inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending } from '../../../edge/html/html.ts'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { listReaders, readMinutesMailing } from '../../../secretariat/minutes-mail.ts'
import { isOnlyHere, type MailPreview, namedRecipients } from '../../invitations/data.ts'
import type { InvitationTexts } from '../../invitations/notice.ts'
import { looks, type MailLine } from '../../mail/data.ts'
import { baseUrl, readSettings } from '../../settings.ts'
import { type ApiDeps, idOf } from '../api.ts'
import { previewMail } from '../mail-preview.ts'
import { linkPath, textsFor, turnAway } from './join-steps.ts'
import { pageRoutes } from './route.ts'

const lookRules = Object.entries(looks).map(([look, rules]) => `.look-${look} { ${rules} }`)

const style = `${commonStyle}
main { display: grid; gap: .75rem; max-width: 40rem; margin: 0 auto; padding: 1.25rem 1rem 0; overflow-wrap: anywhere; }
h1 { font-size: 1.4rem; line-height: 1.2; }
section { padding: .5rem; border: 1px solid var(--line); border-radius: .75rem; background: var(--card); white-space: pre-wrap; }
h2 { margin-bottom: .5rem; padding: .5rem; border-bottom: 1px solid var(--line); font-size: 1rem; }
form { position: sticky; bottom: 0; display: flex; flex-wrap: wrap; align-items: center; gap: .5rem 1rem; padding: .75rem 0; background: var(--paper); }
${lookRules.join('\n')}
.look-button { border: 1px dashed var(--edge); padding: 11px; background: none; color: inherit; }
`

const lineMarkup = ({ look, lead, text }: MailLine): Markup =>
  markup`<div><div class="look-${look}" dir="auto">${lead ? markup`<b>${lead}</b> ` : null}${text}</div></div>`

function mailMarkup({ subject, paragraphs }: MailPreview, language: string, t: InvitationTexts): Markup {
  const body = paragraphs.map((lines) => markup`<div class="look-paragraph">${lines.map(lineMarkup)}</div>`)
  return markup`<section aria-label="${t('preview')}"><h2 lang="${language}" dir="auto">${subject}</h2><div class="look-mail" lang="${language}">${body}</div></section>`
}

async function servePreview(c: Context, deps: ApiDeps): Promise<Response> {
  const { sql, config } = deps
  const [meeting, key] = [idOf(c, 'meeting'), keyOf(c)]
  const caller = await findMeetingCaller(sql, meeting, key)
  if (!caller || !isOneOf(caller, deskUsers)) return await turnAway(c, deps, '../../../', meeting, key)
  const { language } = await readSettings(sql)
  const t = textsFor(c, language)
  const { unsent, unreached } = await readMinutesMailing(sql, meeting)
  const named = await listReaders(sql, meeting, 'unsent', namedRecipients)
  const missed = await listReaders(sql, meeting, 'unreached', unreached)
  const mail = named[0] && (await previewMail(deps, meeting, 'toReport', { member: named[0].id }))
  const title = mail ? t('report.send', { n: unsent }) : t('send.nobody')
  const remarks = [
    mail && t('send.to', { names: named.map(({ name }) => name).join(', '), more: unsent - named.length }),
    unreached > 0 && `${t('send.unreached', { n: unreached })} ${missed.map(({ name }) => name).join(', ')}`,
    mail && isOnlyHere(await baseUrl(sql, config)) && t('send.onlyHere'),
  ]
  const minutes = `../../../meeting/${meeting}/${c.req.param('key')}/minutes`
  const body = markup`<main><h1>${title}</h1>
${remarks.map((text) => (text ? markup`<p>${text}</p>` : null))}${mail ? mailMarkup(mail, language, t) : null}
<form method="post" action="${minutes}.mails">${mail ? markup`<button class="main">${t('send.yes')}</button>` : null}
<a class="link" href="${minutes}?form=short">${t('send.back')}</a></form></main>`
  return c.body(beginning(t.language, title, style) + body.text + ending, 200, {
    ...documentHeaders(inlinePolicy(style, null, true)),
    'cache-control': 'no-store',
  })
}

export const sendMinutesTable = pageRoutes({
  path: `${linkPath}/send`,
  methods: { GET: 'Shows the mail with the minutes and its recipients, before it is sent.' },
  allows: deskUsers,
  serve: servePreview,
})
