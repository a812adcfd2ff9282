import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { field, link, pick, see, tick, unfold, voteOn, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { chooseMajority } from '../../../support/desk-page.ts'

suite('groups of members', { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', {
    name: 'History Society',
    language: 'en',
    zone: 'UTC',
    organiser: 'Ada Berg',
  })
  const names = [
    'Ada Berg',
    'Ben Cole',
    'Cem Dal',
    'Dia Ek',
    ...Array.from({ length: 76 }, (_, n) => `Member ${n + 10}`),
  ]
  const [ada, ben, cem, dia] = await club.addMembers(names.map((name) => ({ name })))
  await club.ok('PUT', '/board', { members: [ada, dia] })
  const questions = [election('Board', ['Ben Cole', 'Cem Dal', 'Otto Outside', 'Ada Berg'], 'limited', 3)]
  const held = await makeLongVote(club, { chair: ada, questions })
  const browser = await launchChromium()
  after(() => browser.close())

  test('a group is ticked together, votes without the board, and cannot be deleted meanwhile', async (t) => {
    const page = await club.visit(t, browser, 'members', { viewport: smallPhone, timezoneId: 'UTC' })
    await press(link(page, 'New group'))
    await write(field(page, 'Name of the group'), 'Archive team')
    await tick(page, 'Who is in it?', 'Ben Cole', 'Cem Dal', 'Dia Ek')
    await see(page, 'groups-form')
    await scrollAndPress(button(page, 'Save'))
    await link(page, 'Archive team (3)').waitFor()
    await see(page, 'groups-list')

    await page.setViewportSize(laptop)
    await page.goto(`${club.origin}/organise#vote/new/members`)
    await write(field(page, 'What is proposed?'), 'Buy shelves')
    await chooseMajority(page)
    await unfold(page, 'question', 'voters')
    await pick(page.getByLabel('Who votes'), 'Archive team (3)')
    await scrollAndPress(page.getByText('Conditions for taking part'))
    await write(field(page, 'Days of membership needed to vote'), '28')
    await scrollAndPress(
      page.locator('details', { hasText: 'Group without a vote' }).last().locator('summary'),
    )
    await pick(field(page, 'Group without a vote on this'), 'Board (1)')
    await unfold(page, 'question')
    await see(page, 'groups-vote')
    await scrollAndPress(button(page, 'Preview the invitation'))
    const { voters, terms, plan } = await (await voteOn(club, page)).desk()
    assert.deepEqual([voters.map(({ id }) => id), terms.memberDays], [[ben, cem, dia], 28])
    assert.deepEqual(plan.questions[0].draft['barred'], [ada, dia])

    await page.goto(`${club.origin}/organise#group/2`)
    await press(link(page, 'Change the group'))
    await assertInSight(page.getByText('A change also applies to Buy shelves'))
    await press(button(page, 'Delete'))
    await press(button(page.getByRole('dialog'), 'Delete'))
    await assertInSight(page.getByText('The group is still needed for: Buy shelves'))
  })

  test('the winners become the board after a question, and a draft for the board follows', async (t) => {
    const draft = await makeLongVote(club, { chair: ada, meeting: { group: 1 }, phase: 'draft' })
    await held.cast(ada, [1, 1, 1, 0])
    await held.end()
    for (const [title, item] of Object.entries({
      Spring: { title: 'Discharge of the board' },
      Summer: { title: 'Discharge of the board', draft: { question: '', barred: [ada] } },
      Autumn: { title: 'Fees' },
    })) {
      const chair = await club.join(await club.schedule(ada, { title }), ada)
      assert.equal(await ask(chair, { type: 'item', kind: 'motion', ...item }), 'done')
    }
    const page = await club.visit(t, browser, `vote/${held.id}`, { viewport: laptop })
    await scrollAndPress(link(page, 'Update the board'))
    await assertInSight(
      page.locator('li', { hasText: 'Otto Outside' }).getByText('Left out'),
      page.getByText(/^Spring: those who are on the board cannot vote on the discharge/),
    )
    await scrollAndPress(page.getByRole('radiogroup', { name: /Ada Berg.*not elected/ }).getByLabel('Leaves'))
    await see(page, 'groups-board')
    await scrollAndPress(button(page, 'Save with 3 members'))
    await page.getByText('The board is now: Ben Cole').waitFor()
    assert.deepEqual(
      (await draft.desk()).voters.map(({ id }) => id),
      [ben, cem, dia],
    )
  })
})
