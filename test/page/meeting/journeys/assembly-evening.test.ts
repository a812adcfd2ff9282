import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { announced } from '../../../support/announcements.ts'
import { enroll } from '../../../support/assembly.ts'
import { launchChromium, noChromium, openPage, picture, type Visit } from '../../../support/browser.ts'
import { withOwnKey } from '../../../support/copied-addresses.ts'
import { CountingChair, monitor } from '../../../support/counting-chair.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { KeyboardUser } from '../../../support/keyboard.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { said } from '../../../support/member-page.ts'
import { radio, typeIn } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { openServerFixture } from '../../../support/server-fixture.ts'
import { missingList } from '../../../support/desk-page.ts'

// A club's general meeting, held through its pages alone by people who press only what they can see: a chair, a
// secretary, a holder of two proxies, a member who reads German, one without a pointer, a latecomer, and the big screen.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** The most clicks that each of the chair's tasks may take. None may take a scroll. */
const goals: Record<string, number> = {
  'own rules': 7,
  'paste the agenda': 2,
  'make an item a motion': 3,
  'prepare a secret election': 5,
  'enter the details': 5,
  'appoint the secretary': 3,
  'record two proxies': 10,
  open: 3,
  'next item': 1,
  'call a speaker': 1,
  'end a speech': 1,
  'put a prepared question': 3,
  'end a vote early': 2,
  'a discharge with three barred': 9,
  'an amendment, then the motion': 7,
  'a secret motion': 5,
  'add three candidates, and put the election': 5,
  'record acceptance': 1,
  'finish and print the minutes': 3,
}

const names = [
  ...['Marit Holm', 'José Núñez', 'Zoë van den Berg', 'Grete Müller-Weiß', 'Ivan Petrov', 'Åsa Lindström'],
  ...['Siobhán O’Brien', 'François Lefèvre', 'Łukasz Żółkiewski', 'Sean Smith'],
] as const
const [marit, jose, zoe, grete, ivan, asa, siobhan, francois, lukasz, sean] = names

const invitation = `Dear members,

Agenda
1. Welcome
2. Report of the board
3. Report of the auditors
4. Accounts
5. Discharge of the board
6. Annual fee
7. Boathouse
8. Election of the board
9. Regatta
10. Other business

Yours, the board`
const fee = 'The annual fee rises from 96 to 120 euros from 1 January. Juniors go on paying half.'
const texts = {
  '4 Accounts': 'The accounts of 2025 are approved.',
  '6 Annual fee': fee,
  '7 Boathouse': 'The board may sell the old boathouse for at least 80,000 euros.',
}
const note = 'The auditors recommend the discharge.'
const noPointer = `addEventListener('pointerdown', () => console.error('this member has no mouse'), true)`

const shown = (page: Page, text: string | RegExp): Locator =>
  page.locator('main, footer').getByText(text).filter({ visible: true }).last()

async function vote(within: Page | Locator, answer: string, cast = `Vote ${answer}`): Promise<void> {
  await press(radio(within, answer))
  await press(button(within, cast))
}

async function elect(within: Page | Locator, chosen: string[], cast: string): Promise<void> {
  for (const name of chosen) await press(within.getByRole('checkbox', { name }))
  await press(button(within, /^(Review|Prüfen)/))
  await press(button(within, cast))
}

async function club(t: TestContext) {
  const fixture = await openServerFixture(t, { origin: '*', grace: 60 })
  const { sql } = fixture.db
  const plenum = await fixture.start()
  const browser = await launchChromium()
  t.after(() => browser.close())
  const meeting = await createMeetingFixture(sql, plenum, names.length, { name: 'Annual General Meeting' })
  for (const [index, name] of names.entries())
    await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(index)}`
  await enroll(sql, meeting, [...names.keys()])
  const address = (name: (typeof names)[number]): string =>
    `/meeting/${meeting.id}/${meeting.key(names.indexOf(name))}`
  return {
    address,
    open: (path: string, options: Visit, script = ''): Promise<Page> =>
      openPage(t, browser, plenum, path, {
        ...{ timezoneId: 'Europe/Berlin', ...options },
        // Secret ballots go without their random delay.
        beforehand: async (page) => {
          await page.addInitScript(`Math.random = () => 0; ${script}`)
        },
      }),
    read: async (path: string, language = 'en'): Promise<string> =>
      (await plenum.get(path, { 'accept-language': language })).body,
    crash: async (): Promise<void> => {
      await plenum.kill()
      await fixture.restart(plenum)
    },
  }
}

test('a new chair holds a general meeting from the rules to the printed minutes', { skip }, async (t) => {
  const { address, open, read, crash } = await club(t)
  const [desk, secretary, holder, german, keys, screen] = await Promise.all([
    open(address(marit), { viewport: laptop }),
    open(address(jose), { viewport: laptop }),
    open(address(zoe), { viewport: smallPhone, hasTouch: true }),
    open(address(grete), { viewport: smallPhone, locale: 'de-DE' }),
    open(address(ivan), { viewport: smallPhone, colorScheme: 'dark' }, noPointer),
    open(`${address(marit)}/hall`, { viewport: laptop }),
  ])
  const chair = new CountingChair(desk)
  const typist = new KeyboardUser(keys)
  const stage = desk.locator('.desk-stage')
  const own = (page: Page): Locator => page.getByRole('region', { name: 'Your vote' })
  async function see(phase: string, pages: Record<string, Page>): Promise<void> {
    if (!process.env['PLENUM_PICTURES']) return
    for (const [who, page] of Object.entries(pages)) await picture(page, `evening-${phase}-${who}`)
    if (!pages['desk']) return
    await desk.setViewportSize(monitor)
    await picture(desk, `evening-${phase}-monitor`)
    await desk.setViewportSize(laptop)
  }
  async function next(item: string): Promise<void> {
    chair.begins('next item')
    // A subtest shows the watchdog that the evening goes on. On a slow machine all of it takes several minutes.
    await t.test(`the chair goes on to ${item}`, () => chair.goesOn(`Next: ${item.replace(/^\d+ /, '')}`))
  }
  async function type(answer: string): Promise<void> {
    await typist.choose(answer)
    await typist.use('button', `Vote ${answer}`)
  }

  await button(desk, 'Prepare a general meeting').waitFor()
  await see('00-plain', { desk, holder })
  chair.begins('own rules')
  await chair.presses(button(desk, 'Prepare a general meeting'))
  await chair.chooses(desk.getByRole('combobox', { name: 'Quorum', exact: true }), 'Percent')
  await chair.types(desk.getByLabel('% of members'), '60')
  await chair.presses(desk.getByRole('group', { name: 'Proxies' }).getByLabel('Allowed'))
  await chair.types(desk.getByLabel('One member may hold'), '2')
  await chair.presses(button(desk, 'Use these rules'))
  await assertInSight(said(holder, `You are in, as ${zoe}`), said(holder, 'No quorum'))

  chair.begins('paste the agenda')
  await chair.goesOn('Write the agenda')
  await chair.types(desk.getByLabel('One item per line'), invitation)
  await chair.goesOn('Add 10 items')
  for (const [item, text] of Object.entries(texts)) {
    chair.begins('make an item a motion')
    await chair.presses(button(stage.getByRole('table'), item))
    await chair.types(desk.getByLabel(/^Text/), text)
    await chair.presses(radio(desk, 'Motion'))
    await chair.goesOn('Save the item')
  }
  chair.begins('prepare a secret election')
  await chair.presses(button(stage, '8 Election of the board'))
  await chair.chooses(desk.getByLabel('Seats', { exact: true }), '3')
  await chair.presses(radio(desk, 'Secret ballot'))
  await see('01-election-form', { desk })
  await chair.goesOn('Save the item')

  chair.begins('enter the details')
  await chair.goesOn('Enter association and place')
  await chair.types(desk.getByLabel('Name of the association'), 'Lakeside Rowing Club')
  await chair.types(desk.getByLabel('Place', { exact: true }), 'The clubhouse')
  await chair.chooses(desk.getByLabel('Time zone'), 'Europe/Berlin')
  await chair.goesOn('Save the details')
  chair.begins('appoint the secretary')
  await chair.goesOn('Appoint the secretary')
  await chair.presses(button(stage, jose))
  await chair.goesOn('Done')
  chair.begins('record two proxies')
  await chair.goesOn('Check the proxies')
  for (const principal of [siobhan, francois]) {
    await chair.types(desk.getByLabel('Who is represented'), principal.slice(0, 4))
    await chair.presses(button(stage, principal))
    await chair.types(desk.getByLabel('Who votes for them'), 'zoe')
    await chair.presses(button(stage, zoe))
    await chair.goesOn('Record the proxy')
    await stage.getByText(`${zoe} votes for ${principal}`).waitFor()
  }
  await chair.goesOn('Done')
  await announced(keys, /^There is a quorum now: 6 count/)
  await assertInSight(holder.getByRole('banner').getByText('+ 2 proxies'))
  await assertInSight(shown(screen, '1 Welcome'), shown(screen, '10 Other business'))
  await see('02-prepared', { desk, secretary, holder, german, screen })

  chair.begins('open')
  await chair.goesOn('Next: the opening')
  await assertInSight(stage.getByText('There is a quorum: it requires 6, and you have 7.'))
  await chair.goesOn('Open the meeting')
  await next('1 Welcome')

  // The rules let latecomers vote, so the chair has nothing to do.
  const late = await open(address(asa), { viewport: smallPhone })
  await assertInSight(late.getByRole('heading', { name: 'Welcome' }))
  await assertInSight(desk.getByText('8 of 10 present (2 by proxy)'))

  await next('2 Report of the board')
  await late.getByRole('heading', { name: 'Report of the board' }).waitFor()
  await press(button(late, 'Raise hand'))
  await assertInSight(said(late, 'You are next'))
  await typist.use('button', 'Raise hand')
  chair.begins('call a speaker')
  await chair.presses(button(desk, `Call ${asa}`))
  await assertInSight(
    said(late, 'You have the floor'),
    said(holder, `${asa} is speaking`),
    shown(screen, asa),
  )
  await see('03-speaker', { desk, secretary, late, german, keys, screen })
  await press(button(late, 'I have finished'))
  await desk.getByText(`${asa} is speaking`).waitFor({ state: 'detached' })
  chair.begins('call a speaker')
  await chair.presses(button(desk, `Call ${ivan}`))
  await typist.isTold('You have the floor')
  chair.begins('end a speech')
  await chair.presses(button(desk, 'End the speech'))
  await typeIn(secretary.getByLabel('Your message'), 'The accounts are on your chairs.')
  await secretary.keyboard.press('Enter')

  // The chair goes on in the middle of the secretary's sentence.
  await next('3 Report of the auditors')
  await press(secretary.getByLabel('Notes for the minutes: 3 Report of the auditors'))
  await secretary.keyboard.insertText(note.slice(0, 23))
  await next('4 Accounts')
  await secretary.getByText(/^The meeting is at 4 Accounts/).waitFor()
  await secretary.keyboard.insertText(note.slice(23))
  await secretary.getByText(/^Saved/).waitFor()
  const draft = await secretary.getByRole('link', { name: 'Draft minutes' }).getAttribute('href')
  assert.match(
    await read(await withOwnKey(secretary, draft)),
    new RegExp(`Draft: the meeting is not over.*${note}`, 's'),
  )

  chair.begins('put a prepared question')
  await chair.goesOn('Put to the vote')
  await chair.presses(desk.getByRole('radio', { name: /^Ordinary motion/ }))
  await chair.goesOn('Start the vote')
  await assertInSight(...['Ja', 'Nein', 'Enthaltung'].map((answer) => radio(german, answer)))
  await assertInSight(said(german, texts['4 Accounts']), shown(screen, texts['4 Accounts']))
  await announced(german, /Ja, Nein und Enthaltung/, 'assertive')
  await vote(german, 'Ja', 'Stimme abgeben: Ja')
  await vote(holder, 'Yes', 'Cast 3 votes: Yes')
  await typist.isAlerted('A vote begins: Accounts')
  await type('Abstain')
  await assertInSight(shown(screen, '5 of 8 have voted'), said(holder, '5 of 8 have voted'))
  await see('04-voting', { desk, secretary, holder, german, late, screen })
  for (const page of [desk, secretary]) await vote(own(page), 'Yes')
  await assertInSight(missingList(stage, asa))
  chair.begins('end a vote early')
  await chair.goesOn('End and count')
  await chair.presses(button(desk.getByRole('dialog'), 'End and count'))
  await assertInSight(shown(screen, /^Resolved$/), said(german, /^Beschlossen$/), said(late, /^Resolved$/))
  await typist.isTold(/Resolved\. Yes 6\. No 0\. Abstain 1\./)
  await see('05-result', { desk, secretary, german, screen })

  await next('5 Discharge of the board')
  await screen.getByRole('heading', { name: 'Discharge of the board' }).waitFor()
  assert.equal(await shown(screen, 'Resolved').count(), 0)
  chair.begins('a discharge with three barred')
  await chair.presses(button(desk, 'Put to the vote'))
  await chair.presses(desk.getByRole('radio', { name: /^Ordinary motion/ }))
  await chair.presses(button(stage, 'Change'))
  for (const name of [marit, jose, zoe]) {
    await chair.types(desk.getByLabel('Who may not vote on this'), name.slice(0, 3))
    await chair.presses(button(stage, name))
  }
  await see('06-review', { desk })
  await chair.goesOn('Start the vote')
  await assertInSight(said(holder, 'You have an interest in this question. Nor can you cast your 2 proxies.'))
  await vote(german, 'Ja', 'Stimme abgeben: Ja')
  await vote(late, 'Yes')
  await assertInSight(stage.getByText('2 of 3 have voted'), missingList(stage, ivan))
  await see('07-barred', { desk, secretary, holder, screen })
  await type('No')

  await next('6 Annual fee')
  await assertInSight(said(late, fee), shown(screen, fee))
  await press(button(late, 'Move an amendment'))
  await typeIn(late.getByLabel(/^Edit the text/), fee.replace('120', '110'))
  await press(button(late, 'Move it'))
  await assertInSight(stage.getByRole('listitem').filter({ hasText: `Moved by ${asa}` }))
  await see('08-moved', { desk, late, german })
  const amending = chair.begins('an amendment, then the motion')
  await chair.goesOn(/^Next: amendment/, 'Vote on the amendment', 'Start the vote')
  await radio(holder, 'Yes').waitFor()
  for (const page of [holder, screen]) await assertInSight(page.locator('ins:visible', { hasText: '110' }))
  const struck = await screen.locator('del').boundingBox()
  const added = await screen.locator('ins').boundingBox()
  assert.ok(struck && added && added.x > struck.x + struck.width + 2, 'the big screen reads “120110”')
  await see('09-amendment', { desk, secretary, holder, german, screen })
  async function allSayYes(): Promise<void> {
    await Promise.all([
      vote(holder, 'Yes', 'Cast 3 votes: Yes'),
      vote(german, 'Ja', 'Stimme abgeben: Ja'),
      vote(late, 'Yes'),
      type('Yes'),
      vote(own(secretary), 'Yes'),
      vote(own(desk), 'Yes'),
    ])
  }
  await allSayYes()
  chair.begins(amending)
  await chair.goesOn('Back to the motion')
  assert.equal(await desk.getByLabel(/^The text as amended/).inputValue(), fee.replace('120', '110'))
  await screen.getByRole('heading', { name: 'Annual fee', exact: true }).waitFor()
  await assertInSight(screen.locator('ins', { hasText: '110' }))
  await see('10-amended', { desk, secretary, holder, screen })
  await chair.goesOn('Confirm and put to the vote')
  await chair.presses(desk.getByRole('radio', { name: /^Ordinary motion/ }))
  await chair.goesOn('Start the vote')
  await radio(holder, 'Yes').waitFor()
  for (const page of [holder, screen])
    await assertInSight(page.locator('.step-text:visible, .wording', { hasText: '110 euros' }))
  await see('11-motion', { holder, screen })
  await allSayYes()

  // The server is killed with four ballots in the box.
  await next('7 Boathouse')
  chair.begins('a secret motion')
  await chair.goesOn('Put to the vote')
  await chair.presses(desk.getByRole('radio', { name: /^Ordinary motion/ }))
  await chair.presses(button(stage, 'Change'))
  await chair.presses(radio(desk, 'Secret ballot'))
  await chair.goesOn('Start the vote')
  await vote(holder, 'No', 'Cast 3 votes: No')
  await vote(german, 'Nein', 'Stimme abgeben: Nein')
  await assertInSight(said(holder, 'Your 3 ballots are in the box'), said(german, /ist in der Wahlurne/))
  await assertInSight(shown(screen, /Secret ballot/), shown(screen, '4 of 8 have voted'))
  await see('12-secret', { desk, secretary, holder, late, screen })
  await crash()
  await Promise.all([vote(late, 'Yes'), type('Yes'), vote(own(secretary), 'Yes'), vote(own(desk), 'No')])
  await assertInSight(said(holder, /^Rejected$/), said(holder, 'Your 3 ballots were counted'))
  await assertInSight(shown(screen, /^Rejected$/), said(german, 'Ihr Stimmzettel wurde gezählt'))
  await see('13-counted', { desk, holder, german, screen })

  await next('8 Election of the board')
  await press(button(german, 'Kandidieren'))
  await typist.use('button', 'Stand for election')
  await button(desk, `Remove ${ivan}`).waitFor()
  chair.begins('add three candidates, and put the election')
  for (const name of [marit, lukasz, sean]) {
    await chair.types(desk.getByLabel('Add candidate'), name)
    await desk.keyboard.press('Enter')
    await button(desk, `Remove ${name}`).waitFor()
  }
  await see('14-nominations', { desk, secretary, german, holder, screen })
  await chair.goesOn('Close nominations')
  await see('15-review', { desk })
  await chair.goesOn('Start the vote')
  for (const page of [holder, german, own(desk), own(secretary)])
    await assertInSight(
      ...[grete, ivan, marit, lukasz, sean].map((name) => page.getByRole('checkbox', { name })),
    )
  await assertInSight(own(secretary).getByRole('button', { name: 'Mark a name' }))
  await see('16-election', { desk, secretary, holder, german, screen })
  await elect(holder, [grete, marit, sean], 'Cast 3 votes')
  await elect(german, [grete, marit], 'Stimme abgeben')
  await elect(own(desk), [grete], 'Cast my vote')
  await typist.use('checkbox', ivan)
  await typist.use('button', /^Review/)
  await typist.use('button', 'Cast my vote')
  // The secretary does not vote. A ballot that is still on its way when the chair ends the vote is counted.
  await late.evaluate('Math.random = () => 0.99')
  await elect(late, [grete], 'Cast my vote')
  await assertInSight(said(late, 'Your ballot is on its way'))
  chair.begins('end a vote early')
  await chair.goesOn('End and count')
  await chair.presses(button(desk.getByRole('dialog'), 'End and count'))
  await assertInSight(said(late, 'Your ballot was counted'))
  const elected = new RegExp(`^Elected: ${grete}, ${marit},? and ${sean}`)
  await assertInSight(shown(screen, elected), said(late, elected))
  await see('17-elected', { desk, secretary, holder, screen })
  chair.begins('record acceptance')
  await chair.goesOn('Record that all 3 accept')
  for (const item of ['9 Regatta', '10 Other business', 'the end of the meeting']) await next(item)

  chair.begins('finish and print the minutes')
  await chair.goesOn('Finish the meeting')
  await assertInSight(holder.getByRole('link', { name: 'Read the minutes' }), shown(screen, 'Decisions'))
  await see('18-end', { desk, secretary, holder, german, screen })
  const talks = await Promise.all(
    [desk, secretary].map((page) => page.locator('.log .line .text').allTextContents()),
  )
  await chair.presses(desk.getByRole('link', { name: 'Open the minutes' }))
  const minutes = desk
  await minutes.getByRole('button', { name: 'Print' }).waitFor()
  await minutes.evaluate('window.print = () => (document.body.dataset.printed = "yes")')
  await chair.presses(button(minutes, 'Print'))
  await minutes.locator('body[data-printed]').waitFor()

  await holder.getByText('Check code', { exact: true }).click()
  const code = await holder.locator('.check-code code').innerText()
  await minutes.getByText('More', { exact: true }).click()
  await minutes.getByRole('link', { name: 'Full version' }).first().click()
  await minutes.waitForURL(/\/minutes$/)
  await minutes.emulateMedia({ media: 'print' })
  await picture(minutes, 'evening-19-minutes', true)
  const printed = (await minutes.locator('main').innerText()).replaceAll(/\s+/g, ' ')
  const zone = /\((CES?T)\), called for/.exec(printed)?.[1]
  const inOrder = [
    ...['Lakeside Rowing Club', `(${zone})`, 'The clubhouse', marit, jose, 'Decisions', note],
    ...['Carried: 6 for, 0 against, 1 abstention.', 'Carried: 2 for, 1 against.', fee, '120 → 110'],
    ...['Carried: 8 for, 0 against.', 'Carried: 8 for, 0 against.', 'Rejected: 3 for, 5 against.'],
    ...['The election was accepted by', 'Rules in force', code],
  ]
  let from = 0
  for (const text of inOrder) {
    from = printed.indexOf(text, from) + 1
    assert.ok(from > 0, `the minutes lack “${text}” at its place`)
  }

  // The talk has only what was said. Votes, keys and check codes are in the transcript.
  for (const talk of talks) {
    assert.equal(talk.filter((line) => /^Question \d|^New vote/.test(line)).length, 0)
    assert.doesNotMatch(talk.join('\n'), /[\da-f]{4}-[\da-f]{4}|check code|KEY| voted|is closed|stands for/i)
  }

  // The transcript numbers the votes, rounds and tells the time as the minutes do.
  const transcript = await read(`${address(zoe)}/record`)
  for (const text of ['Vote 6', 'Europe/Berlin', '66.6%', 'Check code of all decisions'])
    assert.ok(transcript.includes(text), text)
  assert.doesNotMatch(transcript, /66\.7%/)
  assert.match(await read(`${address(grete)}/record`, 'de'), />Enthaltung</)

  const overGoal = chair.efforts.filter(
    ({ task, clicks, scrolls }) => scrolls > 0 || clicks > (goals[task] ?? 0),
  )
  assert.deepEqual(overGoal, [])
})
