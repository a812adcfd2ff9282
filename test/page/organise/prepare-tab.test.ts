import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, toldOf } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { link } from '../../support/organise-vote.ts'
import { chooseIn, lookAt, scrollAndPress, typeIn } from '../../support/preparing.ts'
import { paragraphOf, programme } from '../../support/programme.ts'

const mainButton = (page: Page, name: string) => button(page.locator('.foot'), name)

suite("preparing a meeting on the organiser's page", { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  const browser = await launchChromium()
  after(() => browser.close())
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }, { name: 'Cy' }])

  async function begin(t: TestContext, viewport = laptop) {
    const id = await club.schedule(ada)
    await club.db.sql`update plenum.details set unseen = '{rules}' where meeting_id = ${id}`
    const chair = await club.join(id, ada)
    const page = await club.visit(t, browser, `meeting/${id}`, { viewport })
    await press(link(page, 'Prepare the meeting'))
    await mainButton(page, 'Check the rules').waitFor()
    return { id, chair, page }
  }

  test('ballot papers are printed from a prepared election, and again after a change', async (t) => {
    const { chair, page } = await begin(t)
    const stand = (name: string) => ask(chair, { type: 'stand', item: 1, name, accept: true })
    await ask(chair, { type: 'item', kind: 'election', title: 'Treasurer' })
    await stand('Felix Hart')
    await scrollAndPress(button(page, '1 Treasurer'))
    // A sole candidate gets a yes or a no, as at the desk.
    await page.locator('a[href*="method=each"]').waitFor()
    await stand('Miriam Achebe')
    await page.locator('a[href*="method=limited"]').waitFor()
    await lookAt(page, 'prepared-papers-form')
    await page.setViewportSize(smallPhone)
    await page.evaluate('scrollTo(0, 0)')
    await assertInSight(link(page, 'Print ballot papers'))
    const title = page.getByLabel('Title', { exact: true })
    await title.fill('Cashier')
    await assertInSight(page.getByText('To print ballot papers, save the item first.'))
    await lookAt(page, 'prepared-papers-unsaved')
    await press(button(page, 'Cancel'))
    await scrollAndPress(button(page, '1 Treasurer'))
    async function print(): Promise<string[]> {
      const [papers] = await Promise.all([
        page.waitForEvent('popup'),
        scrollAndPress(link(page, 'Print ballot papers')),
      ])
      await papers.getByText(/Print again if/).waitFor()
      await picture(papers, 'prepared-papers')
      assert.equal(await papers.locator('.ballot').count(), 4)
      return await papers.locator('.ballot').first().locator('h3, bdi').allInnerTexts()
    }
    assert.deepEqual(await print(), ['Treasurer', 'Miriam Achebe', 'Felix Hart', '', ''])
    const hint = page.getByText('The ballot has changed since you printed it.')
    assert.equal(await hint.count(), 0)
    await stand('Flo Nye')
    await hint.waitFor()
    await picture(page, 'prepared-papers-changed')
    assert.deepEqual(await print(), ['Treasurer', 'Miriam Achebe', 'Felix Hart', 'Flo Nye', '', ''])
    assert.equal(await hint.count(), 0)
  })

  test("a member's amendment is read with its changes, before and after it is accepted", async (t) => {
    const { id, chair, page } = await begin(t)
    await ask(chair, { type: 'item', kind: 'motion', title: 'Dues', text: 'The dues are 30 pounds.' })
    const amendment = { type: 'amend', item: 1, text: 'The dues are 45 pounds.' }
    assert.equal(await ask(await club.join(id, bo), amendment), 'done')
    async function assertChanges(name: string): Promise<void> {
      await page.locator('.changes').scrollIntoViewIfNeeded()
      assert.deepEqual(await page.locator('.changes :is(del, ins)').allInnerTexts(), ['30', '45'])
      await lookAt(page, name)
    }
    await assertChanges('prepare-amendment')
    await scrollAndPress(page.getByRole('button', { name: /^Accept/ }))
    await scrollAndPress(page.getByRole('table').getByRole('button', { name: /^1\.1 / }))
    await assertChanges('prepare-amendment-form')
  })

  test('the invitation leads to an amendment, and an edit of its paragraph is named', async (t) => {
    const { id, chair, page } = await begin(t)
    const text = programme(4)
    await ask(chair, { type: 'item', kind: 'motion', title: 'Programme', text })
    await ask(chair, { type: 'item', kind: 'motion', title: 'Dues', text: 'The dues are 30 pounds.' })
    const { link: invitation } = await club.ok('POST', `/meetings/${id}/invitations/link`, { member: bo })
    const phone = await openPage(t, browser, club.plenum, new URL(invitation).pathname, {
      viewport: smallPhone,
    })
    await picture(phone, 'amend-way-invitation')
    await scrollAndPress(button(phone, 'Move an amendment'))
    await button(phone, '2 Dues').waitFor()
    await picture(phone, 'amend-way-motions')
    await press(button(phone, '1 Programme'))
    await scrollAndPress(button(phone, 'Amend paragraph 2'))
    await phone.getByLabel('Edit the text').fill('')
    await press(button(phone, 'Move it'))
    await assertInSight(
      phone.getByText('“Paragraph 2 · Bo” is submitted'),
      button(phone, 'Move an amendment'),
    )
    await picture(phone, 'amend-way-waiting')
    const [stored] = await club.db.sql`select text from plenum.item where meeting_id = ${id} and id = 3`
    assert.equal(stored.text, text.replace(`${paragraphOf(2)}\n`, ''))

    await ask(chair, { type: 'amend', item: 1, text: text.replace('1003', '3') })
    await ask(chair, { type: 'item', item: 1, text: text.replace('Branch 3.0', 'Nobody') })
    await scrollAndPress(page.getByRole('button', { name: /^Decline/ }))
    await assertInSight(page.getByText('The paragraph of 1.1 Programme: 1003 → 3 has changed'))
    await page.getByRole('table').getByText('declined').waitFor()
    await phone.getByText('declined').waitFor()
    await lookAt(page, 'amend-way-prepare')
    await scrollAndPress(button(page, '2 Dues'))
    await scrollAndPress(page.getByText('It changes the club rules'))
    await page.getByLabel('Present wording').fill('The dues are 25 pounds.')
    assert.deepEqual(await page.locator('.changes :is(del, ins)').allInnerTexts(), ['25', '30'])
    await lookAt(page, 'amend-way-rules')
  })

  test('rules, agenda and papers are made in one tab, while the chair stays in, and alone counts as present', async (t) => {
    const { id, chair, page } = await begin(t)
    await lookAt(page, 'prepare-tab')
    await press(mainButton(page, 'Check the rules'))
    await chooseIn(page, 'Quorum', 'Number')
    await typeIn(page.getByLabel('Members', { exact: true }), '2')
    await lookAt(page, 'prepare-tab-rules')
    await press(mainButton(page, 'Use these rules'))
    const { present, quorate } = await toldOf(chair, 'assembly', (told) => told?.rules.quorum?.persons === 2)
    assert.deepEqual([present, quorate], [1, false])

    await press(mainButton(page, 'Write the agenda'))
    await typeIn(page.getByLabel('One item per line'), '1. Accounts\n2. Election of the treasurer')
    await lookAt(page, 'prepare-tab-paste')
    await press(mainButton(page, 'Add 2 items'))
    await assertInSight(link(page, 'Next: the invitations'))
    await lookAt(page, 'prepare-tab-agenda')
    assert.equal(await page.getByText(/No quorum|of 3 present|Say something/).count(), 0)
    assert.equal(await link(page, 'Guide for members').getAttribute('href'), `/meeting/${id}/member-guide`)
    await scrollAndPress(button(page, '2 Election of the treasurer'))
    await mainButton(page, 'Save the item').waitFor()
    await lookAt(page, 'prepare-tab-item')
    await press(button(page, 'Cancel'))

    await scrollAndPress(link(page, 'Papers'))
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      press(button(page, 'Add PDF files')),
    ])
    await chooser.setFiles({
      name: 'Figures.pdf',
      mimeType: 'application/pdf',
      buffer: Buffer.from('%PDF-1.7'),
    })
    await chooseIn(page, 'What Figures.pdf belongs to', '1 Accounts')
    await press(link(page, 'Prepare'))
    await button(page, '1 Accounts').waitFor()
    assert.equal(page.context().pages().length, 1)

    assert.equal(await ask(chair, { type: 'open' }), 'done')
    await link(page, 'Open the desk').waitFor()
    assert.equal(await link(page, 'Prepare').count(), 0)
  })

  test('a second window takes over, and the first goes on with what was typed', async (t) => {
    const { id, page } = await begin(t, smallPhone)
    await scrollAndPress(button(page, 'Add items'))
    await page.getByLabel('One item per line').fill('Boathouse')
    const second = await page.context().newPage()
    await second.goto(page.url())
    await mainButton(second, 'Add one item').waitFor()
    await second.close()
    await page.getByText('Nothing more can be saved here.').waitFor()
    await lookAt(page, 'prepare-tab-ended')
    await scrollAndPress(button(page, 'Connect again'))
    await scrollAndPress(mainButton(page, 'Add one item'))
    await button(page.getByRole('table'), '1 Boathouse').waitFor()
    assert.equal((await club.ok('GET', `/meetings/${id}`)).items, 1)
  })
})
