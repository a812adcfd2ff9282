import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { prepareMeeting } from '../../support/advance.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { assertInSight, button, press, smallPhone } from '../../support/in-sight.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { field, pick, refresh, see, write } from '../../support/organise-vote.ts'
import { scrollAndPress } from '../../support/preparing.ts'

suite('nominations and comments on the pages of a vote', { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Weir House', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [ada, ben, cem] = await club.addMembers(
    ['Ada Berg', 'Ben Okafor', 'Cem Yılmaz'].map((name) => ({ name })),
  )
  const browser = await launchChromium()
  after(() => browser.close())
  const open = async (t, vote, member) =>
    await openPage(t, browser, club.plenum, `${await vote.pathOf(member)}/vote`, { viewport: smallPhone })
  const confirm = (page) => scrollAndPress(button(page.getByRole('dialog'), 'Confirm'))

  test('members nominate, second and accept, and an officer enters what came by mail', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      meeting: { when: inHours(72) },
      questions: [{ ...election('Treasurer'), nominees: [] }],
      plan: { nominationsUntil: `${inHours(5)}:00Z` },
    })
    const desk = await club.visit(t, browser, `vote/${vote.id}/change`, { viewport: smallPhone })
    await scrollAndPress(desk.getByText('Candidates need no seconder'))
    await write(field(desk, 'Seconders for each candidate'), '1')
    await write(field(desk, 'Extra days to accept'), '2')
    await scrollAndPress(desk.getByLabel('Hide statements'))
    await see(desk, 'nominate-terms')
    await scrollAndPress(button(desk, 'Save'))
    await button(desk, 'Enter or correct a nomination').waitFor()

    const bens = await open(t, vote, ben)
    await write(field(bens, 'Nominate somebody else'), 'yilm')
    await button(bens, 'Nominate Cem Yılmaz').waitFor()
    await see(bens, 'nominate-search')
    await scrollAndPress(button(bens, 'Nominate Cem Yılmaz'))
    await confirm(bens)
    await bens.getByText('Nominated by Ben Okafor').waitFor()
    await write(field(bens, 'Nominate somebody else'), 'Kai <i>')
    await scrollAndPress(button(bens, /^Nominate “Kai <i>”/))
    await write(bens.getByRole('dialog').getByRole('textbox'), 'Kai is an accountant.')
    await confirm(bens)
    await bens.getByRole('listitem').getByText('Kai is an accountant.').waitFor()

    const cems = await open(t, vote, cem)
    await assertInSight(cems.getByText('You are nominated'), button(cems, 'I decline'))
    await see(cems, 'nominee')
    await press(button(cems, 'I accept'))
    await cems.getByText('until you have enough seconders').waitFor()
    await see(cems, 'nominate-member')
    await scrollAndPress(button(cems, 'Second Kai <i>'))
    await confirm(cems)
    await cems.getByText('Seconded by Cem').waitFor()

    const dialog = desk.getByRole('dialog')
    for (const [act, nominee] of [
      ['A second', 'Cem Yılmaz'],
      ['An acceptance', 'Kai <i>'],
    ]) {
      await scrollAndPress(button(desk, 'Enter or correct a nomination'))
      await pick(field(dialog, 'What to record'), act)
      await scrollAndPress(button(dialog, nominee))
      if (act === 'A second') {
        await write(field(dialog, 'Seconded by'), 'Ada')
        await see(desk, 'nominate-entry')
        await scrollAndPress(button(dialog, 'Ada Berg'))
      }
      await confirm(desk)
    }
    await desk.getByText('2 candidates').waitFor()
    await see(desk, 'nominate-desk')
    await vote.begin()
    assert.deepEqual((await vote.desk()).questions[0].answers.toSorted(), ['Cem Yılmaz', 'Kai <i>'])
  })

  test('in a meeting, a member nominates somebody who is absent', async (t) => {
    const { id, vote } = await prepareMeeting(club, {
      chair: ada,
      items: [{ title: 'Treasurer', kind: 'election' }],
    })
    const chair = await club.join(id, ada)
    for (const command of [{ type: 'open' }, { type: 'goto', item: 1 }])
      assert.equal(await ask(chair, command), 'done')
    const page = await openPage(t, browser, club.plenum, await vote.pathOf(ben), { viewport: smallPhone })
    await press(button(page, 'Nominate somebody'))
    await write(field(page, 'Search by name'), 'Cem')
    await press(page.getByRole('radio', { name: 'Cem Yılmaz' }))
    await press(button(page, 'Nominate Cem Yılmaz'))
    await assertInSight(page.getByText('awaiting reply'))
  })

  test('a board member asks before voting, and an officer answers and hides a comment', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, terms: longPresets.board.terms })
    const page = await open(t, vote, ben)
    await press(button(page, 'Ask a question before you vote'))
    await assertInSight(field(page, 'Write to all voters'))
    await write(field(page, 'Write to all voters'), 'Is <b>VAT</b> included?')
    await page.reload()
    await scrollAndPress(button(page, 'Post comment'))
    await page.getByRole('listitem').getByText('Is <b>VAT</b> included?').waitFor()
    await vote.as(cem, 'comment', { text: 'Slander' })

    const desk = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await scrollAndPress(desk.getByText('Questions and comments (2)'))
    await write(field(desk, 'Write to all voters'), 'It is.')
    await scrollAndPress(button(desk, 'Post comment'))
    await desk.getByRole('listitem').getByText('It is.').waitFor()
    await scrollAndPress(button(desk.getByRole('listitem').filter({ hasText: 'Slander' }), 'Hide'))
    await write(desk.getByRole('dialog').getByRole('textbox'), 'Personal attack')
    await press(button(desk.getByRole('dialog'), 'Hide'))
    await desk.getByText('Olga hid this comment').waitFor()
    await see(desk, 'comments-desk')
    await refresh(page)
    await page.getByText(/Olga hid this comment.*Personal attack/).waitFor()
    await see(page, 'comments-member')
    assert.equal(await page.getByText('Slander').count(), 0)
  })
})
