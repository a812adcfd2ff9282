import assert from 'node:assert/strict'
import { generateKeyPairSync, type JsonWebKey, type KeyObject } from 'node:crypto'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type TestContext, test } from 'node:test'
import { sign } from 'hono/jwt'
import { SignJWT } from 'jose'
import { until } from '../../../test/support/until.ts'
import { Jwks, type JwksOptions, KeyUnknown } from './jwks.ts'
import {
  importJwk,
  importKey,
  readPublicKey,
  type Refused,
  type Verified,
  verifyJwt,
  wasIssuedBefore,
} from './jwt.ts'
import { redirected } from '../http/outgoing.ts'

type Algorithm = 'EdDSA' | 'ES256' | 'RS256'

const pairs: Record<Algorithm, { publicKey: KeyObject; privateKey: KeyObject }> = {
  EdDSA: generateKeyPairSync('ed25519'),
  ES256: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  RS256: generateKeyPairSync('rsa', { modulusLength: 2048 }),
}
const weak = generateKeyPairSync('rsa', { modulusLength: 1024 })
const inAMinute = (): number => Math.floor(Date.now() / 1000) + 60

const claimsOf = (result: Verified | Refused) => ('claims' in result ? result.claims : null)
const reasonOf = (result: Verified | Refused) => ('refused' in result ? result.refused : null)
const open = (options: Partial<JwksOptions> & { url: string }) =>
  new Jwks({
    audience: null,
    issuer: null,
    clock: () => 0,
    onFailed: assert.fail,
    onSkipped: assert.fail,
    ...options,
  })
const signed = (
  header: { alg: string; [name: string]: unknown },
  key: KeyObject | Buffer,
  claims: object = {},
) => new SignJWT({ exp: inAMinute(), ...claims }).setProtectedHeader(header).sign(key)

/** A JWT signed with one of the keys, which it identifies as `kid`. */
async function tokenBy(algorithm: Algorithm, claims: object, kid: string = algorithm): Promise<string> {
  const key = { ...pairs[algorithm].privateKey.export({ format: 'jwk' }), alg: algorithm, kid }
  return await sign({ exp: inAMinute(), ...claims }, key, algorithm)
}

const published = (algorithm: Algorithm, more: object = {}): JsonWebKey => ({
  ...pairs[algorithm].publicKey.export({ format: 'jwk' }),
  kid: algorithm,
  ...more,
})

/** Starts a server that publishes the result of `answer`, and counts its requests. */
async function publish(
  t: TestContext,
  answer: (path: string) => { status?: number; body?: unknown; location?: string },
) {
  const asked = { times: 0 }
  const server = createServer((request, response) => {
    asked.times++
    const { status = 200, body, location } = answer(request.url ?? '')
    response.writeHead(status, location ? { location } : {}).end(JSON.stringify(body))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.after(() => server.close())
  return { asked, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` }
}

test('JWTs are verified with the published key that they name, for each algorithm', async (t) => {
  const keys = [published('EdDSA'), published('ES256', { use: 'sig' }), published('RS256', { alg: 'RS256' })]
  const { url, asked } = await publish(t, () => ({ body: { keys } }))
  const jwks = open({ url, audience: 'us' })
  for (const algorithm of ['EdDSA', 'ES256', 'RS256'] as const) {
    const verified = await jwks.verify(await tokenBy(algorithm, { sub: algorithm, aud: 'us' }))
    assert.equal(claimsOf(verified)?.['sub'], algorithm)
  }
  assert.equal(asked.times, 1)
  const refused = {
    'for others': await tokenBy('EdDSA', { aud: 'them' }),
    'for nobody': await tokenBy('EdDSA', {}),
    'by another key': await tokenBy('ES256', { aud: 'us' }, 'EdDSA'),
    // A public key is not a secret: anybody could sign with it.
    'by the public key as a secret': await sign(
      { exp: inAMinute(), aud: 'us' },
      { kty: 'oct', k: published('RS256').n, alg: 'HS256', kid: 'RS256' },
      'HS256',
    ),
    'no JWT': 'no JWT',
  }
  for (const [what, token] of Object.entries(refused))
    assert.equal(claimsOf(await jwks.verify(token)), null, what)
})

test('an unknown key triggers a rate-limited refetch, and cached keys stay valid while the issuer is down', async (t) => {
  let now = 0
  let answer: { status?: number; body: unknown } = { body: { keys: [published('EdDSA')] } }
  const { url, asked } = await publish(t, () => answer)
  const failures: string[] = []
  const jwks = open({
    url,
    clock: () => now,
    onFailed: (reason) => failures.push(reason),
  })
  const [old, fresh] = [await tokenBy('EdDSA', {}), await tokenBy('ES256', {})]
  assert.ok(claimsOf(await jwks.verify(old)))
  answer = { body: { keys: [published('EdDSA'), published('ES256')] } }
  assert.equal(claimsOf(await jwks.verify(fresh)), null)
  now = 1000
  await assert.rejects(jwks.verify(fresh), KeyUnknown)
  assert.equal(asked.times, 1)
  now = 31_000
  assert.deepEqual((await Promise.all([jwks.verify(fresh), jwks.verify(fresh)])).map(reasonOf), [null, null])
  assert.equal(asked.times, 2)
  now = 700_000
  answer = { status: 500, body: null }
  assert.ok(claimsOf(await jwks.verify(old)))
  await assert.rejects(jwks.verify(await tokenBy('RS256', {})), KeyUnknown)
  assert.deepEqual(failures, ['the answer was 500'])
  now = 706_000
  answer = { body: { keys: [published('RS256')] } }
  assert.ok(claimsOf(await jwks.verify(await tokenBy('RS256', {}))))
})

test('a stale key set is refetched before use, but nobody waits for an issuer that has just failed', async (t) => {
  let now = 0
  let answer: { status?: number; body: unknown } = {
    body: { keys: [published('EdDSA'), published('ES256')] },
  }
  const { url } = await publish(t, () => answer)
  const jwks = open({ url, clock: () => now, onFailed: () => undefined })
  const [first, second] = [await tokenBy('EdDSA', {}), await tokenBy('ES256', {})]
  const isGood = async (token: string): Promise<boolean> => claimsOf(await jwks.verify(token)) !== null
  assert.ok(await isGood(first))
  now = 601_000
  answer = { body: { keys: [published('ES256')] } }
  assert.deepEqual(await Promise.all([first, first, second].map(isGood)), [false, false, true])

  now += 601_000
  answer = { status: 500, body: null }
  assert.ok(await isGood(second))
  // An old failure is no reason to trust the stale set.
  now += 601_000
  answer = { body: { keys: [published('EdDSA')] } }
  assert.equal(await isGood(second), false)

  now += 601_000
  answer = { status: 500, body: null }
  assert.ok(await isGood(first))
  now += 6000
  answer = { body: { keys: [] } }
  // The token would be refused if verification waited for the fetch that it starts.
  assert.ok(await isGood(first))
  await until('that fetch has withdrawn the key', async () => !(await isGood(first)))
})

test('an Ed25519 key in PEM verifies tokens signed with it, but none signed with a secret', async () => {
  const pem = pairs.EdDSA.publicKey.export({ format: 'pem', type: 'spki' })
  const jwk = readPublicKey(pem)
  assert.ok(jwk)
  const key = importJwk(jwk)
  assert.ok(claimsOf(await verifyJwt(await tokenBy('EdDSA', {}), key)))
  assert.equal(claimsOf(await verifyJwt(await sign({ exp: inAMinute() }, pem, 'HS256'), key)), null)
  const secret = Buffer.alloc(32, 'x')
  assert.ok(
    claimsOf(await verifyJwt(await sign({ exp: inAMinute() }, secret.toString()), await importKey(secret))),
  )
  assert.equal(readPublicKey(weak.publicKey.export({ format: 'pem', type: 'spki' })), null)
  assert.equal(readPublicKey('no key'), null)
})

test('a JWT is accepted if the issuer’s clock is slightly ahead, but not if it is far from ours', async () => {
  const secret = 'x'.repeat(32)
  const key = await importKey(Buffer.from(secret))
  const now = Math.floor(Date.now() / 1000)
  const isGood = async (claims: object): Promise<boolean> =>
    claimsOf(await verifyJwt(await sign({ exp: now + 3600, ...claims }, secret, 'HS256'), key)) !== null
  for (const name of ['iat', 'nbf'])
    assert.deepEqual(
      [
        await isGood({ [name]: now + 5 }),
        await isGood({ [name]: now + 600 }),
        await isGood({ [name]: 'now' }),
      ],
      [true, false, false],
      name,
    )
})

test('a JWT with a whole-second issue time in the same second as a rights change counts as issued after it', () => {
  const changedAt = 1_800_000_000.7
  assert.deepEqual(
    [0, 1_799_999_999, 1_800_000_000, 1_800_000_001, 1_800_000_000.6, 1_800_000_000.8].map((issuedAt) =>
      wasIssuedBefore(issuedAt, changedAt),
    ),
    [true, true, false, false, true, false],
  )
})

test('a token without kid is tried with each key, and one of a new key makes the set be fetched again', async (t) => {
  const [second, third] = [generateKeyPairSync('ed25519'), generateKeyPairSync('ed25519')]
  const keys = [published('RS256'), published('EdDSA'), second.publicKey.export({ format: 'jwk' })]
  const { url } = await publish(t, () => ({ body: { keys } }))
  let now = 0
  const jwks = open({ url, clock: () => now })
  const reason = async ({ privateKey }: typeof second, claims = {}) =>
    reasonOf(await jwks.verify(await signed({ alg: 'EdDSA' }, privateKey, claims)))
  assert.equal(await reason(third), 'no published key has signed the token')
  now = 1000
  assert.deepEqual([await reason(pairs.EdDSA), await reason(second)], [null, null])
  assert.equal(await reason(second, { exp: 1 }), 'the token has expired (exp)')
  keys.push(third.publicKey.export({ format: 'jwk' }))
  await assert.rejects(reason(third), KeyUnknown)
  now = 31_000
  assert.equal(await reason(third), null)
})

test('a key that cannot be used is reported once, its tokens are refused, and the other keys work', async (t) => {
  const keys = [
    null,
    { ...weak.publicKey.export({ format: 'jwk' }), kid: 'weak' },
    { kty: 'OKP', crv: 'Ed448', x: 'AA', kid: 'other curve' },
    published('RS256', { kid: 'for encryption', use: 'enc' }),
    published('RS256', { alg: 'RS256', key_ops: ['sign'] }),
  ]
  const { url, asked } = await publish(t, () => ({ body: { keys } }))
  let now = 0
  const skipped: string[][] = []
  const jwks = open({ url, clock: () => now, onSkipped: (...told) => skipped.push(told) })
  const reason = async (alg: string, kid: string) =>
    reasonOf(await jwks.verify(await signed({ alg, kid }, pairs.RS256.privateKey)))
  assert.equal(await reason('RS256', 'RS256'), null)
  now = 1000
  assert.equal(
    await reason('RS256', 'weak'),
    'the key of the token cannot be used: it has fewer than 2048 bits',
  )
  assert.equal(
    await reason('RS256', 'for encryption'),
    'the key of the token cannot be used: it is not for signatures',
  )
  assert.equal(
    await reason('PS256', 'RS256'),
    'the alg of the token does not suit the key, which takes RS256',
  )
  now = 700_000
  assert.equal(await reason('RS256', 'RS256'), null)
  assert.equal(asked.times, 2)
  assert.deepEqual(skipped, [
    ['weak', 'it has fewer than 2048 bits'],
    ['other curve', 'its type or curve is not supported'],
  ])
})

test('a key set is found behind redirects, but not in a loop, and never by giving up TLS', async (t) => {
  const { url } = await publish(t, (path) =>
    path === '/keys'
      ? { body: { keys: [published('EdDSA')] } }
      : { status: 301, location: { '/': 'moved', '/moved': '/keys' }[path] ?? path },
  )
  const token = await tokenBy('EdDSA', {})
  assert.ok(claimsOf(await open({ url }).verify(token)))
  const failures: string[] = []
  await assert.rejects(
    open({ url: `${url}loop`, onFailed: (why) => failures.push(why) }).verify(token),
    KeyUnknown,
  )
  assert.deepEqual(failures, ['more than 3 redirects'])
  assert.equal(redirected('http://a.example/', 'https://b.example/keys'), 'https://b.example/keys')
  for (const location of ['http://a.example/keys', 'data:,{"keys":[]}'])
    assert.throws(() => redirected('https://a.example/', location), /not https/)
})

test('a secret of any length verifies HS256, and the longer hashes if it is as long as they are', async () => {
  const accepted = async (bytes: number) => {
    const secret = Buffer.alloc(bytes, 'x')
    const key = await importKey(secret)
    const found = []
    for (const alg of ['HS256', 'HS384', 'HS512'])
      if (claimsOf(await verifyJwt(await signed({ alg }, secret), key))) found.push(alg)
    return found.join()
  }
  assert.deepEqual(await Promise.all([1, 47, 48, 64].map(accepted)), [
    'HS256',
    'HS256',
    'HS256,HS384',
    'HS256,HS384,HS512',
  ])
})
