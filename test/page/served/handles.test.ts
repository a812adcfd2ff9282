import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { handleOf } from '../../../src/edge/handles/key-cookie.ts'
import { openAssociation, type Reply } from '../../support/association.ts'
import { withHandle } from '../../support/copied-addresses.ts'
import { homeOf } from '../../support/decisions.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { connect } from '../../support/meeting-client.ts'

const accept = 'text/html,application/xhtml+xml,*/*;q=0.8'
const day = 86_400

suite('handles in place of keys', async () => {
  const club = await openAssociation({ after }, ['-origin', '*'])
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo', email: 'bo@example.org' }])
  const id = await club.schedule(ada)
  const key = (await club.keys(id)).get(bo)
  const [invitation, page] = [`/join/${id}/${key}`, `/meeting/${id}/${key}`]
  const cookieOf = (secret: string): string => `${handleOf(secret)}=${secret}`
  const cookie = cookieOf(key)

  const open = (path: string, cookies = ''): Promise<Reply> =>
    club.request('GET', path, { accept, cookie: cookies })
  function whereTo({ headers }: Reply, from: string): string {
    const { pathname, search } = new URL(headers.get('location'), club.origin + from)
    return pathname + search
  }
  const maxAgeAt = async (path: string): Promise<number> =>
    Number(/Max-Age=(\d+)/.exec((await open(path, 'plenum-probe=1')).headers.get('set-cookie'))[1])

  test('a browser gets the cookie for the handle’s paths, and a secure one where it keeps that', async () => {
    const path = `${page}/minutes?form=short`
    const answer = await open(path, 'plenum-probe=1; __Secure-plenum-probe=1')
    assert.equal(whereTo(answer, path), withHandle(path))
    assert.deepEqual(
      answer.headers.getSetCookie(),
      [page, invitation].map(
        (one) =>
          `__Secure-${cookie}; Max-Age=${400 * day}; Path=${withHandle(one)}; HttpOnly; Secure; SameSite=Lax`,
      ),
    )
    const plain = await open(path, 'plenum-probe=1')
    assert.doesNotMatch(plain.headers.get('set-cookie'), /Secure/)
    assert.equal((await open(withHandle(invitation), cookie)).status, 200)
  })

  test('without cookies the key stays in the address, and only there is the warning', async () => {
    const vote = await makeLongVote(club, { chair: ada })
    await vote.end()
    const path = await vote.pathOf(bo)
    for (const name of ['minutes', 'record']) {
      const kept = await open(whereTo(await open(`${path}/${name}`), `${path}/${name}`))
      assert.match(kept.text, /The address of this page is your key/)
      const exchanged = await open(withHandle(`${path}/${name}`), cookieOf(path.slice(-54)))
      assert.equal(exchanged.status, 200)
      assert.doesNotMatch(exchanged.text, /is your key/)
    }
  })

  test('a program gets no cookie and no redirect, and the same built page at a handle', async () => {
    const { status, headers, text } = await club.request('GET', page, {})
    assert.deepEqual([status, headers.get('set-cookie')], [200, null])
    assert.equal((await club.request('GET', withHandle(page), {})).text, text)
  })

  test('a cookie alone changes nothing, and neither does a form’s token', async () => {
    const { text } = await open(withHandle(invitation), cookie)
    const [, action] = /id="apologies" method="post" action="\.\.\/\.\.([^"]+)"/.exec(text)
    const post = async (path: string, cookies: string): Promise<number> =>
      (await club.request('POST', path, { cookie: cookies }, Buffer.from('sent=yes'))).status
    const apologies = async (): Promise<number> =>
      (await club.db.sql`select from plenum.apology where meeting_id = ${id}`).length
    const bare = withHandle(`${page}/apology`)
    assert.deepEqual(
      [await post(bare, cookie), await post(`${bare}?token=x`, cookie), await post(action, '')],
      [403, 403, 403],
    )
    assert.equal(await apologies(), 0)
    assert.equal(await post(action, cookie), 303)
    assert.equal(await apologies(), 1)
  })

  test('a written page is compressed with its tokens, unless its request has text that it could repeat', async () => {
    const ask = async (path: string, cookies: string, encodings = 'gzip, br') => {
      const headers = { accept, cookie: cookies, 'accept-encoding': encodings }
      const answer = await club.request('GET', withHandle(path), headers)
      assert.equal(answer.status, 200, path)
      return { encoding: answer.headers.get('content-encoding'), text: answer.text }
    }
    const [packed, plain] = [await ask(invitation, cookie), await ask(invitation, cookie, 'gzip;q=0')]
    assert.deepEqual([packed.encoding, plain.encoding, packed.text], ['gzip', null, plain.text])
    assert.match(packed.text, /action="\?token=/)
    for (const query of ['?a=guess', '?form=short&form=guess', `?list=${'g'.repeat(54)}`]) {
      const { encoding, text } = await ask(invitation + query, cookie)
      assert.deepEqual([encoding, /(guess|ggg)&amp;token=/.test(text)], [null, true], query)
    }
    const home = await homeOf(club, bo)
    assert.equal((await ask(home, cookieOf(home.slice(-54)))).encoding, 'gzip')
    assert.equal((await ask(`${home}&a=guess`, cookieOf(home.slice(-54)))).encoding, null)
    const headers = { accept, 'accept-encoding': 'gzip' }
    const typed = await club.request('POST', '/join', headers, Buffer.from('code=guess'))
    assert.deepEqual([typed.headers.get('content-encoding'), typed.text.includes('guess')], [null, true])
  })

  test('a cookie opens no websocket', async () => {
    const socket = connect(club.plenum, `/ws${withHandle(page)}/0`, { headers: { cookie } })
    await assert.rejects(socket, /403/)
  })

  test('only a page of the own origin reads the key, whatever -origin says', async () => {
    const ask = (headers: object) =>
      club.request('GET', withHandle(page), { cookie, 'plenum-cookie': 'read', ...headers })
    assert.equal((await ask({ 'sec-fetch-site': 'same-origin' })).text, key)
    for (const headers of [
      { origin: 'https://other.example' },
      { origin: 'null' },
      { 'sec-fetch-site': 'same-site' },
    ])
      assert.equal((await ask(headers)).status, 404)
    const another = `${handleOf(key)}=${(await club.keys(id)).get(ada)}`
    assert.equal((await ask({ cookie: another })).status, 403)
  })

  test('a handle without its cookie never counts as a wrong key', async () => {
    const home = await homeOf(club, bo)
    const paths = [invitation, `${page}/record`, `${page}/vote.json`, home, `/ws${page}/0`]
    const answers = await Promise.all(
      paths.flatMap((path) => Array.from({ length: 15 }, () => open(withHandle(path)))),
    )
    for (const { status, text } of answers)
      assert.deepEqual([status, /Open your own link/.test(text)], [403, true])
    assert.deepEqual(
      club.plenum.logs.filter(({ event }) => event === 'guessing'),
      [],
    )
  })

  test('only a key that came by its link is offered to be copied', async () => {
    const ask = (cookies: string) =>
      club.request('GET', withHandle(page), {
        cookie: cookies,
        'plenum-cookie': 'link',
        'sec-fetch-site': 'same-origin',
      })
    assert.deepEqual([(await ask(cookie)).text, (await ask(`plenum-code=${key}`)).status], [key, 204])
  })

  test('forgetting fits into 4 KB of headers and 20 redirects, however many pages a browser has', async () => {
    const member = (await club.addMembers([{ name: 'Cy' }]))[0]
    for (let more = 0; more < 6; more++) await club.schedule(ada)
    const jar = new Map(
      Array.from({ length: 90 }, (_, n) => String(n).padEnd(54, 'x')).map((one) => [
        `__Secure-${handleOf(one)}`,
        one,
      ]),
    )
    const cookies = (): string => Array.from(jar, (pair) => pair.join('=')).join('; ')
    const opened = await open(await homeOf(club, bo), `${cookies()}; __Secure-plenum-probe=1`)
    assert.match(
      opened.headers.getSetCookie()[0],
      new RegExp(`^${jar.keys().next().value}=; Max-Age=0`),
      'the oldest makes room',
    )
    let [path, steps] = [`/join/${id}/${(await club.keys(id)).get(member)}`, 0]
    for (;;) {
      const answer = await club.request('GET', path, { cookie: cookies(), 'plenum-cookie': 'delete' })
      assert.ok([...answer.headers].reduce((bytes, header) => bytes + header.join(': ').length + 2, 0) < 4000)
      for (const line of answer.headers.getSetCookie()) jar.delete(line.split('=')[0])
      if (answer.status === 200) break
      path = whereTo(answer, path)
      steps++
    }
    assert.deepEqual([jar.size, steps <= 18], [0, true])
  })

  test('a cookie outlasts no pass, and an organiser’s visits reuse theirs', async () => {
    const visit = async (to: string): Promise<string> =>
      whereTo(await club.call('GET', `/meetings/${id}/visit?to=${to}`), '/')
    await club.db.sql`update plenum.organiser_session set expires_at = now() + interval '2 hours'`
    for (const to of ['minutes', 'minutes.write', 'prepare', 'run']) {
      assert.equal(await visit(to), await visit(to))
      assert.equal(Math.ceil((await maxAgeAt(await visit(to))) / 3600), 2, to)
    }
    assert.equal(Math.ceil((await maxAgeAt(await homeOf(club, bo))) / day), 30)
    const ended = await open(`/join?list=${'x'.repeat(54)}`, 'plenum-probe=1')
    assert.deepEqual([ended.status, ended.headers.get('set-cookie')], [404, null])
  })
})
