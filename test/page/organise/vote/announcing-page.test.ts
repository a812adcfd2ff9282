import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { askAll, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { field, pick, see, unfold, write } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { verifyBoth } from '../../../support/verifiers.ts'
import { assertAtTop, lookAgain } from '../../../support/vote-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

test(
  'an organiser passes over a winner, and a meeting hears the held result and fills a declined seat',
  { skip },
  async (t) => {
    const club = await openAssociation(t)
    await club.ok('PUT', '/association', {
      name: 'Weir House',
      language: 'en',
      zone: 'UTC',
      organiser: 'Olga',
    })
    const [ada, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
    const names = ['Pia', 'Quin', 'Rae']
    const vote = await makeLongVote(club, {
      chair: ada,
      terms: { holdDays: 7 },
      meeting: { title: 'Board election' },
      questions: [election('Board', names, 'approval', 2)],
    })
    await vote.cast(ada, [1, 1, 1])
    await vote.cast(ben, [1, 1, 0])
    await vote.timeUp()
    await vote.reaches('counted')
    const meeting = await club.schedule(ada)
    const browser = await launchChromium()
    t.after(() => browser.close())

    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    const dialog = page.getByRole('dialog')
    await scrollAndPress(button(page, 'A winner drops out'))
    await pick(dialog.getByRole('combobox').first(), 'Pia')
    await assertInSight(dialog.getByText('Rae takes the seat.'))
    await write(field(dialog, 'Reason, which members will read'), 'She is <b>moving</b>')
    await lookAt(page, 'announcing-pass')
    await press(button(dialog, 'Confirm'))
    await button(page, 'Reinstate Pia').waitFor()
    await scrollAndPress(button(page, 'Report at a meeting'))
    await lookAt(page, 'announcing-report')
    await press(button(dialog, 'Add to the agenda'))
    await page.getByText('Item 1 of “Annual meeting”').waitFor()
    await see(page, 'announcing')
    const member = await openPage(t, browser, club.plenum, `${await vote.pathOf(ben)}/vote`)
    await assertAtTop(member, 'announcing-held', member.getByText(/The result will be announced by/))

    const path = `/meeting/${meeting}/${(await club.keys(meeting)).get(ada)}`
    const chair = await club.join(meeting, ada)
    await askAll(
      chair,
      { type: 'item', title: 'Auditor', kind: 'election' },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const desk = await openPage(t, browser, club.plenum, path, { viewport: laptop })
    await goOn(desk, 'Announce the result')
    await assertInSight(desk.getByText(/Elected: Quin and Rae/))
    await lookAt(desk, 'announcing-desk')
    await lookAgain(member)
    await assertAtTop(
      member,
      'announcing-seats',
      member.locator('.seats').getByText('Quin'),
      member.locator('.seats li', { hasText: 'Rae' }).getByText('In place of Pia, who declined'),
    )
    await page.reload()
    await scrollAndPress(button(page, 'Reinstate Pia'))
    await assertInSight(dialog.getByText(/Rae will no longer be elected/))
    await write(dialog.getByRole('textbox'), 'She stays')
    await press(button(dialog, 'Confirm'))
    await page.getByRole('heading', { name: 'Tell these members yourself' }).waitFor()
    await member.getByText(/She is <b>moving<\/b>/).waitFor()

    await askAll(
      await club.join(meeting, ada),
      { type: 'goto', item: 2 },
      { type: 'newpoll', ...election('Auditor', names, 'borda').draft, minutes: 5 },
      { type: 'vote', question: 'Auditor', vote: [1, 3, 2] },
    )
    await desk.reload()
    await scrollAndPress(button(desk, /^Declines.*Pia/))
    await mainButton(desk, /runner-up/).waitFor()
    await lookAt(desk, 'announcing-runner-up')
    await goOn(desk, 'Propose the runner-up: Rae', /^Start/, 'Elect unopposed', /Rae accepts/)
    await askAll(await club.join(meeting, ada), { type: 'finish' })
    const { status, texts } = await verifyBoth((await club.request('GET', `${path}/minutes.json`, {})).json)
    assert.equal(status, 0, texts.join('\n'))
    for (const text of texts) assert.match(text, /without objection; elected: "Rae"/)
  },
)

test('an organiser chooses to hold a result, and announces it', { skip }, async (t) => {
  const club = await openAssociation(t)
  await club.ok('PUT', '/association', { name: 'Weir House', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [chair] = await club.addMembers([{ name: 'Ada' }])
  const vote = await makeLongVote(club, { chair, phase: 'waiting' })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, `vote/${vote.id}/change`, { viewport: smallPhone })
  await unfold(page, 'terms')
  await pick(field(page, 'Members see the result'), 'When it is announced, within 7 days')
  await lookAt(page, 'announcing-term')
  await press(page.locator('button[type=submit]'))
  await page.waitForURL(/#vote\/\d+$/)
  await vote.begin()
  await vote.timeUp()
  await vote.reaches('counted')
  await page.reload()
  await scrollAndPress(button(page, 'Announce the result'))
  await press(button(page.getByRole('dialog'), 'Announce the result'))
  await page.getByRole('link', { name: 'Open the minutes' }).waitFor()
})
