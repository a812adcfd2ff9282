import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, openPage, picture, servePages, visit } from '../../../support/browser.ts'
import { askAll, atDesk, castAll, confirm, goOn, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, radio, scrollAndPress } from '../../../support/preparing.ts'
import { paragraphOf, programme } from '../../../support/programme.ts'
import { secretRules } from '../../../support/secret-vote.ts'

suite('a long motion on the pages', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const text = programme(30, 2)
  const amendment = (to: string) => ({
    type: 'amend',
    item: 1,
    original: text,
    text: text.replace('1024', to),
  })

  async function meetingWith(t, ...amendments: object[]) {
    const desk = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'items', items: [{ kind: 'motion', title: 'Programme', text }] },
      { type: 'open' },
      ...amendments,
      { type: 'goto', item: 1 },
    ])
    const phone = await visit(t, served.browser, served.plenum, desk.meeting, 6, { viewport: smallPhone })
    return { ...desk, phone }
  }

  test('a member picks a paragraph, and a refusal stands beside the button', async (t) => {
    const { phone, chair } = await meetingWith(t)
    await scrollAndPress(button(phone, 'Move an amendment'))
    await lookAt(phone, 'passages-pick')
    await scrollAndPress(button(phone, 'Amend paragraph 24'))
    const field = phone.getByLabel('Edit the text')
    assert.equal(await field.inputValue(), paragraphOf(24, 2))
    await field.fill(paragraphOf(24, 2).replace(' ', '  '))
    await press(button(phone, 'Move it'))
    await assertInSight(phone.getByText('changes nothing'), button(phone, 'Move it'))
    await field.fill(paragraphOf(24, 2).replace('1024', '4500'))
    await phone.getByLabel('Your reason').fill('Prices have risen.')
    await lookAt(phone, 'passages-amend')
    await press(button(phone, 'Move it'))
    await goOn(chair, /1024 → 4500/)
    await assertInSight(chair.locator('ins', { hasText: '4500' }), chair.getByText('Prices have risen.'))
  })

  test('the desk enters a recommendation and a speaking time, and the ballot explains a question of her own', async (t) => {
    const { phone, chair } = await meetingWith(t)
    await scrollAndPress(button(chair, 'Options'))
    await chair.getByLabel('Speaking time').selectOption('1 minute')
    await lookAt(chair, 'passages-time')
    await phone.getByText('The speaking time is 60 seconds').first().waitFor({ state: 'attached' })
    await press(button(chair, 'Back to the meeting'))
    await scrollAndPress(chair.getByText('More actions'))
    await scrollAndPress(button(chair, 'Edit the item'))
    await scrollAndPress(chair.locator('summary', { hasText: 'Recommendation' }))
    await scrollAndPress(radio(chair, 'Reject'))
    await chair.getByLabel('Recommended by').fill('the committee')
    await lookAt(chair, 'passages-recommend')
    await scrollAndPress(button(chair, 'Save the item'))
    await assertInSight(phone.getByText('Recommendation of the committee: reject the motion.'))
    await goOn(chair, 'Put to the vote')
    await chair.getByLabel('Question').fill('Do you follow the committee?')
    await goOn(chair, 'Start the vote')
    await assertInSight(phone.getByText('“Yes” adopts the motion.'), radio(phone, 'Yes'))
    await picture(phone, 'passages-adopts-phone')
  })

  const accepted = (item: number) => ({
    ...{ type: 'newpoll', kind: 'motion', question: `Accept ${item}`, minutes: 5, item },
    ...{ purpose: 'amendment', anyway: true, declared: { result: 'accepted' } },
  })
  const openScreen = (t, meeting) =>
    openPage(t, served.browser, served.plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`, {
      viewport: laptop,
    })

  test('two changes are named by their paragraphs, which keep their numbers, and everybody sees both', async (t) => {
    const { meeting, chair, phone } = await meetingWith(
      t,
      { ...amendment(''), title: 'Walk', text: `We walk.\n${text}` },
      { ...amendment(''), mover: 'Dan Eng', text: text.replace('1010', '2500').replace('1012', '40') },
      accepted(2),
    )
    const screen = await openScreen(t, meeting)
    await goOn(chair, /Paragraphs 10 and 12 · Dan Eng/)
    await assertInSight(phone.getByRole('heading', { name: 'Paragraphs 10 and 12 · Dan Eng' }))
    await picture(phone, 'passages-two-debate-phone')
    await goOn(chair, 'Vote on the amendment', 'Start the vote')
    await assertInSight(radio(phone, 'Yes'), radio(phone, 'Abstain'))
    for (const [where, page] of Object.entries({ phone, screen, desk: chair })) {
      await picture(page, `passages-two-${where}`)
      const shown = (words: string) =>
        page.locator('.changes').getByText(words, { exact: true }).filter({ visible: true })
      await assertInSight(...['Paragraph 10', '2500', 'Paragraph 12', '40'].map(shown))
    }
  })

  test('a ballot and the big screen say how much they leave out', async (t) => {
    const { meeting, chair, phone } = await meetingWith(t, {
      ...amendment(''),
      text: text.replaceAll('pays', 'asks'),
    })
    const screen = await openScreen(t, meeting)
    await assertInSight(screen.getByText(/^[6-9]\d more lines: read on/))
    await picture(screen, 'passages-long-screen')
    await goOn(chair, /Paragraphs 1, /, 'Vote on the amendment', 'Start the vote')
    const more = [phone, screen].map((page) => page.getByText(/\d+ more changes/))
    await assertInSight(more[0], radio(phone, 'Yes'), radio(phone, 'Abstain'))
    await assertInSight(more[1], screen.getByText('Vote now'))
    await picture(phone, 'passages-many-phone')
    await picture(screen, 'passages-many-screen')
    await press(button(phone, 'Read the whole text'))
    assert.equal(await phone.locator('.vote ins').filter({ visible: true }).count(), 30)
  })

  test('an addition follows the one that was carried at its place, and its ballot shows that', async (t) => {
    const adding = (words: string) => ({ ...amendment(''), text: `${text}\n${words}` })
    const { chair, phone } = await meetingWith(t, adding('We sing.'), adding('We dance.'), accepted(2))
    await goOn(chair, /1\.2 After paragraph 30/, 'Vote on the amendment', 'Start the vote')
    await assertInSight(
      phone.locator('.vote [data-number="30a"]', { hasText: 'We sing.' }).first(),
      phone.locator('.vote ins'),
    )
    await picture(phone, 'passages-added-phone')
  })

  test('a member discards a draft', async (t) => {
    const { phone } = await meetingWith(t)
    await scrollAndPress(button(phone, 'Move an amendment'))
    await scrollAndPress(button(phone, 'Amend paragraph 2'))
    await phone.getByLabel('Edit the text').fill('Nothing.')
    await scrollAndPress(button(phone, 'Discard this draft'))
    await scrollAndPress(button(phone, 'Amend paragraph 3'))
    assert.equal(await phone.getByLabel('Edit the text').inputValue(), paragraphOf(3, 2))
  })

  test('a short motion is whole on its ballot, with the wording that it would replace', async (t) => {
    const rule = (days: number) =>
      `§ 7 Notice\nThe board calls the annual meeting by letter or by e-mail, at least ${days} days before it, and sends the agenda and all motions with that call.`
    const { meeting, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', kind: 'motion', title: 'Notice', text: rule(21), presentWording: rule(14) },
      { type: 'open' },
      { type: 'goto', item: 1 },
    ])
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    const screen = await openScreen(t, meeting)
    for (const [where, page] of Object.entries({ phone, screen, desk: chair })) {
      await assertInSight(page.locator('del', { hasText: '14' }), page.locator('ins', { hasText: '21' }))
      await picture(page, `passages-rules-${where}`)
    }
    await goOn(chair, 'Put to the vote', 'Start the vote')
    await assertInSight(radio(phone, 'Abstain'), phone.getByText('Changes to the present wording'))
    await picture(phone, 'passages-rules-ballot')
    assert.ok(
      await phone.locator('.vote .clipped').evaluate((one) => one.scrollHeight <= one.clientHeight + 2),
    )
  })

  test('a member whose paragraph has changed under their draft words it anew', async (t) => {
    const { phone, meeting } = await meetingWith(t)
    await scrollAndPress(button(phone, 'Move an amendment'))
    await scrollAndPress(button(phone, 'Amend paragraph 24'))
    const field = phone.getByLabel('Edit the text')
    await field.fill(paragraphOf(24, 2).replace('walks a year', 'walks a month'))
    await askAll(await meeting.join(0, v1), { type: 'item', item: 1, text: text.replace('1024', '4500') })
    await assertInSight(
      phone.getByText('The motion has changed.'),
      phone.locator('ins', { hasText: 'month' }),
    )
    const present = paragraphOf(24, 2).replace('1024', '4500')
    assert.equal(await field.inputValue(), present)
    await lookAt(phone, 'passages-outdated')
    await field.fill(present.replace('walks a year', 'walks a week'))
    assert.deepEqual(await phone.locator('.step-text ins').allTextContents(), ['month', 'week'])
  })

  test('the chair words only the paragraph that has changed, and the amendment keeps its other changes', async (t) => {
    const both = text.replace('1024', '3500').replace('1003', '7')
    const { chair, phone } = await meetingWith(
      t,
      amendment('4500'),
      { ...amendment(''), title: 'Both', text: both },
      accepted(2),
      { type: 'item', item: 1, text: text.replace('1024', '4500') },
    )
    await goOn(chair, /Both/)
    const field = chair.getByLabel('Change the present words')
    assert.equal(await field.inputValue(), paragraphOf(24, 2).replace('1024', '4500'))
    await field.fill(paragraphOf(24, 2).replace('1024', '3500'))
    await goOn(chair, 'Word it like this', 'Vote on the amendment', 'Start the vote')
    await radio(phone, 'Yes').waitFor()
    assert.deepEqual(await phone.locator('.vote .changes :is(del, ins)').allTextContents(), [
      '1003',
      '7',
      '4500',
      '3500',
    ])
  })

  test('each field has its number and the mover’s change, and the chair is asked before one is dropped', async (t) => {
    const figures = (first: string, second: string) => text.replace('1010', first).replace('1024', second)
    const { chair } = await meetingWith(
      t,
      { ...amendment(''), text: `${figures('11', '22').replace('1003', '7')}\nWe sing.` },
      { type: 'item', item: 1, text: `We walk.\n${figures('55', '66')}` },
    )
    await goOn(chair, /Paragraph 3, paragraph 10, paragraph 24,? and after paragraph 30/)
    const fieldOf = (number: number) => chair.getByLabel(`Paragraph ${number} · Change the present words`)
    for (const [number, added] of [
      [10, '11'],
      [24, '22'],
    ] as const) {
      const passage = fieldOf(number).locator('xpath=../preceding-sibling::p[1]')
      assert.deepEqual(await passage.locator('ins').allTextContents(), [added])
    }
    await lookAt(chair, 'passages-fields')
    await fieldOf(10).fill(paragraphOf(10, 2).replace('1010', '11'))
    await goOn(chair, 'Word it like this')
    await chair.getByRole('dialog').getByText('One field is unchanged').waitFor()
    await lookAt(chair, 'passages-unchanged')
    await confirm(chair, 'Word it like this')
    await button(chair, 'Vote on the amendment').waitFor()
  })

  test('once its competitor is carried, an amendment stands as it was moved until the chair has worded it', async (t) => {
    const { meeting, members, chair, phone } = await meetingWith(
      t,
      amendment('4500'),
      amendment('3500'),
      amendment('1'),
    )
    const screen = await openScreen(t, meeting)
    async function assertPassage(name: string, struck: string, added: string): Promise<void> {
      for (const [where, page] of Object.entries({ phone, screen, desk: chair })) {
        await picture(page, `passages-${name}-${where}`)
        const marks = [page.locator('del', { hasText: struck }), page.locator('ins', { hasText: added })]
        await assertInSight(
          ...[...marks, page.getByText('Paragraph 24')].map((one) => one.filter({ visible: true }).first()),
        )
      }
    }
    await screen.getByText('1001 maps').waitFor()
    await picture(screen, 'passages-motion-screen')
    await goOn(chair, /1024 → 4500/)
    await assertInSight(chair.getByText('Same paragraph as 1.2 and 1.3'))
    await goOn(chair, 'Vote on the amendment')
    await lookAt(chair, 'passages-review')
    await goOn(chair, 'Start the vote')
    await assertInSight(radio(phone, 'Yes'))
    await assertPassage('first', '1024', '4500')
    await castAll(members, /4500/, [0, 0, 0, 0, 1])
    await goOn(chair, 'End and count')
    await confirm(chair, 'End and count')
    await goOn(chair, 'Back to the motion')
    for (const page of [phone, screen])
      await page.locator('.numbered', { hasText: 'pays for 4500' }).waitFor({ state: 'attached' })
    await lookAt(chair, 'passages-confirm')
    await goOn(chair, /^Confirm/, /1024 → 3500/)
    await assertInSight(chair.getByText('1.1 was carried.'))
    await assertPassage('overtaken', '1024', '3500')
    await assertInSight(button(chair, 'Change the text first', { disabled: true }), button(chair, 'It falls'))
    await lookAt(chair, 'passages-overtaken')
    const field = chair.getByLabel('Change the present words')
    assert.equal(await field.inputValue(), paragraphOf(24, 2).replace('1024', '4500'))
    await field.fill(paragraphOf(24, 2).replace('1024', '3500'))
    await assertInSight(chair.locator('del', { hasText: '4500' }))
    await lookAt(chair, 'passages-worded')
    await goOn(chair, 'Word it like this', 'Vote on the amendment', 'Start the vote')
    await assertInSight(radio(phone, 'Yes'))
    await assertPassage('second', '4500', '3500')
    await castAll(members, /4500 → 3500/, [1, 1, 1, 1, 0])
    await goOn(chair, 'End and count')
    await confirm(chair, 'End and count')
    await goOn(chair, /1024 → 1$/)
    await press(button(chair, 'It falls'))
    await confirm(chair, 'It falls')
    await assertInSight(chair.locator('.desk-agenda').getByText('fallen'))
  })
})
