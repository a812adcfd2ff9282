import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { houseRules } from '../../../support/assembly.ts'
import { noChromium, openPage, picture, servePages, visit } from '../../../support/browser.ts'
import { askAll, atDesk, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt } from '../../../support/preparing.ts'

suite('the quorum’s light', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const { browser, plenum } = served
  const rules = {
    ...houseRules,
    latecomersVote: true,
    quorum: { persons: 6, at: 'opening', represented: true },
  }

  test('a quorum that lasts says so while too few are here, on every page', async (t) => {
    const { meeting, members, chair } = await atDesk(t, served, [{ type: 'rules', rules }, { type: 'open' }])
    const member = await visit(t, browser, plenum, meeting, 6, { viewport: smallPhone })
    const screen = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(7)}/hall`)
    const lightsSay = async (words: string): Promise<void> => {
      for (const page of [chair, member, screen])
        await assertInSight(page.locator('.badge:visible').getByText(words, { exact: true }))
    }
    await lightsSay('Quorum')
    for (const leaver of members.slice(0, 2)) await leaver.close()
    await lightsSay('Quorum was reached earlier')
    await assertInSight(chair.getByText('It is not needed at each vote.'))
    await lookAt(chair, 'quorum-earlier-desk')
    await lookAt(member, 'quorum-earlier-member')
    await picture(screen, 'quorum-earlier-screen')
    await askAll(await meeting.join(1, v1), { type: 'message', message: 'I am back' })
    await lightsSay('Quorum')
  })

  test('the choice between the opening and each vote stands beside the quorum', async (t) => {
    const { member, chair } = await atDesk(t, served, [{ type: 'rules', rules }], { viewport: laptop })
    await press(button(chair, 'More'))
    await press(chair.getByText('Rules, people and documents'))
    await press(button(chair, 'Rules'))
    await press(chair.getByLabel('It is needed at each vote'))
    await lookAt(chair, 'quorum-each-vote')
    await press(button(chair, 'Use these rules'))
    const { data } = await member.next('assembly', ({ data }) => data.rules.quorum.at === 'vote')
    assert.equal(data.rules.quorum.persons, 6)
  })
})
