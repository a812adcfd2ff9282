// A program that follows the user docs of the last release: who has gone, offices, the club rules and downloads.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, before, suite, test } from 'node:test'
import { WebSocket } from 'ws'
import { Club, pdf, yes } from './client.ts'

suite('a program of the last release: an association over the years', () => {
  const club = new Club()
  before(() => club.open())
  after(() => club.close())

  async function idOf(name) {
    const { members } = await club.api('GET', '/members')
    return members.find((one) => one.name === name).id
  }

  test('a sleeper is awaited until the chair says that they have gone', async () => {
    const meeting = await club.schedule('Annual meeting', 0)
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'open' })
    const address = `ws://${club.listen}/ws${meeting.paths.Ben}/0`
    const phone = new WebSocket(address, ['plenum.v1'], { origin: club.origin })
    await once(phone, 'message')
    const { data: ben } = await chair.sees('adduser', ({ name }) => name === 'Ben')
    phone.terminate()
    await chair.sees('removeuser', ({ name }) => name === 'Ben')

    const poll = { type: 'newpoll', kind: 'motion', minutes: 5, anyway: true, awaitsSleepers: true, gone: [] }
    async function putAndVote(question) {
      await chair.give({ ...poll, question })
      const { data } = await chair.sees('poll', (data) => data?.question === question)
      await chair.give({ type: 'vote', question, vote: yes })
      return data
    }
    await putAndVote('Buy a boat?')
    await chair.give({ type: 'endpoll', gone: [] })
    const second = await putAndVote('Buy oars?')
    assert.equal(second.expected, 1)
    await chair.give({ type: 'endpoll', gone: [ben.id] })
    const third = await putAndVote('Buy a flag?')
    await chair.sees('pollend', ({ id }) => id === third.id)
    await chair.give({ type: 'finish' })
    assert.equal((await meeting.minutes()).facts.polls.length, 3)

    const { text } = await club.request(200, 'GET', '/organise/api/minutes.zip')
    assert.match(text, /^PK[^]*Annual meeting[^/]*\.docx/)
  })

  test('a seat keeps its office and its term', async () => {
    const [ada, ben] = [await idOf('Ada'), await idOf('Ben')]
    const { id } = await club.api('POST', '/groups', { name: 'Committee', members: [ada] })
    const seat = { member: ben, office: 'Treasurer', since: '2025-03-01', due: 2028 }
    await club.api('PUT', `/groups/${id}/seats`, { seats: [seat], leaving: [ada] })
    for (const path of ['/seats', `/groups/${id}/seats`]) {
      const seats = await club.api('GET', path)
      assert.deepEqual(
        seats.map(({ member, office, since, due }) => ({ member, office, since, due })),
        [seat],
      )
    }
  })

  test('the club rules are stored, read by a chair, and removed', async () => {
    const file = pdf('Rule 1')
    await club.api('PUT', '/club-rules?name=Rules&day=2020-01-01', file)
    const meeting = await club.schedule('Spring meeting', 30)
    assert.equal((await meeting.get('Ada', 'club-rules.json')).day, '2020-01-01')
    assert.equal(await meeting.get('Ada', 'club-rules.pdf'), file.toString())
    await club.api('DELETE', '/club-rules')
    assert.equal((await club.api('GET', '/club-rules')).rules, null)
  })
})
