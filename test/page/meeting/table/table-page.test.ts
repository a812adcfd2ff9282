import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { signedMinutes } from '../../../support/advance.ts'
import { ask, houseRules } from '../../../support/assembly.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { decisionsOf } from '../../../support/decisions.ts'
import { askAll, chooseMajority, confirm } from '../../../support/desk-page.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { LongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import {
  confirmMails,
  countClicks,
  field,
  link,
  followLink,
  pick,
  tick,
  write,
} from '../../../support/organise-vote.ts'
import { assertFits } from '../../../support/member-page.ts'
import { passNight } from '../../../support/overnight.ts'
import { lookAt, pressInMore, scrollAndPress } from '../../../support/preparing.ts'
import { pressEach, pressRare } from '../../../support/secretary-pages.ts'

suite('a committee round a table', { skip: noChromium }, async () => {
  const { club, members, mails } = await openMailingClub()
  const others = await club.addMembers(['Flo', 'Gus'].map((name) => ({ name, email: `${name}@example.org` })))
  const [ada, bo] = members
  await club.ok('PUT', '/board', { members: [...members, ...others] })
  const [{ id: group }] = await club.ok('GET', '/groups')
  const browser = await launchChromium()
  after(() => browser.close())

  const keyPath = async (id, member) => `${id}/${(await club.keys(id)).get(member)}`
  const minutesOf = async (id) =>
    await signedMinutes(new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path))
  const talliesOf = ({ facts }) =>
    facts.polls.map(({ question, decision }) => `${question} ${decision.outcome.tally}`)
  const open = async (t, path, options = {}) =>
    await openPage(t, browser, club.plenum, path, { viewport: laptop, ...options })
  const unfolded = (page, name) => page.getByRole('button', { name, expanded: true }).waitFor()

  /** Calls a meeting on another day, and gives these commands as its chair. */
  async function call(items, ...commands) {
    const id = await club.schedule(ada, {
      title: 'Committee, 8 December',
      when: '2020-12-08T12:00',
      group,
      table: { items, quorum: 4 },
    })
    const desk = await club.join(id, ada)
    for (const command of commands) assert.equal(await ask(desk, command), 'done')
    await desk.close()
    return id
  }

  async function heldDay(meeting): Promise<string> {
    const [{ day }] = await club.db.sql`
      select to_char(day, 'FMDD FMMonth YYYY') as day from plenum.decision where meeting_id = ${meeting}`
    return day
  }

  async function goOnTo(page, name) {
    await scrollAndPress(button(page, new RegExp(`^Next: .*${name}`)))
    await unfolded(page, name)
  }

  async function countHands(page, ...hands) {
    await scrollAndPress(button(page, 'Count hands'))
    for (const number of hands) {
      await page.keyboard.type(String(number))
      await page.keyboard.press('Tab')
    }
  }

  async function finish(page) {
    await press(button(page, 'Finish the minutes'))
    await confirm(page, 'Finish')
    await link(page, 'Open the minutes').waitFor()
  }

  test('a guest is marked present by name', async (t) => {
    const id = await call(['Roof'], { type: 'open' })
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`)
    await press(button(page, 'Add a guest'))
    await page.keyboard.type('Ida Penn')
    await lookAt(page, 'table-guest')
    await press(button(page, 'Mark as present'))
    await button(page, 'Ida Penn (guest)').waitFor()
    await finish(page)
    assert.match((await minutesOf(id)).text, /Guests\W+Ida Penn/)
  })

  test('a meeting that was called without Plenum says how, and its decision has no note', async (t) => {
    const id = await call(
      ['Roof'],
      ...[...members, ...others].map((user) => ({ type: 'checkin', user, way: 'paper' })),
      { type: 'open' },
    )
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`)
    await write(field(page, 'Decision'), 'Mend the roof.')
    await press(button(page, 'All 7 in favour'))
    await press(button(page, 'Finish the minutes'))
    await button(page, 'How were members invited?').waitFor()
    await lookAt(page, 'table-uninvited')
    await confirm(page, 'How were members invited?')
    await page.getByLabel('Date of the invitation').fill('2020-12-01')
    await page.getByLabel('How, such as').fill('by telephone')
    await press(page.getByRole('radio', { name: 'In a hall' }))
    await lookAt(page, 'table-convened')
    await press(button(page, 'It was duly convened'))
    await button(page, 'How were members invited?').waitFor({ state: 'detached' })
    await confirm(page, 'Finish')
    const { text } = await minutesOf(id)
    assert.match(text, /by telephone/)
    assert.doesNotMatch(text, /no invitation/i)
  })

  test('calling a meeting and holding it with three decisions takes at most 21 clicks', async (t) => {
    const december = await call([], { type: 'open' }, { type: 'finish' })
    await minutesOf(december)
    // The meeting is called for today, in a zone where it is far from midnight.
    const zone = Math.abs(new Date().getUTCHours() - 12) < 9 ? 'UTC' : 'Asia/Tokyo'
    await club.db.sql`update plenum.details set timezone = ${zone}`
    await club.call('GET', `/meetings/${december}/invitations/links.csv`)
    const office = await club.visit(t, browser, 'home', { viewport: laptop })
    const officeClicks = await countClicks(office)
    await press(link(office, 'New…'))
    await scrollAndPress(link(office, 'A meeting round a table'))
    await write(
      field(office, 'Date and time'),
      `${new Date().toLocaleDateString('sv', { timeZone: zone })}T23:00`,
    )
    await write(
      office.getByLabel('Agenda, one item'),
      '1. Mooring fees\n2. The pontoon\n\n3. Any other business',
    )
    await lookAt(office, 'table-form')
    await scrollAndPress(button(office, 'Create the meeting'))
    await scrollAndPress(button(office, 'Send 7 invitations'))
    await confirmMails(office)
    const approval = `1. Minutes of ${await heldDay(december)}`
    assert.match(await mails(), new RegExp(`${approval}.*2\\. Mooring fees`))
    const id = Number(/meeting\/(\d+)/.exec(office.url())[1])

    const gus = await open(t, `/join/${await keyPath(id, others[1])}`)
    await scrollAndPress(button(gus, 'Send apologies'))
    await gus.getByText('You have sent your apologies.').waitFor()
    await lookAt(gus, 'table-apologies')
    await scrollAndPress(link(gus, approval))
    await gus.getByRole('heading', { name: 'Committee, 8 December' }).waitFor()
    await lookAt(gus, 'table-attached')

    await scrollAndPress(link(office, 'Overview'))
    await link(office, 'Take the minutes').waitFor()
    await lookAt(office, 'table-overview')
    const clicksBefore = (await officeClicks()) + 1
    const page = await followLink(link(office, 'Take the minutes'))
    await button(page, 'Gus: apologies').waitFor()
    const tableClicks = await countClicks(page)
    await lookAt(page, 'table-before')
    await press(button(page, 'Open the meeting'))
    await page.getByText('Present: 6 of 7, quorate').waitFor()
    await press(button(page, 'All 6 in favour'))
    await goOnTo(page, 'Mooring fees')
    await page.locator('textarea:focus').fill('Costs are the same as last year.')
    await write(field(page, 'Decision'), 'Keep the mooring fees for 2027.')
    await lookAt(page, 'table-open')
    await press(button(page, 'All 6 in favour'))
    await goOnTo(page, 'The pontoon')
    await write(field(page, 'Decision'), 'Mend the <b>pontoon</b>.')
    await countHands(page, 4, 1, 1)
    await lookAt(page, 'table-hands')
    await chooseMajority(page)
    await field(page, 'No').press('Enter')
    await page.getByText('Resolved 4–1').waitFor()
    await finish(page)
    await lookAt(page, 'table-finished')
    // One of them only confirms that these links lead to this computer.
    const clicks = clicksBefore + (await tableClicks())
    t.diagnostic(`${clicks} clicks`)
    assert.ok(clicks <= 21, `${clicks} clicks`)

    const { file, text } = await minutesOf(id)
    assert.deepEqual(talliesOf(file).slice(1), [
      'Keep the mooring fees for 2027. 6,0,0',
      'Mend the <b>pontoon</b>. 4,1,1',
    ])
    assert.match(text, /Chair: Ada Secretary: Olga.*entered by Olga/)
    assert.match(text, /Costs are the same as last year.*Apologies\W+Gus/)
    assert.match((await minutesOf(december)).text, /Approved at “Board, /)

    const minutes = await followLink(link(page, 'Open the minutes'))
    await press(link(minutes, 'Edit'))
    await write(minutes.getByLabel('The pontoon'), 'Two planks are rotten.')
    await scrollAndPress(button(minutes, 'Save'))
    await minutes.getByText('written up by Olga').first().waitFor()
    await lookAt(minutes, 'table-minutes')
  })

  test('sub-items from Word are taken together, and a further decision has its own mover', async (t) => {
    await call([], { type: 'open' }, { type: 'finish' })
    const office = await club.visit(t, browser, `table/${group}`, { viewport: laptop })
    await write(field(office, 'Date and time'), '2098-01-01T19:00')
    await write(
      office.getByLabel('Agenda, one item'),
      'Agenda\n1.\tFinance\na.\tAccounts\nb.\tBudget\nc.\tThe bar\n2.\tThe pontoon',
    )
    await office.getByText(/^\d\.2 Budget/).waitFor()
    await lookAt(office, 'sub-items-table-form')
    await scrollAndPress(button(office, 'Create the meeting'))
    await office.waitForURL(/invitations/)
    const id = Number(/meeting\/(\d+)/.exec(office.url())[1])
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`)
    await press(button(page, 'Open the meeting'))
    await confirm(page, 'Open it today')
    await button(page, 'Finish the minutes').waitFor()
    await scrollAndPress(button(page, /Finance/))
    await scrollAndPress(button(page, 'Take sub-items together'))
    await scrollAndPress(page.getByRole('checkbox', { name: 'The bar' }))
    await lookAt(page, 'sub-items-table')
    await scrollAndPress(button(page, 'All 7 in favour'))
    await pressEach(page, 'Change', 'All 7 in favour')
    await goOnTo(page, 'The bar')
    await scrollAndPress(button(page, /Budget Resolved/))
    await write(field(page, 'A further decision'), 'Ask for three quotes.')
    await lookAt(page, 'sub-items-further')
    await scrollAndPress(button(page, 'Put to the vote'))
    await unfolded(page, 'three quotes')
    await scrollAndPress(page.getByText('More actions'))
    await write(field(page, 'Moved by'), 'Di')
    await scrollAndPress(button(page, 'All 7 in favour'))
    await goOnTo(page, 'The bar')
    await finish(page)
    const { text } = await minutesOf(id)
    assert.match(text, /Resolved: \d.1 Accounts\s+\d.2 Budget\s+Carried/)
    assert.match(text, /Item \d.2.1: Ask for three quotes\W+Not announced.*Moved by: Di/)
  })

  test('clauses lead back to their motion, which is put without the one that failed', async (t) => {
    const id = await call(
      [],
      {
        type: 'items',
        replace: true,
        items: [
          { title: 'Pond', kind: 'motion', text: 'A pond is dug.' },
          ...['It gets a fence.', 'We borrow the money.'].map((title) => ({
            title,
            kind: 'motion',
            level: 2,
          })),
          { title: 'Hens' },
        ],
      },
      ...[...members, ...others].map((user) => ({ type: 'checkin', user, way: 'paper' })),
      { type: 'open' },
    )
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`)
    await pressRare(page, 'Add a sub-item')
    await page.keyboard.type('We ask for quotes.\n')
    await page.getByRole('heading', { name: 'We ask for quotes.' }).waitFor()
    await page.getByLabel('New item').waitFor({ state: 'detached' })
    await lookAt(page, 'table-clauses')
    await scrollAndPress(button(page, 'Next: It gets a fence.'))
    await unfolded(page, 'fence')
    await scrollAndPress(button(page, 'All 7 in favour'))
    await goOnTo(page, 'borrow')
    await countHands(page, 2, 5)
    await chooseMajority(page)
    await scrollAndPress(button(page, 'Record the vote'))
    await goOnTo(page, 'Pond')
    await button(page, /money. Clause struck out/).waitFor()
    assert.equal(
      await page.getByLabel('Words that are resolved').inputValue(),
      'A pond is dug.\nIt gets a fence.',
    )
    await lookAt(page, 'table-whole')
    await press(button(page, 'Finish the minutes'))
    await page.getByText('Only clauses were put of 1 Pond').waitFor()
    await confirm(page, 'Back')
    await scrollAndPress(button(page, 'All 7 in favour'))
    await goOnTo(page, 'quotes')
    await button(page, /Pond Resolved A pond is dug. It gets a fence./).waitFor()
    await page.evaluate('scrollTo(0, 0)')
    await lookAt(page, 'table-resolved')
    await finish(page)
    const { file } = await minutesOf(id)
    assert.deepEqual(
      file.facts.polls.map(({ decision }) => decision.purpose),
      ['clause', 'clause', 'motion'],
    )
  })

  test('what is typed survives a reload and a lost connection, and a slip can be annulled', async (t) => {
    const id = await call(['Fees', 'Regatta'])
    // The server is killed, perhaps in the middle of a request.
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`, { mayComplain: /net::ERR_/ })
    await press(button(page, '✓ Bo'))
    await press(button(page, 'Bo: absent'))
    await button(page, 'Bo: apologies').waitFor()
    await press(button(page, 'Open the meeting'))
    await confirm(page, 'Open it today')
    await write(field(page, 'Decision'), 'Raise them.')
    await write(field(page, 'Notes'), 'Before the reload.')
    await page.reload()
    assert.equal(await field(page, 'Notes').inputValue(), 'Before the reload.')
    await press(button(page, '✓ Cy'))
    await confirm(page, 'Has left')
    await scrollAndPress(page.getByText('More actions'))
    await write(field(page, 'Seconded by'), 'Di')
    await button(page, 'All 5 in favour').waitFor()
    await countHands(page, 4, 4)
    await page.getByText('at most 5 in all').waitFor()
    await scrollAndPress(button(page, 'Back'))
    await scrollAndPress(button(page, 'All 5 in favour'))
    await goOnTo(page, 'Regatta')

    await club.plenum.kill()
    await write(field(page, 'Notes'), 'Without a server.')
    await page.getByText('Kept on this device').waitFor()
    await press(button(page, /^1. Fees/))
    await lookAt(page, 'table-offline')
    await press(button(page, 'Finish the minutes'))
    await page.getByText('Notes not saved yet: 2 Regatta').waitFor()
    await press(button(page.getByRole('dialog'), 'Back'))
    await club.start()
    await page.locator('.table-item > .quoted').waitFor()
    await lookAt(page, 'table-decided')
    await pressRare(page, 'Annul the vote')
    await field(page, 'Reason').fill('The wrong button')
    await confirm(page, 'Annul the vote')
    await field(page, 'Decision').waitFor()
    await page.getByText('Raise them.', { exact: true }).waitFor({ state: 'detached' })
    await scrollAndPress(button(page, 'Add an item'))
    await page.keyboard.type('The bar\n')
    await unfolded(page, '3. The bar')
    await finish(page)
    const { file, text } = await minutesOf(id)
    assert.deepEqual(talliesOf(file), ['Raise them. 5,0,0'])
    assert.match(
      text,
      /Seconded by: Di.*Before the reload.*The wrong button.*Without a server.*Apologies\W+Bo/,
    )
  })

  test('"all" is asked again where fewer have a vote, and the chair decides a tie', async (t) => {
    const majorities = { ordinary: { ...houseRules.majorities.ordinary, base: 'decided', tie: 'chair' } }
    const id = await call(['Paint', 'Election of a bosun'], {
      type: 'rules',
      rules: { ...houseRules, majorities, castingVoteOnly: true },
    })
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`)
    await press(button(page, 'Open the meeting'))
    await confirm(page, 'Open it today')
    await write(field(page, 'Decision'), 'Paint it blue.')
    await press(button(page, 'All 7 in favour'))
    await page.getByText('Not recorded yet. Votes on this question: 6.').waitFor()
    await page.reload()
    await countHands(page, 3, 3)
    await scrollAndPress(button(page, 'Record the vote'))
    await button(page, 'Yes').waitFor()
    await pressEach(page, 'Change', 'Record the vote')
    await button(page, 'Yes').waitFor()
    await lookAt(page, 'table-tie')
    await scrollAndPress(button(page, 'Yes'))
    await confirm(page, 'Record it')
    await page.getByText('Resolved 3–3').waitFor()
    await scrollAndPress(button(page, /^2. Election/))
    await scrollAndPress(button(page, 'Deal with this at the full desk'))
    await press(button(page, 'More'))
    await scrollAndPress(button(page, 'Round a table'))
    await unfolded(page, 'Election')
    for (const locale of ['de', 'fr', 'es', 'sv']) {
      const other = await open(t, `/meeting/${await keyPath(id, ada)}`, { locale })
      await press(button(other, /^1. Paint/))
      await other.getByText('3–3').waitFor()
      await lookAt(other, `table-${locale}`)
    }
  })

  test('for a general meeting an organiser attaches minutes and ticks apologies, and a member appoints the chair', async (t) => {
    const earlier = await club.schedule(ada, { title: 'Last year', when: '2021-03-01T19:00' })
    const desk = await club.join(earlier, ada)
    for (const command of [{ type: 'rules', rules: houseRules }, { type: 'open' }, { type: 'finish' }])
      await ask(desk, command)
    await minutesOf(earlier)
    const id = await club.schedule(ada, { rulesOf: earlier })
    const office = await club.visit(t, browser, `meeting/${id}/papers`, { viewport: laptop })
    await pick(
      office.getByRole('combobox'),
      await office.getByRole('option', { name: 'Last year' }).textContent(),
    )
    await scrollAndPress(button(office, 'Put them on the agenda'))
    const day = await heldDay(earlier)
    await link(office, `1 Minutes of ${day}`).waitFor()
    await lookAt(office, 'table-papers')
    await scrollAndPress(link(office, 'Overview'))
    await pressInMore(link(office, 'Apologies'))
    await tick(office, 'Apologies', 'Cy', 'Di')
    await lookAt(office, 'table-ticks')
    await press(button(office, 'Save'))
    await office.getByRole('definition').getByText('Cy and Di', { exact: true }).waitFor()

    const page = await open(t, `/meeting/${await keyPath(id, bo)}#proxy`)
    await press(page.getByRole('radio', { name: 'Whoever chairs the meeting' }))
    await lookAt(page, 'table-proxy')
    await press(button(page, 'Give it to the chair'))
    await link(page, `Minutes of ${day}`).first().waitFor()
    await page.getByText('Whoever chairs votes for you').first().waitFor()
  })

  test('next morning the page asks whether the meeting was adjourned, and the list has both days', async (t) => {
    const present = (way) => members.map((user) => ({ type: 'checkin', user, way }))
    const carry = (item: number, question: string) => ({
      ...{ type: 'newpoll', kind: 'motion', question, minutes: 5, item, purpose: 'motion' },
      declared: { result: 'carried' },
    })
    const id = await club.schedule(ada, { title: 'Two days' })
    const desk = await club.join(id, ada)
    await askAll(
      desk,
      { type: 'rules', rules: { ...houseRules, quorum: { ...houseRules.quorum, at: 'opening' } } },
      ...['Roof', 'Boat'].map((title) => ({
        type: 'item',
        kind: 'motion',
        title,
        text: `We buy the ${title}.`,
      })),
      ...present('paper'),
      { type: 'open' },
      carry(1, 'Roof'),
      ...present(null),
    )
    await club.plenum.kill()
    await passNight(club.db.sql, id)
    await club.start(['-rate', '0'])
    const page = await open(t, `/meeting/${await keyPath(id, ada)}`)
    await press(button(page, 'More'))
    await press(button(page, 'Round a table'))
    const yes = button(page, 'Yes: take attendance anew')
    const why = page.getByText(/^Nothing happened for six hours after/)
    await assertFits(page, 'was-adjourned-table', why, yes, button(page, 'No, everybody stayed'))
    await press(yes)
    await yes.waitFor({ state: 'detached' })

    await askAll(await club.join(id, ada), ...present('paper'), carry(2, 'Boat'), { type: 'finish' })
    await minutesOf(id)
    await decisionsOf(club)
    const office = await club.visit(t, browser, 'decisions', { viewport: laptop })
    await office.getByRole('searchbox').fill('We buy the')
    await office
      .getByRole('listitem')
      .filter({ hasText: 'We buy the Boat.' })
      .getByText(/^\d+ \w+ \d{4}$/)
      .waitFor()
    await lookAt(office, 'decisions-two-days')
  })
})
