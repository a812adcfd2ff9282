// Each mock has what its product's discovery document lists, and refuses what its token endpoint refuses.
import assert from 'node:assert/strict'
import { createPublicKey, randomUUID } from 'node:crypto'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { SignJWT, UnsecuredJWT } from 'jose'
import { describeFailure, identifyVisitor } from '../../../src/association/sign-in/provider.ts'
import { checkProvider } from '../../../src/association/sign-in/upkeep.ts'
import { newSigningKey, serve } from '../../support/providers.ts'

const [basic, post] = ['client_secret_basic', 'client_secret_post']
const key = newSigningKey()

const standard = {
  id: 'plenum',
  secret: 'a+b/c= d:%é',
  listed: [post, basic] as string[] | undefined,
  allowed: [post, basic],
  decode: (part: string): string => decodeURIComponent(part.replaceAll('+', ' ')),
  algorithms: ['RS256'],
  macKey: '',
  userInfoKey: '',
  wrongId: [401, { error: 'invalid_client' }],
  wrongSecret: [401, { error: 'invalid_client' }],
  wrongCode: [400, { error: 'invalid_grant' }],
}
const gitea = {
  id: randomUUID(),
  secret: 'gto_abcdefgh234567',
  listed: undefined,
  decode: String,
  wrongId: [400, { error: 'invalid_client' }],
  wrongSecret: [400, { error: 'unauthorized_client', error_description: 'invalid client secret' }],
  wrongCode: [400, { error: 'unauthorized_client', error_description: 'client is not authorized' }],
}

async function openProduct(t, differences: Partial<typeof standard>) {
  const product = { ...standard, ...differences }
  const [alg] = product.algorithms
  async function sign(macKey = product.macKey || product.secret): Promise<string> {
    const claims = { iss: url, aud: product.id, sub: 'ada', nonce: 'n', iat: 1, exp: 2 ** 32 }
    if (alg === 'none') return new UnsecuredJWT(claims).encode()
    return await new SignJWT(claims)
      .setProtectedHeader({ alg })
      .sign(alg === 'RS256' ? key : Buffer.from(macKey))
  }
  async function redeem(header: string | undefined, form: URLSearchParams) {
    const [id, secret] = header
      ? atob(header.slice('Basic '.length)).split(':').map(product.decode)
      : [form.get('client_id'), form.get('client_secret')]
    if (id !== product.id || !product.allowed.includes(header ? basic : post)) return product.wrongId
    if (secret !== product.secret) return product.wrongSecret
    if (form.get('code') !== 'real') return product.wrongCode
    return [200, { access_token: 'token', token_type: 'bearer', id_token: await sign() }]
  }
  const { url } = await serve(t, async (request, response) => {
    const json = (status, body) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    if (request.url === '/token')
      return json(...(await redeem(request.headers.authorization, new URLSearchParams(await text(request)))))
    if (request.url === '/keys')
      return json(
        200,
        product.algorithms.includes('RS256')
          ? { keys: [createPublicKey(key).export({ format: 'jwk' })] }
          : {},
      )
    if (request.url === '/user' && product.userInfoKey)
      return response
        .writeHead(200, { 'content-type': 'application/jwt' })
        .end(await sign(product.userInfoKey))
    if (request.url === '/user') return json(200, { sub: 'ada' })
    return json(200, {
      issuer: url,
      token_endpoint: `${url}/token`,
      jwks_uri: `${url}/keys`,
      userinfo_endpoint: `${url}/user`,
      token_endpoint_auth_methods_supported: product.listed,
      id_token_signing_alg_values_supported: product.algorithms,
      userinfo_signing_alg_values_supported: product.algorithms,
    })
  })
  const provider = { type: 'oidc', url, client: product.id, secret: product.secret, claim: 'sub' }
  const returned = new URL('http://127.0.0.1/sign-in/return?state=s&code=real')
  return {
    signIn: () =>
      identifyVisitor(provider, { state: 's', nonce: 'n', verifier: 'v' }, returned).catch(describeFailure),
    check: async (secret = product.secret) =>
      (await checkProvider({ url: returned.origin, provider: { ...provider, secret } }, null))
        .slice(1)
        .join('\n'),
  }
}

for (const [name, differences] of Object.entries({
  'Gitea or Forgejo': gitea,
  'Authentik without a signing key': { algorithms: ['HS256'] },
  'LemonLDAP::NG': { algorithms: ['HS512', 'none', 'RS256'] },
  'Authelia with client_secret_post': { allowed: [post] },
  'a provider that lists no method and takes only Basic': { listed: undefined, allowed: [basic] },
  'a provider that signs its user info': { algorithms: ['HS256'], userInfoKey: standard.secret },
}))
  test(`${name} names a visitor, and the check finds only a wrong secret`, async (t) => {
    const product = await openProduct(t, differences)
    assert.equal((await product.signIn()).subject, 'ada')
    assert.equal(await product.check(), '')
    assert.match(await product.check('wrong'), /cannot be used.*\ncompare -signin-client and -signin-secret/)
  })

test('the check names the setting for Authelia, and for a secret that is not decoded', async (t) => {
  const authelia = await openProduct(t, { allowed: [basic] })
  assert.match(await authelia.check(), /token_endpoint_auth_method to client_secret_post/)
  const undecoding = await openProduct(t, { listed: undefined, decode: String })
  assert.match(await undecoding.check(), /a secret of letters, digits/)
})

test('a token without a signature, or with that of another secret, names nobody', async (t) => {
  for (const differences of [
    { algorithms: ['none', 'RS256'] },
    { algorithms: ['HS256'], macKey: 'another' },
    { algorithms: ['HS256'], userInfoKey: 'another' },
  ])
    assert.match((await (await openProduct(t, differences)).signIn()).cause, /signature|"alg"/)
})
