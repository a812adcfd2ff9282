import { type Context, Hono, type MiddlewareHandler } from 'hono'
import { keyHolders } from '../../../access/caller.ts'
import { addRoutes } from '../../../access/route.ts'
import { isUnavailable } from '../../../db/failure.ts'
import { keepCodeKey, probeForCode } from '../../../edge/handles/handles.ts'
import { keyOf } from '../../../edge/handles/key-cookie.ts'
import { documentHeaders } from '../../../edge/html/document.ts'
import { refuseRequest } from '../../../edge/http/notice.ts'
import { keyHandles } from '../../../secretariat/handles.ts'
import { type ApiDeps, idOf } from '../api.ts'
import { readSettings } from '../../settings.ts'
import { findCode, mayTry, readCode } from '../../invitations/codes.ts'
import { readForm } from '../../invitations/form.ts'
import { readAbsence } from '../../invitations/absence.ts'
import { isMemberNow } from '../../invitations/own-links.ts'
import { clubRulesAnswer } from '../club-rules.ts'
import { clubMarkup } from './club.ts'
import { codePage, deadPage, linkPage, showPage } from './join-pages.ts'
import { enter, linkPath, lostAddress, readField, textsFor, turnAway } from './join-steps.ts'
import { ownerOf } from '../../invitations/links.ts'
import { readHolders } from '../../invitations/list.ts'
import { postTextsIn, readNotice } from '../../invitations/notice.ts'
import { asVisitByCode, leadsToBallot, redirectToBallot } from './to-ballot.ts'
import { offerFrontPage, ownTable } from './own-routes.ts'
import { pageRoutes } from './route.ts'
import { sendMinutesTable } from './send-minutes.ts'
import { signInButton } from './sign-in-pages.ts'
import { mayGiveProxy } from '../../invitations/passages.ts'
import { readOwnVote } from '../../invitations/own-vote.ts'

async function serveLink(c: Context, deps: ApiDeps): Promise<Response> {
  const { sql } = deps
  const [meeting, key] = [idOf(c, 'meeting'), keyOf(c)]
  const shown = c.req.param('key') ?? ''
  const owner = await ownerOf(sql, meeting, key)
  if (owner === null) return await turnAway(c, deps, '../../', meeting, key)
  if (c.req.method === 'POST') return await enter(c, deps, '../../', meeting, key)
  const isMember = await isMemberNow(sql, owner.id)
  const rulesFile = c.req.query('rules') !== undefined && isMember && (await clubRulesAnswer({ ...deps, c }))
  if (rulesFile) return rulesFile
  const notice = await readNotice(sql, meeting)
  if (leadsToBallot(c, notice)) return redirectToBallot(c, meeting, shown, owner)
  const t = textsFor(c, notice.language)
  const [holder] = notice.vote ? [] : await readHolders(sql, meeting, { member: owner.id })
  const invited = holder && {
    ...holder,
    key: shown,
    ...(await readAbsence(sql, meeting, owner.id, postTextsIn(t.language))),
    ...(await readOwnVote(sql, meeting, owner.id)),
  }
  const club = isMember ? await clubMarkup(sql, '?rules', t) : null
  return showPage(c, t, 200, linkPage(notice, { ...owner, key: shown, club }, t, invited))
}

async function servePrintedForm(c: Context, deps: ApiDeps): Promise<Response> {
  const { sql } = deps
  const [meeting, key] = [idOf(c, 'meeting'), keyOf(c)]
  const owner = await ownerOf(sql, meeting, key)
  const [holder] = owner ? await readHolders(sql, meeting, { member: owner.id }) : []
  if (!holder) return await turnAway(c, deps, '../../../', meeting, key)
  const notice = await readNotice(sql, meeting)
  const isProxy = c.req.path.endsWith('/proxy')
  const form = !isProxy && holder.hasVote ? await readForm(sql, notice) : null
  if (isProxy ? !mayGiveProxy(notice, holder) : !form) {
    const t = textsFor(c, notice.language)
    return showPage(c, t, 404, deadPage(isProxy ? 'noProxy' : 'noForm', t))
  }
  const { formPage, proxyPage, printPolicy } = await import('../../invitations/print.ts')
  return c.body(form ? formPage(notice, form, holder) : proxyPage(notice, holder), 200, {
    ...documentHeaders(printPolicy),
    'cache-control': 'no-store',
  })
}

async function serveCodeForm(c: Context, deps: ApiDeps): Promise<Response> {
  const { sql, transaction, authThrottle, callerOf } = deps
  const { name, language } = await readSettings(sql)
  const t = textsFor(c, language)
  const hasVotes = (await sql`select from plenum.long_vote limit 1`).length > 0
  const form = {
    association: name,
    hasVotes,
    lost: await lostAddress(sql, './'),
    signIn: signInButton(deps.config, t),
  }
  const showForm = (status: 200 | 404 | 429, typed: string, fault: string | null): Response => {
    probeForCode(c, deps.config.url)
    return showPage(c, t, status, codePage(form, typed, fault, t))
  }
  if (c.req.method !== 'POST') return showForm(200, '', null)
  const typed = await readField(c, 'code')
  const code = readCode(typed)
  if (code === null) return showForm(404, typed, t('code.malformed'))
  const { address } = callerOf(c)
  if (authThrottle.lockedMs('code', address) !== null || !(await transaction(mayTry)))
    return showForm(429, typed, t('code.throttled'))
  const found = await findCode(sql, code)
  if (!found) {
    authThrottle.failed('code', address)
    return showForm(404, typed, t('code.wrong'))
  }
  // Everybody in a hall has one address, and some of them mistype.
  authThrottle.proven('code', address)
  const shown = keepCodeKey(c, deps.config.url, found.key)
  if (typeof shown !== 'string') return shown
  const answer = await enter(c, deps, './', found.meeting, found.key, shown)
  return found.isVote ? asVisitByCode(c, answer) : answer
}

/** Where members' links and short codes lead. Mail scanners open links, so only a button goes on to the meeting. */
export const joinTable = [
  ...pageRoutes({
    path: linkPath,
    methods: {
      GET: 'Shows the invitation, or leads to the ballot.',
      POST: 'Notes that the link is used, and leads to its meeting or vote.',
    },
    allows: keyHolders,
    query: ['to', 'form', 'rules'],
    serve: serveLink,
  }),
  ...pageRoutes({
    path: `${linkPath}/proxy`,
    methods: { GET: 'Shows the form for a proxy, to be printed.' },
    allows: keyHolders,
    serve: servePrintedForm,
  }),
  ...pageRoutes({
    path: `${linkPath}/form`,
    methods: { GET: 'Shows the form for a vote on paper, to be printed.' },
    allows: keyHolders,
    serve: servePrintedForm,
  }),
  ...sendMinutesTable,
  ...ownTable,
  ...pageRoutes({
    path: '/join',
    methods: { GET: 'Asks for a short code.', POST: 'Leads to the meeting or vote of a short code.' },
    allows: ['anybody'],
    form: ['code'],
    serve: serveCodeForm,
  }),
]

export function joinRoutes(deps: ApiDeps, served: MiddlewareHandler, isServed: () => boolean): Hono {
  const app = new Hono()
  app.onError((error, c) => {
    if (!isUnavailable(error)) throw error
    return refuseRequest(c, 503, 'the database does not answer')
  })
  app.use('/join/*', keyHandles(deps.sql, deps.config.url))
  addRoutes(app, '', joinTable, deps, served)
  app.get('/', offerFrontPage(deps, isServed))
  return app
}
