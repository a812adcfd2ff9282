// runner: deno
import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { freePort } from '../../../demo/port.ts'
import { newListLink } from '../../../src/association/invitations/own-links.ts'
import { handleOf } from '../../../src/edge/handles/key-cookie.ts'
import { Association, openAssociation } from '../../support/association.ts'
import { withHandle } from '../../support/copied-addresses.ts'
import { inHours, makeLongVote } from '../../support/long-vote.ts'
import { client, newSigningKey, openOidcProvider } from '../../support/providers.ts'
import { runPlenum } from '../../support/server.ts'
import { assertRefused, changeMember, enterVote, headingOf, signIn, Surfer } from '../../support/sign-in.ts'
import { until } from '../../support/until.ts'

suite('signing in by OpenID Connect', async () => {
  const provider = await openOidcProvider({ after })
  const flags = [...provider.flags, '-bus', 'postgres']
  provider.isDown = true
  const club = await openAssociation({ after }, flags)
  const { sql } = club.db
  const [ada, bo, cy, di, ed] = await club.addMembers([
    { name: 'Ada', account: 'ADA' },
    { name: 'Bo', email: 'bo@example.org' },
    { name: 'Cy', email: 'family@example.org' },
    { name: 'Di', email: 'family@example.org' },
    { name: 'Ed', email: 'ed@example.org', account: 'ed' },
  ])
  const verified = (email: string) => ({ email, email_verified: true })
  const invalid = /The answer from Club ID could not be accepted/
  const expired = /has expired, was used already/

  test('the server starts while the provider is down, and keeps no failure', async () => {
    assertRefused(await new Surfer(club).ask('/sign-in'), /Club ID cannot be reached/, 503)
    const { stdout, code } = await runPlenum([
      'check',
      '-dburl',
      club.db.url,
      '-origin',
      club.origin,
      ...provider.flags,
    ])
    assert.equal(code, 0)
    assert.ok(
      stdout.includes(`${club.origin}/sign-in/return\nbut the provider of -signin cannot be used`),
      stdout,
    )
    provider.isDown = false
    assert.equal(headingOf(await signIn(club, 'ada')), 'Ada')
  })

  test('a member keeps no cookie, sees their sign-ins, and is asked again after signing out', async () => {
    const surfer = new Surfer(club)
    const home = await surfer.signIn('ada')
    assert.match(home.text, /Your sign-ins \(2\)/)
    assert.equal(surfer.cookiesAt().size, 0)
    assert.doesNotMatch((await surfer.ask('/sign-in')).next, /prompt/)
    await surfer.ask(`${home.url}&to=out`, { method: 'POST' })
    assert.equal((await surfer.ask(home.url)).status, 404)
    assert.match((await surfer.ask('/sign-in')).next, /prompt=login/)
    const next = await surfer.signIn('ada')
    await sql`update plenum.home_pass set expires_at = expires_at - interval '1 hour'`
    assert.equal(headingOf(await surfer.ask(next.url)), 'This page has expired')
  })

  test('another node finishes a sign-in, though a second tab has begun one', async (t) => {
    const other = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
    await other.start([...flags, '-publicurl', club.origin])
    t.after(() => other.plenum.kill())
    const surfer = new Surfer(club)
    const returned = await surfer.authorize('ada')
    await surfer.ask('/sign-in')
    assert.equal(headingOf(await surfer.follow(returned.replace(club.origin, other.origin))), 'Ada')
  })

  test("a wrong state, another browser's return and a replayed code let nobody in", async () => {
    const surfer = new Surfer(club)
    const returned = await surfer.authorize('ada')
    const [[name, value]] = surfer.cookiesAt()
    assertRefused(await surfer.ask(returned.replace(/state=[\w-]+/, `state=${'x'.repeat(43)}`)), expired)
    assertRefused(await new Surfer(club).ask(returned), expired)
    assert.equal(headingOf(await surfer.follow(returned)), 'Ada')
    assertRefused(await surfer.ask(returned), expired)
    surfer.cookiesAt().set(name, value)
    assertRefused(await surfer.ask(returned), invalid)
    await until('the cause is logged', () => club.plenum.logs.some(({ cause }) => cause === 'invalid_grant'))
    for (const secret of [client.secret, new URL(returned).searchParams.get('code')])
      assert.ok(!JSON.stringify(club.plenum.logs).includes(secret))
  })

  test('a wrong nonce, issuer, audience, expiry or signature lets nobody in', async (t) => {
    t.after(() => (provider.forgery = null))
    provider.forgery = {}
    assert.equal(headingOf(await signIn(club, 'ada')), 'Ada')
    for (const claims of [
      { nonce: 'other' },
      { iss: `${provider.url}/other` },
      { aud: 'other' },
      { exp: 1 },
    ]) {
      provider.forgery = { claims }
      assertRefused(await signIn(club, 'ada'), invalid)
    }
    provider.forgery = { key: newSigningKey() }
    assertRefused(await signIn(club, 'ada'), invalid)
  })

  test('a return address on another site is refused, and a cancelled sign-in says so', async () => {
    for (const name of ['redirect_uri', 'return', 'next'])
      assertRefused(await new Surfer(club).ask(`/sign-in?${name}=${provider.url}`), /names a return address/)
    const { next } = await new Surfer(club).ask('/sign-in', {
      headers: { 'x-forwarded-host': new URL(provider.url).host },
    })
    assert.equal(new URL(next).searchParams.get('redirect_uri'), `${club.origin}/sign-in/return`)
    assertRefused(await signIn(club, ''), /cancelled or declined/)
  })

  test('an address counts only if it is verified, and that of one member without an account', async () => {
    for (const claims of [
      { email: 'bo@example.org' },
      { email: 'bo@example.org', email_verified: 'true' },
      verified('ed@example.org'),
    ]) {
      provider.claims.stranger = { ...claims, preferred_username: '<b>' }
      assertRefused(await signIn(club, 'stranger'), /No member was found for the account &[^ ]+;b/)
    }
    provider.claims.cy = verified('family@example.org')
    assertRefused(await signIn(club, 'cy'), /fits more than one person/)
    provider.claims.bo = verified('Bo@Example.org')
    assert.equal(headingOf(await signIn(club, 'bo')), 'Bo')
    assert.equal((await club.ok('GET', '/members')).found, 5)
  })

  test('a change at the provider moves no binding; a change in the list ends it, with its links', async () => {
    const vote = await makeLongVote(club, { chair: ada })
    provider.claims.stranger = verified('bo@example.org')
    provider.claims.bo = verified('moved@example.org')
    assertRefused(await signIn(club, 'stranger'), /already signs in with another account/)
    const home = await signIn(club, 'bo')
    const path = await enterVote(club, home, vote.id)
    assert.equal((await vote.at(path, 'json')).status, 200)
    for (const email of ['other@example.org', 'bo@example.org']) await changeMember(club, bo, { email })
    assert.equal((await vote.at(path, 'json')).status, 404)
    assert.equal((await new Surfer(club).ask(home.url)).status, 404)
    assertRefused(await signIn(club, 'bo'), /No member was found/)
  })

  test('only the mailed page connects an account, and a replaced link ends that', async () => {
    const vote = await makeLongVote(club, { chair: ada })
    const connecting = async (member: number) => {
      const page = await new Surfer(club).ask(
        `/join?list=${await newListLink(sql, member, 'family@example.org')}`,
      )
      return /href="([^"]+)">Connect your account/.exec(page.text)[1]
    }
    const start = await connecting(cy)
    assertRefused(
      await new Surfer(club).ask(`/sign-in?connect=${(await club.keys(vote.id)).get(cy)}`),
      expired,
    )
    assertRefused(await new Surfer(club).ask(start, { headers: { 'sec-fetch-site': 'cross-site' } }), expired)
    assertRefused(await signIn(club, 'ed', start), /belongs to another member/)
    const [secret, browser] = [start.slice(-54), new Surfer(club)]
    assertRefused(await browser.ask(withHandle(start)), expired)
    browser.cookiesAt().set(handleOf(secret), secret)
    assertRefused(await browser.signIn('ed', withHandle(start)), /belongs to another member/)
    assert.equal(headingOf(await signIn(club, 'cy', start)), 'Cy')
    assertRefused(await signIn(club, 'cy', await connecting(di)), /belongs to another member/)
    assert.equal(headingOf(await signIn(club, 'cy')), 'Cy')
    await club.ok('POST', `/meetings/${vote.id}/invitations/replace`, { member: cy })
    assertRefused(await signIn(club, 'cy'), /fits more than one person/)
  })

  test('an outage stops no link, is reported, and holds the count if it locks a voter out', async () => {
    const ending = await makeLongVote(club, { chair: ada })
    const lasting = await makeLongVote(club, { chair: ada })
    const isShown = async () => (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'providerDown')
    await until('the first outage is over', async () => !(await isShown()), 30_000)
    const surfer = new Surfer(club)
    const returned = await surfer.authorize('ada')
    provider.isDown = true
    await until('the outage is found without a sign-in', isShown, 30_000)
    assertRefused(await surfer.ask(returned), /cannot be reached/, 503)
    await ending.cast(di, 0)
    for (const member of [ada, ed]) await lasting.cast(member, 0)
    await sql`update plenum.long_vote set opened_at = now() - interval '1 hour'`
    await sql`update plenum.provider set down_since = now() - interval '20 minutes'`
    await ending.timeUp()
    await ending.reaches('interrupted')
    assert.deepEqual(
      (await ending.desk()).holds.map(({ type }) => type),
      ['providerDown'],
    )
    assert.deepEqual((await ending.desk('extension', { until: `${inHours(48)}:00.000Z` })).holds, [])
    await ending.cast(ada, 0)
    await ending.end()
    provider.isDown = false
    await until('the provider is back', async () => !(await isShown()), 30_000)
    await lasting.end()
    for (const vote of [ending, lasting])
      assert.equal(
        (await vote.minutes('minutes.txt')).text
          .replace(/\s+/g, ' ')
          .match(/Signing in with Club ID was not possible/g)?.length,
        1,
      )
  })

  test('behind a prefix and TLS, cookies take their path and Secure from the public address', async () => {
    await club.ok('PUT', '/organisers/1/account', { account: 'olga' })
    await club.plenum.kill()
    await club.start([...flags, '-publicurl', 'https://club.example/votes'])
    const surfer = new Surfer(club)
    assert.match(
      (await surfer.ask('/sign-in')).headers.get('set-cookie'),
      /Max-Age=600; Path=\/votes\/sign-in; HttpOnly; Secure; SameSite=Lax/,
    )
    const { search } = new URL(await surfer.authorize('olga', '/sign-in?organiser'))
    const { headers } = await surfer.ask(`/sign-in/return${search}`)
    assert.match(
      headers.getSetCookie().at(-1),
      /^plenum_organiser=.*Max-Age=43200; Path=\/votes\/organise; HttpOnly; Secure; SameSite=Strict/,
    )
  })
})
