import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop, smallPhone } from '../../../support/in-sight.ts'
import { addressOf, field, pick, see, unfold, voteOn, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'

suite('the secrecy that the form of a vote proposes', { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Allotments', language: 'en', zone: 'UTC', organiser: 'Ada' })
  const members = await club.addMembers([
    ...['Ada', 'Ben', 'Cem', 'Dora', 'Gus'].map((name) => ({ name, email: addressOf(name) })),
    { name: 'Eve', weight: '2' },
    { name: 'Fay' },
  ])
  await club.ok('POST', '/groups', { name: 'Few', members: members.slice(1) })
  const browser = await launchChromium()
  after(() => browser.close())
  const options = { viewport: laptop, timezoneId: 'UTC' }
  const byPost = (page: Page) => page.getByRole('checkbox', { name: 'Members can also vote by post' })

  async function fillIn(page: Page): Promise<void> {
    await write(field(page, 'What is the election for?'), 'Treasurer')
    await write(field(page, 'Names, one per line'), 'Ben\nCem')
  }
  async function stored(page: Page) {
    await scrollAndPress(button(page, 'Preview the invitation'))
    const { terms, plan, obstacle, questions } = await (await voteOn(club, page)).desk()
    assert.ok(!obstacle)
    return [terms.names, terms.byPost, plan.keys?.holders, questions[0].election.method]
  }

  test('an election is secret, and takes postal ballots, without a further press', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/election', options)
    await assertInSight(page.getByText('The vote is secret.'))
    await button(page, 'Preview the invitation').scrollIntoViewIfNeeded()
    await assertInSight(button(page, 'Preview the invitation'), byPost(page))
    assert.ok(await byPost(page).isChecked())
    await fillIn(page)
    await see(page, 'secrecy-proposed')
    await page.getByText(/^2 voters have no e-mail address\. Their letter has a postal ballot/).waitFor()
    assert.deepEqual(await stored(page), ['secret', true, 'server', 'limited'])
  })

  test('what its author chooses stays', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/election', { ...options, viewport: smallPhone })
    await scrollAndPress(byPost(page))
    await fillIn(page)
    assert.deepEqual(await stored(page), ['secret', false, 'server', 'limited'])

    const open = await club.visit(t, browser, 'vote/new/election', options)
    await unfold(open, 'terms')
    await see(open, 'secrecy-unfolded')
    await pick(open.getByLabel('Open or secret'), 'Open, with names')
    await fillIn(open)
    assert.deepEqual(await stored(open), ['shown', undefined, undefined, 'limited'])
  })

  test('among too few with e-mail it is not secret, and says so', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/election', options)
    await fillIn(page)
    await unfold(page, 'voters')
    await pick(page.getByLabel('Who votes'), 'Few (6)')
    await page.getByText('Not secret, but the minutes have only the totals.').waitFor()
    assert.deepEqual(await stored(page), ['totals', undefined, undefined, 'limited'])
  })

  test('a motion is open, and with unequal shares a secret one is offered no post', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/members', options)
    await assertInSight(page.getByText('Not secret: the full minutes say who voted how.'))
    await unfold(page, 'terms')
    await pick(page.getByLabel('Preset'), 'A UK company’s written resolution')
    await pick(page.getByLabel('Open or secret'), 'Secret')
    await page.getByText('With unequal shares a secret vote takes no postal ballots').waitFor()
    assert.equal(await byPost(page).count(), 0)
  })
})
