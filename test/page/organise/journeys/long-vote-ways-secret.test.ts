import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, suite, test } from 'node:test'
import { verifyInWorker } from '../../../support/archive.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { Electorate, makeElection, tellersOf } from '../../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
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
  tick,
  sendDraft,
  unfold,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { chooseMajority } from '../../../support/desk-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

// Members and tellers act by requests here: their own pages have their own tests.
suite('the organiser’s pages of a secret vote without a meeting', { skip }, async () => {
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
  const [ada, ben, cem, , eve] = await club.addMembers(
    names.map((name, n) => ({ name, email: addressOf(name), weight: String(n + 1) })),
  )
  const browser = await launchChromium()
  after(() => browser.close())

  test('a secret election has three tellers, of whom one is replaced and two count, and its archive verifies', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/election', { viewport: laptop, timezoneId: 'UTC' })
    await press(page.getByText('Title and background'))
    await unfold(page, 'terms')
    await write(field(page, 'Title'), 'Captain 2027')
    await write(field(page, 'What is the election for?'), 'Election of the captain')
    await write(field(page, 'Names, one per line'), 'Fay\nGus')
    await tick(page, 'In charge of the vote', 'Ada Müller')
    await scrollAndPress(page.getByText('More about secrecy'))
    await pick(
      page.getByLabel('Who unlocks the ballots for the count'),
      'Members whom you choose, as tellers',
    )
    assert.equal(await page.getByLabel('Minimum number of ballots').inputValue(), '5')
    await write(page.getByLabel('Minimum number of ballots'), '3')
    await picture(page, 'organise-vote-secret-least')
    await tick(page, 'The tellers', 'Dora Holm', 'Ben Okafor')
    await scrollAndPress(button(page, 'Preview the invitation'))
    await assertInSight(page.getByRole('alert').getByText('more than are needed for the count'))
    await tick(page, 'The tellers', 'Cem Yılmaz', 'Eve Lind')
    await scrollAndPress(button(page, 'Preview the invitation'))
    await assertInSight(page.getByRole('alert').getByText('Choose more than half'))
    await picture(page, 'organise-vote-secret-minority')
    await tick(page, 'The tellers', 'Eve Lind')
    await scrollAndPress(button(page, 'Preview the invitation'))
    const people = new Electorate(await voteOn(club, page))
    const { vote } = people
    await sendDraft(page, 'Send to 5 members')
    await page.getByText('It cannot open until the tellers have made the key.').waitFor()
    await mailTo(smtp, 'Dora', /teller.*Captain 2027/)
    await people.step(ben, cem)
    await refresh(page)
    await page.getByText('Ben Okafor waiting for the others').waitFor()
    await page.getByText('Dora Holm their turn').waitFor()
    await see(page, 'secret-1-keys')

    await scrollAndPress(link(page, 'Replace a teller'))
    await page.locator('[type=search]:focus').waitFor()
    await assertInSight(page.getByRole('group', { name: 'The tellers' }).getByRole('searchbox'))
    await tick(page, 'The tellers', 'Dora Holm', 'Eve Lind')
    await picture(page, 'organise-vote-secret-2-replace')
    await scrollAndPress(button(page, 'Save'))
    await scrollAndPress(button(page, 'Show link: Eve Lind'))
    assert.equal(
      await page.getByLabel('The link for Eve Lind').inputValue(),
      `${club.origin}${await vote.pathOf(eve)}/teller`,
    )
    // The other two keep their codes.
    await people.step(eve, ben, cem, eve, ben, cem, eve)
    await vote.reaches('open')

    await people.cast(eve, [0, 1])
    await people.cast(ada, [0, 1])
    await people.cast(cem, [1, 0])
    await refresh(page)
    await page.getByText('3 of 5 have voted').waitFor()
    assert.equal(await page.getByText('Enter a paper answer').count(), 0)
    await vote.timeUp()
    await people.reaches('decrypting')
    await people.step(eve)
    await refresh(page)
    await page.getByText('Eve Lind done').waitFor()
    await see(page, 'secret-3-count')
    await people.step(ben)
    await vote.reaches('over')
    await refresh(page)
    await page.locator('.seats').getByText('Gus').waitFor()
    await see(page, 'secret-4-over')
    await press(page.getByText('More: files for checking the count'))
    await see(page, 'secret-5-files')
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      press(link(page, 'Download the encrypted ballots')),
    ])
    const { lastHash } = (await vote.desk()).secret
    const { checks } = await verifyInWorker(readFileSync(await download.path()), {
      code: null,
      digest: lastHash,
    })
    assert.deepEqual(
      checks.filter(({ ok }) => ok !== true),
      [],
    )
    await assertMinutes(page, 'Open the minutes', 'Gus')
    assert.ok((await vote.minutes()).text.includes(lastHash))
  })

  test('a secret vote by unequal shares is refused among few, and warned of among many', async (t) => {
    const page = await club.visit(t, browser, 'vote/new', { viewport: smallPhone })
    await unfold(page, 'terms')
    await pick(page.getByLabel('Preset'), 'A UK company’s written resolution')
    await page.getByText('Based on Companies Act 2006').waitFor()
    await write(field(page, 'What is proposed?'), 'Pay a dividend?')
    await chooseMajority(page)
    await tick(page, 'In charge of the vote', 'Ada Müller')
    await pick(page.getByLabel('Open or secret'), 'Secret')
    await scrollAndPress(page.getByText('More about secrecy'))
    await page.getByText('could decrypt every ballot').waitFor()
    await scrollAndPress(button(page, 'Preview the invitation'))
    await page.getByText('With unequal shares and fewer than 30 voters').waitFor()
    await club.addMembers(Array.from({ length: 30 }, (_, n) => ({ name: `Owner ${n}` })))
    await scrollAndPress(button(page, 'Preview the invitation'))
    await page.getByText('Set the minimum number of ballots to 30 or more').waitFor()
    await write(page.getByLabel('Minimum number of ballots'), '30')
    await picture(page, 'organise-vote-secret-least-phone')
    await scrollAndPress(button(page, 'Preview the invitation'))
    await page.getByText('The totals of shares can give away how somebody voted').waitFor()
    await see(page, 'secret-weighed')
  })

  test('voters read the least number of ballots, and with fewer the organiser is offered no count', async (t) => {
    const { vote } = await makeElection(club, {
      chair: ada,
      meeting: { members: [ada, ben, cem] },
      terms: { leastBallots: 3 },
    })
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    const voter = await page.context().newPage()
    await voter.goto(`${club.origin}${await vote.pathOf(ben)}/vote`)
    await scrollAndPress(voter.getByText('All terms'))
    await voter.getByText('nothing is counted unless at least 3 members vote').waitFor()
    await voter.close()
    await vote.timeUp()
    await vote.reaches('interrupted')
    await refresh(page)
    await page.getByText('0 of the 3 ballots').first().waitFor()
    assert.equal(await page.getByRole('button', { name: /^Count/ }).count(), 0)
    await see(page, 'secret-few')
  })

  test('a count whose tellers have lost their codes is given up, with a reason', async (t) => {
    const tellers = [ada, ben, cem]
    const people = await makeElection(club, {
      chair: ada,
      meeting: { members: tellers },
      keys: tellersOf(tellers),
    })
    const { vote } = people
    await people.step(...tellers, ...tellers, ...tellers)
    await vote.reaches('open')
    await vote.timeUp()
    await people.reaches('decrypting')
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone, locale: 'de-DE' })
    await page.getByText('Die Auszählung wartet, bis 2').waitFor()
    await see(page, 'secret-waiting')
    await scrollAndPress(button(page, 'Auszählung aufgeben'))
    await write(field(page, 'Der Grund, für das Protokoll'), 'Zwei Codes fehlen')
    await press(button(page.getByRole('dialog'), 'Auszählung aufgeben'))
    await page.getByText('Die Auszählung wurde aufgegeben').waitFor()
    assert.match((await vote.minutes('minutes')).text, /Zwei Codes fehlen/)
  })
})
