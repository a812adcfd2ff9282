import assert from 'node:assert/strict'
import { ask } from '../../../support/assembly.ts'
import { test } from 'node:test'
import { lockRoll } from '../../../../src/association/roll.ts'
import { decisionsOf, holdMeeting } from '../../../support/decisions.ts'
import { inHours } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { connectProgram, followVote, programOf, someVote, startSecondNode } from '../../../support/program.ts'
import { until } from '../../../support/until.ts'

const bus = ['-bus', 'postgres']
const { club, members, mails } = await openMailingClub(bus)
const [ada, bo] = members
const { sql } = club.db
const program = await connectProgram(club, 'Bot', true)
const stored = async () => [await club.ok('GET', '/meetings'), await club.ok('GET', '/activity')]
const send = async (more: object) =>
  await followVote(club, (await program.ok('POST', '/votes', { ...someVote, ...more })).meeting.id)

/** Starts the requests, and lets them go on once all of them wait for the lock. */
async function atOnce(requests: (() => Promise<unknown>)[], meanwhile = async (_tx) => {}) {
  const { replies } = await sql.begin(async (tx) => {
    await lockRoll(tx)
    const replies = Promise.all(requests.map((start) => start()))
    const waiting = () =>
      tx`select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))`
    await until('all wait', async () => (await waiting()).count >= requests.length, 20_000)
    await meanwhile(tx)
    return { replies }
  })
  return await replies
}

test('one key makes one vote, on two nodes at once, with another token, and after erasing', async (t) => {
  const other = programOf(await startSecondNode(t, club, bus), program.token)
  const replies = await atOnce(
    [program, other].map((one) => () => one.ok('POST', '/votes', someVote, 'boat')),
  )
  assert.equal(replies.filter(({ isRepeated }) => isRepeated).length, 1)
  const [{ meeting, mailed }, second] = replies
  assert.deepEqual([second.meeting, meeting.state, mailed], [meeting, 'open', 5])
  assert.equal((await mails()).match(/^.*Buy a boat/gm).length, 5)
  const next = await connectProgram(club, 'Next', true)
  const before = await stored()
  const reordered = Object.fromEntries(Object.entries(someVote).reverse())
  assert.equal((await next.ok('POST', '/votes', reordered, 'boat')).meeting.id, meeting.id)
  assert.equal(
    (await next.call('POST', '/votes', { ...someVote, title: 'Oars' }, 'boat')).json.error,
    'keyReused',
  )
  assert.deepEqual(await stored(), before)
  await (await followVote(club, meeting.id)).end()
  await club.ok('DELETE', `/meetings/${meeting.id}`)
  assert.equal((await program.call('POST', '/votes', someVote, 'boat')).json.error, 'voteErased')
  await mails()
})

test('a token that is revoked while its request waits changes nothing', async () => {
  const doomed = await connectProgram(club, 'Doomed', true)
  const before = await stored()
  const [{ status }] = await atOnce(
    [() => doomed.call('POST', '/votes', someVote)],
    (tx) => tx`delete from plenum.api_token where name = 'Doomed'`,
  )
  assert.deepEqual([status, await stored()], [401, before])
})

test('a refused vote leaves nothing behind, and its key is free', async () => {
  await club.addMembers([{ name: 'Twin' }, { name: 'Twin' }])
  const before = await stored()
  for (const [change, error, field] of [
    [{ secret: true }, 'invalid', 'secret'],
    [{ terms: { name: 'secret' } }, 'invalid', 'terms.name'],
    [{ terms: { endsWhenAllVoted: true } }, 'invalid', 'terms.endsWhenAllVoted'],
    [{ tellers: { members: ['Bo', 'Cy', 'Di'], threshold: 2 } }, 'invalid', 'tellers'],
    [{ until: inHours(24) }, 'invalid', 'until'],
    [{ until: '2099-02-30T12:00:00Z' }, 'invalid', 'until'],
    [{ until: '2001-01-01T12:00:00Z' }, 'badEnd'],
    [{ inCharge: ['Ada', 'Nobody'] }, 'noMember', 'inCharge.1'],
    [{ inCharge: ['Twin'] }, 'severalMembers', 'inCharge.0'],
    [{ group: 'Bored' }, 'noGroup'],
    [{ group: null }, 'invalid', 'group'],
    [{ rulesOf: 999 }, 'noMeeting'],
    [{ questions: [...someVote.questions, ...someVote.questions] }, 'sameQuestion'],
  ]) {
    const { json, text } = await program.call('POST', '/votes', { ...someVote, ...change }, 'slip')
    assert.deepEqual([json?.error, json?.values?.field], [error, field], text)
  }
  assert.equal((await program.call('POST', '/votes', someVote, '')).json.values.field, 'idempotency-key')
  assert.deepEqual(await stored(), before)
  assert.equal((await program.ok('POST', '/votes', { ...someVote, sendsMail: false }, 'slip')).mailed, 0)
  assert.equal(await mails(), '')
})

test('times are kept exactly, also in the hour that the clocks repeat', async () => {
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'Europe/Berlin' })
  for (const [until, zone] of [
    ['2099-10-24T23:59:59+02:00', 'Europe/Berlin'],
    ['2099-10-25T02:30:00+02:00', 'UTC'],
  ]) {
    const opens = '2099-10-20T08:00:00.000Z'
    const { meeting } = await program.ok('POST', '/votes', { ...someVote, opens, until, sendsMail: false })
    assert.deepEqual(
      [meeting.state, meeting.opens, meeting.until, meeting.zone],
      ['waiting', opens, new Date(until).toISOString(), zone],
    )
  }
})

test("a secret vote opens with the server's key, and waits for that of tellers", async () => {
  const secret = { terms: { names: 'secret' }, sendsMail: false }
  const vote = await send(secret)
  await vote.reaches('open')
  assert.equal(
    (await vote.as(bo, 'answers', { answers: [{ item: 1, choice: 0 }] })).json.code,
    'onlyEncrypted',
  )
  const tellers = { members: ['Bo', 'CY@example.org', 'Di'], threshold: 2 }
  const desk = await (await send({ ...secret, tellers, opens: `${inHours(72)}:00Z` })).desk()
  assert.deepEqual(
    [desk.phase, desk.plan.keys],
    ['waiting', { holders: 'tellers', tellers: members.slice(1, 4), threshold: 2 }],
  )
})

test('no answer has a link, or a result before it is announced', async () => {
  const vote = await send({ title: 'Held', terms: { holdDays: 7, showsTotals: true } })
  const everything = async () => {
    await decisionsOf(club)
    const paths = ['/meetings', `/meetings/${vote.id}`, '/decisions']
    return JSON.stringify(await Promise.all(paths.map((path) => program.ok('GET', path))))
  }
  await mails()
  const unanswered = await everything()
  await vote.cast(bo, 0)
  assert.equal(await everything(), unanswered)
  await vote.timeUp()
  await vote.reaches('counted')
  assert.doesNotMatch(await everything(), /carried|Yes/i)
  await vote.desk('announce', {})
  await vote.reaches('over')
  const announced = await everything()
  assert.match(announced, /"carried"/)
  assert.doesNotMatch(announced, /[\w-]{54}|\bBo\b/)
})

test("lists mark a group's vote, a called-off one and a practice run, and come in pages", async () => {
  await club.ok('PUT', '/board', { members: [ada, bo] })
  const vote = await send({ group: 'board', preset: 'board' })
  await vote.desk('calloff', { reason: 'A typo' })
  await vote.reaches('over')
  await holdMeeting(club, ada)
  const {
    meetings: [practice, board],
  } = await program.ok('GET', '/meetings')
  assert.deepEqual([practice.kind, practice.isPractice, practice.isForAll], ['meeting', true, true])
  assert.deepEqual(
    [board.state, board.group, board.isPractice, board.isForAll],
    ['calledOff', 'Board', false, false],
  )
  assert.equal((await program.ok('GET', '/decisions?search=fees')).decisions[0].isPractice, true)
  for (const list of ['meetings', 'decisions']) {
    const pages = [await program.ok('GET', `/${list}?limit=2`)]
    while (pages.at(-1).next)
      pages.push(await program.ok('GET', `/${list}?limit=2&cursor=${pages.at(-1).next}`))
    assert.ok(pages.length > 1)
    assert.deepEqual(
      pages.flatMap((page) => page[list]),
      (await program.ok('GET', `/${list}`))[list],
    )
    assert.equal((await program.call('GET', `/${list}?limit=101`)).status, 400)
  }
})

test('a meeting without invitations is no practice run once a member with an account comes', async () => {
  const [flo] = await club.addMembers([{ name: 'Flo', account: 'flo' }])
  const id = await club.schedule(ada)
  const isPractice = async () => (await program.ok('GET', `/meetings/${id}`)).meeting.isPractice
  assert.equal(await ask(await club.join(id, ada), { type: 'open' }), 'done')
  assert.equal(await isPractice(), true)
  await club.join(id, flo)
  await until('it counts as a real meeting', async () => !(await isPractice()))
})
