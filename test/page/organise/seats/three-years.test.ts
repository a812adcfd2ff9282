// A club with staggered terms of two years, two auditors and a by-election. Its meetings are held by the protocol.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { field, link, openTab, see, tick, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { election as item, RealMeeting, report } from '../../../support/real-meeting.ts'
import { until } from '../../../support/until.ts'

test('three years of a club’s offices', { skip: noChromium }, async (t) => {
  const meeting = await RealMeeting.found(t, 10, 'Olga')
  const { club, ids } = meeting
  const year = new Date().getUTCFullYear()
  await club.ok('PUT', '/groups/1', { name: 'Committee' })
  const { id: auditors } = await club.ok('POST', '/groups', { name: 'Auditors' })
  const enter = (group: number, ...seats: [string, string, number][]) =>
    club.ok('PUT', `/groups/${group}/seats`, {
      seats: seats.map(([name, office, n]) => ({
        member: ids[name],
        office,
        since: '2019-03-10',
        due: year + n,
      })),
    })
  await enter(1, ['Bo', 'Treasurer', 1], ['Cleo', 'Secretary', 1], ['Dag', '', 0], ['Eli', '', 0])
  await enter(auditors, ['Hana', '', 0], ['Ivo', '', 1])
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'members', { viewport: laptop, timezoneId: 'UTC' })
  const open = (place: string) => page.goto(`${club.origin}/organise#${place}`)
  const row = (name: string) => page.locator('.succession > li', { hasText: new RegExp(`^${name}`) })

  /** Each seat with the years that are left of its term. A star marks one that has been held since 2019. */
  const seatsOf = async (group: number): Promise<string[]> =>
    (await club.ok('GET', `/groups/${group}/seats`)).map(({ name, office, since, due }) =>
      [name, office, String(due - year), since === '2019-03-10' && '*'].filter(Boolean).join(' '),
    )
  const passYear = () => club.db.sql`update plenum.seat set due_year = due_year - 1`

  async function prepare(items: object[], due: string[], replaced: string[] = []): Promise<void> {
    await meeting.call(
      [report('Reports'), ...items, report('Any other business')],
      {},
      { zone: 'UTC', when: inHours(0) },
    )
    await open(`meeting/${meeting.id}/prepare`)
    const card = page.getByRole('region', { name: `Up for election in ${year}` })
    await card.waitFor()
    assert.deepEqual(await card.getByRole('listitem').allInnerTexts(), due)
    await see(page, `seats-due-${meeting.id}`)
    await scrollAndPress(button(card, 'Add these elections'))
    if (replaced.length > 0) {
      const dialog = page.getByRole('dialog')
      for (const title of replaced) await press(dialog.getByLabel(title))
      await see(page, 'seats-replace')
      await press(button(dialog, 'Add these elections'))
    }
    await card.getByText('These elections are on the agenda.').waitFor()
    await page.getByText('Election: Auditors').first().waitFor()
    await meeting.desk.next('agenda', ({ data }) =>
      data.items.some(({ title }) => title === 'Election: Auditors'),
    )
  }

  async function hold(results: Record<string, Record<string, number>>): Promise<void> {
    await meeting.open(...Object.keys(ids))
    for (const [title, votes] of Object.entries(results)) {
      for (const name of Object.keys(votes)) await meeting.nominate(title, name)
      const terms = {
        ...{ kind: 'election', manner: 'hands', answers: Object.keys(votes) },
        election: { method: 'limited', seats: meeting.item(title).seats ?? 1 },
      }
      await meeting.count(title, terms, { totals: { papers: 10, tally: Object.values(votes) } })
    }
    await meeting.finish()
  }

  async function review(): Promise<void> {
    const needs = async () => (await club.ok('GET', '/needs')).filter(({ kind }) => kind === 'newBoard')
    await until('Home asks', async () => (await needs()).length === 1)
    await open('home')
    await scrollAndPress(link(page.locator('li', { hasText: 'elected new members?' }), 'Review'))
    await page.getByRole('heading', { name: 'Update “Committee”' }).waitFor()
  }

  async function updateAuditors(winner: string): Promise<void> {
    await press(button(page, 'Update “Auditors”'))
    await write(field(row(winner), 'Up for election in'), String(year + 2))
    await see(page, `seats-auditors-${winner}`)
  }

  await t.test('the secretary enters the chair', async () => {
    await press(link(page, 'Committee (4)'))
    await press(button(page, 'Add somebody'))
    await tick(page, 'Who?', 'Ada')
    await write(field(page, 'Office'), 'Chair')
    await field(page, 'Since').fill('2019-03-10')
    await write(field(page, 'Up for election in'), String(year))
    await see(page, 'seats-add')
    await scrollAndPress(button(page, 'Save'))
    await assertInSight(page.getByRole('row', { name: `Chair Ada 10 March 2019 ${year}` }))
  })

  await t.test('first year: a new chair, one member re-elected and one beaten', async () => {
    await prepare([], ['Chair: Ada', 'Committee: Dag and Eli', 'Auditors: Hana'])
    await hold({
      'Election: Chair': { Fay: 10 },
      'Election: Committee': { Dag: 7, Eli: 4, Gus: 9 },
      'Election: Auditors': { Hana: 10 },
    })
    await review()
    await write(field(row('Fay'), 'Up for election in'), String(year + 2))
    assert.deepEqual(
      await page
        .locator('.succession .choice')
        .evaluateAll((all) => all.map((one) => `${one.control.checked} ${one.textContent}`)),
      [
        'true FayElection: Chair',
        'true GusElection: Committee',
        'true DagElection: Committee · in the group already',
        'false HanaElection: Auditors',
        `false BoTreasurer, until ${year + 1}`,
        `false CleoSecretary, until ${year + 1}`,
        `true AdaChair, until ${year} · Fay takes over`,
        `true Eliuntil ${year} · stood, and was not elected`,
      ],
    )
    await see(page, 'seats-succession')
    await page.setViewportSize(smallPhone)
    await assertInSight(button(page, 'Save with 5 members'))
    await page.setViewportSize(laptop)
    await press(button(page, 'Save with 5 members'))
    await page.getByText(/is now: .*Fay \(Chair\)/).waitFor()
    await see(page, 'seats-saved')
    await updateAuditors('Hana')
    await scrollAndPress(button(page, 'Save with 2 members'))
    await page.getByText('“Auditors” is now: Hana and Ivo').waitFor()
    assert.deepEqual(await seatsOf(1), [
      'Bo Treasurer 1 *',
      'Cleo Secretary 1 *',
      'Fay Chair 2',
      'Dag 2 *',
      'Gus 2',
    ])
    assert.deepEqual(await seatsOf(auditors), ['Hana 2 *', 'Ivo 1 *'])
  })

  await t.test('second year: last year’s agenda has the wrong offices, and an auditor retires', async () => {
    await passYear()
    await prepare(
      [item('Election: Chair'), item('Election: Committee')],
      ['Treasurer: Bo', 'Secretary: Cleo', 'Auditors: Ivo'],
      ['Election: Chair', 'Election: Committee'],
    )
    assert.equal((await club.ok('GET', `/meetings/${meeting.id}`)).agenda.length, 5)
    await hold({
      'Election: Secretary': { Cleo: 10 },
      'Election: Treasurer': { Bo: 10 },
      'Election: Auditors': { Jo: 10 },
    })
    await review()
    await write(field(row('Bo'), 'Up for election in'), String(year + 2))
    await scrollAndPress(button(page, 'Save with 5 members'))
    await updateAuditors('Jo')
    await scrollAndPress(button(page, 'Save with 3 members'))
    assert.deepEqual(await seatsOf(auditors), ['Hana 1 *', 'Ivo 0 *'])
    await scrollAndPress(row('Ivo').getByLabel('Leaves'))
    await scrollAndPress(button(page, 'Save with 2 members'))
    await page.getByText('“Auditors” is now: Hana and Jo').waitFor()
    assert.deepEqual(await seatsOf(1), [
      'Bo Treasurer 2 *',
      'Cleo Secretary 2 *',
      'Fay Chair 1',
      'Dag 1 *',
      'Gus 1',
    ])
  })

  await t.test('the treasurer resigns, and a by-election fills the rest of his term', async () => {
    await open('group/1')
    await press(button(page, 'Change: Bo'))
    await press(button(page, 'Take out of the group'))
    await press(button(page.getByRole('dialog'), 'Take out of the group'))
    await page.getByText(/^4 members/).waitFor()
    const vote = await makeLongVote(club, {
      chair: ids.Fay,
      questions: [election('Treasurer', ['Mrs Eli', 'Ada'])],
    })
    await vote.cast(ids.Fay, [1, 0])
    await vote.end()
    await review()
    await scrollAndPress(button(row('Mrs Eli'), 'Choose the member'))
    await tick(page, 'Choose the member', 'Eli')
    await write(field(row('Mrs Eli'), 'Office'), 'Treasurer')
    await write(field(row('Mrs Eli'), 'Up for election in'), String(year + 2))
    await see(page, 'seats-matched')
    await scrollAndPress(button(page, 'Save with 5 members'))
    await press(link(page, 'Offices and terms'))
    const minutes = link(page.getByRole('row', { name: 'Treasurer Eli' }), 'Minutes')
    assert.match(await minutes.getAttribute('href'), new RegExp(`/meetings/${vote.id}/`))
  })

  await t.test('third year: an election without a meeting has the seats that are due', async () => {
    await passYear()
    await open('vote/new/election')
    await assertInSight(
      page.getByText('Committee: Dag and Gus'),
      page.getByText(`Continuing: Eli (Treasurer, until ${year + 1}), Cleo (Secretary, until ${year + 1})`),
    )
    const seats = (name: string) => page.getByRole('combobox', { name: new RegExp(name) }).inputValue()
    assert.deepEqual(
      [await seats('Chair'), await seats('Committee'), await seats('Auditors')],
      ['1', '2', '1'],
    )
    await see(page, 'seats-new-election')
  })

  await t.test('the bank gets a list', async () => {
    await open('group/1')
    await button(page, 'Change: Fay').waitFor()
    await see(page, 'seats-table')
    const print = await openTab(link(page, 'Print the list'))
    await press(link(print, 'Add birthdays and residences'))
    await print.getByRole('columnheader', { name: 'Residence' }).waitFor()
    assert.deepEqual(await print.locator('tbody td:nth-child(2)').allInnerTexts(), [
      'Eli',
      'Cleo',
      'Fay',
      'Dag',
      'Gus',
    ])
    await picture(print, 'seats-list', true)
  })
})
