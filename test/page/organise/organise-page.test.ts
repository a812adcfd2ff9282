import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, suite, test } from 'node:test'
import type { Locator } from 'playwright-core'
import { explainTrouble, Trouble } from '../../../src/acme/trouble.ts'
import { ask } from '../../support/assembly.ts'
import { createEmptyDatabase, openAssociation } from '../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { assertInSight, isInSight, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { changeMember } from '../../support/organisers.ts'
import { runPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { pressInMore } from '../../support/preparing.ts'

const hostile = '<img src=x onerror=alert(1)> "Club" {n}'

/** Scrolls down as a person does, until the control can be seen, and presses it. */
async function scrollAndPress(control: Locator): Promise<void> {
  for (let turns = 0; turns < 40 && !(await isInSight(control)); turns++)
    await control.page().evaluate('scrollBy(0, 150)')
  await press(control)
}

async function confirm(opener: Locator, yes: string): Promise<void> {
  await scrollAndPress(opener)
  await press(opener.page().getByRole('dialog').getByRole('button', { name: yes, disabled: false }))
}

suite("the organiser's page", { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  test('a link that is followed as soon as the page is drawn is not overruled by its first step', async (t) => {
    const club = await openAssociation(t)
    const following = `new MutationObserver((_, observer) => {
      const link = document.querySelector('a[href="#settings"]')
      if (!link) return
      observer.disconnect()
      link.click()
    }).observe(document, { childList: true, subtree: true })`
    const page = await club.visit(t, browser, '', { beforehand: (one) => one.addInitScript(following) })
    // By then the page's effects have run.
    await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 200)))')
    assert.equal(new URL(page.url()).hash, '#settings')
    // Otherwise the server stops while the page is still loading the settings.
    await page.close()
  })

  test('in the first steps, a long list of members does not hide the settings', async (t) => {
    const club = await openAssociation(t)
    await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'Europe/Berlin' })
    await club.addMembers(Array.from({ length: 54 }, (_, n) => ({ name: `Rower ${n}` })))
    for (const viewport of [smallPhone, laptop]) {
      const page = await club.visit(t, browser, 'members', { viewport })
      await page.getByText('Rower 10').waitFor()
      await assertInSight(page.getByRole('link', { name: 'Settings' }))
      await picture(page, `organise-first-settings-${viewport.width}`)
    }
  })

  for (const [size, viewport] of Object.entries({ phone: smallPhone, laptop }))
    test(`leads from a link to a meeting with a paper, and erases it, on a ${size}`, async (t) => {
      const club = await openAssociation(t)
      const { hash } = new URL(club.link)
      const options = { viewport, timezoneId: 'Europe/Berlin', mayComplain: /status of 40[01]/ }
      const page = await openPage(t, browser, club.plenum, `/organise${hash}`, options)
      const button = (name) => page.getByRole('button', { name, exact: true })
      const link = (name) => page.getByRole('link', { name }).first()
      const look = async (name) => {
        await picture(page, `organise-${name}-${size}`)
        if (size === 'phone') await assertAccessible(page, name)
      }
      await assertInSight(button('Sign in'))
      assert.deepEqual(await page.context().cookies(), [])
      await look('sign-in')
      await press(button('Sign in'))
      await page.getByLabel('Name of the association').fill(hostile)
      assert.ok(!page.url().includes(hash))
      assert.deepEqual(
        (await page.context().cookies()).map(({ path }) => path),
        ['/organise'],
      )
      await page.getByLabel('Your own name').fill('Kim Berg')
      await look('name')
      await club.addMembers(
        ['Ada Müller', hostile, 'Bo Ek', 'Eva Lund', 'Jan Novák'].map((name, n) => ({
          name,
          number: `10${n}`,
        })),
      )
      await scrollAndPress(button('Next: members'))
      await page.getByRole('heading', { name: hostile, level: 1 }).waitFor()
      await press(link('Next: the meeting'))

      await page.getByLabel('Title').fill('Annual general meeting')
      await page.getByLabel('Date and time').fill('2099-03-14T19:00')
      await scrollAndPress(button('Create the meeting'))
      await assertInSight(page.getByRole('alert').getByText('Choose at least one chair.'))
      await look('new')
      await page.getByRole('searchbox').fill('muller')
      await press(page.getByRole('checkbox', { name: 'Ada Müller' }))
      await page.getByLabel('Place').fill('The boathouse')
      await scrollAndPress(button('Create the meeting'))
      await assertInSight(page.getByText('Check your quorum and majorities'), link('Prepare the meeting'))
      await press(link('Invitations'))
      await link('Prepare it first').waitFor()
      await look('invitations')
      await press(link('Prepare it first'))
      await page.getByRole('heading', { name: 'Prepare the meeting' }).waitFor()
      await press(link('Overview'))
      await assertInSight(page.getByText('Saturday, 14 March 2099 at 19:00'), link('Prepare the meeting'))
      await look('meeting')
      await scrollAndPress(link('Open the desk'))
      await page.waitForURL(`${club.origin}/meeting/1/handle-*`)
      assert.match((await page.context().cookies(page.url())).map(({ value }) => value).join(), /\bdesk-/)
      await press(link('Overview'))

      await club.db
        .sql`insert into plenum.item (meeting_id, id, position, label, kind, title) values (1, 1, 1, '1', 'report', 'Accounts')`
      await press(link('Papers'))
      const add = async (name, text) => {
        const [chooser] = await Promise.all([
          page.waitForEvent('filechooser'),
          press(button('Add PDF files')),
        ])
        await chooser.setFiles({ name, mimeType: 'application/pdf', buffer: Buffer.from(text) })
      }
      await add('Letter.docx', 'PK')
      await assertInSight(page.getByText('Letter.docx is not a PDF file.'))
      await add('Accounts 2098.pdf', '%PDF-1.7')
      await Promise.all([
        page.waitForResponse((response) => response.request().method() === 'PUT'),
        page.getByLabel('What Accounts 2098.pdf belongs to').selectOption('1 Accounts'),
      ])
      assert.equal((await club.ok('GET', '/meetings/1')).papers[0].item, 1)
      await look('papers')

      await club.db.sql`insert into plenum.link_log (action, meeting_id) values ('exported', 1)`
      await page.goto(`${club.origin}/organise`)
      await link('Annual general meeting').waitFor()
      await look('meetings')
      await press(link('Settings'))
      await press(link('Activity'))
      await page.getByText('opened the desk to run the meeting').first().waitFor()
      await press(link('Settings'))
      await button('New link').waitFor()
      await picture(page, `organise-settings-${size}`, true)
      await look('settings-top')
      await confirm(button('New link'), 'New link')
      const made = await page.getByLabel('The link for Kim Berg').inputValue()
      await assertInSight(page.getByLabel('The link for Kim Berg'))
      await page.getByText('signed in on 1 device').waitFor()
      club.cookie = await club.signIn(made)

      await page.evaluate('scrollTo(0, 0)')
      await press(link('Home'))
      await press(link('Annual general meeting'))
      await pressInMore(button('Erase the meeting'))
      // The page asks for this every few seconds. In the moment of the erasure, the browser would log a 404.
      await page.route('**/invitations', () => undefined)
      await press(page.getByRole('button', { name: 'Erase permanently', disabled: false }))
      await page.waitForURL(/#new$/)
      assert.deepEqual(await club.ok('GET', '/meetings'), [])
      await press(button('Menu'))
      await confirm(button('Sign out'), 'I have my link')
      await page.getByText('Open your personal link').waitFor()
      await page.reload()
      await page.getByText('Open your personal link').waitFor()
    })

  for (const viewport of [smallPhone, laptop])
    test(`a running vote's papers open and stay, and adding one asks first, at ${viewport.width}`, async (t) => {
      const club = await openAssociation(t)
      const [ada] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
      const vote = await makeLongVote(club, { chair: ada, phase: 'waiting' })
      await club.ok('POST', `/meetings/${vote.id}/papers?name=Quote.pdf`, Buffer.from('%PDF-quote'))
      await vote.begin()
      const page = await club.visit(t, browser, `meeting/${vote.id}/papers`, { viewport })
      await page.getByText('no paper can be removed').waitFor()
      assert.equal(await page.getByRole('button', { name: 'Remove' }).count(), 0)
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        scrollAndPress(page.getByRole('button', { name: 'Add PDF files' })),
      ])
      await chooser.setFiles({
        name: 'Survey.pdf',
        mimeType: 'application/pdf',
        buffer: Buffer.from('%PDF-survey'),
      })
      const dialog = page.getByRole('dialog')
      await dialog.getByRole('combobox').selectOption('1')
      await picture(page, `papers-asking-${viewport.width}`)
      await press(dialog.getByRole('button', { name: 'Add', disabled: false }))
      await page.locator('.paper').getByText('1 Buy a boat?').waitFor()
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        scrollAndPress(page.getByRole('link', { name: 'Survey.pdf' })),
      ])
      assert.equal(await readFile(await download.path(), 'utf8'), '%PDF-survey')
      await picture(page, `papers-fixed-${viewport.width}`)
      await vote.end()
      await page.goto(`${club.origin}${vote.officers}/minutes#papers`)
      await assertInSight(page.getByText('Added after the opening'))
      await picture(page, `papers-minutes-${viewport.width}`)
    })

  test('a member finds the papers before the opening, and with the item that is under way', async (t) => {
    const club = await openAssociation(t)
    const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
    const id = await club.schedule(ada)
    const chair = await club.join(id, ada)
    await ask(chair, { type: 'item', title: 'Accounts' })
    await club.ok('POST', `/meetings/${id}/papers?name=Statutes.pdf`, Buffer.from('%PDF-statutes'))
    await club.ok('POST', `/meetings/${id}/papers?name=Figures.pdf&item=1`, Buffer.from('%PDF-figures'))
    const path = `/meeting/${id}/${(await club.keys(id)).get(bo)}`
    const page = await openPage(t, browser, club.plenum, path, { viewport: smallPhone })
    const [statutes, figures] = ['Statutes.pdf', 'Figures.pdf'].map((name) =>
      page.getByRole('link', { name }),
    )
    await assertInSight(statutes, figures)
    await picture(page, 'organise-member-before')
    for (const command of [{ type: 'open' }, { type: 'goto', item: 1 }])
      assert.equal(await ask(chair, command), 'done')
    await page.getByRole('heading', { name: 'Accounts' }).waitFor()
    const [download] = await Promise.all([page.waitForEvent('download'), press(figures)])
    assert.equal(await readFile(await download.path(), 'utf8'), '%PDF-figures')
    await picture(page, 'organise-member-now')
    await press(page.getByRole('tab', { name: 'Agenda' }).or(page.getByRole('button', { name: 'Agenda' })))
    await assertInSight(statutes)
    await picture(page, 'organise-member-agenda')
  })

  test('a member who has left is erased, and a backup that is downloaded restores the rest', async (t) => {
    const club = await openAssociation(t)
    const [ada] = await club.addMembers([{ name: 'Ada' }, { name: 'Gus Gone', entitled: false }])
    const id = await club.schedule(ada)
    const page = await club.visit(t, browser, 'members', { viewport: smallPhone, locale: 'de' })
    await scrollAndPress(page.getByRole('button', { name: 'Gus Gone' }))
    await picture(page, 'organise-erase-member')
    await confirm(page.getByRole('button', { name: 'Löschen' }), 'Endgültig löschen')
    await page.getByText('Gus Gone wurde gelöscht.').waitFor()
    await scrollAndPress(page.getByRole('link', { name: 'Einstellungen' }))
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      scrollAndPress(page.getByRole('button', { name: 'Sicherung herunterladen' })),
    ])
    await page.evaluate('scrollTo(0, 0)')
    await press(page.getByRole('link', { name: 'Aktivitäten' }))
    await page.getByText('hat eine Sicherung abgerufen').waitFor()
    await picture(page, 'organise-backup')
    const restored = await createEmptyDatabase()
    t.after(() => restored.drop())
    const { code, stderr } = await runPlenum(['restore', await download.path(), '-dburl', restored.url])
    assert.equal(code, 0, stderr)
    const rows = await restored.sql`
      select fullname, key from membership_member left join membership_membermeetingkey on member_id = user_id`
    assert.deepEqual([...rows], [{ fullname: 'Ada', key: (await club.keys(id)).get(ada) }])
  })

  test("a finished meeting's row leads to its minutes, and the next one starts from a copy", async (t) => {
    const club = await openAssociation(t)
    const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }, { name: 'Cy' }])
    const id = await club.schedule(ada)
    const chair = await club.join(id, ada)
    for (const command of [{ type: 'item', title: 'Accounts' }, { type: 'open' }, { type: 'finish' }])
      await ask(chair, command)
    await until('the minutes', async () => (await club.db.sql`select from plenum.minutes`).length > 0)
    const page = await club.visit(t, browser, '', { viewport: laptop })
    await press(page.getByRole('link', { name: 'Meetings' }))
    await press(page.getByRole('link', { name: 'Minutes' }))
    await page.getByText('Accounts').first().waitFor()
    await page.goBack()
    await press(page.getByRole('link', { name: 'New…' }))
    await press(page.getByRole('link', { name: 'A meeting', exact: true }))
    await page.getByLabel('Title').fill('Board')
    await page.getByLabel('Date and time').fill('2100-03-14T19:00')
    await press(page.getByRole('checkbox', { name: 'Ada' }))
    await page.getByLabel('Who is invited').selectOption('Only some')
    await scrollAndPress(
      page.getByRole('group', { name: 'Invited besides' }).getByRole('checkbox', { name: 'Bo' }),
    )
    assert.equal(await page.getByLabel('Rules and agenda').inputValue(), 'last')
    await page.getByLabel('Rules and agenda').selectOption('Copy from Annual meeting (2099-03-14)')
    await picture(page, 'organise-copy', true)
    await scrollAndPress(page.getByRole('button', { name: 'Create the meeting' }))
    await page.getByText('For 2 members').waitFor()
    const { members, agenda } = await club.ok('GET', `/meetings/${id + 1}`)
    assert.deepEqual([members, agenda], [[ada, bo], [{ id: 1, label: '1', title: 'Accounts' }]])

    await page.getByText('Nobody has checked the copied agenda yet.').waitFor()

    await club.ok('PUT', '/board', { members: [ada, bo] })
    await changeMember(club, bo, { left: '2020-01-01' })
    await press(page.getByRole('link', { name: 'New…' }))
    await press(page.getByRole('link', { name: 'A meeting', exact: true }))
    await page.getByLabel('Date and time').fill('2101-03-14T19:00')
    await page.getByLabel('Rules and agenda').selectOption('Copy from Annual meeting (2099-03-14)')
    assert.equal(await page.getByLabel('Title').inputValue(), 'Annual meeting')
    assert.equal(await page.getByRole('checkbox', { name: 'Ada' }).isChecked(), true)
    // It comes a moment later, and moves the button.
    await page.getByRole('group', { name: 'Minutes to approve' }).waitFor()
    await scrollAndPress(page.getByRole('button', { name: 'Create the meeting' }))
    const board = page.locator('.facts > div').filter({ hasText: /^Board/ })
    assert.equal(await board.locator('dd').textContent(), 'Ada')
  })

  test('warns of a certificate that is about to end, and has the reason for the operator', async (t) => {
    const club = await openAssociation(t)
    const reason = explainTrouble(new Trouble('closed', '"Timeout during connect"'), 'vote.example.org')
    const json = [{ kind: 'certificate', values: { when: '2099-03-14T12:00:00.000Z', reason } }]
    const beforehand = (page) => page.route('**/api/needs', (route) => route.fulfill({ json }))
    for (const [size, viewport] of Object.entries({ phone: smallPhone, laptop })) {
      const page = await club.visit(t, browser, '', { viewport, beforehand })
      await assertInSight(page.getByRole('listitem').filter({ hasText: /certificate.*14 Mar 2099/ }))
      await press(page.getByText('Why it cannot be renewed'))
      await page.getByText('port 80 is closed').waitFor()
      await picture(page, `organise-certificate-${size}`)
    }
  })
})
