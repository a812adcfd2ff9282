import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { holdMeeting } from '../../support/decisions.ts'
import { assertInSight, button, laptop, press } from '../../support/in-sight.ts'
import { field, write } from '../../support/organise-vote.ts'
import {
  chooseIn,
  chooseRow,
  lookAt,
  pasteWebPage,
  radio,
  scrollAndPress,
  tickWords,
} from '../../support/preparing.ts'
import { pressRare } from '../../support/secretary-pages.ts'

test('a motion’s words, from the pasted line to the first page', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  await club.ok('PUT', '/association', { name: 'Choir', language: 'en', zone: 'UTC' })
  const members = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  await holdMeeting(club, members[0], { title: 'Autumn meeting' }, true)
  await club.ok('PUT', '/board', { members })
  const browser = await launchChromium()
  t.after(() => browser.close())

  await t.test('a reason or a line of movers does not take the place of the proposal', async (t) => {
    const page = await club.visit(t, browser, 'table', { viewport: laptop })
    await write(field(page, 'Date and time'), '2020-12-03T19:30')
    await chooseIn(page, /^Chaired by/, 'Ada')
    const agenda =
      '1. Subscriptions go up next year\nThe hall costs more.\nProposed: Ada Seconded: Bo\n2. Election of the chair: Bo\n3. AOB'
    await write(page.getByLabel('Agenda, one item'), agenda)
    await scrollAndPress(page.getByRole('checkbox', { name: 'Bo is the candidate', checked: false }))
    await chooseRow(page, 'Subscriptions')
    await chooseIn(page, /Subscriptions/, 'Motion')
    await lookAt(page, 'pasted-motion')
    await scrollAndPress(button(page, 'Take the minutes'))
    await tickWords(page, 'Subscriptions go up')
    await button(page, 'Type it up').waitFor()
    const [item] = await club.db
      .sql`select title, text, background, mover, seconder from plenum.item where title like 'Subscriptions%'`
    assert.deepEqual(item, {
      title: 'Subscriptions go up next year',
      text: '',
      background: 'The hall costs more.',
      mover: 'Ada',
      seconder: 'Bo',
    })
    const [{ candidates }] = await club.db
      .sql`select candidates from plenum.item where title = 'Election of the chair'`
    assert.deepEqual(candidates, [{ user: members[1], name: 'Bo', stands: true }])
  })

  await t.test('the table’s form guesses no majority, and takes a chosen one', async (t) => {
    const page = await club.visit(t, browser, 'table', { viewport: laptop })
    await write(field(page, 'Date and time'), '2020-12-10T19:30')
    await chooseIn(page, /^Chaired by/, 'Ada')
    await scrollAndPress(page.getByLabel('Agenda, one item'))
    await pasteWebPage(
      page,
      '<ol><li>Rule change<br>That we recommend rule <s>4</s>5 to the AGM.<li>Merger<ol><li>Terms</ol></ol>',
    )
    await page.getByText('struck out, and are left out: “4”.').waitFor()
    await scrollAndPress(radio(page, 'Several motions'))
    await chooseRow(page, 'Rule change')
    assert.equal(await page.getByLabel('Background (not').count(), 0)
    const majority = page.getByLabel('Majority for “Rule change”')
    assert.equal(await majority.inputValue(), '')
    await button(page, '2.1 Terms Motion').waitFor()
    await majority.scrollIntoViewIfNeeded()
    await assertInSight(majority)
    await majority.selectOption('ordinary')
    await scrollAndPress(button(page, 'Take the minutes'))
    await lookAt(page, 'table-words')
    await tickWords(page, 'That we recommend')
    await button(page, 'Type it up').waitFor()
    const [{ draft }] = await club.db.sql`select draft from plenum.item where title = 'Rule change'`
    assert.equal(draft.majority, 'ordinary')
    await press(button(page, 'Type it up'))
    await button(page, 'Count hands').scrollIntoViewIfNeeded()
    await lookAt(page, 'table-amend')
    await pressRare(page, 'Amend it at the full desk')
    await button(page, 'More').waitFor()
    await lookAt(page, 'table-amend-desk')
  })

  await t.test('the table’s form is not sent past the question which lines begin an item', async (t) => {
    const page = await club.visit(t, browser, 'table', { viewport: laptop })
    await write(field(page, 'Date and time'), '2020-12-17T19:30')
    await chooseIn(page, /^Chaired by/, 'Ada')
    await write(page.getByLabel('Agenda, one item'), '1. Shed\n2. Trip\n\nOr:\n\n1. Party\n2. Boat')
    await scrollAndPress(page.getByRole('checkbox', { name: '1. Party' }))
    await scrollAndPress(button(page, 'Take the minutes'))
    await page.locator('.item-starts input:focus:invalid').waitFor()
    await scrollAndPress(page.getByRole('checkbox', { name: '2. Boat' }))
    await lookAt(page, 'table-starts')
    await scrollAndPress(button(page, 'Use these 2 items'))
    await scrollAndPress(button(page, 'Take the minutes'))
    await button(page, 'Type it up').waitFor()
    const stored = await club.db
      .sql`select title from plenum.item where title in ('Shed', 'Party', 'Boat') order by id`
    assert.deepEqual(
      stored.map(({ title }) => title),
      ['Party', 'Boat'],
    )
  })

  await t.test('the first page has the words that were resolved', async (t) => {
    const page = await club.visit(t, browser, 'home', { viewport: laptop })
    const list = page.locator('.decision-list')
    await list.scrollIntoViewIfNeeded()
    assert.match(await list.innerText(), /Adults pay twenty pounds/)
    await assertInSight(list.getByText('Adults pay twenty pounds'))
    await lookAt(page, 'home-words')
  })
})
