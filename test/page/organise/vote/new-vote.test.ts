import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { longPresets } from '../../../../src/meeting/long/presets.ts'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../../support/in-sight.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import {
  addressOf,
  countClicks,
  field,
  link,
  mailTo,
  see,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { chooseMajority } from '../../../support/desk-page.ts'

async function attach(page: Page, files: Record<string, string>): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(button(page, 'Attach a PDF'))])
  await chooser.setFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'application/pdf',
      buffer: Buffer.from(text),
    })),
  )
}

suite('a new vote or meeting', { skip: noChromium }, async () => {
  // Links to this computer would ask for one more tick. No test opens this address.
  const club = await openAssociation({ after }, ['-publicurl', 'http://vote.example.org'], trustingMail)
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/association', {
    name: 'History Society',
    language: 'en',
    zone: 'UTC',
    organiser: 'Ada Müller',
  })
  await club.ok('PUT', '/mail', smtp.settings)
  const names = ['Ada Müller', 'Ben', 'Cem', 'Dora', 'Eve', 'Fay', 'Gus', 'Hal']
  const members = await club.addMembers(names.map((name) => ({ name, email: addressOf(name) })))
  await club.ok('PUT', '/board', { members: members.slice(0, 7) })
  const browser = await launchChromium()
  after(() => browser.close())
  const options = { viewport: laptop, timezoneId: 'UTC' }
  const papersOf = async (id: number) =>
    (await club.ok('GET', `/meetings/${id}`)).papers.map(({ name }) => name)

  test('a board vote with a file fits one screen, and is sent in 5 clicks', async (t) => {
    const page = await club.visit(t, browser, '', options)
    const clicks = await countClicks(page)
    await press(link(page, 'New…'))
    await see(page, 'new-kinds')
    await press(link(page, 'A board vote'))
    await page.locator('input:focus').waitFor()
    await page.keyboard.insertText('Repair the roof for £1,450')
    await page.keyboard.press('Tab')
    await page.keyboard.insertText('The quote is attached. Work would begin in May.')
    await attach(page, { 'quote.pdf': '%PDF-quote' })
    await see(page, 'new-board')
    await assertInSight(page.getByText('Needs 4 of the 7 votes'), page.getByText('Ada Müller is in charge'))
    assert.equal(await page.evaluate('document.scrollingElement.scrollHeight'), laptop.height)
    await press(button(page, 'Preview the invitation'))
    const vote = await voteOn(club, page)
    await settled(button(page, 'Send to 7 members'))
    await see(page, 'new-preview')
    await scrollAndPress(button(page, 'Send to 7 members'))
    assert.match((await mailTo(smtp, 'Gus', /Repair the roof/)).text, /Work would begin in May/)
    assert.deepEqual(
      [await clicks(), await vote.phase(), await papersOf(vote.id)],
      [5, 'open', ['quote.pdf']],
    )
    const ballot = await openPage(t, browser, club.plenum, `${await vote.pathOf(members[1])}/vote`)
    await assertInSight(ballot.getByText('Needs 4 of the 7 votes.'))
    for (const member of members.slice(0, 7)) await vote.cast(member, 0)
    await vote.reaches('over')
  })

  test('it has the terms of the last sent vote of its kind and today’s board, and a wrong file loses nothing', async (t) => {
    const meeting = { madeAs: 'board', group: 1, until: inHours(72) }
    const last = await makeLongVote(club, { chair: members[1], meeting, terms: { turnout: { persons: 2 } } })
    await last.desk('extension', { until: `${inHours(500)}:00Z` })
    await makeLongVote(club, { chair: members[2], meeting, phase: 'draft' })
    await makeLongVote(club, { chair: members[2], meeting: { madeAs: 'members' } })
    await club.ok('PUT', '/board', { members: members.slice(5) })
    const page = await club.visit(t, browser, 'vote/new/board', options)
    await write(field(page, 'What is proposed?'), 'Sell it. '.repeat(20))
    await attach(page, { 'offer.pdf': '%PDF-offer', 'old.pdf': '%PDF-old', 'letter.docx': 'PK' })
    // The last vote did not have the preset's majority.
    await chooseMajority(page, 'Over 1/2')
    await scrollAndPress(button(page, 'Preview the invitation'))
    await assertInSight(page.getByText('letter.docx is not a PDF file'))
    for (const name of ['letter.docx', 'old.pdf']) await scrollAndPress(button(page, `Remove ${name}`))
    await scrollAndPress(button(page, 'Preview the invitation'))
    const vote = await voteOn(club, page)
    const { terms, voters, until, title } = await vote.desk()
    assert.deepEqual(terms, (await last.desk()).terms)
    assert.deepEqual(
      voters.map(({ id }) => id),
      members.slice(5),
    )
    assert.deepEqual(
      [until.slice(0, 16), title.length, await papersOf(vote.id)],
      [meeting.until, 100, ['offer.pdf']],
    )
  })

  test('its author is in charge, and a group’s terms come with that group', async (t) => {
    const { id: group } = await club.ok('POST', '/groups', { name: 'Racing', members: members.slice(4) })
    await makeLongVote(club, {
      chair: members[5],
      meeting: { madeAs: 'members', group },
      terms: { holdDays: 9 },
    })
    const page = await club.visit(t, browser, 'vote/new/members', options)
    await page.locator('[data-term=chairs]').scrollIntoViewIfNeeded()
    await assertInSight(page.getByText('Ada Müller is in charge'))
    const said = page.locator('.term > summary')
    assert.doesNotMatch((await said.allInnerTexts()).join(), /Racing|9 days/)
    await scrollAndPress(page.locator('[data-term=voters] > summary > u'))
    await page.locator('[data-term=voters] select').first().selectOption({ label: 'Racing (4)' })
    await said.getByText('9 days').waitFor()
  })

  test('somebody without a vote is told the end, and not asked to vote', async (t) => {
    const vote = await makeLongVote(club, { chair: members[0], meeting: { members: members.slice(5) } })
    const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(members[0])}/vote`)
    assert.match(await page.locator('.deadline').innerText(), /^Voting ends/)
    assert.equal(await page.getByText('You can change your vote').count(), 0)
    await see(page, 'new-no-vote')
  })

  test('a first election shows nobody’s vote, and leaves tellers a day after the nominations', async (t) => {
    const page = await club.visit(t, browser, 'vote/new/election', options)
    await write(field(page, 'What is the election for?'), 'Treasurer')
    await press(page.getByLabel('Take nominations first'))
    await scrollAndPress(button(page, 'Preview the call for nominations'))
    const { terms, opens, nominationsUntil } = await (await voteOn(club, page)).desk()
    assert.deepEqual([terms.names, Date.parse(opens) - Date.parse(nominationsUntil!)], ['secret', 86_400_000])
  })

  test('an election keeps its seats and method, and no names', async (t) => {
    const questions = [election('Council', ['Ben', 'Cem', 'Dora'], 'approval', 2)]
    await makeLongVote(club, { chair: members[0], meeting: { madeAs: 'election' }, questions })
    const page = await club.visit(t, browser, 'vote/new/election', options)
    assert.equal(await page.getByLabel('Seats: Office 1').inputValue(), '2')
    assert.equal(await field(page, 'How a ballot is marked').inputValue(), 'approval')
    assert.equal(await field(page, 'Names, one per line').inputValue(), '')
    await see(page, 'new-election')
  })

  test('an election with nominations keeps its periods, and says all its terms', async (t) => {
    const terms = {
      seconders: 2,
      acceptDays: 1,
      hidesStatements: true,
      hasComments: true,
      holdDays: 7,
      memberDays: 30,
    }
    const borda = { election: { method: 'borda', seats: 2, openTie: true } }
    const last = await makeLongVote(club, {
      chair: members[0],
      phase: 'waiting',
      terms,
      meeting: { madeAs: 'election', when: inHours(72) },
      plan: { nominationsUntil: `${inHours(24)}:00Z` },
      questions: [{ ...election('Council', undefined, 'borda', 2, borda), nominees: [] }],
    })
    const page = await club.visit(t, browser, 'vote/new/election', options)
    await write(field(page, 'What is the election for?'), 'The next council')
    await see(page, 'new-nominations')
    const said = (await page.locator('.term > summary').allInnerTexts()).join(' ')
    for (const words of [
      /Borda/,
      /run-off/,
      /All members \(8\)/,
      /30 days/,
      /7 days/,
      /second/,
      /statements/i,
      /comment/,
    ])
      assert.match(said, words)
    await scrollAndPress(button(page, 'Preview the call for nominations'))
    const [before, now] = [await last.desk(), await (await voteOn(club, page)).desk()]
    const periods = ({ nominationsUntil, opens, until }) =>
      [opens, until].map((time) => Date.parse(time) - Date.parse(nominationsUntil))
    const proposed = { ...before.terms, names: 'secret', leastBallots: 5 }
    assert.deepEqual([now.terms, periods(now)], [proposed, periods(before)])
  })

  test('a board vote fits one screen in the other languages', async (t) => {
    const meeting = { madeAs: 'board', group: 1 }
    await makeLongVote(club, { chair: members[5], meeting, terms: longPresets.board.terms })
    for (const locale of ['de', 'fr', 'es', 'sv']) {
      const page = await club.visit(t, browser, 'vote/new/board', { ...options, locale })
      await assertInSight(page.locator('[data-term=chairs]'))
      await picture(page, `new-board-${locale}`)
    }
  })

  test('a meeting of all members is not offered the rules of the board', async (t) => {
    for (const plan of [{ title: 'General' }, { title: 'Monthly', group: 1 }])
      await club.schedule(members[5], plan)
    await club.db.sql`update plenum.details set unseen = '{}'`
    const page = await club.visit(t, browser, 'new', options)
    assert.match(await page.locator('option[value=last]').innerText(), /General/)
    await page.locator('select:has([value=some])').selectOption('1')
    await page.locator('option[value=last]', { hasText: 'Monthly' }).waitFor({ state: 'attached' })
  })

  test('a meeting is copied with its agenda, place and chair, and asks only for its time', async (t) => {
    const id = await club.schedule(members[1], { place: 'Village hall' })
    await ask(await club.join(id, members[1]), { type: 'item', title: 'Accounts' })
    await club.db.sql`update membership_meeting set state = 3 where id = ${id}`
    const page = await club.visit(t, browser, `meeting/${id}`, options)
    await scrollAndPress(link(page, 'Copy to a new meeting'))
    await write(field(page, 'Date and time'), '2010-03-14T19:00')
    const warning = page.getByText('That day has passed')
    await assertInSight(warning)
    await picture(page, 'meeting-in-the-past')
    await page.setViewportSize(smallPhone)
    await assertInSight(warning)
    await picture(page, 'meeting-in-the-past-phone')
    await write(field(page, 'Date and time'), '2100-03-14T19:00')
    await warning.waitFor({ state: 'detached' })
    await scrollAndPress(button(page, 'Create the meeting'))
    await page.waitForURL(new RegExp(`#meeting/${id + 1}$`))
    const { title, place, chairs, agenda } = await club.ok('GET', `/meetings/${id + 1}`)
    assert.deepEqual(
      [title, place, chairs[0].name, agenda[0].title],
      ['Annual meeting', 'Village hall', 'Ben', 'Accounts'],
    )
  })
})
