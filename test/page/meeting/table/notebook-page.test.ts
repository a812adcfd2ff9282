import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { signedMinutes } from '../../../support/advance.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { chooseMajority, confirm } from '../../../support/desk-page.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { LongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { finishedMinutes, give, openAsClerk } from '../../../support/officers.ts'
import { confirmMails, field, link, followLink, write } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { pressEach, pressRare, unfoldItem } from '../../../support/secretary-pages.ts'

suite('minutes from a notebook', { skip: noChromium }, async () => {
  const { club, members, mails } = await openMailingClub()
  const [ada] = members
  await club.ok('PUT', '/board', { members })
  const [{ id: group }] = await club.ok('GET', '/groups')
  const browser = await launchChromium()
  after(() => browser.close())

  const call = (title, when, table = {}) =>
    club.schedule(ada, {
      title,
      when,
      group,
      place: 'The site hut',
      table: { items: [], quorum: 3, ...table },
    })
  const chairsPath = async (id) => `/meeting/${id}/${(await club.keys(id)).get(ada)}`

  async function holdEarlier(title, when) {
    const id = await call(title, when)
    const { desk } = await openAsClerk(club, id)
    await give(desk, { type: 'open', isTypedUp: true })
    await finishedMinutes(club, id, desk)
    return id
  }

  async function minutesOf(id) {
    const vote = new LongVote(club, id, await chairsPath(id))
    const { text: full } = await signedMinutes(vote)
    return { full, short: (await vote.minutes('minutes.txt?form=short')).text.replace(/\s+/g, ' ') }
  }

  async function sendMinutes(page): Promise<void> {
    await press(link(page, 'Send the minutes'))
    await page.getByText(/^To: Ada, Bo/).waitFor()
    assert.match(await page.getByRole('region', { name: 'Preview' }).innerText(), /Resolved|Approved/)
    await lookAt(page, 'notebook-mail')
    assert.equal(await mails(), '')
    await press(button(page, 'Send now'))
    await page.getByText(/^(Being sent|Sent, not yet approved)$/).waitFor()
  }

  test('four items go from a notebook to sent minutes in 21 clicks', async (t) => {
    const november = await holdEarlier('November', '2020-11-05T19:30')
    const page = await club.visit(t, browser, 'home', { viewport: laptop })
    // The count has to outlast the step from the organiser's page to the table.
    const counting = `addEventListener('mousedown', () => sessionStorage.clicks = Number(sessionStorage.clicks ?? 0) + 1)`
    await page.addInitScript(counting)
    await page.evaluate(counting)
    await press(link(page, 'New…'))
    await scrollAndPress(link(page, 'A meeting round a table'))
    await write(field(page, 'Date and time'), '2020-12-03T19:30')
    await scrollAndPress(page.getByLabel('Agenda, one item'))
    await page.keyboard.press('Control+End')
    await page.keyboard.type('\nAccounts\nWater leak\nBonfires')
    await scrollAndPress(button(page, 'Take the minutes'))
    await press(button(page, '✓ Ed'))
    await lookAt(page, 'notebook-before')
    await press(button(page, 'Type it up'))
    await write(page.getByLabel('Approve with this correction'), 'The balance was £4,210.')
    await lookAt(page, 'notebook-correction')
    await scrollAndPress(button(page, 'All 4 in favour'))
    await scrollAndPress(button(page, 'Next: Accounts'))
    await page.locator('textarea:focus').fill('Five rents are unpaid.')
    await scrollAndPress(button(page, '3. Water leak'))
    await page.locator('textarea:focus').fill('Di has two quotes.')
    await write(field(page, 'Decision'), 'The pipe is replaced for £340.')
    await scrollAndPress(button(page, 'All 4 in favour'))
    await button(page, 'Change').waitFor()
    await lookAt(page, 'notebook-decided')
    await scrollAndPress(button(page, 'Next: Bonfires'))
    await page.locator('textarea:focus').waitFor()
    await write(field(page, 'Decision'), 'No bonfires on Sundays.')
    await scrollAndPress(button(page, 'All 4 in favour'))
    await press(button(page, 'Finish the minutes'))
    await confirm(page, 'Finish')
    await link(page, 'Open the minutes').waitFor()
    await lookAt(page, 'notebook-finished')
    await press(link(page, 'Open the minutes'))
    await sendMinutes(page)
    const clicks = Number(await page.evaluate('sessionStorage.clicks'))
    t.diagnostic(`${clicks} clicks`)
    assert.ok(clicks <= 21, `${clicks} clicks`)

    assert.equal((await mails()).match(/of 3 December 2020.*The pipe is replaced/g).length, 5)
    const { short } = await minutesOf(Number(/meeting\/(\d+)/.exec(page.url())[1]))
    assert.match(short, /Approved with a correction: The balance was £4,210.*Five rents.*No bonfires/)
    assert.match((await minutesOf(november)).short, /The balance was £4,210/)
  })

  test('somebody whose apologies are entered after the opening was not present', async (t) => {
    const id = await call('Advent', '2020-12-17T19:30', { items: ['Gate'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await press(button(page, 'Type it up'))
    await write(field(page, 'Decision'), 'The gate is painted.')
    await scrollAndPress(button(page, '✓ Ed'))
    await lookAt(page, 'notebook-not-here')
    await confirm(page, 'Was not here')
    await scrollAndPress(button(page, 'Ed: absent'))
    await lookAt(page, 'notebook-has-come')
    await press(button(page, 'Has sent apologies'))
    await button(page, 'Ed: apologies').waitFor()
    await scrollAndPress(button(page, 'All 4 in favour'))
    await press(button(page, 'Finish the minutes'))
    await button(page, 'How were members invited?').waitFor()
    await lookAt(page, 'notebook-how-called')
    await confirm(page, 'Finish')
    const { short } = await minutesOf(id)
    assert.match(short, /Apologies: Ed\..*With 4 of 5 there was a quorum/)
    assert.doesNotMatch(short, /part of the time|mistake/)
  })

  test('somebody who steps out for a decision comes back', async (t) => {
    const id = await call('Epiphany', '2021-01-06T19:30', { items: ['Motion: Spend £900'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await press(button(page, 'Type it up'))
    await write(field(page, 'Decision'), 'Spend £700')
    await scrollAndPress(button(page, '✓ Ed'))
    await confirm(page, 'Has left')
    await scrollAndPress(button(page, 'All 4 in favour'))
    await button(page, 'Change').waitFor()
    await scrollAndPress(button(page, 'Ed: absent'))
    await confirm(page, 'Has come')
    const seat = page.getByRole('button', { name: /✓ Ed|Ed: apologies/ })
    assert.equal(await seat.innerText(), '✓ Ed')
    await press(button(page, 'Finish the minutes'))
    await confirm(page, 'Finish')
    assert.match(
      await page.locator('.desk-decisions').innerText(),
      /^1 Spend £700\s+Resolved\s+As moved: .*£900/,
    )
    await lookAt(page, 'notebook-reworded')
  })

  test('a typed agenda that has the last minutes and a postponed item gets neither twice', async (t) => {
    const earlier = await call('Lent', '2021-03-01T19:30', { items: ['Roof', 'Pond'] })
    const { desk } = await openAsClerk(club, earlier)
    const postponed = [1, 2].map((item) => ({ type: 'item', item, state: 'postponed' }))
    await give(desk, { type: 'open', isTypedUp: true }, ...postponed, { type: 'finish' })
    await minutesOf(earlier)
    const form = await club.visit(t, browser, `table/${group}`, { viewport: laptop })
    await write(field(form, 'Date and time'), '2021-04-01T19:00')
    await write(form.getByLabel('Agenda, one item'), '1. Minutes of 1 March\n2. Roof\n3. Fees\n4. AOB')
    await button(form, /^4 Pond/).scrollIntoViewIfNeeded()
    await lookAt(form, 'notebook-in-place')
    assert.equal(await button(form, /Roof/).count(), 1)
    await scrollAndPress(button(form, 'Take the minutes'))
    await button(form, 'Type it up').waitFor()
    const items = await club.db.sql`
      select label, title, origin is not null taken from plenum.item
      where meeting_id = (select max(meeting_id) from plenum.item) order by label`
    assert.deepEqual(items.map(Object.values), [
      ['1', 'Minutes of 1 March', false],
      ['2', 'Roof', true],
      ['3', 'Fees', false],
      ['4', 'Pond', true],
      ['5', 'AOB', false],
    ])
  })

  test('a review follows another officer’s terms, and its words outlast a lost connection', async (t) => {
    const id = await call('Yule', '2020-12-18T19:30', { items: ['Motion: Gate', 'Shed'], quorum: 0 })
    const { desk } = await openAsClerk(club, id)
    await give(desk, { type: 'open', isTypedUp: true }, { type: 'goto', item: 1 })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await press(button(page, 'Full desk'))
    await press(button(page, 'Put to the vote'))
    await give(desk, { type: 'item', item: 1, draft: { question: '', manner: 'paper' } })
    await press(button(page, 'Put to the vote'))
    await write(field(page, 'Question'), 'The gate is green.')
    await page.reload()
    assert.equal(await field(page, 'Question').inputValue(), 'The gate is green.')
    const notice = page.getByText('without what you had typed: “The gate is green.”')
    assert.equal(await notice.count(), 0)
    const address = page.url()
    await page.goto('about:blank')
    await give(desk, { type: 'goto', item: 2 })
    await page.goto(address)
    await notice.waitFor()
    await press(button(page, 'Leave it so'))
    await notice.waitFor({ state: 'detached' })
  })

  test('absences and a correction are not lost in silence when another officer goes ahead', async (t) => {
    const minutesOf = await holdEarlier('Autumn', '2020-10-01T19:30')
    const id = await call('Winter', '2020-12-19T19:30', { items: ['Gate'], minutesOf })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    const { desk } = await openAsClerk(club, id)
    await press(button(page, '✓ Ed'))
    await give(desk, ...members.map((user) => ({ type: 'checkin', user, way: 'paper' })), {
      type: 'open',
      isTypedUp: true,
    })
    await page.getByText('You had marked as absent: Ed.').waitFor()
    await write(page.getByLabel('Approve with this correction'), 'Cy came late.')
    const [{ item }] = await club.db.sql`select id item from plenum.item where approves = ${minutesOf}`
    const agreed = {
      type: 'newpoll',
      item,
      kind: 'motion',
      purpose: 'motion',
      question: 'Minutes',
      minutes: 5,
      declared: { result: 'carried' },
    }
    await give(desk, { type: 'goto', item }, agreed)
    await page.getByText('without what you had typed: “Cy came late.”').waitFor()
    await lookAt(page, 'notebook-overtaken')
    await scrollAndPress(button(page, '✓ Ed'))
    await confirm(page, 'Was not here')
    await page.getByText('You had marked').waitFor({ state: 'detached' })

    await give(desk, { type: 'annul', item, reason: 'Too soon' })
    await page.getByLabel('Approve with this correction').waitFor()
    await scrollAndPress(button(page, 'Leave it so'))
    await press(button(page, 'Full desk'))
    await press(button(page, /^(Put to the vote|Vote again)$/))
    await write(page.getByLabel('Approve with this correction'), 'Di came late.')
    await give(desk, { ...agreed, question: 'Minutes?' })
    await page.getByText('without what you had typed: “Di came late.”').waitFor()
    const fee = 3
    await give(
      desk,
      { type: 'item', kind: 'motion', title: 'Fee', text: 'It is 90.' },
      { type: 'goto', item: fee },
    )
    await scrollAndPress(button(page, 'Add an amendment'))
    await page.getByLabel('Change the motion’s text').fill('It is 80.')
    await give(desk, { type: 'goto', item })
    await page.getByText('“Di came late.; It is 80.”').waitFor()
    await give(desk, { type: 'item', kind: 'motion', title: 'Thanks' }, { type: 'goto', item: fee + 1 })
    await press(button(page, 'Put to the vote'))
    await write(field(page, 'Question'), 'Bo gets flowers.')
    await give(desk, { type: 'goto', item })
    await page.getByText('It is 80.; Bo gets flowers.”').waitFor()
    await lookAt(page, 'desk-overtaken')
  })

  test('an edit stays in its fields if the link has ended meanwhile', async (t) => {
    const id = await holdEarlier('Summer', '2020-07-02T19:30')
    const page = await openPage(t, browser, club.plenum, `${await chairsPath(id)}/minutes.write`, {
      viewport: laptop,
      mayComplain: /404/,
    })
    await write(page.locator('[name=place]'), 'The orchard')
    await club.db.sql`update membership_membermeetingkey set key = reverse(key) where meeting_id = ${id}`
    await press(button(page, 'Save'))
    await page.getByText('Saving was not confirmed').waitFor()
    assert.equal(await page.locator('[name=place]').inputValue(), 'The orchard')
    await lookAt(page, 'edit-unreached')
  })

  test('her last entry comes back into the fields, and only the full version tells of it', async (t) => {
    const id = await call('January', '2021-01-07T19:30', { items: ['Gate', 'Hens'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await press(button(page, 'Type it up'))
    await write(field(page, 'Decision'), 'The gaet is mended.')
    await scrollAndPress(button(page, 'All 5 in favour'))
    await scrollAndPress(button(page, 'Change'))
    await scrollAndPress(button(page, 'Count hands'))
    await page.keyboard.type('4')
    await write(field(page, 'No'), '1')
    await chooseMajority(page)
    await scrollAndPress(button(page, 'Record the vote'))
    await page.getByText('Resolved 4–1').waitFor()
    await scrollAndPress(button(page, 'Change'))
    await write(field(page, 'Decision'), 'The gate is mended.')
    assert.equal(await page.getByText(/a box in the minutes/).count(), 0)
    await lookAt(page, 'notebook-change')
    await scrollAndPress(button(page, 'Record the vote'))
    await press(button(page, 'Finish the minutes'))
    await confirm(page, 'Finish')
    const { short, full } = await minutesOf(id)
    assert.match(short, /The gate is mended\W+4 for, 1 against/)
    assert.doesNotMatch(short, /gaet|annul/i)
    assert.match(full, /gaet.*Entered by mistake/)

    const home = await club.visit(t, browser, 'home', { viewport: laptop })
    const entry = home.getByRole('listitem').filter({ hasText: '“January” are not yet sent' })
    await entry.waitFor()
    await lookAt(home, 'notebook-home')
    await press(link(entry, 'Send the minutes'))
    await confirmMails(home)
    assert.equal((await mails()).match(/The gate is mended/g).length, 5)

    const minutes = await openPage(t, browser, club.plenum, `${await chairsPath(id)}/minutes.write`, {
      viewport: laptop,
    })
    await write(minutes.locator('[name=item-1]'), 'Its hinge is broken.')
    await scrollAndPress(minutes.getByText('Correct the wording'))
    await minutes.getByLabel(/Vote \d, Wording/).fill('The gate is replaced.')
    await press(button(minutes, 'Save'))
    await minutes.getByText('Not yet sent').waitFor()
    await minutes.getByText('Earlier wording: “The gate is mended').waitFor()
    assert.equal(await minutes.getByLabel('What it corrects').getByText(/^Vote/).count(), 1)
    await lookAt(minutes, 'notebook-minutes')
    const organisers = await followLink(link(home, 'Open the minutes'))
    await link(organisers, 'Send the minutes').waitFor()
    await lookAt(organisers, 'notebook-minutes-organiser')
    await press(link(organisers, 'Send the minutes'))
    await button(organisers, 'Send now').waitFor()
    await organisers.getByText(/^To: Ada, Bo/).waitFor()
    await sendMinutes(minutes)
    assert.equal((await mails()).split('\n').length, 5)
  })

  test('the desk shows what was changed, approves with a correction, and sends', async (t) => {
    const february = await holdEarlier('February', '2021-02-04T19:30')
    const id = await call('March', '2021-03-04T19:30', { minutesOf: february })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await press(button(page, 'Type it up'))
    await button(page, 'Finish the minutes').waitFor()
    const form = { kind: 'correction', text: 'Bo came late.' }
    await page.request.post(new URL(`${await chairsPath(february)}/minutes`, page.url()).href, { form })
    await press(button(page, 'Full desk'))
    await press(button(page, /^Next: Minutes/))
    await page.getByText('Ada added “Bo came late.”').waitFor()
    await lookAt(page, 'notebook-desk-changed')
    await press(button(page, 'Put to the vote'))
    await write(page.getByLabel('Approve with this correction'), 'Cy came late.')
    await lookAt(page, 'notebook-desk-correction')
    await scrollAndPress(button(page, 'Agree without a vote'))
    await press(button(page, 'Next: the end of the meeting'))
    await press(button(page, 'Finish the meeting'))
    await link(page, 'Open the minutes').waitFor()
    await lookAt(page, 'notebook-desk-finished')
    await press(link(page, 'Open the minutes'))
    await sendMinutes(page)
    assert.match(await mails(), /Approved with a correction.*Cy came late/)
  })

  test('an older meeting is offered nothing of a later one', async (t) => {
    for (const [title, when, item] of [
      ['Spring', '2019-03-01T19:30', 'Well'],
      ['Harvest', '2019-09-01T19:30', 'Barn'],
    ]) {
      const held = await call(title, when, { items: [item] })
      const { desk } = await openAsClerk(club, held)
      await give(desk, { type: 'open', isTypedUp: true }, { type: 'item', item: 1, state: 'postponed' })
      await finishedMinutes(club, held, desk)
    }
    const form = await club.visit(t, browser, `table/${group}`, { viewport: laptop })
    await form.getByLabel('Postponed: Barn').waitFor()
    await write(field(form, 'Date and time'), '2019-06-01T19:00')
    assert.equal(await form.getByText(/Harvest|Barn/).count(), 0)
    assert.ok(await form.getByLabel('Approve the minutes of “Spring”').isChecked())

    const id = await call('June', '2019-06-01T19:00')
    const office = await club.visit(t, browser, `meeting/${id}/papers`, { viewport: laptop })
    await button(office, 'Put them on the agenda').waitFor()
    assert.match(await office.getByRole('option').innerText(), /^Spring/)
    await press(link(office, 'Overview'))
    await office.getByLabel('Postponed: Well').waitFor()
    assert.equal(await office.getByLabel('Postponed: Barn').count(), 0)
  })

  test('after a decision, apologies are entered, and a wrong arrival leaves no trace', async (t) => {
    const id = await call('Martinmas', '2020-11-11T19:30', { items: ['Gate', 'Hens'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, '✓ Ed', 'Type it up')
    await write(field(page, 'Decision'), 'The gate is painted.')
    await pressEach(page, 'All 4 in favour', 'Next: Hens', '✓ Di')
    await lookAt(page, 'notebook-leaving')
    assert.equal(await page.getByRole('dialog').count(), 1)
    await confirm(page, 'Back')
    for (const [seat, answer] of [
      ['Ed: absent', 'Has sent apologies'],
      ['Ed: apologies', 'Absent without apologies'],
      ['Ed: absent', 'Has sent apologies'],
      ['Ed: apologies', 'Has come'],
      ['✓ Ed', 'Was not here'],
    ]) {
      await pressEach(page, seat)
      await confirm(page, answer)
    }
    await write(field(page, 'Decision'), 'Hens are allowed.')
    await pressEach(page, 'All 4 in favour', 'Finish the minutes')
    await confirm(page, 'Finish')
    const { short } = await minutesOf(id)
    assert.match(short, /Apologies: Ed\./)
    assert.doesNotMatch(short, /part of the time|Not present|mistake/)
  })

  test('somebody who was counted by mistake keeps their apologies once the count is changed', async (t) => {
    const id = await call('Advent', '2020-11-29T19:30', { items: ['Gate'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, 'Type it up')
    await write(field(page, 'Decision'), 'The gate is painted.')
    await pressEach(page, 'All 5 in favour', '✓ Ed')
    await confirm(page, 'Was not here')
    await pressEach(page, 'Ed: absent')
    await confirm(page, 'Has sent apologies')
    await pressEach(page, 'Change')
    await page.getByText('The attendance has changed since').waitFor()
    await lookAt(page, 'notebook-other-voters')
    await pressEach(page, 'All 4 in favour', 'Finish the minutes')
    await confirm(page, 'Finish')
    assert.match((await minutesOf(id)).short, /Apologies: Ed\./)
  })

  test('a change warns of other voters, although as many have come as have left', async (t) => {
    const id = await call('Candlemas', '2020-02-02T19:30', { items: ['Gate'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, '✓ Ed', 'Type it up')
    await write(field(page, 'Decision'), 'The gate is painted.')
    await pressEach(page, 'All 4 in favour', 'Change')
    const warning = page.getByText('The attendance has changed since')
    await field(page, 'Decision').waitFor()
    assert.equal(await warning.count(), 0)
    await pressEach(page, 'Leave it so', 'Ed: absent')
    await confirm(page, 'Has come')
    await pressEach(page, '✓ Di')
    await confirm(page, 'Has left')
    await pressEach(page, 'Change')
    await warning.waitFor()
  })

  test('a forgotten tick and a count that never was leave no trace in the short minutes', async (t) => {
    const id = await call('Lent', '2020-02-26T19:30', { items: ['Gate'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, '✓ Ed', 'Type it up')
    await write(field(page, 'Decision'), 'The gate is painted.')
    await pressEach(page, 'All 4 in favour', 'Ed: absent')
    await confirm(page, 'Has come')
    await pressEach(page, 'Change', 'Agreed', 'Finish the minutes')
    await confirm(page, 'Finish')
    const { short } = await minutesOf(id)
    assert.match(short, /With 5 of 5 .*Resolved: The gate is painted\./)
    assert.doesNotMatch(short, /\d for|annulled|!!/)
  })

  test('late apologies, an earlier count and another outcome are slips of typing', async (t) => {
    const id = await call('Yule', '2020-12-21T19:30', { items: ['Gate', 'Hens', 'Pond'], quorum: 3 })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, 'Type it up')
    await write(field(page, 'Decision'), 'The gate is painted.')
    await pressEach(page, 'Agreed', 'Next: Hens')
    await write(field(page, 'Decision'), 'Hens are alowed.')
    await pressEach(page, 'All 5 in favour', 'Next: Pond')
    await write(field(page, 'Decision'), 'A pond is dug.')
    await pressEach(page, 'Agreed', '✓ Ed')
    await lookAt(page, 'notebook-apologies')
    await confirm(page, 'Has sent apologies')
    await page.getByText('enter them anew: Hens are alowed.').waitFor()
    await lookAt(page, 'notebook-miscounted')
    await pressEach(page, 'Change', 'Count hands')
    await page.keyboard.type('1')
    await write(field(page, 'No'), '3')
    await chooseMajority(page)
    await pressEach(page, 'Record the vote')
    await page.getByText('Rejected 1–3').waitFor()
    await unfoldItem(page, 'Hens')
    await pressRare(page, 'Annul the vote')
    await write(field(page, 'Reason'), 'Ed was away')
    await lookAt(page, 'notebook-slip')
    await confirm(page, 'Annul the vote')
    await write(field(page, 'Decision'), 'Hens are allowed.')
    await pressEach(page, 'All 4 in favour', 'Finish the minutes')
    await confirm(page, 'Finish')
    const { short, full } = await minutesOf(id)
    assert.match(short, /Apologies: Ed\..*With 4 of 5.*allowed\W+4 for.*Rejected: A pond/)
    assert.doesNotMatch(short, /annul|alowed|mistake|part of the time/i)
    assert.match(full, /alowed.*Ed was away.*Entered by mistake/)
    assert.doesNotMatch(full, /went the same way/)
  })

  test('a decision stands if its change is not recorded', async (t) => {
    const id = await call('Hallowe’en', '2020-10-31T19:30', { items: ['Gate', 'Hens'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, 'Type it up')
    await write(field(page, 'Decision'), 'The gate is painted.')
    await pressEach(page, 'Agreed', 'Change', 'Leave it so', 'Change')
    await write(field(page, 'Decision'), 'The gate is oiled.')
    await lookAt(page, 'notebook-changing')
    await pressEach(page, 'Finish the minutes')
    await page.getByText('typed, but not saved: 1 Gate').waitFor()
    await confirm(page, 'Back')
    await pressEach(page, '2. Hens')
    await page.getByText('Your change to “1 Gate” was not recorded').waitFor()
    await lookAt(page, 'notebook-dropped')
    await page.getByText('without what you had typed: “The gate is oiled.”').waitFor()
    await pressEach(page, 'Finish the minutes')
    await confirm(page, 'Finish')
    const { short, full } = await minutesOf(id)
    assert.match(short, /Resolved: The gate is painted/)
    assert.doesNotMatch(full, /annul|oiled/i)
  })

  test('untouched items are named before the finish, and not after it', async (t) => {
    const id = await call('Michaelmas', '2020-09-29T19:30', { items: ['Apologies', 'Gate'] })
    const page = await openPage(t, browser, club.plenum, await chairsPath(id), { viewport: laptop })
    await pressEach(page, '✓ Ed', 'Ed: absent', 'Type it up', 'Finish the minutes')
    assert.match(await page.getByRole('dialog').innerText(), /One item is not settled: 2 Gate\./)
    await lookAt(page, 'notebook-untouched')
    await confirm(page, 'Finish')
    await link(page, 'Open the minutes').waitFor()
    assert.equal(await page.getByText('not settled').count(), 0)
  })
})
