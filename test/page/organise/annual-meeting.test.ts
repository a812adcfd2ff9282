import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { castAll, confirm, mainButton } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { account, openMailServer, trustingMail } from '../../support/mail-server.ts'
import { chooseIn, lookAt, radio, scrollAndPress } from '../../support/preparing.ts'
import { currentRuntime } from '../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const names = ['Abel', 'Berg', 'Cole', 'Dahl', 'Egan', 'Ford'].flatMap((last) =>
  ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hana', 'Ivo', 'Jo'].map((first) => `${first} ${last}`),
)
const list = ['Name,E-mail', ...names.map((name, n) => `${name},m${n}@example.org`)].join('\n')
const changes = ['Proxies', 'Online meetings', 'Term of office', 'Notice', 'Audit']
const invitation = `Dear members,

We invite you to our annual general meeting on 14 March 2099 at 7 pm.

Agenda:
1. Opening
2. Announcement of the minute-takers
3. Due notice and quorum
4. Report of the board
5. Accounts
6. Changes to the bylaws
${changes.map((title, n) => `6.${n + 1} ${title}\n   Motion: Section ${n + 3} shall read as in the board’s paper on ${title.toLowerCase()}.`).join('\n')}
7. Elections
8. Closing

Yours sincerely
Ada Abel`
const offices = [
  ['President', 'Bo Abel'],
  ['Vice-president', 'Cy Abel'],
  ['Treasurer', 'Di Abel'],
  ['Secretary', 'Ed Abel'],
  ['Auditor', 'Flo Abel'],
  ['Deputy auditor', 'Gus Abel'],
]
const papers = ['report', 'accounts', 'audit', 'bylaws']

test('a society calls and holds its annual meeting in few presses, and copies it', { skip }, async (t) => {
  const smtp = await openMailServer(t)
  const club = await openAssociation(t, ['-rate', '0'], trustingMail)
  const browser = await launchChromium()
  const page = await club.visit(t, browser, '', { viewport: laptop, timezoneId: 'Europe/Berlin' })
  t.after(() => browser.close())

  // Signing in was the first press. A choice from a list or of a file counts as two.
  let presses = 1
  async function click(control: Locator): Promise<void> {
    presses++
    await scrollAndPress(control)
  }
  async function choose(label: string | RegExp, option: string): Promise<void> {
    presses += 2
    await chooseIn(page, label, option)
  }
  async function upload(label: string, files: { name: string; buffer: Buffer }[]): Promise<void> {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(button(page, label))])
    presses++
    await chooser.setFiles(files.map((file) => ({ ...file, mimeType: 'application/octet-stream' })))
  }
  const link = (name: string) => page.getByRole('link', { name, exact: true }).first()

  await assertInSight(page.getByText('-publicurl'))
  await lookAt(page, 'annual-welcome')
  await page.getByLabel('Name of the association').fill('Society for Research Methods')
  await page.getByLabel('Your own name').fill('Ada Abel')
  await page.getByLabel('Your own e-mail').fill('m0@example.org')
  await click(button(page, 'Next: members'))
  await upload('Choose a file', [{ name: 'members.csv', buffer: Buffer.from(list) }])
  await click(button(page, 'Import 60 members'))
  await click(link('Next: the meeting'))
  await page.getByLabel('Title').fill('Annual general meeting 2099')
  await page.getByLabel('Date and time').fill('2099-03-14T19:00')
  await page.getByLabel('Video call').fill('https://call.example.org/agm')
  await page.getByLabel('Search by name or number').fill('Ada Abel')
  await click(page.getByRole('checkbox', { name: 'Ada Abel' }))
  assert.equal(await page.getByRole('combobox', { name: 'Time zone' }).count(), 0)
  await lookAt(page, 'annual-new-meeting')
  await click(button(page, 'Create the meeting'))

  await click(link('Prepare the meeting'))
  await click(button(page, 'Check the rules').last())
  await choose(/^Quorum/, 'Percent')
  await page.getByLabel('% of members').fill('20')
  await click(button(page, 'Use these rules'))
  await click(button(page, 'Write the agenda').last())
  await page.getByLabel('One item per line').fill(invitation)
  await click(radio(page, 'Several motions'))
  await lookAt(page, 'annual-paste')
  await click(button(page, 'Add 13 items'))
  await button(page, 'Add items').waitFor()
  await click(button(page, '6 Changes to the bylaws'))
  await click(page.getByLabel('Prepare a vote on it'))
  const majority = page.getByRole('combobox', { name: 'Majority', exact: true })
  await choose('Majority', await majority.locator('option[value=statutes]').innerText())
  await click(button(page, 'Save the item'))

  await button(page, 'Add items').waitFor()
  await click(button(page, '7 Elections'))
  await click(button(page, 'Enter offices and candidates'))
  for (const [n, [title, name]] of offices.entries()) {
    const row = page.getByRole('listitem', { name: `Office ${n + 1}` })
    await row.getByRole('textbox').fill(title)
    // A member's whole name needs no press.
    await row.getByLabel('Add candidate').fill(name)
  }
  await lookAt(page, 'annual-offices')
  await click(button(page, 'Save the offices'))
  await page.getByRole('row', { name: /7\.6 Deputy auditor.*1 seat, 1 name/ }).waitFor()
  assert.equal(await page.getByRole('row', { name: /1 seat, 1 name/ }).count(), 6)
  assert.equal(await page.getByRole('navigation', { name: 'First steps' }).count(), 0)
  await page.evaluate('scrollTo(0, 0)')
  await lookAt(page, 'annual-prepare')

  await click(link('Papers'))
  await upload(
    'Add PDF files',
    papers.map((name) => ({ name: `${name}.pdf`, buffer: Buffer.from('%PDF-1.4') })),
  )
  await page.getByText('bylaws.pdf').waitFor()
  for (const [n, item] of [
    '4 Report of the board',
    '5 Accounts',
    '5 Accounts',
    '6 Changes to the bylaws',
  ].entries())
    await choose(`What ${papers[n]}.pdf belongs to`, item)

  await click(link('Invitations'))
  await link('Print letters').waitFor()
  await click(button(page, 'Set up e-mail'))
  await page.getByLabel('Your e-mail address').fill(account.sender)
  await page.getByLabel(/^Password/).fill(account.password)
  await page.getByLabel('Outgoing server').fill(`127.0.0.1:${smtp.settings.port}`)
  // Only a test is in this hurry, and has links that lead to this computer. Neither press is counted.
  await scrollAndPress(page.getByText('More settings'))
  await page.getByLabel('Maximum e-mails per hour').fill('360000')
  await click(button(page, 'Save and send a test to me'))
  await link('Print letters').waitFor({ state: 'hidden' })
  await lookAt(page, 'annual-invitations')
  await click(button(page, 'Send 60 invitations'))
  await press(page.getByLabel('Send although the links'))
  await click(button(page, 'Send now'))
  await smtp.has(61)
  t.diagnostic(`${presses} presses to the invitation`)
  assert.ok(presses <= 45)

  const id = Number(/meeting\/(\d+)/.exec(page.url())[1])
  const overview = `${club.origin}/organise#meeting/${id}`
  await page.goto(`${overview}/change`)
  await page.getByLabel('Date and time').fill('2099-03-21T19:00')
  assert.match(await page.getByLabel('Greeting').inputValue(), /on 21 March 2099 at 7 pm/)
  await lookAt(page, 'annual-moved')
  await scrollAndPress(button(page, 'Save'))
  await link('Open the desk').waitFor()
  const letter = (await club.call('GET', `/meetings/${id}/invitations/preview/letter`)).text
  assert.deepEqual([...new Set(letter.match(/\d+ March 2099/g))], ['21 March 2099'])

  await scrollAndPress(link('Open the desk'))
  await press(mainButton(page, 'Next: the opening'))
  await button(page, 'E-mail me my own link').waitFor()
  await lookAt(page, 'annual-own-link')
  await press(button(page, 'E-mail me my own link'))
  const own = (await smtp.has(62)).at(-1)
  assert.match(own.subject, /^Your link as the chair/)

  const people = await club.ok('GET', '/people')
  const keys = await club.keys(id)
  const idOf = (name: string): number => people.find((one) => one.name === name).id
  const visit = (path: string, viewport): Promise<Page> =>
    openPage(t, browser, club.plenum, path, { viewport })
  const others = await Promise.all(names.slice(2, 23).map((name) => club.join(id, idOf(name))))
  const phone = await visit(`/meeting/${id}/${keys.get(idOf('Bo Abel'))}`, smallPhone)
  const desk = await visit(new URL(own.link).pathname, laptop)
  const goOn = async (...says: (string | RegExp)[]): Promise<void> => {
    for (const one of says) await click(mainButton(desk, one))
  }
  await press(button(desk, 'Go to the meeting'))
  await scrollAndPress(button(desk, 'Skip the rest'))
  await goOn('Next: the opening', 'Open the meeting')
  await confirm(desk, 'Open it today')
  await goOn('Next: Opening', /^Next: Announcement/)
  for (const name of ['More', 'Roles']) await press(button(desk, name))
  await desk.getByRole('searchbox').fill('Jo Abel')
  await press(button(desk, 'Jo Abel'))
  await scrollAndPress(button(desk, 'Close'))
  await goOn(/^Next: Due notice/)
  await button(desk, 'State that it was duly convened').waitFor()
  await lookAt(desk, 'annual-convening')
  await press(button(desk, 'State that it was duly convened'))
  await scrollAndPress(radio(desk, 'Online'))
  await scrollAndPress(button(desk, 'It was duly convened').last())
  await goOn(/^Next: Report/, 'Next: Accounts')
  await scrollAndPress(desk.locator('.desk-agenda button', { hasText: '6.1' }))
  await goOn('Begin: Proxies')

  /** The two pages vote yes, or the phone as it is told. */
  async function vote(question: RegExp, votes: unknown[], onPhone = 'Yes'): Promise<void> {
    await castAll(
      others,
      question,
      others.map((_, n) => votes[n] ?? votes.at(-1)),
    )
    for (const [voter, answer] of [
      [phone, onPhone],
      [desk, 'Yes'],
    ] as const) {
      await press(radio(voter, answer))
      await press(button(voter, answer === 'Abstain' ? /Abstain/ : `Vote ${answer}`))
    }
  }
  const badge = await phone.locator('.step-over .badge').boundingBox()
  assert.ok(badge.height < 30, 'the badge has one line')
  await goOn('Put to the vote')
  await lookAt(desk, 'annual-majority')
  await goOn('Start the vote')
  await vote(/Proxies/, [1, 0])
  for (const title of changes.slice(1)) {
    await goOn(`Next: ${title}`)
    await click(button(desk, 'Agree without a vote'))
  }
  await desk.locator('.desk-result').waitFor()
  await scrollAndPress(desk.locator('.desk-agenda button', { hasText: 'Elections' }))
  await goOn('Begin: Elections')

  for (const title of ['7.1 President', '7.2 Vice', '7.3 Treasurer'])
    await scrollAndPress(desk.getByLabel(title))
  await lookAt(desk, 'annual-ticks')
  await lookAt(phone, 'annual-member-offices')
  await press(button(desk, 'Elect unopposed: the 3 ticked offices'))
  await button(phone, /Demand a count.*Deputy auditor/).waitFor()
  await mainButton(desk, 'Record that all 3 accept').waitFor()
  await lookAt(desk, 'annual-declared')
  await lookAt(phone, 'annual-member-declared')
  await phone.setViewportSize(smallPhone)
  await goOn('Record that all 3 accept', 'Next: President', 'Close nominations')
  await click(desk.locator('.terms-sentence > button'))
  await click(radio(desk, 'Open, shown live'))
  await goOn('Start the vote')
  await vote(/President/, [[1]])

  presses = 0
  await mainButton(desk, 'Bo Abel accepts. Next: Vice-president').waitFor()
  await lookAt(desk, 'annual-result')
  await goOn('Bo Abel accepts. Next: Vice-president', 'Close nominations')
  await assertInSight(desk.getByText('One seat. An open vote'))
  await lookAt(desk, 'annual-review')
  await goOn('Start the vote')
  t.diagnostic(`${presses} presses for a counted, uncontested office`)
  await radio(phone, 'Abstain').waitFor()
  await lookAt(phone, 'annual-ballot')
  await phone.setViewportSize(smallPhone)
  await vote(/Vice/, [[-1], [1]], 'Abstain')
  await goOn('Cy Abel accepts. Next: Treasurer', 'Close nominations', 'Start the vote')
  await vote(/Treasurer/, [[1]])
  await scrollAndPress(button(desk, 'Next: Closing'))
  await goOn('Next: the end of the meeting')
  await assertInSight(button(desk, 'Accepts: Di Abel'))
  await lookAt(desk, 'annual-end')
  await press(button(desk, 'Accepts: Di Abel'))
  await button(desk, 'Accepts: Di Abel').waitFor({ state: 'detached' })
  await goOn('Finish the meeting')
  await desk.getByText('The meeting is finished').waitFor()

  const minutes = (
    await club.plenum.get(`/meeting/${id}/${keys.get(idOf('Ada Abel'))}/minutes.txt?form=short`)
  ).body
  if (process.env['PLENUM_PICTURES']) t.diagnostic(minutes)
  for (const part of [
    /minute-takers\n-+\nJo Abel was appointed to take the minutes/,
    /quorum\n-+\nThe chair found the meeting duly convened/,
    /22 for, 1 against; two thirds were needed/,
    /Cy Abel 21 for, 1 against, 1 abstained/,
    /Closing\n-+\nThe meeting was closed/,
  ])
    assert.match(minutes, part)

  const [board] = await club.ok('GET', '/groups')
  await club.ok('PUT', '/board', { members: [idOf('Bo Abel')] })
  await club.db
    .sql`insert into plenum.seat (group_id, member_id, office) values (${board.id}, ${idOf('Bo Abel')}, 'President')`
  await page.goto(`${club.origin}/organise#new/${id}`)
  await page.getByRole('checkbox', { name: 'Bo Abel', checked: true }).waitFor()
  await page.getByRole('checkbox', { name: '6.5 Audit', checked: false }).waitFor()
  await scrollAndPress(page.getByRole('checkbox', { name: '6.5 Audit' }))
  await page.getByLabel('Date and time').fill('2100-03-14T19:00')
  await lookAt(page, 'annual-copy')
  await scrollAndPress(button(page, 'Create the meeting'))
  await link('Prepare the meeting').waitFor()
  const copy = await club.ok('GET', `/meetings/${id + 1}`)
  assert.deepEqual(
    copy.chairs.map(({ name }) => name),
    ['Bo Abel'],
  )
  assert.deepEqual(
    copy.agenda.filter(({ label }) => label.startsWith('6.')).map(({ title }) => title),
    ['Audit'],
  )
})
