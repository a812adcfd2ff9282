import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { prepareMeeting, roof } from '../../../support/advance.ts'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, noChromium, openPage, servePages } from '../../../support/browser.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { makeLongVote } from '../../../support/long-vote.ts'
import { assertFits, putSecretMotion, said, stageAssembly } from '../../../support/member-page.ts'
import { until } from '../../../support/until.ts'

suite('a member is told in time what costs their vote', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const club = await openAssociation({ after }, ['-rate', '0'])
  const [ada, dora] = await club.addMembers([{ name: 'Ada Berg' }, { name: 'Dora Lind' }])
  const open = (t, path: string): Promise<Page> =>
    openPage(t, served.browser, club.plenum, path, { viewport: smallPhone })
  const reload = (page: Page) => page.getByRole('alert').getByText('Load the page again.')
  const mayComplain = /status of (404|503)|Failed to (load|fetch)/

  async function attendAfterVoting(t, replacedBy: string, terms: object = {}): Promise<Page> {
    const { give, vote } = await prepareMeeting(club, { chair: ada, items: [roof], advance: { replacedBy } })
    await vote.cast(dora, 0)
    await give({ type: 'open' })
    const page = await open(t, await vote.pathOf(dora))
    await page.locator('.member').waitFor()
    await give({ type: 'newpoll', kind: 'motion', question: 'Roof', minutes: 5, item: 1, ...terms })
    return page
  }

  test('a ballot says that attending has cancelled a vote in advance, until they vote again', async (t) => {
    const page = await attendAfterVoting(t, 'attending')
    const warning = said(page, 'Dora Lind: attending has cancelled the vote cast in advance. Vote again.')
    await assertFits(page, 'advance-cancelled', warning, page.getByRole('radio', { name: 'No' }))
    await press(page.getByRole('radio', { name: 'No' }))
    await press(button(page, 'Vote No'))
    await assertFits(page, 'named', said(page, 'Your vote is cast'), said(page, /^Dora Lind$/))
    await warning.waitFor({ state: 'detached' })
    assert.equal(await page.title(), 'Dora Lind – Annual meeting')
  })

  test('it does not say so where the vote in advance stands', async (t) => {
    const page = await attendAfterVoting(t, 'voting')
    await assertInSight(said(page, 'A vote now replaces the one cast in advance.'))
    assert.equal(await page.getByText('attending has cancelled').count(), 0)
  })

  test('a show of hands cancels it under any rules, and says so', async (t) => {
    const page = await attendAfterVoting(t, 'voting', { manner: 'hands' })
    await assertInSight(said(page, 'attending has cancelled'), said(page, 'Vote by raising your hand'))
  })

  test('the page of a vote without a meeting names its voter too', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'The roof' } })
    await vote.cast(dora, 0)
    const page = await open(t, `${await vote.pathOf(dora)}/vote`)
    await assertInSight(page.getByText('Your vote is stored'), page.locator('main').getByText('Dora Lind'))
    await until(
      'the title has followed',
      () => page.evaluate<boolean>(`document.title === 'Dora Lind – The roof'`),
      30_000,
    )
  })

  test('a page whose secret ballot is gone after an upgrade asks for a reload, which brings the paper', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    await staged.chairs({ type: 'open' })
    const page = await staged.enter(1, { mayComplain })
    await page.route('**/ballot-*.js*', (route) => route.fulfill({ status: 404 }))
    const openBox = await putSecretMotion(staged)
    await assertFits(page, 'part-gone', reload(page))
    assert.equal(await page.getByText('Stay with this device').count(), 0)
    await assertAccessible(page, 'a part is gone')
    await page.unrouteAll()
    await page.reload()
    await openBox()
    await press(page.getByRole('radio', { name: 'Yes' }))
    await press(button(page, 'Vote Yes'))
    await assertInSight(said(page, 'Your ballot is in the box'), said(page, 'Zoë van den Berg'))
  })

  test('it asks for no reload while the server is down, nor once the part has come', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    await staged.chairs({ type: 'open' })
    const page = await staged.enter(1, { mayComplain })
    let status = 503
    await page.route('**/ballot-*.js*', (route) => route.fulfill({ status }))
    const fifthAttempt = page.waitForRequest(/ballot-.*\.js\?4$/)
    await putSecretMotion(staged)
    await fifthAttempt
    assert.equal(await reload(page).count(), 0)
    status = 404
    await reload(page).waitFor()
    await page.unrouteAll()
    await said(page, 'Your ballot paper is ready').waitFor()
    assert.equal(await reload(page).count(), 0)
  })
})
