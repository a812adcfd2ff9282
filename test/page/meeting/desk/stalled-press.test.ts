import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import { noChromium, servePages, visit } from '../../../support/browser.ts'
import { askAll, atDesk, confirm, goOn, mainButton, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { pressRare } from '../../../support/secretary-pages.ts'
import { secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const board = { title: 'Board', kind: 'election' }
const office = (title: string, name: string) => ({
  ...board,
  title,
  level: 2,
  people: { candidates: [name] },
})
const original = 'The fee is 100.\nIt is due in March.'
const fee = { title: 'Fee', kind: 'motion', text: original }
const amend = (from, to) => ({ type: 'amend', item: 1, original, text: original.replace(from, to) })
const goTo = (item: number) => ({ type: 'goto', item })
const carry = (item: number) => [
  goTo(item),
  {
    type: 'newpoll',
    kind: 'motion',
    purpose: 'amendment',
    item,
    question: `Amend ${item}`,
    declared: { result: 'carried' },
  },
  goTo(1),
]

suite('a press that waits on the line while a colleague acts', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  async function twoChairs(t: TestContext, items: object[], ...commands: object[]) {
    let waiting: (() => void)[] | null = null
    const opening = [
      { type: 'rules', rules: secretRules },
      { type: 'items', items },
      { type: 'open' },
      goTo(1),
    ]
    const { meeting, chair } = await atDesk(t, served, [...opening, ...commands], {
      beforehand: (page) =>
        page.routeWebSocket(/\/ws\//, (socket) => {
          const server = socket.connectToServer()
          socket.onMessage((frame) => (waiting ? waiting.push(() => server.send(frame)) : server.send(frame)))
        }),
    })
    await served.sql`
      insert into membership_meeting_meetingadmins (meeting_id, member_id) values (${meeting.id}, ${meeting.user(6)})`
    const second = await meeting.join(6, v1)
    return {
      meeting,
      chair,
      colleague: (...theirs: object[]) => askAll(second, ...theirs),
      /** What the chair presses reaches the server after the colleague's commands. */
      async stall(act: () => Promise<void>, ...theirs: object[]): Promise<void> {
        waiting = []
        await act()
        await askAll(second, ...theirs)
        for (const send of waiting) send()
        waiting = null
      },
      refused: (words: RegExp) => assertInSight(chair.locator('.desk-refusal').getByText(words)),
      stored: () => served.sql`select * from plenum.item where meeting_id = ${meeting.id} order by id`,
      polls: () =>
        served.sql`select id, question from plenum.poll where meeting_id = ${meeting.id} order by id`,
    }
  }

  test('a confirmation does not pass over an amendment that was carried meanwhile', async (t) => {
    const desk = await twoChairs(t, [fee], amend('100', '150'), amend('March', 'May'), ...carry(2))
    await mainButton(desk.chair, 'Confirm the text').waitFor()
    await desk.stall(() => goOn(desk.chair, 'Confirm the text'), ...carry(3))
    await desk.refused(/has just changed “Fee”/)
    await press(button(desk.chair, 'Confirm the text'))
    await mainButton(desk.chair, 'Put to the vote').waitFor()
    assert.equal((await desk.stored())[0].text, 'The fee is 150.\nIt is due in May.')
  })

  const confirmingFirst = { type: 'item', item: 1, text: original.replace('100', '150') }
  for (const [what, between] of Object.entries({ unconfirmed: [], confirmed: [confirmingFirst] }))
    test(`an edited text does not keep an amendment that was annulled meanwhile: ${what}`, async (t) => {
      const desk = await twoChairs(
        t,
        [fee],
        amend('100', '150'),
        amend('March', 'May'),
        ...carry(2),
        ...between,
        ...carry(3),
      )
      const field = desk.chair.getByLabel('The text as amended')
      await field.fill('The fee is 150.\nIt is payable in May.')
      await desk.colleague({ type: 'annul', poll: (await desk.polls())[0].id, reason: 'A slip' })
      await until(
        'the field follows',
        async () => (await field.inputValue()) === 'The fee is 100.\nIt is due in May.',
      )
      await assertInSight(desk.chair.getByText(/payable/).first())
    })

  test('the desk asks before it leaves out an amendment whose base a colleague has annulled', async (t) => {
    const second = { ...amend('100', '150 for adults'), original: confirmingFirst.text }
    const desk = await twoChairs(
      t,
      [fee],
      amend('100', '150'),
      ...carry(2),
      confirmingFirst,
      second,
      ...carry(3),
    )
    await desk.colleague({ type: 'annul', poll: (await desk.polls())[0].id, reason: 'A slip' })
    await desk.chair.getByText(/could not be worked in/).waitFor()
    await press(button(desk.chair, 'Confirm the text'))
    await assertInSight(desk.chair.getByRole('dialog').getByText(/^Amendment .* is not in this text$/))
    await lookAt(desk.chair, 'amendment-lacking')
    await confirm(desk.chair, 'Confirm it anyway')
    await mainButton(desk.chair, 'Next: amendment 1.1 Fee: 100 → 150').waitFor()
    assert.equal((await desk.stored())[0].text, original)
  })

  test('an edited text ends with its confirmation, and brings back no annulled amendment', async (t) => {
    const desk = await twoChairs(
      t,
      [fee],
      amend('100', '150'),
      amend('March', 'May'),
      ...carry(2),
      ...carry(3),
    )
    const field = desk.chair.getByLabel('The text as amended')
    await field.fill('The fee is 150.\nIt is payable in May.')
    await press(button(desk.chair, 'Confirm the text'))
    await goOn(desk.chair, 'Put to the vote')
    await press(button(desk.chair, 'Back'))
    assert.equal(await desk.chair.getByText(/gone on without/).count(), 0)
    await desk.colleague({ type: 'annul', poll: (await desk.polls())[0].id, reason: 'A slip' })
    assert.match(await field.inputValue(), /^The fee is 100\./)
  })

  test('an edit stays in sight when a colleague confirms the text without it', async (t) => {
    const desk = await twoChairs(t, [fee], amend('100', '150'), ...carry(2))
    await desk.chair.getByLabel('The text as amended').fill('The fee is 150.\nIt is payable in March.')
    await desk.colleague(confirmingFirst)
    await mainButton(desk.chair, 'Put to the vote').waitFor()
    assert.match(await desk.chair.locator('body').innerText(), /gone on without[^]*payable/)
    await lookAt(desk.chair, 'edit-overtaken')
  })

  test('a confirmed edit is not called lost when a colleague corrects the motion', async (t) => {
    const desk = await twoChairs(t, [fee], amend('100', '150'), ...carry(2))
    const edited = 'The fee is 150.\nIt is payable in March.'
    await desk.chair.getByLabel('The text as amended').fill(edited)
    await press(button(desk.chair, 'Confirm the text'))
    await mainButton(desk.chair, 'Put to the vote').waitFor()
    await desk.colleague({ type: 'item', item: 1, text: edited.replace('March', 'April') })
    await desk.chair.getByText(/April/).first().waitFor()
    assert.equal(await desk.chair.getByText(/gone on without/).count(), 0)
  })

  test("an amendment's new words stay in sight when a colleague changes its motion", async (t) => {
    const desk = await twoChairs(
      t,
      [fee],
      amend('100', '150'),
      amend('100', '120'),
      ...carry(2),
      confirmingFirst,
      goTo(3),
    )
    await button(desk.chair, 'It falls').waitFor()
    await desk.chair.getByRole('textbox').first().fill('The fee is 120 for pupils.')
    await desk.colleague({ type: 'item', item: 1, text: confirmingFirst.text.replace('March', 'April') })
    await desk.colleague({ type: 'census' })
    await until('they are quoted', () => desk.chair.getByText(/gone on without.*pupils/).count(), 5000)
  })

  test('saving a motion in its form confirms no text past an amendment', async (t) => {
    const desk = await twoChairs(t, [fee], amend('100', '150'))
    await pressRare(desk.chair, 'Edit the item')
    await desk.chair.locator('.prepare-body textarea').first().fill(original.replace('due', 'payable'))
    await desk.stall(() => scrollAndPress(button(desk.chair, 'Save the item')), ...carry(2))
    await desk.refused(/has just changed “Fee”/)
    await desk.chair.getByText('Copy your change, press Cancel').waitFor()
    await lookAt(desk.chair, 'text-held')
    assert.equal((await desk.stored())[0].text, original)
  })

  test('a ballot shows no outdated words while the rest of its page is on the way', async (t) => {
    const confirming = { type: 'item', item: 1, text: original.replace('100', '150') }
    const desk = await twoChairs(
      t,
      [fee],
      amend('100', '150'),
      amend('March', 'May'),
      ...carry(2),
      confirming,
      goTo(3),
    )
    await desk.colleague({
      type: 'newpoll',
      kind: 'motion',
      purpose: 'amendment',
      item: 3,
      question: 'Later?',
      minutes: 5,
    })
    const arrival = Promise.withResolvers<void>()
    const phone = await visit(t, served.browser, served.plenum, desk.meeting, 7, {
      viewport: smallPhone,
      beforehand: (page) => page.route(/passages-/, (route) => arrival.promise.then(() => route.continue())),
    })
    const ballot = phone.locator('.vote')
    await ballot.getByRole('heading', { name: 'Later?' }).waitFor()
    assert.doesNotMatch(await ballot.innerText(), /100/)
    arrival.resolve()
    await ballot.getByText(/May/).first().waitFor()
  })

  test('no open vote starts on an item that has just been made secret', async (t) => {
    const desk = await twoChairs(t, [fee])
    await goOn(desk.chair, 'Put to the vote')
    const secret = { type: 'item', item: 1, draft: { question: '', mode: 'secret' } }
    await desk.stall(() => goOn(desk.chair, 'Start the vote'), secret)
    await desk.refused(/has just changed “Fee”/)
    assert.deepEqual(
      (await desk.polls()).map(({ question }) => question),
      [],
    )
  })

  test('the one press stops at an office that has a new nominee, and says so', async (t) => {
    const desk = await twoChairs(t, [
      board,
      office('Chair', 'Gus'),
      office('Treasurer', 'Hana'),
      office('Clerk', 'Ivo'),
    ])
    const electAll = button(desk.chair, 'Elect unopposed: the 3 ticked offices')
    await electAll.waitFor()
    await desk.stall(() => press(electAll), { type: 'nominate', item: 3, user: desk.meeting.user(2) })
    await desk.refused(/has just changed “Treasurer”/)
    await lookAt(desk.chair, 'stalled-press')
    assert.deepEqual(
      (await desk.polls()).map(({ question }) => question),
      ['Chair'],
    )
  })

  test('an amendment stays under way if letting it fall is refused', async (t) => {
    const text = original.replace('100', '150')
    const confirming = { type: 'item', item: 1, text }
    const desk = await twoChairs(
      t,
      [fee],
      amend('100', '150'),
      amend('100', '120'),
      ...carry(2),
      confirming,
      goTo(3),
    )
    await press(button(desk.chair, 'It falls'))
    const reword = { type: 'reword', item: 3, original: text, text: original.replace('100', '120') }
    await desk.stall(() => confirm(desk.chair, 'It falls'), reword)
    await desk.refused(/still in the motion/)
    await desk.colleague({ type: 'census' })
    assert.equal((await desk.stored())[2].state, 'now')
  })

  test('the table stores no office twice, and keeps a name for an office that was left meanwhile', async (t) => {
    const desk = await twoChairs(t, [board, office('Chair', 'Gus')])
    const { chair } = desk
    await pressRare(chair, 'Enter offices and candidates')
    await chair.getByRole('listitem', { name: 'Chair' }).getByLabel('Add candidate').fill('Ivo')
    await chair.keyboard.press('Enter')
    await desk.colleague(goTo(2), goTo(1))
    await chair.getByRole('listitem', { name: 'Chair' }).getByText('Ivo').waitFor()
    const [treasurer, second] = [
      { ...board, title: 'Treasurer' },
      chair.getByRole('textbox', { name: 'Office 2' }),
    ]
    await second.fill('Treasurer')
    await desk.stall(() => scrollAndPress(button(chair, 'Save the offices')), {
      type: 'items',
      parent: 1,
      items: [treasurer],
    })
    await chair.getByText('“Treasurer” is there twice').first().waitFor()
    assert.equal((await desk.stored()).length, 3)
  })
})
