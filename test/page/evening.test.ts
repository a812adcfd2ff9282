import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, enroll, houseRules, toldOf } from '../support/assembly.ts'
import { clickAndConfirm, launchChromium, noChromium, phone, picture, visit } from '../support/browser.ts'
import { KeyboardUser } from '../support/keyboard.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { secretRules } from '../support/secret-vote.ts'
import { currentRuntime, runPlenum } from '../support/server.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { StockPage } from '../support/stock-page.ts'

// An association's evening from agenda to minutes, with eight people in browsers and one on the site's own
// page. One of the eight uses only the keyboard and the accessibility tree.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const invitation = `# Election of chair and secretary
# Accounts of 2025
# Discharge of the board
# The fee
# Election of the board
`

async function vote(page: Page, answer: string): Promise<void> {
  await page.getByRole('radio', { name: new RegExp(`^${answer}`) }).check()
  await page.getByRole('button', { name: `Vote “${answer}”` }).click()
}

async function voteByKeys(member: KeyboardUser, question: string, answer: string): Promise<void> {
  await member.isAlerted(question)
  await member.finds('heading', question)
  await member.choose(answer)
  await member.use('button', `Vote “${answer}”`)
}

async function castSecretly(page: Page, answer: string): Promise<void> {
  await page.getByRole('radio', { name: answer }).check()
  await page.getByRole('button', { name: 'Review your vote …' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Into the urn', disabled: false }).click()
}

async function elect(page: Page, names: readonly string[]): Promise<void> {
  for (const name of names) await page.getByRole('checkbox', { name }).check()
  await page.getByRole('button', { name: 'Review your vote …' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Vote', exact: true, disabled: false }).click()
}

test('an evening from the agenda to the minutes', { skip }, async (t) => {
  const fixture = await openServerFixture(t, { origin: '*', grace: 60 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const browser = await launchChromium()
  t.after(() => browser.close())
  const meeting = await createMeetingFixture(sql, plenum, 11, {
    name: 'Annual General Meeting 2026',
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9])
  const name = (index: number): string => meeting.name(index)

  // Beforehand: rules, the agenda of the invitation, a motion with two amendments, and a letter.
  const folder = await mkdtemp(join(tmpdir(), 'plenum-evening-'))
  t.after(() => rm(folder, { recursive: true }))
  const desk = await meeting.join(0, { protocols: ['plenum.v1'] })
  const rules = {
    ...secretRules,
    quorum: houseRules.quorum,
    source: 'Statutes of 2019',
    association: 'Friends of the Library',
    participation: 'Online, by the link at https://example.org/assembly',
  }
  assert.equal(await ask(desk, { type: 'rules', rules }), 'done')
  await writeFile(join(folder, 'agenda.md'), invitation)
  await runPlenum(['agenda', String(meeting.id), join(folder, 'agenda.md'), '-dburl', fixture.db.url])
  await toldOf(desk, 'agenda', ({ items }) => items.length === 5)
  const question = (text: string) => ({ question: text, kind: 'motion', minutes: 5 })
  const motion = {
    kind: 'motion',
    text: 'The fee is 10 euros.',
    draft: question('Shall the fee be as it says?'),
  }
  const amendment = { type: 'item', kind: 'amendment', parent: 4 }
  for (const command of [
    { type: 'item', item: 4, mover: name(4), ...motion },
    { ...amendment, title: '30 euros', mover: name(5), draft: question('30 euros?') },
    { ...amendment, title: '15 euros', mover: name(6), draft: question('15 euros?') },
    { type: 'item', item: 5, kind: 'election' },
    ...['Ada Lovelace', 'Ben Adler', 'Cy Young', 'Dan Brown'].map((name) => ({
      type: 'stand',
      item: 5,
      name,
    })),
    { type: 'mandate', principal: meeting.user(8), holder: meeting.user(2), note: 'letter of 3 March' },
  ])
    assert.equal(await ask(desk, command), 'done')
  await desk.close()

  const chair = await visit(t, browser, plenum, meeting, 0)
  const secretary = await visit(t, browser, plenum, meeting, 1)
  const holder = await visit(t, browser, plenum, meeting, 2, { viewport: phone, hasTouch: true })
  const [treasurer, board] = [
    await visit(t, browser, plenum, meeting, 3),
    await visit(t, browser, plenum, meeting, 4),
  ]
  const mover = await visit(t, browser, plenum, meeting, 5)
  const unseen = await visit(t, browser, plenum, meeting, 6)
  const typist = new KeyboardUser(unseen)
  await typist.write('Your message', 'Good evening')
  await typist.finds('log', 'Good evening')
  await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
  await clickAndConfirm(chair, 'Open the meeting …', 'Open the meeting')

  const form = chair.locator('.poll-form')
  const put = async (text: string): Promise<void> => {
    await form.getByLabel('Question', { exact: true }).fill(text)
    await form.getByRole('button', { name: 'Start', exact: true }).click()
  }
  const begin = async (title: string): Promise<void> => {
    await chair.getByRole('button', { name: `Begin “${title}”`, exact: true }).click()
    // Until then their pages still show the previous item's fields.
    for (const page of [chair, secretary])
      await page.getByRole('log').getByText(`: ${title}`).first().waitFor()
  }
  const endAfter = async (votes: number): Promise<void> => {
    await chair
      .getByText(new RegExp(`^${votes} of \\d+ have voted`))
      .first()
      .waitFor()
    await clickAndConfirm(chair, 'End and count …', 'End and count')
  }
  const verdict = (page: Page, said: string | RegExp): Promise<void> =>
    page.locator('.verdict').getByText(said).waitFor()

  // The meeting elects an admin of the site as its chair, who then appoints the elected secretary.
  await begin('Election of chair and secretary')
  await typist.finds('log', 'Item 1: Election of chair and secretary')
  const elections = [
    [`Shall ${name(0)} chair the meeting?`, 'Yes', 'Carried: 4 for, 0 against.'],
    [`Shall ${name(1)} be its secretary?`, 'Abstain', 'Carried: 3 for, 0 against, 1\u00a0abstention.'],
  ] as const
  for (const [text, answer, said] of elections) {
    await put(text)
    await voteByKeys(typist, text, answer)
    for (const page of [treasurer, board, mover]) await vote(page, 'Yes')
    await endAfter(4)
    await typist.isTold(said)
  }
  const offices = chair.getByRole('region', { name: 'Offices' })
  await offices.getByLabel('Member').selectOption(name(1))
  await chair.getByRole('button', { name: 'Appoint' }).click()
  await chair.getByRole('button', { name: `${name(1)} is no longer: Secretary` }).waitFor()

  await begin('Accounts of 2025')
  await secretary.getByRole('textbox', { name: 'Notes for the minutes' }).fill('The treasurer reported.')
  await secretary.getByText('Saved', { exact: true }).waitFor()
  await put('Shall the accounts be approved?')
  await voteByKeys(typist, 'Shall the accounts be approved?', 'No')
  await holder.getByRole('group', { name: 'The same for all' }).getByRole('button', { name: 'Yes' }).click()
  await holder.getByRole('button', { name: 'Cast 2 votes' }).click()
  for (const page of [chair, secretary, treasurer, board, mover]) await vote(page, 'Yes')
  await typist.isTold('Carried: 7 of 8 ')

  // A secret vote that excludes the board. The server is killed while the urn is open.
  await begin('Discharge of the board')
  await form.getByLabel('Who sees the votes').selectOption('secret')
  await form.getByText('Who may not vote on it').click()
  const barred = form.locator('details', { hasText: 'Who may not vote on it' })
  for (const index of [3, 4]) await barred.getByRole('combobox').selectOption(name(index))
  await put('Shall the board be discharged?')
  await treasurer
    .getByText(/may not vote/i)
    .first()
    .waitFor()
  await chair.getByText('6 of 6 have a ballot paper.').waitFor()
  await clickAndConfirm(chair, 'Open the urn …', 'Open the urn')
  await castSecretly(mover, 'Yes')
  await mover.getByText('It is in the urn.').waitFor()
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  // Reconnecting must not use up the time that ballots get after the chair ends the vote.
  for (const page of [unseen, chair, secretary])
    await page.getByText('Connected', { exact: true }).waitFor({ state: 'attached' })
  await typist.choose('Yes')
  await typist.use('button', 'Review your vote …')
  await typist.use('button', 'Into the urn')
  for (const page of [chair, secretary]) await castSecretly(page, 'Yes')
  await picture(holder, 'evening-secret-phone')
  await clickAndConfirm(chair, 'End and count …', 'End and count')
  // Everybody who has chosen is counted, however soon the chair ends the vote.
  await verdict(chair, /^Carried: 4 of 4 /)
  await typist.isTold('Carried: 4 for, 0 against.')

  // One member arrives late, and one uses the site's own page.
  const late = await visit(t, browser, plenum, meeting, 7, { locale: 'de-DE' })
  const stock = new StockPage(plenum, { meetingId: meeting.id, key: meeting.key(9) })
  t.after(() => stock.leave())
  await stock.until(({ people }) => people.size === 9)

  await begin('The fee')
  for (const [text, answer, said] of [
    ['30 euros', 'No', /Not carried: 0 of 6/],
    ['15 euros', 'Yes', /Carried: 6 of 6/],
  ] as const) {
    await begin(text)
    await clickAndConfirm(chair, `Put it to the vote: “${text}”`, 'Start')
    await voteByKeys(typist, `${text}?`, answer)
    for (const page of [chair, secretary, treasurer, board, mover]) await vote(page, answer)
    await endAfter(6)
    await typist.isTold(said)
  }
  await begin('The fee')
  await chair.locator('#item-text-4').fill('The fee is 15 euros.')
  await chair.getByRole('button', { name: 'Confirm the text' }).click()
  await clickAndConfirm(chair, 'Put it to the vote: “The fee”', 'Start')
  await stock.until(({ poll }) => poll?.question === 'Shall the fee be as it says?')
  stock.vote(0)
  await voteByKeys(typist, 'Shall the fee be as it says?', 'Yes')
  for (const page of [chair, secretary, treasurer]) await vote(page, 'Yes')
  await endAfter(5)
  await typist.isTold('Carried: 5 of 5')
  await picture(late, 'evening-late-german')

  // Three of five are elected, one of whom stands at the last moment.
  await begin('Election of the board')
  await mover.locator('.agenda > summary').click()
  await mover.getByRole('button', { name: 'Stand for election: Election of the board' }).click()
  await mover.getByText('You stand for election.').waitFor()
  await mover.locator('.agenda > summary').click()
  await chair.getByLabel('Seats').fill('3')
  await chair.locator('#item-5-mode').selectOption('hidden')
  await clickAndConfirm(chair, 'Put it to the vote: “Election of the board”', 'Start')
  const favourites = ['Ada Lovelace', 'Ben Adler', name(5)]
  await typist.isAlerted('Election of the board')
  for (const favourite of favourites) await typist.use('checkbox', favourite)
  await typist.use('button', 'Review your vote …')
  await typist.use('button', /^Vote$/)
  for (const page of [chair, secretary]) await elect(page, favourites)
  await elect(board, ['Cy Young'])
  await endAfter(4)
  await typist.isTold(/Elected: .*Ada Lovelace/)
  await clickAndConfirm(chair, 'Finish the meeting …', 'Finish the meeting')
  const [page] = await Promise.all([unseen.context().waitForEvent('page'), typist.use('link', 'Minutes')])
  await new KeyboardUser(page).finds('heading', 'Election of chair and secretary')

  // The minutes alone show who was present and what was decided, by which rule and with which numbers.
  const address = plenum.url(`/meeting/${meeting.id}/${meeting.key(1)}/minutes`)
  const minutes = await (await fetch(`${address}.txt`, { headers: { 'accept-language': 'en-GB' } })).text()
  await writeFile(join(folder, 'minutes.json'), await (await fetch(`${address}.json`)).text())
  for (const said of [
    'Association: Friends of the Library',
    `How to take part: ${rules.participation}`,
    'Source: Statutes of 2019',
    `Chair: ${name(0)}\nSecretary: ${name(1)}`,
    'The treasurer reported.',
    'Shall the accounts be approved?',
    'Carried: 7 for, 1 against. 5 were needed.',
    `Not allowed to vote on this: ${name(3)}.`,
    'Amendment 4.2: 15 euros',
    'The fee is 15 euros.',
    'Elected: Ada Lovelace',
    name(8),
  ])
    assert.ok(minutes.includes(said), said)
  for (const index of [0, 1, 2, 3, 4, 5, 6, 7, 9])
    assert.match(minutes, new RegExp(`${name(index)}\\W+yes\\W+\\d\\d:\\d\\d\\S*–`))
  const [, ...polls] = minutes.slice(minutes.indexOf('Item 1:'), minutes.indexOf('Item 2:')).split(/^Vote /m)
  for (const [index, [text, , said]] of elections.entries())
    assert.ok(polls[index]?.includes(text) && polls[index].includes(said), text)
  await picture(page, 'evening-minutes', true)
  const { stdout } = await runPlenum(['verify', join(folder, 'minutes.json')])
  assert.match(stdout, /ok|holds|whole/i)
  assert.deepEqual([stock.errors, stock.unknown], [[], []])
})
