import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election, inHours, makeLongVote, motion } from '../../../support/long-vote.ts'
import { moveTime } from '../../../support/move-time.ts'
import {
  callOffAndCopy,
  pressCorrection,
  field,
  link,
  pick,
  refresh,
  see,
  tick,
  voteOn,
  write,
  unfold,
} from '../../../support/organise-vote.ts'
import { chooseIn, pressInMore, radio, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { chooseMajority } from '../../../support/desk-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('the organiser’s pages of a vote without a meeting', { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', {
    name: 'Weir House',
    language: 'en',
    zone: 'Europe/Berlin',
    organiser: 'Olga',
  })
  const [ada, ben, cem, dora] = await club.addMembers(
    ['Ada Müller', 'Ben <b>Okafor</b>', 'Cem Yılmaz', 'Dora Holm'].map((name, n) => ({
      name,
      weight: String(n + 1),
    })),
  )
  const browser = await launchChromium()
  after(() => browser.close())

  test('each kind of question is stored as typed, and no refusal or reload loses anything', async (t) => {
    const page = await club.visit(t, browser, '', { viewport: smallPhone, timezoneId: 'America/Chicago' })
    await press(link(page, 'New…'))
    await press(link(page, 'A members’ vote'))
    await unfold(page, 'question', 'voters', 'terms')
    const question = (n) => page.getByRole('region', { name: `Question ${n}` })
    const next = button(page, 'Preview the invitation')
    const refusal = async (text): Promise<void> => {
      await scrollAndPress(next)
      await assertInSight(page.getByRole('alert').getByText(text))
    }
    await write(field(page, 'Title'), 'Roof and caretaker')
    assert.equal(await page.getByRole('navigation', { name: 'First steps' }).count(), 0)
    await chooseMajority(page)
    await refusal('Question 1: Write the question.')
    await write(field(question(1), 'What is proposed?'), 'Mend the roof?')
    await write(field(question(1), 'Who may not vote on this'), 'cem')
    await scrollAndPress(button(question(1), 'Cem Yılmaz'))
    await scrollAndPress(page.getByText('Majorities in your club rules'))
    await pick(
      page
        .getByRole('group', { name: /club rules/i })
        .last()
        .getByRole('combobox')
        .first(),
      'three quarters',
    )
    await scrollAndPress(page.getByText(/club rules: heads or shares/i))
    await page.locator('details[open] > .prepare-body').getByRole('combobox').first().selectOption('shares')
    await chooseMajority(question(1), /club rules/i)

    await scrollAndPress(button(page, 'Add a question'))
    await write(field(question(2), 'What is proposed?'), 'Mend the roof?')
    await unfold(question(2), 'question')
    await pick(field(question(2), 'Kind of question'), 'A choice between answers')
    await write(field(question(2), 'Answers, one per line'), 'Slate\n\nTiles')
    await field(question(2), 'Majority').selectOption('statutes')
    await scrollAndPress(button(page, 'Add a question'))
    await write(field(question(3), 'What is proposed?'), 'Caretaker')
    await unfold(question(3), 'question')
    await pick(field(question(3), 'Kind of question'), 'An election')
    await write(field(question(3), 'Names, one per line'), 'Eve\nFay')
    await scrollAndPress(question(3).getByText('More options'))
    await pick(field(question(3), 'How a ballot is marked'), 'Ranked: names are compared in pairs (Schulze)')
    await scrollAndPress(question(3).getByLabel('Offer “Re-open nominations”'))
    await scrollAndPress(button(question(3), 'Move up'))
    await scrollAndPress(button(question(2), 'Remove'))
    assert.equal(await question(3).count(), 0)
    await scrollAndPress(button(page, 'Restore the removed question'))
    await refusal('Choose who is in charge of the vote.')
    await tick(page, 'In charge of the vote', 'Ada Müller')
    const day = inHours(72).slice(0, 10)
    await write(field(page, 'Voting ends'), `${day}T18:30`)
    await scrollAndPress(page.getByText('Quorum and paper answers'))
    await chooseIn(page, 'Quorum', 'Number')

    // Only the server knows this rule, and by then it has made the vote.
    await refusal('Question 3: An earlier question has the same wording.')
    await page.reload()
    await page.getByText('This is what you typed last time').waitFor()
    await see(page, 'form-full')
    await write(field(question(3), 'What is the question?'), 'With what?')
    await scrollAndPress(button(page, 'Save'))
    const vote = await voteOn(club, page)
    await button(page, 'Send by letter').waitFor()
    await assertInSight(page.getByText('The quorum cannot be reached'))
    await page.getByText('May not vote on this: Cem Yılmaz.').waitFor()
    await see(page, 'draft-no-mail')
    const stored = await vote.desk()
    assert.deepEqual(
      stored.questions.map(({ question, answers, majority }) => [
        question,
        answers,
        majority?.need,
        majority?.by,
      ]),
      [
        ['Mend the roof?', ['Yes', 'No', 'Abstain'], [3, 4], 'shares'],
        ['Caretaker', ['Eve', 'Fay', 'Re-open nominations'], undefined, undefined],
        ['With what?', ['Slate', 'Tiles'], [3, 4], 'shares'],
      ],
    )
    assert.deepEqual([stored.plan.questions[0].draft.barred, stored.terms.turnout], [[cem], { persons: 10 }])
    assert.deepEqual(
      (await club.ok('GET', '/meetings')).map(({ until, zone }) => [until, zone]),
      [[`${day}T18:30`, 'Europe/Berlin']],
    )

    // The form gives back what it was given.
    await scrollAndPress(link(page, 'Change'))
    await scrollAndPress(button(page, 'Save'))
    await scrollAndPress(button(page, 'Send by letter'))
    assert.deepEqual((await vote.desk()).plan, stored.plan)
    await press(button(page, 'Go on to the letters'))
    await page.waitForURL(/invitations$/)
    assert.equal(await vote.phase(), 'open')
  })

  test('while it runs: who is missing, a paper answer, forgotten members and more time', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      meeting: { members: [ada, ben, cem], title: 'Spring vote' },
      questions: [motion('Buy a boat?'), election('Captain', ['Eve', 'Fay'])],
      terms: { showsTotals: true },
    })
    await vote.cast(ada, 0, [1, 0])
    // An address of a meeting leads to the vote's own pages, which have no desk.
    const page = await club.visit(t, browser, `meeting/${vote.id}`, { viewport: laptop, timezoneId: 'UTC' })
    await assertInSight(
      page.getByText('1 of 3 has voted'),
      page.getByText('Still missing: Ben <b>Okafor</b>, Cem Yılmaz'),
    )
    assert.equal(await page.getByText(/desk/i).count(), 0)
    await see(page, 'open')

    await pressInMore(link(page, 'Enter a paper answer'))
    await tick(page, 'Who has answered on paper', 'Ada Müller')
    await scrollAndPress(radio(page, 'No'))
    await scrollAndPress(page.getByLabel('Fay'))
    await scrollAndPress(button(page, 'Enter the answer'))
    await assertInSight(page.getByRole('alert').getByText('This member has voted online'))
    await see(page, 'paper')
    await tick(page, 'Who has answered on paper', 'Cem Yılmaz')
    await scrollAndPress(button(page, 'Enter the answer'))
    await assertInSight(page.getByText('The answer of Cem Yılmaz is entered.'))
    await press(link(page, 'Back'))

    await pressCorrection(link(page, 'Add a missing voter'))
    await tick(page, 'Who was left out', 'Dora Holm')
    await write(field(page, 'Reason for adding them'), 'Elected in May')
    await see(page, 'add')
    await press(button(page, 'Add to the voting list'))
    await page.getByText('2 of 4 have voted').waitFor()
    await pressCorrection(link(page, 'Add a missing voter'))
    await press(button(page, 'Somebody who is not in the list of members'))
    await write(field(page, 'Name'), 'Gus Lind')
    await scrollAndPress(button(page, 'Save'))
    await write(field(page, 'Reason for adding them'), 'Missing from the spreadsheet')
    await press(button(page, 'Add to the voting list'))
    await page.getByText('2 of 5 have voted').waitFor()
    await vote.cast(dora, 0)

    await pressInMore(link(page, 'Extend the time'))
    await write(field(page, 'New deadline'), inHours(1))
    await press(button(page, 'Extend the time'))
    await assertInSight(page.getByRole('alert').getByText('The new deadline has to be later'))
    const until = inHours(10 * 24)
    await write(field(page, 'New deadline'), until)
    await press(button(page, 'Extend the time'))
    await page.getByText('Noted for the minutes (4)').waitFor()
    const desk = await vote.desk()
    assert.equal(desk.until, `${until}:00.000Z`)
    assert.deepEqual(
      desk.totals.map(({ tally }) => tally),
      [
        [2, 1, 0],
        [1, 1],
      ],
    )
    assert.deepEqual(
      desk.incidents.map(({ type, name, by }) => [type, name, by]),
      [
        ['paper', 'Cem Yılmaz', 'Olga'],
        ['added', 'Dora Holm', 'Olga'],
        ['added', 'Gus Lind', 'Olga'],
        ['extended', undefined, 'Olga'],
      ],
    )
  })

  test('a vote with a wrong question is called off, and a member reads why', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'Hasty vote' } })
    await vote.cast(ben, 0)
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await pressInMore(button(page, 'Call the vote off'))
    await write(field(page, 'The reason, for the minutes'), 'The price was wrong')
    await see(page, 'call-off')
    await press(button(page.getByRole('dialog'), 'Call the vote off'))
    await vote.reaches('over')
    await refresh(page)
    await assertInSight(page.getByText('The vote was called off, and nothing is decided.'))
    assert.equal(await link(page, 'Public result').count(), 0)
    await see(page, 'called-off')
    await page.goto(`${club.origin}${await vote.pathOf(ben)}/vote`)
    await assertInSight(page.getByText('The reason: The price was wrong'), link(page, /minutes/))
    await see(page, 'called-off-member')
  })

  test('a draft says why it goes to more members than may vote', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, phase: 'draft', meeting: { members: [ben] } })
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    // Without a mail server, the step that sets one up comes first.
    await assertInSight(page.getByText('for 1 member'), button(page, 'Set up e-mail'))
    const hint = page.getByText('Those who run this vote get it too')
    await hint.evaluate((one) => one.scrollIntoView({ block: 'center' }))
    await assertInSight(hint)
    await see(page, 'sent-to-officer')
  })

  test('an election is called off and copied during its nominations', async (t) => {
    const questions = [{ ...election('Treasurer'), nominees: [] }]
    const plan = { nominationsUntil: `${inHours(12)}:00Z` }
    const vote = await makeLongVote(club, { chair: ada, phase: 'waiting', questions, plan })
    await vote.stand(ben)
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await callOffAndCopy(page, 'Wrong office')
    await page.waitForURL(/change$/)
    await page.goBack()
    await assertInSight(page.getByText('called off before it opened'))
    await see(page, 'unopened')
    await page.goto(`${club.origin}${await vote.pathOf(ben)}`)
    await assertInSight(page.getByText('The reason: Wrong office'))
    assert.equal(await link(page, /minutes/).count(), 0)
    await see(page, 'unopened-member')
  })

  test('paper defers an early end, and a hold says how long to extend', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, terms: { isFinal: true, endsWhenDecided: true } })
    await vote.wasDown({ left: 5, down: 2 })
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await assertInSight(link(page, 'Extend the time').first())
    await page.getByText('To lift the hold').waitFor()
    await see(page, 'unlifted')
    await pressInMore(link(page, 'Enter a paper answer'))
    for (const answer of ['Yes', 'No']) {
      await tick(page, 'Who has answered on paper', (await vote.desk()).voters[0].name)
      await scrollAndPress(radio(page, answer))
      await scrollAndPress(button(page, 'Enter the answer'))
      await page.locator('input[name=paper-1]:checked').waitFor({ state: 'detached' })
    }
    const papers = (await vote.desk()).incidents.filter((one) => one.type === 'paper')
    assert.deepEqual(
      papers.map(({ defersEnd }) => defersEnd),
      [true, true],
    )
  })

  test('a link for a forgotten member is refused without a vote, and outside the time of the vote', async () => {
    const [voteless] = await club.addMembers([{ name: 'Hal', entitled: false, isVoteless: true }])
    const meeting = { members: [ada] }
    const [open, draft] = [
      await makeLongVote(club, { chair: ada, meeting }),
      await makeLongVote(club, { chair: ada, meeting, phase: 'draft' }),
    ]
    for (const [{ id }, member, code] of [
      [open, voteless, 'notEntitled'],
      [open, 999_999, 'notEntitled'],
      [draft, ben, 'notRunning'],
    ] as const) {
      assert.equal((await club.call('POST', `/meetings/${id}/invited`, { member })).json.error, code)
      assert.deepEqual([...(await club.keys(id)).keys()], [ada])
    }
  })

  test('after an outage the list asks for a decision, and the organiser has the votes counted', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'Stormy vote' } })
    await vote.cast(ben, 0)
    const outage = JSON.stringify({ type: 'outage', from: `${inHours(-2)}:00Z`, until: `${inHours(0)}:00Z` })
    await moveTime(club.db.sql, vote.id)`
      with held as (update plenum.long_vote set phase = 'interrupted', until = now() where meeting_id = ${vote.id})
      insert into plenum.long_incident (meeting_id, incident) values (${vote.id}, ${outage}::text::jsonb)`
    const page = await club.visit(t, browser, 'meetings', { viewport: smallPhone })
    await page.getByText('Needs your decision').waitFor()
    await see(page, 'list')
    await scrollAndPress(link(page, 'Stormy vote'))
    await assertInSight(link(page, 'Extend the time'), button(page, 'Count now'))
    await see(page, 'outage')
    await press(button(page, 'Count now'))
    await page.getByRole('dialog').getByLabel('The reason, for the minutes').fill('All had voted')
    await press(button(page.getByRole('dialog'), 'Count now'))
    await page.getByText('Noted for the minutes (2)').waitFor()
    assert.equal((await vote.desk()).incidents.at(-1).type, 'countedAnyway')
  })
})
