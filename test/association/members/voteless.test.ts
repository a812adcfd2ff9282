import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, ['-rate', '0', '-timezone', 'UTC'])
const [ada, bo, passive, sixteen, fifteen] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo' },
  { name: 'Pia Passive', entitled: false, isVoteless: true },
  { name: 'Sam Sixteen', born: '2083-03-14', street: 'Hidden Lane 1' },
  { name: 'Fay Fifteen', born: '2083-03-15' },
  { name: 'Gus Gone', entitled: false },
  { name: 'Lea Leaving', entitled: false, isVoteless: true, leftOn: '2099-03-13' },
])
const invited = async (meeting) => [...(await club.keys(meeting)).keys()]

test('members without a vote are invited, come late, speak and check in, and count in the base of the quorum', async () => {
  // In UTC it is still the day before Sam's birthday.
  const id = await club.schedule(ada, { when: '2099-03-14T00:30' })
  assert.deepEqual(await invited(id), [ada, bo, passive, sixteen, fifteen])
  const [chair, member] = [await club.join(id, ada), await club.join(id, bo)]
  const give = async (command) => assert.equal(await ask(chair, command), 'done', JSON.stringify(command))
  await give({ type: 'rules', rules: { ...houseRules, quorumBase: 'members', votingAge: 16 } })
  await give({ type: 'open' })
  const { data } = await chair.next('assembly', ({ data }) => !data.forecast && data.present === 2)
  assert.deepEqual([data.entitled, data.voteless, data.needed, data.quorate], [3, 2, 3, false])

  const child = await club.join(id, fifteen)
  assert.deepEqual(await toldOf(child, 'guest'), { isGuest: false, isVoteless: true })
  assert.equal(await ask(child, { type: 'raise', kind: 'speak' }), 'done')
  await give({ type: 'checkin', user: passive, way: 'paper' })
  const question = {
    type: 'newpoll',
    kind: 'motion',
    roles: ['yes', 'no', 'abstain'],
    question: 'Fees?',
    answers: ['Yes', 'No', 'Abstain'],
    minutes: 5,
  }
  assert.match(await ask(chair, question), /quorum/)
  const youth = await club.join(id, sixteen)
  await give(question)
  const vote = { type: 'vote', question: 'Fees?', vote: 0 }
  assert.notEqual(await ask(child, vote), 'done')
  for (const voter of [chair, member, youth]) assert.equal(await ask(voter, vote), 'done')
  await chair.next('pollend')
  await give({ type: 'finish' })
  await until('the minutes', async () => (await club.db.sql`select from plenum.minutes`).length > 0)

  const path = `/meeting/${id}/${(await club.keys(id)).get(bo)}/minutes`
  const { json: file, text } = await club.request('GET', `${path}.json`, {})
  const { status, texts } = await verifyBoth(file)
  assert.deepEqual(
    [status, file.format, file.facts.opening.members],
    [0, 'plenum-minutes-6', 5],
    texts.join(),
  )
  const page = (await club.request('GET', path, {})).text
  assert.match(page, /Members without a vote.*2, of whom 2 attended/s)
  assert.doesNotMatch(page, /Guests/)
  assert.doesNotMatch(text + page + JSON.stringify([member.frames, chair.frames]), /2083-03|Hidden Lane/)
})

test('a member without a vote can be chosen for a meeting, and is not erased', async () => {
  assert.deepEqual(await invited(await club.schedule(ada, { members: [passive] })), [ada, passive])
  assert.deepEqual(await invited(await club.schedule(ada, { members: [bo] })), [ada, bo])
  assert.equal((await club.call('DELETE', `/members/${passive}`)).json.error, 'stillMember')
})

test('the board is told to the desk of every meeting', async () => {
  await club.ok('PUT', '/board', { members: [bo, ada] })
  const chair = await club.join(await club.schedule(ada), ada)
  assert.deepEqual((await toldOf(chair, 'details')).board, [ada, bo])
  await club.ok('PUT', '/board', { members: [bo] })
  await toldOf(chair, 'details', ({ board }) => board?.length === 1)
})
