import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { assertInSight, laptop, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'

test('members and organisers see which paper was filed after the end', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const vote = await makeLongVote(club, { chair: ada, phase: 'waiting' })
  const add = (name: string) =>
    club.ok('POST', `/meetings/${vote.id}/papers?name=${name}`, Buffer.from('%PDF-'))
  await add('Quote.pdf')
  await vote.begin()
  await vote.end()
  await add('Signed minutes.pdf')
  const browser = await launchChromium()
  t.after(() => browser.close())
  const pages = {
    organiser: await club.visit(t, browser, `vote/${vote.id}/papers`),
    member: await openPage(t, browser, club.plenum, `${await vote.pathOf(bo)}/vote`),
  }
  for (const [name, page] of Object.entries(pages))
    for (const viewport of [smallPhone, laptop]) {
      await page.setViewportSize(viewport)
      const marked = page.getByRole('listitem').filter({ hasText: 'filed after the end' })
      assert.match(await marked.innerText(), /^Signed minutes/)
      await marked.scrollIntoViewIfNeeded()
      await assertInSight(marked)
      await picture(page, `filed-later-${name}-${viewport.width}`)
    }
})
