import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import { changeTerms, atDesk, castAll, confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('elections as one question, at the desk', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('the secretary is elected unopposed, the auditors en bloc, and a repeat annuls the first vote', async (t) => {
    const draft = { question: '', kind: 'election', answers: [], election: { method: 'limited', seats: 2 } }
    const { meeting, members, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', kind: 'election', title: 'Secretary of the meeting' },
      { type: 'item', kind: 'election', title: 'Auditors', draft },
      ...['Grete Müller-Weiß', 'Ben Adler'].map((name) => ({ type: 'stand', item: 2, name })),
      { type: 'open' },
      { type: 'goto', item: 1 },
    ])
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    members[0].send({ type: 'stand', item: 1 })
    await goOn(chair, 'Close nominations')
    await lookAt(chair, 'bloc-unopposed')
    await changeTerms(chair)
    // The form says what the tick above it says.
    assert.equal(await chair.getByLabel('How a ballot is marked').inputValue(), 'each')
    assert.ok(await chair.getByRole('radio', { name: 'Secret ballot' }).isChecked())
    await scrollAndPress(button(chair, 'Elect unopposed'))
    await assertInSight(phone.getByText(`Elected: ${meeting.name(1)}`, { exact: true }))
    await goOn(chair, /^Record that .* accepts$/)
    await members[0].next(
      'offices',
      ({ data }) => data[0]?.role === 'secretary' && data[0].user === meeting.user(1),
    )

    await goOn(chair, 'Next: Auditors', 'Close nominations')
    await changeTerms(chair)
    await scrollAndPress(chair.getByRole('radio', { name: 'En bloc' }))
    await scrollAndPress(chair.getByRole('radio', { name: 'Open, shown live' }))
    await lookAt(chair, 'bloc-review')
    const elect = async (question: RegExp): Promise<void> => {
      await goOn(chair, 'Start the vote')
      await assertInSight(phone.getByText('Standing for election: Grete Müller-Weiß and Ben Adler'))
      if (question.test('Auditors')) await picture(phone, 'bloc-ballot')
      await castAll(members, question, [0, 0, 0, 0, 1])
      await goOn(chair, 'End and count')
      await confirm(chair, 'End and count')
      await assertInSight(phone.getByText('Elected: Grete Müller-Weiß and Ben Adler', { exact: true }))
    }
    await elect(/^Auditors$/)
    await mainButton(chair, 'Record that both accept').waitFor()
    await lookAt(chair, 'bloc-result')

    await press(button(chair, 'Vote again'))
    await button(chair.getByRole('dialog'), 'Annul and vote again', { disabled: true }).waitFor()
    await chair.getByLabel('Reason').fill('The door was locked')
    await lookAt(chair, 'bloc-annul')
    await confirm(chair, 'Annul and vote again')
    await assertInSight(
      phone.getByText(`${meeting.name(0)} annulled this vote: The door was locked`, { exact: true }),
    )
    await picture(phone, 'bloc-annulled')
    await changeTerms(chair)
    assert.ok(await chair.getByRole('radio', { name: 'En bloc' }).isChecked())
    await chair.getByLabel('Question', { exact: true }).fill('Auditors, once more')
    await elect(/once more/)
    await goOn(chair, 'Record that both accept', 'Next: the end of the meeting', 'Finish the meeting')
    await assertInSight(chair.getByText('2 decisions'))

    await press(button(chair, 'More'))
    await press(chair.getByText('Rules, people and documents'))
    await assertInSight(button(chair, 'Voting list'), chair.getByRole('link', { name: 'Transcript' }))
    await lookAt(chair, 'desk-more')
    await press(button(chair, 'Back to the meeting'))
    const title = chair.getByRole('navigation', { name: 'Agenda' }).getByText('Secretary of the meeting')
    assert.ok(
      await title.evaluate(
        (one) => one.scrollWidth <= one.clientWidth && one.scrollHeight <= one.clientHeight + 1,
      ),
    )

    const check = await served.browser.newPage()
    t.after(() => check.close())
    await chair.getByRole('link', { name: 'Open the minutes' }).waitFor()
    await check.goto(served.plenum.url(`/meeting/${meeting.id}/${meeting.key(0)}/check`))
    await check.locator('.verdict strong').waitFor()
    const said = (await check.locator('main').textContent()) ?? ''
    assert.match(said, /AuditorsAnnulled by .*“The door was locked”/)
    assert.match(said, /once moreElected en bloc: Grete Müller-Weiß and Ben Adler/)
  })
})
