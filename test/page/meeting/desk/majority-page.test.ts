import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { presets } from '../../../../src/meeting/assembly/presets.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { chooseMajority, confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { openAsClerk } from '../../../support/officers.ts'
import { addOrganiser } from '../../../support/organisers.ts'
import { lookAt, scrollAndPress, tickWords } from '../../../support/preparing.ts'
import { election, motion, RealMeeting } from '../../../support/real-meeting.ts'
import { pressEach, pressRare } from '../../../support/secretary-pages.ts'

const [simple, ofRules] = [/Ordinary motion/, /club rules/]
const dogs = motion('Dogs', 'Rule 12 is changed to allow dogs.')

/** Nothing is chosen or marked, and the button only leads to the question. */
async function assertAsks(control: Locator): Promise<void> {
  const question = control.page().getByRole('group', { name: 'Which majority does it need?' })
  await scrollAndPress(control)
  await assertInSight(question.getByText('Choose the majority first'))
  assert.equal(await question.locator(':checked, .tag').count(), 0)
}

async function demandCount(page: Page): Promise<void> {
  await pressRare(page, 'Record a demand for a count')
  await page.getByLabel('Who demands it').fill('Hana')
  await confirm(page, 'Record it')
}

/** Presses "Back", and the same place again once `shown` is there. */
async function pressBackTwice(page: Page, shown: Locator): Promise<void> {
  const back = button(page, 'Back')
  await back.scrollIntoViewIfNeeded()
  const { x, y, width, height } = await back.boundingBox()
  await press(back)
  await shown.waitFor()
  await page.mouse.click(x + width / 2, y + height / 2)
}

suite('the question on the majority', { skip: noChromium }, async () => {
  const meeting = await RealMeeting.found({ after }, 13, 'Sue')
  const { club, ids } = meeting
  const tom = await addOrganiser(club, { name: 'Tom', role: 'administrator' })
  const browser = await launchChromium()
  after(() => browser.close())

  async function deskOf(t: TestContext, items: object[], rules = {}): Promise<Page> {
    await meeting.call(items, rules)
    const { path } = await openAsClerk(tom, meeting.id)
    return await openPage(t, browser, club.plenum, path, { viewport: laptop })
  }

  async function begin(): Promise<void> {
    await meeting.open(...Object.keys(ids))
    await meeting.give({ type: 'goto', item: 1 })
  }

  /** Starts the vote, whose figures then come from another desk. */
  async function count(page: Page, tally: number[]): Promise<void> {
    const known = new Set(meeting.desk.frames)
    await press(mainButton(page, 'Start the vote'))
    const { id: poll } = (await meeting.desk.next('poll', (one) => !known.has(one) && one.data !== null)).data
    const papers = tally.reduce((sum, votes) => sum + votes)
    await meeting.give(
      { type: 'papercount', poll, totals: { papers, tally } },
      { type: 'confirmcount', poll, version: 1 },
    )
  }

  async function countUnder(page: Page, majority: string | RegExp, yes: number, no: number): Promise<void> {
    await press(mainButton(page, 'Choose the majority'))
    const question = page.locator('.majority-question:focus')
    await assertInSight(question.getByText('Which majority does it need?'))
    assert.equal(await question.locator(':checked, .tag, .fault').count(), 0)
    const option = question.locator('label').first()
    assert.notEqual(await option.evaluate((one) => getComputedStyle(one).boxShadow), 'none')
    await picture(page, 'majority-choose')
    await chooseMajority(page, majority)
    await count(page, [yes, no, 0])
  }

  async function assertMinutes(...passages: RegExp[]): Promise<number> {
    const { short, facts } = await meeting.finish()
    for (const passage of passages) assert.match(short.replaceAll(/\s+/g, ' '), passage)
    assert.doesNotMatch(short, /differ/)
    return facts.polls.length
  }

  test('neither pasted words nor a heading answer it', async (t) => {
    const page = await deskOf(t, [])
    await press(button(page, 'Add items').first())
    const agenda = [
      '1. Quorum',
      '   This would amend clause 9 of the constitution.',
      '   Motion: That the quorum be ten members.',
      '2. Motion to sell the lower field (needs a two-thirds majority)',
      '3. Changes to the constitution',
      '4. New constitution',
    ]
    await page.getByLabel(/^One item per line/).fill(agenda.join('\n'))
    await goOn(page, 'Add 4 items')
    await tickWords(page, 'That the quorum')
    await page.getByRole('table', { name: 'Agenda' }).waitFor()
    await begin()
    for (const next of [/^Next: .*lower field/, 'Next: Changes to the constitution']) {
      await goOn(page, 'Put to the vote')
      await countUnder(page, ofRules, 3, 2)
      await goOn(page, next)
    }
    for (const [heading, title, words, majority] of [
      ['Changes to the constitution', 'Size of the committee', 'The committee has seven members.', ofRules],
      ['New constitution', 'Printing', 'The new constitution is printed for 200.', simple],
    ] as const) {
      await page.getByRole('heading', { name: heading }).waitFor()
      await pressRare(page, 'Add a sub-item')
      await page.getByLabel('Title').fill(title)
      await page.getByLabel('Wording of the motion').fill(words)
      await lookAt(page, 'majority-sub-item')
      await press(button(page, 'Save the item'))
      await meeting.desk.next('agenda', ({ data }) => data.items.some((one) => one.title === title))
      await meeting.take(title)
      await page.getByRole('heading', { name: title }).waitFor()
      await goOn(page, 'Put to the vote')
      await countUnder(page, majority, 8, 5)
      await meeting.take('New constitution')
    }
    await assertMinutes(
      /Rejected: That the quorum be ten members\. 3 for, 2 against[^;]*; two thirds/,
      /lower field[^;]*Rejected[^;]*3 for, 2 against[^;]*; two thirds/,
      /Rejected: The committee has seven members\. 8 for, 5 against; two thirds/,
      /Resolved: The new constitution is printed for 200\. 8 for, 5 against; a simple majority was needed/,
    )
  })

  test('a demanded count waits for it, at the desk and at the table', async (t) => {
    const page = await deskOf(t, [dogs, motion('Cats', 'Rule 13 is changed to allow cats.')])
    await begin()
    await press(button(page, 'Agree without a vote'))
    await demandCount(page)
    await goOn(page, 'Hold a count')
    await countUnder(page, ofRules, 7, 5)
    await goOn(page, 'Next: Cats')
    await pressEach(page, 'More', 'Round a table', 'Agreed')
    await demandCount(page)
    await assertAsks(button(page, 'Hold a count'))
    await lookAt(page, 'majority-table')
    await chooseMajority(page, ofRules)
    await pressEach(page, 'Hold a count', 'Count hands')
    for (const [n, hands] of ['8', '5'].entries()) await page.locator('.table-hands input').nth(n).fill(hands)
    await pressEach(page, 'Record the vote')
    await page.getByText('Rejected 8–5').waitFor()
    await assertMinutes(
      /Rejected: Rule 12 is changed to allow dogs\. 7 for, 5 against[^;]*; two thirds/,
      /Rejected: Rule 13 is changed to allow cats\. 8 for, 5 against; two thirds/,
    )
  })

  test('French co-owners choose among their articles', async (t) => {
    const items = [
      motion('Désignation du syndic', 'Le cabinet Roux est désigné.'),
      motion('Vente de la loge (article 26)', 'La loge est vendue.'),
      motion('Comptes (article 24)', 'Les comptes sont approuvés.'),
    ]
    const page = await deskOf(t, items, presets['fr-copro'])
    await begin()
    await goOn(page, 'Put to the vote')
    await lookAt(page, 'majority-articles')
    assert.deepEqual(await page.locator('.majority-question bdi').allInnerTexts(), [
      'Article 24',
      'Article 25',
      'Article 26',
    ])
    await countUnder(page, 'Article 25', 6, 2)
    await goOn(page, /^Next: Vente/, 'Put to the vote')
    await countUnder(page, 'Article 26', 8, 2)
    await goOn(page, /^Next: Comptes/, 'Put to the vote')
    await countUnder(page, 'Article 24', 6, 2)
    await assertMinutes(/Rejected: Le cabinet Roux/, /Rejected: La loge/, /Resolved: Les comptes/)
  })

  test('three German rivals get a run-off, and a second press on "Back" decides nothing', async (t) => {
    const page = await deskOf(t, [election('Treasurer'), dogs], presets.de)
    await begin()
    for (const name of ['Bo', 'Cleo', 'Dag']) await meeting.nominate('Treasurer', name)
    await button(page, 'Remove Dag').waitFor()
    await goOn(page, 'Close nominations')
    await count(page, [6, 4, 3])
    await goOn(page, 'Hold a run-off')
    await count(page, [6, 7])
    await goOn(page, 'Record that Cleo accepts', 'Next: Dogs')
    for (const viewport of [smallPhone, laptop]) {
      await page.setViewportSize(viewport)
      await goOn(page, 'Put to the vote')
      await pressBackTwice(page, button(page, 'Agree without a vote'))
      // The main button has taken that place, and has only opened the review again.
      await press(button(page, 'Back'))
    }
    assert.equal(await assertMinutes(/Elected: Cleo/), 2)
  })
})
