// The acts and figures are those of the meeting of SFU's Computing Science Student Society on 8 November 2002. Words and names are made up.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, smallPhone } from '../../../support/in-sight.ts'
import { field, link, followLink, openTab, pick, tick, write } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { memberNames, occurrences, RealMeeting, wasDeclared } from '../../../support/real-meeting.ts'
import {
  addCandidate,
  declare,
  meetingOn,
  pressEach,
  saveEntry,
  unfoldText,
  verifiedText,
} from '../../../support/secretary-pages.ts'

const agenda = ['Reports', 'Election of a vice-president', 'Motion on a party', 'Lockers', 'Shirts']
const party = (sum: string) => `Up to ${sum} is spent on a party.`

async function addItems(desk: Page, titles: string[]): Promise<void> {
  await pressEach(desk, 'Add items')
  await write(desk.getByLabel('One item per line'), titles.join('\n'))
  await pressEach(desk, /^Add (\d|one|the) item/)
  await desk.getByRole('table', { name: 'Agenda' }).waitFor()
}

async function checkIn(desk: Page, names: string[]): Promise<void> {
  await pressEach(desk, 'Check-in at the door')
  for (const [index, name] of names.entries()) {
    await scrollAndPress(button(desk.getByRole('group', { name, exact: true }), 'No phone'))
    await desk.getByText(`${index + 1} in the hall`).waitFor()
  }
  await pressEach(desk, 'Back to the meeting')
}

async function takeNotes(desk: Page, item: string, notes: string): Promise<void> {
  await goOn(desk, `Next: ${item.slice(2)}`)
  await desk.getByRole('heading', { name: item.slice(2), exact: true }).waitFor()
  await unfoldText(desk, 'Notes for the minutes')
  await write(field(desk, `Notes for the minutes: ${item}`), notes)
  await desk.getByText(/^Saved/).waitFor()
  await unfoldText(desk, 'Notes for the minutes')
}

async function takeNominations(desk: Page): Promise<void> {
  for (const [name, proposer, seconder] of [
    ['Bo', 'Cleo', 'Dag'],
    ['Eli', 'Fay', 'Gus'],
  ]) {
    await addCandidate(desk, name)
    if (name === 'Bo') await unfoldText(desk, 'Who proposed and seconded')
    await write(field(desk, 'Proposed by'), proposer)
    await write(field(desk, 'Seconded by'), seconder)
    await pressEach(desk, 'Add to the minutes')
    await desk.getByText(`Recorded for ${name}.`).waitFor()
  }
  await scrollAndPress(desk.getByLabel('Only nominate'))
  for (const name of ['Ada', 'Fay']) {
    await addCandidate(desk, name)
    await pressEach(desk, `Remove ${name}`)
    if (name === 'Ada') await lookAt(desk, 'real-declines')
    await confirm(desk, `${name} declines`)
    await button(desk, `Remove ${name}`).waitFor({ state: 'detached' })
  }
  await goOn(desk, 'Close nominations')
}

suite('a student society at the desk', { skip: noChromium }, async () => {
  const { club, ids } = await RealMeeting.found({ after }, 20, 'Sue')
  const browser = await launchChromium()
  after(() => browser.close())

  test('it elects without figures, and takes two friendly amendments', async (t) => {
    const office = await club.visit(t, browser, 'new', { viewport: laptop })
    await write(field(office, 'Title'), 'General meeting')
    await write(field(office, 'Date and time'), '2098-11-08T15:00')
    await tick(office, 'Chaired by', 'Ada')
    await pressEach(office, 'Create the meeting')
    const desk = await followLink(link(office, 'Open the desk'))
    await pressEach(desk, 'Check the rules', 'Use these rules')
    await addItems(desk, agenda)
    await assertInSight(button(desk, /^Roles Sue/))
    await pressEach(desk, 'Next: the opening', 'More')
    const screen = await openTab(link(desk, 'Big screen'))
    await pressEach(desk, 'Back to the meeting')

    const id = meetingOn(office)
    const key = (await club.keys(id)).get(ids.Hana)
    const phone = await openPage(t, browser, club.plenum, `/meeting/${id}/${key}`, { viewport: smallPhone })
    async function assertAnnounced(...lines: string[]): Promise<void> {
      const manner = lines[0] === 'Resolved' ? 'Agreed without a count.' : wasDeclared
      for (const page of [screen, phone])
        for (const line of [...lines, manner])
          await assertInSight(
            page.getByRole('main').getByText(line, { exact: true }).filter({ visible: true }),
          )
    }
    await desk.getByText('1 of 20 present').waitFor()
    await checkIn(
      desk,
      memberNames(14).filter((name) => name !== 'Hana'),
    )
    await goOn(desk, 'Open the meeting')
    await confirm(desk, 'Open it today')
    await takeNotes(desk, '1 Reports', 'A vice-president has resigned.')

    await goOn(desk, 'Next: Election of a vice-president')
    await takeNominations(desk)
    await declare(desk, ['Eli'])
    await assertAnnounced('Elected: Eli')
    await mainButton(desk, 'Record that Eli accepts').waitFor()
    await pressEach(desk, 'More', 'Tasks and timed notes')
    await pick(field(desk, 'Item'), 'Between items')
    await pressEach(desk, 'Add a timed note')
    await write(desk.getByLabel('A recess'), 'After a recess, some stayed away.')
    await saveEntry(desk)
    await pressEach(desk, 'Back to the meeting', 'Next: Motion on a party')

    await mainButton(desk, 'Put to the vote').waitFor()
    await unfoldText(desk, 'More actions')
    await pressEach(desk, 'Edit the item')
    await write(field(desk, 'Wording of the motion'), party('$2,000'))
    await write(field(desk, 'Moved by'), 'Eli')
    await write(field(desk, 'Seconded by'), 'Bo')
    await pressEach(desk, 'Save the item')
    for (const [mover, sum] of [
      ['Cleo', '$1,500'],
      ['Gus', '$1,700'],
    ]) {
      await pressEach(desk, 'Add an amendment')
      await write(desk.getByLabel('Change the motion’s text'), party(sum))
      await write(field(desk, 'Moved by'), mover)
      await goOn(desk, /^Add/, /^Next: amendment/)
      await declare(desk, ['Accepted by the mover'])
      await assertAnnounced('Accepted by the mover', party(sum))
      await goOn(desk, 'Back to the motion')
    }
    await declare(desk, ['Carried'])
    await assertAnnounced('Resolved', party('$1,700'))
    await picture(screen, 'real-screen')
    await assertAccessible(screen, 'a declaration on the big screen')

    for (const item of ['4 Lockers', '5 Shirts']) await takeNotes(desk, item, 'This was discussed.')
    await pressEach(desk, 'More', 'Agenda')
    await addItems(desk, ['Motion to adjourn'])
    await pressEach(desk, 'Close', 'Next: Motion to adjourn')
    await declare(desk, ['Carried'])
    await goOn(desk, 'Next: the end of the meeting', 'Finish the meeting')

    const text = await verifiedText(club, id)
    for (const told of [
      /Chair: Ada Secretary: Sue.*14 present/,
      /Item 1: Reports Notes: A vice-president has resigned/,
      /Bo, proposed by Cleo, seconded by Dag.*Eli, proposed by Fay, seconded by Gus.*Ada, declined.*Fay, declined/,
      /Put forward: Bo and Eli\. Elected: Eli\. Declared by the chair/,
      /After a recess.*Item 3: Motion on a party Moved by: Eli Seconded by: Bo/,
      /Moved by: Cleo .*\[added: 1,500\].*Accepted by the mover.*Moved by: Gus .*\[added: 1,700\].*Accepted by the mover/,
      /Lockers Notes: This was discussed.*Shirts Notes: This was discussed.*Motion to adjourn.*Carried/,
    ])
      assert.match(text, told)
    assert.ok(text.includes(`Resolved: ${party('$1,700')} Carried. ${wasDeclared}`), text)
    assert.equal(occurrences(text, 'Resolved: Up to'), 1)
    assert.doesNotMatch(text, /acclamation|objection|withdr[ae]w|voted|\d+ (for,|against)|Put by Sue/i)
  })
})
