import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { field, link, pick, see, unfold, voteOn, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { until } from '../../../support/until.ts'

test(
  'a club elects its offices, one each, and Home asks for the new board',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    await club.ok('PUT', '/association', {
      name: 'Sailing Club',
      language: 'en',
      zone: 'UTC',
      organiser: 'Ada',
    })
    const [ada, ben, cem, dora] = await club.addMembers(
      ['Ada', 'Ben', 'Cem', 'Dora'].map((name) => ({ name })),
    )
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await club.visit(t, browser, 'vote/new/election', { viewport: laptop, timezoneId: 'UTC' })
    await write(field(page, 'What is the election for?'), 'Commodore')
    await see(page, 'offices-first')
    await press(page.getByLabel('Take nominations first'))
    for (const office of ['Auditor', 'Committee members']) {
      await press(button(page, 'Add an office'))
      await page.keyboard.insertText(office)
    }
    await pick(page.getByLabel('Seats: Committee members'), '2 seats')
    await press(button(page, 'Move up: Committee members'))
    await unfold(page, 'question', 'nominations', 'voters', 'terms', 'offices')
    await field(page, 'How a ballot is marked').selectOption('approval')
    await scrollAndPress(page.getByLabel('Each candidate needs a proposer'))
    await scrollAndPress(page.getByLabel('One office each'))
    await see(page, 'offices-unfolded')
    await unfold(page, 'question', 'nominations', 'voters', 'terms', 'offices')
    await see(page, 'offices-form')
    await scrollAndPress(button(page, 'Preview the call for nominations'))
    const vote = await voteOn(club, page)
    assert.deepEqual(
      (await vote.desk('release', {})).questions.map(
        ({ question, election }) => `${question} ${election.seats} ${election.method}`,
      ),
      ['Commodore 1 approval', 'Committee members 2 approval', 'Auditor 1 approval'],
    )
    const again = await club.visit(t, browser, `vote/${vote.id}/change`, { viewport: laptop })
    assert.equal(await again.getByLabel('Seats: Committee members').inputValue(), '2')

    await vote.stand(ben)
    for (const [item, member] of [
      [2, ben],
      [2, cem],
      [3, dora],
    ]) {
      await vote.as(ada, 'nomination', { item, act: 'nominate', nominee: { member } })
      await vote.as(member, 'candidacy', { item, stands: true, statement: '' })
    }
    const voter = await openPage(t, browser, club.plenum, `${await vote.pathOf(ada)}/vote`)
    await voter.getByText('Still needs a proposer.').waitFor()
    assert.equal(await voter.getByText('Nominations are open until').count(), 1)
    await see(voter, 'offices-propose')
    await scrollAndPress(button(voter, 'Propose Ben'))
    await press(button(voter, 'Confirm'))
    await voter.getByText('Still needs a proposer.').waitFor({ state: 'detached' })
    await vote.begin()
    await voter.reload()
    await voter
      .getByText(/One office each/)
      .first()
      .waitFor()
    await vote.cast(ada, [1, 0], [1, 1, 0], [1, 0])
    await vote.end()

    const isAsked = async () => (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'newBoard')
    await until('Home asks for the board', isAsked)
    const home = await club.visit(t, browser, `vote/${vote.id}`, { viewport: laptop })
    await home.getByText('Ben was already elected in “Commodore”').waitFor()
    await see(home, 'offices-result')
    await scrollAndPress(link(home, 'Home'))
    await press(link(home.locator('li', { hasText: 'elected a new board?' }), 'Review'))
    const row = (name: string) => home.locator('.succession > li', { hasText: new RegExp(`^${name}`) })
    for (const name of ['Ben', 'Cem']) await scrollAndPress(row(name).getByRole('checkbox'))
    await write(field(row('Ben'), 'Office'), 'Commodore')
    await scrollAndPress(button(home, 'Save with 2 members'))
    await assertInSight(home.getByText('The board is now: Ben (Commodore) and Cem', { exact: true }))
    await club.ok('PUT', '/board', { members: [ben] })
    assert.equal(await isAsked(), false)
  },
)
