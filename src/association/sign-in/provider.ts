// Talks to the provider. It is loaded on demand, with its library.
import * as openid from 'openid-client'
import * as v from 'valibot'
import { type Call, call, CallFailed } from '../../edge/http/outgoing.ts'
import { parseJson } from '../../edge/text/json.ts'
import { type ProviderConfig, publicGithub } from '../provider-flags.ts'
import { authenticationBy, type SecretMethod, secretMethodFor } from './client-secret.ts'
import { type Endpoint, ErrorFields, findFault, type ProviderAnswer, type ProviderFault } from './faults.ts'
import { type SignatureCheck, signatureCheck } from './signature.ts'
import { githubVisitor, oidcVisitor, type Visitor } from './visitor.ts'

/** The secrets of one sign-in. `asksAddress`: some member can only be found by their address. */
export type Attempt = Readonly<{ state: string; nonce: string; verifier: string; asksAddress: boolean }>

const callLimits = { withinMs: 10_000, maxBytes: 1024 * 1024 }

class ProviderFailed extends Error {
  readonly failure: Failure

  constructor(fault: ProviderFault, askAgain?: Failure['askAgain']) {
    super(fault.cause)
    this.failure = { kind: 'down', cause: fault.cause, fault, askAgain }
  }
}

/** Throws if the answer is a fault. Only discovery follows redirects: it carries no secret. */
export async function askEndpoint(
  endpoint: Endpoint,
  url: string,
  request: Pick<Call, 'method' | 'headers' | 'body'> = {},
): Promise<ProviderAnswer> {
  const ask = (): Promise<ProviderAnswer> =>
    call(url, { ...callLimits, ...request, maxRedirects: endpoint === 'discovery' ? 3 : 0 })
  const askAgain = endpoint === 'user' ? repeatWhileFailing(ask) : undefined
  const answer = await ask().catch((error: unknown) => {
    throw new ProviderFailed({ endpoint, type: 'failing', cause: describeFailure(error).cause }, askAgain)
  })
  const fault = findFault(endpoint, answer)
  if (fault) throw new ProviderFailed(fault, askAgain)
  return answer
}

/** Once its token is refused, a request can show nothing more. */
function repeatWhileFailing(ask: () => Promise<ProviderAnswer>): () => Promise<boolean> {
  let status: number | undefined
  return async () => {
    if (status !== 401) status = (await ask().catch(() => null))?.status
    return status === 200
  }
}

const responseOf = ({ text, status, headers }: ProviderAnswer): Response =>
  new Response(text || null, { status, headers })

const WithIdToken = v.object({ id_token: v.string() })

/** An answer of the token endpoint may have an ID token, and one of the user endpoint may be a signed token itself. */
function signedPartOf(endpoint: Endpoint, { status, headers, text }: ProviderAnswer): string | null {
  if (status !== 200) return null
  if (endpoint === 'user') return headers.get('content-type')?.startsWith('application/jwt') ? text : null
  const body = parseJson(text)
  return v.is(WithIdToken, body) ? body.id_token : null
}

const fetchVerified =
  (checkSignature: SignatureCheck | null): openid.CustomFetch =>
  async (url, { method, headers, body }) => {
    const endpoint = method === 'POST' ? 'token' : 'user'
    const request = { method, headers, ...(body instanceof URLSearchParams && { body }) }
    const answer = await askEndpoint(endpoint, url, request)
    const signed = checkSignature && signedPartOf(endpoint, answer)
    if (signed) await checkSignature(signed)
    return responseOf(answer)
  }

const fetchPublic =
  (endpoint: 'discovery' | 'keys') =>
  async (url: string, { headers }: { headers: Headers | Record<string, string> }): Promise<Response> =>
    responseOf(await askEndpoint(endpoint, url, { headers: Object.fromEntries(new Headers(headers)) }))

const isPlainHttp = ({ url }: ProviderConfig): boolean => new URL(url).protocol === 'http:'

const githubApi = ({ url }: ProviderConfig): string =>
  url === publicGithub ? 'https://api.github.com' : `${url}/api/v3`

/** Asks the provider for its endpoints. Those of GitHub are fixed, so any answer of its API will do. */
async function discover(config: ProviderConfig): Promise<openid.ServerMetadata> {
  if (config.type === 'github') {
    const { status } = await call(`${githubApi(config)}/rate_limit`, { ...callLimits, maxBytes: 0 })
    if (status >= 500) throw new CallFailed(`status ${status}`)
    const issuer = `${config.url}/login/oauth`
    return { issuer, authorization_endpoint: `${issuer}/authorize`, token_endpoint: `${issuer}/access_token` }
  }
  const found = await openid.discovery(new URL(config.url), config.client, undefined, undefined, {
    [openid.customFetch]: fetchPublic('discovery'),
    execute: isPlainHttp(config) ? [openid.allowInsecureRequests] : [],
  })
  return found.serverMetadata()
}

export async function configure(
  config: ProviderConfig,
  method?: SecretMethod,
): Promise<openid.Configuration> {
  const metadata = await discover(config)
  const authentication = authenticationBy(method ?? secretMethodFor(config, metadata), config)
  const client = new openid.Configuration(metadata, config.client, config.secret, authentication)
  client[openid.customFetch] = fetchVerified(
    config.type === 'oidc' ? signatureCheck(config, metadata.jwks_uri, fetchPublic('keys')) : null,
  )
  if (isPlainHttp(config)) openid.allowInsecureRequests(client)
  return client
}

const clients = new WeakMap<ProviderConfig, Promise<openid.Configuration>>()

/** Discovers at first use, and keeps no failure. */
export function clientOf(config: ProviderConfig): Promise<openid.Configuration> {
  const client =
    clients.get(config) ??
    configure(config).catch((error: unknown) => {
      clients.delete(config)
      throw new ProviderFailed(discoveryFault(error))
    })
  clients.set(config, client)
  return client
}

/** Discovers anew, and no sign-in waits for that. */
export async function renewClient(config: ProviderConfig): Promise<openid.Configuration> {
  try {
    const client = await configure(config)
    clients.set(config, Promise.resolve(client))
    return client
  } catch (error) {
    // Without a client each visitor discovers, which would keep a rate limit used up.
    if (discoveryFault(error).type !== 'rateLimited') clients.delete(config)
    throw error
  }
}

/** A document that cannot be used is a fault too. */
export function discoveryFault(error: unknown): ProviderFault {
  const { fault, cause } = describeFailure(error)
  return fault ?? { endpoint: 'discovery', type: 'failing', cause }
}

/** Where a sign-in begins. With `asksAgain` the provider does not take its own session for an answer. */
export async function authorizationUrl(
  config: ProviderConfig,
  attempt: Attempt,
  returnUrl: string,
  asksAgain: boolean,
): Promise<string> {
  const client = await clientOf(config)
  const offered = client.serverMetadata().scopes_supported
  const scopes = ['profile', 'email'].filter((scope) => offered?.includes(scope) ?? true)
  const own =
    config.type === 'github'
      ? { scope: attempt.asksAddress ? 'user:email' : '' }
      : { scope: ['openid', ...scopes].join(' '), nonce: attempt.nonce }
  return openid.buildAuthorizationUrl(client, {
    ...own,
    ...(asksAgain && { prompt: config.type === 'github' ? 'select_account' : 'login' }),
    redirect_uri: returnUrl,
    state: attempt.state,
    code_challenge: await openid.calculatePKCECodeChallenge(attempt.verifier),
    code_challenge_method: 'S256',
  }).href
}

const GithubUser = v.object({ id: v.pipe(v.number(), v.safeInteger()), login: v.string() })
const GithubAddresses = v.array(v.object({ email: v.string(), verified: v.boolean() }))

async function askGithub(config: ProviderConfig, token: string, { asksAddress }: Attempt): Promise<Visitor> {
  async function read(path: string): Promise<unknown> {
    const url = new URL(githubApi(config) + path)
    const response = await openid.fetchProtectedResource(await clientOf(config), token, url, 'GET')
    return response.ok ? parseJson(await response.text()) : null
  }
  const user = await read('/user')
  if (!v.is(GithubUser, user)) throw new Error('GitHub names no user')
  // A user can grant less than was asked for.
  const addresses = asksAddress ? await read('/user/emails') : null
  return githubVisitor(user, v.is(GithubAddresses, addresses) ? addresses : [])
}

/** Redeems the code with which a browser has come back to `returned`. No token is stored. */
export async function identifyVisitor(
  config: ProviderConfig,
  attempt: Attempt,
  returned: URL,
): Promise<Visitor> {
  const client = await clientOf(config)
  const tokens = await openid.authorizationCodeGrant(client, returned, {
    pkceCodeVerifier: attempt.verifier,
    expectedState: attempt.state,
    ...(config.type === 'oidc' && { expectedNonce: attempt.nonce }),
  })
  if (config.type === 'github') return await askGithub(config, tokens.access_token, attempt)
  const claims = tokens.claims()
  if (!claims || !/^\P{Cc}{1,255}$/u.test(claims.sub)) throw new Error('the ID token has no usable subject')
  const info = client.serverMetadata().userinfo_endpoint
    ? await openid.fetchUserInfo(client, tokens.access_token, claims.sub)
    : {}
  return oidcVisitor(claims.sub, [claims, info], config.claim)
}

export type Failure = Readonly<{
  kind: 'down' | 'declined' | 'invalid'
  cause: string
  fault?: ProviderFault
  /** Repeats a request to the user endpoint, and says whether it works now. */
  askAgain?: (() => Promise<boolean>) | undefined
}>

const Coded = v.pick(ErrorFields, ['error'])

/** The `cause` is for the log. It has the library's words and the provider's error code, and nothing of a token. */
export function describeFailure(error: unknown): Failure {
  if (!(error instanceof Error)) return { kind: 'invalid', cause: 'unknown' }
  if (error instanceof ProviderFailed) return error.failure
  if (error instanceof CallFailed) return { kind: 'down', cause: error.message }
  if (v.is(Coded, error))
    return { kind: error.error === 'access_denied' ? 'declined' : 'invalid', cause: error.error }
  // GitHub sends its errors with status 200.
  if (v.is(v.object({ body: Coded }), error.cause)) return { kind: 'invalid', cause: error.cause.body.error }
  // A parser's message quotes its input.
  if (error instanceof SyntaxError) return { kind: 'invalid', cause: 'the answer is not JSON' }
  return error.cause instanceof Error
    ? describeFailure(error.cause)
    : { kind: 'invalid', cause: error.message }
}
