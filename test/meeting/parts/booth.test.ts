import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, toldOf } from '../../support/assembly.ts'
import { connect, type Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openNodes } from '../../support/nodes.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { currentRuntime } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

// The booth's connection. Who may vote there is in the model of src/meeting/voting/ledger.test.ts.

const v1 = { protocols: ['plenum.v1'] }
const [key, newKey] = ['A', 'B'].map((sign) => sign.repeat(54))
const denied = 'Permission denied'

const visitAt = (booth: Member) => booth.frames.findLast(({ type }) => type === 'visit')?.data

test('a booth at another node acts only for the member who is there, outlasts a restart, and is in the minutes', async (t) => {
  const { fixture, nodes } = await openNodes(t, [currentRuntime(), currentRuntime()], { poll: 0.2 })
  const [owner, other] = nodes
  const { sql } = fixture.db
  const meeting = await createMeetingFixture(sql, owner, 6)
  const [usherId, atHome, holder, principal, onPaper] = [1, 2, 3, 4, 5].map((index) => meeting.user(index))
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
  const [chair, usher, member] = await Promise.all([0, 1, 2].map((index) => meeting.join(index, v1)))
  const done = async (by: Member, ...commands: object[]): Promise<void> => {
    for (const command of commands) assert.equal(await ask(by, command), 'done', JSON.stringify(command))
  }
  const boothAt = (node, given = key, door = 'booth/') =>
    connect(node, `/ws/meeting/${meeting.id}/${given}/${door}0`, v1)
  await done(
    chair,
    { type: 'rules', rules: secretRules },
    { type: 'appoint', user: usherId, role: 'usher' },
    { type: 'appoint', user: holder, role: 'usher' },
    { type: 'mandate', principal, holder },
    { type: 'open' },
  )
  assert.equal(await ask(usher, { type: 'checkin', user: holder, way: 'booth' }), 'No booth is set up')
  assert.equal(await ask(member, { type: 'setbooth', key }), denied)
  assert.equal(await ask(usher, { type: 'setbooth', key: 'short' }), 'Invalid key')
  await done(usher, { type: 'setbooth', key }, { type: 'checkin', user: onPaper, way: 'paper' })

  // The keys of booths and of members are good only at their own address.
  for (const refused of [
    boothAt(other, meeting.key(1)),
    boothAt(other, key, ''),
    boothAt(other, key, 'hall/'),
  ])
    assert.equal((await (await refused).next('disconnect')).data.code, 'notAllowed')
  assert.equal((await other.get(`/meeting/${meeting.id}/${key}/record`)).status, 404)

  let booth = await boothAt(other)
  await booth.next('visit')
  assert.match(await ask(usher, { type: 'openbooth', user: holder }), /has no vote to cast at the booth/)
  await done(chair, { type: 'newpoll', kind: 'motion', question: 'Fee', minutes: 5 })
  const vote = (as: number, more = {}) => ({ type: 'vote', question: 'Fee', vote: 0, as, ...more })
  assert.equal(await ask(member, { type: 'openbooth', user: holder }), denied)
  assert.match(
    await ask(usher, { type: 'openbooth', user: atHome }),
    /is connected with a device of their own/,
  )
  assert.match(await ask(usher, { type: 'openbooth', user: onPaper }), /has no vote to cast at the booth/)
  assert.equal(await ask(booth, vote(holder)), denied)
  await done(usher, { type: 'openbooth', user: holder })
  assert.match(await ask(usher, { type: 'openbooth', user: principal }), /^The booth is still open for/)
  await until('both votes are shown', () => visitAt(booth).votes.length === 2)

  // The member at the booth is an usher, but not there.
  for (const command of [
    vote(usherId),
    { type: 'checkin', user: atHome, way: 'paper', as: holder },
    { type: 'setbooth', key: newKey, as: holder },
    { type: 'door', search: '', as: holder },
    { type: 'message', message: 'Hello', as: holder },
    { type: 'finish', as: meeting.user(0) },
  ])
    assert.equal(await ask(booth, command), denied, JSON.stringify(command))
  assert.match(await ask(booth, { type: 'vote', question: 'Fee', vote: 0 }), /as/)
  await done(booth, vote(holder))
  assert.ok(!JSON.stringify(booth.frames).includes('"fromname"'), 'it gets no line of the record')

  await Promise.all(nodes.map((node) => node.stop()))
  const again = await fixture.start()
  booth = await boothAt(again)
  const { data: visit } = await booth.next('visit')
  assert.deepEqual([visit.member.id, visit.votes.map(({ state }) => state)], [holder, ['cast', 'open']])
  await done(booth, vote(holder, { for: principal, vote: 1 }), { type: 'leavebooth', as: holder })
  assert.deepEqual([visitAt(booth).member, visitAt(booth).votes], [null, []])
  assert.equal(await ask(booth, vote(holder, { vote: 1 })), denied)

  const back = await connect(again, `/ws/meeting/${meeting.id}/${meeting.key(0)}/0`, v1)
  assert.deepEqual(await toldOf(back, 'booth'), { at: null, waiting: [] })
  await done(back, { type: 'setbooth', key: newKey })
  assert.equal((await booth.next('disconnect')).data.code, 'notAllowed')
  const { id: poll } = (await back.next('poll', ({ data }) => data !== null)).data
  await done(
    back,
    { type: 'papercount', poll, votes: [{ member: onPaper, answer: 0 }] },
    { type: 'confirmcount', poll, version: 1 },
    { type: 'endpoll' },
    { type: 'finish' },
  )
  const { tally, hall } = (await back.next('pollend')).data.outcome
  assert.deepEqual(
    [tally, hall.tally],
    [
      [2, 1, 0],
      [1, 0, 0],
    ],
  )
  const [by, name] = [meeting.name(1), meeting.name(3)]
  const record = await meeting.texts()
  for (const line of [`Question 1: the booth was opened for ${name} by ${by}`, `${name} voted Yes`])
    assert.ok(record.includes(line), line)
  const minutes = `/meeting/${meeting.id}/${meeting.key(0)}/minutes`
  const file = JSON.parse((await again.get(`${minutes}.json`)).body)
  const { status, texts } = await verifyBoth(file)
  assert.equal(status, 0, texts.join('\n'))
  const text = (await again.get(`${minutes}.txt`)).body.replaceAll(/\s+/g, ' ')
  assert.ok(text.includes(`${by} opened the booth for ${name}.`), text)
  assert.ok(!JSON.stringify([file, owner.stderr, other.stderr, again.stderr]).includes(key))
})
