import type { Context, MiddlewareHandler } from 'hono'
import * as v from 'valibot'
import { keyHolders } from '../../../access/caller.ts'
import { privateHeaders } from '../../../edge/html/document.ts'
import { findHomeOwner } from '../../../access/find-caller.ts'
import { handleOf, keyOf, keysSent } from '../../../edge/handles/key-cookie.ts'
import { maxHomes } from '../../../edge/handles/forgetting.ts'
import { setFrontPage } from '../../../edge/http/home.ts'
import { markup } from '../../../edge/html/markup.ts'
import { isOwnForm } from '../../../edge/http/own-page.ts'
import { isNavigation, refuseRequest } from '../../../edge/http/notice.ts'
import { askForLinks } from '../session.ts'
import { type ApiDeps, idOf } from '../api.ts'
import { readSettings } from '../../settings.ts'
import { serveHome } from './home.ts'
import { linkPath, readField, textsFor, turnAway } from './join-steps.ts'
import { headerOf, showPage } from './join-pages.ts'
import { ownerOf } from '../../invitations/links.ts'
import { readHolders } from '../../invitations/list.ts'
import { Address, describeMailServer } from '../../mail/mail-server.ts'
import { postTextsIn } from '../../invitations/notice.ts'
import { answerPage, askListPage, frontPage, lostPage } from './own-pages.ts'
import { prepareFooter } from './footer.ts'
import { pageRoutes } from './route.ts'
import { signInButton, withSignIn } from './sign-in-pages.ts'

const refuseForeign = (c: Context) => refuseRequest(c, 403, 'the request comes from another site')

/** Another site could otherwise have its visitors ask for mails, each within their own limit. */
const isForeign = (c: Context, { config }: ApiDeps): boolean =>
  c.req.method === 'POST' && !isOwnForm(c, config.url)

async function settingsFor(c: Context, { sql }: ApiDeps) {
  const { name, language } = await readSettings(sql)
  const t = textsFor(c, language)
  return { association: name, t, p: postTextsIn(t.language) }
}

async function serveLostForm(c: Context, deps: ApiDeps): Promise<Response> {
  const { sql } = deps
  if (isForeign(c, deps)) return refuseForeign(c)
  const { association, t, p } = await settingsFor(c, deps)
  if (!(await describeMailServer(sql)))
    return showPage(c, t, 200, withSignIn(answerPage('noMail', p), deps.config, t))
  if (c.req.method !== 'POST') return showPage(c, t, 200, lostPage(association, '', null, p))
  const typed = await readField(c, 'address')
  const address = v.safeParse(Address, typed)
  if (!address.success) return showPage(c, t, 400, lostPage(association, typed, p('lost.malformed'), p))
  const isTaken = await askForLinks(c, deps, { address: address.output })
  return showPage(c, t, isTaken ? 200 : 429, answerPage(isTaken ? 'asked' : 'tooMany', p))
}

/** The handle of the newest member's page that this browser has, and that is this member's; null if there is none. */
async function findOwnHome(c: Context, { sql }: ApiDeps, member: number): Promise<string | null> {
  for (const { key: secret } of keysSent(c)
    .toReversed()
    .slice(0, maxHomes + 1)) {
    if ((await findHomeOwner(sql, secret))?.id === member) return handleOf(secret)
  }
  return null
}

async function serveListForm(c: Context, deps: ApiDeps): Promise<Response> {
  const { sql } = deps
  if (isForeign(c, deps)) return refuseForeign(c)
  const [meeting, key] = [idOf(c, 'meeting'), keyOf(c)]
  const owner = await ownerOf(sql, meeting, key)
  const [holder] = owner ? await readHolders(sql, meeting, { member: owner.id }) : []
  if (!holder) return await turnAway(c, deps, '../../../', meeting, key)
  const home = c.req.method === 'GET' ? await findOwnHome(c, deps, holder.id) : null
  if (home) return c.body(null, 303, { ...privateHeaders, location: `../../../join?list=${home}` })
  const { association, t, p } = await settingsFor(c, deps)
  const obstacle = (await describeMailServer(sql)) ? 'noAddress' : 'noMail'
  if (obstacle === 'noMail' || holder.email === null) {
    const title = p('list.title')
    return showPage(
      c,
      t,
      200,
      deps.config.provider
        ? withSignIn({ title, header: headerOf(association, title), body: markup`` }, deps.config, t)
        : answerPage(obstacle, p),
    )
  }
  if (c.req.method !== 'POST')
    return showPage(c, t, 200, withSignIn(askListPage(association, holder.name, p), deps.config, t))
  const isTaken = await askForLinks(c, deps, { address: holder.email, member: holder.id })
  return showPage(c, t, isTaken ? 200 : 429, answerPage(isTaken ? 'mailed' : 'tooMany', p))
}

/**
 * The pages on which a member asks for their links, and their home.
 * These pages are told apart by their query, because a word beside the id of a meeting would need Hono's slower router.
 */
export const ownTable = [
  ...pageRoutes({
    path: '/join?lost',
    methods: {
      GET: 'Asks for an e-mail address.',
      POST: 'Mails the link to their member page to whoever has this address.',
    },
    allows: ['anybody'],
    form: ['address'],
    serve: serveLostForm,
  }),
  ...pageRoutes({
    path: `${linkPath}/list`,
    methods: {
      GET: 'Leads a browser that has the member page there, and offers any other the way to it.',
      POST: "Mails the link to the caller's member page.",
    },
    allows: keyHolders,
    serve: serveListForm,
  }),
  ...pageRoutes({
    path: '/join?list',
    methods: {
      GET: "Shows the member page. `data` downloads the member's data, and `minutes` leads to those of a meeting.",
      POST: 'Leads to a meeting or vote. `to` may instead be `apologise`, `attend`, `out` to sign out, or `disconnect` to end the binding to an account.',
    },
    allows: ['homeOwner'],
    query: ['search', 'from', 'data', 'minutes', 'form', 'to'],
    form: ['meeting'],
    serve: async (c, deps) =>
      isForeign(c, deps) ? refuseForeign(c) : await serveHome(c, deps, c.req.query('list') ?? ''),
  }),
]

export function offerFrontPage(deps: ApiDeps, isServed: () => boolean): MiddlewareHandler {
  const { sql } = deps
  return async (c, next) => {
    // The front page also answers without the database, and then names no association.
    const found =
      isServed() && isNavigation(c)
        ? await Promise.all([settingsFor(c, deps), describeMailServer(sql), prepareFooter(c, sql)]).catch(
            () => null,
          )
        : null
    if (found?.[0].association) {
      const [{ association, t }, mail] = found
      setFrontPage(c, (links) =>
        showPage(
          c,
          t,
          200,
          frontPage(association, { hasMail: mail !== null, signIn: signInButton(deps.config, t) }, links, t),
        ),
      )
    }
    await next()
  }
}
