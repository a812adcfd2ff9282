import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { chooseMajority, confirm } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press } from '../../support/in-sight.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { field, link, write } from '../../support/organise-vote.ts'
import { chooseIn, lookAt, scrollAndPress } from '../../support/preparing.ts'

suite('the form for a committee’s meeting', { skip: noChromium }, async () => {
  const { club, members } = await openMailingClub()
  await club.ok('PUT', '/board', { members })
  const browser = await launchChromium()
  after(() => browser.close())

  test('is offered at a new meeting, takes a casting vote, and doubles no item next time', async (t) => {
    const page = await club.visit(t, browser, 'new', { viewport: laptop })
    await assertInSight(field(page, 'Title'))
    await lookAt(page, 'table-form-offer')
    await press(link(page, 'Or a committee, round a table'))
    await press(page.getByLabel('casting vote'))
    await write(field(page, 'Date and time'), '2020-12-03T19:30')
    await chooseIn(page, /^Chaired by/, 'Ada')
    await write(page.getByLabel('Agenda, one item'), 'Fee')
    await scrollAndPress(button(page, 'Take the minutes'))
    await assertInSight(button(page, 'Type it up'))
    await lookAt(page, 'table-form-typing')
    await press(button(page, 'Type it up'))
    await write(field(page, 'Decision'), 'The fee is 50.')
    await scrollAndPress(button(page, 'Count hands'))
    await chooseMajority(page)
    for (const answer of ['Yes', 'No']) await write(field(page, answer), '2')
    await scrollAndPress(button(page, 'Record the vote'))
    await scrollAndPress(button(page, 'Yes'))
    await confirm(page, 'Record it')
    await page.getByText('Resolved 2–2').waitFor()
    await press(button(page, 'Finish the minutes'))
    await confirm(page, 'Finish')
    await page.getByRole('link', { name: 'Open the minutes' }).waitFor()

    await page.goto(`${club.origin}/organise#table`)
    assert.ok(await page.getByLabel('casting vote').isChecked())
    await write(field(page, 'Date and time'), '2021-01-07T19:30')
    assert.match(await field(page, 'Title').inputValue(), /^\w+, 7 January$/)
    await write(field(page, 'Title'), 'Annual general meeting')
    await write(page.getByLabel('Agenda, one item'), 'Apologies\nMinutes of last mtg\nRoof\nPond\nGate\nAOB')
    await lookAt(page, 'table-form-next')
    await scrollAndPress(button(page, 'Take the minutes'))
    await scrollAndPress(button(page, '2. Minutes of last mtg'))
    assert.equal(await button(page, /^\d\. Minutes/).count(), 1)
    assert.equal(
      (await club.db.sql`select from membership_meeting where name = 'Annual general meeting'`).length,
      1,
    )
  })

  test('a title that ends with the day follows a new date', async (t) => {
    const id = await club.schedule(members[0], { title: 'Board, 3 February', when: '2099-02-03T19:00' })
    const page = await club.visit(t, browser, `meeting/${id}`, { viewport: laptop })
    await press(button(page, 'More'))
    await press(link(page, 'Change'))
    await write(field(page, 'Date and time'), '2099-01-05T19:00')
    assert.equal(await field(page, 'Title').inputValue(), 'Board, 5 January')
    await write(field(page, 'Title'), 'Board at the pub')
    await write(field(page, 'Date and time'), '2099-01-06T19:00')
    assert.equal(await field(page, 'Title').inputValue(), 'Board at the pub')
  })
})
