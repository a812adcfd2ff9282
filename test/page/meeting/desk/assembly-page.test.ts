import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { ask as order, enroll, houseRules, toldOf } from '../../../support/assembly.ts'
import { assertAccessible, noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import {
  changeTerms,
  askAll,
  atDesk,
  castAll,
  confirm,
  goOn,
  mainButton,
  pollOf,
  v1,
  missingList,
} from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { checkerOf, draw, secretPollOf, secretRules, stampOf } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'
import { openSitePage } from '../../../support/site-page.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const fee = 'The annual fee rises from 96 to 120 euros from 1 January. Juniors go on paying half.'
const seats = {
  question: '',
  election: { method: 'limited', seats: 2 },
  kind: 'election',
  mode: 'named',
  answers: [],
}
const evening = [
  { type: 'rules', rules: { ...houseRules, secretVotes: true } },
  { type: 'item', title: 'Discharge of the board' },
  { type: 'item', title: 'Annual fee', kind: 'motion', text: fee },
  { type: 'item', title: 'Shall the old boathouse be sold?', kind: 'motion' },
  { type: 'item', title: 'The board', kind: 'election', draft: seats },
  { type: 'item', title: 'Budget', kind: 'motion' },
  ...['Åsa Lindström', 'Ivan Petrov', 'Sean Smith'].map((name) => ({ type: 'stand', item: 4, name })),
]

suite('the desk of an assembly', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const { sql, plenum, browser } = served

  // Every press fails if its control is out of sight, so the whole evening takes no scroll.
  for (const viewport of [
    laptop,
    smallPhone,
    ...(process.env['PLENUM_PICTURES'] ? [{ width: 1920, height: 970 }] : []),
  ])
    test(`the main button leads from the arrival to the minutes, at ${viewport.width} px`, async (t) => {
      const { meeting, members, member, chair } = await atDesk(t, served, evening, { viewport })
      const isPhone = viewport === smallPhone
      const see = async (phase: string): Promise<void> => {
        await picture(chair, `desk-${viewport.width}-${phase}`)
        if (viewport === laptop) await assertAccessible(chair, phase)
      }
      const show = async (tab: RegExp): Promise<void> => {
        if (isPhone) await press(chair.getByRole('tab', { name: tab }))
      }
      const stage = chair.locator('.desk-stage')
      const own = chair.getByRole('region', { name: 'Your vote' })
      const vote = async (answer: string): Promise<void> => {
        await press(own.getByRole('radio', { name: answer }))
        await press(button(own, `Vote ${answer}`))
      }

      await askAll(member, { type: 'message', message: 'Good evening!' })
      await askAll(await meeting.join(6, v1), { type: 'delegate', holder: meeting.user(1) })
      await see('00-prepare')
      await press(button(chair, 'Skip the rest'))
      await goOn(chair, 'Next: the opening')
      await chair.getByText('7 of 8 present').waitFor()
      await assertInSight(
        stage.getByText('There is a quorum: it requires 4, and you have 7.'),
        stage.getByText(/^The rules .* are fixed/),
      )
      await see('01-arrival')
      await goOn(chair, 'Open the meeting', 'Next: Discharge of the board')

      await askAll(member, { type: 'raise' })
      await askAll(members[1] ?? member, { type: 'raise', kind: 'order', note: 'We cannot hear' })
      await mainButton(chair, 'Next: Annual fee').waitFor()
      await chair
        .getByText(/^Point of order/)
        .first()
        .waitFor()
      await see('02-item')
      await show(/^Point of order/)
      await press(button(chair, `Call ${meeting.name(2)}`))
      await chair.getByText(`${meeting.name(2)} is speaking`).waitFor()
      await see('03-speakers')
      await press(button(chair, 'End the speech'))
      await show(/^Now/)

      // A discharge that nobody has prepared, with three barred.
      await press(button(chair, 'Put to the vote'))
      await changeTerms(chair)
      await press(chair.getByLabel('Who may not vote on this'))
      for (const index of [4, 5, 6]) {
        await chair.keyboard.type(meeting.name(index))
        await press(button(stage, meeting.name(index)))
      }
      await see('04-review')
      await chair.getByLabel('Time to vote').selectOption('5')
      await goOn(chair, 'Start the vote')
      const discharge = await pollOf(members[4] ?? member, /Discharge/)
      assert.deepEqual([discharge['item'], discharge['barred']], [1, [4, 5, 6].map((n) => meeting.user(n))])
      await castAll(members, /Discharge/, [0, 0])
      await stage.getByText('2 of 4 have voted').waitFor()
      await assertInSight(missingList(stage, 'you', meeting.name(3)))
      await press(button(chair, '+1 minute'))
      await stage
        .getByRole('timer')
        .getByText(/^(5:[1-5]|6:00)/)
        .waitFor()
      await see('05-voting')
      await vote('No')
      await missingList(stage, meeting.name(3)).waitFor()
      await goOn(chair, 'End and count')
      await confirm(chair, 'End and count')
      await assertInSight(stage.getByText('Resolved', { exact: true }))
      await see('06-result')
      await goOn(chair, 'Next: Annual fee')
      await stage.getByText('Resolved', { exact: true }).waitFor({ state: 'detached' })

      // An amendment, then the motion: six presses.
      const everybody = [...members, await meeting.join(6, v1)]
      const amended = fee.replace('120', '110')
      await askAll(member, { type: 'amend', item: 2, original: fee, text: amended })
      await mainButton(chair, /^Next: amendment/).waitFor()
      await see('07-motion')
      await goOn(chair, /^Next: amendment/)
      await mainButton(chair, 'Vote on the amendment').waitFor()
      await assertInSight(stage.locator('ins', { hasText: '110' }))
      await see('08-amendment')
      await goOn(chair, 'Vote on the amendment', 'Start the vote')
      await castAll(everybody, /^Amendment/, [0, 0, 0, 0, 1, 2])
      await see('09-voting-amendment')
      await vote('Yes')
      await goOn(chair, 'Back to the motion')
      assert.equal(await chair.getByLabel(/^The text as amended/).inputValue(), amended)
      await see('10-amended')
      await goOn(chair, 'Confirm and put to the vote', 'Start the vote')
      await toldOf(member, 'agenda', ({ items }) =>
        items.some(({ id, text }) => id === 2 && text === amended),
      )
      await castAll(everybody, /^Annual fee/, [0, 0, 0, 1, 1, 1])
      await vote('Abstain')
      await chair.getByRole('button', { name: 'Decide the tie first', disabled: true }).waitFor()
      await see('11-tie')
      await press(button(stage, 'No'))
      await confirm(chair, 'Record it')

      // A secret motion.
      await goOn(chair, /^Next: Shall/, 'Put to the vote')
      await changeTerms(chair)
      await press(chair.getByRole('radio', { name: 'Secret ballot' }))
      await see('12-review-secret')
      await goOn(chair, 'Start the vote')
      const checker = await checkerOf(
        meeting.id,
        await secretPollOf(member, 'Shall the old boathouse be sold?'),
      )
      const papers = await Promise.all(members.map((one, n) => draw(one, checker, meeting.user(n + 1))))
      await missingList(stage, meeting.name(6)).waitFor()
      await see('13-papers')
      await goOn(chair, 'Open the ballot box')
      await confirm(chair, 'Open the ballot box')
      await own.getByRole('radio', { name: 'Yes' }).waitFor()
      for (const write of papers) await stampOf(plenum, checker.vote.poll, await write(0))
      await stage.getByText(/^5 of \d have voted/).waitFor()
      await see('14-secret')
      await vote('Yes')

      await goOn(chair, 'Next: The board')
      await mainButton(chair, 'Close nominations').waitFor()
      await see('15-nominations')
      await goOn(chair, 'Close nominations')
      await see('16-review-election')
      await goOn(chair, 'Start the vote')
      const [withIvan, withSean] = [
        [1, 1, 0],
        [1, 0, 1],
      ]
      await castAll(everybody, /^The board/, [withIvan, withIvan, withIvan, withSean, withSean, withSean])
      await see('17-voting-election')
      await press(own.getByRole('checkbox', { name: 'Åsa Lindström' }))
      await press(button(own, /^Review/))
      await press(button(own, 'Cast my vote'))
      await mainButton(chair, /^Record that .* accepts/).waitFor()
      await see('18-election-tied')
      await goOn(chair, /^Record that .* accepts/, 'Hold a run-off', 'Start the vote')
      await castAll(everybody, /\(run-off\)$/, [
        [1, 0],
        [1, 0],
        [1, 0],
        [1, 0],
        [0, 1],
        [0, 1],
      ])
      await goOn(chair, 'End and count')
      await confirm(chair, 'End and count')
      await mainButton(chair, /^Record that .* accepts/).waitFor()
      await see('19-elected')
      await goOn(chair, /^Record that .* accepts/, 'Next: Budget')
      await member.line('Ivan Petrov accepts the election on item 4')
      // A new item brings the tab Now to the front.
      await stage.getByRole('heading', { name: 'Budget' }).waitFor()
      await show(/^Agenda/)
      await assertInSight(
        button(chair, '1 Discharge of the board done'),
        button(chair, '2 Annual fee done'),
        button(chair, /^4 The board( done)?$/),
      )
      await see('20-agenda')

      await press(button(chair, 'More'))
      await see('21-more')
      await press(button(chair, 'Finish the meeting …'))
      await assertInSight(stage.getByText('One item is not settled: 5 Budget'))
      await see('22-end')
      await goOn(chair, 'Finish the meeting')
      const minutes = chair.getByRole('link', { name: 'Open the minutes' })
      await assertInSight(minutes)
      assert.match((await minutes.getAttribute('href')) ?? '', /\/minutes\?form=short$/)
      await stage.getByText('Check code', { exact: true }).waitFor()
      await see('23-finished')
    })

  test('the secretary’s field stays on its item while the chair goes on and a vote begins, and loses no word', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 3, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2])
    const chair = await meeting.join(0, v1)
    const appoint = { type: 'appoint', user: meeting.user(1), role: 'secretary' }
    await askAll(chair, ...evening.slice(0, 3), { type: 'open' }, { type: 'goto', item: 1 })
    const page = await visit(t, browser, plenum, meeting, 1, { viewport: laptop })
    await chair.next('assembly', ({ data }) => data?.present === 2)
    await askAll(chair, appoint)
    const notesOn = (item: string) => page.getByLabel(`Notes for the minutes: ${item}`)
    await press(notesOn('1 Discharge of the board'))
    await page.keyboard.type('The auditors recommend ')
    await toldOf(chair, 'agenda', ({ items }) =>
      items.some(({ notes }) => notes === 'The auditors recommend'),
    )
    await askAll(chair, { type: 'goto', item: 2 })
    await page.getByText(/^The meeting is at 2 Annual fee/).waitFor()
    await page.keyboard.type('the ')
    await askAll(chair, {
      type: 'newpoll',
      kind: 'motion',
      question: 'The fee?',
      minutes: 5,
      item: 2,
      purpose: 'motion',
    })
    const yes = page.getByRole('radio', { name: 'Yes' })
    for (const viewport of [smallPhone, laptop]) {
      await page.setViewportSize(viewport)
      await assertInSight(yes, page.getByRole('button', { name: 'Choose an answer' }))
      await picture(page, `desk-${viewport.width}-24-secretary`)
    }
    await page.keyboard.type('discharge.')
    await page.getByText(/^Saved/).waitFor()
    await assertInSight(notesOn('1 Discharge of the board'))
    await assertAccessible(page, 'the secretary’s screen')
    await press(yes)
    await toldOf(chair, 'agenda', ({ items }) =>
      items.some(({ id, notes }) => id === 1 && notes === 'The auditors recommend the discharge.'),
    )
    await press(button(page, 'Vote Yes'))
    await chair.next('poll', ({ data }) => data?.voted?.length === 1)
    assert.equal(await notesOn('2 Annual fee').inputValue(), '')
    await goOn(page, 'Raise hand')
    await toldOf(chair, 'floor', ({ waiting }) => waiting === 1)
  })

  test('with 5,000 members and 100 items the desk draws few elements, and finds anybody by name', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 5000)
    await enroll(
      sql,
      meeting,
      meeting.members.map((_, index) => index),
    )
    const opener = await meeting.join(0, v1)
    const items = Array.from({ length: 100 }, (_, n) => ({ title: `Motion ${n + 1}`, kind: 'motion' }))
    await askAll(opener, { type: 'rules', rules: secretRules }, { type: 'items', items }, { type: 'open' })
    await askAll(opener, { type: 'goto', item: 80 })
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await goOn(chair, 'Put to the vote')
    await assertInSight(button(chair, '80 Motion 80'), button(chair, '81 Motion 81'))
    await changeTerms(chair)
    await press(chair.getByLabel('Who may not vote on this'))
    await chair.keyboard.type(meeting.name(4999).toUpperCase())
    await press(button(chair, meeting.name(4999)))
    await assertInSight(button(chair, `Let ${meeting.name(4999)} vote on this`))
    const elements = await chair.locator('.desk-page *').count()
    assert.ok(elements < 800, `${elements} elements`)
  })

  test('on the site’s own page a member can vote in named and hidden votes, and is told where to vote secretly', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 7, { admins: 2, allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6])
    const scripted = [0, 3, 4, 5, 6]
    const [chair, ...others] = await Promise.all(
      scripted.map((index) => meeting.join(index, { protocols: ['plenum.v1'] })),
    )
    assert.ok(chair)
    const command = async (given: object): Promise<void> => assert.equal(await order(chair, given), 'done')
    await command({ type: 'rules', rules: secretRules })
    await command({ type: 'open' })
    const admin = await openSitePage(t, browser, plenum, meeting, 1, true)
    const member = await openSitePage(t, browser, plenum, meeting, 2)
    const motion = { type: 'newpoll', kind: 'motion', minutes: 5 }

    await command({ ...motion, mode: 'named', question: 'Shall the accounts be approved?' })
    await member.getByRole('button', { name: 'Yes' }).click()
    await admin.locator('#people .voted', { hasText: meeting.name(2) }).waitFor()
    await admin.getByText(new RegExp(`${meeting.name(2)} voted .*Yes`)).waitFor()
    await command({ type: 'endpoll' })

    await member.locator('#poll').waitFor({ state: 'hidden' })
    await command({ ...motion, mode: 'hidden', question: 'Shall the fee be doubled?' })
    await member.getByRole('button', { name: 'No' }).click()
    await until('the vote is counted', () =>
      admin.evaluate<boolean>('document.querySelector("meter").value === 1'),
    )
    assert.equal(await admin.getByText(`${meeting.name(2)} voted`).count(), 1)
    await command({ type: 'endpoll' })
    await admin.getByText(`Votes for No: ${meeting.name(2)}`).waitFor()

    await member.locator('#poll').waitFor({ state: 'hidden' })
    const question = 'Shall the board be discharged?'
    await command({ ...motion, mode: 'secret', question })
    for (const page of [member, admin]) {
      await page.getByRole('button', { name: 'Where do I vote?' }).click()
      await page
        .getByText('This is a secret ballot: open this meeting on the page of Plenum to vote')
        .waitFor()
    }
    const checker = await checkerOf(meeting.id, await secretPollOf(chair, question))
    const papers = await Promise.all(
      [chair, ...others].map((voter, n) => draw(voter, checker, meeting.user(scripted[n] ?? 0))),
    )
    await command({ type: 'openurn' })
    await Promise.all(papers.map(async (write) => stampOf(plenum, checker.vote.poll, await write(0))))
    for (const page of [member, admin]) {
      await page.getByText(/Carried: 5 of 5 /).waitFor()
      await page.locator('#poll').waitFor({ state: 'hidden' })
    }
  })
})
