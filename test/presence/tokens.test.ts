import assert from 'node:assert/strict'
import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { SignJWT } from 'jose'
import { freePort } from '../../demo/port.ts'
import { createDatabase } from '../support/database.ts'
import { DocumentClient, initMessage } from '../support/document-client.ts'
import { jwtSecret, PresenceClient, presenceFolder } from '../support/presence-client.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

// Tokens as identity providers issue them, at each door that takes tokens.

const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 })
const ed25519 = generateKeyPairSync('ed25519')
const pairs = {
  RS256: rsa,
  RS512: rsa,
  PS256: rsa,
  ES256: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  ES384: generateKeyPairSync('ec', { namedCurve: 'P-384' }),
  ES512: generateKeyPairSync('ec', { namedCurve: 'P-521' }),
  EdDSA: ed25519,
  Ed25519: ed25519,
}
const keys = Object.entries(pairs).map(([alg, { publicKey }]) => ({
  ...publicKey.export({ format: 'jwk' }),
  alg,
  kid: alg,
}))
const port = await freePort()
const issuer = createServer((_, response) =>
  response.end(JSON.stringify({ keys: [...keys, { kty: 'unheard of', kid: 'odd' }] })),
).listen(port, '127.0.0.1')

const folder = await presenceFolder()
const secret = Buffer.from(jwtSecret)
const database = await createDatabase()
const published = ['-presence', '-presence-jwks', `http://127.0.0.1:${port}/`]
const plenum = await startPlenum({
  database: database.url,
  flags: [
    ...[...published, '-presence-audience', 'plenum', '-presence-issuer', 'https://login.example'],
    ...['-document', '-document-jwtkey', jwtSecret],
    ...['-topic', `redis://127.0.0.1:${port}`, '-topic-jwtkey', jwtSecret],
    ...['-loglevel', 'info'],
  ],
})
after(async () => {
  await plenum.kill()
  await database.drop()
  issuer.close()
})

const now = Math.floor(Date.now() / 1000)
const good = { sub: 'ada', aud: ['other', 'plenum'], iss: 'https://login.example', exp: now + 3600, p: 'rw' }
const sign = (header: { alg: string; [name: string]: unknown }, key: KeyObject | Buffer, claims = {}) =>
  new SignJWT({ ...good, ...claims }).setProtectedHeader(header).sign(key)

function greet(token: string, server = plenum): PresenceClient {
  const client = new PresenceClient(server)
  client.say({ type: 'hello', token })
  return client
}

const logged = (event: string, reason: string): Promise<unknown> =>
  until(`${event}: ${reason}`, () =>
    plenum.logs.some((line) => line['event'] === event && String(line['reason']).endsWith(reason)),
  )

test('access tokens are accepted with each usual algorithm, with and without typ and kid', async () => {
  for (const [alg, { privateKey }] of Object.entries(pairs))
    for (const header of [{ typ: 'at+jwt', kid: alg }, {}]) {
      const client = greet(await sign({ alg, ...header }, privateKey))
      await until(`${alg} is answered`, () => client.frames.length > 0)
      assert.equal(client.frames[0]?.['user'], 'ada', `${alg} ${JSON.stringify(header)}`)
    }
  await logged('presenceKeySkipped', 'its type or curve is not supported')
})

test('the log names the check that a token has failed, and holds no part of it', async () => {
  const by = (claims: object, header = {}, key = ed25519.privateKey) =>
    sign({ alg: 'EdDSA', kid: 'EdDSA', ...header }, key, claims)
  const cases = {
    'the token has expired (exp)': await by({ exp: now - 1 }),
    'the token has no exp': await by({ exp: undefined }),
    'the token is not valid yet (nbf)': await by({ nbf: now + 3000 }),
    'the token is issued in the future (iat)': await by({ iat: now + 3000 }),
    'the sub of the token is not a string of 1 to 200 bytes': await by({ sub: 7 }),
    'the aud of the token is not the expected one': await by({ aud: 'shop' }),
    'the iss of the token is not the expected one': await by({ iss: 'https://other-tenant.example' }),
    'the token has no iss': await by({ iss: undefined }),
    'the typ of the token is neither JWT nor at+jwt': await by({}, { typ: 'logout+jwt' }),
    'the signature of the token is wrong': await by({}, {}, generateKeyPairSync('ed25519').privateKey),
    'the token is not a JWT': 'an-opaque-token',
  }
  await Promise.all(
    Object.entries(cases).map(async ([reason, token]) => {
      assert.equal(await greet(token).ended(), 4520, reason)
      await logged('presenceRefused', reason)
    }),
  )
  for (const part of Object.values(cases).flatMap((token) => token.split('.')))
    assert.ok(!JSON.stringify(plenum.logs).includes(part), part)
})

test('topics and documents take access tokens too, and log why they refuse one', async () => {
  const header = { alg: 'HS256', typ: 'at+jwt' }
  const [fresh, old] = [await sign(header, secret), await sign(header, secret, { exp: now - 1 })]
  const publish = async (token: string): Promise<number> => {
    const headers = { authorization: `Bearer ${token}` }
    const body = '{"topic":"a","body":1}'
    return (await fetch(plenum.url('/topics/publish'), { method: 'POST', headers, body })).status
  }
  // The fresh token is good, but allows no topic.
  assert.deepEqual([await publish(fresh), await publish(old)], [403, 401])
  await logged('topicTokenRefused', 'the token has expired (exp)')
  const answers = []
  for (const token of [fresh, old]) {
    const client = await new DocumentClient(plenum).opened()
    client.send(initMessage(token))
    await until('it is answered', () => client.heard.length > 0)
    answers.push(client.heard[0]?.type)
  }
  assert.deepEqual(answers, ['append', 'error'])
  await logged('documentRefused', 'the token has expired (exp)')
})

test('a key set without an audience is refused, and an RSA key may stand in a file', async (t) => {
  const own = await createDatabase()
  t.after(() => own.drop())
  const checked = await runPlenum(['check', '-dburl', own.url, '-origin', '*', ...published])
  assert.equal(checked.code, 2)
  assert.match(checked.stderr, /-presence-jwks needs -presence-audience/)
  await writeFile(join(folder, 'public'), rsa.publicKey.export({ type: 'spki', format: 'pem' }))
  const flags = ['-presence', '-presence-jwtkey', join(folder, 'public')]
  const server = await startPlenum({ database: own.url, flags })
  t.after(() => server.kill())
  await greet(await sign({ alg: 'PS256', kid: 'PS256' }, rsa.privateKey), server).welcomed()
  await server.kill()
})
