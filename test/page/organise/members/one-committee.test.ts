import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { field, link, see, tick, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { until } from '../../../support/until.ts'

test('a society has one committee, which follows its elections', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  await club.ok('PUT', '/association', {
    name: 'Allotments',
    language: 'en',
    zone: 'UTC',
    organiser: 'Maureen',
  })
  const names = ['Derek', 'Maureen', 'Arthur', 'Priya', 'Kwame', 'Rosa']
  const [derek, maureen, arthur, priya, , rosa] = await club.addMembers(names.map((name) => ({ name })))
  const { id: committee } = await club.ok('POST', '/groups', {
    name: 'Committee',
    members: [derek, maureen, arthur, priya],
  })
  await club.ok('POST', '/groups', { name: 'Plots by the river', members: [derek] })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'members', { viewport: laptop, timezoneId: 'UTC' })
  const open = (place: string) => page.goto(`${club.origin}/organise#${place}`)

  await t.test('it is asked once which group runs it', async () => {
    await assertInSight(link(page, 'Committee (4)'), link(page, 'Which group runs the association?'))
    assert.equal(await page.getByRole('link', { name: /^Board/ }).count(), 0)
    await open('kinds')
    await press(link(page, 'A board vote'))
    await button(page, 'Committee (4)').waitFor()
    await see(page, 'committee-asked')
    await press(button(page, 'Committee (4)'))
    await assertInSight(
      page.getByRole('heading', { name: 'Committee vote' }),
      page.getByText('Committee (4) can vote'),
    )
    assert.deepEqual(
      (await club.ok('GET', '/groups')).map(({ name, isBoard }) => [name, isBoard]),
      [
        ['Committee', true],
        ['Plots by the river', false],
      ],
    )
  })

  await t.test(
    'two elections change only their own seats, and the next meeting has the new committee',
    async () => {
      await club.schedule(derek, { group: committee, table: { items: ['Fees'] } })
      async function elect(office: string, candidates: string[]): Promise<number> {
        const vote = await makeLongVote(club, { chair: maureen, questions: [election(office, candidates)] })
        await vote.cast(maureen, [1, 0])
        await vote.end()
        const isAsked = ({ kind, meeting }) => kind === 'newBoard' && meeting === vote.id
        await until('Home asks', async () => (await club.ok('GET', '/needs')).some(isAsked))
        return vote.id
      }
      const seats = [
        { member: derek, office: 'Chair' },
        { member: priya, office: 'Treasurer' },
      ]
      await club.ok('PUT', `/groups/${committee}/seats`, { seats })
      const first = await elect('Treasurer', ['Kwame', 'Priya'])
      const second = await elect('Chair', ['Rosa', 'Derek'])
      const { earlier, leaving } = await club.ok('GET', `/meetings/${second}/succession`)
      assert.deepEqual(
        [earlier, leaving].map((all) => all.map(({ name, office }) => `${name} (${office})`)),
        [['Kwame (Treasurer)'], ['Priya (Treasurer)', 'Derek (Chair)']],
      )
      for (const [vote, winner] of [
        [first, 'Kwame'],
        [second, 'Rosa'],
      ]) {
        await open(`vote/${vote}`)
        await scrollAndPress(link(page, 'Update “Committee”'))
        await page.getByText(`${winner} takes over`).waitFor()
        await see(page, 'committee-elected')
        await scrollAndPress(button(page, 'Save with 4 members'))
        await page.getByText('“Committee” is now').waitFor()
      }
      await assertInSight(
        page.getByText(/^“Committee” is now: Rosa \(Chair\), Kwame \(Treasurer\), Arthur,? and Maureen$/),
      )
      await see(page, 'committee-saved')
      await open(`table/${committee}`)
      const chair = page.getByLabel('Chaired by')
      await until('the new chair is proposed', async () => (await chair.inputValue()) === String(rosa))
      assert.deepEqual(await chair.locator('option').allInnerTexts(), [
        '–',
        'Arthur',
        'Kwame',
        'Maureen',
        'Rosa',
      ])
    },
  )

  await t.test('names are in the order of their surnames', async () => {
    await club.addMembers(['Zoe Abbot (plot 4)', 'Al Young'].map((name) => ({ name })))
    for (const [place, rows] of [
      ['members', '.members button'],
      ['group/new', '.people bdi'],
    ]) {
      await open(place)
      await page.locator(rows).getByText('Al Young').waitFor()
      const shown = await page.locator(rows).allInnerTexts()
      assert.deepEqual([shown[0], shown.at(-1)], ['Zoe Abbot (plot 4)', 'Al Young'])
    }
  })

  await t.test('another group can take its place', async () => {
    await open('group/new')
    await write(field(page, 'Name of the group'), 'Trustees')
    await tick(page, 'Who is in it?', 'Arthur')
    await scrollAndPress(page.getByLabel('From now on this group runs the association'))
    await press(button(page, 'Save'))
    await assertInSight(link(page, 'Trustees (1)'), link(page, 'Committee (4)'))
    assert.deepEqual(
      (await club.ok('GET', '/board')).map(({ id }) => id),
      [arthur],
    )
  })
})
