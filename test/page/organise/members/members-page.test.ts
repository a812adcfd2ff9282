import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { rowsOf, workbookOf } from '../../../support/workbook.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

async function choose(page: Page, name: string, buffer?: Buffer): Promise<void> {
  const chooser = page.waitForEvent('filechooser')
  await press(button(page, 'Choose a file'))
  await (
    await chooser
  ).setFiles(
    buffer
      ? { name, mimeType: '', buffer }
      : fileURLToPath(new URL(`../../../files/members/${name}`, import.meta.url)),
  )
}

suite("the organiser's list of members", { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
  const browser = await launchChromium()
  after(() => browser.close())

  for (const viewport of [smallPhone, laptop])
    test(`a file is imported without its bank accounts, and a doubt is asked, at ${viewport.width} pixels`, async (t) => {
      await club.db.sql`truncate auth_user, plenum.member, plenum.group_member, plenum.import_column cascade`
      const page = await club.visit(t, browser, 'members', { viewport })
      const shot = (name: string) => picture(page, `members-${name}-${viewport.width}`)
      const sent: string[] = []
      page.on('request', (request) => sent.push(request.postData() ?? ''))
      await button(page, 'Choose a file').waitFor()
      await shot('choose')
      await choose(page, 'same-number-twice.csv')
      await assertInSight(page.getByText('Rows 2 and 3 have the same member number, 7.'))
      await press(button(page, 'Cancel'))

      await choose(page, 'excel-german.csv')
      await press(page.getByRole('button', { name: /Åsa .*Windows-1252/ }))
      await assertInSight(
        page.getByRole('combobox', { name: 'Mitgliedsnr.' }),
        button(page, 'Import 7 members'),
      )
      await shot('preview')
      await assertAccessible(page, 'the preview')
      await press(button(page, 'Import 7 members'))
      await page.getByText('7 members, of whom 7 may vote.').waitFor()
      assert.deepEqual([sent.join().includes('Lindström'), sent.join().includes('DE00')], [true, false])
      await page.getByRole('button', { name: 'Zoë van den Berg' }).waitFor()
      await shot('list')
      await assertAccessible(page, 'the list')

      await press(button(page, 'Import a list'))
      await press(page.getByRole('textbox'))
      await page.keyboard.insertText('Name\tE-mail\nÅsa Lindström\tnew@example.org\n<b>Bo</b>\t')
      await press(button(page, 'Read these rows'))
      await page.getByRole('button', { name: '1 question is open' }).waitFor()
      await shot('doubt')
      await press(page.getByRole('radio', { name: 'The same person' }))
      const onlyAdd = page.getByRole('checkbox', { name: /^Only add/ })
      await press(onlyAdd)
      await assertInSight(button(page, 'Import 2 members'))
      await press(onlyAdd)
      await assertInSight(onlyAdd, button(page, 'Import 2 members and remove 6'))
      await shot('removing')
      await press(button(page, 'Import 2 members and remove 6'))
      await page.getByText('Imported: 1 new, 1 changed, 6 no longer listed or invited.').waitFor()

      await press(page.getByRole('searchbox'))
      await page.keyboard.type('<b>')
      await page.getByRole('button', { name: 'Zoë van den Berg' }).waitFor({ state: 'detached' })
      await press(button(page, '<b>Bo</b>'))
      await press(page.getByRole('textbox', { name: 'E-mail' }))
      await page.keyboard.type('bo@example.org')
      await shot('form')
      await scrollAndPress(button(page, 'Save'))
      await page.getByText('bo@example.org').waitFor()
    })

  for (const viewport of [smallPhone, laptop])
    test(`one press names a file's encoding, and its names are shown first, at ${viewport.width} pixels`, async (t) => {
      const { sql } = club.db
      await sql`truncate auth_user, plenum.member, plenum.group_member, plenum.import_column cascade`
      const page = await club.visit(t, browser, 'members', { viewport })
      const names = async () =>
        (await sql`select fullname from membership_member order by user_id`.values()).flat()
      await choose(
        page,
        'czech.csv',
        Buffer.from('Name\r\nJi\xf8\xed Dvo\xf8\xe1k\r\n\x8aimon \x80\r\n', 'latin1'),
      )
      const czech = button(page, 'Jiří Dvořák Šimon € Windows-1250')
      await assertInSight(page.getByText('This file is not in UTF-8'), czech)
      await picture(page, `members-encodings-${viewport.width}`)
      await assertAccessible(page, 'the encodings')
      await press(czech)
      await page.getByRole('listitem').getByText('Jiří Dvořák', { exact: true }).waitFor()
      assert.deepEqual(await names(), [])
      await press(button(page, 'Import 2 members'))
      await page.getByText('2 members, of whom 2 may vote.').waitFor()
      assert.deepEqual(await names(), ['Jiří Dvořák', 'Šimon €'])
    })

  for (const viewport of [smallPhone, laptop])
    test(`an unused column, a hidden row and a sum are asked about, at ${viewport.width} pixels`, async (t) => {
      await club.db.sql`truncate auth_user, plenum.member, plenum.group_member, plenum.import_column cascade`
      const page = await club.visit(t, browser, 'members', { viewport })
      const rows = rowsOf(
        ['Name', 'E-mail', 'Udziały'],
        ['Anna Berg', 'anna@example.org', '400'],
        ['Bo Lind', 'bo@example.org', '350'],
        ['Cy Dahl', 'cy@example.org', '250'],
        ['Razem', '', '1000'],
      ).replace(/<row>(?=<c[^>]*><is><t>Bo Lind)/, '<row hidden="1">')
      await choose(page, 'owners.xlsx', Buffer.from(workbookOf([rows])))
      await press(button(page, '1 question is open'))
      await assertInSight(button(page, 'Use as “Votes or shares”'))
      await page.getByText('Row 3: hidden or filtered out').waitFor()
      await page.getByText('New: 3').waitFor()
      await picture(page, `members-question-${viewport.width}`)
      await assertAccessible(page, 'the questions')
      await press(button(page, 'Use as “Votes or shares”'))
      await scrollAndPress(page.getByRole('checkbox', { name: 'Leave out the hidden rows' }))
      await page.getByText('New: 2').waitFor()
      assert.equal(await page.getByRole('checkbox', { name: 'Row 5: Razem' }).isChecked(), false)
      await picture(page, `members-answered-${viewport.width}`)
      await press(button(page, 'Import 2 members'))
      await page.getByText('2 members, of whom 2 may vote.').waitFor()
      const stored = await club.db.sql`select weight::int from plenum.member order by member_id`.values()
      assert.deepEqual(stored.flat(), [400, 250])
    })

  for (const viewport of [smallPhone, laptop])
    test(`an unknown status is decided in sight, and the board is named, at ${viewport.width} pixels`, async (t) => {
      await club.db.sql`truncate auth_user, plenum.member, plenum.group_member, plenum.import_column cascade`
      const page = await club.visit(t, browser, 'members', { viewport })
      const list =
        'Name;Status;Geburtsdatum;Ort\nAnna Berg;aktiv;3.2.1980;Ulm\nBo Berg;Jugend;1.5.2015;Ulm\nCy Dahl;ausgetreten;;'
      await choose(page, 'club.csv', Buffer.from(list))
      const voteless = page.getByRole('radio', { name: 'Member without a vote' })
      const meaning = page.getByRole('combobox', { name: 'Meaning of “Jugend”' })
      await press(button(page, '1 question is open'))
      await assertInSight(meaning)
      await picture(page, `members-status-${viewport.width}`)
      await assertAccessible(page, 'the statuses')
      await meaning.selectOption('No vote')
      await page.getByText('Bo Berg · Cy Dahl', { exact: true }).waitFor()
      await press(button(page, 'Import 2 members'))
      await page.getByText('2 members, of whom 1 may vote. 1 other has left').waitFor()
      await press(page.getByRole('link', { name: /^(Board|Which group runs the association)/ }))
      await press(page.getByRole('checkbox', { name: 'Anna Berg' }))
      await picture(page, `members-board-${viewport.width}`)
      await scrollAndPress(button(page, 'Save'))
      await scrollAndPress(button(page, 'Bo Berg'))
      assert.deepEqual(
        [await voteless.isChecked(), await page.getByLabel('Date of birth').inputValue()],
        [true, '2015-05-01'],
      )
      await picture(page, `members-particulars-${viewport.width}`)
      assert.equal((await club.ok('GET', '/board'))[0].name, 'Anna Berg')
    })

  test('a workbook is read in the browser, where the guess of a column can be corrected', async (t) => {
    await club.db.sql`truncate auth_user, plenum.member, plenum.group_member, plenum.import_column cascade`
    const page = await club.visit(t, browser, 'members', { viewport: laptop })
    await choose(page, 'club.xlsx')
    await assertInSight(page.getByRole('combobox', { name: /^Member no/ }))
    await page.getByRole('combobox', { name: /^Member no/ }).selectOption('Not used')
    await page.getByText('Åsa Lindström (asa@example.org)').waitFor({ state: 'attached' })
    await picture(page, 'members-columns')
    await press(button(page, 'Import 7 members'))
    await page.getByText('7 members, of whom 7 may vote.').waitFor()
    assert.equal((await club.db.sql`select from plenum.member where number is null`).length, 7)
  })
})
