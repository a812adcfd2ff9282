// What else programs did with 25e35990, the second release that was called 0.2.0.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { Club, countRoof, listOf, no, pdf, yes } from './client.js'

const tables = {
  'Open on Sundays': 'Keep the opening times,Open on Sundays,Close earlier\n2,1,3\n3,1,2\n1,2,3',
  20: 'Dues [10],Dues [20],Dues [30]\n2,1,3\n3,1,2\n1,2,3',
  Yes: 'First choice,Second choice\nYes,No\nYes,No\nNo,Yes',
}

export function run(machine) {
  const club = new Club(machine)
  before(() => club.open())
  after(() => club.close())

  for (const [winner, table] of Object.entries(tables))
    test(`count elects "${winner}"`, async () => {
      const file = await club.file('ballots.csv', table)
      const { candidates, elected } = JSON.parse(
        await club.runBare(0, 'count', file, '-method', 'schulze', '-json'),
      )
      assert.deepEqual(elected, [candidates.indexOf(winner) + 1])
    })

  test('a meeting with a paper', async (t) => {
    const meeting = await club.schedule('Annual meeting', 0)
    await club.api('POST', `/meetings/${meeting.id}/papers?name=report.pdf`, pdf('Report'))
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'open' })
    await chair.give({ type: 'finish' })
    const minutes = await meeting.minutes()
    await t.test("has minutes in a format that the release's verifiers know", () => {
      assert.match(minutes.format, /^plenum-minutes-[23]$/)
    })
    await t.test('takes a scan of its signed minutes', async () => {
      const { id } = await club.api('POST', `/meetings/${meeting.id}/papers?name=signed.pdf`, pdf('Scan'))
      assert.match(await meeting.get('Ada', `papers/${id}`), /Scan/)
      assert.deepEqual(await meeting.minutes(), minutes)
    })
  })

  test('votes in advance that stand when a motion is amended', async (t) => {
    const { meeting, chair } = await club.voteInAdvance('stand')
    await t.test('a form is entered after another item was added', async () => {
      await meeting.printForm('Eva')
      await chair.give({ type: 'item', kind: 'motion', title: 'Lift', text: 'A lift is built.' })
      await meeting.enterPaper('Eva', no)
    })
    await t.test('the motion is reworded by a frame', async () => {
      await chair.give({ type: 'item', item: 1, text: 'The roof is mended soon.' })
    })
    await t.test('the motion gets a paper', async () => {
      await club.api('POST', `/meetings/${meeting.id}/papers?name=offer.pdf&item=1`, pdf('Offer'))
    })
    await t.test('the agenda is replaced', async () => {
      const agenda = '## Roof\n\nThe roof is mended in May.\n\n## Lift\n\nA lift is built.\n'
      await club.run(0, 'agenda', meeting.id, await club.file('agenda.md', agenda), '-replace')
    })
    await t.test('all of them count', async () => {
      assert.deepEqual(await countRoof({ meeting, chair }, { advanceKnown: true }), [3, 2, 0])
    })
  })

  test('an import invites a newcomer, and the vote in advance of somebody who has left does not count', async () => {
    const { meeting, chair } = await club.voteInAdvance('lapse')
    await club.run(0, 'import', await club.file('later.csv', listOf(['Ada', 'Ben', 'Cem', 'Eva', 'Finn'])))
    await meeting.readLinks()
    assert.equal((await meeting.get('Finn', 'vote.json')).phase, 'open')
    assert.deepEqual(await countRoof({ meeting, chair }), [2, 1, 0])
  })

  test('a server that is restored in its place goes on taking votes', async () => {
    const vote = await club.openVote()
    await vote.answer('Ben', yes)
    await club.recover()
    await club.run(0, 'health')
    await vote.answer('Cem', no)
    assert.equal((await vote.get('Ben', 'vote.json')).answers[0].choice, yes)
  })
}
