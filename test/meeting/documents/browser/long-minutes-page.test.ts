import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { holdCouncilVote } from '../../../support/council-vote.ts'
import { makeElection } from '../../../support/election.ts'
import { assertInSight, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { currentRuntime } from '../../../support/server.ts'
import { signedAgain } from '../../../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

const says = (page, tone: string, sentence: string) =>
  assertInSight(page.locator(`.verdict.${tone}`).filter({ hasText: sentence }))

async function choose(page, name: string, buffer: Uint8Array): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page.locator('.file button'))])
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(buffer) })
}

test('the minutes of a long vote in Chromium', { skip }, async (t) => {
  const club = await openAssociation(t)
  const names = ['Ann Berg', 'Bo Lind', 'Cy Moss', 'Di Nash', 'Ed Orr', 'Fay Pike']
  const members = await club.addMembers(names.map((name) => ({ name })))
  const browser = await launchChromium()
  t.after(() => browser.close())

  await t.test('a member reads them, and checks them', async (t) => {
    const vote = await holdCouncilVote(club, members)
    const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(members[1])}/minutes`, {
      viewport: laptop,
    })
    await assertInSight(page.getByText('Vote without a meeting'))
    await assertAccessible(page, 'the minutes of a long vote')
    await picture(page, 'long-minutes', true)
    await page.setViewportSize(smallPhone)
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), smallPhone.width)
    await picture(page, 'long-minutes-phone', true)
    await page.goto(page.url().replace(/minutes$/, 'check'))
    await says(page, 'good', 'These minutes are in order')
    const { json } = await vote.minutes()
    const changed = signedAgain(json, ({ facts }) => facts.long.incidents.pop())
    await choose(page, 'minutes.json', Buffer.from(JSON.stringify({ ...changed, signature: null })))
    await says(page, 'bad', 'contradict their own transcript')
  })

  await t.test('those of a secret vote are held against its archive', async (t) => {
    const [own, other] = [
      await makeElection(club, { chair: members[0] }),
      await makeElection(club, { chair: members[0] }),
    ]
    const { tracker } = await own.cast(members[1], 0)
    await Promise.all([own.vote.end(), other.vote.end()])
    const path = await own.vote.pathOf(members[1])
    const page = await openPage(t, browser, club.plenum, `${path}/minutes`, { viewport: laptop })
    await picture(page, 'long-minutes-secret', true)
    assert.equal(
      await page.getByRole('link', { name: /encrypted ballots/ }).getAttribute('href'),
      'election.bel',
    )
    await page.goto(`${club.origin}${path}/check#code=${encodeURIComponent(tracker)}`)
    await says(page, 'good', 'Your ballot counts in it')

    await page.goto(`${club.origin}/meeting/${own.vote.id}/check`)
    await choose(page, 'minutes.json', Buffer.from((await own.vote.minutes()).text))
    await assertInSight(page.getByText('choose the file election.bel too'))
    await choose(page, 'other.bel', await other.archive())
    await says(page, 'bad', 'are not those of these minutes')
    await choose(page, 'election.bel', await own.archive())
    await says(page, 'good', 'These minutes are in order')
    assert.equal(await page.getByText('choose the file election.bel too').count(), 0)
    await picture(page, 'check-long-secret')
  })
})
