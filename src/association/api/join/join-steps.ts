// What the routes below /join have in common. `root` is the way up to the server's root, which a proxy may have put
// below a prefix.
import type { Context } from 'hono'
import type { ISql } from 'postgres'
import { readLostPeriods } from '../../../db/backup/restored.ts'
import { privateHeaders } from '../../../edge/html/document.ts'
import { preferredLanguage } from '../../../edge/http/language.ts'
import { refuseRequest } from '../../../edge/http/notice.ts'
import { languages } from '../../../texts/languages.ts'
import { type ApiDeps, readBytes } from '../api.ts'
import { minutesPage } from '../minutes-page.ts'
import { readSettings } from '../../settings.ts'
import { deadPage, showPage } from './join-pages.ts'
import { isSuspended } from '../../invitations/links.ts'
import { noteUse } from '../../../secretariat/link-use.ts'
import { describeMailServer } from '../../mail/mail-server.ts'
import { type InvitationTexts, knownLanguage, textsIn } from '../../invitations/notice.ts'
import { wasErased } from '../../decisions.ts'
import { withSignIn } from './sign-in-pages.ts'

/** A key of any length, so that a link which a mail program has cut off gets its explanation. */
export const linkPath = '/join/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]+}'

export const textsFor = (c: Context, language: string): InvitationTexts =>
  textsIn(preferredLanguage(c.req.header('accept-language') ?? '', [knownLanguage(language), ...languages]))

export const readField = async (c: Context, name: string): Promise<string> =>
  new URLSearchParams((await readBytes(c, 1024)).toString()).get(name) ?? ''

/** The address of the page that mails links again; null without a mail server. */
export const lostAddress = async (sql: ISql, root: string): Promise<string | null> =>
  (await describeMailServer(sql)) && `${root}join?lost`

export async function enter(
  c: Context,
  { sql, transaction }: ApiDeps,
  root: string,
  meeting: number,
  key: string,
  shown = c.req.param('key') ?? key,
): Promise<Response> {
  await transaction((tx) => noteUse(tx, meeting, key))
  const [isVote] = await sql`select from plenum.long_vote where meeting_id = ${meeting}`
  const [to = '', link] = [c.req.query('to'), `${meeting}/${shown}`]
  const named = to === 'minutes' ? minutesPage(c) : to
  const page = ['teller', 'minutes', 'vote'].includes(to) ? `/${named}` : isVote ? '/vote' : ''
  const location = to === 'agenda' ? `${root}join/${link}#agenda` : `${root}meeting/${link}${page}`
  return c.body(null, 303, { ...privateHeaders, location })
}

async function describeLosses(sql: ISql, t: InvitationTexts, timeZone: string): Promise<string[]> {
  const time = (at: Date): string =>
    at.toLocaleString(t.language === 'en' ? 'en-GB' : t.language, {
      dateStyle: 'long',
      timeStyle: 'short',
      timeZone,
    })
  return (await readLostPeriods(sql)).map(({ since, until }) =>
    t('join.restored', { since: time(since), until: time(until) }),
  )
}

export async function turnAway(
  c: Context,
  { sql, authThrottle, callerOf, config }: ApiDeps,
  root: string,
  meeting: number,
  key: string,
): Promise<Response> {
  if (!(await authThrottle.refused(callerOf(c).address))) return refuseRequest(c, 429, 'too many wrong links')
  const { language, zone } = await readSettings(sql)
  const t = textsFor(c, language)
  if (await wasErased(sql, meeting)) return showPage(c, t, 404, deadPage('erased', t))
  const page = (await isSuspended(sql, meeting, key))
    ? deadPage('suspended', t)
    : deadPage('ended', t, await lostAddress(sql, root), await describeLosses(sql, t, zone ?? 'UTC'))
  return showPage(c, t, 404, withSignIn(page, config, t))
}
