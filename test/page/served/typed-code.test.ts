import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { assertInSight, button, press } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { said } from '../../support/member-page.ts'
import { radio } from '../../support/preparing.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules } from '../../support/secret-vote.ts'
import { until } from '../../support/until.ts'

suite('a code that is typed on a shared laptop', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const browser = await launchChromium()
  after(() => browser.close())
  const names = ['Cy', 'Di', 'Ada', 'Bo', 'Ed', 'Flo']
  const [cy, di, ...others] = await club.addMembers(names.map((name) => ({ name })))
  const [ada] = others
  const form = `${club.origin}/join`

  const openLaptop = (t: TestContext): Promise<Page> =>
    openPage(t, browser, club.plenum, '/join', { mayComplain: /Failed to load resource/ })
  const newTab = (page: Page): Promise<Page> => page.context().newPage()
  const codeCookies = async (page: Page): Promise<unknown[]> =>
    (await page.context().cookies()).filter(({ name }) => name.endsWith('plenum-code'))

  async function typeCode(page: Page, meeting: number, member: number): Promise<Page> {
    const { text } = await club.call('GET', `/meetings/${meeting}/invitations/print?member=${member}`)
    await page.goto(form)
    await page.locator('#code').fill(/(?<=class="code">)[\w-]+/.exec(text)[0])
    await press(page.locator('form:has(#code) button'))
    await page.waitForURL(/\/meeting\//)
    return page
  }

  async function answer(page: Page): Promise<void> {
    await press(radio(page, 'No'))
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    await button(page, 'Change my vote').waitFor()
  }

  test('the next code closes a vote in another tab, unless its link was opened too', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    const dis = await typeCode(await openLaptop(t), vote.id, di)
    await answer(dis)
    const cys = await newTab(dis)
    await cys.goto(`${club.origin}${await vote.pathOf(cy)}/vote`)
    await typeCode(cys, vote.id, cy)
    await radio(cys, 'No').waitFor()
    // Cy's page has its key from his link, and tells no other tab.
    await dis.evaluate(`dispatchEvent(new Event('focus'))`)
    await dis.waitForURL(form)

    await typeCode(dis, vote.id, di)
    await button(dis, 'Change my vote').waitFor()
    await cys.evaluate(`dispatchEvent(new Event('focus'))`)
    await answer(cys)
    await radio(await typeCode(await newTab(dis), vote.id, ada), 'No').waitFor()
    await dis.waitForURL(form)
    await assertInSight(button(cys, 'Change my vote'))
  })

  test('a vote that is still being sent arrives before its tab asks for a code', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    const dis = await typeCode(await openLaptop(t), vote.id, di)
    dis.on('dialog', (dialog) => dialog.accept())
    await dis.route('**/vote.answers', (route) => route.abort())
    await press(radio(dis, 'No'))
    await press(button(dis, /^Review/))
    await press(button(dis, 'Send my vote'))
    await typeCode(await newTab(dis), vote.id, cy)
    await dis.locator('main.vote').waitFor({ state: 'detached' })
    await dis.unroute('**/vote.answers')
    await dis.waitForURL(form)
    assert.equal((await vote.as(di, 'json')).json.answers[0]?.choice, 1)
  })

  test('the next code closes a meeting in another tab, whose waiting ballot is still sent', async (t) => {
    const id = await club.schedule(ada, { when: new Date().toISOString().slice(0, 16), zone: 'UTC' })
    const present = await Promise.all(others.map((one) => club.join(id, one)))
    t.after(() => present.forEach(({ ws }) => ws.terminate()))
    const [desk] = present
    for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }])
      assert.equal(await ask(desk, command), 'done')
    const dis = await typeCode(await openLaptop(t), id, di)
    await dis.locator('.member').waitFor()
    assert.equal(await ask(desk, secretMotion), 'done')
    const poll = await secretPollOf(desk)
    const checker = await checkerOf(id, poll)
    await Promise.all(present.map((socket, n) => draw(socket, checker, others[n])))
    await dis.route('**/ballot/*', (route) => route.abort())
    await press(radio(dis, 'Yes'))
    await press(button(dis, 'Vote Yes'))
    const stored = (): Promise<string> => dis.evaluate('Object.values(localStorage).join()')
    await until('the ballot waits', async () => (await stored()).includes('"step":"sealed"'))

    await typeCode(await newTab(dis), id, cy)
    await dis.locator('.member').waitFor({ state: 'detached' })
    await dis.evaluate(`dispatchEvent(new Event('pagehide'))`)
    await dis.unroute('**/ballot/*')
    await dis.waitForURL(form)
    assert.match(await stored(), /"step":"cast"/)
    await typeCode(dis, id, di)
    await assertInSight(said(dis, 'Your ballot is in the box'))
  })

  for (const mark of ['', '#typed', '#code'])
    test(`the history's address of a closed tab asks for the code: /vote${mark}`, async (t) => {
      const vote = await makeLongVote(club, { chair: ada })
      const dis = await typeCode(await openLaptop(t), vote.id, di)
      await answer(dis)
      const [address, next] = [dis.url(), await newTab(dis)]
      await dis.close()
      await next.goto(address + mark, { waitUntil: 'commit' })
      await next.waitForURL(form)
      assert.deepEqual(await codeCookies(next), [])
      await typeCode(next, vote.id, di)
      await assertInSight(button(next, 'Change my vote'))
    })

  test("a meeting stays in its tab, and the history's address asks for the code", async (t) => {
    const id = await club.schedule(ada, { when: new Date().toISOString().slice(0, 16), zone: 'UTC' })
    const desk = await club.join(id, ada)
    t.after(() => desk.ws.terminate())
    assert.equal(await ask(desk, { type: 'open' }), 'done')
    const dis = await typeCode(await openLaptop(t), id, di)
    await dis.locator('.member').waitFor()
    await dis.reload()
    await dis.locator('.member').waitFor()
    await press(dis.getByRole('tab', { name: 'People' }))
    const opening = dis.context().waitForEvent('page')
    await press(dis.getByRole('link', { name: /transcript/i }))
    const transcript = await opening
    await press(transcript.getByRole('link', { name: 'To the meeting' }))
    await transcript.locator('.member').waitFor()
    await transcript.close()
    const [address, next] = [dis.url(), await newTab(dis)]
    await dis.close()
    await next.goto(address, { waitUntil: 'commit' })
    await next.waitForURL(form)
    assert.deepEqual(await codeCookies(next), [])
    await (await typeCode(next, id, di)).locator('.member').waitFor()
  })

  test('its own tab keeps the vote through a reload, Back and a link from another page', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    const page = await typeCode(await openLaptop(t), vote.id, di)
    await answer(page)
    const address = page.url()
    await page.reload()
    await assertInSight(button(page, 'Done'))
    // This unloads the page as a phone does that discards its tab.
    await page.goto('about:blank')
    await page.goBack()
    await assertInSight(button(page, 'Done'))
    await page.goto(address.replace(/\/vote$/, ''), { waitUntil: 'commit' })
    await assertInSight(button(page, 'Change my vote'))
  })
})
