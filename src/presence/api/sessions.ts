import { Hono } from 'hono'
import { serialize } from 'hono/utils/cookie'
import * as v from 'valibot'
import { HttpError } from '../../edge/http/http-error.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import { type ApiDeps, type ApiEnv, bodyOf, Domain, Name } from './request.ts'
import {
  createSession,
  findSessions,
  logOut,
  loginDays,
  renewSession,
  type Session,
  type SessionSecrets,
} from '../store/sessions.ts'

const Login = v.object({
  domain: Domain,
  user: Name('user'),
  client: v.optional(Name('client'), 'default'),
  remember: v.optional(v.boolean('Invalid remember'), false),
})
const Given = v.object({
  domain: Domain,
  session: v.string('Invalid or no session'),
  domestic: v.optional(v.string('Invalid domestic')),
})
const Logout = v.object({ domain: Domain, user: Name('user'), client: v.optional(Name('client')) })

const rememberedSeconds = 365 * 86_400

/** Session management, for applications that have none of their own. */
export function sessionRoutes({ sql, config }: ApiDeps): Hono<ApiEnv> {
  const app = new Hono<ApiEnv>()
  const answer = (secrets: SessionSecrets, remember: boolean): object => ({
    session: secrets.token,
    domestic: secrets.domestic,
    cookies: cookiesOf(config.cookie, secrets, remember),
  })
  const find = async (domain: string, token: string): Promise<Session | null> => {
    const hash = hashOf(token)
    const session = (await findSessions(sql, [hash])).get(hash)
    return session?.domain === domain ? session : null
  }
  app.post('/sessions', async function login(c) {
    const { domain, user, client, remember } = await bodyOf(c, Login)
    const key = { domain: c.var.domainOf(domain), user, client }
    const expires = new Date(Date.now() + loginDays * 86_400_000).toISOString()
    return c.json({ ...answer(await createSession(sql, key, remember), remember), expires }, 201)
  })
  app.post('/sessions/renew', async function renew(c) {
    const { domain, session: token } = await bodyOf(c, Given)
    const session = await find(c.var.domainOf(domain), token)
    const secrets = session?.state === 'active' ? await renewSession(sql, session.id, token) : null
    if (!session || !secrets) throw new HttpError(409, 'This session is not active')
    const expires = new Date(Date.now() + session.leftMs).toISOString()
    return c.json({ ...answer(secrets, session.remember), expires })
  })
  app.post('/sessions/check', async function check(c) {
    const { domain, session: token, domestic } = await bodyOf(c, Given)
    const session = await find(c.var.domainOf(domain), token)
    if (!session) return c.json({ state: 'guest' })
    const { state, user, client, domesticHash } = session
    return c.json({
      state,
      user,
      client,
      domestic: domestic !== undefined && hashOf(domestic) === domesticHash,
    })
  })
  app.post('/logout', async function logout(c) {
    const { domain: given, user, client } = await bodyOf(c, Logout)
    const domain = c.var.domainOf(given)
    // Log out first, so that the kicked clients cannot reconnect.
    await logOut(sql, { domain, user, client: client ?? null })
    return c.json(await c.var.service.reach.kick(domain, [{ user, client }], 'logout'))
  })
  return app
}

/** The `Set-Cookie` values. Scripts can read only the second cookie. */
function cookiesOf(name: string, { token, domestic }: SessionSecrets, remember: boolean): string[] {
  const options = {
    path: '/',
    secure: true,
    sameSite: 'Lax',
    ...(remember && { maxAge: rememberedSeconds }),
  } as const
  return [serialize(name, token, { ...options, httpOnly: true }), serialize('domestic', domestic, options)]
}
