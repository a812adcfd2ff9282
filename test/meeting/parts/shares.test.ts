import assert from 'node:assert/strict'
import { test } from 'node:test'
import { recount } from '../../../src/meeting/minutes/recount.ts'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { askAll, castAll, v1 } from '../../support/desk-page.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { checkerOf, makePaper, secretPollOf, stampOf } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { verifiedMinutes } from '../../support/verified.ts'

const byShares = { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair', by: 'shares' }
const rules = {
  ...{ ...houseRules, secretVotes: true },
  quorum: { at: 'vote', need: [1, 2], atLeast: false, represented: true, by: 'shares' },
  majorities: { ordinary: byShares },
}
const motion = (question: string, more = {}) => ({
  type: 'newpoll',
  kind: 'motion',
  question,
  minutes: 5,
  ...more,
})
const outcomeOf = async (member: Member, question: string) =>
  (await member.next('pollend', ({ data }) => data.question === question)).data.outcome ?? assert.fail()

test('weights from the list and the desk are fixed with the roll, decide, and outlast a crash', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(sql, target, 6, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2, 3, 4])
  for (const index of [1, 2])
    await sql`insert into plenum.member (member_id, weight) values (${meeting.user(index)}, 20.25)`
  const weigh = (...weights: [number, unknown][]) => ({
    type: 'weights',
    weights: weights.map(([index, weight]) => ({ user: meeting.user(index), weight })),
  })
  let [chair, ben] = [await meeting.join(0, v1), await meeting.join(1, v1)]
  await askAll(chair, { type: 'rules', rules }, weigh([0, '12,5'], [2, 7.75], [3, '50']))
  for (const bad of ['-1', -1, 'many', '', null, '0.1234567'])
    assert.match(await ask(chair, weigh([4, '9'], [0, bad])), /^A weight is a number that is not negative/)
  assert.notEqual(await ask(chair, weigh([4, '9'], [5, '1'])), 'done')
  assert.equal(await ask(ben, weigh([1, '900'])), 'Permission denied')

  await plenum.kill()
  plenum = await fixture.restart(plenum)
  ;[chair, ben] = [await meeting.join(0, v1), await meeting.join(1, v1)]
  await meeting.join(2, v1)
  await askAll(chair, { type: 'open' })
  await chair.line(
    'For the quorum count 3 of 5 members, with 40.5 of 91.5 shares; shares needed: more than 45.75, members needed: 0; there is no quorum',
  )
  await sql`update plenum.member set weight = 1000`
  assert.equal(await ask(chair, weigh([0, '1'])), 'The weights were fixed with the roll')
  assert.equal(await ask(chair, motion('Roof?')), 'There is no quorum: too few shares count towards it')

  await askAll(chair, { type: 'mandate', principal: meeting.user(3), holder: meeting.user(1) })
  const names = { answers: ['Ada', 'Bo'] }
  const election = { ...names, kind: 'election', election: { method: 'single', seats: 1 } }
  assert.match(
    await ask(chair, motion('Roof?', { mode: 'secret' })),
    /^Shares that differ can only be counted/,
  )
  assert.match(
    await ask(chair, motion('Who?', { ...election, mode: 'secret' })),
    /^A secret election by shares/,
  )
  assert.match(await ask(chair, motion('Who?', { ...election, manner: 'hands' })), /^Shares that differ/)
  assert.match(await ask(chair, motion('Who?', { ...names, kind: 'choice' })), /^A choice by shares needs/)
  assert.equal((await sql`select from plenum.poll`).length, 0)

  await askAll(chair, motion('Roof?'))
  const { votes } = (await ben.next('votes')).data
  assert.deepEqual(
    votes.map(({ weight }) => weight),
    ['20.25', '50'],
  )
  await askAll(ben, { type: 'vote', question: 'Roof?', vote: 0, for: meeting.user(3) })
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  const all = [await meeting.join(0, v1), await meeting.join(1, v1), await meeting.join(2, v1)]
  chair = all[0] ?? assert.fail()
  await castAll(all, /Roof/, [1, 1, 1])
  const roof = await outcomeOf(chair, 'Roof?')
  assert.deepEqual(
    [roof.carried, roof.tally, roof.shares],
    [
      true,
      [1, 3, 0],
      { tally: ['50', '40.5', '0'], blank: '0', notVoted: '0', electors: '90.5', entitled: '91.5' },
    ],
  )

  const late = await meeting.join(5, v1)
  const enrol = { type: 'roll', user: meeting.user(5), entitled: true, reason: 'bought a flat' }
  assert.equal(await ask(chair, enrol), 'Who is added to the roll needs a weight')
  await askAll(chair, { ...enrol, weight: '20,25' })
  await askAll(chair, motion('Lift?', { barred: [meeting.user(1)] }))
  await castAll([chair, all[2] ?? assert.fail(), late], /Lift/, [0, 0, 1])
  const { data: lift } = await chair.next('pollend', ({ data }) => data.question === 'Lift?')
  assert.deepEqual([lift.outcome?.tied, lift.outcome?.shares?.entitled], [true, '91.5'])
  await askAll(chair, { type: 'tiebreak', poll: lift.id, answer: 0 })

  await askAll(chair, motion('Who?', { ...names, kind: 'choice', majority: { ...byShares, base: 'cast' } }))
  await castAll([...all, late], /Who/, [0, 1, 0, 0])
  await askAll(all[1] ?? assert.fail(), { type: 'vote', question: 'Who?', vote: 1, for: meeting.user(3) })
  assert.equal((await outcomeOf(chair, 'Who?')).winner, 1)
  await askAll(chair, { type: 'finish' })
  const { minutes, text, report } = await verifiedMinutes(plenum, meeting)
  assert.match(report, /"Roof\?": carried: 50 of 90\.5 shares \(met\)/)
  assert.match(text, /There is no quorum: it requires more than 45\.75 of the shares/)

  const [poll] = minutes.facts.polls
  poll.electors[0].weight = '12.500001'
  assert.deepEqual(
    (await recount(poll, minutes.facts)).map(({ ok }) => ok),
    [false],
  )
})

test('votes on paper carry their voters’ weights, and so does an adoption without objection', async (t) => {
  const fixture = await openServerFixture(t)
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(fixture.db.sql, plenum, 6)
  await enroll(fixture.db.sql, meeting, [0, 1, 2, 3, 4, 5])
  const [chair, teller] = [await meeting.join(0, v1), await meeting.join(1, v1)]
  const weights = ['1.5', '2', '60.25', '10', '10', '10'].map((weight, index) => ({
    user: meeting.user(index),
    weight,
  }))
  await askAll(chair, { type: 'rules', rules }, { type: 'weights', weights }, { type: 'open' })
  await askAll(chair, { type: 'appoint', user: meeting.user(1), role: 'teller', appointed: true })
  await askAll(chair, { type: 'checkin', user: meeting.user(2), way: 'paper' })
  assert.match(await ask(chair, motion('Roof?', { manner: 'hands' })), /^Shares that differ/)

  await askAll(chair, motion('Roof?'))
  const { id: poll } = await secretPollOf(chair, 'Roof?')
  await castAll([chair, teller], /Roof/, [0, 1])
  await askAll(teller, { type: 'papercount', poll, votes: [{ member: meeting.user(2), answer: 0 }] })
  await askAll(chair, { type: 'confirmcount', poll, version: 1 })
  const { carried, shares } = await outcomeOf(chair, 'Roof?')
  assert.deepEqual(
    [carried, shares?.parts],
    [true, { online: ['1.5', '2', '0'], paper: ['60.25', '0', '0'] }],
  )

  // Half of the heads are here, with more than two thirds of the shares.
  const ofAll = (need: number[]) => ({ manner: 'assent', majority: { ...byShares, base: 'entitled', need } })
  assert.notEqual(await ask(chair, motion('Lift?', ofAll([3, 4]))), 'done')
  await askAll(chair, motion('Lift?', ofAll([2, 3])))
  await askAll(chair, { type: 'adopt', poll: (await secretPollOf(chair, 'Lift?')).id })
  assert.equal((await outcomeOf(chair, 'Lift?')).assent, true)
  await askAll(chair, { type: 'finish' })
  assert.match((await verifiedMinutes(plenum, meeting)).text, /Yes, in shares\W+1\.5\W+60\.25\W+61\.75/)
})

test('a secret vote by shares is held where all weights are equal', async (t) => {
  const fixture = await openServerFixture(t)
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(fixture.db.sql, plenum, 5)
  const five = [0, 1, 2, 3, 4]
  await enroll(fixture.db.sql, meeting, five)
  const members = await Promise.all(five.map((index) => meeting.join(index, v1)))
  const chair = members[0] ?? assert.fail()
  const weights = five.map((index) => ({ user: meeting.user(index), weight: '2.5' }))
  await askAll(chair, { type: 'rules', rules }, { type: 'weights', weights }, { type: 'open' })
  await askAll(chair, motion('Roof?', { mode: 'secret' }))
  const told = await secretPollOf(chair, 'Roof?')
  const checker = await checkerOf(meeting.id, told)
  const ballots = []
  for (const [index, member] of members.entries()) {
    const { blinded, unblind } = await makePaper(checker)
    await askAll(member, { type: 'paper', poll: told.id, for: meeting.user(index), blinded })
    const mark = await unblind((await member.next('paper')).data.signed)
    ballots.push(await mark([0, 0, 0, 1, null][index] ?? null))
  }
  await chair.next('poll', ({ data }) => data?.phase === 'urn', 30_000)
  await Promise.all(ballots.map((ballot) => stampOf(plenum, told.id, ballot)))
  const { carried, shares } = await outcomeOf(chair, 'Roof?')
  assert.deepEqual([carried, shares?.tally, shares?.blank], [true, ['7.5', '2.5', '0'], '2.5'])
  await askAll(chair, { type: 'finish' })
  await verifiedMinutes(plenum, meeting)
})
