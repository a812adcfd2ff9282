// A meeting's day and the invitation's own text are saved together, or not at all.

import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { confirm } from '../../support/desk-page.ts'
import { openSignedIn } from '../../support/drafts.ts'
import { pressEach } from '../../support/secretary-pages.ts'
import { until } from '../../support/until.ts'

suite('moving a meeting whose invitation names its day', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [ada] = await club.addMembers([{ name: 'Ada' }])
  const browser = await launchChromium()
  after(() => browser.close())

  /** The form has 28 March, and is not saved yet. */
  async function moving(t: TestContext) {
    const id = await club.schedule(ada, { when: '2099-03-14T19:00' })
    const path = `/meetings/${id}`
    const greet = (opening: string) =>
      club.ok('PUT', `${path}/invitations/wording`, { opening, closing: '', signature: 'Olga' })
    await greet('Come on 14 March 2099.')
    const page = await openSignedIn(t, browser, club, `/organise#meeting/${id}/change`)
    await page.getByLabel('Date and time').fill('2099-03-28T19:00')
    await page.getByLabel('Greeting').waitFor()
    const stored = async () => [
      (await club.ok('GET', path)).when.slice(0, 10),
      (await club.ok('GET', `${path}/invitations`)).wording.opening,
    ]
    async function returnToTab(): Promise<void> {
      const loaded = page.waitForResponse(/\/invitations$/)
      await page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`)
      await (await loaded).finished()
    }
    return { page, greet, stored, returnToTab }
  }

  test('going back from a colleague’s greeting saves neither, and the next save has both', async (t) => {
    const { page, greet, stored, returnToTab } = await moving(t)
    await greet('Bring cake on 14 March 2099.')
    await pressEach(page, 'Save')
    await confirm(page, 'Back to my form')
    assert.deepEqual(await stored(), ['2099-03-14', 'Bring cake on 14 March 2099.'])
    await returnToTab()
    await until('the greeting is theirs', async () =>
      /cake/.test(await page.getByLabel('Greeting').inputValue()),
    )
    await pressEach(page, 'Save')
    await page.getByLabel('Date and time').waitFor({ state: 'detached' })
    assert.deepEqual(await stored(), ['2099-03-28', 'Bring cake on 28 March 2099.'])
  })

  test('a save whose reply is lost has stored both', async (t) => {
    const { page, stored } = await moving(t)
    // The request arrives, and the page gets no answer.
    await page.route(/\/api\//, (route) => route.fetch(), { times: 1 })
    await pressEach(page, 'Save')
    await until('the meeting has moved', async () => (await stored())[0] === '2099-03-28')
    assert.deepEqual(await stored(), ['2099-03-28', 'Come on 28 March 2099.'])
  })

  test('a typed greeting does not replace a colleague’s unasked after a change of tabs', async (t) => {
    const { page, greet, stored, returnToTab } = await moving(t)
    await page.getByLabel('Greeting').fill('Come two weeks later.')
    await greet('Bring cake on 14 March 2099.')
    await returnToTab()
    await pressEach(page, 'Save')
    await page.getByRole('dialog').waitFor({ timeout: 10_000 })
    await confirm(page, 'Replace it')
    await page.getByLabel('Date and time').waitFor({ state: 'detached' })
    assert.deepEqual(await stored(), ['2099-03-28', 'Come two weeks later.'])
  })
})
