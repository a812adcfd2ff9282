import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkBallots } from '../../src/meeting/parts/ballot/published.ts'
import type { FloorData } from '../../src/meeting/parts/floor/data.ts'
import { checkMinutes } from '../../src/meeting/minutes/verify.ts'
import { ask, enroll, houseRules, toldOf } from '../support/assembly.ts'
import { join, type Member } from '../support/meeting-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'
import {
  checkerOf,
  countersign,
  draw,
  lookUp,
  makeTeller,
  post,
  rootOf,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../support/secret-vote.ts'
import { until } from '../support/until.ts'

const v1 = { protocols: ['plenum.v1'] }

test('an assembly on two nodes: both count the same, votes arrive through either, and one node may die', async (t) => {
  const house = await openNodes(t, ['node', 'node'], { grace: 3600 })
  const { sql } = house.fixture.db
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(sql, house, 5, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2, 3])
  // The first node owns the meeting.
  house.out.add(second)
  const chair = await meeting.join(0, v1)
  house.out.delete(second)
  house.out.add(first)
  const ben = await meeting.join(1, v1)
  for (const command of [{ type: 'rules', rules: houseRules }, { type: 'open' }])
    assert.equal(await ask(chair, command), 'done')
  assert.equal(await ask(ben, { type: 'delegate', holder: meeting.user(2) }), 'done')
  assert.equal(await ask(ben, { type: 'delegate', holder: null }), 'done')
  const letter = { type: 'mandate', principal: meeting.user(3), holder: meeting.user(1) }
  assert.equal(await ask(chair, letter), 'done')
  const question = { type: 'newpoll', kind: 'motion', question: 'Shall we?', minutes: 5 }
  assert.equal(await ask(chair, question), 'done')
  // A member who joins at the other node gets the full state from it.
  const late = await meeting.join(2, v1)
  const { rules: _, ...told } = (await late.next('assembly', ({ data }) => data.present === 3)).data
  assert.deepEqual(told, {
    ...{ entitled: 4, present: 3, represented: 1, needed: 2, quorate: true, call: 1, forecast: false },
  })
  assert.equal((await late.next('votes', ({ data }) => data.votes.length === 1)).data.votes[0]?.state, 'open')
  const vote = { type: 'vote', question: 'Shall we?', vote: 0 }
  assert.equal(await ask(ben, { ...vote, for: meeting.user(3) }), 'done')
  assert.equal(await ask(chair, vote), 'done')
  assert.equal(await ask(ben, { type: 'raise' }), 'done')
  await toldOf(chair, 'floor', ({ queue }) => queue[0]?.user === meeting.user(1))
  await first.kill()
  const again = await meeting.join(0, v1)
  for (const member of [ben, late]) assert.equal(await ask(member, vote), 'done')
  assert.equal(await ask(again, { type: 'call' }), 'done')
  await toldOf(late, 'floor', ({ speaker }) => speaker?.user === meeting.user(1))
  const { data } = await again.next('pollend')
  assert.deepEqual([data.ending, data.tally], ['voted', [4, 0, 0]])
  await again.line('Carried: 4 of 4 (100.0 %), 3 needed of the yes and no votes; abstentions: 0')
})

test('agenda, offices, floor, an election and minutes work on two nodes, one Deno and one Node, when one of them dies', async (t) => {
  const house = await openNodes(t, ['deno', 'node'], { grace: 3600 })
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(house.fixture.db.sql, house, 3, { allowrejoin: true })
  await enroll(house.fixture.db.sql, meeting, [0, 1, 2])
  house.out.add(second)
  const chair = await meeting.join(0, v1)
  house.out.delete(second)
  house.out.add(first)
  const [ben, cy] = [await meeting.join(1, v1), await meeting.join(2, v1)]
  const all = async (member: Member, ...commands: object[]): Promise<void> => {
    for (const command of commands) assert.equal(await ask(member, command), 'done', JSON.stringify(command))
  }
  await all(chair, { type: 'rules', rules: houseRules }, { type: 'open' })
  await all(chair, { type: 'appoint', user: meeting.user(1), role: 'secretary' })
  // The secretary's page is connected to the node that does not own the meeting.
  await all(ben, { type: 'item', title: 'Accounts' }, { type: 'item', title: 'Board', notes: 'Quiet' })
  await all(ben, { type: 'goto', item: 2 }, { type: 'raise', kind: 'speak' })
  await all(cy, { type: 'raise', kind: 'order' })
  await all(chair, { type: 'raise', kind: 'speak' })
  const expected = [2, 1, 0].map((index) => meeting.user(index)).join()
  const isAlike = ({ queue }: FloorData): boolean => queue.map(({ user }) => user).join() === expected
  for (const member of [chair, ben, cy]) {
    await toldOf(member, 'floor', isAlike)
    await toldOf(member, 'agenda', ({ items }) =>
      items.some((item) => 'state' in item && item.state === 'now'),
    )
  }

  const election = { method: 'limited', seats: 1 }
  const board = { type: 'newpoll', kind: 'election', election, question: 'Who?', answers: ['Ada', 'Ben'] }
  await all(chair, { ...board, minutes: 5 })
  const vote = { type: 'vote', question: 'Who?', vote: [0, 1] }
  await all(cy, vote)
  await first.kill()
  const again = await meeting.join(0, v1)
  await toldOf(again, 'floor', isAlike)
  const { items } = await toldOf(again, 'agenda')
  assert.deepEqual(
    items.map((item) => 'title' in item && [item.title, item.state]),
    [
      ['Accounts', 'planned'],
      ['Board', 'now'],
    ],
  )
  await all(ben, vote)
  await all(again, vote, { type: 'finish' })
  const { body } = await second.get(`/meeting/${meeting.id}/${meeting.key(1)}/minutes.json`)
  const checks = await checkMinutes(JSON.parse(body) as object, null)
  assert.deepEqual(
    checks?.filter(({ ok }) => ok === false),
    [],
  )
  assert.match(body, /"notes":"Quiet"/)
  assert.match(body, /"tally":\[0,3\]/)
})

test('a secret vote on two nodes, one Deno and one Node: papers and ballots go through either, and the node with the urn dies', async (t) => {
  const house = await openNodes(t, ['deno', 'node'], { grace: 3600 })
  const { sql } = house.fixture.db
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(sql, house, 6, { allowrejoin: true })
  const indexes = [0, 1, 2, 3, 4, 5]
  await enroll(sql, meeting, indexes)
  house.out.add(second)
  const chair = await meeting.join(0, v1)
  house.out.delete(second)
  for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }])
    assert.equal(await ask(chair, command), 'done')
  const others = await Promise.all(indexes.slice(1).map((index) => meeting.join(index, v1)))
  assert.equal(await ask(chair, secretMotion), 'done')
  const poll = await secretPollOf(chair)
  const checker = await checkerOf(meeting.id, poll)
  const papers = []
  for (const [index, member] of [chair, ...others].entries())
    papers.push(await draw(member, checker, meeting.user(index)))
  // Everybody has a paper, so the urn opens by itself.
  for (const member of others)
    await member.next('poll', ({ data }) => (data as typeof poll | null)?.phase === 'urn', 30_000)

  const ballots = await Promise.all(papers.map((cast, n) => cast(n % 2)))
  const stamps = new Map<string, string>()
  const cast = async (some: typeof ballots, nodes: typeof house.nodes): Promise<void> => {
    const stamped = some.map(async (ballot, n) =>
      stamps.set(ballot.pk, await stampOf(nodes[n % nodes.length] ?? second, poll.id, ballot)),
    )
    await Promise.all(stamped)
  }
  await cast(ballots.slice(0, 4), [first, second])
  const [again] = ballots
  const changed = await papers[0]?.(1)
  assert.ok(again && changed)
  assert.equal((await post(second, poll.id, changed)).text, 'This ballot paper has been used already')
  await first.kill()
  // The other node takes over the urn, with its contents.
  assert.equal(await stampOf(second, poll.id, again), stamps.get(again.pk))
  await cast(ballots.slice(4), [second])
  await until('the vote is over', async () => (await meeting.texts()).some((text) => text.startsWith('Tied')))
  const { body } = await second.get(`/meeting/${meeting.id}/${meeting.key(1)}/ballots/${poll.id}.json`)
  const checked = await checkBallots(body)
  assert.ok(checked)
  assert.ok(checked.checks.every(({ ok }) => ok))
  assert.deepEqual(new Map(checked.list?.ballots.map(({ pk, stamp }) => [pk, stamp])), stamps)
})

test('a sealed vote with papers signed by tellers, on two nodes: everybody is connected to the follower, and the owner dies', async (t) => {
  const house = await openNodes(t, ['node', 'deno'], { grace: 3600 })
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(house.fixture.db.sql, house, 6, { allowrejoin: true })
  await enroll(house.fixture.db.sql, meeting, [0, 1, 2, 3, 4, 5])
  house.out.add(second)
  const chair = await meeting.join(0, v1)
  house.out.delete(second)
  house.out.add(first)
  const others = await Promise.all([1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
  const [ann, ben, cy] = others
  assert.ok(ann && ben && cy)
  const all = async (member: Member, ...commands: object[]): Promise<void> => {
    for (const command of commands) assert.equal(await ask(member, command), 'done', JSON.stringify(command))
  }
  await all(chair, { type: 'rules', rules: secretRules }, { type: 'open' })
  for (const index of [1, 2]) await all(chair, { type: 'appoint', user: meeting.user(index), role: 'teller' })
  await all(chair, { ...secretMotion, seal: 'tellers', signers: true })
  const { id: poll } = await secretPollOf(cy)
  const tellers = [await makeTeller(), await makeTeller()] as const
  for (const [n, { seal, signs }] of tellers.entries())
    await all(others[n] ?? ann, { type: 'sealurn', poll, key: seal.key, signs })
  const told = await secretPollOf(cy, secretMotion.question, ({ tellers }) => tellers?.length === 2)
  const checker = await checkerOf(meeting.id, told)
  const papers = []
  for (const [n, member] of others.entries()) {
    const drawn = draw(member, checker, meeting.user(n + 1))
    await countersign(ann, tellers[0])
    await countersign(ben, tellers[1])
    papers.push(await drawn)
  }
  await all(chair, { type: 'openurn' })
  const keys = told.tellers?.map(({ key }) => key)
  const ballots = await Promise.all(papers.map((write, n) => write(n % 2, keys)))
  await Promise.all(
    ballots.slice(0, 3).map((ballot, n) => stampOf(house.nodes[n % 2] ?? second, poll, ballot)),
  )
  await first.kill()
  await Promise.all(ballots.map((ballot) => stampOf(second, poll, ballot)))
  await secretPollOf(cy, secretMotion.question, ({ phase }) => phase === 'closed')
  assert.equal((await post(second, `${poll}/key`, tellers[1].seal)).status, 200)
  assert.deepEqual((await cy.next('pollend')).data.tally, [3, 2, 0])
  const { body } = await second.get(`/meeting/${meeting.id}/${meeting.key(1)}/ballots/${poll}.json`)
  const checked = await checkBallots(body)
  assert.deepEqual(
    checked?.checks.map(({ ok }) => ok),
    Array(9).fill(true),
  )
  // This node has taken the vote over, and the line that it wrote leads to each ballot.
  const named = await rootOf(cy, 1)
  for (const ballot of ballots)
    assert.equal((await lookUp(second, checker.vote, named, { ballot, tellers: keys ?? [] })).isListed, true)
})

test('a latecomer at one node is shown to a chair at the other, who lets them in', async (t) => {
  const house = await openNodes(t, ['node', 'node'])
  const { sql } = house.fixture.db
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(sql, house, 4)
  await enroll(sql, meeting, [0, 1, 2, 3])
  const at = (node: typeof first, index: number): Promise<Member> =>
    join(node, meeting.id, meeting.key(index), v1)
  const owner = await at(first, 1)
  await owner.next('messages')
  const chair = await at(second, 0)
  for (const command of [
    { type: 'rules', rules: { ...houseRules, latecomersVote: false } },
    { type: 'open' },
  ])
    assert.equal(await ask(chair, command), 'done')
  for (const [index, node] of [
    [2, first],
    [3, second],
  ] as const) {
    const user = meeting.user(index)
    assert.match((await (await at(node, index)).next('disconnect')).data.message, /The chair can see/)
    await toldOf(chair, 'lobby', ([one]) => one?.id === user)
    assert.equal(await ask(owner, { type: 'admit', user }), 'Permission denied')
    assert.equal(await ask(chair, { type: 'admit', user }), 'done')
    await (await at(node, index)).next('messages')
  }
  assert.ok(owner.frames.every(({ type }) => type !== 'lobby'))
})
