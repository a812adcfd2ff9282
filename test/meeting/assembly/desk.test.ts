import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { ask, enroll, houseRules, toldOf } from '../../support/assembly.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { until } from '../../support/until.ts'

const v1 = { protocols: ['plenum.v1'] }

test('a chair learns whose votes are missing, and items keep their outcomes through a crash', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => plenum.socketUrl(path) }, 5, {
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1, 2, 3, 4])
  const [chair, ben, cy, di] = await Promise.all([0, 1, 2, 3].map((index) => meeting.join(index, v1)))
  assert.ok(chair && ben && cy && di)
  const give = async (command: object, by = chair): Promise<void> =>
    assert.equal(await ask(by, command), 'done')
  const missing = async () => {
    await give({ type: 'missing' })
    return chair.frames.findLast((frame) => frame.type === 'missing')?.data
  }
  await give({ type: 'rules', rules: houseRules })
  await give({ type: 'item', title: 'Fees', kind: 'motion' })
  await give({ type: 'item', title: 'Board', kind: 'election' })
  await give({ type: 'open' })
  await chair.line('Members on the roll: 5')
  await give({ type: 'mandate', principal: meeting.user(4), holder: meeting.user(2) })
  assert.equal(await missing(), null)

  const put = { type: 'newpoll', minutes: 5 }
  await give({ ...put, kind: 'motion', question: 'Fees', item: 1, barred: [meeting.user(3)] })
  await give({ type: 'vote', question: 'Fees', vote: 0 })
  assert.equal(await ask(ben, { type: 'missing' }), 'Permission denied')
  await cy.reset()
  await until('the loss is noticed', async () => (await missing())?.lost === 2)
  const person = (index: number) => ({ id: meeting.user(index), name: meeting.name(index) })
  const { count, people } = (await missing()) ?? {}
  assert.equal(count, 3)
  assert.deepEqual(people, [
    { ...person(2), connection: 'lost' },
    { ...person(4), connection: 'lost', holder: meeting.name(2) },
    { ...person(1), connection: 'here' },
  ])

  const comesTo = (id: number, verdict: string, names: string[] = []) =>
    toldOf(di, 'agenda', ({ items }) =>
      items.some((item) => item.id === id && isDeepStrictEqual(item.outcome, { verdict, names })),
    )
  await give({ type: 'vote', question: 'Fees', vote: 1 }, ben)
  await give({ type: 'endpoll' })
  await comesTo(1, 'tied')
  const tied = (await chair.next('pollend')).data.id
  await give({ type: 'tiebreak', poll: tied, answer: 1 })
  await comesTo(1, 'rejected')

  const elect = async (question: string, answers: string[], seats: number, papers: number[][]) => {
    const election = { method: 'limited', seats }
    await give({ ...put, kind: 'election', question, item: 2, answers, election })
    for (const [n, vote] of papers.entries()) await give({ type: 'vote', question, vote }, [chair, ben][n])
    await give({ type: 'endpoll' })
  }
  await elect('Board', ['A', 'B', 'C'], 2, [
    [1, 1, 0],
    [1, 0, 1],
  ])
  await comesTo(2, 'elected', ['A'])
  await elect('Run-off', ['B', 'C'], 1, [[0, 1]])
  await comesTo(2, 'elected', ['A', 'C'])
  await elect('Run-off, again', ['B', 'C'], 1, [[1, 0]])
  await comesTo(2, 'elected', ['A', 'B'])

  const accept = (name: string, accepts: boolean) => ({ type: 'accept', item: 2, name, accepts })
  assert.equal(await ask(ben, accept('A', true)), 'Permission denied')
  assert.equal(await ask(chair, accept('C', true)), 'Nobody of this name was elected on this item')
  await give(accept('A', true))
  await give(accept('B', false))
  await di.line('A accepts the election on item 2')
  await di.line('B declines the election on item 2')

  await plenum.kill()
  plenum = await fixture.restart(plenum)
  const { items } = await toldOf(await meeting.join(1, v1), 'agenda')
  assert.deepEqual(
    items.map(({ outcome }) => outcome),
    [
      { verdict: 'rejected', names: [] },
      { verdict: 'elected', names: ['A'] },
    ],
  )
  assert.deepEqual(
    items[1]?.candidates?.map(({ name, accepts }) => [name, accepts]),
    [
      ['B', false],
      ['C', undefined],
      ['A', true],
    ],
  )
})
