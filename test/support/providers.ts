// Providers on loopback. They are addressed as localhost, so that they are another site than Plenum at 127.0.0.1.
import { createHash, generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { decodeJwt, SignJWT } from 'jose'

export type Ending = { after: (end: () => Promise<void>) => void }

export const client = { id: 'plenum', secret: 'a-secret-of-the-tests' }

export async function clientFlags(t: Ending): Promise<string[]> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-sign-in-'))
  t.after(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'secret'), `${client.secret}\n`, { mode: 0o600 })
  return ['-signin-client', client.id, '-signin-secret', join(folder, 'secret')]
}

export type Reply = readonly [status: number, error?: string]

const sendError = (response: Parameters<RequestListener>[1], [status, error]: Reply) =>
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify({ error }))

/** While it `isDown` it drops every connection. `broken` replaces the answers of paths, and `asked` lists all paths. */
export async function serve(t: Ending, handle: (...given: Parameters<RequestListener>) => Promise<unknown>) {
  const broken: Record<string, Reply> = {}
  const place = { url: '', isDown: false, broken, asked: [] as string[] }
  const server = createServer((request, response) => {
    const path = request.url ?? ''
    const reply = place.broken[path]
    place.asked.push(path)
    if (place.isDown) request.socket.destroy()
    else if (reply) sendError(response, reply)
    else void handle(request, response)
  })
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(async () => {
    server.closeAllConnections()
    await once(server.close(), 'close')
  })
  place.url = `http://localhost:${(server.address() as AddressInfo).port}`
  return place
}

const html = { 'content-type': 'text/html' }
const loginForm =
  '<link rel="icon" href="data:,"><form method="post"><input name="login" aria-label="User name"><button>Go on</button></form>'

export const newSigningKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey

/** oidc-provider, which takes any user name. `claims` adds to a user's, and `forgery` changes the ID tokens. */
export async function openOidcProvider(t: Ending) {
  const { default: Provider } = await import('oidc-provider')
  const key = newSigningKey()
  const place = await serve(t, async (request, response): Promise<unknown> => {
    // As Nextcloud does.
    if (request.url === '/.well-known/openid-configuration')
      return response.writeHead(301, { location: `${request.url}?moved` }).end()
    if (!request.url?.startsWith('/interaction/')) return await answer(request, response)
    if (request.method === 'GET') return response.writeHead(200, html).end(loginForm)
    const accountId = new URLSearchParams(await text(request)).get('login')
    if (!accountId) return await provider.interactionFinished(request, response, { error: 'access_denied' })
    const grant = new provider.Grant({ accountId, clientId: client.id })
    grant.addOIDCScope('openid profile email')
    return await provider.interactionFinished(request, response, {
      login: { accountId },
      consent: { grantId: await grant.save() },
    })
  })
  const claims: Record<string, object> = {}
  const own = Object.assign(place, {
    claims,
    forgery: null as { claims?: object; key?: typeof key } | null,
    flags: [
      '-signin',
      place.url,
      '-signin-label',
      'Club ID',
      '-signin-claim',
      'preferred_username',
      ...(await clientFlags(t)),
    ],
  })
  const provider = new Provider(place.url, {
    // The return address of a native client may have any port.
    clients: [
      {
        client_id: client.id,
        client_secret: client.secret,
        application_type: 'native',
        token_endpoint_auth_method: 'client_secret_post',
        redirect_uris: ['http://127.0.0.1/sign-in/return', 'https://club.example/votes/sign-in/return'],
      },
    ],
    jwks: { keys: [key.export({ format: 'jwk' })] },
    cookies: { keys: [randomUUID()] },
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    ttl: { Interaction: 600, Session: 600, Grant: 600, AccessToken: 600, IdToken: 600 },
    claims: { profile: ['preferred_username'], email: ['email', 'email_verified'] },
    findAccount: (_context: unknown, sub: string) => ({
      accountId: sub,
      claims: () => ({ sub, preferred_username: sub, ...own.claims[sub] }),
    }),
  })
  provider.use(async (context, next) => {
    await next()
    if (own.forgery && context.body?.id_token)
      context.body.id_token = await new SignJWT({
        ...decodeJwt<object>(context.body.id_token),
        ...own.forgery.claims,
      })
        .setProtectedHeader({ alg: 'RS256' })
        .sign(own.forgery.key ?? key)
  })
  const answer = provider.callback()
  return own
}

type Sent = Record<
  | 'client_id'
  | 'client_secret'
  | 'code'
  | 'code_challenge'
  | 'code_verifier'
  | 'login'
  | 'redirect_uri'
  | 'scope'
  | 'state',
  string
>
type GithubUser = { id: number; emails?: { email: string; verified: boolean }[] }

/** GitHub's web application flow, with the paths of GitHub Enterprise Server. An unknown user name gets a new id. */
export async function openGithub(t: Ending) {
  const users = new Map<string, GithubUser>()
  const codes = new Map<string, Sent>()
  const tokens = new Map<string | undefined, Sent>()
  /** `answer` may replace that of the token endpoint. */
  const quirk: { answer?: (code: string | undefined, isReal: boolean) => Reply | false } = {}

  function redeem(sent: Sent): Record<string, string> {
    const grant = codes.get(sent.code)
    codes.delete(sent.code)
    if (sent.client_id !== client.id || sent.client_secret !== client.secret)
      return { error: 'incorrect_client_credentials' }
    if (grant?.code_challenge !== createHash('sha256').update(sent.code_verifier).digest('base64url'))
      return { error: 'bad_verification_code' }
    if (sent.redirect_uri !== grant.redirect_uri) return { error: 'redirect_uri_mismatch' }
    const token = `gho_${randomUUID()}`
    tokens.set(`Bearer ${token}`, grant)
    return { access_token: token, scope: grant.scope, token_type: 'bearer' }
  }

  const place = await serve(t, async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', place.url)
    const sent = Object.fromEntries([...searchParams, ...new URLSearchParams(await text(request))]) as Sent
    const json = (status: number, body: unknown) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    if (pathname === '/login/oauth/authorize') {
      if (request.method === 'GET') return response.writeHead(200, html).end(loginForm)
      if (!users.has(sent.login)) users.set(sent.login, { id: 1_000_000 + users.size })
      const code = randomUUID()
      codes.set(code, sent)
      const query = new URLSearchParams({ code, state: sent.state, iss: `${place.url}/login/oauth` })
      return response.writeHead(302, { location: `${sent.redirect_uri}?${query.toString()}` }).end()
    }
    const reply = pathname === '/login/oauth/access_token' && quirk.answer?.(sent.code, codes.has(sent.code))
    if (reply) {
      codes.delete(sent.code)
      return sendError(response, reply)
    }
    if (pathname === '/login/oauth/access_token')
      return request.headers.accept === 'application/json'
        ? json(200, redeem(sent))
        : response.end(String(new URLSearchParams(redeem(sent))))
    if (!request.headers['user-agent']) return json(403, {})
    const { login, scope } = tokens.get(request.headers.authorization) ?? {}
    if (!login) return json(401, {})
    const { id, emails = [] } = users.get(login) ?? {}
    if (pathname === '/api/v3/user') return json(200, { id, login, email: emails[0]?.email ?? null })
    return pathname === '/api/v3/user/emails' && scope === 'user:email' ? json(200, emails) : json(404, {})
  })
  return Object.assign(place, {
    users,
    quirk,
    flags: ['-signin', 'github', '-signin-github', place.url, ...(await clientFlags(t))],
  })
}
