// What else programs did with add7aeb2, which is 0.3.0.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { Club, countRoof, listOf, no, pdf, yes } from './client.js'

export function run(machine) {
  const club = new Club(machine)
  before(() => club.open())
  after(() => club.close())

  test('offsite, without a place', async () => {
    await club.run(1, 'offsite')
    await club.run(0, 'offsite', 'none')
  })

  test('count refuses likely points until it is told which number is best', async () => {
    const file = await club.file('points.csv', 'Ann,Bo,Cy\n5,9,2\n4,8,3\n9,7,2')
    const args = ['count', file, '-method', 'borda', '-json']
    await club.runBare(2, ...args)
    assert.deepEqual(JSON.parse(await club.runBare(0, ...args, '-best', 'highest')).elected, [2])
  })

  test('a vote with comments and a notice', async () => {
    const vote = await club.openVote({ hasComments: true })
    await vote.post('Ben', 'vote.comment', { text: 'Which boat?', tag: 'one' })
    await vote.post('organiser', 'vote.notice', { text: 'An eight.' })
    const { comments, notices } = await vote.get('Cem', 'vote.json')
    assert.equal(comments[0].text, 'Which boat?')
    assert.ok(notices.some(({ text }) => text === 'An eight.'))
    for (const name of ['Ben', 'Cem', 'Dora']) await vote.answer(name, yes)
    await vote.reaches('over')
    const { format, facts } = await vote.minutes()
    assert.match(format, /^plenum-minutes-[34]$/)
    assert.deepEqual(facts.polls[0].decision.outcome.tally, [3, 0, 0])
  })

  test('changes that make votes in advance lapse are refused, and done once they are confirmed', async () => {
    const { meeting, chair } = await club.voteInAdvance('lapse')
    await meeting.printForm('Eva')
    const list = await club.file('later.csv', listOf(['Ada', 'Ben', 'Cem', 'Eva']))
    await club.run(1, 'import', list, '-advanceknown=false')
    await club.run(0, 'import', list, '-advanceknown')
    await club.run(1, 'rules', meeting.id, 'de')
    const papers = `/meetings/${meeting.id}/papers?name=offer.pdf&item=1`
    const { json } = await club.request(409, 'POST', `/organise/api${papers}`, pdf('Offer'))
    assert.deepEqual([json.error, json.values.votes, json.values.lapsing], ['advanceAffected', 2, 2])
    const reworded = { type: 'item', item: 1, text: 'The roof is replaced.' }
    await chair.give(reworded, 'advanceAffected')
    await chair.give({ ...reworded, advanceKnown: true })
    await meeting.answer('Ben', yes)
    await club.api('POST', `${papers}&advanceKnown=true`, pdf('Offer'))
    await meeting.answer('Cem', yes)
    assert.equal((await meeting.enterPaper('Eva', no, {}, 409)).code, 'whichForm')
    const [present] = (await meeting.get('organiser', 'vote.desk')).forms
    await meeting.enterPaper('Eva', no, { form: present.code })
    assert.deepEqual(await countRoof({ meeting, chair }, { advanceKnown: true }), [1, 2, 0])
    assert.equal((await meeting.get('Ada', 'minutes.json')).facts.papers[0].name, 'offer.pdf')
  })

  test('restore -real takes votes at once, and holds the count', async () => {
    const vote = await club.openVote()
    await club.recover('-real')
    await vote.answer('Cem', no)
    assert.ok((await vote.get('organiser', 'vote.desk')).holds.some(({ type }) => type === 'restored'))
  })
}
