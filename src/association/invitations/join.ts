import { type Context, Hono, type MiddlewareHandler } from 'hono'
import { isUnavailable } from '../../db/failure.ts'
import { documentHeaders, privateHeaders } from '../../edge/document.ts'
import { preferredLanguage } from '../../edge/language.ts'
import { refuseRequest } from '../../edge/notice.ts'
import { languages } from '../../texts/languages.ts'
import { type ApiDeps, idOf, readBytes } from '../api/api.ts'
import { readSettings } from '../settings.ts'
import { findCode, mayTry, readCode } from './codes.ts'
import { codePage, deadPage, linkPage, showPage } from './join-pages.ts'
import { isSuspended, noteUse, ownerOf } from './links.ts'
import { readHolders } from './list.ts'
import { type InvitationTexts, knownLanguage, readNotice, textsIn } from './notice.ts'
import { mayGiveProxy } from './passages.ts'

/** A key of any length, so that a link which a mail program has cut off gets its explanation. */
const linkPath = '/join/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]+}'

const textsFor = (c: Context, language: string): InvitationTexts =>
  textsIn(preferredLanguage(c.req.header('accept-language') ?? '', [knownLanguage(language), ...languages]))

/** Where members' links and short codes lead. Mail scanners open links, so only a button goes on to the meeting. */
export function joinRoutes(deps: ApiDeps, served: MiddlewareHandler): Hono {
  const { sql, transaction, authThrottle, callerOf } = deps
  /** `root` is the way up to the server's root, which a proxy may have put below a prefix. */
  const enter = async (c: Context, root: string, meeting: number, key: string): Promise<Response> => {
    await transaction((tx) => noteUse(tx, meeting, key))
    return c.body(null, 303, { ...privateHeaders, location: `${root}meeting/${meeting}/${key}` })
  }
  const turnAway = async (c: Context, meeting: number, key: string): Promise<Response> => {
    if (!(await authThrottle.refused(callerOf(c).address)))
      return refuseRequest(c, 429, 'too many wrong links')
    const t = textsFor(c, (await readSettings(sql)).language)
    return showPage(c, t, 404, deadPage((await isSuspended(sql, meeting, key)) ? 'suspended' : 'ended', t))
  }
  const app = new Hono()
  app.onError((error, c) => {
    if (!isUnavailable(error)) throw error
    return refuseRequest(c, 503, 'the database does not answer')
  })
  app.on(['GET', 'POST'], linkPath, served, async (c) => {
    const [meeting, key] = [idOf(c, 'meeting'), c.req.param('key')]
    const owner = await ownerOf(sql, meeting, key)
    if (owner === null) return await turnAway(c, meeting, key)
    if (c.req.method === 'POST') return await enter(c, '../../', meeting, key)
    const notice = await readNotice(sql, meeting)
    const t = textsFor(c, notice.language)
    return showPage(c, t, 200, linkPage(notice, owner, t))
  })
  app.get(`${linkPath}/proxy`, served, async (c) => {
    const [meeting, key] = [idOf(c, 'meeting'), c.req.param('key')]
    const owner = await ownerOf(sql, meeting, key)
    const [holder] = owner ? await readHolders(sql, meeting, { member: owner.id }) : []
    if (!holder) return await turnAway(c, meeting, key)
    const notice = await readNotice(sql, meeting)
    if (!mayGiveProxy(notice, holder)) {
      const t = textsFor(c, notice.language)
      return showPage(c, t, 404, deadPage('noProxy', t))
    }
    const { proxyPage, printPolicy } = await import('./print.ts')
    return c.body(proxyPage(notice, holder), 200, {
      ...documentHeaders(printPolicy),
      'cache-control': 'no-store',
    })
  })
  app.on(['GET', 'POST'], '/join', served, async (c) => {
    const { name, language } = await readSettings(sql)
    const t = textsFor(c, language)
    if (c.req.method !== 'POST') return showPage(c, t, 200, codePage(name, '', null, t))
    const typed = new URLSearchParams((await readBytes(c, 1024)).toString()).get('code') ?? ''
    const code = readCode(typed)
    if (code === null) return showPage(c, t, 404, codePage(name, typed, t('code.malformed'), t))
    const { address } = callerOf(c)
    if (authThrottle.lockedMs('code', address) !== null || !(await transaction(mayTry)))
      return showPage(c, t, 429, codePage(name, typed, t('code.throttled'), t))
    const found = await findCode(sql, code)
    if (!found) {
      authThrottle.failed('code', address)
      return showPage(c, t, 404, codePage(name, typed, t('code.wrong'), t))
    }
    // Everybody in a hall has one address, and some of them mistype.
    authThrottle.proven('code', address)
    return await enter(c, './', found.meeting, found.key)
  })
  return app
}
