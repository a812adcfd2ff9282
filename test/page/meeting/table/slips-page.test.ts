import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { chooseMajority, confirm, goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop } from '../../../support/in-sight.ts'
import { give, openAsClerk } from '../../../support/officers.ts'
import { field, write } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { occurrences, RealMeeting } from '../../../support/real-meeting.ts'
import {
  addCandidate,
  declare,
  pressEach,
  saveEntry,
  unfoldItem,
  unfoldText,
  verifiedText,
  pressRare,
} from '../../../support/secretary-pages.ts'

suite('a secretary’s slips', { skip: noChromium }, async () => {
  const { club, ids } = await RealMeeting.found({ after }, 4, 'Sue')
  const members = Object.values(ids)
  const { id: group } = await club.ok('POST', '/groups', { name: 'Committee', members })
  const browser = await launchChromium()
  after(() => browser.close())

  /** Opens a meeting, and begins these items or gives these commands. A later socket with its key would race the page's. */
  async function sitDown(t, ...steps: (number | object)[]) {
    const id = await club.schedule(ids.Ada, {
      group,
      table: { items: ['Roof', 'Election of a bosun'], quorum: 0 },
    })
    const { desk, path } = await openAsClerk(club, id)
    await give(
      desk,
      ...members.map((user) => ({ type: 'checkin', user, way: 'paper' })),
      { type: 'open' },
      ...steps.map((step) => (typeof step === 'number' ? { type: 'goto', item: step } : step)),
    )
    await desk.close()
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    async function finish(): Promise<string> {
      await pressEach(page, 'Finish the minutes')
      await confirm(page, 'Finish')
      return await verifiedText(club, id)
    }
    return { page, finish }
  }

  test('the answer on the majority outlasts a corrected count', async (t) => {
    const { page } = await sitDown(t, 1)
    const yes = page.getByRole('radio', { name: /^Change to the club rules/ })
    await write(field(page, 'Decision'), 'Rule 12 is changed to allow dogs.')
    await pressEach(page, 'Count hands')
    await scrollAndPress(yes)
    await pressEach(page, 'Back', 'All 4 in favour', 'Change')
    assert.ok(await yes.isChecked())
    await button(page, 'Count hands').waitFor()
    await button(page, 'Agreed').waitFor({ state: 'detached' })
    await page.getByText(/If the outcome changes, a box.*was annulled/).waitFor()
  })

  test('a changed entry presumes no answer on the club rules', async (t) => {
    const { page } = await sitDown(t, 1)
    await write(field(page, 'Decision'), 'Rule 12 is changed to allow dogs.')
    await pressEach(page, 'All 4 in favour', 'Change', 'Count hands')
    await page.getByRole('radio', { name: /^Change to the club rules/ }).waitFor()
    // The second click of a double click lands on an answer.
    await page.getByText('Ordinary motion').hover()
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    assert.equal(await page.getByRole('radio', { checked: true }).count(), 0)
  })

  test('the minutes claim no majority for what all were in favour of, as nobody was asked', async (t) => {
    const { page, finish } = await sitDown(t, 1)
    await write(field(page, 'Decision'), 'Rule 12 is changed to allow dogs.')
    await pressEach(page, 'All 4 in favour')
    await button(page, 'Change').waitFor()
    const minutes = await finish()
    assert.match(minutes, /4 for, 0 against/)
    assert.doesNotMatch(minutes.split('Rules in force')[0], /needed/i)
  })

  test('sub-items that are taken together get the majority for the club rules', async (t) => {
    const subItems = [
      ['Dogs', 'Rule 12 is struck.'],
      ['Cats', 'Rule 13 is struck.'],
    ].map(([title, text]) => ({ type: 'item', parent: 1, kind: 'motion', title, text }))
    const { page, finish } = await sitDown(t, 1, ...subItems)
    await pressEach(page, 'Take sub-items together', 'Count hands')
    await lookAt(page, 'slips-joint-majority')
    await chooseMajority(page, 'club rules')
    await pressEach(page, 'Back', 'All 4 in favour')
    assert.match(await finish(), /two thirds/i)
  })

  test('an unsaved task or note outlasts another item and a reload, and is named before the end', async (t) => {
    const { page, finish } = await sitDown(t, 1)
    await pressEach(page, 'Add a task')
    await write(field(page, 'Task'), 'Buy <b>tiles</b>')
    await write(field(page, 'Who looks after it'), 'Cleo')
    await pressEach(page, 'Cleo')
    await unfoldItem(page, 'Election')
    await pressRare(page, 'Add a timed note')
    await write(page.getByLabel('A recess'), 'Never mind.')
    await page.reload()
    assert.equal(await page.getByLabel('A recess').inputValue(), 'Never mind.')
    await pressEach(page, 'Back', 'Finish the minutes')
    await assertInSight(page.getByText(/typed, but not saved: 1 Roof$/))
    await lookAt(page, 'slips-unsaved')
    await confirm(page, 'Back')
    await unfoldItem(page, 'Roof')
    await saveEntry(page)
    await page.reload()
    await button(page, 'Add a task').waitFor()
    const text = await finish()
    assert.equal(occurrences(text, 'To do: Buy <b>tiles</b>. Cleo'), 1)
    assert.doesNotMatch(text, /Never mind/)
  })

  test('a press on a guest asks before it takes them out of the minutes', async (t) => {
    const { page, finish } = await sitDown(t, 1)
    for (const [name, answer] of [
      ['Ida', 'Cancel'],
      ['Oops', 'Remove from the minutes'],
    ]) {
      await pressEach(page, 'Add a guest')
      await write(field(page, 'The guest’s name'), name)
      await pressEach(page, 'Mark as present', `${name} (guest)`)
      if (name === 'Ida') await lookAt(page, 'slips-guest')
      await confirm(page, answer)
    }
    const text = await finish()
    assert.match(text, /Guests\W+Ida/)
    assert.doesNotMatch(text, /Oops/)
  })

  test('a motion whose secret ballot was cancelled takes no show of hands at the table', async (t) => {
    const id = await club.schedule(ids.Ada, { group, table: { items: ['Roof'], quorum: 0 } })
    const { desk, path } = await openAsClerk(club, id)
    const motion = { type: 'newpoll', kind: 'motion', minutes: 5 }
    await give(
      desk,
      ...members.map((user) => ({ type: 'checkin', user, way: 'paper' })),
      { type: 'open' },
      { type: 'goto', item: 1 },
      { ...motion, item: 1, purpose: 'motion', question: 'Mend the roof?', manner: 'paper', fewAgree: true },
      { type: 'abortpoll' },
      { ...motion, purpose: 'side', question: 'A break?', declared: { result: 'rejected' } },
    )
    await desk.close()
    const page = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    await assertInSight(button(page, 'Deal with this at the full desk'))
    assert.equal(await button(page, 'All 4 in favour').count(), 0)
  })

  test('the desk opens at the item for which the table was left', async (t) => {
    const { page } = await sitDown(t, 2, 1)
    await unfoldItem(page, 'Election')
    await pressEach(page, 'Deal with this at the full desk')
    await goOn(page, /^Begin.*bosun/)
    await assertInSight(field(page, 'Add candidate'))
  })

  test('a proposer is kept without a press, and a wrong winner is declared anew', async (t) => {
    const { page, finish } = await sitDown(t, 2)
    await pressEach(page, 'Full desk')
    for (const name of ['Bo', 'Cleo']) await addCandidate(page, name)
    await unfoldText(page, 'Who proposed and seconded')
    await write(field(page, 'Proposed by'), 'Dag')
    await goOn(page, 'Close nominations')
    await declare(page, ['Bo'])
    await button(page, 'Record that Bo accepts').waitFor()
    await unfoldText(page, 'More actions')
    await pressRare(page, 'Annul the vote')
    await write(field(page, 'Reason'), 'The wrong name')
    await confirm(page, 'Annul the vote')
    await pressEach(page, 'Vote again')
    await declare(page, ['Cleo'])
    await button(page, 'Record that Cleo accepts').waitFor()
    await pressEach(page, 'More', 'Round a table')
    assert.match(await finish(), /Cleo, proposed by Dag.*does not stand, was: Elected: Bo.*Elected: Cleo/)
  })

  test('further decisions stand side by side, and a changed one keeps none of its first words', async (t) => {
    const { page, finish } = await sitDown(t, 1)
    await write(field(page, 'Decision'), 'To mend it.')
    await pressEach(page, 'All 4 in favour')
    for (const words of ['To ask for quotes.', 'To pay the roofer 300.']) {
      await button(page, 'Change').waitFor()
      await write(field(page, 'A further decision'), words)
      await pressEach(page, 'Put to the vote', 'All 4 in favour')
    }
    await pressEach(page, 'Change')
    await write(field(page, 'Decision'), 'To pay the roofer 350.')
    await pressEach(page, 'All 4 in favour')
    await button(page, /^1\.2 To pay the roofer 350\. Resolved/).waitFor()
    await lookAt(page, 'further-side-by-side')
    assert.doesNotMatch(await finish(), /on the agenda:|1\.1\.1|Item 1\.2: To pay the roofer 300/)
  })
})
