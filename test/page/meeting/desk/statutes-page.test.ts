import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { enroll, houseRules } from '../../../support/assembly.ts'
import { noChromium, openPage, picture, servePages, visit } from '../../../support/browser.ts'
import { changeTerms, askAll, castAll, goOn, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { assertFits, said } from '../../../support/member-page.ts'
import { chooseIn, lookAt, radio, scrollAndPress, typeIn } from '../../../support/preparing.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'
import { verifiedMinutes } from '../../../support/verified.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** The first chairs, and the second has three votes. */
const clubs = [
  'Marit Holm',
  'Ivan Petrov',
  'José Núñez',
  'Lena Brandt',
  'Omar Haddad',
  'Petra Vogel',
  'Sven Berg',
]

suite('the votes that statutes ask for, in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  async function meet() {
    const meeting = await createMeetingFixture(sql, plenum, clubs.length, {
      name: 'Rowing federation',
      allowrejoin: true,
    })
    for (const [index, name] of clubs.entries())
      await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(index)}`
    await enroll(sql, meeting, [...clubs.keys()])
    return meeting
  }

  test('a chair without a vote holds elections by shares, open and secret, and the vote of a class', async (t) => {
    const meeting = await meet()
    const first = await meeting.join(0, v1)
    const ordinary = { ...houseRules.majorities.ordinary, by: 'shares' }
    await askAll(
      first,
      {
        type: 'rules',
        rules: { ...houseRules, secretVotes: true, castingVoteOnly: true, majorities: { ordinary } },
      },
      { type: 'weights', weights: [{ user: meeting.user(1), weight: 3 }] },
      { type: 'open' },
    )
    await first.close(1000)
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    const ivan = await visit(t, browser, plenum, meeting, 1, { viewport: smallPhone })
    const others = await Promise.all([2, 3, 4, 5, 6].map((index) => meeting.join(index, v1)))
    const ask = async (question: string): Promise<void> => {
      await press(button(chair, 'Ask another question'))
      await typeIn(chair.getByLabel('Question', { exact: true }), question)
    }

    await ask('Treasurer')
    await changeTerms(chair)
    await scrollAndPress(chair.getByText('Other answers, or another kind of question'))
    await chair.getByLabel('Kind of question').selectOption('election')
    await chair.getByLabel('Names, one per line').fill('Ada Berg\nBo Lind')
    await chair.getByLabel('How a ballot is marked').selectOption('single')
    await scrollAndPress(chair.getByText('More options'))
    await scrollAndPress(chair.getByLabel('Offer “Re-open nominations”'))
    await scrollAndPress(chair.getByLabel('If nobody is elected, only the last-placed candidate drops out'))
    await chair.getByLabel('Members who must vote').fill('5')
    await lookAt(chair, 'statutes-election')
    await goOn(chair, /^Start/)
    const mark = async (name: string): Promise<void> => {
      await press(radio(ivan, name))
      await press(button(ivan, /^Review/))
      await press(button(ivan, 'Cast my vote'))
    }
    await assertInSight(chair.getByText('Marit Holm is in the chair, and votes only in a tie.'))
    await mark('Re-open nominations')
    await castAll(others, /Treasurer/, [
      [0, 0, 1],
      [0, 0, 1],
      [1, 0, 0],
      [1, 0, 0],
      [1, 0, 0],
    ])
    await assertFits(
      ivan,
      'statutes-reopened',
      said(ivan, 'Nobody is elected'),
      said(ivan, /One seat is empty\. The nominations are re-opened\./),
      said(ivan, '3 heads · shares: 5'),
    )
    await lookAt(chair, 'statutes-reopened-desk')

    await press(button(chair, 'Vote again'))
    await typeIn(chair.getByLabel('Question', { exact: true }), 'Treasurer, in secret')
    await changeTerms(chair)
    await scrollAndPress(radio(chair, 'Secret ballot'))
    // Several papers each do not say how many members have voted.
    assert.equal(await chair.getByLabel('Members who must vote').inputValue(), '5')
    await chair.getByLabel('Members who must vote').fill('')
    await goOn(chair, /^Start/)
    await said(ivan, 'Your 3 ballot papers are ready').waitFor()
    await ivan.reload()
    const poll = await secretPollOf(others[0], undefined, ({ mode }) => mode === 'secret')
    assert.deepEqual(poll.answers, ['Ada Berg', 'Bo Lind', 'Re-open nominations'])
    const checker = await checkerOf(meeting.id, poll)
    const papers = await Promise.all(others.map((one, n) => draw(one, checker, meeting.user(n + 2))))
    await others[0].next('poll', ({ data }) => data?.phase === 'urn', 30_000)
    await mark('Bo Lind')
    await said(ivan, /^Your ballots are on their way|^Your 3 ballots are in the box/).waitFor()
    await Promise.all(
      papers.map(async (write, n) => stampOf(plenum, poll.id, await write(n < 2 ? [0, 1, 0] : [1, 0, 0]))),
    )
    await said(ivan, /Your 3 ballots were counted/).waitFor({ timeout: 60_000 })
    await assertFits(
      ivan,
      'statutes-secret',
      said(ivan, 'Elected: Bo Lind'),
      said(ivan, '5 ballots · shares: 5'),
    )

    await ask('New boats for the juniors?')
    await changeTerms(chair)
    await scrollAndPress(chair.getByText('Other answers, or another kind of question'))
    await scrollAndPress(chair.getByText('More options'))
    await scrollAndPress(chair.getByLabel('Only one class of members votes'))
    await chair.getByLabel('Name of the class').fill('Juniors')
    for (const name of clubs.slice(2, 5)) await scrollAndPress(button(chair.locator('.terms-form'), name))
    await chair.getByText('Notes for the minutes').first().scrollIntoViewIfNeeded()
    await lookAt(chair, 'statutes-class')
    await goOn(chair, /^Start/)
    await assertFits(ivan, 'statutes-outside', said(ivan, 'Only this class of members votes: Juniors.'))
    await castAll(others.slice(0, 3), /boats/, [0, 0, 1])
    await said(ivan, 'Resolved').waitFor()

    await goOn(chair, 'Next: the end of the meeting', 'Finish the meeting')
    await others[0].line('This meeting is now finished')
    const { path } = await verifiedMinutes(plenum, meeting)
    await picture(await openPage(t, browser, plenum, path, { viewport: laptop }), 'statutes-minutes', true)
  })

  test('the rules form takes a casting vote only, a quorum of shares and a least number of votes', async (t) => {
    const meeting = await meet()
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await press(chair.getByRole('tab', { name: 'Chair’s desk' }))
    await press(button(chair, 'Prepare a general meeting'))
    await scrollAndPress(chair.locator('.prepare-rules > details > summary'))
    await scrollAndPress(chair.getByLabel('The chair has no vote of their own'))
    await chooseIn(chair, /^Members who must vote/, 'Number')
    await scrollAndPress(chair.getByText(/^Voting by shares/))
    await chooseIn(chair, /^Proportion of all shares/, 'Percent')
    await lookAt(chair, 'statutes-rules')
    await scrollAndPress(button(chair, 'Use these rules'))
    await button(chair, 'Enter the shares').first().waitFor()
    const [{ rules }] = await sql`select rules from plenum.assembly where meeting_id = ${meeting.id}`
    const { tie, sharesQuorum, leastCast } = rules.majorities.ordinary
    assert.deepEqual(
      [rules.castingVoteOnly, tie, sharesQuorum, leastCast],
      [true, 'chair', [50, 100], { persons: 10 }],
    )
  })
})
