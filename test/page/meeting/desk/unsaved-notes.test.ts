import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { signedMinutes } from '../../../support/advance.ts'
import { houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { confirm } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { LongVote } from '../../../support/long-vote.ts'
import { link } from '../../../support/organise-vote.ts'
import { give, openAsClerk, putInHall } from '../../../support/officers.ts'
import { addOrganiser } from '../../../support/organisers.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { until } from '../../../support/until.ts'

suite('what the secretary types while the chair goes on', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const browser = await launchChromium()
  after(() => browser.close())

  const [begun, rest] = ['The roofer asks for 4', ',500 pounds.']
  const stored = (id: number, item: number, notes: string) =>
    until(notes, async () => {
      const found = await club.db
        .sql`select from plenum.item where meeting_id = ${id} and id = ${item} and notes = ${notes}`
      return found.count > 0
    })
  const notesField = (page) => page.getByRole('textbox', { name: 'Notes', exact: true }).first()
  const unsaved = (page, name: string) =>
    page.getByRole('region', { name: 'Not saved' }).getByRole('textbox', { name })

  /** An organiser takes the minutes at the table, and Ada chairs. While `line.isCut`, no notes reach the server. */
  async function openTable(t) {
    const id = await club.schedule(ada, {
      when: new Date().toISOString().slice(0, 16),
      zone: 'UTC',
      table: { items: ['Roof', 'Fee'], quorum: 0 },
    })
    const chair = await club.join(id, ada)
    await club.join(id, bo)
    await give(chair, { type: 'open' }, { type: 'goto', item: 1 })
    const { desk, path } = await openAsClerk(club, id)
    await desk.close()
    const line = { isCut: false, delayed: [] }
    const page = await openPage(t, browser, club.plenum, path, {
      viewport: laptop,
      permissions: ['clipboard-read', 'clipboard-write'],
      beforehand: (one) =>
        one.routeWebSocket(/ws/, (socket) => {
          const server = socket.connectToServer()
          socket.onMessage((frame) => {
            if (line.isCut && frame.includes('"notes"')) line.delayed.push(() => server.send(frame))
            else server.send(frame)
          })
        }),
    })
    await press(notesField(page))
    return { id, chair, page, line }
  }

  async function signInAgain(): Promise<string> {
    const { stdout } = await club.run('organiser', (await club.ok('GET', '/organisers'))[0].name)
    club.cookie = await club.signIn(/http\S+/.exec(stdout)?.[0])
    return club.cookie
  }
  async function useCookie(page, cookie: string): Promise<void> {
    const [name, value] = cookie.split('=')
    await page.context().addCookies([{ name, value, url: club.origin }])
  }

  test('an item stays unfolded when the chair goes on, and when they count a vote on another', async (t) => {
    const { id, chair, page } = await openTable(t)
    await page.keyboard.type(begun)
    await give(chair, { type: 'goto', item: 2 })
    const poll = await putInHall(chair, 'The fee is 40.', { item: 2, purpose: 'motion' })
    await page.getByRole('status').getByText('The fee is 40.').waitFor()
    await page.keyboard.type(rest)
    await lookAt(page, 'notes-beside-vote')
    await press(page.getByRole('textbox', { name: 'Decision' }))
    await page.keyboard.type('We ask ')
    await give(chair, { type: 'papercount', poll, totals: { papers: 2, tally: [2, 0, 0], blank: 0 } })
    await give(chair, { type: 'confirmcount', poll, version: 1 })
    await page.getByRole('button', { name: '2. Fee Resolved' }).waitFor()
    await page.keyboard.type('another.')
    assert.equal(await page.getByRole('textbox', { name: 'Decision' }).inputValue(), 'We ask another.')
    await stored(id, 1, begun + rest)
  })

  test('a vote that needs the desk waits until the field is left, and the notes are sent from there', async (t) => {
    const { id, chair, page } = await openTable(t)
    await page.keyboard.type(begun)
    await give(chair, {
      type: 'newpoll',
      kind: 'motion',
      minutes: 5,
      question: 'Is the fee 40?',
      item: 2,
      purpose: 'motion',
    })
    await page.getByText('A vote has begun.').waitFor()
    await page.keyboard.type(rest)
    await lookAt(page, 'notes-before-desk')
    await page.keyboard.type(' No.')
    await page.keyboard.press('Tab')
    await page.locator('.desk-page.at-voting').waitFor()
    await stored(id, 1, `${begun}${rest} No.`)
  })

  test('notes that go on after a pause do not reach the chat, when a vote has brought up the desk', async (t) => {
    const { id, chair, page } = await openTable(t)
    await page.keyboard.type('The roof leaks.')
    await give(chair, {
      type: 'newpoll',
      kind: 'motion',
      minutes: 5,
      question: 'Is the fee 40?',
      item: 2,
      purpose: 'motion',
    })
    await page.locator('.desk-page.at-voting').waitFor()
    await page.locator('.composer textarea').waitFor({ state: 'attached' })
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))))
    await page.keyboard.type('Bo is in arrears.')
    assert.equal(await page.locator('.composer textarea').inputValue(), '')
    await stored(id, 1, 'The roof leaks.')
  })

  test('the rest of a decision does not go into the next notes, when the chair records another', async (t) => {
    const { chair, page } = await openTable(t)
    await press(page.getByRole('textbox', { name: 'Decision' }))
    await page.keyboard.type('We spend 4')
    const poll = await putInHall(chair, 'Repair it.', { item: 1, purpose: 'motion' })
    await give(chair, { type: 'papercount', poll, totals: { papers: 2, tally: [2, 0, 0], blank: 0 } })
    await give(chair, { type: 'confirmcount', poll, version: 1 })
    await page.getByRole('button', { name: /^1\. Roof (Carried|Resolved)/ }).waitFor()
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))))
    await page.keyboard.type(',500.')
    assert.equal(await notesField(page).inputValue(), '')
  })

  test('a secretary who is offline at the finish sees their notes, also once the meeting is closed', async (t) => {
    const id = await club.schedule(ada)
    const chair = await club.join(id, ada)
    await give(chair, { type: 'rules', rules: houseRules }, { type: 'item', title: 'Roof' })
    await give(chair, { type: 'appoint', user: bo, role: 'secretary' })
    await give(chair, { type: 'open' }, { type: 'goto', item: 1 })
    const path = `/meeting/${id}/${(await club.keys(id)).get(bo)}`
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    await press(page.getByRole('textbox', { name: 'Notes for the minutes: 1 Roof' }))
    await page.context().setOffline(true)
    await page.getByText('No network').waitFor()
    await page.keyboard.type(begun + rest)
    await give(chair, { type: 'finish' })
    await page.context().setOffline(false)
    assert.equal(await unsaved(page, 'Notes: 1 Roof').inputValue(), begun + rest)
    await lookAt(page, 'notes-unsaved-desk')
    await scrollAndPress(page.locator('.desk-head').getByRole('button', { name: 'More' }))
    await scrollAndPress(page.getByText('Rules, people and documents'))
    await scrollAndPress(button(page, 'Leave the meeting'))
    await confirm(page, 'Leave')
    await chair.close(1000)
    const closed = () => club.db.sql`select from membership_meeting where id = ${id} and state = 3`
    await until('the meeting is closed', async () => (await closed()).count > 0)
    await page.reload()
    await page.getByRole('link', { name: 'Read the minutes' }).waitFor()
    assert.equal(await unsaved(page, 'Notes: 1 Roof').inputValue(), begun + rest)
    await lookAt(page, 'notes-shut-out')
    await assertInSight(page.getByRole('heading', { name: 'Not saved' }))
    await scrollAndPress(button(page, 'Discard'))
    await page.getByText('Not saved').waitFor({ state: 'detached' })
  })

  test('unsaved notes return after a new sign-in, and another person does not get them', async (t) => {
    const { id, page, line } = await openTable(t)
    line.isCut = true
    await page.keyboard.type(begun + rest)
    const visitAs = async (cookie: string): Promise<void> => {
      const { desk, path } = await openAsClerk(club, id, cookie)
      await desk.close()
      await page.goto(club.plenum.url(path))
    }
    await visitAs((await addOrganiser(club, { name: 'Cy' })).cookie)
    assert.equal(await notesField(page).inputValue(), '')
    line.isCut = false
    await visitAs(await signInAgain())
    await stored(id, 1, begun + rest)
  })

  for (const [kind, command] of [
    ['Task', { type: 'task', parent: 1, title: 'Ask the roofer' }],
    ['Timed note', { type: 'minute', item: 1, text: 'Ask the roofer' }],
  ] as const)
    test(`an unsaved change outlasts a reload and the finish: ${kind}`, async (t) => {
      const { chair, page } = await openTable(t)
      await give(chair, command)
      await scrollAndPress(button(page, 'Change'))
      await page.keyboard.press('End')
      await page.keyboard.type(' by May')
      await page.reload()
      await button(page, 'Strike out').waitFor()
      await give(chair, { type: 'finish' })
      assert.equal(await unsaved(page, `${kind}: 1 Roof`).inputValue(), 'Ask the roofer by May')
    })

  test('notes that arrive just after the finish stay in view, and Edit offers them once', async (t) => {
    const { id, chair, page, line } = await openTable(t)
    line.isCut = true
    await notesField(page).fill(begun + rest)
    await until('the notes are on their way', () => line.delayed.length > 0)
    await give(chair, { type: 'finish' })
    await signedMinutes(new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path))
    for (const deliver of line.delayed) deliver()
    await stored(id, 1, begun + rest)
    // The page has heard of the notes by the time it shows this.
    await give(chair, { type: 'item', item: 2, title: 'Dues', state: 'postponed' })
    await page.getByText(/Dues/).first().waitFor()
    assert.equal(await unsaved(page, 'Notes: 1 Roof').inputValue(), begun + rest)

    await useCookie(page, club.cookie)
    await scrollAndPress(link(page, 'Open the minutes'))
    await press(link(page, 'Edit'))
    await button(page, 'Use these notes').scrollIntoViewIfNeeded()
    await lookAt(page, 'edit-late-notes')
    await scrollAndPress(button(page, 'Use these notes'))
    await press(button(page, 'Save'))
    await press(link(page, 'Edit'))
    assert.equal(await page.getByLabel('Notes: Roof').inputValue(), begun + rest)
    assert.equal(await button(page, 'Use these notes').count(), 0)
  })

  test('what the finish has cut off can be copied, also after a reload and a new sign-in', async (t) => {
    const { id, chair, page, line } = await openTable(t)
    await page.keyboard.type(begun)
    await stored(id, 1, begun)
    line.isCut = true
    await page.keyboard.type(rest)
    await page.getByRole('textbox', { name: 'Decision' }).fill('We ask another.')
    await scrollAndPress(button(page, 'Add a task'))
    await page.keyboard.type('Get three quotes')
    await give(chair, { type: 'finish' })
    const assertShown = async (): Promise<void> => {
      assert.equal(await unsaved(page, 'Notes: 1 Roof').inputValue(), begun + rest)
      assert.equal(await unsaved(page, 'Decision: 1 Roof').inputValue(), 'We ask another.')
      assert.equal(await unsaved(page, 'Task: 1 Roof').inputValue(), 'Get three quotes')
    }
    await assertShown()
    await lookAt(page, 'notes-unsaved')
    await press(button(page, 'Copy').first())
    await page.getByText('Copied.').waitFor()
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), begun + rest)
    await page.reload()
    await assertShown()
    await lookAt(page, 'notes-unsaved-reloaded')

    await useCookie(page, (await addOrganiser(club, { name: 'Di' })).cookie)
    await page.goto(`${club.origin}/organise#meeting/${id}`)
    await page.getByRole('link', { name: 'Open the minutes' }).waitFor()
    assert.equal(await page.getByText('Not saved').count(), 0)
    await useCookie(page, await signInAgain())
    await page.reload()
    await assertShown()
    await lookAt(page, 'notes-unsaved-organiser')
    for (let left = 3; left > 0; left--) await scrollAndPress(button(page, 'Discard').first())
    await page.reload()
    await page.getByRole('link', { name: 'Open the minutes' }).waitFor()
    assert.equal(await page.getByText('Not saved').count(), 0)
  })
})
