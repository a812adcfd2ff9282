import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, enroll, houseRules, toldOf } from '../../../support/assembly.ts'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import {
  chooseIn,
  chooseRow,
  lookAt,
  radio,
  scrollAndPress,
  tickWords,
  typeIn,
} from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const v1 = { protocols: ['plenum.v1'] }

/** Waits until the table's rows say this. */
async function assertRows(page: Page, expected: string[]): Promise<void> {
  const rows = async (): Promise<string[]> =>
    (await page.locator('.prepare-table tbody tr').allInnerTexts()).map((row) =>
      row.replace(/\s+/g, ' ').trim(),
    )
  await until('the rows', async () => (await rows()).join() === expected.join()).catch(() => undefined)
  assert.deepEqual(await rows(), expected)
}

suite('preparing the agenda in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  /** A chair at the desk of a meeting with rules, and a second chair on a socket. */
  async function begin(t: TestContext, items: object[] = []) {
    const meeting = await createMeetingFixture(sql, plenum, 6, { admins: 2, allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
    const other = await meeting.join(1, v1)
    assert.equal(await ask(other, { type: 'rules', rules: houseRules }), 'done')
    if (items.length > 0) assert.equal(await ask(other, { type: 'items', items }), 'done')
    return { meeting, other, chair: await visit(t, browser, plenum, meeting, 0, { viewport: laptop }) }
  }

  test('a pasted agenda reads as one, asks its doubts, and stores the words that are in view', async (t) => {
    const { chair, meeting } = await begin(t)
    await press(button(chair, 'Write the agenda'))
    await chair.keyboard.insertText(
      [
        'Dear members,\n\nAgenda\n1. Welcome and apologies\n2. Chair’s report',
        '3. Subscriptions\nThe last rise was in 2021.\nMotion: That the subscription be raised to £70.',
        '4. Dress on the green\nMotion: That in Rule 9 “white” be replaced by “club colours”.',
        '5. Approval of\na) the accounts\nb) the budget\n6. Any other business\n\nYours, Nora',
      ].join('\n'),
    )
    for (const key of ['a', 'x', 'v']) await chair.keyboard.press(`Control+${key}`)
    await chair.getByRole('heading', { name: 'Check the agenda' }).waitFor()
    assert.equal(await chair.locator('.agenda-preview select').count(), 0)
    await lookAt(chair, 'agenda-paste-check')
    await chooseRow(chair, 'Subscriptions')
    await scrollAndPress(chair.getByRole('checkbox', { name: 'raised to £70', checked: false }))
    await chair.getByLabel('To be resolved').scrollIntoViewIfNeeded()
    await typeIn(chair.getByLabel('To be resolved'), 'That the subscription be £75.')
    await lookAt(chair, 'agenda-paste-wording')
    // The button leads to each question that has no answer yet.
    await scrollAndPress(button(chair, 'Add 6 items'))
    await press(radio(chair, 'One motion'))
    await scrollAndPress(button(chair, 'Add 6 items'))
    await tickWords(chair, 'Approval of', 'the accounts', 'the budget')
    await chair.getByRole('table', { name: 'Agenda' }).waitFor()
    const stored = await sql`
      select text, background, draft ->> 'majority' majority from plenum.item where meeting_id = ${meeting.id} and kind = 'motion' order by id`
    assert.deepEqual(stored.map(Object.values), [
      ['That the subscription be £75.', 'The last rise was in 2021.', null],
      ['That in Rule 9 “white” be replaced by “club colours”.', null, null],
      ['Approval of\na) the accounts\nb) the budget', null, null],
    ])
  })

  test('the lettered lines of what is made a motion are its wording, or motions of their own', async (t) => {
    const { chair } = await begin(t)
    await press(button(chair, 'Write the agenda'))
    await chair.keyboard.insertText('1. Subscriptions\na) Adults £20\nb) Juniors £5\n2. AOB')
    await chooseRow(chair, 'Subscriptions')
    await chooseIn(chair, 'Kind of “Subscriptions”', 'Motion')
    assert.deepEqual(await chair.locator('.line-ticks label').allTextContents(), [
      'Subscriptions',
      'a) Adults £20',
      'b) Juniors £5',
    ])
    await scrollAndPress(radio(chair, 'Several motions'))
    await scrollAndPress(button(chair, 'Add 4 items'))
    await assertRows(chair, ['1 Subscriptions', '1.1 Adults £20 Motion', '1.2 Juniors £5 Motion', '2 AOB'])
  })

  test('a pasted invitation is shown as understood, added in two clicks, and replaced by a second one', async (t) => {
    const { chair } = await begin(t)
    await press(button(chair, 'Write the agenda'))
    await chair.keyboard.insertText('1. Fees\n2. Trip\n\nOr:\n\n1. Party\n2. Boat')
    await chair.getByRole('group', { name: 'Which lines begin an item?' }).waitFor()
    assert.ok(await chair.getByRole('button', { name: 'Use the ticked lines' }).isDisabled())

    const field = chair.getByLabel('One item per line')
    await field.fill(
      'Dear all,\n\nAgenda\n1. Welcome\n2. Reports\n   a. Board\n   b. Auditors\n3. Fees\n4. Election of the board\n\nYours, Ann',
    )
    await chair.getByRole('list', { name: '6 items were found.' }).waitFor()
    for (const title of ['2.1 Board', 'Auditors']) {
      await chooseRow(chair, title)
      await scrollAndPress(button(chair, 'Join the item above'))
    }
    const preview = chair.getByRole('list', { name: '4 items were found.' })
    await preview.getByText('b. Auditors').waitFor()
    const linesIn = (name: string) => chair.getByRole('group', { name }).getByRole('button').allTextContents()
    assert.deepEqual(await linesIn('Left out'), ['“Agenda”'])
    assert.deepEqual(await linesIn('In the invitation'), ['“Dear all,”', '“Yours, Ann”'])
    await scrollAndPress(chair.getByLabel('Keep the letter’s text'))
    assert.deepEqual(await linesIn('Left out'), ['“Dear all,”', '“Agenda”', '“Yours, Ann”'])
    await scrollAndPress(chair.getByLabel('Keep the letter’s text'))
    await chooseRow(chair, 'Fees')
    await preview.getByLabel('Kind of “Fees”').selectOption('Motion')
    await lookAt(chair, 'agenda-paste')
    await scrollAndPress(button(chair, 'Add 4 items'))
    const [fees, board] = ['Fees Motion', 'Election of the board Election: 1 seat, 0 names most votes']
    await assertRows(chair, ['1 Welcome', '2 Reports Report', `3 ${fees}`, `4 ${board}`])
    await button(chair, '3 Fees').hover()
    await press(button(chair, 'Move “Fees” down'))
    await assertRows(chair, ['1 Welcome', '2 Reports Report', `3 ${board}`, `4 ${fees}`])

    await press(button(chair, 'Add items'))
    await chair.keyboard.insertText('TOP 1 Welcome\nTOP 2 Fees\nTOP 4 Trip')
    await scrollAndPress(button(chair, 'Use these 3 items'))
    await press(chair.getByLabel('Replace the current agenda'))
    await chair.getByText('(4 in the invitation)').waitFor()
    await press(button(chair, 'Replace the agenda'))
    const dialog = chair.getByRole('dialog', { name: 'Replace the agenda?' })
    await dialog.waitFor()
    assert.deepEqual(await dialog.getByRole('listitem').allTextContents(), [
      'Reports',
      'Election of the board',
    ])
    await press(button(dialog, 'Replace the agenda'))
    await assertRows(chair, ['1 Welcome', `2 ${fees}`, '3 Trip'])

    await press(button(chair, '1 Welcome'))
    await press(button(chair, 'Delete'))
    await press(button(chair.getByRole('dialog'), 'Delete'))
    await assertRows(chair, [`1 ${fees}`, '2 Trip'])
  })

  test('an agenda that is pasted again keeps the words of its motions', async (t) => {
    const { chair } = await begin(t)
    const pasted = '1. Fees go up next year\nThe hall costs more.\n2. Motion on the roof\nWe mend it.\n3. AOB'
    const resolved = chair.locator('.agenda-preview .quoted')
    await press(button(chair, 'Write the agenda'))
    await chair.keyboard.insertText(pasted)
    await chooseRow(chair, 'Fees go up')
    await chair.getByLabel('Kind of “Fees go up').selectOption('Motion')
    await chooseRow(chair, 'the roof')
    await chair.getByLabel('To be resolved').fill('We mend it.')
    await scrollAndPress(button(chair, 'Add 3 items'))
    await tickWords(chair, 'Fees go up', 'The hall')
    await press(button(chair, 'Add items'))
    await chair.keyboard.insertText(pasted)
    await press(chair.getByLabel('Replace the current agenda'))
    await button(chair, 'Replace the agenda').waitFor()
    assert.deepEqual(await resolved.allTextContents(), [
      'Fees go up next year\nThe hall costs more.',
      'We mend it.',
    ])
  })

  test('the preview guesses no majority, and keeps one that is chosen', async (t) => {
    const { chair, meeting } = await begin(t)
    await press(button(chair, 'Write the agenda'))
    await chair.keyboard.insertText('1. Änderung von § 5 der Satzung\n2. Amendment to Rule 4')
    await button(chair, '1 Änderung von § 5 der Satzung Motion').waitFor()
    await chooseRow(chair, 'Rule 4')
    await chair.getByLabel('Majority for').selectOption('statutes')
    await button(chair, '2 Amendment to Rule 4 Motion · two thirds').waitFor()
    await lookAt(chair, 'agenda-paste-majorities')
    await scrollAndPress(button(chair, 'Add 2 items'))
    await chair.getByRole('table', { name: 'Agenda' }).waitFor()
    const stored = await sql`select draft from plenum.item where meeting_id = ${meeting.id} order by id`
    assert.deepEqual(
      stored.map(({ draft }) => draft?.majority),
      [undefined, 'statutes'],
    )
  })

  test('an item becomes a motion or a secret election without scrolling, and Cancel keeps nothing', async (t) => {
    const { meeting, other, chair } = await begin(t, [{ title: 'Annual fee' }, { title: 'The board' }])
    await press(button(chair, '1 Annual fee'))
    await chair.keyboard.insertText('The fee rises to 120 euros.')
    await press(radio(chair, 'Motion'))
    await lookAt(chair, 'agenda-motion')
    await press(button(chair, 'Save the item'))
    await toldOf(other, 'agenda', ({ items }) =>
      items.some(({ text }) => text === 'The fee rises to 120 euros.'),
    )

    await press(button(chair, '2 The board'))
    await press(radio(chair, 'Election'))
    await chair.getByLabel('Seats').selectOption('2')
    await press(button(chair, 'Allow secret ballots in the rules'))
    await chair.getByRole('radio', { name: 'Secret ballot', disabled: false }).waitFor()
    await press(radio(chair, 'Secret ballot'))
    await typeIn(chair.getByLabel('Add candidate'), meeting.name(4))
    await press(button(chair.getByRole('group', { name: 'Candidates' }), meeting.name(4)))
    await chair.keyboard.insertText('Ada Outsider')
    await chair.keyboard.press('Enter')
    await lookAt(chair, 'agenda-election')
    await press(button(chair, 'Save the item'))
    const rows = ['1 Annual fee Motion', '2 The board Election: 2 seats, 2 names most votes secret']
    await assertRows(chair, rows)
    const [stored] = await sql`select candidates from plenum.item where meeting_id = ${meeting.id} and id = 2`
    assert.deepEqual(stored?.['candidates'], [
      { user: meeting.user(4), name: meeting.name(4), stands: true },
      { user: null, name: 'Ada Outsider', stands: true },
    ])

    await press(button(chair, '2 The board'))
    await press(button(chair, 'Remove Ada Outsider'))
    await press(radio(chair, 'Report'))
    await press(button(chair, 'Cancel'))
    await assertRows(chair, rows)
    const draft = { question: '', kind: 'motion', majority: 'statutes', barred: [meeting.user(2)] }
    assert.equal(await ask(other, { type: 'item', item: 1, draft }), 'done')
    await assertRows(chair, ['1 Annual fee Motion two thirds 1 barred', rows[1] ?? ''])
    await lookAt(chair, 'agenda-table')
  })

  test('members’ items and amendments wait for the chair, and a refused form keeps what was typed', async (t) => {
    const original = 'The fee rises to 120 euros.'
    const { meeting, chair } = await begin(t, [{ title: 'Fee', kind: 'motion', text: original }])
    const member = await meeting.join(2, v1)
    assert.equal(await ask(member, { type: 'propose', title: 'Summer party' }), 'done')
    assert.equal(
      await ask(member, { type: 'amend', item: 1, original, text: original.replace('120', '110') }),
      'done',
    )
    const waiting = chair.getByRole('list', { name: 'Proposed by members' })
    assert.equal(await waiting.getByRole('deletion').innerText(), '120')
    assert.equal(await waiting.getByRole('insertion').innerText(), '110')
    await lookAt(chair, 'agenda-proposals')
    await press(button(chair, 'Decline “Summer party”'))
    await press(button(chair, 'Accept “Fee: 120 → 110”'))
    await assertRows(chair, [
      '1 Fee Motion',
      '1.1 Fee: 120 → 110 Amendment more than half',
      'Summer party declined',
    ])

    await press(button(chair, '1 Fee'))
    await typeIn(chair.getByLabel('Title'), 'Annual fee')
    await press(radio(chair, 'Report'))
    await press(button(chair, 'Save the item'))
    await chair
      .getByRole('alert')
      .getByText(/amendment needs/)
      .waitFor()
    assert.equal(await chair.getByLabel('Title').inputValue(), 'Annual fee')
  })

  test('a secretary adds an absent member as a candidate, under More', async (t) => {
    const { meeting, other } = await begin(t, [{ title: 'Treasurer', kind: 'election' }])
    assert.equal(await ask(other, { type: 'appoint', user: meeting.user(2), role: 'secretary' }), 'done')
    assert.equal(await ask(await meeting.join(3, v1), { type: 'members', search: '' }), 'Permission denied')
    const secretary = await visit(t, browser, plenum, meeting, 2, { viewport: laptop })
    await press(button(secretary, 'More'))
    await press(button(secretary, 'Agenda'))
    await press(button(secretary.getByRole('table'), '1 Treasurer'))
    await typeIn(secretary.getByLabel('Add candidate'), meeting.name(5))
    await press(button(secretary, meeting.name(5)))
    await picture(secretary, 'agenda-secretary')
    await scrollAndPress(button(secretary, 'Save the item'))
    await toldOf(other, 'agenda', ({ items }) => items[0]?.candidates?.[0]?.user === meeting.user(5))
  })

  test('among a hundred items the last is put first in one step, and the chair goes on from there', async (t) => {
    const { chair } = await begin(
      t,
      Array.from({ length: 100 }, (_, at) => ({ title: `Matter ${at + 1}` })),
    )
    await scrollAndPress(button(chair, '100 Matter 100'))
    await chair.getByLabel('Place on the agenda').selectOption('before 1 Matter 1')
    await press(button(chair, 'Save the item'))
    await button(chair, '1 Matter 100').and(chair.locator(':focus')).waitFor()
  })
})
