import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { chooseMajority } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, smallPhone } from '../../../support/in-sight.ts'
import type { LongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import {
  addressOf,
  field,
  followLink,
  link,
  pick,
  refresh,
  see,
  sendDraft,
  unfold,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'

async function assertAsks(page: Page, name: string): Promise<void> {
  const question = page.getByRole('group', { name: 'Which majority does it need?' })
  assert.equal(await question.getByRole('radio', { checked: true }).count(), 0)
  for (const size of [laptop, smallPhone]) {
    await page.setViewportSize(size)
    await scrollAndPress(button(page, 'Preview the invitation'))
    await picture(page, `organise-vote-majority-${name}-${size.width}`)
    await assertInSight(question.locator('legend'), question.getByRole('alert'))
  }
}

suite('what carries a vote without a meeting', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  await club.ok('PUT', '/association', { name: 'Anglers', language: 'en', zone: 'UTC', organiser: 'Ada' })
  await club.ok('PUT', '/mail', (await openMailServer({ after })).settings)
  const members = await club.addMembers(
    ['Ada', 'Ben', 'Cem', 'Dora', 'Eve'].map((name) => ({ name, email: addressOf(name) })),
  )
  const browser = await launchChromium()
  after(() => browser.close())
  const options = { viewport: smallPhone, timezoneId: 'UTC' }

  async function send(page: Page): Promise<LongVote> {
    await scrollAndPress(button(page, 'Preview the invitation'))
    const vote = await voteOn(club, page)
    for (const size of [laptop, smallPhone]) {
      await page.setViewportSize(size)
      await assertInSight(button(page, 'Send to 5 members'))
      await picture(page, `organise-vote-majority-send-${size.width}`)
    }
    await sendDraft(page, 'Send to 5 members')
    await vote.reaches('open')
    return vote
  }

  async function assertThreeToTwoFails(page: Page, vote: LongVote, majority: RegExp): Promise<void> {
    for (const [n, member] of members.entries()) await vote.cast(member, n < 3 ? 0 : 1)
    if (!(await vote.desk()).terms.endsWhenDecided) await vote.timeUp()
    await vote.reaches('over')
    await refresh(page)
    await followLink(link(page, 'Open the minutes'))
    await page.waitForURL(/minutes/)
    assert.match(await page.locator('body').innerText(), /rejected|not carried/i)
    assert.match(await page.locator('body').innerText(), majority)
  }

  test('a change of the club rules waits for its majority, and fails with 3 to 2', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/members', options)
    await write(field(page, 'What is proposed?'), 'Amendment of the bylaws')
    await assertAsks(page, 'asked')
    assert.deepEqual(await club.ok('GET', '/meetings'), [])
    await chooseMajority(page, /club rules/i)
    const vote = await send(page)
    await assertThreeToTwoFails(page, vote, /two thirds/)
    await picture(page, 'organise-vote-majority-minutes', true)
  })

  test('a British written resolution asks, and a special one fails with 3 of 5 shares', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/members', options)
    await write(field(page, 'What is proposed?'), 'Special resolution to amend the articles')
    await unfold(page, 'terms')
    await pick(page.getByLabel('Preset'), 'A UK company’s written resolution')
    await assertAsks(page, 'british')
    assert.equal(await page.locator('.majority-question').getByRole('radio').count(), 2)
    await chooseMajority(page, '75%')
    const vote = await send(page)
    assert.equal((await vote.desk()).terms.preset, 'uk-written')
    await assertThreeToTwoFails(page, vote, /75\s?%|three quarters/)
  })

  test('members can say no to a name without a rival', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/election', options)
    await write(field(page, 'What is the election for?'), 'Treasurer')
    await write(field(page, 'Names, one per line'), 'Ben')
    await see(page, 'majority-unopposed')
    const vote = await send(page)
    const ballot = await openPage(t, browser, club.plenum, `${await vote.pathOf(members[2])}/vote`, options)
    for (const name of ['Yes', 'Abstain', 'No']) await scrollAndPress(ballot.getByRole('radio', { name }))
    await see(ballot, 'majority-ballot')
  })
})
