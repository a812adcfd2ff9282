// PostgreSQL Europe's election, by postgresql.eu/about/elections and article 8 of its statutes. Each kind of act is done once
// on its page, and otherwise by requests. The tellers' page has its own test.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { Electorate } from '../../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { inHours } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import {
  addressOf,
  assertMinutes,
  field,
  link,
  mailTo,
  pick,
  refresh,
  see,
  sendDraft,
  tick,
  unfold,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { createSite } from '../../../support/site.ts'
import { until } from '../../../support/until.ts'
import { assertAtTop, lookAgain, reach } from '../../../support/vote-page.ts'

const candidates = ['Pia Lund', 'Quin Roy', 'Rae Silva', 'Sam Toth']
const names = ['Ada Berg', 'Ben Cole', 'Cem Dal', 'Dora Ek', ...candidates]
const confirm = (page: Page): Promise<void> => scrollAndPress(button(page.getByRole('dialog'), 'Confirm'))

test(
  'PostgreSQL Europe elects its board, from the tables of its site to the runner-up in their seat',
  { skip: noChromium },
  async (t) => {
    const site = await createSite(t, [
      ...names.map((name) => ({ name, email: addressOf(name) })),
      { name: 'Nia New', since: inHours(-48).slice(0, 10) },
      { name: 'Lars Lapsed', paidUntil: '2021-01-01' },
    ])
    const club = await openAssociation(t, [], trustingMail)
    const smtp = await openMailServer(t)
    await club.ok('PUT', '/association', {
      name: 'PostgreSQL Europe',
      language: 'en',
      zone: 'UTC',
      organiser: 'Ada Berg',
    })
    await club.ok('PUT', '/mail', smtp.settings)
    assert.match((await club.run('import', '-site', site.readOnlyUrl)).stdout, /9 new/)
    const listed = await club.ok('GET', '/people')
    const [ada, ben, cem, dora, pia, quin, rae, sam, nia] = [...names, 'Nia New'].map(
      (name) => listed.find((one) => one.name === name).id,
    )
    await club.ok('PUT', '/board', { members: [ada, sam] })
    await club.run('rules', String(await club.schedule(ada)), 'pgeu')
    const browser = await launchChromium()
    t.after(() => browser.close())

    // The secretary calls for nominations.
    const desk = await club.visit(t, browser, '', { viewport: laptop, timezoneId: 'UTC' })
    const dialog = desk.getByRole('dialog')
    await press(link(desk, 'New…'))
    await press(link(desk, 'An election'))
    await write(field(desk, 'What is the election for?'), 'Election of the board')
    await unfold(desk, 'question', 'terms')
    await pick(desk.getByLabel('Preset'), 'PostgreSQL Europe’s election')
    await pick(desk.locator('[id$=-seats]'), '2 seats')
    await tick(desk, 'The tellers', 'Ben Cole', 'Cem Dal', 'Dora Ek')
    await scrollAndPress(button(desk, 'Preview the call for nominations'))
    const vote = await voteOn(club, desk)
    await button(desk, 'Send to 9 members').waitFor()
    await see(desk, 'pgeu-1-preview')
    await sendDraft(desk, 'Send to 9 members')
    assert.match((await mailTo(smtp, 'Rae', /Election of the board/)).text, /needs a seconder/)
    const open = async (member: number): Promise<Page> =>
      await openPage(t, browser, club.plenum, `${await vote.pathOf(member)}/vote`, { viewport: smallPhone })

    // One member nominates, another seconds, and the nominee accepts. Dora finds no seconder.
    const voter = await open(sam)
    await write(field(voter, 'Nominate somebody else'), 'silva')
    await scrollAndPress(button(voter, 'Nominate Rae Silva'))
    await confirm(voter)
    await voter.getByText('Nominated by Sam Toth').waitFor()
    const seconder = await open(quin)
    await scrollAndPress(button(seconder, 'Second Rae Silva'))
    await confirm(seconder)
    await seconder.getByText('Seconded by Quin Roy').waitFor()
    const nominee = await open(rae)
    await write(nominee.getByLabel('Your statement to the voters'), 'More user groups.')
    await Promise.all([
      nominee.waitForResponse(/vote\.candidacy/),
      scrollAndPress(button(nominee, 'I accept')),
    ])
    await see(nominee, 'pgeu-2-accepted')
    for (const member of [pia, quin, sam, dora]) {
      await vote.nominate(member, ben, ...(member === dora ? [] : [cem]))
      await vote.stand(member, 'More conferences.')
    }
    await lookAgain(voter)
    await button(voter, 'Second Dora Ek').waitFor()
    assert.doesNotMatch((await vote.as(sam, 'json')).text, /More user groups/)

    const people = new Electorate(vote, true)
    const tellersReach = (phase: string) =>
      until(
        `the vote is ${phase}`,
        async () => {
          for (const teller of [ben, cem, dora])
            if ((await people.asTeller(teller)).json.turn) await people.step(teller)
          return (await vote.phase()) === phase
        },
        60_000,
      )
    await vote.begin('waiting')
    await tellersReach('open')
    const [{ answers }] = (await vote.desk()).questions
    assert.deepEqual(answers.toSorted(), candidates)
    const newcomer = await open(nia)
    await assertAtTop(newcomer, 'pgeu-3-newcomer', newcomer.getByText(/not on the voting list.*28 days/))

    await voter.reload()
    await reach(voter.getByText('Read the statements of 4 candidates'))
    await voter.getByText('More user groups.').waitFor()
    for (const name of candidates.toReversed()) await reach(voter.getByRole('checkbox', { name }))
    await see(voter, 'pgeu-4-ballot')
    await press(button(voter, /^Review/))
    await press(button(voter, 'Send my vote'))
    await voter.getByText('Your vote is stored').waitFor()
    // With Sam's SRQP, Pia has 1+4+4+3+4+3 points, Quin 2+3+3+4+2+2, Rae 3+2+1+2+3+4, and Sam 4+1+2+1+1+1.
    for (const [member, order] of [
      [ada, 'PQRS'],
      [ben, 'PQSR'],
      [quin, 'QPRS'],
      [pia, 'PRQS'],
      [rae, 'RPQS'],
    ])
      await people.cast(
        member,
        answers.map(([initial]) => order.indexOf(initial) + 1),
      )
    await vote.timeUp()
    await tellersReach('counted')

    // While the result is held, the secretary finds that both winners have one employer.
    await refresh(desk)
    await button(desk, 'A winner drops out').waitFor()
    await see(desk, 'pgeu-5-counted')
    await scrollAndPress(button(desk, 'A winner drops out'))
    await pick(dialog.getByRole('combobox').first(), 'Quin Roy')
    await pick(field(dialog, 'This person'), 'is not eligible')
    await assertInSight(dialog.getByText('Rae Silva takes the seat.'))
    await write(field(dialog, 'Reason, which members will read'), 'Article 8: the same employer as Pia Lund')
    await confirm(desk)
    await button(desk, 'Reinstate Quin Roy').waitFor()
    await lookAgain(voter)
    await assertAtTop(voter, 'pgeu-6-held', voter.getByText(/The result will be announced by/))
    assert.doesNotMatch((await vote.as(sam, 'json')).text, /"outcome"|Article 8/)

    await scrollAndPress(button(desk, 'Announce the result'))
    await press(button(dialog, 'Announce the result'))
    await vote.reaches('over')
    await lookAgain(voter)
    const seats = voter.locator('.seats li')
    await assertAtTop(
      voter,
      'pgeu-7-result',
      seats.first(),
      seats.last(),
      voter.getByText('Your ballot was counted'),
    )
    assert.deepEqual(
      (await seats.allInnerTexts()).map((row) => row.split(/\n+/)),
      [
        ['Pia Lund', 'Elected'],
        ['Rae Silva', 'In place of Quin Roy, who is not eligible', 'Elected'],
      ],
    )
    await reach(voter.getByText('The first count', { exact: true }))
    assert.deepEqual(await voter.locator('.tallies b').allInnerTexts(), [
      '19 points',
      '16 points',
      '15 points',
      '10 points',
    ])
    assert.match((await mailTo(smtp, 'Rae', /result/i)).text, /Pia Lund and Rae Silva/)

    // Ada's term goes on, and Sam's has ended. The next import leaves the board alone.
    await scrollAndPress(link(desk, 'Update the board'))
    await scrollAndPress(desk.getByRole('radiogroup', { name: /Sam Toth.*not elected/ }).getByLabel('Leaves'))
    await scrollAndPress(button(desk, 'Save with 3 members'))
    await desk.getByText('The board is now').waitFor()
    await see(desk, 'pgeu-8-board')
    await press(link(desk, 'Back to the election'))
    assert.match((await club.run('import', '-site', site.readOnlyUrl)).stdout, /9 unchanged/)
    assert.deepEqual(
      (await club.ok('GET', '/board')).map(({ id }) => id),
      [ada, pia, rae],
    )
    await assertMinutes(
      desk,
      'Open the minutes',
      'Pia Lund and Rae Silva',
      'Article 8',
      'Dora Ek had too few seconders',
    )
  },
)
