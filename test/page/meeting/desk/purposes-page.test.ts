import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, openPage, picture, servePages, visit } from '../../../support/browser.ts'
import {
  chooseMajority,
  atDesk,
  castAll,
  confirm,
  goOn,
  mainButton,
  pollOf,
} from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { secretRules } from '../../../support/secret-vote.ts'

const motion = (title: string, text: string, level = 2) => ({ title, text, kind: 'motion', level })
const shown = (page, text: string | RegExp) =>
  page.getByText(text, { exact: true }).filter({ visible: true }).first()

async function pressInMore(chair, name: string): Promise<void> {
  await scrollAndPress(chair.getByText('More actions'))
  await scrollAndPress(button(chair, name))
}

suite('a motion, its clauses and its rivals on the pages', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  /** A meeting at its first item, with a phone and the big screen. */
  async function meetingOn(t, items: object[]) {
    const { browser, plenum } = served
    const desk = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'items', items },
      { type: 'open' },
      { type: 'goto', item: 1 },
    ])
    const { meeting, members, chair } = desk
    const phone = await visit(t, browser, plenum, meeting, 6, { viewport: smallPhone })
    const hall = `/meeting/${meeting.id}/${meeting.key(0)}/hall`
    const screen = await openPage(t, browser, plenum, hall, { viewport: laptop })
    async function count(question: RegExp, votes: number[]): Promise<void> {
      await castAll(members, question, votes)
      await goOn(chair, 'End and count')
      await confirm(chair, 'End and count')
    }
    async function assertShown(name: string, ...texts: (string | RegExp)[]): Promise<void> {
      for (const [where, page] of Object.entries({ phone, screen, desk: chair })) {
        await assertInSight(...texts.map((text) => shown(page, text)))
        await picture(page, `purposes-${name}-${where}`)
      }
    }
    async function assertNowhere(text: RegExp): Promise<void> {
      for (const page of [phone, screen, chair])
        assert.deepEqual(
          await page
            .locator('main, .desk-agenda, .afterwards')
            .getByText(text)
            .filter({ visible: true })
            .allInnerTexts(),
          [],
        )
    }
    return { ...desk, phone, count, assertShown, assertNowhere }
  }

  test('two clauses are carried and the whole fails: nothing is resolved', async (t) => {
    const [dig, loan] = ['A pond is dug.', 'The society borrows £20,000.']
    const items = [motion('Pond', '', 1), motion('Digging', dig), motion('Loan', loan), { title: 'Hens' }]
    const { chair, count, assertShown, assertNowhere } = await meetingOn(t, items)
    await assertInSight(mainButton(chair, 'Next: Digging'))
    await lookAt(chair, 'purposes-pond-start')
    await goOn(chair, 'Next: Digging', 'Put to the vote', 'Start the vote')
    await count(/^Digging$/, [0, 0, 0, 0, 1])
    await assertShown('clause', 'Clause agreed', dig)
    await goOn(chair, 'Next: Loan', 'Put to the vote', 'Start the vote')
    await count(/^Loan$/, [0, 0, 0, 1, 1])
    await goOn(chair, 'Back to the motion')

    await mainButton(chair, 'Put the whole motion').waitFor()
    await press(button(chair, '2 Hens'))
    await goOn(chair, 'Begin: Hens')
    await assertInSight(chair.getByText('Leave this motion undecided?'))
    await confirm(chair, 'Back')
    await press(button(chair, 'Back'))

    await goOn(chair, 'Put the whole motion')
    assert.equal(await chair.getByLabel('Words that are resolved').inputValue(), `Pond\n${dig}\n${loan}`)
    await lookAt(chair, 'purposes-pond-whole')
    await goOn(chair, 'Start the vote')
    await count(/^Pond$/, [0, 1, 1, 1, 1])
    await assertShown('pond', 'Rejected', /^Pond\sA pond is dug.\sThe society borrows/)
    await goOn(chair, 'Next: Hens', 'Next: the end of the meeting', 'Finish the meeting')
    await assertShown(
      'pond-end',
      'The meeting is finished',
      'Rejected',
      /^Pond\sA pond is dug.\sThe society borrows/,
    )
    await assertNowhere(/^(Resolved|Carried)/)
  })

  test('a rival that only leads is not resolved, and gets a yes or a no', async (t) => {
    const rivals = [
      motion('Sell', 'The hut is sold.'),
      motion('Mend', 'It is mended.'),
      motion('Rebuild', 'It is rebuilt.'),
    ]
    const desk = await meetingOn(t, [{ title: 'The hut' }, ...rivals, { title: 'Hens' }])
    const { chair, count, assertShown, assertNowhere } = desk
    await pressInMore(chair, 'Choose among the sub-items')
    await chooseMajority(chair, 'Simple majority')
    await goOn(chair, 'Start the vote')
    await count(/which proposal/, [0, 0, 1, 2, 3])
    await assertShown('hut', 'No answer has the majority')
    await assertNowhere(/^(Resolved|Carried|Chosen)/)
    await goOn(chair, 'Yes or no on 1.1 Sell', 'Start the vote')
    await count(/^Sell$/, [0, 0, 0, 1, 1])
    await assertShown('hut-leader', 'Resolved', 'The hut is sold.')
    await goOn(chair, 'Next: Hens', 'Next: the end of the meeting')
    assert.equal(await chair.getByText('left open').count(), 0)
    await goOn(chair, 'Finish the meeting')
    await assertShown(
      'hut-end',
      'The meeting is finished',
      '1.1 The hut: Sell',
      'Resolved',
      'The hut is sold.',
    )
  })

  test('a motion without a text is amended from its title, which then gives way', async (t) => {
    const rent = (pounds: number) => `That the annual rent be raised from £40 to £${pounds}.`
    const { chair, phone, count, assertShown, assertNowhere } = await meetingOn(t, [motion(rent(50), '', 1)])
    await press(button(chair, 'Add an amendment'))
    const text = chair.getByLabel('Change the motion’s text')
    assert.equal(await text.inputValue(), rent(50))
    await text.fill(rent(45))
    await goOn(chair, 'Add the amendment', /^Next: amendment/, 'Vote on the amendment', 'Start the vote')
    await count(/^Amendment/, [0, 0, 0, 0, 1])
    await assertShown('amendment', 'Carried', rent(45))
    await goOn(chair, 'Back to the motion', 'Confirm and put to the vote', 'Start the vote')
    await phone.getByRole('radio', { name: 'Yes' }).waitFor()
    await assertInSight(phone.getByRole('heading', { name: rent(45) }))
    await count(/£45\.$/, [0, 0, 0, 0, 1])
    await assertShown('rent', 'Resolved', rent(45))
    await assertInSight(shown(phone, 'Item 1, as amended'))
    await goOn(chair, 'Next: the end of the meeting', 'Finish the meeting')
    await assertShown('rent-end', 'The meeting is finished', 'Resolved', `1 ${rent(45)}`)
    await assertNowhere(/raised from £40 to £50/)
  })

  test('a member’s amendment undoes neither an amended clause nor a struck one', async (t) => {
    const money = (euros: number, month: string) => `${euros} euros are set aside in ${month}.`
    const [moved, train] = [money(200, 'May'), 'All go by train.']
    const clause = (text: string) => ({
      type: 'item',
      parent: 1,
      kind: 'motion',
      relation: 'clause',
      title: text,
      text,
    })
    const declared = (item: number, purpose: string, result: string) => [
      { type: 'goto', item },
      { type: 'newpoll', kind: 'motion', question: `Item ${item}`, item, purpose, declared: { result } },
    ]
    const { meeting, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'items', items: [motion('Travel', `${moved} ${train}`, 1)] },
      ...[moved, train].map(clause),
      { type: 'open' },
      { type: 'amend', item: 2, original: moved, text: money(150, 'May') },
      ...declared(4, 'amendment', 'accepted'),
      ...declared(2, 'clause', 'carried'),
      ...declared(3, 'clause', 'rejected'),
      { type: 'goto', item: 1 },
    ])
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    await scrollAndPress(button(phone, 'Move an amendment'))
    const text = phone.getByLabel('Edit the text so')
    assert.match(await text.inputValue(), /^150 euros/)
    await button(phone, 'Edit the text', { disabled: true }).waitFor()
    await text.fill((await text.inputValue()).replace('May', 'June'))
    await press(button(phone, 'Move it'))
    await goOn(chair, /^Next: amendment/)
    await press(button(chair, 'Agree without a vote'))
    await goOn(chair, 'Back to the motion', 'Confirm and put to the vote')
    await button(chair, 'Choose the majority', { disabled: false }).waitFor()
    assert.equal(await chair.getByLabel('Words that are resolved').inputValue(), money(150, 'June'))
  })

  test('a stored clause that quotes its motion is missing from the whole once it fails', async (t) => {
    const [money, train] = ['200 euros are set aside.', 'All go by train.']
    const { chair, member, count, assertShown } = await meetingOn(t, [
      motion('Travel', `${money} ${train}`, 1),
      motion(train, train),
    ])
    await goOn(chair, /^Next: All go by train/, 'Put to the vote', 'Start the vote')
    await count(/train/, [0, 1, 1, 1, 1])
    await assertShown('struck', 'Clause struck out', train)
    await goOn(chair, 'Back to the motion', 'Put the whole motion', 'Start the vote')
    const { purpose, text } = await pollOf(member, /^Travel$/)
    assert.deepEqual([purpose, text], ['motion', money])
  })
})
