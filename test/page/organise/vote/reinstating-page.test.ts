import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { write } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { until } from '../../../support/until.ts'

test('reinstating names nobody as a loser who keeps their seat', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  await club.ok('PUT', '/association', { name: 'Weir House', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [chair] = await club.addMembers([{ name: 'Ada' }])
  const questions = [
    election('Commodore', ['Xan', 'Ben'], 'borda'),
    election('Board', ['Ann', 'Ben', 'Cy', 'Dan'], 'borda', 2),
  ]
  const vote = await makeLongVote(club, { chair, questions, terms: { oneOffice: true } })
  await vote.cast(chair, [1, 2], [1, 2, 3, 4])
  await vote.end()
  await vote.desk('passover', { item: 2, name: 'Ann', reason: 'Moves', cause: 'declined' })
  await vote.desk('passover', { item: 1, name: 'Xan', reason: 'Moves', cause: 'declined' })
  const browser = await launchChromium()
  t.after(() => browser.close())

  const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
  const dialog = page.getByRole('dialog')
  await scrollAndPress(button(page, 'Reinstate Ann'))
  assert.doesNotMatch(await dialog.innerText(), /Cy/)
  await assertInSight(dialog.getByText(/filled afresh/))
  await write(dialog.getByRole('textbox'), 'Stays')
  await lookAt(page, 'reinstating')
  await press(button(dialog, 'Confirm'))
  const passings = async () => (await vote.desk()).results[1].passings
  await until('Ann is reinstated', async () => (await passings()).length === 1)
  assert.deepEqual((await passings())[0].successors, ['Cy'])
})
