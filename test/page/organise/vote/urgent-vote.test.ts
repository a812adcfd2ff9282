import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { makeElection } from '../../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { answersOf, inHours, makeLongVote } from '../../../support/long-vote.ts'
import {
  field,
  link,
  pick,
  refresh,
  see,
  tick,
  unfold,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { chooseMajority } from '../../../support/desk-page.ts'

suite('what a vote’s page says in time', { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Allotments', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const members = await club.addMembers(Array.from('ABCDEFGHIJKLMNO', (one) => ({ name: `Member ${one}` })))
  const [chair] = members
  await club.ok('PUT', '/board', { members: members.slice(0, 6) })
  const browser = await launchChromium()
  after(() => browser.close())

  test('a committee’s vote, as proposed, can be counted after four of six have agreed', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/board', { viewport: smallPhone })
    await write(field(page, 'What is proposed?'), 'Repair the gate')
    assert.equal(await page.getByRole('checkbox').count(), 0)
    assert.equal(await page.locator('option[value=pgeu]').count(), 0)
    await tick(page, 'In charge of the vote', 'Member A')
    await press(button(page, 'Preview the invitation'))
    const vote = await voteOn(club, page)
    await vote.desk('release', {})
    for (const member of members.slice(0, 3)) await vote.cast(member, 0)
    await refresh(page)
    await page.getByText('3 of 6 have voted').waitFor()
    assert.equal(await button(page, 'Count now').count(), 0)
    await vote.cast(members[3], 0)
    await press(button(page, 'Count now'))
    await see(page, 'count-now')
    await press(button(page.getByRole('dialog'), 'Count now'))
    await link(page, 'Open the minutes').scrollIntoViewIfNeeded()
    await assertInSight(link(page, 'Open the minutes'))
  })

  test('the form promises a casting vote only while somebody has one', async (t) => {
    await club.run('rules', String(await club.schedule(chair)), 'uk')
    const page = await club.visit(t, browser, 'vote/new/members', { viewport: laptop })
    const promise = page.locator('[data-term=question] > summary').getByText('The chair decides a tie')
    await chooseMajority(page)
    await tick(page, 'In charge of the vote', 'Member A')
    await promise.waitFor()
    await unfold(page, 'terms')
    await pick(page.getByLabel('Open or secret'), 'Secret')
    await promise.waitFor({ state: 'detached' })
  })

  test('a result’s note is in sight before it is announced, and afterwards', async (t) => {
    const vote = await makeLongVote(club, { chair, terms: { holdDays: 2 } })
    await vote.desk('paper', {
      member: members[1],
      receivedOn: inHours(-24).slice(0, 10),
      answers: answersOf([0]),
    })
    await vote.timeUp()
    await vote.reaches('counted')
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: laptop })
    const note = page.getByText(/entered the paper answer of Member B\./)
    await assertInSight(note)
    await see(page, 'held-note')
    await press(button(page, 'Announce the result'))
    await press(button(page.getByRole('dialog'), 'Announce the result'))
    await link(page, 'Open the minutes').waitFor()
    await page.setViewportSize(smallPhone)
    await assertInSight(note)
  })

  test('a running postal vote says to keep the envelopes closed, and that its minimum is of online ballots', async (t) => {
    const { vote } = await makeElection(club, { chair, terms: { byPost: true, leastBallots: 2 } })
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await assertInSight(page.getByText('Keep the envelopes closed'))
    await assertInSight(page.getByText('2 members vote online. Envelopes do not count'))
    await see(page, 'postal-minimum')
    await vote.timeUp()
    await vote.reaches('interrupted')
    await page.reload()
    await assertInSight(page.getByText(/0 of the 2 ballots.*Envelopes do not count/))
    await see(page, 'postal-too-few')
  })
})
