import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { button, smallPhone } from '../../../support/in-sight.ts'
import { election, LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { assertAtTop, reach } from '../../../support/vote-page.ts'

test(
  'a seat that is freed during a run-off of three waits for its count',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const [pia, quin, rae] = await club.addMembers(['Pia', 'Quin', 'Rae'].map((name) => ({ name })))
    const terms = { election: { method: 'borda', seats: 2, openTie: true } }
    const questions = [election('Board', ['Ann', 'Ben', 'Cy', 'Dan'], '', 2, terms)]
    const vote = await makeLongVote(club, { chair: pia, questions })
    await vote.cast(pia, [1, 2, 3, 4])
    await vote.cast(quin, [1, 4, 2, 3])
    await vote.cast(rae, [1, 3, 4, 2])
    await vote.end()
    const { id } = await club.ok('POST', `/meetings/${vote.id}/runoff`, {})
    const runOff = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
    await runOff.desk('release', {})
    assert.equal((await vote.desk('successor', { item: 1, name: 'Ann' })).successor.awaitsRunOff, true)

    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    async function chooseAnn(): Promise<void> {
      await reach(button(page, 'A winner drops out'))
      await page.locator('#pass-who').selectOption({ label: 'Ann' })
      await page.getByLabel('Reason, which members will read').fill('Moves away')
    }
    await chooseAnn()
    await assertAtTop(
      page,
      'pass-over-waits',
      page.getByRole('status').filter({ hasText: 'once the result of the run-off is out' }),
    )
    assert.equal(await page.getByRole('button', { name: 'Confirm' }).isDisabled(), true)

    await runOff.cast(pia, [3, 2, 1])
    await runOff.end()
    await page.reload()
    await chooseAnn()
    await page.getByText('The run-off put Dan and Cy first').waitFor()
    await page.getByRole('button', { name: 'Confirm', disabled: false }).waitFor()
  },
)
