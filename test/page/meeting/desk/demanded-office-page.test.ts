// A count is demanded of an office that was declared, and comes to nothing.

import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { noChromium, openPage, picture, servePages, visit } from '../../../support/browser.ts'
import { askAll, atDesk, changeTerms, confirm, goOn, mainButton, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, radio, scrollAndPress } from '../../../support/preparing.ts'
import { pressRare } from '../../../support/secretary-pages.ts'
import { secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const office = (title: string, name: string, level = 2) => ({
  title,
  kind: 'election',
  level,
  people: { candidates: [name] },
})
const board = [{ title: 'Board', kind: 'election' }, office('Chair', 'Gus'), office('Treasurer', 'Hana')]
const opened = (items: object[], rules = {}) => [
  { type: 'rules', rules: { ...secretRules, ...rules } },
  { type: 'items', items },
  { type: 'open' },
  { type: 'goto', item: 1 },
]

async function startCount(chair: Page): Promise<void> {
  await goOn(chair, 'Hold a count')
  await changeTerms(chair)
  await scrollAndPress(radio(chair, 'Open, shown live'))
  await goOn(chair, 'Start the vote')
}

suite('the demanded count of an office', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0', '-grace', '0'])
  const desk = async (t, commands: object[]) => {
    const held = await atDesk(t, served, commands)
    held.chair.setDefaultTimeout(20_000)
    return held
  }

  test('a heading’s form has no terms, and the desk returns to an office whose count is cancelled', async (t) => {
    const { member, chair } = await desk(t, opened(board))
    await pressRare(chair, 'Edit the item')
    await button(chair, 'Save the item').waitFor()
    assert.equal(await radio(chair, 'Secret ballot').count(), 0)
    await lookAt(chair, 'heading-form')
    const { width } = await chair.getByRole('textbox', { name: 'Text', exact: true }).boundingBox()
    assert.ok(width > 400, 'no empty column is kept for them')
    await scrollAndPress(button(chair, 'Save the item'))
    await press(button(chair, 'Elect unopposed: the 2 ticked offices'))
    const { data: open } = await member.next('declarations', ({ data }) => data.length === 2)
    await askAll(member, { type: 'demandcount', poll: open[0].poll })
    await startCount(chair)
    await scrollAndPress(button(chair, 'Cancel the vote'))
    await confirm(chair, 'Cancel the vote')
    await mainButton(chair, 'Begin: Chair').waitFor()
    await lookAt(chair, 'count-cancelled')
    await goOn(chair, 'Begin: Chair')
    await chair.locator('.desk-agenda [aria-current]', { hasText: 'Chair' }).waitFor()
    await lookAt(chair, 'count-cancelled-office')
  })

  test('it is held at the last step, which then calls the empty office unsettled', async (t) => {
    const { members, member, chair } = await desk(t, opened([office('Chair', 'Gus', 1)]))
    await press(button(chair, 'Elect unopposed'))
    const { data: open } = await member.next('declarations', ({ data }) => data.length === 1)
    await scrollAndPress(button(chair, 'Next: the end of the meeting'))
    await mainButton(chair, 'Finish the meeting').waitFor()
    await askAll(member, { type: 'demandcount', poll: open[0].poll })
    await mainButton(chair, 'Hold a count').waitFor()
    await lookAt(chair, 'count-at-end')
    await startCount(chair)
    const { data: count } = await member.next('poll', ({ data }) => data?.id > open[0].poll)
    for (const voter of members)
      await askAll(voter, { type: 'vote', question: count.question, poll: count.id, vote: [-1] })
    await press(radio(chair, 'No'))
    await press(button(chair, 'Vote No'))
    await chair.getByText('Nobody').first().waitFor()
    await lookAt(chair, 'count-at-end-result')
    await scrollAndPress(button(chair, 'Next: the end of the meeting'))
    await mainButton(chair, 'Finish the meeting').waitFor()
    await lookAt(chair, 'count-at-end-nobody')
    await assertInSight(chair.getByText('One item is not settled: 1 Chair.'))
  })

  test('if it loses its quorum, a phone and the big screen say that the earlier vote stands', async (t) => {
    const quorum = { persons: 8, at: 'vote', represented: true }
    const { meeting, members, member, chair } = await desk(t, opened([office('Chair', 'Gus', 1)], { quorum }))
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    const screen = await openPage(
      t,
      served.browser,
      served.plenum,
      `/meeting/${meeting.id}/${meeting.key(0)}/hall`,
      { viewport: laptop },
    )
    await phone.getByText('Gus').first().waitFor()
    const officer = await meeting.join(0, v1)
    await askAll(officer, { type: 'checkin', user: meeting.user(7), way: 'device' })
    await chair.reload()
    await press(button(chair, 'Elect unopposed'))
    const { data: open } = await member.next('declarations', ({ data }) => data.length === 1)
    await askAll(member, { type: 'demandcount', poll: open[0].poll })
    await startCount(chair)
    const { data: count } = await member.next('poll', ({ data }) => data?.id > open[0].poll)
    for (const voter of members)
      await askAll(voter, { type: 'vote', question: count.question, poll: count.id, vote: [-1] })
    await askAll(await meeting.join(0, v1), { type: 'endpoll', poll: count.id, gone: [meeting.user(7)] })
    for (const [name, page] of Object.entries({ phone, screen })) {
      await page.getByText('The earlier vote stands.').first().waitFor({ timeout: 20_000 })
      await picture(page, `earlier-stands-${name}`)
      assert.equal(await page.getByText('One seat is empty').count(), 0, name)
    }
    await assertInSight(phone.locator('.no-quorum'))
    await assertInSight(screen.locator('.no-quorum'))
    await lookAt(phone, 'earlier-stands-member')
    await chair.reload()
    await mainButton(chair, 'Hold a count').waitFor()
    await lookAt(chair, 'earlier-stands-desk')
    assert.equal(await chair.getByText('Nominate for the empty seat').count(), 0)
  })
})
