import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { makeElection, tellersOf } from '../../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election } from '../../../support/long-vote.ts'
import { link, see, tick, write } from '../../../support/organise-vote.ts'
import { enterPost, totals } from '../../../support/postal.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'
import { assertAtTop, lookAgain, reach } from '../../../support/vote-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

test(
  'an organiser counts the postal ballots, and the chair confirms them on a phone',
  { skip },
  async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    await club.ok('PUT', '/association', {
      name: 'Allotments',
      language: 'en',
      zone: 'UTC',
      organiser: 'Olga',
    })
    const names = ['Ada Berg', 'Bo Dahl', 'Cy Frost', 'Di Holm', 'Ed Lund', 'Hal Orr']
    const [ada, bo, , , , hal] = await club.addMembers(names.map((name, n) => ({ name, number: `${n + 1}` })))
    const questions = [election('Chair', ['Pia', 'Quin']), election('Warden', ['Rae', 'Sol'], 'schulze')]
    const people = await makeElection(club, { chair: ada, questions, terms: { byPost: true } })
    const { vote } = people
    await people.cast(bo, [1, 0], [1, 2])
    await vote.timeUp()
    await vote.reaches('collecting')
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await club.visit(t, browser, '', { viewport: laptop })

    await press(link(page, 'Count them'))
    await tick(page, 'Whose signed slip has come?', 'Bo Dahl', 'Di Holm', 'Ed Lund')
    await page.reload()
    await tick(page, 'Whose signed slip has come?', 'Hal Orr')
    await assertInSight(page.getByText('Voted online, so the envelope stays closed: Bo Dahl.'))
    await see(page, 'post-slips')
    await press(button(page, 'Go on with 3 envelopes'))

    await assertInSight(page.getByText('Mix the 3 small envelopes'), page.getByText(/stays closed: Bo Dahl/))
    const [chair, warden] = ['1. Chair', '2. Warden'].map((name) => page.getByRole('group', { name }))
    await write(chair.getByLabel('Quin'), '4')
    await write(warden.getByLabel('Invalid papers'), '2')
    await scrollAndPress(warden.getByLabel('Sol'))
    await scrollAndPress(button(warden, 'Add this paper'))
    await scrollAndPress(button(page, 'Enter the count'))
    await assertInSight(page.getByRole('alert').getByText(/^Question 1: That makes 4 papers, but only 3/))
    await see(page, 'post-papers')
    await write(chair.getByLabel('Quin'), '3')
    await scrollAndPress(button(page, 'Enter the count'))
    await assertInSight(page.getByText(/^Entered\. A second person/))
    await see(page, 'post-check')
    await page.evaluate('window.print = () => (window.hasPrinted = true)')
    await scrollAndPress(button(page, 'Print the count sheet'))
    await page.emulateMedia({ media: 'print' })
    const sheet = await page.locator('body').innerText()
    await picture(page, 'post-sheet', true)
    await page.emulateMedia({ media: 'screen' })
    assert.equal(await page.evaluate('hasPrinted'), true)
    assert.match(sheet, /^Count of the postal ballots.*3 envelopes were opened.*Quin\s+3.*signature/s)
    assert.doesNotMatch(sheet, /Di Holm|Confirm/)

    const open = async (member) =>
      await openPage(t, browser, club.plenum, `${await vote.pathOf(member)}/vote`, { viewport: smallPhone })
    const phone = await open(ada)
    await phone.getByText('3 envelopes were opened, from Di Holm, Ed Lund, and Hal Orr.').waitFor()
    await lookAt(phone, 'vote-post-confirm')
    await phone.setViewportSize(smallPhone)
    await reach(phone.getByRole('checkbox'))
    await reach(button(phone, 'Confirm this count'))
    await vote.reaches('over')
    assert.deepEqual(
      (await vote.desk()).results.map(({ outcome }) => outcome.tally),
      [
        [1, 3],
        [1, 1],
      ],
    )

    const voter = await open(hal)
    await lookAgain(voter)
    await assertInSight(voter.getByText(/^Your postal ballot was put into the count/))
    await assertAtTop(voter, 'post-counted', voter.getByText(/^Your postal ballot/))
    await voter.getByText(/^4 of 6 voted\. 2 /).waitFor()
    assert.equal(await voter.getByText('No ballot was counted for you').count(), 0)
    await page.getByRole('heading', { name: 'Minutes' }).waitFor()
  },
)

test('whoever is in charge, and may not confirm their own count, is told what to do', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  await club.ok('PUT', '/association', {
    name: 'Allotments',
    language: 'en',
    zone: 'UTC',
    organiser: 'Ada Berg',
  })
  const names = ['Ada Berg', 'Bo Dahl', 'Cy Frost', 'Di Holm', 'Ed Lund']
  const [ada, bo] = await club.addMembers(names.map((name) => ({ name })))
  const questions = [election('Chair', ['Ada Berg', 'Bo Dahl'])]
  const { vote } = await makeElection(club, { chair: ada, questions, terms: { byPost: true } })
  await enterPost(vote, [bo], totals([1, 0]))
  const browser = await launchChromium()
  t.after(() => browser.close())

  const page = await club.visit(t, browser, `vote/${vote.id}/post`, { viewport: laptop })
  await assertInSight(page.getByText(/^Are you in charge yourself/))
  await see(page, 'post-hand-over')
  await press(link(page, 'Back'))
  await press(button(page, 'More'))
  await assertInSight(button(page, 'Hand over'))

  const phone = await openPage(t, browser, club.plenum, `${await vote.pathOf(ada)}/vote`, {
    viewport: smallPhone,
  })
  await assertInSight(phone.getByText('You entered this count, so somebody else has to confirm it.'))
})

test('a box is foretold for a new entry, and whoever counts alone names a witness', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada, ...others] = await club.addMembers(
    ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'].map((name) => ({ name })),
  )
  const questions = [election('Chair', ['Pia', 'Quin'])]
  const { vote } = await makeElection(club, { chair: ada, questions, terms: { byPost: true } })
  await enterPost(vote, others, totals([3, 2]))
  const browser = await launchChromium()
  t.after(() => browser.close())

  const page = await club.visit(t, browser, `vote/${vote.id}/post`, { viewport: laptop })
  await press(button(page, 'Correct the count'))
  await assertInSight(page.getByText(/^If the outcome changes, a box/))
  await see(page, 'box-ahead-post')
  await scrollAndPress(button(page, 'Enter the count'))
  await press(button(page, 'Confirm it myself'))
  await write(page.getByLabel('Who watched the count?'), 'Kit Ross')
  await see(page, 'box-ahead-witness')
  await press(button(page.getByRole('dialog'), 'Confirm this count'))
  await vote.reaches('over')
  await assertInSight(page.getByText(/counted five postal ballots\. Kit Ross was named as a witness/))
  await see(page, 'box-ahead-result')
})

test('a teller is told how many ballots came by post, and counts them', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada, bo, cy, di] = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name })))
  const questions = [election('Chair', ['Pia', 'Quin'])]
  const keys = tellersOf([ada, bo, cy])
  const people = await makeElection(club, {
    chair: ada,
    questions,
    keys,
    signs: true,
    terms: { byPost: true },
  })
  const { vote } = people
  await people.takeTurns(ada, bo, cy)
  await vote.reaches('open')
  await people.cast(ada, [1, 0])
  await vote.desk('postconfirm', { version: await enterPost(vote, [cy, di], totals([0, 2])) })
  await people.reaches('decrypting')
  await people.takeTurns(ada)
  const browser = await launchChromium()
  t.after(() => browser.close())

  const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(bo)}/teller`, {
    viewport: smallPhone,
  })
  await page.getByLabel('Your code').fill(people.codes.get(bo))
  await press(button(page, 'Check the ballots'))
  await assertInSight(
    page.getByText('3 ballots, from a list of 4'),
    page.getByText(/made 2 of them from postal/),
  )
  await lookAt(page, 'teller-post')
  await reach(page.getByRole('checkbox'))
  await reach(button(page, /^Sign and count/))
  await until('the teller has signed', async () => (await people.asTeller(ada)).json.turn !== null, 60_000)
  await people.takeTurns(ada)
  await vote.reaches('over')
  assert.deepEqual((await vote.desk()).results[0].outcome.tally, [1, 2])
})

test('a phone shows how far the encryption of 50 envelopes has come', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada, ...others] = await club.addMembers(
    Array.from({ length: 51 }, (_, n) => ({ name: `Member ${n + 1}` })),
  )
  const candidates = Array.from({ length: 12 }, (_, n) => `Candidate ${n + 1}`)
  const questions = [election('Chair', candidates)]
  const { vote } = await makeElection(club, { chair: ada, questions, terms: { byPost: true } })
  await enterPost(vote, others, totals(candidates.map((_, n) => (n < 10 ? 5 : 0))))
  const browser = await launchChromium()
  t.after(() => browser.close())
  const phone = await openPage(t, browser, club.plenum, `${await vote.pathOf(ada)}/vote`, {
    viewport: smallPhone,
  })
  await reach(phone.getByRole('checkbox'))
  await reach(button(phone, 'Confirm this count'))
  await assertInSight(phone.getByText(/^Encrypting the papers: \d+ of 50/))
  await picture(phone, 'vote-post-encrypting')
  await until('it is counted', async () => (await vote.phase()) === 'over', 120_000)
})
