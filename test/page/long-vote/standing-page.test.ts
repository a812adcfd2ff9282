import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { button, press, smallPhone } from '../../support/in-sight.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { see } from '../../support/organise-vote.ts'
import { reach } from '../../support/vote-page.ts'

test('standing asks first, and is not offered to a junior or a newcomer', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  const [ada, junior, newcomer] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name })))
  await club.db.sql`update plenum.member set entitled = false, is_voteless = true where member_id = ${junior}`
  await club.db.sql`update plenum.member set joined_on = current_date - 3 where member_id = ${newcomer}`
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    terms: { standingDays: 30 },
    questions: [{ ...election('Commodore', []), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const browser = await launchChromium()
  const open = async (member: number) => {
    const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(member)}/vote`, {
      viewport: smallPhone,
    })
    await page.getByRole('heading', { name: 'Commodore' }).waitFor()
    return page
  }
  const [page, ...others] = [await open(ada), await open(junior), await open(newcomer)]
  t.after(() => browser.close())
  for (const other of others) assert.equal(await button(other, 'Stand for election').count(), 0)
  await reach(button(page, 'Stand for election'))
  await see(page, 'standing')
  assert.deepEqual((await vote.desk()).questions[0].nominees, [])
  await press(button(page, 'Confirm'))
  await page.getByText('You are standing in this election').waitFor()
})
