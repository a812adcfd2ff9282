import { type Context, Hono, type MiddlewareHandler } from 'hono'
import * as v from 'valibot'
import { refuseRequest } from '../../../edge/http/notice.ts'
import { type ApiDeps, idOf } from '../api.ts'
import { askForLinks } from '../session.ts'
import { lockRoll } from '../../roll.ts'
import { readSettings } from '../../settings.ts'
import { enter, linkPath, readField, textsFor, turnAway } from './join-steps.ts'
import { showPage } from './join-pages.ts'
import { noteAddress, ownerOf } from '../../invitations/links.ts'
import { readHolders } from '../../invitations/list.ts'
import { Address, describeMailServer } from '../../mail/mail-server.ts'
import { postTextsIn } from '../../invitations/notice.ts'
import { listOwner, readEntries } from '../../invitations/own-links.ts'
import { answerPage, askListPage, endedListPage, listPage, lostPage } from './own-pages.ts'

/** Another site could otherwise have its visitors ask for mails, each within their own limit. */
const isForeign = (c: Context): boolean =>
  c.req.method === 'POST' && c.req.header('sec-fetch-site') === 'cross-site'
const refuseForeign = (c: Context) => refuseRequest(c, 403, 'the request comes from another site')

/**
 * Where a member asks for their links again, and finds all their votes and meetings.
 * These pages are told apart by their query, because a word beside the id of a meeting would need Hono's slower router.
 */
export function ownRoutes(deps: ApiDeps, served: MiddlewareHandler): Hono {
  const { sql, transaction, authThrottle, callerOf } = deps
  const settingsFor = async (c: Context) => {
    const { name, language } = await readSettings(sql)
    const t = textsFor(c, language)
    return { association: name, t, p: postTextsIn(t.language) }
  }
  const app = new Hono()
  app.on(['GET', 'POST'], '/join', served, async (c, next) => {
    if (c.req.query('lost') === undefined) return await next()
    if (isForeign(c)) return refuseForeign(c)
    const { association, t, p } = await settingsFor(c)
    if (!(await describeMailServer(sql))) return showPage(c, t, 200, answerPage('noMail', p))
    if (c.req.method !== 'POST') return showPage(c, t, 200, lostPage(association, '', null, p))
    const typed = await readField(c, 'address')
    const address = v.safeParse(Address, typed)
    if (!address.success) return showPage(c, t, 400, lostPage(association, typed, p('lost.malformed'), p))
    const isTaken = await askForLinks(c, deps, { address: address.output })
    return showPage(c, t, isTaken ? 200 : 429, answerPage(isTaken ? 'asked' : 'tooMany', p))
  })
  app.on(['GET', 'POST'], `${linkPath}/list`, served, async (c) => {
    if (isForeign(c)) return refuseForeign(c)
    const [meeting, key] = [idOf(c, 'meeting'), c.req.param('key')]
    const owner = await ownerOf(sql, meeting, key)
    const [holder] = owner ? await readHolders(sql, meeting, { member: owner.id }) : []
    if (!holder) return await turnAway(c, deps, '../../../', meeting, key)
    const { association, t, p } = await settingsFor(c)
    if (!(await describeMailServer(sql))) return showPage(c, t, 200, answerPage('noMail', p))
    if (holder.email === null) return showPage(c, t, 200, answerPage('noAddress', p))
    if (c.req.method !== 'POST') return showPage(c, t, 200, askListPage(association, holder.name, p))
    const isTaken = await askForLinks(c, deps, { address: holder.email, member: holder.id })
    return showPage(c, t, isTaken ? 200 : 429, answerPage(isTaken ? 'mailed' : 'tooMany', p))
  })
  app.on(['GET', 'POST'], '/join', served, async (c, next) => {
    const secret = c.req.query('list')
    if (secret === undefined) return await next()
    const wanted = c.req.method === 'POST' ? Number(await readField(c, 'meeting')) : null
    const { owner, entries, chosen } = await transaction(async (tx) => {
      // A change of the address either is seen here, or sees where the link goes.
      if (wanted !== null && (await listOwner(tx, secret))) await lockRoll(tx)
      const owner = await listOwner(tx, secret)
      const entries = owner ? await readEntries(tx, owner.id) : []
      const chosen = entries.find(({ meeting }) => meeting === wanted)
      if (owner && chosen) await noteAddress(tx, [chosen.keyId], owner.address)
      return { owner, entries, chosen }
    })
    if (chosen) return await enter(c, deps, './', chosen.meeting, chosen.key)
    const { association, t } = await settingsFor(c)
    if (owner) return showPage(c, t, 200, listPage(association, owner.name, entries, t))
    return (await authThrottle.refused(callerOf(c).address))
      ? showPage(c, t, 404, endedListPage(t))
      : refuseRequest(c, 429, 'too many wrong links')
  })
  return app
}
