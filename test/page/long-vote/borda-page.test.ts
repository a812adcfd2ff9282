import assert from 'node:assert/strict'
import { test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { button, press, smallPhone } from '../../support/in-sight.ts'
import { election, makeLongVote } from '../../support/long-vote.ts'
import { link, pick, see, tick, unfold, voteOn, write } from '../../support/organise-vote.ts'
import { currentRuntime } from '../../support/server.ts'
import { assertAtTop, reach } from '../../support/vote-page.ts'
import { scrollAndPress } from '../../support/preparing.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

test('a Borda election without a meeting', { skip }, async (t) => {
  const club = await openAssociation(t)
  await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Ada' })
  const [ada, ben] = await club.addMembers(['Ada', 'Ben', 'Cem', 'Dora', 'Eva'].map((name) => ({ name })))
  await club.run('rules', String(await club.schedule(ada)), 'pgeu')
  const browser = await launchChromium()
  t.after(() => browser.close())
  const borda = { method: 'borda', seats: 1, openTie: true }

  await t.test('the preset of PostgreSQL Europe sets terms, method and dates', async () => {
    const page = await club.visit(t, browser, '', { viewport: smallPhone })
    await press(link(page, 'New…'))
    await press(link(page, 'An election'))
    await write(page.locator('[id$=-question]'), 'Board')
    await unfold(page, 'terms')
    await pick(page.getByLabel('Preset'), 'PostgreSQL Europe’s election')
    await page.getByText('each ranking, without names').waitFor()
    await tick(page, 'The tellers', 'Ben', 'Cem', 'Dora')
    await see(page, 'pgeu')
    await scrollAndPress(button(page, 'Preview the call for nominations'))
    const { terms, questions, nominationsUntil, opens, until } = await (await voteOn(club, page)).desk()
    assert.deepEqual([terms, questions[0].election], [{ ...longPresets.pgeu.terms, byPost: true }, borda])
    assert.deepEqual(
      [nominationsUntil, until].map((time) => (Date.parse(time) - Date.parse(opens)) / 86_400_000),
      [-7, 14],
    )
  })

  await t.test('a member has to rank all, and one press makes the run-off', async () => {
    const questions = [election('Chair', ['Pia', 'Quin', 'Rae'], 'borda', 1, { election: borda })]
    const vote = await makeLongVote(club, { chair: ada, questions })
    const voter = await openPage(t, browser, club.plenum, `${await vote.pathOf(ben)}/vote`, {
      viewport: smallPhone,
    })
    for (const name of ['Quin', 'Pia']) await reach(voter.getByRole('checkbox', { name }))
    await press(button(voter, 'Rank 1 more'))
    await assertAtTop(voter, 'borda-partial', button(voter, 'Rank 1 more'))
    await reach(voter.getByRole('checkbox', { name: 'Rae' }))
    await press(button(voter, /^Review/))
    await Promise.all([voter.waitForResponse(/vote\.answers/), press(button(voter, 'Send my vote'))])
    await vote.cast(ada, [1, 2, 3])
    await vote.end()
    await voter.reload()
    await assertAtTop(voter, 'borda-result', voter.getByText('Pia and Quin are tied'))
    assert.deepEqual(await voter.locator('.tallies b').allTextContents(), [
      '5 points',
      '5 points',
      '2 points',
    ])

    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await button(page, 'Go to the run-off').waitFor()
    await see(page, 'tied')
    await press(button(page, 'Go to the run-off'))
    await page.getByRole('heading', { name: '(run-off)' }).first().waitFor()
    await see(page, 'run-off')
    assert.deepEqual((await (await voteOn(club, page)).desk()).questions[0].answers, ['Pia', 'Quin'])
  })
})
