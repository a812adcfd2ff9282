import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { signedMinutes } from '../../../support/advance.ts'
import { ask } from '../../../support/assembly.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { homeOf } from '../../../support/decisions.ts'
import { confirm } from '../../../support/desk-page.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { LongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { field, link, pick, write } from '../../../support/organise-vote.ts'
import { chooseRow, lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { meetingOn, pressRare } from '../../../support/secretary-pages.ts'

const pasted =
  'Report:\n\uf0b7\tFees are in\nLot 4\u2028500 planks\n\nItem\tBudget\tSpent\nInsurance\t1,200\t1,150\nOars\t\t300'

suite('what a meeting leaves open', { skip: noChromium }, async () => {
  const { club, members } = await openMailingClub()
  const [ada, bo] = members
  await club.ok('PUT', '/board', { members })
  const [{ id: group }] = await club.ok('GET', '/groups')
  const browser = await launchChromium()
  after(() => browser.close())

  const open = (t, path) => openPage(t, browser, club.plenum, path, { viewport: laptop })
  async function openTable(t) {
    const id = await club.schedule(ada, {
      title: 'January',
      when: new Date().toISOString().slice(0, 16),
      zone: 'UTC',
      group,
      chairs: [ada, bo],
      table: { items: ['Rents', 'Name'], quorum: 0 },
    })
    const other = await club.join(id, bo)
    assert.equal(await ask(other, { type: 'open' }), 'done')
    const path = `/meeting/${id}/${(await club.keys(id)).get(ada)}`
    const vote = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
    return { other, path, vote, page: await open(t, path) }
  }
  async function save(page) {
    await scrollAndPress(button(page, 'Save'))
    await button(page, 'Add a task').waitFor()
  }

  test('the table minutes a task, a note and a first reading, and the next meeting takes them up', async (t) => {
    const { page, other, path, vote } = await openTable(t)
    await page.locator('#desk-notes').fill(pasted)
    await other.next('agenda', ({ data }) => data.items.some(({ id, state }) => id === 1 && state === 'now'))
    await scrollAndPress(button(page, 'Add a task'))
    await page.keyboard.type('Write to the five')
    await write(field(page, 'Who looks after it'), 'Bo')
    await page.keyboard.press('Enter')
    await write(field(page, 'By when'), '2099-01-31')
    await lookAt(page, 'open-task')
    await save(page)
    await pressRare(page, 'Add a timed note')
    await page.keyboard.type('A recess.')
    await save(page)
    assert.equal(await field(page, 'Decision').count(), 1)
    await lookAt(page, 'open-table')

    await scrollAndPress(button(page, '2. Name'))
    await page.locator('textarea:focus').waitFor()
    await write(field(page, 'Decision'), 'We are Riverside.')
    await scrollAndPress(page.locator('.table-item summary', { hasText: 'More actions' }))
    await write(page.locator('#table-mover'), 'Cy')
    await ask(other, { type: 'item', item: 2, mover: 'Di', seconder: 'Ed' })
    await page.waitForFunction(
      () => document.querySelector<HTMLInputElement>('#table-seconder')?.value === 'Ed',
    )
    await scrollAndPress(button(page, 'All 2 in favour'))
    assert.equal(await page.locator('dialog textarea').inputValue(), 'Di')
    await confirm(page, 'Replace it')
    await page.locator('.table-item > .quoted').waitFor()
    await pressRare(page, 'Keep open')
    await scrollAndPress(page.getByLabel('needs a second meeting'))
    await press(button(page, 'Finish the minutes'))
    await page.getByText('An entry is typed, but not saved').waitFor()
    await page.keyboard.press('Escape')
    await save(page)
    await press(button(page, 'Finish the minutes'))
    await confirm(page, 'Finish')
    await link(page, 'Open the minutes').waitFor()
    assert.match(
      (await signedMinutes(vote)).text,
      /A recess.*To do: Write to the five\. Bo, by 31 January 2099.*Cy.*Ed.*needs a second meeting/,
    )
    const minutes = await open(t, `${path}/minutes`)
    assert.deepEqual(await minutes.locator('.pasted tr:last-child td').allTextContents(), ['Oars', '', '300'])
    await lookAt(minutes, 'open-minutes')
    await lookAt(await open(t, await homeOf(club, bo)), 'open-home')

    const next = await club.schedule(ada, { group })
    const office = await club.visit(t, browser, `meeting/${next}`, { viewport: laptop })
    await scrollAndPress(office.getByLabel(/^Task: .+: Write to the five/))
    await lookAt(office, 'open-offer')
    await scrollAndPress(button(office, 'Take these up'))
    await office.getByLabel('Second reading: Name').waitFor({ state: 'detached' })
    assert.equal(
      (await club.db.sql`select text from plenum.item where meeting_id = ${next} and origin is not null`)[0]
        .text,
      'We are Riverside.',
    )
    await assert.rejects(club.schedule(ada, { group, table: { items: [], minutesAt: 0 } }), /table/)
    const form = await club.visit(t, browser, `table/${group}`, { viewport: laptop })
    await write(field(form, 'Date and time'), '2099-02-01T19:00')
    await write(
      form.getByLabel('Agenda, one item'),
      'Agenda\n\n1 Apologies\n2 Last minutes\n3 Matters arising\n\n3 Fees',
    )
    await scrollAndPress(button(form, 'Use these 3 items'))
    await form.getByText('1 Minutes of “January”').waitFor()
    assert.equal(await form.getByText('5 Tasks from earlier meetings').count(), 0)
    await chooseRow(form, 'Tasks from')
    await pick(form.getByLabel('Level of “Tasks'), 'Added as an extra item')
    await form.getByText('5 Tasks from earlier meetings').waitFor()
    await button(form, '“3 Fees”').scrollIntoViewIfNeeded()
    await lookAt(form, 'open-agenda')
    await chooseRow(form, 'Minutes of')
    await pick(form.getByLabel('Level of “Minutes of'), 'Under “Last minutes”')
    await chooseRow(form, 'Tasks from')
    await pick(form.getByLabel('Level of “Tasks'), 'Under “Matters arising”')
    await scrollAndPress(button(form, '“3 Fees”'))
    await chooseRow(form, 'Fees')
    await pick(form.getByLabel('Kind of “Fees”'), 'Motion')
    await lookAt(form, 'open-agenda-corrected')
    await scrollAndPress(button(form, 'Create the meeting'))
    await form.waitForURL(/invitations/)
    const stored = await club.db
      .sql`select title, kind, approves from plenum.item where meeting_id = ${meetingOn(form)} and origin is null order by id`
    assert.deepEqual(
      stored.map(({ title, kind, approves }) => [title, kind, approves]),
      [
        ['Apologies', 'other', null],
        ['Last minutes', 'motion', vote.id],
        ['Matters arising', 'other', null],
        ['Fees', 'motion', null],
      ],
    )
    assert.deepEqual(await club.ok('GET', `/groups/${group}/open-items`), [])
  })

  test('the desk ticks off a task and minutes hands, and its notes follow the meeting', async (t) => {
    const { page, other, vote } = await openTable(t)
    for (const command of [
      { type: 'goto', item: 1 },
      { type: 'task', title: 'Mend the gate', owner: 'The smith' },
      { type: 'hands', question: 'Hens?' },
    ])
      await ask(other, command)
    await press(button(page, 'Full desk'))
    await scrollAndPress(page.getByLabel('Done: Mend the gate'))
    await scrollAndPress(button(page, 'Minute the result'))
    await scrollAndPress(page.locator('.desk-own-notes summary'))
    await page.locator('#desk-notes').fill('On rents.')
    await ask(other, { type: 'goto', item: 2 })
    await page.getByText(/^The meeting is at 2/).waitFor()
    await page.getByRole('textbox', { name: /2 Name/ }).waitFor()
    await page.keyboard.type('On the name.')
    await other.next('agenda', ({ data }) =>
      data.items.some(({ id, notes }) => id === 2 && notes === 'On the name.'),
    )
    await press(page.locator('.desk-head').getByRole('button', { name: 'More' }))
    await scrollAndPress(button(page, 'Tasks and timed notes'))
    await scrollAndPress(button(page, 'Postpone'))
    await lookAt(page, 'open-desk')
    await other.next('agenda', ({ data }) => data.items.some(({ state }) => state === 'postponed'))
    await ask(other, { type: 'finish' })
    assert.match(
      (await signedMinutes(vote)).text,
      /On rents\. Straw poll.*Hens\?.* Done: Mend the gate.*Postponed/,
    )
  })
})
