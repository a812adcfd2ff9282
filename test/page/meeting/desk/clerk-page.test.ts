import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { tab } from '../../../support/member-page.ts'
import { give, openAsClerk, putInHall } from '../../../support/officers.ts'
import { lookAt, radio, scrollAndPress } from '../../../support/preparing.ts'
import { changeTerms, goOn } from '../../../support/desk-page.ts'
import { until } from '../../../support/until.ts'

suite('the officers’ pages', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo Ek' }])
  const browser = await launchChromium()
  after(() => browser.close())

  async function openMeeting(...items: object[]) {
    const id = await club.schedule(ada)
    const { desk, path } = await openAsClerk(club, id)
    await give(
      desk,
      { type: 'rules', rules: houseRules },
      { type: 'items', items, replace: true },
      { type: 'open' },
    )
    await desk.line('Members on the roll: 2')
    await give(desk, { type: 'goto', item: 1 })
    return { id, desk, path }
  }

  test('an organiser marks the chair present', async (t) => {
    const { path } = await openMeeting({ title: 'Welcome' })
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    await scrollAndPress(button(page, 'Mark Ada present'))
    await page.getByText('The chair is not present').waitFor({ state: 'detached' })
  })

  test('an organiser is asked who chairs, and an election offers the roles in its title', async (t) => {
    const { desk, path } = await openMeeting({
      title: 'Election of minutes checkers and tellers',
      kind: 'election',
    })
    await give(
      desk,
      { type: 'checkin', user: bo, way: 'paper' },
      { type: 'nominate', item: 1, user: bo },
      { type: 'stand', item: 1, user: bo },
    )
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    const warning = page.getByText('The chair is not present')
    await warning.waitFor()
    await lookAt(page, 'clerk-no-chair')
    assert.match(
      await page.locator('section', { has: warning }).last().innerText(),
      /^To chair and vote, open your own invitation\.\s+The chair is not present/,
    )
    await page.getByLabel('Who do the minutes name as chair?').first().fill('Bo')
    await scrollAndPress(
      page.locator('section', { has: warning }).last().getByRole('button', { name: 'Bo Ek' }),
    )
    await warning.waitFor({ state: 'detached' })
    await goOn(page, 'Close nominations')
    await changeTerms(page)
    await scrollAndPress(page.getByText(/^A role in this meeting · /))
    for (const role of ['Checking the minutes', 'Counting votes'])
      assert.ok(await page.getByLabel(role).isChecked())
    await scrollAndPress(page.getByLabel('Checking people in'))
    await lookAt(page, 'elected-roles')
    await goOn(page, 'Start the vote')
    await page.locator('.desk-page.at-voting').waitFor()
    const [{ office }] = await club.db.sql`select office from plenum.poll`
    assert.deepEqual(office, ['teller', 'checker', 'usher'])
  })

  test('a new chair presides instead of the last one, or beside them', async (t) => {
    const { id, desk, path } = await openMeeting({ title: 'Welcome' })
    await give(desk, ...[ada, bo].map((user) => ({ type: 'checkin', user, way: 'paper' })), {
      type: 'appoint',
      user: ada,
      role: 'chair',
    })
    const chairs = async () => {
      const rows = await club.db
        .sql`select member_id from plenum.office where meeting_id = ${id} and to_at is null order by 1`
      return rows.map(Object.values).join()
    }
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    await press(button(page, 'More'))
    await press(button(page, 'Roles'))
    await press(radio(page, 'Chair'))
    await press(button(page, 'Bo Ek'))
    await lookAt(page, 'roles-new-chair')
    await press(button(page, 'Instead of Ada'))
    await until('only Bo chairs', async () => (await chairs()) === `${bo}`)
    await press(button(page, 'Ada'))
    await press(button(page, 'Beside Bo Ek'))
    await until('both chair', async () => (await chairs()) === `${ada},${bo}`)
  })

  test('a speaker can move an amendment, the talk has only what was said, and an elected chair gets the desk', async (t) => {
    const { id, desk } = await openMeeting(
      { title: 'Fee', kind: 'motion', text: 'It rises.' },
      { title: 'Chair', kind: 'election' },
    )
    const page = await openPage(t, browser, club.plenum, `/meeting/${id}/${(await club.keys(id)).get(bo)}`, {
      viewport: smallPhone,
    })
    await press(button(page, 'Raise hand'))
    await button(page, 'Lower hand').waitFor()
    await give(desk, { type: 'call', user: bo }, { type: 'message', message: 'Welcome' })
    await button(page, 'I have finished').waitFor()
    await lookAt(page, 'speaker-amends')
    await page.setViewportSize(smallPhone)
    await press(tab(page, 'Chat'))
    await page.getByRole('log').getByText('Welcome').waitFor()
    assert.deepEqual(await page.locator('.log .line .text').allTextContents(), ['Welcome'])
    await press(tab(page, 'Now'))
    await press(button(page, 'Move an amendment'))
    await page.getByRole('heading', { name: 'Move an amendment' }).waitFor()

    await give(desk, { type: 'goto', item: 2 })
    const bloc = ['Bo Ek', 'Zed']
    const poll = await putInHall(desk, 'Who chairs?', { item: 2, bloc, office: 'chair', manner: 'assent' })
    await give(desk, { type: 'adopt', poll })
    await desk.next('pollend')
    await give(desk, ...bloc.map((name) => ({ type: 'accept', item: 2, name, accepts: true })))
    await page.locator('.desk-page').getByText('without the role: Zed.').waitFor()
    await lookAt(page, 'elected-chair')
  })

  test('the door says how a member who was added after the opening gets in, and that works', async (t) => {
    const { desk, path } = await openMeeting({ title: 'Fee', kind: 'motion' })
    await club.addMembers([{ name: 'Nina Neu' }])
    await until('the meeting knows of her', async () => {
      await give(desk, { type: 'door', search: 'nina' })
      return (await desk.next('door')).data.unlisted !== undefined
    })
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    const openPanel = async (name: string): Promise<void> => {
      await press(button(page, 'More'))
      await press(button(page, name))
    }
    await openPanel('Check-in at the door')
    await page.getByRole('searchbox', { name: 'Name, code or card' }).fill('nina')
    await page.getByText(/^Was added after the voting list was fixed/).waitFor()
    await lookAt(page, 'door-newcomer')
    await page.setViewportSize(laptop)
    await press(button(page, 'Back to the meeting'))
    await openPanel('Voting list')
    const form = page.getByRole('form', { name: 'Correct the list' })
    await form.getByRole('searchbox').fill('nina')
    await scrollAndPress(button(form, 'Nina Neu'))
    await form.getByLabel('Reason, for the minutes').fill('Joined last week')
    await scrollAndPress(button(form, 'Change the voting list'))
    await page.getByText('Nina Neu may vote.').waitFor()
    await press(button(page, 'Close'))
    await openPanel('Check-in at the door')
    await scrollAndPress(button(page.getByRole('group', { name: 'Nina Neu' }), 'No phone'))
    await page.getByText('1 in the hall').waitFor()
  })

  test('the desk names what ends before a substitute takes a place', async (t) => {
    await club.addMembers([{ name: 'Flo Nye', entitled: false, isVoteless: true }])
    const { desk, path } = await openAsClerk(club, await club.schedule(ada))
    await give(
      desk,
      { type: 'rules', rules: houseRules },
      { type: 'open' },
      { type: 'checkin', user: bo, way: 'paper' },
      { type: 'mandate', principal: ada, holder: bo },
    )
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    await press(button(page, 'More'))
    await press(button(page, 'Voting list'))
    const form = page.getByRole('form', { name: 'Seat a substitute' })
    for (const [label, name] of [
      ['Who gives up the place', 'Bo Ek'],
      ['Who takes it', 'Flo Nye'],
    ]) {
      await form.getByRole('searchbox', { name: label }).fill(name)
      await scrollAndPress(button(form, name))
    }
    await lookAt(page, 'substitute-form')
    await page.setViewportSize(laptop)
    await scrollAndPress(button(form, 'Hand over the place'))
    const dialog = page.getByRole('dialog', { name: 'Give the place of Bo Ek to Flo Nye?' })
    await dialog.getByText('Bo Ek still counts as present. These proxies end: Ada → Bo Ek.').waitFor()
    await lookAt(page, 'substitute-question')
    await page.setViewportSize(laptop)
    await press(button(dialog, 'Hand over the place'))
    await page.getByText('Flo Nye has the place of Bo Ek.').waitFor()
  })
})
