// A program that follows the user docs of the last release: competing amendments, a break, a substitute and a vote taken back.
import assert from 'node:assert/strict'
import { after, before, suite, test } from 'node:test'
import { Club, countRoof, no, yes } from './client.ts'

suite('a program of the last release: a congress', () => {
  const club = new Club()
  before(() => club.open())
  after(() => club.close())

  const poll = { type: 'newpoll', kind: 'motion', minutes: 5, anyway: true }

  test('an amendment whose sentence has changed is worded anew before it is put', async () => {
    const meeting = await club.schedule('Programme', 0)
    const chair = await meeting.join('Ada')
    const withPlaces = (places) => `The course has ${places} places. It is held in May.`
    const [original, amended] = [withPlaces(10), withPlaces(20)]
    await chair.give({ type: 'item', kind: 'motion', title: 'Course', text: original })
    await chair.give({ type: 'item', item: 1, recommends: 'accept', recommendedBy: 'the board' })
    for (const places of [20, 15, 12])
      await chair.give({ type: 'amend', item: 1, original, text: withPlaces(places), mover: 'Ben' })
    await chair.give({ type: 'open' })
    const put = (item, result) => ({
      ...poll,
      purpose: 'amendment',
      item,
      question: `Amendment ${item}`,
      declared: { result },
    })
    await chair.give(put(2, 'carried'))
    await chair.give({ type: 'item', item: 1, text: amended })
    await chair.give(put(3, 'rejected'), 'amendmentOvertaken')
    await chair.give({ type: 'reword', item: 3, original: amended, text: withPlaces(15) })
    await chair.give(put(3, 'rejected'))
    await chair.give({ type: 'fall', item: 4 })
    await chair.sees('agenda', ({ items }) => items.some(({ id, hasFallen }) => id === 4 && hasFallen))
  })

  test('after a break, a substitute votes in a delegate’s place', async () => {
    const { members } = await club.api('GET', '/members')
    const [dora, eva] = ['Dora', 'Eva'].map((name) => members.find((one) => one.name === name).id)
    const meeting = await club.schedule('Congress', 0)
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'open' })
    await chair.sees('assembly', ({ forecast }) => !forecast)
    await chair.give({ type: 'roll', user: eva, entitled: false, reason: 'She is a substitute' })
    await chair.give({ type: 'adjourn' })
    await chair.sees('sitting', ({ isAdjourned }) => isAdjourned)
    const question = 'Buy a boat?'
    await chair.give({ ...poll, question }, 'adjourned')
    await chair.give({ type: 'resume' })
    await chair.give({ type: 'roll', user: eva, entitled: true, replaces: dora })
    const substitute = await meeting.join('Eva')
    await chair.give({ ...poll, question })
    await substitute.give({ type: 'vote', question, vote: no })
    await chair.give({ type: 'vote', question, vote: yes })
    await chair.sees('pollend')
    await chair.give({ type: 'finish' })
    const { polls, rollChanges } = (await meeting.minutes()).facts
    assert.deepEqual(polls[0].decision.outcome.tally, [1, 1, 0])
    assert.deepEqual([rollChanges.at(-1).replaces.id, rollChanges.at(-1).replaces.name], [dora, 'Dora'])
  })

  test('a vote in advance that is taken back does not count', async () => {
    const prepared = await club.voteInAdvance('lapse')
    await prepared.meeting.post('Ben', 'vote.takeback', {})
    assert.deepEqual(await countRoof(prepared, { purpose: 'motion', anyway: true }), [2, 1, 0])
  })
})
