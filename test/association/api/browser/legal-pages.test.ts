import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { makeLongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { link, openTab, see } from '../../../support/organise-vote.ts'

suite('the privacy notice and the imprint', { skip: noChromium }, async () => {
  const { club, members, mails } = await openMailingClub()
  const browser = await launchChromium()
  after(() => browser.close())
  const vote = await makeLongVote(club, { chair: members[0] })
  const own = await vote.pathOf(members[1])
  const get = (path) => club.request('GET', path, {})

  test('nothing links to a text that is not given, and too long a one is refused', async () => {
    const refused = await club.call('PUT', '/legal', { privacy: 'x'.repeat(20_001), imprint: '' })
    assert.equal(refused.json.values.field, 'privacy')
    assert.equal((await get('/help/privacy')).status, 404)
    assert.doesNotMatch((await get('/join')).text, /Privacy|Legal notice/)
    await club.ok('PUT', '/legal', { privacy: '語'.repeat(20_000), imprint: '語'.repeat(20_000) })
  })

  test("an administrator gives them, and members' pages and mails lead there", async (t) => {
    const page = await club.visit(t, browser, 'settings', { viewport: laptop })
    await press(link(page, 'Privacy and legal notice'))
    await page.getByLabel('Privacy notice').fill('We keep <b>little</b>.\nSee https://example.org/privacy')
    await page.getByLabel('Legal notice').fill('Rowers, Quay 1')
    await see(page, 'legal-form')
    await press(button(page, 'Save'))
    await link(page, 'Privacy and legal notice').waitFor()

    const ballot = await openPage(t, browser, club.plenum, `${own}/vote`, { viewport: smallPhone })
    await link(ballot, 'Privacy notice').scrollIntoViewIfNeeded()
    await see(ballot, 'legal-ballot')
    await link(ballot, 'Privacy notice').scrollIntoViewIfNeeded()
    const notice = await openTab(link(ballot, 'Privacy notice'))
    await assertInSight(
      notice.getByText('We keep <b>little</b>.'),
      link(notice, 'https://example.org/privacy'),
    )
    assert.equal(await notice.evaluate('document.referrer'), '')
    await see(notice, 'legal-notice')
    await press(link(notice, 'Legal notice'))
    await assertInSight(notice.getByText('Rowers, Quay 1'))

    for (const path of ['/join', `${own.replace('meeting', 'join')}/list`, '/result/1']) {
      const [, href] = /href="([^"]+)">Legal notice/.exec((await get(path)).text)
      assert.equal(new URL(href, `http://host/prefix${path}`).pathname, '/prefix/help/imprint')
    }
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    assert.match(
      await mails(),
      /bo@example.org: .*Privacy notice \S+\/help\/privacy Legal notice \S+\/help\/imprint/,
    )
  })
})
