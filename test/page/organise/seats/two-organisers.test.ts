// A colleague saves seats while a form is open.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { field, see } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { RealMeeting } from '../../../support/real-meeting.ts'
import { until } from '../../../support/until.ts'

test('forms of seats keep what a colleague has saved', { skip: noChromium }, async (t) => {
  const { club, ids } = await RealMeeting.found(t, 4, 'Olga')
  const save = (body: object) => club.ok('PUT', '/groups/1/seats', body)
  const seats = async (): Promise<string[]> =>
    (await club.ok('GET', '/groups/1/seats')).map(({ name, office, due }) => `${name} ${office} ${due}`)
  await save({ seats: [{ member: ids.Bo, office: 'Treasurer', due: 2090 }] })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'group/1', { viewport: laptop })

  await t.test('a seat takes both changes', async () => {
    await press(button(page, 'Change: Bo'))
    await save({ seats: [{ member: ids.Bo, office: 'Treasurer', due: 2091 }] })
    await field(page, 'Office').fill('Warden')
    await press(button(page, 'Save'))
    await button(page, 'Change: Bo').waitFor()
    assert.deepEqual(await seats(), ['Bo Warden 2091'])
  })

  await t.test('somebody who was taken out stays out', async () => {
    await press(button(page, 'Change: Bo'))
    await save({ leaving: [ids.Bo] })
    await press(button(page, 'Save'))
    await page
      .getByText('Somebody has just taken this member out of the group.')
      .or(button(page, 'Change: Bo'))
      .waitFor()
    assert.deepEqual(await seats(), [])
  })

  await t.test('the form after an election shows the new seats before it saves', async () => {
    const vote = await makeLongVote(club, { chair: ids.Ada, questions: [election('Chair', ['Cleo', 'Bo'])] })
    await vote.cast(ids.Ada, [1, 0])
    await vote.end()
    await until('Home asks', async () =>
      (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'newBoard'),
    )
    await page.goto(`${club.origin}/organise#home`)
    await scrollAndPress(page.getByRole('link', { name: 'Review' }))
    const submit = button(page, /^Save with/)
    await submit.waitFor()
    const { winners } = await club.ok('GET', `/meetings/${vote.id}/elections`)
    await save({
      seats: [{ member: ids.Cleo, office: 'Chairwoman', due: 2092, electedIn: vote.id }],
      after: { meeting: vote.id, winners: winners.map(({ key }) => key) },
    })
    await press(submit)
    await page.getByText('These seats have been changed meanwhile.').waitFor()
    await see(page, 'seats-changed-meanwhile')
    await press(submit)
    await submit.waitFor({ state: 'detached' })
    assert.deepEqual(await seats(), ['Cleo Chairwoman 2092'])
  })
})
