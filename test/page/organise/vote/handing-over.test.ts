import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { withHandle } from '../../../support/copied-addresses.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { link, see, tick } from '../../../support/organise-vote.ts'
import { pressInMore, scrollAndPress } from '../../../support/preparing.ts'

suite('a vote that is over', { skip: noChromium }, async () => {
  const { club, members, mails } = await openMailingClub()
  const [ada, bo] = members
  const vote = await makeLongVote(club, { chair: ada })
  await vote.cast(bo, 0)
  await vote.end()
  const browser = await launchChromium()
  after(() => browser.close())

  test('the address of an extract, or of a print without names, holds no key', async (t) => {
    for (const name of ['minutes.extract?item=1', 'minutes?without=links']) {
      const page = await openPage(t, browser, club.plenum, `${vote.officers}/${name}`)
      assert.equal(page.url(), withHandle(`${club.origin}${vote.officers}/${name}`))
      if (!name.includes('extract')) await press(page.getByText('More', { exact: true }))
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        press(page.getByRole('link', { name: 'Word' })),
      ])
      assert.equal(await file.failure(), null)
    }
  })

  test('an organiser puts somebody else in charge', async (t) => {
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await pressInMore(button(page, 'Hand over'))
    await tick(page, 'In charge', 'Bo')
    await see(page, 'hand-over')
    await press(button(page.getByRole('dialog'), 'Hand over'))
    await scrollAndPress(page.getByText('All terms'))
    await page.locator('dd', { hasText: /^Bo$/ }).waitFor()
    assert.deepEqual([(await vote.as(ada, 'desk')).status, (await vote.as(bo, 'desk')).status], [403, 200])
    const told = (await mails()).split('\n').filter((mail) => mail.includes('has put you in charge'))
    assert.deepEqual(
      told.map((mail) => mail.split(':')[0]),
      ['bo@example.org'],
    )
  })

  test('a draft warns the only organiser if they stand', async (t) => {
    const draftWith = (name: string) =>
      makeLongVote(club, {
        chair: ada,
        phase: 'draft',
        questions: [election('Chair', ['Pia', name], 'single')],
      })
    assert.equal((await (await draftWith('Quin')).desk()).standsUnchecked, undefined)
    const page = await club.visit(t, browser, `vote/${(await draftWith('Olga')).id}`, {
      viewport: smallPhone,
    })
    await assertInSight(page.getByText(/^You are a candidate/))
    await see(page, 'only-organiser-stands')
  })

  test('its stub leads to no minutes', async (t) => {
    await club.ok('DELETE', `/meetings/${vote.id}`)
    const page = await club.visit(t, browser, 'decisions', { viewport: smallPhone })
    await assertInSight(page.getByText('Erased by Olga'))
    await see(page, 'erased-stub')
    assert.equal(await link(page, 'Minutes').count(), 0)
  })
})
