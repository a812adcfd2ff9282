import assert from 'node:assert/strict'
import { generateKeyPairSync, type JsonWebKey, type KeyObject } from 'node:crypto'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type TestContext, test } from 'node:test'
import { sign } from 'hono/jwt'
import { until } from '../../test/support/until.ts'
import { Jwks, KeyUnknown } from './jwks.ts'
import { importJwk, importKey, readEd25519, verifyJwt, wasIssuedBefore } from './jwt.ts'

type Algorithm = 'EdDSA' | 'ES256' | 'RS256'

const pairs: Record<Algorithm, { publicKey: KeyObject; privateKey: KeyObject }> = {
  EdDSA: generateKeyPairSync('ed25519'),
  ES256: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  RS256: generateKeyPairSync('rsa', { modulusLength: 2048 }),
}
const inAMinute = (): number => Math.floor(Date.now() / 1000) + 60

/** A JWT signed with one of the keys, which it identifies as `kid`. */
async function tokenBy(algorithm: Algorithm, claims: object, kid: string = algorithm): Promise<string> {
  const key = { ...pairs[algorithm].privateKey.export({ format: 'jwk' }), alg: algorithm, kid }
  return await sign({ exp: inAMinute(), ...claims }, key as Parameters<typeof sign>[1], algorithm)
}

const published = (algorithm: Algorithm, more: object = {}): JsonWebKey => ({
  ...pairs[algorithm].publicKey.export({ format: 'jwk' }),
  kid: algorithm,
  ...more,
})

/** Starts a server that publishes the result of `answer`, and counts its requests. */
async function publish(t: TestContext, answer: () => { status?: number; body: unknown }) {
  const asked = { times: 0 }
  const server = createServer((_request, response) => {
    asked.times++
    const { status = 200, body } = answer()
    response.writeHead(status).end(JSON.stringify(body))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.after(() => server.close())
  return { asked, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` }
}

test('JWTs are verified with the published key that they name, for each algorithm', async (t) => {
  const keys = [published('EdDSA'), published('ES256', { use: 'sig' }), published('RS256', { alg: 'RS256' })]
  const { url, asked } = await publish(t, () => ({ body: { keys } }))
  const jwks = new Jwks({ url, audience: 'us', clock: () => 0, onFailed: assert.fail })
  for (const algorithm of ['EdDSA', 'ES256', 'RS256'] as const) {
    const verified = await jwks.verify(await tokenBy(algorithm, { sub: algorithm, aud: 'us' }))
    assert.equal(verified?.claims['sub'], algorithm)
  }
  assert.equal(asked.times, 1)
  const refused = {
    'for others': await tokenBy('EdDSA', { aud: 'them' }),
    'for nobody': await tokenBy('EdDSA', {}),
    'by another key': await tokenBy('ES256', { aud: 'us' }, 'EdDSA'),
    // A public key is not a secret: anybody could sign with it.
    'by the public key as a secret': await sign(
      { exp: inAMinute(), aud: 'us' },
      { kty: 'oct', k: published('RS256').n, alg: 'HS256', kid: 'RS256' } as Parameters<typeof sign>[1],
      'HS256',
    ),
    'no JWT': 'no JWT',
  }
  for (const [what, token] of Object.entries(refused)) assert.equal(await jwks.verify(token), null, what)
})

test('an unknown key triggers a rate-limited refetch, and cached keys stay valid while the issuer is down', async (t) => {
  let now = 0
  let answer: { status?: number; body: unknown } = { body: { keys: [published('EdDSA')] } }
  const { url, asked } = await publish(t, () => answer)
  const failures: string[] = []
  const jwks = new Jwks({
    url,
    audience: null,
    clock: () => now,
    onFailed: (reason) => failures.push(reason),
  })
  const [old, fresh] = [await tokenBy('EdDSA', {}), await tokenBy('ES256', {})]
  assert.ok(await jwks.verify(old))
  answer = { body: { keys: [published('EdDSA'), published('ES256')] } }
  assert.equal(await jwks.verify(fresh), null)
  now = 1000
  await assert.rejects(jwks.verify(fresh), KeyUnknown)
  assert.equal(asked.times, 1)
  now = 31_000
  assert.deepEqual((await Promise.all([jwks.verify(fresh), jwks.verify(fresh)])).map(Boolean), [true, true])
  assert.equal(asked.times, 2)
  now = 700_000
  answer = { status: 500, body: null }
  assert.ok(await jwks.verify(old))
  await assert.rejects(jwks.verify(await tokenBy('RS256', {})), KeyUnknown)
  assert.deepEqual(failures, ['the answer was 500'])
  now = 706_000
  answer = { body: { keys: [published('RS256')] } }
  assert.ok(await jwks.verify(await tokenBy('RS256', {})))
})

test('a stale key set is refetched before use, but nobody waits for an issuer that has just failed', async (t) => {
  let now = 0
  let answer: { status?: number; body: unknown } = {
    body: { keys: [published('EdDSA'), published('ES256')] },
  }
  const { url } = await publish(t, () => answer)
  const jwks = new Jwks({ url, audience: null, clock: () => now, onFailed: () => undefined })
  const [first, second] = [await tokenBy('EdDSA', {}), await tokenBy('ES256', {})]
  const isGood = async (token: string): Promise<boolean> => (await jwks.verify(token)) !== null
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
  const pem = pairs.EdDSA.publicKey.export({ format: 'pem', type: 'spki' }).toString()
  const jwk = readEd25519(pem)
  assert.ok(jwk)
  const key = await importJwk(jwk, 'EdDSA')
  assert.ok(await verifyJwt(await tokenBy('EdDSA', {}), key))
  assert.equal(await verifyJwt(await sign({ exp: inAMinute() }, pem, 'HS256'), key), null)
  const secret = Buffer.alloc(32, 'x')
  assert.ok(await verifyJwt(await sign({ exp: inAMinute() }, secret.toString()), await importKey(secret)))
  assert.equal(readEd25519(pairs.ES256.publicKey.export({ format: 'pem', type: 'spki' }).toString()), null)
  assert.equal(readEd25519('no key'), null)
})

test('a JWT is accepted if the issuer’s clock is slightly ahead, but not if it is far from ours', async () => {
  const secret = 'x'.repeat(32)
  const key = await importKey(Buffer.from(secret))
  const now = Math.floor(Date.now() / 1000)
  const isGood = async (claims: object): Promise<boolean> =>
    (await verifyJwt(await sign({ exp: now + 3600, ...claims }, secret, 'HS256'), key)) !== null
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
