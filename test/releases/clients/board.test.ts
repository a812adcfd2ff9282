// A program that follows the user docs of the last release: a board's offices, and somebody who has gone home.
import assert from 'node:assert/strict'
import { after, before, suite, test } from 'node:test'
import { Club, yes } from './client.ts'

suite('a program of the last release: a board', () => {
  const club = new Club()
  before(() => club.open())
  after(() => club.close())

  test('offices go under their item, and a count of one can be demanded while the next is under way', async () => {
    const meeting = await club.schedule('Annual', 0)
    const [chair, ben] = [await meeting.join('Ada'), await meeting.join('Ben')]
    const office = (title, name) => ({ kind: 'election', title, people: { candidates: [name] } })
    await chair.give({ type: 'item', kind: 'election', title: 'Board' })
    await chair.give({
      type: 'items',
      parent: 1,
      items: [office('Chair', 'Gus'), office('Treasurer', 'Hana')],
    })
    await chair.give({ type: 'items', parent: 1, items: [office('Chair', 'Ivo')] }, 'officeTwice')
    await chair.give({ type: 'open' })
    await chair.sees('assembly', ({ forecast }) => !forecast)
    await chair.give({ type: 'goto', item: 2 })
    await chair.give({
      ...{ type: 'newpoll', kind: 'election', item: 2, question: 'Chair', answers: ['Gus'], anyway: true },
      ...{ election: { method: 'each', seats: 1 }, declared: { result: 'elected', winners: [0] } },
    })
    await chair.give({ type: 'goto', item: 3 })
    const { data } = await ben.sees('declarations', (open) => open.length === 1)
    await ben.give({ type: 'demandcount', poll: data[0].poll })
  })

  test('somebody who had gone takes no part in the vote at whose end that is found', async () => {
    const { members } = await club.api('GET', '/members')
    const eva = members.find(({ name }) => name === 'Eva').id
    const meeting = await club.schedule('Autumn', 0)
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'checkin', user: eva, way: 'device' })
    await chair.give({ type: 'open' })
    await chair.sees('assembly', ({ forecast }) => !forecast)
    const question = 'Buy a boat?'
    await chair.give({ type: 'newpoll', kind: 'motion', question, minutes: 5, anyway: true })
    await chair.give({ type: 'vote', question, vote: yes })
    const { data: poll } = await chair.sees('poll', (one) => one !== null)
    await chair.give({ type: 'endpoll', poll: poll.id, gone: [eva] })
    await chair.give({ type: 'finish' })
    const { format, facts } = await meeting.minutes()
    const { electors, attendance } = facts.polls[0].decision.outcome
    assert.deepEqual([format, electors, attendance.gone], ['plenum-minutes-10', 1, [eva]])
  })
})
