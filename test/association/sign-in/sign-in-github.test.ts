// runner: deno
import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { answersOf, type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { openGithub } from '../../support/providers.ts'
import { assertRefused, changeMember, enterVote, headingOf, signIn, Surfer } from '../../support/sign-in.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

async function endAndRead(vote: LongVote): Promise<string> {
  await vote.end()
  return (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
}

suite('signing in by GitHub', async () => {
  const github = await openGithub({ after })
  const club = await openAssociation({ after }, github.flags, trustingMail)
  const { sql } = club.db
  await club.ok('PUT', '/association', {
    name: 'Project',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
    email: 'olga@example.org',
  })
  const [ada, bo, cy] = await club.addMembers([
    { name: 'Ada', account: 'ada' },
    { name: 'Bo', account: '42' },
    { name: 'Cy', account: 'cy' },
  ])
  const nameOf = async (login: string) => headingOf(await signIn(club, login))
  const restart = (flags: string[]) => club.plenum.kill().then(() => club.start(flags))

  test('a name is matched in any case, digits are an id, and the id counts from then on', async () => {
    github.users.set('Ada', { id: 7 }).set('renamed', { id: 7 }).set('bo', { id: 42 })
    assertRefused(await signIn(club, '42'), /No member was found for the account 42/)
    assert.deepEqual([await nameOf('Ada'), await nameOf('renamed'), await nameOf('bo')], ['Ada', 'Ada', 'Bo'])
    assertRefused(await signIn(club, 'ada'), /already signs in with another account/)
  })

  test('a wrong issuer or code lets nobody in', async () => {
    for (const name of ['iss=', 'code=']) {
      const surfer = new Surfer(club)
      assertRefused(
        await surfer.ask((await surfer.authorize('bo')).replace(name, `${name}x`)),
        /could not be accepted/,
      )
    }
    await until('the cause is logged', () =>
      club.plenum.logs.some(({ cause }) => cause === 'bad_verification_code'),
    )
  })

  test('voters with an account of their own are not uninvited, and need no letter', async () => {
    await club.addMembers([
      { name: 'Twin', account: 'twin' },
      { name: 'Other twin', account: 'Twin' },
    ])
    assertRefused(await signIn(club, 'twin'), /fits more than one person/)
    const vote = await makeLongVote(club, { chair: ada })
    const { counts, convening } = await club.ok('GET', `/meetings/${vote.id}/invitations`)
    assert.deepEqual([counts.all, counts.unsent, counts.toPrint, convening.unreached], [5, 2, 2, 2])
    await enterVote(club, await signIn(club, 'bo'), vote.id)
    const minutes = await endAndRead(vote)
    assert.match(minutes, /never got or used a link: 2\./)
    assert.ok(minutes.includes(`fetched their link by signing in at ${github.url}: 1.`), minutes)
    assert.doesNotMatch(minutes, /account was changed|operator set up/)
  })

  test('addresses are asked for only if a member needs that, and only a verified one counts', async () => {
    assert.doesNotMatch((await new Surfer(club).ask('/sign-in')).next, /email/)
    await club.addMembers([{ name: 'Di', email: 'di@example.org' }])
    github.users.set('di', { id: 8, emails: [{ email: 'di@example.org', verified: false }] })
    assertRefused(await signIn(club, 'di'), /No member was found/)
    github.users.get('di').emails[0].verified = true
    assert.equal(await nameOf('di'), 'Di')
  })

  test('a changed account ends the links of the former one, and is logged, told and in the minutes', async (t) => {
    const smtp = await openMailServer(t)
    await club.ok('PUT', '/mail', smtp.settings)
    const [ed] = await club.addMembers([{ name: 'Ed', email: 'ed@example.org' }])
    const vote = await makeLongVote(club, { chair: ada })
    const answer = async (path: string, choice: number) =>
      (await vote.at(path, 'answers', { answers: answersOf([choice]) })).status
    const fetched = await enterVote(club, await signIn(club, 'cy'), vote.id)
    for (const [member, own, account, replaced] of [
      [cy, fetched, 'cy', 1],
      [ed, await vote.pathOf(ed), null, undefined],
    ] as const) {
      assert.equal(await answer(own, 0), 200)
      // One account cannot vote for two members.
      github.users.set('hers', { id: 900 + member })
      assert.equal((await changeMember(club, member, { account: '@hers' })).touched[0]?.replaced, replaced)
      const hers = await enterVote(club, await signIn(club, 'hers'), vote.id)
      assert.deepEqual([await answer(own, 0), await answer(hers, 1)], [404, 200])
      await changeMember(club, member, { account })
      assert.equal(await answer(hers, 1), 404)
    }
    assertRefused(await signIn(club, 'hers'), /No member was found/)
    const home = await signIn(club, 'cy')
    assert.match(home.text, /“Sign-in account” was changed from “cy” to “hers”.*<bdi>hers<\/bdi>/s)
    assert.equal(await answer(await enterVote(club, home, vote.id), 0), 200)
    await until(
      'Ed is told',
      () =>
        smtp.received.some(
          ({ to, text }) => to[0] === 'ed@example.org' && /Olga has changed the account.*hers/s.test(text),
        ),
      30_000,
    )
    const { incidents } = await vote.desk()
    assert.deepEqual(
      incidents.flatMap((one) => (one.type === 'answerReplaced' ? one.name : [])),
      ['Cy', 'Ed', 'Cy'],
    )
    const minutes = await endAndRead(vote)
    assert.match(
      minutes,
      /sign-in account was changed in the 60 days before the opening, or since: 2 \(Cy, Ed\)/,
    )
    assert.match(minutes, /The sign-in account of Cy was changed/)
    assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
    await club.ok('DELETE', '/mail')
  })

  test("a member cannot be given another's account, and erasing one leaves nothing of theirs", async () => {
    await assert.rejects(changeMember(club, bo, { account: 'CY' }), /accountTaken/)
    await changeMember(club, bo, { entitled: false })
    await club.ok('DELETE', `/members/${bo}`)
    assert.equal(
      (
        await sql`select from plenum.identity where subject = '42' union all select from plenum.sign_in where account = 'bo'`
      ).count,
      0,
    )
  })

  test('an organiser comes in by their account alone, and the minutes say who has changed it', async (t) => {
    github.users.set('olga', { id: 9, emails: [{ email: 'olga@example.org', verified: true }] })
    assertRefused(await signIn(club, 'olga', '/sign-in?organiser'), /No organiser has the account olga/)
    await club.ok('POST', '/organisers', { name: 'Pat', account: 'cy' })
    const pat = new Surfer(club)
    await pat.signIn('cy', '/sign-in?organiser')
    const { organiser } = JSON.parse((await pat.ask('/organise/api/association')).text)
    assert.equal(organiser.name, 'Pat')
    assert.equal((await club.call('PUT', '/organisers/1/account', { account: 'Cy' })).status, 409)
    const made = await pat.ask('/organise/api/tokens', {
      method: 'POST',
      body: '{"name":"Sync","mayWrite":false}',
      headers: { origin: club.origin },
    })
    assert.equal(made.status, 200, made.text)
    await club.ok('PUT', `/organisers/${organiser.id}/account`, { account: 'hers' })
    assert.deepEqual(await club.ok('GET', '/tokens'), [])
    assert.equal((await pat.ask('/organise/api/association')).status, 401)
    await pat.signIn('hers', '/sign-in?organiser')
    const { cookie } = club
    t.after(() => (club.cookie = cookie))
    club.cookie = `plenum_organiser=${pat.cookiesAt().get('plenum_organiser')}`
    assert.match(
      await endAndRead(await makeLongVote(club, { chair: ada })),
      /Olga changed the sign-in account of the organiser Pat/,
    )
  })

  test("with -signin-only no link works but the operator's, for an hour", async () => {
    const { link } = await club.ok('POST', '/organisers', { name: 'Quin', account: 'quin' })
    await restart([...github.flags, '-signin-only'])
    const post = async (path: string, body: object) =>
      (await club.request('POST', `/organise/${path}`, { origin: club.origin }, body)).json.error
    const useLink = (whole: string) => post('session', { link: new URL(whole).hash.slice(1) })
    assert.equal((await club.call('GET', '/association')).status, 401)
    assert.deepEqual(
      [await useLink(link), await post('link', { email: 'olga@example.org' })],
      ['providerOnly', 'providerOnly'],
    )
    const quin = new Surfer(club)
    await quin.signIn('quin', '/sign-in?organiser')
    assert.equal((await quin.ask('/organise/api/association')).status, 200)
    const printed = (await club.run('organiser')).stdout.trim()
    club.cookie = await club.signIn(printed)
    await sql`update plenum.operator_link set expires_at = expires_at - interval '1 hour'`
    assert.equal(await useLink(printed), 'providerOnly')
  })

  test('another provider inherits no binding, and each change is in the minutes', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    const home = await signIn(club, 'cy')
    const path = await enterVote(club, home, vote.id)
    const other = await openGithub(t)
    other.users.set('stranger', { id: 7 })
    await restart(other.flags)
    assert.equal((await new Surfer(club).ask(home.url)).status, 404)
    assertRefused(await signIn(club, 'stranger'), /No member was found/)
    assert.equal(await nameOf('cy'), 'Cy')
    assert.equal((await vote.at(path, 'json')).status, 404)
    await restart([])
    assert.equal((await new Surfer(club).ask('/sign-in')).status, 404)
    const minutes = await endAndRead(vote)
    for (const what of ['changed', 'ended'])
      assert.ok(minutes.includes(`${what} signing in at ${other.url}`), minutes)
  })
})
