// The guards of a vote also hold for members and organisers who have an account instead of an address.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { decisionsOf, homeOf } from '../../support/decisions.ts'
import { makeElection } from '../../support/election.ts'
import { election, type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { connectProgram, followVote, someVote } from '../../support/program.ts'
import { openGithub } from '../../support/providers.ts'
import { changeMember, enterVote, headingOf, signIn, Surfer } from '../../support/sign-in.ts'
import { until } from '../../support/until.ts'

const github = await openGithub({ after })
const club = await openAssociation({ after }, github.flags)
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Kite', language: 'en', zone: 'UTC', organiser: 'Olga' })
const [ada, bo, cy, di, ed] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({
    name,
    account: `dev-${name}`,
    email: name === 'Di' ? 'di@example.org' : null,
  })),
)

const fetchLink = async (meeting: number, name: string) =>
  await enterVote(club, await signIn(club, `dev-${name}`), meeting)
const incidentsOf = async (vote: LongVote) =>
  (await vote.desk()).incidents.map(({ at: _at, ...incident }) => incident)

async function endAndRead(vote: LongVote): Promise<string> {
  await vote.end()
  return (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
}

test('after a secret count, no row of a sign-in has the order of the ballots', async () => {
  const voters = await makeElection(club, { chair: ada })
  await voters.vote.reaches('open')
  await sql`update plenum.long_vote set opened_at = now() - interval '5 days'`
  for (const [name, member] of Object.entries({ Di: di, Bo: bo, Ed: ed, Cy: cy })) {
    await fetchLink(voters.vote.id, name)
    await voters.cast(member, 0)
    await sql`update plenum.sign_in set day = day - 1`
    await sql`update plenum.identity set bound_on = bound_on - 1`
  }
  await signIn(club, 'dev-Di')
  await voters.vote.end()
  for (const rows of [
    await sql`select member_id, day::text from plenum.sign_in order by ctid`,
    await sql`select member_id, bound_on::text as day from plenum.identity order by ctid`,
  ]) {
    assert.deepEqual(
      rows.map((row) => row.member_id),
      [bo, cy, di, ed],
    )
    assert.equal(new Set(rows.map(({ day }) => day)).size, 1)
  }
  assert.equal((await sql`select from plenum.home_pass`).count, 0)
  github.users.set('renamed', github.users.get('dev-Di'))
  const home = await signIn(club, 'renamed')
  assert.equal(headingOf(home), 'Di')
  assert.match(home.text, /Your sign-ins \(3\)/)
})

for (const isSecret of [false, true])
  test(`${isSecret ? 'a ballot' : 'an answer'} that is replaced by way of an address that an organiser has added is an incident`, async (t) => {
    const secret = isSecret ? await makeElection(club, { chair: ada }) : null
    const vote = secret?.vote ?? (await makeLongVote(club, { chair: ada }))
    const voters = secret ?? vote
    await vote.reaches('open')
    const fetchByMail = async (member: number) =>
      await enterVote(club, await new Surfer(club).ask(await homeOf(club, member)), vote.id)
    // Di has always had both ways in.
    assert.equal(await fetchLink(vote.id, 'Di'), await fetchByMail(di))
    await fetchLink(vote.id, 'Bo')
    for (const member of [di, di, bo, bo]) await voters.cast(member, 0)
    assert.deepEqual(await incidentsOf(vote), [])
    await changeMember(club, bo, { email: 'hers@example.org' })
    t.after(() => changeMember(club, bo, { email: null }))
    await fetchByMail(bo)
    for (const choice of [2, 1]) await voters.cast(bo, choice)
    assert.deepEqual(await incidentsOf(vote), [
      isSecret ? { type: 'sharedLinkBallot' } : { type: 'sharedLinkAnswer', member: bo, name: 'Bo' },
    ])
    assert.match(await endAndRead(vote), /replaced through a link that had gone both to an account and/)
  })

test('so is one through a link that an organiser saw before its member signed in', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  await club.ok('POST', `/meetings/${vote.id}/invitations/link`, { member: cy })
  await fetchLink(vote.id, 'Cy')
  for (const choice of [0, 1]) await vote.cast(cy, choice)
  assert.deepEqual(await incidentsOf(vote), [{ type: 'seenLinkAnswer', member: cy, name: 'Cy' }])
  await vote.end()
})

test('an organiser who stands is known by their account, also by its id, and after giving it up', async () => {
  await signIn(club, 'dev-Ed')
  for (const [account, candidate] of [
    ['DEV-ED', 'Ed'],
    [String(github.users.get('dev-Ed').id), 'Ed'],
    ['outsider', '@Outsider'],
  ]) {
    await club.ok('PUT', '/organisers/1/account', { account })
    const vote = await makeLongVote(club, { chair: ada, questions: [election('Chair', [candidate, 'Bo'])] })
    await club.ok('PUT', '/organisers/1/account', { account: null })
    await vote.desk('elector', { member: cy, entitled: false, reason: 'Unpaid' })
    assert.deepEqual(
      (await incidentsOf(vote)).map(({ type }) => type),
      ['struck', 'candidateActed'],
      account,
    )
    await vote.desk('calloff', { reason: 'Disputed' })
  }
})

test("whoever takes a colleague's account or link is in the minutes, also behind a token or a change of members", async () => {
  await club.run('organiser', 'Pat')
  const { id } = (await club.ok('GET', '/organisers')).at(-1)
  await club.ok('PUT', `/organisers/${id}/account`, { account: 'hers' })
  const surfer = new Surfer(club)
  await surfer.signIn('hers', '/sign-in?organiser')
  const pat = Object.assign(Object.create(club), {
    cookie: `plenum_organiser=${surfer.cookiesAt().get('plenum_organiser')}`,
  })
  const program = await connectProgram(pat, 'Sync', true)
  const named = /Olga changed the sign-in account of the organiser Pat/
  assert.doesNotMatch(await endAndRead(await makeLongVote(club, { chair: ada })), named)
  const { meeting } = await program.ok('POST', '/votes', { ...someVote, sendsMail: false })
  assert.match(await endAndRead(await followVote(club, meeting.id)), named)

  const vote = await makeLongVote(club, { chair: ada })
  pat.cookie = await club.signIn((await club.ok('POST', `/organisers/${id}/link`)).link)
  for (const account of ['hers', 'dev-Cy']) await changeMember(pat, cy, { account })
  assert.match(await endAndRead(vote), named)
  const [{ facts }] = await sql`select facts from plenum.circumstances where meeting_id = ${vote.id}`
  assert.deepEqual(facts.issuers, [{ name: 'Pat', by: 'Olga', isReplaced: true }])
})

test("a list that gives a voter's account to somebody else counts that voter as gone", async () => {
  const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'Boat' } })
  await fetchLink(vote.id, 'Cy')
  const program = await connectProgram(club, 'Register', true)
  const members = [{ name: 'Zed', account: 'dev-Cy', status: 'nonVoting', isSame: false }]
  const { obstacle, warnings } = await program.ok('PUT', '/members', {
    members,
    keepsOthers: true,
    maxGone: 0,
    dryRun: true,
  })
  assert.equal(obstacle?.error, 'tooManyGone')
  assert.match(warnings.join(), /"Boat".*replaced: 1/)
})

test('absent members find the decisions of a meeting to which others came by signing in', async () => {
  const id = await club.schedule(ada)
  const desk = await club.join(id, ada)
  await ask(desk, { type: 'item', kind: 'motion', title: 'Fees' })
  await ask(desk, { type: 'open' })
  await fetchLink(id, 'Bo')
  const present = [desk, await club.join(id, bo)]
  const question = 'Raise the fees'
  await ask(desk, { type: 'newpoll', kind: 'motion', question, minutes: 5 })
  for (const member of present) await ask(member, { type: 'vote', question, vote: 0 })
  await desk.next('pollend')
  await ask(desk, { type: 'finish' })
  await until('it is listed', async () => (await decisionsOf(club)).some(({ meeting }) => meeting === id))
  assert.ok((await signIn(club, 'dev-Cy')).text.includes(question))
})

test('the page to which a webhook links offers to sign in', async () => {
  const { text } = await new Surfer(club).ask('/join')
  assert.ok(text.includes('Sign in with GitHub'))
  assert.ok(!text.includes('<button class="main"'), 'that is its one main button')
})

test("a former member with a voter's id does not lock that voter out", async () => {
  github.users.set('flo', { id: 556 })
  await club.addMembers([
    { name: 'Ghost', account: '556', entitled: false },
    { name: 'Flo', account: 'flo' },
  ])
  assert.equal(headingOf(await signIn(club, 'flo')), 'Flo')
})
