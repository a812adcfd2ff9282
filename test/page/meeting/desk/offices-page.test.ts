import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, servePages, visit } from '../../../support/browser.ts'
import { askAll, atDesk, changeTerms, confirm, goOn, mainButton, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { chooseIn, lookAt, radio, scrollAndPress } from '../../../support/preparing.ts'
import { pressRare } from '../../../support/secretary-pages.ts'
import { checkerOf, draw, secretPollOf, secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const opened = (...items: object[]) => [
  { type: 'rules', rules: secretRules },
  { type: 'items', items },
  { type: 'open' },
  { type: 'goto', item: 1 },
]
const office = (title: string, name: string, level = 2) => ({
  title,
  kind: 'election',
  level,
  people: { candidates: [name] },
})

suite('a board’s offices, and the end of an evening', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('offices are added in the meeting, and a reloaded desk counts the first of those declared', async (t) => {
    const { members, member, chair } = await atDesk(
      t,
      served,
      opened({ title: 'Board', kind: 'election' }, office('Chair', 'Gus')),
    )
    await pressRare(chair, 'Enter offices and candidates')
    await chair.getByRole('textbox', { name: 'Office 2' }).fill('Chair')
    await chair.getByText('“Chair” is there twice').waitFor()
    await chair.getByRole('textbox', { name: 'Office 2' }).fill('Auditors')
    const row = chair.getByRole('listitem', { name: 'Office 2' })
    await chooseIn(row, 'Seats', '2')
    for (const name of ['Hana', 'Ivo']) {
      await row.getByLabel('Add candidate').fill(name)
      await chair.keyboard.press('Enter')
    }
    await lookAt(chair, 'offices-in-meeting')
    await scrollAndPress(button(chair, 'Save the offices'))
    await press(button(chair, 'Elect unopposed: the 2 ticked offices'))
    const { data: open } = await member.next('declarations', ({ data }) => data.length === 2)
    await goOn(chair, 'Record that all 3 accept')
    await askAll(member, { type: 'demandcount', poll: open[0].poll })
    await chair.reload()
    await goOn(chair, 'Hold a count')
    await changeTerms(chair)
    await scrollAndPress(radio(chair, 'Open, shown live'))
    await goOn(chair, 'Start the vote')
    const { data: count } = await member.next('poll', ({ data }) => data?.id > open[1].poll)
    for (const voter of members)
      await askAll(voter, { type: 'vote', question: count.question, poll: count.id, vote: [-1] })
    await press(radio(chair, 'No'))
    await press(button(chair, 'Vote No'))
    await goOn(chair, 'Begin: Chair')
    await mainButton(chair, 'Nominate for the empty seat').waitFor()
  })

  test('an office that is added as a sub-item starts with the terms of its heading', async (t) => {
    const draft = {
      question: '',
      kind: 'election',
      manner: 'hands',
      election: { method: 'single', seats: 1 },
    }
    const { meeting, chair } = await atDesk(t, served, opened({ title: 'Board', kind: 'election', draft }))
    await pressRare(chair, 'Add a sub-item')
    await chair.getByRole('textbox', { name: 'Title' }).fill('Treasurer')
    await scrollAndPress(button(chair, 'Save the item'))
    await chair.locator('.desk-agenda').getByText('Treasurer').waitFor()
    const [added] =
      await served.sql`select draft from plenum.item where meeting_id = ${meeting.id} and id = 2`
    assert.deepEqual(added.draft, draft)
  })

  test('a member stands for a seat that was declined, until the decline is taken back', async (t) => {
    const seats = { title: 'Auditors', kind: 'election', people: { candidates: ['Gus', 'Hana'] } }
    const draft = { question: '', kind: 'election', election: { method: 'each', seats: 2 } }
    const { meeting, chair } = await atDesk(t, served, opened({ ...seats, draft }))
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    await press(button(chair, /^Elect unopposed/))
    await mainButton(chair, 'Record that both accept').waitFor()
    const answer = (name, accepts) => ({ type: 'accept', item: 1, name, accepts })
    await askAll(await meeting.join(0, v1), answer('Gus', true), answer('Hana', false))
    await chair.reload()
    await goOn(chair, 'Nominate for the empty seat')
    await press(button(phone, /^Back to/))
    await lookAt(phone, 'declined-seat')
    await press(button(phone, /^Stand/))
    await assertInSight(phone.getByText('you are standing'))
    assert.equal(await phone.locator('#panel-now').getByText('Hana').count(), 0)
    await lookAt(chair, 'declined-seat-desk')
    await scrollAndPress(button(chair, 'Record that Hana accepts'))
    await phone
      .getByText(/Gus.*Hana/)
      .first()
      .waitFor()
  })

  test('a secret ballot on one name is reviewed before it is cast', async (t) => {
    const { meeting, members, member, chair } = await atDesk(t, served, opened(office('Chair', 'Gus', 1)))
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    await phone.getByText('Gus').first().waitFor()
    await goOn(chair, 'Close nominations', 'Start the vote')
    const checker = await checkerOf(meeting.id, await secretPollOf(member, 'Chair'))
    await Promise.all(members.map((one, n) => draw(one, checker, meeting.user(n + 1))))
    await radio(phone, 'Abstain').waitFor()
    await press(radio(phone, 'Abstain'))
    await press(phone.locator('.step-foot .main'))
    await assertInSight(phone.locator('.review').getByText('Abstain'))
  })

  test('a desk that has left a moment is not thrown back to it when the meeting returns there', async (t) => {
    const { chair } = await atDesk(t, served, opened({ title: 'Report' }, { title: 'Closing' }))
    await goOn(chair, 'Next: Closing')
    await mainButton(chair, 'Next: the end of the meeting').waitFor()
    await press(chair.locator('.desk-agenda button', { hasText: 'Report' }))
    await goOn(chair, 'Begin: Report')
    await chair.locator('.desk-agenda [aria-current]', { hasText: 'Report' }).waitFor()
    await goOn(chair, 'Next: Closing')
    await chair.locator('.desk-agenda [aria-current]', { hasText: 'Closing' }).waitFor()
    await assertInSight(mainButton(chair, 'Next: the end of the meeting'))
  })

  test('the last step asks for an acceptance, and the closing list has a side question', async (t) => {
    const { meeting, chair } = await atDesk(
      t,
      served,
      opened(office('Chair', 'Gus', 1), { title: 'Closing' }),
    )
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    await press(button(chair, 'Elect unopposed'))
    await scrollAndPress(button(chair, 'Next: Closing'))
    await mainButton(chair, 'Next: the end of the meeting').waitFor()
    const side = { kind: 'motion', purpose: 'side', question: 'Thank the hosts' }
    await askAll(await meeting.join(0, v1), { type: 'newpoll', ...side, declared: { result: 'carried' } })
    await chair.reload()
    await goOn(chair, 'Next: the end of the meeting')
    await assertInSight(button(chair, 'Accepts: Gus'), chair.getByText('2 decisions'))
    await goOn(chair, 'Finish the meeting')
    await phone
      .getByRole('listitem')
      .filter({ hasText: /Thank the hosts\s*Resolved/ })
      .waitFor()
  })

  test('an item’s form shows what stays chosen, and can put it back', async (t) => {
    const { chair } = await atDesk(
      t,
      served,
      opened({ title: 'Fee', kind: 'motion', text: 'The fee is 120.' }),
    )
    await goOn(chair, 'Put to the vote')
    await changeTerms(chair)
    await scrollAndPress(radio(chair, 'Secret ballot'))
    await chooseIn(chair, 'Time to vote', '10 min')
    await goOn(chair, 'Start the vote')
    await scrollAndPress(button(chair, 'Cancel the vote'))
    await confirm(chair, 'Cancel the vote')
    await goOn(chair, 'Back to Fee')
    await chair.locator('.step-over', { hasText: 'Secret ballot' }).waitFor()
    await pressRare(chair, 'Edit the item')
    assert.ok(await radio(chair, 'Secret ballot').isChecked())
    await scrollAndPress(radio(chair, 'Open, shown live'))
    await scrollAndPress(button(chair, 'Save the item'))
    await chair.locator('.step-over', { hasText: 'Open vote' }).waitFor()
    await goOn(chair, 'Put to the vote')
    await assertInSight(chair.getByText('An open vote, on phones, for 10 min.'))
  })
})
