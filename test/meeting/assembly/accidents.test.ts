import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Rules } from '../../../src/meeting/assembly/rules.ts'
import { disconnects } from '../../../src/meeting/model/disconnects.ts'
import { checkMinutes } from '../../../src/meeting/minutes/verify.ts'
import { ask, enroll } from '../../support/assembly.ts'
import { createDatabase } from '../../support/database.ts'
import { fetch } from '../../support/fetch.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture, type MeetingFixture } from '../../support/meeting-fixture.ts'
import {
  checkerOf,
  countersign,
  draw,
  makePaper,
  makeTeller,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../support/secret-vote.ts'
import { runPlenum, startPlenum } from '../../support/server.ts'

const v1 = { protocols: ['plenum.v1'] }
const motion = { type: 'newpoll', kind: 'motion', question: 'Shall we?', minutes: 5 }
const yes = { type: 'vote', question: motion.question, vote: 0 }

async function done(member: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(member, command), 'done', JSON.stringify(command))
}

const turnedAway = async (member: Member): Promise<[string, number]> => [
  (await member.next('disconnect')).data.message,
  (await member.closed).code,
]

suite('accidents in an assembly', async () => {
  const db = await createDatabase()
  const { sql } = db
  const plenum = await startPlenum({ database: db.url, grace: 0, poll: 0.2, flags: ['-rate', '0'] })
  after(async () => {
    await plenum.kill()
    await db.drop()
  })

  /** Members 0 to 8 are on the roll, and 9 is a guest. */
  async function planned(): Promise<MeetingFixture> {
    const meeting = await createMeetingFixture(sql, plenum, 10)
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7, 8])
    return meeting
  }

  /** Opens a meeting with its first `count` members. */
  async function opened(count: number, rules: Partial<Rules> = {}) {
    const meeting = await planned()
    const here = await Promise.all(Array.from({ length: count }, (_, n) => meeting.join(n, v1)))
    const at = (n: number): Member => here[n] ?? assert.fail()
    await done(at(0), { type: 'rules', rules: { ...secretRules, ...rules } }, { type: 'open' })
    const letter = (principal: number, holder: number | null) => ({
      ...{ type: 'mandate', principal: meeting.user(principal) },
      holder: holder === null ? null : meeting.user(holder),
    })
    return { meeting, chair: at(0), at, letter }
  }

  const nameProxy = (meeting: MeetingFixture, index: number, name: string | null) =>
    sql`update membership_membermeetingkey set proxyname = ${name} where id = ${meeting.keyId(index)}`

  test('a question waits for those who lost the connection and for the votes they hold, not for one who left', async () => {
    const { meeting, chair, at, letter } = await opened(4)
    await done(chair, letter(5, 2), motion, yes)
    await done(at(2), yes)
    await Promise.all([at(1).reset(), at(2).reset(), at(3).close(1000)])
    for (const n of [1, 2, 3]) await chair.line(`Member ${meeting.name(n)} left the meeting`)
    await done(await meeting.join(1, v1), { ...yes, vote: 1 })
    await done(await meeting.join(2, v1), { ...yes, vote: 1, for: meeting.user(5) })
    const { ending, tally } = (await chair.next('pollend')).data
    assert.deepEqual([ending, tally], ['voted', [2, 2, 0]])
  })

  test('a former holder cannot change a vote, and the votes they cast count towards their limit', async () => {
    const { meeting, chair, at, letter } = await opened(2)
    await done(chair, letter(5, 1), letter(6, 1), motion)
    await done(at(1), { ...yes, for: meeting.user(5) }, { ...yes, for: meeting.user(6) })
    const giver = await meeting.join(5, v1)
    assert.equal((await giver.next('votes')).data.votes[0]?.by, meeting.name(1))
    await done(giver, { type: 'delegate', holder: null })
    const changed = { ...yes, vote: 1, for: meeting.user(5) }
    assert.equal(await ask(at(1), changed), 'You do not hold the vote of this member')
    const full = `${meeting.name(1)} holds as many votes as the rules allow`
    assert.equal(await ask(chair, letter(7, 1)), full)
    // The command line knows nothing of the question.
    const args = [meeting.id, meeting.user(7), meeting.user(1)].map(String)
    assert.equal((await runPlenum(['mandate', '-dburl', db.url, ...args])).code, 0)
    await chair.line(`${meeting.name(7)} gave ${meeting.name(1)} a proxy (recorded by the operator)`)
    assert.equal(await ask(at(1), { ...yes, for: meeting.user(7) }), full)
  })

  test('a paper stays with the holder who drew it when its giver arrives or the proxy ends', async () => {
    const { meeting, chair, at, letter } = await opened(5)
    await done(chair, letter(5, 1), letter(6, 1), secretMotion)
    const checker = await checkerOf(meeting.id, await secretPollOf(chair))
    for (const n of [5, 6]) await draw(at(1), checker, meeting.user(n))
    const giver = await meeting.join(5, v1)
    assert.deepEqual((await giver.next('votes')).data.votes, [
      { for: meeting.user(5), name: meeting.name(5), state: 'taken', answer: null, by: meeting.name(1) },
    ])
    await done(chair, letter(6, null))
    const { votes } = (await (await meeting.join(1, v1)).next('votes')).data
    assert.deepEqual(
      votes.map((vote) => [vote.for, vote.state]),
      [
        [meeting.user(1), 'open'],
        [meeting.user(5), 'drawn'],
        [meeting.user(6), 'drawn'],
      ],
    )
  })

  test('a paper that the last teller signs while its member is away reaches them when they are back', async () => {
    const { meeting, chair, at } = await opened(5)
    await done(
      chair,
      { type: 'appoint', user: meeting.user(1), role: 'teller' },
      { ...secretMotion, seal: 'tellers', signers: true },
    )
    const teller = await makeTeller()
    const { id: poll } = await secretPollOf(chair)
    await done(at(1), { type: 'sealurn', poll, key: teller.seal.key, signs: teller.signs })
    const told = await secretPollOf(chair, undefined, ({ tellers }) => tellers?.length === 1)
    const { unblind, ...asked } = await makePaper(await checkerOf(meeting.id, told))
    await done(at(2), { type: 'paper', poll, for: meeting.user(2), ...asked })
    await at(2).reset()
    await countersign(at(1), teller)
    const { data } = await (await meeting.join(2, v1)).next('paper')
    assert.ok(await unblind(data.signed, data.countersigned))
  })

  test('"count" never destroys a sealed urn, and a command for a poll that is over leaves the next one alone', async () => {
    const { meeting, chair, at } = await opened(5)
    const teller = await makeTeller()
    await done(chair, { type: 'appoint', user: meeting.user(1), role: 'teller' })
    async function fillUrn(question: string): Promise<number> {
      await done(chair, { ...secretMotion, question, seal: 'tellers' })
      const checker = await checkerOf(meeting.id, await secretPollOf(chair, question))
      const { poll } = checker.vote
      await done(at(1), { type: 'sealurn', poll, key: teller.seal.key })
      const papers = await Promise.all([0, 1, 2, 3, 4].map((n) => draw(at(n), checker, meeting.user(n))))
      assert.equal(await ask(chair, { type: 'endpoll', poll, to: 'count' }), 'The urn is not open yet')
      await done(chair, { type: 'openurn', poll })
      assert.equal(
        await ask(chair, { type: 'endpoll', poll, to: 'giveup' }),
        'The urn is not waiting for a key',
      )
      await Promise.all(papers.map(async (write) => stampOf(plenum, poll, await write(0, [teller.seal.key]))))
      await secretPollOf(chair, question, ({ phase }) => phase === 'closed')
      return poll
    }
    const first = await fillUrn('First?')
    await done(chair, { type: 'endpoll', poll: first, to: 'count' })
    await fetch(plenum.url(`/ballot/${first}/key`), { method: 'POST', body: JSON.stringify(teller.seal) })
    assert.deepEqual((await chair.next('pollend')).data.tally, [5, 0, 0])

    const second = await fillUrn('Second?')
    for (const type of ['endpoll', 'abortpoll', 'extendpoll', 'openurn'])
      assert.equal(await ask(chair, { type, poll: first, minutes: 1 }), 'Another poll is under way')
    assert.equal(await ask(chair, { type: 'endpoll', poll: second, to: 'cuont' }), 'Invalid to')
    await done(chair, { type: 'endpoll', poll: second, to: 'giveup' })
    await chair.line(`${meeting.name(0)} stopped waiting for a teller's key`)
    assert.equal((await chair.next('pollend')).data.ending, 'aborted')
  })

  test('a secret vote that ends before its urn opens has no result', async () => {
    const { chair } = await opened(5)
    await done(chair, secretMotion, { type: 'endpoll' })
    await chair.line('The urn was never opened: the vote has no result')
    const { ending, tally } = (await chair.next('pollend')).data
    assert.deepEqual([ending, tally], ['aborted', null])
  })

  test('a latecomer on the roll enters and votes; a guest, and one whom the site has shut out, wait for the chair', async () => {
    const { meeting, chair } = await opened(2)
    await done(chair, motion)
    const late = await meeting.join(2, v1)
    await done(late, yes)
    await sql`update membership_membermeetingkey set allowrejoin = false where id = ${meeting.keyId(2)}`
    await late.closed
    for (const n of [9, 2])
      assert.deepEqual(await turnedAway(await meeting.connect(n, v1)), [disconnects.waiting, 4502])
    assert.deepEqual((await chair.next('lobby', ({ data }) => data.length === 2)).data, [
      { id: meeting.user(9), name: meeting.name(9), onRoll: false },
      { id: meeting.user(2), name: meeting.name(2), onRoll: true },
    ])
    assert.equal(await ask(chair, { type: 'admit', user: meeting.user(3) }), 'This member is not waiting')
    await done(chair, { type: 'admit', user: meeting.user(9) })
    await (await meeting.join(9, v1)).line(`${meeting.name(9)} was let in by ${meeting.name(0)}`)
  })

  test('a latecomer on the roll enters an open meeting whose roll is not fixed yet', async () => {
    const meeting = await planned()
    await sql`insert into plenum.assembly (meeting_id, rules, changed_by) values (${meeting.id}, ${sql.json(secretRules)}, 0)`
    await sql`update membership_meeting set state = 1 where id = ${meeting.id}`
    await (await meeting.join(1, v1)).line('Members on the roll: 9')
  })

  test('an assembly that was opened on the site has a record, and gets its minutes', async () => {
    const meeting = await planned()
    await sql`insert into plenum.assembly (meeting_id, rules, changed_by) values (${meeting.id}, ${sql.json(secretRules)}, 0)`
    await sql`update membership_meeting set state = 1 where id = ${meeting.id}`
    const chair = await meeting.join(0, v1)
    await chair.line('Members on the roll: 9')
    const poll = { type: 'newpoll', question: 'Before?', answers: ['Yes', 'No'], minutes: 5 }
    await done(chair, poll, { type: 'endpoll' }, { type: 'finish' }, { type: 'open' }, { type: 'finish' })
    const { body } = await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/minutes.json`)
    const checks = await checkMinutes(JSON.parse(body), null)
    assert.deepEqual(
      checks?.filter(({ ok }) => ok === false),
      [],
    )
    assert.ok(checks?.some(({ ok, text }) => ok && text === 'The facts agree with the record'))
  })

  test('where the rules allow no proxies, one named on the site is disconnected before the count, and stays out', async () => {
    const meeting = await planned()
    await nameProxy(meeting, 1, 'Eve')
    const [chair, proxy] = [await meeting.join(0, v1), await meeting.join(1, v1)]
    const rules = { ...secretRules, mandates: { ...secretRules.mandates, allowed: false } }
    await done(chair, { type: 'rules', rules }, { type: 'open' })
    await chair.line('Present or represented: 1 of 9 (11.1 %), 0 of them represented; no quorum is needed')
    await chair.line(`The rules do not allow the proxy of ${meeting.name(1)}: Eve`)
    for (const one of [proxy, await meeting.connect(1, v1)])
      assert.deepEqual(await turnedAway(one), [disconnects.proxyForbidden, 4509])
    await nameProxy(meeting, 1, null)
    await meeting.join(1, v1)
  })

  test('the limit per holder counts the proxies of the site by name, together with mandates', async () => {
    const { meeting, chair, letter } = await opened(2)
    for (const [n, name] of [
      [2, 'Eve Adams'],
      [3, 'eve  adams'],
      [4, 'Eve Adams '],
      [5, meeting.name(1)],
      [6, meeting.name(1)],
    ] as const)
      await nameProxy(meeting, n, name)
    await done(chair, letter(7, 1))
    for (const n of [4, 6])
      assert.deepEqual(await turnedAway(await meeting.connect(n, v1)), [disconnects.proxyForbidden, 4509])
    for (const n of [2, 3, 5]) await meeting.join(n, v1)
    assert.equal(await ask(chair, letter(8, 1)), `${meeting.name(1)} holds as many votes as the rules allow`)
  })

  test('a proxy who is cancelled on the site is disconnected', async () => {
    const { meeting, chair } = await opened(1)
    await nameProxy(meeting, 1, 'Eve')
    const proxy = await meeting.join(1, v1)
    await nameProxy(meeting, 1, null)
    assert.deepEqual(await turnedAway(proxy), [disconnects.notAllowed, 4500])
    await chair.line(`The proxy of ${meeting.name(1)} was cancelled: Eve`)
  })

  test('a proxy from the command line counts from the moment its holder joins, and is recorded once', async () => {
    const meeting = await planned()
    const run = async (command: string, ...args: (string | number)[]): Promise<void> =>
      assert.equal(
        (await runPlenum([command, '-dburl', db.url, ...[meeting.id, ...args].map(String)])).code,
        0,
      )
    await run('rules', 'fr')
    await run('mandate', meeting.user(1), meeting.user(0))
    const chair = await meeting.join(0, v1)
    assert.equal((await chair.next('mandates')).data.length, 1)
    await done(chair, { type: 'open' }, motion, { ...yes, for: meeting.user(1) })
    assert.equal(
      (await meeting.texts()).filter((text) => text.endsWith('(recorded by the operator)')).length,
      1,
    )
  })
})
