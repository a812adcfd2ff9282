import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { checkBallots } from '../../../../src/meeting/parts/ballot/published.ts'
import type { Ballot } from '../../../../src/meeting/parts/ballot/texts.ts'
import { checkMinutes } from '../../../../src/meeting/minutes/verify.ts'
import { ask, enroll } from '../../../support/assembly.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import {
  checkerOf,
  draw,
  post,
  secretMotion as motion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../../support/secret-vote.ts'
import { openServerFixture } from '../../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
test('a secret vote: papers, urn, a crash in between, and a list that anybody can check', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0', '-loglevel', 'debug'] })
  const { sql } = fixture.db
  let plenum = await fixture.start({
    flags: ['-rate', '0', '-loglevel', 'debug', '-publicurl', 'https://meetings.example.org/'],
  })
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(sql, target, 8, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6])
  const chair = await meeting.join(0, v1)
  assert.equal(await ask(chair, { type: 'rules', rules: secretRules }), 'done')
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  const tooFew = 'A secret ballot needs at least 5 voters'
  assert.equal(await ask(chair, motion), tooFew)
  const guest = await meeting.join(7)
  const others = await Promise.all([1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
  const [ben, ...rest] = others
  const holder = rest[0]
  assert.ok(ben && holder)
  const letter = { type: 'mandate', principal: meeting.user(6), holder: meeting.user(2), note: '' }
  assert.equal(await ask(chair, letter), 'done')
  assert.equal(await ask(chair, { ...motion, minutes: 1 }), 'A secret ballot lasts at least 2 minutes')
  assert.equal(await ask(chair, motion), 'done')

  // Members on the site's page are directed to their Plenum page.
  const told = await guest.next('poll', ({ data }) => data !== null)
  assert.deepEqual(told.data?.answers, ['Where do I vote?'])
  guest.send({ type: 'vote', question: motion.question, vote: 0 })
  const page = `https://meetings.example.org/meeting/${meeting.id}/${meeting.key(7)}`
  assert.equal((await guest.next('error')).msg, `This is a secret ballot. Vote at ${page}`)
  await guest.close()

  const secret = await secretPollOf(ben)
  assert.equal(secret.phase, 'papers')
  const checker = await checkerOf(meeting.id, secret)
  const shown = checker.vote.keyHash.slice(0, 32).replace(/(.{4})(?=.)/g, '$1-')
  await ben.line(`Question 1 is a secret ballot; its papers are signed by key ${shown}`)
  const docs = await readFile(new URL('../../../../docs/clients/secret-protocol.md', import.meta.url), 'utf8')
  const [, example = ''] = /\n## Secret votes\n.*?```json\n(.*?)```/s.exec(docs) ?? []
  const { data: shownToChair } = await chair.next('poll', ({ data }) => data !== null)
  for (const field of Object.keys(JSON.parse(example) as object))
    assert.ok(field in (shownToChair ?? {}), field)

  // They draw papers: two for the proxy holder, none on another's behalf. One draws none, or the urn would
  // open by itself.
  const { id } = secret
  const asked = { type: 'paper', poll: id, blinded: 'Q'.repeat(342) }
  assert.equal(await ask(ben, { ...asked, for: meeting.user(3) }), 'You do not hold the vote of this member')
  assert.equal(
    await ask(ben, { ...asked, for: meeting.user(1), blinded: '_'.repeat(341) + 'w' }),
    'Invalid paper',
  )
  assert.equal(
    await ask(ben, { type: 'vote', question: motion.question, vote: 0 }),
    'This is a secret ballot: open this meeting on the page of Plenum to vote',
  )
  const papers = []
  for (const [index, member] of [chair, ...others].slice(0, 5).entries()) {
    if (index === 4) assert.equal(await ask(chair, { type: 'openurn' }), tooFew)
    papers.push(await draw(member, checker, meeting.user(index)))
  }
  papers.push(await draw(holder, checker, meeting.user(6)))
  assert.match(await ask(ben, { ...asked, for: meeting.user(1) }), /^A ballot paper was issued already/)
  const early = await papers[0]?.(0)
  assert.ok(early)
  assert.deepEqual(await post(plenum, id, early), { status: 409, text: 'The ballot is closed' })
  assert.equal(await ask(chair, { type: 'openurn' }), 'done')
  assert.equal(await ask(chair, { type: 'openurn' }), 'The urn is open')
  const latecomer = await meeting.join(7, v1)
  assert.deepEqual((await latecomer.next('votes')).data.votes, [])

  // Three cast their ballots, the server dies, and the others cast theirs: one twice, one on a forged paper.
  const ballots = await Promise.all(papers.map((cast, n) => cast(n === 5 ? null : n % 2)))
  const stamps = new Map<string, string>()
  const cast = async (some: readonly Ballot[]): Promise<void> => {
    await Promise.all(some.map(async (ballot) => stamps.set(ballot.pk, await stampOf(plenum, id, ballot))))
  }
  await cast(ballots.slice(0, 3))
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  const [first, second] = ballots
  assert.ok(first && second)
  const kept = stamps.get(first.pk)
  await cast([first])
  assert.equal(stamps.get(first.pk), kept)
  const changed = await papers[0]?.(1)
  assert.ok(changed)
  assert.deepEqual(await post(plenum, id, changed), {
    status: 409,
    text: 'This ballot paper has been used already',
  })
  const forged = { ...second, prefix: first.prefix }
  assert.deepEqual(await post(plenum, id, forged), {
    status: 403,
    text: 'This is not a ballot paper of this ballot',
  })
  assert.deepEqual(await post(plenum, id, { ...second, choice: 0 }), { status: 422, text: 'Invalid ballot' })
  assert.deepEqual(await post(plenum, id, { ...second, name: 'Ada' }), {
    status: 422,
    text: 'Invalid ballot',
  })
  assert.deepEqual(await post(plenum, id, { ...second, name: 'x'.repeat(9000) }), {
    status: 413,
    text: 'at most 8192 bytes',
  })
  assert.deepEqual(await post(plenum, id + 1, second), { status: 404, text: 'There is no such ballot' })
  const path = `/meeting/${meeting.id}/${meeting.key(1)}/ballots/${id}.json`
  assert.equal((await plenum.get(path)).status, 404)
  await cast(ballots.slice(3))

  // The last ballot ends the vote. The list verifies and has every stamped ballot.
  const back = await meeting.join(1, v1)
  const ended = (await back.next('welcome')).data.result ?? (await back.next('pollend')).data
  assert.deepEqual([ended.ending, ended.tally], ['voted', [3, 2, 0]])
  // One of them has drawn no paper.
  assert.ok((await meeting.texts()).includes('Poll has completed'))
  const answer = await plenum.get(path)
  assert.equal(answer.status, 200)
  const checked = await checkBallots(answer.body)
  assert.deepEqual(
    checked?.checks.filter(({ ok }) => !ok),
    [],
  )
  assert.deepEqual(new Map(checked?.list?.ballots.map(({ pk, stamp }) => [pk, stamp])), stamps)
  assert.equal((await plenum.get(path.replace(meeting.key(1), 'x'.repeat(54)))).status, 404)

  const record = JSON.parse((await plenum.get(path.replace(/ballots.*/, 'record.json'))).body)
  assert.equal(record.polls.at(-1).voters, 6)

  // The minutes have the same list, and pass their own verification.
  const minutes = await plenum.get(path.replace(/ballots.*/, 'minutes.json'))
  const checks = (await checkMinutes(JSON.parse(minutes.body), null)) ?? []
  assert.ok(checks.some(({ check }) => check === 'ballots'))
  assert.deepEqual(
    checks.filter(({ ok }) => ok === false),
    [],
  )

  // Nothing that is stored reveals who cast which ballot, or when.
  const [left] = await sql<{ urn: number; keys: number; writers: number; sorted: boolean }[]>`
    select (select count(*)::int from plenum.urn) urn,
      (select count(*)::int from plenum.ballot_key where private_key is not null or stamp_private is not null) keys,
      (select count(distinct xmin::text)::int from plenum.ballot) writers,
      (select array_agg(hash order by ctid) = array_agg(hash order by hash) from plenum.ballot) sorted`
  assert.deepEqual(left, { urn: 0, keys: 0, writers: 1, sorted: true })
  assert.ok(plenum.stderr.some((line) => line.includes('"request"')))
  for (const line of plenum.stderr) assert.doesNotMatch(line, /"path":"\/ballot|"event":"unexpected"/)
  assert.doesNotMatch((await plenum.get('/metrics')).body, /Vote at/)
})
