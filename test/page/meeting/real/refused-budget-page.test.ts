// The acts and figures are those of Fronteers' general meeting of 24 November 2010. Words and names are made up.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { changeTerms, confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { field, link, followLink, pick, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { occurrences, RealMeeting } from '../../../support/real-meeting.ts'
import {
  addCandidate,
  declare,
  meetingOn,
  openTable,
  pressEach,
  saveEntry,
  unfoldItem,
  unfoldText,
  verifiedText,
  pressRare,
} from '../../../support/secretary-pages.ts'
import { until } from '../../../support/until.ts'

const committees = [1, 2, 3, 4, 5, 6, 7].map((n) => `1.${n} Committee ${n}`)
const agenda = [
  '1. Committees',
  ...committees,
  '2. Trade mark',
  '3. Change of the statutes',
  '4. Mission',
  '5. Travel',
  '6. Election of the audit committee',
  '7. Election to the board',
  '8. Other business',
]
const strawPoll = 'In a straw poll more were against certificates than for them.'

const textOf = async (page: Page) => (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ')

async function decide(table: Page, decision: string, outcome: string, words?: string): Promise<void> {
  await write(field(table, 'Decision'), decision)
  await declare(table, [outcome], words)
  await table.locator('.table-item > .quoted').waitFor()
}

async function addTask(table: Page, task: string, owner: string): Promise<void> {
  await pressEach(table, 'Add a task')
  await write(field(table, 'Task'), task)
  await write(field(table, 'Who looks after it'), owner)
  await scrollAndPress(table.getByRole('group', { name: 'Names' }).getByRole('button', { name: owner }))
  await saveEntry(table)
}

async function holdElections(desk: Page): Promise<void> {
  for (const name of ['Bo', 'Cleo']) await addCandidate(desk, name)
  await goOn(desk, 'Close nominations')
  await changeTerms(desk)
  await pick(desk.getByRole('combobox', { name: 'Seats' }), '2')
  await declare(desk, ['Bo', 'Cleo'])
  await mainButton(desk, 'Record that both accept').waitFor()
  await pressEach(desk, 'Next: Election to the board')
  await addCandidate(desk, 'Dag')
  await goOn(desk, 'Close nominations')
  await changeTerms(desk)
  await pick(desk.getByRole('combobox', { name: 'How members vote' }), 'All by show of hands')
  await goOn(desk, 'Start the vote')
  await write(field(desk, 'For Dag'), '17')
  await write(field(desk, 'Abstentions'), '1')
  await pressEach(desk, 'Enter 18 of 20 votes')
  await goOn(desk, /^Confirm/)
  await mainButton(desk, 'Record that Dag accepts').waitFor()
}

suite('a professional association round a table', { skip: noChromium }, async () => {
  const { club, ids } = await RealMeeting.found({ after }, 20, 'Sue')
  const browser = await launchChromium()
  after(() => browser.close())

  test('it agrees without figures, and turns a budget down', async (t) => {
    await club.ok('POST', '/groups', { name: 'Assembly', members: Object.values(ids) })
    const page = await openTable(t, browser, club, agenda)
    for (const committee of committees) {
      await unfoldItem(page, committee)
      await page.keyboard.insertText('It reported.')
    }
    await pressRare(page, 'Add a timed note')
    await write(page.getByLabel('A recess'), strawPoll)
    await saveEntry(page)
    await unfoldItem(page, 'Trade mark')
    await decide(page, 'About 1,400 euros are spent on a trade mark.', 'Carried')
    await unfoldItem(page, 'statutes')
    await decide(page, 'Rule 4 is changed.', 'Carried', 'unanimously')
    await unfoldItem(page, 'Mission')
    await decide(page, 'The mission is widened.', 'Carried', 'unanimously')
    await unfoldItem(page, 'Travel')
    await unfoldText(page, 'More actions')
    await write(field(page, 'Moved by'), 'Ada')
    await decide(page, '200 euros are set aside for travel.', 'Rejected')
    await addTask(page, 'Bring better reasons next year', 'The board')

    await unfoldItem(page, 'audit committee')
    await pressEach(page, 'Deal with this at the full desk')
    await holdElections(page)
    await pressEach(page, 'More', 'Round a table')
    await page.locator('.table-item').getByText('Dag', { exact: true }).scrollIntoViewIfNeeded()
    await picture(page, 'real-table-elected')
    await unfoldItem(page, 'Other business')
    await addTask(page, 'New banners', 'Eli')
    await addTask(page, 'Unpaid invoices', 'Fay')
    await pressEach(page, 'Finish the minutes')
    await confirm(page, 'Finish')
    await link(page, 'Open the minutes').waitFor()
    assert.doesNotMatch(await textOf(page), /left open/)

    const text = await verifiedText(club, meetingOn(page))
    assert.equal(occurrences(text, 'It reported.'), 7)
    assert.equal(occurrences(text, strawPoll), 1)
    for (const told of [
      /Chair: Ada Secretary: Sue.*20 present/,
      /Item 1\.7: Committee 7 Notes: It reported\. Note, [^A-Z]+In a straw poll/,
      /1,400 euros are spent on a trade mark\. Carried\. Declared by the chair, without a count\./,
      /Item 3: Rule 4 is changed\. \(on the agenda: Change of the statutes\) Carried\. Declared[^.]+“unanimously”/,
      /Rule 4 is changed\. Entered by Sue[^.]+\. (?!Needed)/,
      /The mission is widened\. Carried\. Declared[^.]+“unanimously”/,
      /Travel Moved by: Ada.*To do: Bring better reasons next year\. The board/,
      /Elected: Bo and Cleo\./,
      /18 of 20 voted\. 1 abstention\..*Dag\D+17\D+0\D.*Elected: Dag/,
      /To do: New banners\. Eli To do: Unpaid invoices\. Fay/,
    ])
      assert.match(text, told)

    const extract = await followLink(link(page, 'Open the minutes'))
    await scrollAndPress(extract.getByText('More', { exact: true }))
    await scrollAndPress(link(extract, 'Extract, or print without names'))
    await scrollAndPress(extract.getByLabel('Travel'))
    await pressEach(extract, 'Show the extract')
    await extract.getByText('This extract agrees with the minutes.').waitFor()
    const extracted = await textOf(extract)
    await followLink(page.getByRole('banner').getByRole('link').first())
    await followLink(link(page, 'To the meeting'))
    await until(
      'the decisions are listed',
      async () => (await club.db.sql`select from plenum.minutes where is_listed`).count > 0,
    )
    await scrollAndPress(link(page, 'Home'))
    await scrollAndPress(link(page, 'Decisions'))
    await link(page, 'Download as CSV').waitFor()
    await page.getByText('200 euros').waitFor()
    const decisions = await textOf(page)
    assert.doesNotMatch(decisions, /straw poll/)
    assert.match(extracted, /Rejected: 200 euros are set aside for travel\./)
    for (const document of [text, decisions])
      assert.match(document, /200 euros are set aside for travel\. Rejected/)
    for (const document of [text, extracted, decisions])
      assert.doesNotMatch(document, /(Resolved|decided)\W+200 euros/)
  })
})
