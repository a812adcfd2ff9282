import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { withHandle } from '../../../support/copied-addresses.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { account, openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { moveTime } from '../../../support/move-time.ts'
import { confirmMails } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress, typeIn } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const noDecoder =
  ['zbarimg', 'pdftoppm'].some((program) => spawnSync(program, ['-h']).error) &&
  'there is no zbarimg or pdftoppm (packages zbar-tools and poppler-utils of Debian)'

async function openTab(link: Locator): Promise<Page> {
  const [tab] = await Promise.all([link.page().context().waitForEvent('page'), scrollAndPress(link)])
  await button(tab, 'Print').waitFor()
  return tab
}

/** Prints a page, and returns the QR codes that a scanner reads on each sheet. */
async function scan(page: Page, format: string): Promise<string[][]> {
  const folder = mkdtempSync(join(tmpdir(), 'plenum-scan-'))
  try {
    execFileSync('pdftoppm', ['-r', '150', '-gray', '-', join(folder, 'sheet')], {
      input: await page.pdf({ format }),
    })
    return readdirSync(folder)
      .sort()
      .map((file) => spawnSync('zbarimg', ['-q', '--raw', '-Sdisable', '-Sqr.enable', join(folder, file)]))
      .map(({ stdout }) => String(stdout).trim().split('\n'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

suite('the invitations of a meeting', { skip }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  await club.ok('PUT', '/association', {
    name: 'Riverside Rowing Club',
    language: 'en',
    zone: 'Europe/Berlin',
  })
  const [ada, , , zoe] = await club.addMembers([
    { name: 'Ada Müller', number: '007', email: 'ada@example.org' },
    { name: '<b>Bo</b> & "Co"', email: 'gone@example.org' },
    {
      name: 'María del Carmen Fernández de Córdoba y Lindström',
      number: '2024-0419',
      email: 'maria@example.org',
    },
    { name: 'Zoë van den Berg', number: '421', street: '12 Weir Road', postcode: 'RG9 2BN', town: 'Henley' },
    ...['Åsa', 'Cy', 'Dan', 'Eve', 'Fay'].map((name) => ({
      name: `${name} Holm`,
      email: 'holm@example.org',
    })),
  ])
  const browser = await launchChromium()
  after(() => browser.close())
  const schedule = async (): Promise<number> => {
    const id = await club.schedule(ada, { place: 'The boathouse, 4 Mill Lane' })
    for (const [n, title] of ['Report of the board', 'Annual fee', 'Election of the board'].entries())
      await club.db.sql`
        insert into plenum.item (meeting_id, id, position, label, kind, title)
        values (${id}, ${n + 1}, ${n + 1}, ${String(n + 1)}, 'other', ${title})`
    return id
  }

  for (const viewport of [smallPhone, laptop])
    test(`mail is set up, sent and reminded of, and a link is replaced, at ${viewport.width} pixels`, async (t) => {
      const smtp = await openMailServer(t)
      smtp.refusals.set('gone@example.org', 550)
      await club.ok('DELETE', '/mail')
      const id = await schedule()
      const page = await club.visit(t, browser, `meeting/${id}/invitations`, { viewport })
      const see = async (name: string): Promise<void> => {
        await picture(page, `invitations-${name}-${viewport.width}`)
        if (viewport === laptop) await assertAccessible(page, name)
      }
      await button(page, 'Set up e-mail').waitFor()
      await see('1-start')
      await scrollAndPress(button(page, 'Write your own text'))
      await page.getByLabel('Greeting, and text before').fill('Dear <i>rowers</i>,')
      await page.getByLabel('Signature').fill('x'.repeat(501))
      await press(button(page, 'Save the text'))
      await assertInSight(page.getByRole('alert').getByText('The signature can have up to 500 characters.'))
      await see('1-text')
      await page.getByLabel('Signature').fill('Ada Müller, chair')
      await press(button(page, 'Save the text'))
      await page
        .getByRole('region', { name: 'Preview of the e-mail' })
        .getByText('Dear <i>rowers</i>,')
        .waitFor()
      await scrollAndPress(button(page, 'Set up e-mail'))
      await page.getByLabel('Your e-mail address').fill(account.sender)
      await see('2-form')
      await page.getByLabel('Password', { exact: true }).fill('wrong')
      await page.getByLabel('Outgoing server').fill(`127.0.0.1:${smtp.settings.port}`)
      await scrollAndPress(page.getByText('More settings'))
      await page.getByLabel('Maximum e-mails per hour').fill('360000')
      await scrollAndPress(button(page, 'Save and send a test to me'))
      await assertInSight(page.getByRole('alert').getByText(/refuses the user name or the password/))
      await see('3-password')
      await page.getByLabel('Password', { exact: true }).fill(account.password)
      await scrollAndPress(button(page, 'Save and send a test to me'))
      await assertInSight(
        page.getByText(`The test was sent to ${account.sender}.`),
        button(page, 'Send 8 invitations'),
      )
      await see('4-tested')
      await press(button(page, 'Send 8 invitations'))
      await page.getByRole('dialog').getByText('Dear <i>rowers</i>,').waitFor()
      await see('4-asked')
      await press(button(page, 'Send now'))
      await assertInSight(page.getByRole('alert').getByText(/^Nothing was sent/))
      await press(button(page, 'Send 8 invitations'))
      await confirmMails(page)
      await page.getByText('7 invitations have been sent.', { exact: true }).waitFor()
      await see('5-sent')
      const first = page.locator('.invited li').first()
      assert.match(await first.innerText(), /<b>Bo<\/b>.*E-mail refused.*550 No such <b>user<\/b>/s)

      const { link } = smtp.received[1]
      await fetch(link, { method: 'POST', redirect: 'manual' })
      await page.reload()
      await scrollAndPress(button(page, 'Remind 6 members'))
      await confirmMails(page)
      assert.match((await smtp.has(14))[13].subject, /^Reminder for /)

      await scrollAndPress(button(page, /^Ada Müller.*Link used$/))
      await scrollAndPress(button(page, 'Replace the link'))
      await see('6-replacing')
      await press(button(page.getByRole('dialog'), 'Replace the link'))
      await assertInSight(page.getByText('The new ones are being e-mailed.'))
      await see('6-replaced')
      const isAgain = (mail) => mail.link?.includes(`/join/${id}/`)
      await until('the new link is mailed', () => smtp.received.slice(14).some(isAgain))
      const again = smtp.received.findLast(isAgain).link
      await press(button(page, 'Show the link'))
      assert.equal(await page.getByLabel('The link of Ada Müller').inputValue(), again)
      assert.deepEqual([(await fetch(link)).status, (await fetch(again)).status], [404, 200])
      await picture(page, `invitations-7-all-${viewport.width}`, true)

      await moveTime(club.db.sql, id)`
        update membership_meeting set dateandtime = now() + interval '3 days' where id = ${id}`
      await club.db
        .sql`update plenum.assembly set rules = rules || '{"noticeDays": 14}' where meeting_id = ${id}`
      await scrollAndPress(page.getByRole('link', { name: 'Overview' }))
      await scrollAndPress(page.getByRole('link', { name: 'Tell them of the change' }))
      await page.getByText(/9 members were not invited by then/).waitFor()
      await picture(page, `invitations-8-changed-${viewport.width}`, true)
      await scrollAndPress(button(page, 'E-mail the change to 7 people'))
      await see('9-change')
      await confirmMails(page)
      assert.match((await smtp.has(22))[21].subject, /^Change for /)
    })

  test(
    'a scanner reads every printed card and letter, on A4 and on Letter',
    { skip: noDecoder },
    async (t) => {
      const id = await schedule()
      const keys = await club.keys(id)
      const linkOf = (key) => `${club.origin}/join/${id}/${key}`
      const page = await club.visit(t, browser, `meeting/${id}/invitations`, { colorScheme: 'dark' })
      const cards = await openTab(page.getByRole('link', { name: 'Print cards' }))
      await picture(cards, 'invitations-cards', true)
      for (const format of ['A4', 'Letter']) {
        const sheets = await scan(cards, format)
        assert.deepEqual(
          sheets.map(({ length }) => length),
          [8, 1],
        )
        assert.deepEqual(sheets.flat().sort(), [...keys.values()].map(linkOf).sort())
      }
      assert.equal(await cards.getByRole('heading', { name: '<b>Bo</b> & "Co"' }).count(), 1)
      await page.getByLabel('For whom').selectOption('Not reached by e-mail (1)')
      const letters = await openTab(page.getByRole('link', { name: 'Print letters' }))
      await picture(letters, 'invitations-letter', true)
      assert.deepEqual(await scan(letters, 'A4'), [[linkOf(keys.get(zoe))]])
      // What the window of an envelope shows, in millimetres: 20 to 105 from the left, and 45 to 90 from the top.
      const window = Object.entries({ x: 20, y: 45, W: 85, H: 45 }).flatMap(([flag, mm]) => [
        `-${flag}`,
        String(mm * 10),
      ])
      const seen = execFileSync('pdftotext', ['-r', '254', ...window, '-', '-'], {
        input: await letters.pdf({ format: 'A4' }),
      })
      assert.deepEqual(String(seen).trim().split(/\n+/), [
        'Riverside Rowing Club',
        'Zoë van den Berg',
        '12 Weir Road',
        'Henley RG9 2BN',
      ])
    },
  )

  test('a typed code leads to the meeting, and a scanner that opens the link pushes nobody out', async (t) => {
    const id = await schedule()
    const { text } = await club.call('GET', `/meetings/${id}/invitations/print?member=${ada}`)
    const [code = ''] = /(?<=class="code">)[\w-]+/.exec(text) ?? []
    const options = { viewport: smallPhone, mayComplain: /status of 404/ }
    const page = await openPage(t, browser, club.plenum, '/join', options)
    await typeIn(page.getByLabel('The code on your invitation'), 'AAAA-AAAA-AAAA')
    await press(button(page, 'Go to the meeting'))
    await assertInSight(page.getByText('This code is not known.'))
    await lookAt(page, 'join-code')
    await typeIn(page.getByLabel('The code on your invitation'), code.toLowerCase())
    await press(button(page, 'Go to the meeting'))
    const keys = await club.keys(id)
    await page.waitForURL(withHandle(`${club.origin}/meeting/${id}/${keys.get(ada)}`))
    await page.locator('.desk-page').waitFor()

    const stays = () => club.db.sql`select * from plenum.attendance where meeting_id = ${id}`
    const before = [...(await stays())]
    const sockets: string[] = []
    const beforehand = async (scanner: Page) => void scanner.on('websocket', (one) => sockets.push(one.url()))
    for (const member of [ada, zoe]) {
      const scanner = await openPage(t, browser, club.plenum, `/join/${id}/${keys.get(member)}`, {
        ...options,
        beforehand,
      })
      await assertInSight(button(scanner, 'Go to the meeting'))
      await lookAt(scanner, 'join-link')
    }
    assert.deepEqual([sockets, before.length, [...(await stays())]], [[], 1, before])
  })

  test('a link that is shown stays in view when its member needs no letter any more, and is shared or copied', async (t) => {
    const page = await club.visit(t, browser, `meeting/${await schedule()}/invitations`, {
      viewport: smallPhone,
    })
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.evaluate('navigator.share = async ({ url }) => void (globalThis.shared = url); 0')
    const group = page.getByRole('combobox', { name: 'Show', exact: true })
    await group.selectOption('toPrint')
    await button(page, /^Ada Müller/).waitFor({ state: 'detached' })
    await scrollAndPress(button(page, /^Zoë/))
    await scrollAndPress(button(page, 'Show the link'))
    await page.getByText('Need a letter (1)').first().waitFor({ state: 'detached' })
    const field = page.getByLabel('The link of Zoë')
    await assertInSight(field, button(page, 'Share'))
    await press(button(page, 'Share'))
    await press(button(page, 'Copy'))
    await assertInSight(page.getByText('Copied.'))
    await picture(page, 'invitations-shared')
    const link = await field.inputValue()
    assert.deepEqual(
      await page.evaluate('navigator.clipboard.readText().then((copied) => [copied, shared])'),
      [link, link],
    )
  })
})
