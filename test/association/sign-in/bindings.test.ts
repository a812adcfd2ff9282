import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { prepareMeeting, roof } from '../../support/advance.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { homeOf } from '../../support/decisions.ts'
import { makeElection } from '../../support/election.ts'
import { answersOf, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { openGithub } from '../../support/providers.ts'
import { checkerOf, draw, secretMotion, secretPollOf } from '../../support/secret-vote.ts'
import { assertRefused, changeMember, enterVote, headingOf, signIn, Surfer } from '../../support/sign-in.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const github = await openGithub({ after })
const club = await openAssociation({ after }, github.flags, trustingMail)
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Kite', language: 'en', zone: 'UTC', organiser: 'Olga' })
const [chair] = await club.addMembers([{ name: 'Chair', account: 'chair' }])

const open = (url: string) => new Surfer(club).ask(url)
const post = (url: string, to: string) => new Surfer(club).ask(`${url}&to=${to}`, { method: 'POST' })
const answer = async (vote, path, choice = 0) =>
  (await vote.at(path, 'answers', { answers: answersOf([choice]) })).status
const fetchLink = async (vote, login: string) => await enterVote(club, await signIn(club, login), vote.id)
const minutesOf = async (vote) => (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
const withAddress = (login: string, email: string) =>
  github.users.set(login, { id: 500 + github.users.size, emails: [{ email, verified: true }] })
const connecting = async (member: number) =>
  (await homeOf(club, member)).replace('/join?list', '/sign-in?connect')

test('signing out ends every page and link of the account, and a later change of mind is no incident', async () => {
  await club.addMembers([{ name: 'Ada', account: 'ada' }])
  const vote = await makeLongVote(club, { chair })
  const first = await signIn(club, 'ada')
  const path = await enterVote(club, first, vote.id)
  assert.equal(await answer(vote, path), 200)
  await sql`update plenum.home_pass set expires_at = now()`
  const second = await signIn(club, 'ada')
  assert.match((await open(first.url)).text, /This page has expired.*>Sign out</s)
  const out = await post(first.url, 'out')
  assert.match(out.headers.get('set-cookie'), /plenum_signed_out=1; Max-Age=31536000/)
  assert.match(out.headers.get('set-cookie'), /Path=\/join;/)
  assert.equal(out.headers.get('clear-site-data'), '"cache"')
  assert.deepEqual([(await open(second.url)).status, await answer(vote, path)], [404, 404])
  assert.equal(headingOf(await post(first.url, 'out')), 'You may still be signed in')
  assert.equal(headingOf(await open(`/join${out.headers.get('content-location')}`)), 'You have signed out')
  assert.equal(await answer(vote, await fetchLink(vote, 'ada'), 1), 200)
  assert.deepEqual((await vote.end()).incidents, [])
  assert.doesNotMatch(await minutesOf(vote), /was replaced/)
})

test('signing out leaves a link that also went by mail', async () => {
  const [bo] = await club.addMembers([{ name: 'Bo', account: 'bo', email: 'bo@example.org' }])
  const vote = await makeLongVote(club, { chair })
  const mailed = await enterVote(club, await open(await homeOf(club, bo)), vote.id)
  const home = await signIn(club, 'bo')
  await enterVote(club, home, vote.id)
  await post(home.url, 'out')
  assert.equal(await answer(vote, mailed), 200)
})

test('a renamed member keeps their one place in a running vote, and has the next one', async () => {
  const [former] = await club.addMembers([{ name: 'cy', account: 'cy' }])
  const running = await makeLongVote(club, { chair })
  await signIn(club, 'cy')
  github.users.set('cy-new', github.users.get('cy'))
  await changeMember(club, former, { entitled: false })
  const [present] = await club.addMembers([{ name: 'cy-new', account: 'cy-new' }])
  const next = await makeLongVote(club, { chair })
  assert.equal(await fetchLink(next, 'cy-new'), await next.pathOf(present))
  assert.equal(await answer(running, await fetchLink(running, 'cy-new')), 200)
  await running.desk('elector', { member: present, entitled: true, reason: 'Was missing' })
  assert.equal(await fetchLink(running, 'cy-new'), await running.pathOf(former))
  await club.ok('DELETE', `/members/${former}/binding`)
  assert.equal(await fetchLink(running, 'cy-new'), undefined)
  assert.equal((await club.ok('GET', `/members/${present}/binding`)).lockout.cause, 'secondVote')
  await running.end()
  assert.match(await minutesOf(running), /sign-in account was changed[^.]*: 1 \(cy\)/)
})

test('a connected account does not outlast a changed address', async () => {
  const [member] = await club.addMembers([{ name: 'Abe', email: 'mover@example.org' }])
  assert.equal(headingOf(await signIn(club, 'mover', await connecting(member))), 'Abe')
  const bindings = async () => (await sql`select from plenum.identity where member_id = ${member}`).count
  await changeMember(club, member, { email: 'Mover@example.org' })
  assert.equal(await bindings(), 1)
  await changeMember(club, member, { email: 'moved@example.org' })
  assert.equal(await bindings(), 0)
})

test('disconnecting an account also ends its place as a former entry', async () => {
  const [former] = await club.addMembers([{ name: 'di', account: 'di' }])
  const vote = await makeLongVote(club, { chair })
  const path = await fetchLink(vote, 'di')
  github.users.set('di-new', github.users.get('di'))
  await changeMember(club, former, { entitled: false })
  const [present] = await club.addMembers([{ name: 'di-new', account: 'di-new' }])
  await signIn(club, 'di-new')
  // The minutes have whole seconds, and take an act within that of the opening to be earlier.
  const later = () =>
    sql`select from plenum.long_vote where meeting_id = ${vote.id} and opened_at < now() - interval '2 seconds'`
  await until('the second of the opening is over', async () => (await later()).count > 0)
  await club.ok('DELETE', `/members/${present}/binding`)
  assert.equal(await answer(vote, path), 404)
  await vote.end()
  assert.match(await minutesOf(vote), /During the vote Olga changed the sign-in account of di\./)
})

/** The account `NAME-new` is bound to a present entry, and to a former one that has its place in a running vote. */
async function listAnew(name: string) {
  const login = `${name}-new`
  const [former] = await club.addMembers([{ name, account: name }])
  const vote = await makeLongVote(club, { chair })
  const home = await signIn(club, name)
  const path = await enterVote(club, home, vote.id)
  github.users.set(login, github.users.get(name))
  await changeMember(club, former, { entitled: false })
  const [present] = await club.addMembers([{ name: login, number: name, account: login }])
  await signIn(club, login)
  return { present, vote, home, path }
}

test('correcting an account takes its place as a former entry, and gives it no second vote', async () => {
  const { present, vote, home, path } = await listAnew('pia')
  assert.equal(await answer(vote, path), 200)
  await changeMember(club, present, { account: 'real-pia' })
  assert.deepEqual([await answer(vote, path), (await open(home.url)).status], [404, 404])
  assertRefused(await signIn(club, 'pia-new'), /No member was found/)
  const [other] = await club.addMembers([{ name: 'Quin', account: 'pia-new' }])
  await vote.desk('elector', { member: other, entitled: true, reason: 'Was missing' })
  assert.equal(await fetchLink(vote, 'pia-new'), undefined)
  await vote.end()
  assert.match(await minutesOf(vote), /sign-in account was changed[^.]*\bpia[,)]/)
})

test('correcting an account to its new name keeps that place for it, and from whoever has its old name', async () => {
  const { vote, path } = await listAnew('sam')
  github.users.set('sam-newer', github.users.get('sam'))
  github.users.set('sam', { id: 9000 })
  const members = [{ row: 1, name: 'sam-new', number: 'sam', account: 'sam-newer', entitled: true }]
  const list = { members, answers: {}, keepsOthers: true }
  const { stamp } = await club.ok('POST', '/members/import', list)
  await club.ok('POST', '/members/import', { ...list, stamp })
  assert.equal(await answer(vote, path), 404)
  assertRefused(await signIn(club, 'sam'), /another account/)
  assert.equal(await answer(vote, await fetchLink(vote, 'sam-newer')), 200)
})

for (const mode of ['named', 'secret'])
  test(`an account that moves during a meeting's ${mode} vote waits until that has ended`, async () => {
    const [first, second, ...others] = await club.addMembers([
      { name: 'Eve', account: mode },
      ...['Fay', 'Ola', 'Per', 'Rut'].map((name) => ({ name })),
    ])
    const { id, give, vote } = await prepareMeeting(club, { chair, items: [], rules: { secretVotes: true } })
    await give({ type: 'open' })
    await fetchLink(vote, mode)
    const voter = await club.join(id, first)
    for (const other of others) await club.join(id, other)
    await give({ ...secretMotion, mode })
    if (mode === 'secret') await draw(voter, await checkerOf(id, await secretPollOf(voter)), first)
    else assert.equal(await ask(voter, { type: 'vote', question: secretMotion.question, vote: 0 }), 'done')
    await changeMember(club, first, { account: null })
    await changeMember(club, second, { account: mode })
    assert.equal(await fetchLink(vote, mode), undefined)
    await give({ type: 'abortpoll' })
    assert.equal(await fetchLink(vote, mode), await vote.pathOf(second))
  })

test('a vote in advance that has lapsed keeps no account out of the meeting', async () => {
  const [former] = await club.addMembers([{ name: 'Flo', account: 'flo' }])
  const { id, vote } = await prepareMeeting(club, { chair, items: [roof] })
  await club.ok('GET', `/meetings/${id}/invitations/links.csv`)
  assert.equal(await answer(vote, await fetchLink(vote, 'flo')), 200)
  await changeMember(club, former, { entitled: false, account: null })
  const [present] = await club.addMembers([{ name: 'Flo Ek', account: 'flo' }])
  await club.ok('GET', `/meetings/${id}/invitations/links.csv`)
  assert.equal(await fetchLink(vote, 'flo'), await vote.pathOf(present))
})

test("a forwarded mail does not overrule the list's account", async () => {
  const [gus] = await club.addMembers([{ name: 'Gus', account: 'gus', email: 'gus@example.org' }])
  assert.doesNotMatch((await open(await homeOf(club, gus))).text, /Connect your account/)
  assertRefused(await signIn(club, 'mallory', await connecting(gus)), /another account/)
  assert.equal(headingOf(await signIn(club, 'gus')), 'Gus')
})

for (const [name, way] of [
  ['Hal', 'address'],
  ['Ida', 'connected'],
])
  test(`a binding of the way "${way}" is shown, logged, mailed and minuted, and its member can end it`, async (t) => {
    const email = `${name.toLowerCase()}@example.org`
    const login = `not-${name}`
    const [member] = await club.addMembers([{ name, email }])
    const vote = await makeLongVote(club, { chair })
    await vote.cast(member, 0)
    const smtp = await openMailServer(t)
    await club.ok('PUT', '/mail', smtp.settings)
    if (way === 'address') withAddress(login, email)
    const start = way === 'address' ? undefined : await connecting(member)
    const path = await enterVote(club, await signIn(club, login, start), vote.id)
    assert.deepEqual((await club.ok('GET', `/members/${member}/binding`)).binding, {
      account: login,
      way,
      holds: true,
    })
    const isTold = ({ to, text }) => to[0] === email && text.includes(`The account ${login} can now sign in`)
    await until('the member is told', () => smtp.received.some(isTold), 30_000)
    assert.ok(smtp.received.find(isTold).text.includes(`${club.origin}/join?lost`))
    await club.ok('DELETE', '/mail')
    assert.equal(await answer(vote, path, 1), 200)
    assert.ok((await vote.desk()).incidents.some(({ type }) => type === 'answerReplaced'))

    const home = await homeOf(club, member)
    assert.ok((await open(home)).text.includes(`connected the account ${login} to ${name}`))
    assert.equal(headingOf(await post(home, 'disconnect')), 'The account is disconnected')
    assert.equal(await answer(vote, path), 404)
    assertRefused(await signIn(club, login), /No member was found/)
    if (start) assertRefused(await open(start), /has expired/)
    await vote.end()
    assert.match(await minutesOf(vote), new RegExp(`an account was connected by [^.]*${name}\\)`))
    assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
  })

test('a member cannot fill the minutes by disconnecting again and again', async () => {
  await club.addMembers([{ name: 'Jo', account: 'jo' }])
  const statuses = []
  for (let n = 0; n < 3; n++) statuses.push((await post((await signIn(club, 'jo')).url, 'disconnect')).status)
  assert.deepEqual(statuses, [200, 200, 429])
})

test('after a secret count, neither the log nor the keys have the order of the ballots', async () => {
  const names = ['Kai', 'Lea', 'Max']
  const ids = await club.addMembers(names.map((name) => ({ name, email: `${name}@example.org` })))
  const voters = await makeElection(club, { chair, meeting: { members: [chair, ...ids] } })
  await voters.vote.reaches('open')
  await voters.cast(chair, 0)
  for (const n of [2, 0, 1]) {
    withAddress(names[n], `${names[n]}@example.org`)
    const home = await signIn(club, names[n])
    await enterVote(club, home, voters.vote.id)
    await voters.cast(ids[n], 0)
    await post(home.url, 'out')
  }
  await voters.vote.end()
  for (const rows of [
    await sql`select member::int, done_at::text as at from plenum.activity where member = any(${ids}) order by id`,
    await sql`select member_id member, xmin::text as at from membership_membermeetingkey
      where meeting_id = ${voters.vote.id} and member_id = any(${ids}) order by id`,
  ]) {
    assert.deepEqual(
      rows.map(({ member }) => member),
      ids,
    )
    assert.equal(new Set(rows.map(({ at }) => at)).size, 1)
  }
  assert.match(await minutesOf(voters.vote), /an account was connected by [^.]*: 3\./)
})

test('a secret count beside another vote', async (t) => {
  const ids = await club.addMembers(['Tea', 'Uno'].map((name) => ({ name, email: `${name}@example.org` })))
  const meeting = { members: [chair, ...ids] }
  const voters = await makeElection(club, { chair, meeting })
  await voters.vote.reaches('open')
  const other = await makeLongVote(club, { chair, meeting })
  await other.cast(ids[0], 0)
  withAddress('not-tea', 'Tea@example.org')
  withAddress('uno', 'Uno@example.org')
  const strangers = await fetchLink(other, 'not-tea')
  const home = await signIn(club, 'uno')
  const own = await enterVote(club, home, other.id)
  assert.equal(await answer(other, own), 200)
  for (const member of meeting.members) await voters.cast(member, 0)
  await voters.vote.end()

  await t.test('hides no answer that a newer account replaces, and reports no change of mind', async () => {
    assert.deepEqual([await answer(other, strangers, 1), await answer(other, own, 1)], [200, 200])
    const replaced = (await other.desk()).incidents.filter(({ type }) => type === 'answerReplaced')
    assert.deepEqual(
      replaced.map(({ name }) => name),
      ['Tea'],
    )
  })

  await t.test('lets nobody believe that they have signed out', async () => {
    const out = await post(home.url, 'out')
    for (const page of [out, await open(out.url), await open(`/join${out.headers.get('content-location')}`)])
      assert.match(page.text, /<h1[^>]*>You may still be signed in.*Sign in with/s)
  })
})

test('a corrected account keeps no link to a finished vote, whose minutes count only its voters', async () => {
  const [ned] = await club.addMembers([{ name: 'Ned', account: 'wrong' }])
  const vote = await makeLongVote(club, { chair, meeting: { members: [chair, ned] } })
  const path = await fetchLink(vote, 'wrong')
  await vote.desk('elector', { member: ned, entitled: false, reason: 'Unpaid' })
  await vote.end()
  assert.match(await minutesOf(vote), /no e-mail could tell of the vote: 1\./)
  await changeMember(club, ned, { account: 'ned' })
  assert.equal((await open(`${path}/minutes.txt`)).status, 404)
})

test('an upgrade keeps bindings and logs no new provider, and the operator can turn addresses off', async () => {
  await club.addMembers([
    { name: 'Late husband', email: 'couple@example.org', entitled: false },
    { name: 'Widow', email: 'couple@example.org' },
  ])
  withAddress('widow', 'couple@example.org')
  assert.equal(headingOf(await signIn(club, 'widow')), 'Widow')
  await club.plenum.kill()
  await sql`with older as (update plenum.provider set client = null) update plenum.identity set client = null`
  await club.start([...github.flags, '-signin-no-email'])
  assert.equal((await sql`select from plenum.activity where act = 'providerChanged'`).count, 1)
  github.users.set('gus-new', github.users.get('gus'))
  assert.equal(headingOf(await signIn(club, 'gus-new')), 'Gus')
  assertRefused(await signIn(club, 'widow'), /No member was found.*Sign in as an organiser/s)
  assert.match(
    (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'memberLockedOut').values.names,
    /Widow/,
  )
})
