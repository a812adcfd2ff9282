import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { assertInSight, button, smallPhone } from '../../../support/in-sight.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'

suite('the time of a call', { skip: noChromium }, async () => {
  const { club, members, mails } = await openMailingClub()
  const [ada, bo] = members
  const browser = await launchChromium()
  after(() => browser.close())
  const evening = { when: '2099-03-14T19:00', zone: 'America/Los_Angeles' }

  async function invite(plan: object) {
    const id = await club.schedule(ada, { ...evening, ...plan })
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: { member: bo } })
    const mail = await mails()
    const { text: letter } = await club.call('GET', `/meetings/${id}/invitations/preview/letter`)
    return { mail, letter, path: `/join/${id}/${(await club.keys(id)).get(bo)}` }
  }

  test('mail, letter and page give it in UTC too, where it is the next day', async (t) => {
    const { mail, letter, path } = await invite({ call: 'https://example.org/call' })
    const inUtc = /In UTC: Sunday,? 15 March 2099 at 0?2:00/
    assert.match(mail, /When: Saturday,? 14 March 2099 at 19:00/)
    assert.match(mail, inUtc)
    assert.match(letter, inUtc)
    const page = await openPage(t, browser, club.plenum, path, { viewport: smallPhone })
    await picture(page, 'invitation-utc')
    await assertInSight(page.getByText(inUtc), button(page, 'Go to the meeting'))
  })

  test('a meeting in a hall has one time, and so has a call that is set in UTC', async () => {
    for (const plan of [{ place: 'Boathouse' }, { call: 'https://example.org/call', zone: 'UTC' }]) {
      const { mail, letter } = await invite(plan)
      for (const text of [mail, letter]) assert.equal(text.match(/March 2099 at \d+:00/g)?.length, 1, text)
    }
  })
})
