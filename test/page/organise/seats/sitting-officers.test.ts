// Officers win elections whose titles are not just the name of an office.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { field, link, see, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { RealMeeting } from '../../../support/real-meeting.ts'
import { until } from '../../../support/until.ts'

test('the form asks whether a winner keeps their office', { skip: noChromium }, async (t) => {
  const { club, ids } = await RealMeeting.found(t, 4, 'Olga')
  const offices = { Ada: 'Chair', Bo: 'Secretary', Cleo: 'Treasurer' }
  await club.ok('PUT', '/groups/1/seats', {
    seats: Object.entries(offices).map(([name, office]) => ({
      member: ids[name],
      office,
      since: '2020-03-01',
      due: 2090,
    })),
  })
  const seats = async (): Promise<string[]> =>
    (await club.ok('GET', '/groups/1/seats')).map(
      ({ name, office, since }) => `${name}: ${office}${since === '2020-03-01' ? ', as before' : ''}`,
    )
  const before = await seats()
  const questions = [
    election('Election of the Membership Secretary', ['Bo', 'Dag']),
    election('Election of the hon. treasurer', ['Cleo', 'Dag']),
  ]
  const vote = await makeLongVote(club, { chair: ids.Ada, questions })
  await vote.cast(ids.Ada, [1, 0], [1, 0])
  await vote.end()
  await until('Home asks', async () =>
    (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'newBoard'),
  )
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'home', { viewport: laptop })
  const row = (name: string) => page.locator('.succession > li', { hasText: new RegExp(`^${name}`) })
  const submit = button(page, 'Save with 3 members')

  await scrollAndPress(link(page, 'Review'))
  for (const name of ['Bo', 'Cleo']) await scrollAndPress(row(name).getByRole('checkbox').first())
  await press(submit)
  await see(page, 'seats-sitting-officers')
  assert.deepEqual(await seats(), before)

  await scrollAndPress(row('Bo').getByLabel('Is no longer Secretary'))
  await write(field(row('Bo'), 'Office'), 'Membership Secretary')
  await scrollAndPress(row('Cleo').getByLabel('Stays Treasurer'))
  const years = ['Bo', 'Cleo'].map((name) => row(name).getByRole('spinbutton').inputValue())
  assert.deepEqual(await Promise.all(years), ['', '2090'])
  await see(page, 'seats-sitting-officers-answered')
  await press(submit)
  await page.getByText(/^The board is now/).waitFor()
  assert.deepEqual(await seats(), [
    'Ada: Chair, as before',
    'Cleo: Treasurer, as before',
    'Bo: Membership Secretary',
  ])
})
