// What else programs did with 030a1b8e, which is 0.4.0: tokens, /api/v1, a webhook, sign-in and a timed import.
import assert from 'node:assert/strict'
import { createHmac, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { Club, inDays, names, no, until, yes } from './client.js'

/** Plays GitHub, where the code `ben` signs that account in, and takes the webhook's calls. */
async function openOutside() {
  const calls = []
  async function answer(request) {
    const body = await text(request)
    if (request.url === '/hook') calls.push({ headers: request.headers, body })
    if (request.url === '/login/oauth/access_token')
      return new URLSearchParams(body).get('code') === 'ben'
        ? [200, { access_token: 'gho_ben', token_type: 'bearer', scope: 'user:email' }]
        : [200, { error: 'bad_verification_code' }]
    if (!request.url.startsWith('/api/v3/user')) return [200, {}]
    if (request.headers.authorization !== 'Bearer gho_ben') return [401, {}]
    return [200, request.url === '/api/v3/user' ? { id: 4711, login: 'ben', email: null } : []]
  }
  const server = createServer((request, response) => {
    const headers = { 'content-type': 'application/json', connection: 'close' }
    void answer(request).then(([status, json]) =>
      response.writeHead(status, headers).end(JSON.stringify(json)),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { server, calls, url: `http://127.0.0.1:${server.address().port}` }
}

export function run(machine) {
  const club = new Club(machine)
  const key = randomBytes(32)
  const members = names.map((name) => ({ name, email: `${name}@example.org`, account: name.toLowerCase() }))
  let outside
  let writer

  before(async () => {
    outside = await openOutside()
    await club.open()
    await club.stop()
    const secret = join(club.folder, await club.file('secret', 'the client secret\n'))
    club.flags.push('-webhook', `${outside.url}/hook`, '-webhook-secret', key.toString('base64'))
    club.flags.push('-signin', 'github', '-signin-github', outside.url)
    club.flags.push('-signin-client', 'plenum', '-signin-secret', secret)
    await club.start()
    writer = await club.run(0, 'token', 'Sync', '-write')
  })
  after(async () => {
    outside.server.close()
    await club.close()
  })

  async function v1(status, method, path, body, token = writer) {
    const response = await fetch(`${club.origin}/api/v1${path}`, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        connection: 'close',
        'content-type': 'application/json',
        'idempotency-key': 'spring',
      },
      ...(body && { body: JSON.stringify(body) }),
    })
    const json = await response.json()
    assert.equal(response.status, status, JSON.stringify(json))
    return json
  }

  /** Waits for the webhook's call of this type, checks its signature, and returns its body. */
  async function event(type) {
    const { headers, body } = await until(`the webhook gets ${type}`, () =>
      outside.calls.find((call) => JSON.parse(call.body).type === type),
    )
    const signed = `${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`
    assert.equal(
      headers['webhook-signature'],
      `v1,${createHmac('sha256', key).update(signed).digest('base64')}`,
    )
    return JSON.parse(body)
  }

  const voters = async () => (await club.api('GET', '/association')).entitled

  test('a token reads until it is revoked, and writes only if it may', async () => {
    const reader = await club.run(0, 'token', 'Website')
    assert.match(await club.run(0, 'tokens'), /^Website\treads\t/m)
    assert.equal((await v1(200, 'GET', '/decisions', null, reader)).next, null)
    assert.equal((await v1(403, 'PUT', '/members', { members }, reader)).error, 'readOnly')
    await club.run(0, 'token', 'Website', '-revoke')
    assert.equal((await v1(401, 'GET', '/decisions', null, reader)).error, 'token')
    assert.match((await v1(200, 'GET', '/openapi.json')).openapi, /^3\.1/)
  })

  test('a program keeps the list of members', async () => {
    const few = members.slice(0, 2)
    assert.equal(
      (await v1(200, 'PUT', '/members', { members: few, dryRun: true })).obstacle.error,
      'tooManyGone',
    )
    assert.equal((await v1(409, 'PUT', '/members', { members: few })).error, 'tooManyGone')
    await v1(200, 'PUT', '/members', { members })
    assert.equal(await voters(), 5)
  })

  test('a member signs in, and gets their page', async () => {
    const ask = (url, cookie = '') =>
      fetch(new URL(url, club.origin), { redirect: 'manual', headers: { cookie, connection: 'close' } })
    const { headers } = await ask('/sign-in')
    const { pathname, searchParams } = new URL(headers.get('location'))
    assert.equal(pathname, '/login/oauth/authorize')
    assert.equal(searchParams.get('redirect_uri'), `${club.origin}/sign-in/return`)
    const cookiesOf = (given) =>
      given
        .getSetCookie()
        .map((line) => line.split(';')[0])
        .join('; ')
    const back = await ask(`/sign-in/return?code=ben&state=${searchParams.get('state')}`, cookiesOf(headers))
    const page = await ask(new URL(back.headers.get('location'), back.url), cookiesOf(back.headers))
    assert.match(await page.text(), /<h1[^>]*>Ben</)
  })

  test('a program sends a vote once, and the webhook and the API tell its result', async () => {
    await club.run(0, 'webhook')
    assert.deepEqual((await event('test')).data, {})
    const vote = {
      title: 'Spring vote',
      until: `${inDays(7)}:00Z`,
      inCharge: ['Ada@example.org'],
      terms: { isFinal: true, endsWhenDecided: true },
      questions: [{ kind: 'motion', question: 'Buy a boat?', text: 'The club buys an eight.' }],
      sendsMail: false,
    }
    const { meeting } = await v1(200, 'POST', '/votes', vote)
    const again = await v1(200, 'POST', '/votes', vote)
    assert.deepEqual([again.meeting.id, again.isRepeated], [meeting.id, true])
    assert.equal((await v1(409, 'POST', '/votes', { ...vote, title: 'Other' })).error, 'keyReused')
    assert.equal((await event('vote.opened')).data.meeting.id, meeting.id)

    const links = (await club.run(0, 'links', String(meeting.id))).split(/\r?\n/).slice(1)
    for (const [index, choice] of [no, yes, yes, yes].entries()) {
      const own = links[index].replaceAll('"', '').split(',')[3].split('/').at(-1)
      await club.request(200, 'POST', `/meeting/${meeting.id}/${own}/vote.answers`, {
        answers: [{ item: 1, choice }],
      })
    }
    const announced = await event('result.announced')
    assert.match(announced.text, /Spring vote/)
    const read = await v1(200, 'GET', `/meetings/${meeting.id}`)
    for (const { turnout, questions } of [read.result, announced.data.result]) {
      assert.deepEqual([turnout.count, turnout.entitled, questions[0].verdict], [4, 5, 'carried'])
      assert.deepEqual(
        questions[0].bars.map(({ name, count }) => `${name} ${count}`),
        ['Yes 3', 'No 1', 'Abstain 0'],
      )
    }
    const [{ subject, wording, verdict, isForAll }] = (await v1(200, 'GET', '/decisions')).decisions
    assert.deepEqual(
      [subject, wording, verdict, isForAll],
      ['Buy a boat?', 'The club buys an eight.', 'carried', true],
    )
  })

  test('a timed import takes a newcomer and a leaver, and refuses to drop many', async () => {
    const night = async (status, some, ...flags) => {
      const rows = some.map((name) => `${name},${name}@example.org,2019-06-01`)
      const file = await club.file('night.csv', ['Name,Email,Joined', ...rows].join('\n'))
      await club.run(status, 'import', file, '-remembered', '-max-gone', '1', ...flags)
      return await voters()
    }
    assert.equal(await night(0, [...names, 'Finn'], '-dry-run'), 5)
    assert.equal(await night(0, [...names, 'Finn']), 6)
    assert.equal(await night(1, ['Ada']), 6)
    assert.equal(await night(0, names), 5)
  })
}
