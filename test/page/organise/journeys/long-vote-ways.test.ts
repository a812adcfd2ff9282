import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone, settled } from '../../../support/in-sight.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import {
  addressOf,
  assertMinutes,
  confirmMails,
  mailTo,
  openTab,
  refresh,
  field,
  link,
  pick,
  see,
  tick,
  sendDraft,
  unfold,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { lookAgain, reach } from '../../../support/vote-page.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

async function castOn(page: Page, ...marks: string[]): Promise<void> {
  for (const mark of marks)
    await reach(page.getByRole('radio', { name: mark }).or(page.getByRole('checkbox', { name: mark })))
  await press(button(page, /^Review/))
  await press(button(page, 'Send my vote'))
}

suite('votes without a meeting, from the organiser’s page to the minutes', { skip }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/association', {
    name: 'Riverside Rowing Club',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
  })
  await club.ok('PUT', '/mail', smtp.settings)
  const names = ['Ada Müller', 'Ben Okafor', 'Cem Yılmaz', 'Dora Holm', 'Eve Lind']
  const [ada, ben, cem] = await club.addMembers(names.map((name) => ({ name, email: addressOf(name) })))
  await club.ok('PUT', '/board', { members: [ada, ben, cem] })
  const browser = await launchChromium()
  after(() => browser.close())

  async function follow(t, name: string, subject: RegExp): Promise<Page> {
    const { pathname } = new URL((await mailTo(smtp, name, subject)).link)
    return await openPage(t, browser, club.plenum, pathname, { viewport: smallPhone })
  }

  test('a board’s circular resolution is previewed and sent, and stays open for the last member', async (t) => {
    const page = await club.visit(t, browser, 'meetings', { viewport: laptop, timezoneId: 'UTC' })
    await press(link(page, 'New…'))
    await press(link(page, 'A board vote'))
    await write(field(page, 'What is proposed?'), 'A new eight for €12,000')
    await tick(page, 'In charge of the vote', 'Ada Müller')
    await see(page, 'board-1-form')
    await scrollAndPress(button(page, 'Preview the invitation'))
    const vote = await voteOn(club, page)
    await settled(button(page, 'Send to 3 members'))
    await button(page, 'Send to 3 members').scrollIntoViewIfNeeded()
    await assertInSight(button(page, 'Send to 3 members'))
    await see(page, 'board-2-check')
    const preview = await openTab(link(page, 'See it as a member'))
    await preview.getByText('A new eight for €12,000').last().waitFor()
    await preview.close()
    await sendDraft(page, 'Send to 3 members')
    await page.getByText('0 of 3 have voted').waitFor()

    const first = await follow(t, 'Ada', /A new eight/)
    await castOn(first, 'Yes')
    await first.getByText('Your vote is stored').waitFor()
    await mailTo(smtp, 'Cem', /A new eight/)
    await refresh(page)
    await assertInSight(
      page.getByText('Still missing: Ben Okafor, Cem Yılmaz'),
      button(page, 'Remind 2 members'),
    )
    assert.equal(await page.locator('.tallies').count(), 1)
    await see(page, 'board-4-open')
    await press(button(page, 'Remind 2 members'))
    await confirmMails(page)
    await castOn(await follow(t, 'Ben', /Reminder.*A new eight/), 'Yes')

    await until('Ben has voted', async () => (await vote.as(ben, 'json')).json.answers.length === 1)
    await vote.cast(cem, 1)
    await vote.timeUp()
    await vote.reaches('over')
    await refresh(page)
    await assertInSight(link(page, 'Open the minutes'), page.getByText('Resolved', { exact: true }))
    await see(page, 'board-5-over')
    await assertMinutes(page, 'Open the minutes', 'A board vote by e-mail', 'Ben Okafor')
    await mailTo(smtp, 'Cem', /Result.*A new eight/)
    assert.deepEqual(new Set(smtp.received.map(({ to }) => to[0])), new Set(names.slice(0, 3).map(addressOf)))
  })

  test('a council is elected from those who stand or accept, by an organiser with a German phone', async (t) => {
    const page = await club.visit(t, browser, 'meetings', {
      viewport: smallPhone,
      locale: 'de-DE',
      timezoneId: 'UTC',
    })
    await press(link(page, 'Neu…'))
    await press(link(page, 'Wahl'))
    await write(field(page, 'Was wird gewählt?'), 'Election of the council')
    await scrollAndPress(page.getByText('Titel und Hintergrund'))
    await write(field(page, 'Titel'), 'Council 2027')
    await field(page, 'Sitze: Election of the council').selectOption('2')
    await scrollAndPress(page.getByLabel('Vorher Kandidaturen sammeln'))
    await unfold(page, 'question', 'terms')
    await scrollAndPress(button(page, 'Ämter einzeln einstellen oder Antrag hinzufügen'))
    const nominate = async (name: string): Promise<void> => {
      await write(field(page, 'Jemanden vorschlagen'), name.slice(0, 3))
      await scrollAndPress(button(page, name))
      await button(page, `${name} von der Liste nehmen`).waitFor()
    }
    await nominate('Ben Okafor')
    await nominate('Cem Yılmaz')
    await tick(page, 'Leitung der Abstimmung', 'Ada Müller')
    await pick(page.getByLabel('Offen oder geheim'), 'Nur die Summen')
    await see(page, 'council-1-form')
    await scrollAndPress(button(page, 'Aufruf zur Kandidatur ansehen'))
    const vote = await voteOn(club, page)
    await sendDraft(page, 'An 5 Mitglieder senden')
    await page.getByText('Beginnt später').waitFor()

    const [bens, doras] = [
      await follow(t, 'Ben', /Call for nominations.*Council 2027/),
      await follow(t, 'Dora', /Council 2027/),
    ]
    await write(bens.getByLabel('Your statement to the voters'), 'I have kept the <b>books</b> for years.')
    await reach(button(bens, 'I accept'))
    await reach(button(doras, 'Stand for election'))
    await press(button(doras, 'Confirm'))
    for (const one of [bens, doras]) await one.getByText('You are standing in this election.').waitFor()
    await refresh(page)
    await page.getByText('2 Kandidaturen für 2 Sitze.').waitFor()
    await nominate('Eve Lind')
    const { text } = await mailTo(smtp, 'Eve', /You are nominated: Council 2027/)
    const { pathname } = new URL(/^http\S+$/m.exec(text)[0])
    const eves = await openPage(t, browser, club.plenum, pathname, { viewport: smallPhone })
    await reach(button(eves, 'I accept'))
    await eves.getByText('You are standing in this election.').waitFor()
    await refresh(page)
    await page.getByText('3 Kandidaturen für 2 Sitze.').waitFor()
    await page.getByText('I have kept the <b>books</b> for years.').waitFor()
    await page.getByText('Cem Yılmaz Antwort steht aus').waitFor()
    await see(page, 'council-2-nominations')

    await vote.begin()
    assert.deepEqual((await vote.desk()).questions[0].answers.toSorted(), [
      'Ben Okafor',
      'Dora Holm',
      'Eve Lind',
      'Kandidatenliste neu eröffnen',
    ])
    for (const [one, marks] of [
      [bens, ['Ben Okafor', 'Dora Holm']],
      [doras, ['Dora Holm']],
      [eves, ['Ben Okafor', 'Eve Lind']],
    ] as const) {
      await lookAgain(one)
      await castOn(one, ...marks)
      await one.getByText('Your vote is stored').waitFor()
    }
    await refresh(page)
    await page.getByText('3 von 5 haben abgestimmt').waitFor()
    await see(page, 'council-3-open')
    await vote.end()
    await refresh(page)
    for (const hasText of ['Ben Okafor', 'Dora Holm'])
      await page.locator('.seats li', { hasText }).getByText('Gewählt').waitFor()
    await see(page, 'council-4-over')
    await assertMinutes(page, 'Protokoll öffnen', 'Election of the council', 'Dora Holm')
  })
})
