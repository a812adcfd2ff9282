import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { makeElection } from '../../../support/election.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { answersOf, election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import {
  callOffAndCopy,
  pressCorrection,
  field,
  link,
  pick,
  see,
  voteOn,
  write,
  unfold,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { assertAtTop } from '../../../support/vote-page.ts'
import { houseRules } from '../../../support/assembly.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** Makes a correction, whose dialog has to say `effect` first. */
async function correct(
  page,
  act: string,
  who: string | null,
  effect: RegExp,
  picture?: string,
): Promise<void> {
  const dialog = page.getByRole('dialog')
  await pressCorrection(button(page, act))
  if (who) await pick(dialog.getByRole('combobox'), who)
  await assertInSight(dialog.getByText(effect))
  await write(dialog.getByRole('textbox'), 'A <b>slip</b>')
  if (picture) await see(page, picture)
  await press(button(dialog, 'Confirm'))
  await page.getByText(/^Done\./).waitFor()
}

suite('corrections on the pages of a vote', { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Weir House', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [ada, ben, cem] = await club.addMembers(['Ada', 'Ben', 'Cem'].map((name) => ({ name })))
  const browser = await launchChromium()
  after(() => browser.close())
  const visit = (t, { id }) => club.visit(t, browser, `vote/${id}`, { viewport: smallPhone })

  test('the overview does not wait for a casting chair, and offers only what the vote allows', async (t) => {
    const rules = { ...houseRules, castingVoteOnly: true }
    const vote = await makeLongVote(club, { chair: ada, rules, terms: { paperDays: 2 } })
    await vote.cast(ben, 0)
    const page = await visit(t, vote)
    const card = page.locator('section.card', { has: page.getByRole('heading', { name: /1 of 2/ }) })
    assert.match(await card.locator('p').innerText(), /: Cem\s*$/)
    await see(page, 'casting-turnout')
    await press(button(page, 'More'))
    const forms = page.locator('.more-menu > [href^="#vote"]')
    assert.equal(await forms.count(), 3)
    await vote.timeUp()
    await forms.nth(2).waitFor({ state: 'detached' })
    assert.deepEqual(await forms.allInnerTexts(), ['Enter a paper answer', 'Correct a mistake'])
  })

  test('many notices do not bury the question', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    for (let n = 1; n <= 6; n++)
      await vote.desk('notice', { text: `Typo ${n}. ${'Read boat for goat. '.repeat(5)}` })
    const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(ben)}/vote`)
    await assertAtTop(
      page,
      'notices',
      page.getByText('Typo 6'),
      page.getByRole('heading', { name: 'Buy a boat?' }),
    )
    await press(page.getByText('Read 5 earlier notices'))
    await assertInSight(page.getByText('Typo 5'))
  })

  for (const names of ['shown', 'secret'])
    test(`a final vote that crosses a withdrawal is given back to its voter: ${names}`, async (t) => {
      const options = {
        chair: ada,
        terms: { isFinal: true },
        questions: [election('Treasurer', ['Ida', 'Jo'], 'single')],
      }
      const vote =
        names === 'secret' ? (await makeElection(club, options)).vote : await makeLongVote(club, options)
      const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(ben)}/vote`, {
        mayComplain: /status of 409/,
      })
      await page.route(/vote\.(answers|ballot)$/, async (route) => {
        await vote.desk('withdrawal', { item: 1, answer: 0, reason: 'Moved away' })
        await route.continue()
      })
      const voteFor = async (name) => {
        await scrollAndPress(page.locator('label', { hasText: name }))
        await press(button(page, /^Review/))
        await press(button(page, /^Send/))
      }
      await voteFor('Ida')
      const outcome = page.getByText(/This was not stored|Your vote is stored/).first()
      assert.match(await outcome.innerText(), /a question has changed/)
      await assertAtTop(page, `crossed-${names}`, outcome)
      await voteFor('Jo')
      await page.getByText('Your vote is stored').first().waitFor()
      assert.deepEqual((await vote.end()).results[0].outcome.election.elected, [1])
    })

  test('an officer corrects slips, a candidate withdraws, and the copy of the vote waits for paper', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      terms: { isFinal: true },
      questions: [{ ...election('Treasurer'), nominees: [] }],
      plan: { nominationsUntil: `${inHours(2)}:00Z` },
    })
    for (const member of [ben, cem]) await vote.as(member, 'candidacy', { item: 1, stands: true })
    await vote.begin()
    await vote.cast(ben, [1, 0])
    await vote.desk('paper', {
      member: cem,
      receivedOn: inHours(0).slice(0, 10),
      answers: answersOf([[1, 0]]),
    })
    const page = await visit(t, vote)
    await correct(page, 'Add a notice for all voters', null, /cannot be removed/)

    const own = await openPage(t, browser, club.plenum, `${await vote.pathOf(ben)}/vote`, {
      viewport: smallPhone,
    })
    await own.getByText('Notice from Olga: “A <b>slip</b>”').waitFor()
    await press(button(own, 'Withdraw'))
    await see(own, 'correct-own')
    await press(button(own.getByRole('dialog'), 'Withdraw'))
    await press(button(own, /^Change/))
    await own.getByLabel('Ben (withdrawn)').waitFor()
    await see(own, 'correct-ballot')

    await correct(page, 'Take a paper answer back', 'Cem', /removes 1 answer/)
    await correct(page, 'Strike a voter off', 'Ben', /1 answer will not count/)
    await see(page, 'correct-overview')
    await correct(page, 'Put a voter back', 'Ben', /counts/)
    await correct(page, 'Undo a withdrawal', 'Ben – Treasurer', /count again/)
    await correct(page, 'Record a withdrawal', 'Cem – Treasurer', /have voted \(1\)/)
    await scrollAndPress(link(page, 'Overview'))
    await callOffAndCopy(page, 'Wrong office')
    await write(field(page, 'What is the election for?'), 'Secretary')
    await unfold(page, 'terms')
    await scrollAndPress(page.getByText('Quorum and paper answers'))
    await pick(field(page, 'Time to enter paper after the end'), '3 days')
    await press(button(page, 'Save'))
    const copy = await voteOn(club, page)
    assert.equal(
      (await vote.desk()).incidents.map(({ type }) => type).join(' '),
      'paper notice withdrew paperTakenBack struck putBack standsAgain withdrew calledOff',
    )
    const [{ question, answers }] = (await copy.desk('release', {})).questions
    assert.deepEqual([question, answers], ['Secretary', ['Ben']])
    await copy.timeUp()
    await button(page, 'All paper is entered').waitFor()
    await link(page, 'Enter a paper answer').waitFor()
    await see(page, 'correct-collecting')
    await scrollAndPress(button(page, 'All paper is entered'))
    await press(button(page.getByRole('dialog'), /^Count/))
    await copy.reaches('over')
  })

  test('the page names who has left, and says that their secret ballot cannot be taken out', async (t) => {
    const people = await makeElection(club, { chair: ada })
    await people.cast(cem, 0)
    await club.ok('PUT', `/members/${cem}`, {
      name: 'Cem',
      number: null,
      email: null,
      entitled: false,
      left: null,
      weight: '1',
    })
    const page = await visit(t, people.vote)
    await assertInSight(page.getByText(/No longer in the association.*Cem/))
    await correct(page, 'Strike a voter off', 'Cem', /cannot be taken out/, 'correct-secret')
  })

  test('the second entry of a voter who is listed twice can be told from the first', async (t) => {
    const kim = { name: 'Kim', email: 'kim@example.org' }
    const [first, second] = await club.addMembers([kim, kim])
    const vote = await makeLongVote(club, { chair: ada })
    await club.ok('POST', `/twins/${first}/${second}`)
    const page = await visit(t, vote)
    const warning = page.getByText(/more than once\. Strike the extra entry off/)
    await assertInSight(warning)
    await see(page, 'listed-twice')
    await correct(page, 'Strike a voter off', 'Kim (second entry)', /have not voted/)
    await scrollAndPress(link(page, 'Overview'))
    await page.getByText('Still missing').waitFor()
    await warning.waitFor({ state: 'detached' })
  })
})
