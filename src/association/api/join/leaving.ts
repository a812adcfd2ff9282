// The ways in which a member's page ends: by signing out, by being forgotten on a device, by disconnecting its account, or by expiring.
import type { Context } from 'hono'
import { forgetKey, forgetMember } from '../../../edge/handles/forgetting.ts'
import { keysSent } from '../../../edge/handles/key-cookie.ts'
import { privateHeaders } from '../../../edge/html/document.ts'
import { markup } from '../../../edge/html/markup.ts'
import { refuseRequest } from '../../../edge/http/notice.ts'
import { readKeysToForget } from '../../../secretariat/handles.ts'
import type { InvitationTexts } from '../../invitations/notice.ts'
import { disconnectOwnAccount } from '../../sign-in/connections.ts'
import { findSignedInMember, signOut } from '../../sign-in/sign-out.ts'
import type { ApiDeps } from '../api.ts'
import { noteSignedOut } from '../sign-in-cookies.ts'
import { showPage } from './join-pages.ts'
import { lostAddress } from './join-steps.ts'
import { endedListPage } from './own-pages.ts'
import { noticePage, signOutForm, withSignIn } from './sign-in-pages.ts'

export async function serveSignOut(
  c: Context,
  { sql, transaction, config }: ApiDeps,
  secret: string,
  t: InvitationTexts,
): Promise<Response> {
  const member = await findSignedInMember(sql, secret)
  // Links that were mailed or printed stay valid, so their cookies have to go. A program has none.
  const hasCookies = member !== null && keysSent(c).length > 0
  const nextStep = forgetMember(
    c,
    config.url,
    hasCookies ? await readKeysToForget(sql, sql`${member}::int`) : [],
  )
  if (nextStep) return nextStep
  // A made-up pass must not cost the lock of the list.
  const isDone = member !== null && (await transaction((tx) => signOut(tx, secret)))
  noteSignedOut(c, config)
  // A ballot signs out by a script, and then goes to this address.
  c.header('content-location', `?list=${secret}&to=${isDone ? 'left' : 'out'}`)
  return showPage(c, t, 200, withSignIn(noticePage(isDone ? 'signedOut' : 'notSignedOut', t), config, t))
}

/** Deletes the cookies of the page and of its member's meetings. The page's address then asks for the link. */
export async function serveForgetting(
  c: Context,
  { sql, config }: ApiDeps,
  shown: string,
  member: number,
): Promise<Response> {
  const nextStep = forgetMember(c, config.url, await readKeysToForget(sql, sql`${member}::int`))
  return (
    nextStep ?? c.body(null, 303, { ...privateHeaders, location: `./join?list=${encodeURIComponent(shown)}` })
  )
}

export async function serveDisconnection(
  c: Context,
  { transaction, config }: ApiDeps,
  member: number,
  t: InvitationTexts,
): Promise<Response> {
  if (!(await transaction((tx) => disconnectOwnAccount(tx, member))))
    return showPage(c, t, 429, noticePage('stillConnected', t))
  forgetKey(c, config.url)
  noteSignedOut(c, config)
  return showPage(c, t, 200, withSignIn(noticePage('disconnected', t), config, t))
}

export async function serveEndedHome(
  c: Context,
  { sql, config, authThrottle, callerOf }: ApiDeps,
  secret: string,
  t: InvitationTexts,
): Promise<Response> {
  const maySignOut = (await findSignedInMember(sql, secret)) !== null
  const to = c.req.query('to')
  // A pass that is gone proves no sign-out: a secret count drops passes too, and leaves the links that they fetched.
  if (!maySignOut && (to === 'left' || to === 'out'))
    return showPage(
      c,
      t,
      200,
      withSignIn(noticePage(to === 'left' ? 'signedOut' : 'notSignedOut', t), config, t),
    )
  if (!(await authThrottle.refused(callerOf(c).address))) return refuseRequest(c, 429, 'too many wrong links')
  const page = endedListPage(config, await lostAddress(sql, './'), t)
  return showPage(c, t, 404, {
    ...page,
    body: markup`${page.body}${maySignOut ? signOutForm(c.req.query('list') ?? '', t) : null}`,
  })
}
