import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import type { QuestionResult } from '../../../../src/meeting/assembly/data.ts'
import { checkBallots } from '../../../../src/meeting/parts/ballot/published.ts'
import { makeSealKey, type SealKey } from '../../../../src/meeting/parts/ballot/sealed.ts'
import { checkMinutes } from '../../../../src/meeting/minutes/verify.ts'
import { ask, enroll } from '../../../support/assembly.ts'
import type { FrameOf, Member } from '../../../support/meeting-client.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import {
  checkerOf,
  draw,
  post,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../../support/secret-vote.ts'
import { openServerFixture } from '../../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
const motion = { ...secretMotion, seal: 'tellers' }

const lastCallMs = 15_000

test('a sealed urn: nobody can count the votes until a teller’s key is provided, and without one the vote is void', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const meeting = await createMeetingFixture(
    sql,
    { socketUrl: (path: string) => plenum.socketUrl(path) },
    6,
    {
      allowrejoin: true,
    },
  )
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
  const join = (): Promise<Member[]> =>
    Promise.all([0, 1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
  let members = await join()
  const by = (index: number): Member => members[index] ?? assert.fail()
  assert.equal(await ask(by(0), { type: 'rules', rules: secretRules }), 'done')
  assert.equal(await ask(by(0), { type: 'open' }), 'done')

  assert.equal(await ask(by(0), { ...motion, mode: 'hidden' }), 'Invalid seal')
  assert.equal(await ask(by(0), motion), 'A sealed urn needs a teller who is here')
  for (const index of [1, 2])
    assert.equal(await ask(by(0), { type: 'appoint', user: meeting.user(index), role: 'teller' }), 'done')

  /** Puts a question, seals its urn, and has five papers drawn. */
  const begin = async (question: string, tellers: readonly SealKey[], more: object = {}) => {
    assert.equal(await ask(by(0), { ...motion, question, ...more }), 'done')
    const checker = await checkerOf(meeting.id, await secretPollOf(by(3), question))
    const { poll } = checker.vote
    assert.equal(await ask(by(0), { type: 'openurn' }), 'No teller has sealed the urn yet')
    const [first] = tellers
    assert.equal(await ask(by(0), { type: 'sealurn', poll, key: first?.key }), 'Permission denied')
    assert.equal(await ask(by(1), { type: 'sealurn', poll, key: `B${'A'.repeat(86)}` }), 'Invalid key')
    for (const [n, { key }] of tellers.entries())
      assert.equal(await ask(by(n + 1), { type: 'sealurn', poll, key }), 'done')
    const papers = []
    for (const index of [0, 1, 2, 3, 4]) papers.push(await draw(by(index), checker, meeting.user(index)))
    assert.equal(await ask(by(0), { type: 'openurn' }), 'done')
    const keys = tellers.map(({ key }) => key)
    const { data } = await by(3).next(
      'poll',
      ({ data }) => data !== null && 'phase' in data && data.phase === 'urn',
    )
    const told = (data as unknown as { tellers: { key: string }[] }).tellers
    assert.deepEqual(told.map(({ key }) => key).sort(), keys.toSorted())
    return { poll, papers, keys: told.map(({ key }) => key) }
  }

  const [ann, ben] = await Promise.all([makeSealKey(), makeSealKey()])
  const { poll, papers, keys } = await begin('Discharge the board?', [ann, ben])
  const open = (key: object) => post(plenum, `${poll}/key`, key)
  // One of them makes an invalid choice.
  const ballots = await Promise.all(papers.map((write, n) => write([0, 0, 1, null, 7][n] ?? null, keys)))
  const plain = await papers[0]?.(0)
  assert.ok(plain)
  assert.deepEqual(await post(plenum, poll, plain), { status: 422, text: 'Invalid ballot' })
  const cast = async (some: typeof ballots): Promise<void> => {
    await Promise.all(some.map((ballot) => stampOf(plenum, poll, ballot)))
  }
  await cast(ballots.slice(0, 2))
  assert.deepEqual(await open(ann), { status: 409, text: 'The urn is not closed yet' })
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  members = await join()
  await cast(ballots.slice(2))

  // With all ballots in, the urn closes and waits, even across a restart.
  const isClosed = ({ data }: { data: unknown }) => (data as { phase?: string } | null)?.phase === 'closed'
  await by(3).next('poll', isClosed)
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  members = await join()
  await by(3).next('poll', isClosed)
  const [kept] = await sql<{ opens: number }[]>`
    select count(private_key)::int opens from plenum.teller_key`
  assert.equal(kept?.opens, 0)
  const foreign = { status: 403, text: 'This key does not open the urn' }
  assert.deepEqual(await open(await makeSealKey()), foreign)
  assert.deepEqual(await open({ ...ann, opens: ben.opens }), foreign)
  assert.equal((await open(ben)).status, 200)
  assert.deepEqual(await open(ann), { status: 409, text: 'The ballot is closed' })
  const ended: Partial<QuestionResult> & FrameOf<'pollend'>['data'] = (await by(3).next('pollend')).data
  assert.deepEqual([ended.ending, ended.tally], ['voted', [2, 1, 0]])
  assert.deepEqual([ended.outcome?.blank, ended.outcome?.unread, ended.outcome?.notVoted], [1, 1, 1])
  await by(3).line('Question 1: void ballots, which no key can open: 1')

  const path = `/meeting/${meeting.id}/${meeting.key(1)}`
  const checked = await checkBallots((await plenum.get(`${path}/ballots/${poll}.json`)).body)
  assert.equal(checked?.checks.length, 9)
  assert.deepEqual(
    checked.checks.filter(({ ok }) => !ok),
    [],
  )
  const minutes = await checkMinutes(JSON.parse((await plenum.get(`${path}/minutes.json`)).body), null)
  assert.deepEqual(
    minutes?.filter(({ ok }) => ok === false),
    [],
  )

  // Nobody has the key any more: the vote is void, leaves nothing behind, and can be repeated.
  const lost = await begin('And the auditors?', [ann])
  await Promise.all(lost.papers.map(async (write) => stampOf(plenum, lost.poll, await write(0, lost.keys))))
  await by(3).next('poll', isClosed)
  assert.equal(await ask(by(0), { type: 'endpoll' }), 'done')
  await by(3).line("The urn cannot be opened: no teller's key is left")
  const { data } = await by(3).next('pollend')
  assert.deepEqual([data.ending, data.tally], ['aborted', null])
  assert.equal((await plenum.get(`${path}/ballots/${lost.poll}.json`)).status, 404)
  assert.equal((await sql`select from plenum.urn`).length, 0)
  assert.equal(await ask(by(0), { ...motion, question: 'The auditors again?', repeats: lost.poll }), 'done')
  await by(3).line('Question 3 is a new vote on question 2')
  assert.equal(await ask(by(0), { type: 'abortpoll' }), 'done')

  // The chair ends a vote early. The record says so, even after a restart and a longer wait for the key.
  const early = await begin('And the budget?', [ann])
  await stampOf(plenum, early.poll, (await early.papers[0]?.(0, early.keys)) ?? assert.fail())
  assert.equal(await ask(by(0), { type: 'endpoll' }), 'done')
  await wait(lastCallMs)
  await by(3).next('poll', (frame) => isClosed(frame) && frame.data.id === early.poll)
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  members = await join()
  await by(3).next('poll', isClosed)
  assert.equal(await ask(by(0), { type: 'extendpoll', minutes: 1 }), 'done')
  assert.equal((await post(plenum, `${early.poll}/key`, ann)).status, 200)
  assert.equal((await by(3).next('pollend')).data.ending, 'ended')
  assert.match((await plenum.get(`${path}/minutes.txt`)).body, /The\s+chair\s+ended\s+it\./)
})
