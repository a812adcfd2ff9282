// A program that follows the user docs of the last release: a chosen majority, and sleeping phones.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, before, suite, test } from 'node:test'
import { WebSocket } from 'ws'
import { Club, countRoof, no, yes } from './client.ts'

suite('a program of the last release: the terms of a vote', () => {
  const club = new Club()
  before(() => club.open())
  after(() => club.close())

  test('votes in advance count under a majority that is chosen at the count', async () => {
    const prepared = await club.voteInAdvance('lapse')
    const majority = { base: 'decided', need: [4, 5], atLeast: true, tie: 'fails' }
    assert.deepEqual(await countRoof(prepared, { majority, isMajorityChosen: true }), [3, 1, 0])
    const { decision } = (await prepared.meeting.minutes()).facts.polls[0]
    assert.deepEqual([decision.isMajorityChosen, decision.outcome.carried], [true, false])
  })

  test('a vote waits for a phone that is asleep', async () => {
    const meeting = await club.schedule('Annual meeting', 0)
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'open' })
    const address = `ws://${club.listen}/ws${meeting.paths.Ben}/0`
    const phone = new WebSocket(address, ['plenum.v1'], { origin: club.origin })
    await once(phone, 'message')
    await chair.sees('adduser', ({ name }) => name === 'Ben')
    phone.terminate()
    await chair.sees('removeuser', ({ name }) => name === 'Ben')

    const question = 'Buy a boat?'
    const poll = { type: 'newpoll', kind: 'motion', question, minutes: 5, anyway: true }
    await chair.give({ ...poll, awaitsSleepers: true })
    // The upgrade step of 0.10.0: every poll waits, and no frame repeats `awaitsSleepers`.
    await chair.sees('poll', (data) => data?.expected === 1)
    await chair.give({ type: 'vote', question, vote: yes })
    await (await meeting.join('Ben')).give({ type: 'vote', question, vote: no })
    await chair.sees('pollend')
    await chair.give({ type: 'finish' })
    assert.deepEqual((await meeting.minutes()).facts.polls[0].decision.outcome.tally, [1, 1, 0])
  })
})
