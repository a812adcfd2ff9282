import assert from 'node:assert/strict'
import { after, beforeEach, suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../../support/in-sight.ts'
import { fileOf } from '../../../support/lists.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

async function chooseList(page: Page, rows: readonly string[]): Promise<void> {
  const chooser = page.waitForEvent('filechooser')
  await press(button(page, 'Choose a file'))
  await (await chooser).setFiles({ name: 'list.csv', mimeType: '', buffer: Buffer.from(rows.join('\n')) })
}

async function select(control: Locator, label: string): Promise<void> {
  await settled(control)
  await control.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await assertInSight(control)
  await control.selectOption({ label })
}

/** In the column of a heading: presses a button, or chooses an option of a field. */
type Step = readonly [heading: string, control: string, option?: string]

async function answer(page: Page, steps: readonly Step[]): Promise<void> {
  for (const [heading, name, option] of steps) {
    const column = page.getByRole('listitem', { name: heading, exact: true })
    await (option
      ? select(column.getByRole('combobox', { name }), option)
      : scrollAndPress(button(column, name)))
  }
}

const right = 'That is right'
const asJoined = 'Use as “Member since”'

const lists: Record<string, { rows: string[]; steps: Step[]; stored: string[] }> = {
  Finnish: {
    rows: [
      'Nimi;Sähköposti;Jäsenlaji;Liittynyt;Hallitus',
      'Aino Koski;a@example.org;Varsinainen;3.4.2015;x',
      'Eero Laine;e@example.org;Nuori;1.2.2020;',
      'Iida Salo;i@example.org;Eronnut;5.6.2011;',
    ],
    steps: [
      ['Nimi', right],
      ['Jäsenlaji', 'Meaning of “Nuori”', 'No vote'],
      ['Jäsenlaji', 'Meaning of “Eronnut”', 'Has left'],
      ['Jäsenlaji', right],
      ['Liittynyt', asJoined],
      ['Hallitus', 'Group of “x”', 'In “Hallitus”'],
    ],
    stored: [
      'Aino Koski, votes, 2015-04-03, Hallitus',
      'Eero Laine, no vote, 2020-02-01',
      'Iida Salo, left, 2011-06-05',
    ],
  },
  English: {
    rows: [
      'Known as,Surname,Parent email,Player email',
      'Ada,Ek,ek@example.org,ada@example.org',
      'Bo,Ek,ek@example.org,bo@example.org',
    ],
    steps: [
      ['Known as', 'Known as', 'First name'],
      ['Parent email', 'Parent email', 'Not used'],
      ['Player email', 'Use as “E-mail”'],
    ],
    stored: ['Ada Ek, votes', 'Bo Ek, votes'],
  },
  Hungarian: {
    rows: ['Név;Belépés;Kilépés', 'Kiss Anna;21-11-20;', 'Nagy Béla;19-03-05;2024. 06. 30.'],
    steps: [
      ['Név', right],
      ['Belépés', asJoined],
      ['Belépés', 'is read as', '20 November 2021'],
      ['Kilépés', 'Use as “Last day as a member”'],
    ],
    stored: ['Kiss Anna, votes, 2021-11-20', 'Nagy Béla, left, 2019-03-05'],
  },
  Turkish: {
    rows: [
      'Ad,Soyad,Elektronik posta,Oy hakkı,Giriş',
      'Ayşe,Kaya,a@example.org,evet,03/04/2020',
      'Can,Demir,c@example.org,hayır,05/06/2021',
    ],
    steps: [
      ['Ad', right],
      ['Soyad', right],
      ['Oy hakkı', 'Oy hakkı', 'May vote (yes or no)'],
      ['Oy hakkı', 'Meaning of “hayır”', 'No vote'],
      ['Oy hakkı', right],
      ['Giriş', asJoined],
      ['Giriş', 'is read as', '3 April 2020'],
    ],
    stored: ['Ayşe Kaya, votes, 2020-04-03', 'Can Demir, no vote, 2021-06-05'],
  },
  Greek: {
    rows: [
      'Όνομα;Ταχυδρομείο;Τμήμα;Φύλο',
      'Άννα Νικολάου;a@example.org;Χορός, Σκάκι;Θ',
      'Νίκος Παππάς;n@example.org;Νέοι;Α',
    ],
    steps: [
      ['Όνομα', right],
      ['Τμήμα', 'Τμήμα', 'Groups'],
      ['Τμήμα', 'Meaning of “Νέοι”', 'No vote'],
      ['Τμήμα', right],
      ['Φύλο', 'Leave it unused'],
    ],
    stored: ['Άννα Νικολάου, votes, Σκάκι; Χορός', 'Νίκος Παππάς, no vote, Νέοι'],
  },
  Japanese: {
    rows: [
      '氏名,メール,入会日,会費',
      '佐藤 花子,h@example.org,2019年3月5日,済',
      '鈴木 太郎,t@example.org,2021年11月27日,',
    ],
    steps: [
      ['氏名', right],
      ['入会日', asJoined],
      ['会費', 'Meaning of “empty”', 'No vote'],
      ['会費', right],
    ],
    stored: ['佐藤 花子, votes, 2019-03-05', '鈴木 太郎, no vote, 2021-11-27'],
  },
}

suite('the columns of an import', { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Sailing Club', language: 'en', zone: 'UTC' })
  const mailing = await openMailingClub()
  const browser = await launchChromium()
  after(() => browser.close())
  beforeEach(async () => {
    await club.db.sql`truncate auth_user, plenum.member, plenum.group_member cascade`
  })

  const storedMembers = async (): Promise<string[]> =>
    (await club.ok('GET', '/members')).members.map(({ name, entitled, isVoteless, joined, groups }) =>
      [name, entitled ? 'votes' : isVoteless ? 'no vote' : 'left', joined, groups].filter(Boolean).join(', '),
    )

  for (const [at, [language, { rows, steps, stored }]] of Object.entries(lists).entries())
    test(`a list in ${language} is imported rightly, and again without a question`, async (t) => {
      const page = await club.visit(t, browser, 'members', { viewport: at % 2 ? laptop : smallPhone })
      await chooseList(page, rows)
      await assertInSight(button(page, /questions are open/))
      await picture(page, `import-${language}-asked`)
      await answer(page, steps)
      await picture(page, `import-${language}-answered`)
      await press(button(page, /^Import \d/))
      await press(button(page, 'Import a list'))
      assert.deepEqual(await storedMembers(), stored)
      await chooseList(page, rows)
      await press(button(page, /^Import \d/))
      await page.getByText('Imported: 0 new, 0 changed.').waitFor()
    })

  test('the page waits for a lost nominee and a second date, and mails the link for a new address', async (t) => {
    const {
      club,
      members: [ada, bo],
      mails,
    } = mailing
    const vote = await makeLongVote(club, { chair: ada })
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      questions: [{ ...election('Captain'), nominees: [{ member: bo, name: 'Bo' }] }],
      plan: { nominationsUntil: `${inHours(12)}:00Z` },
    })
    await mails()
    const page = await club.visit(t, browser, 'members', { viewport: laptop })
    await press(button(page, 'Import a list'))
    await chooseList(page, ['Name,Email,Joined,Admitted', 'Ada,new@example.org,2020-01-15,2020-03-15'])
    await assertInSight(button(page, '3 questions are open'))
    await scrollAndPress(page.getByLabel('The same person'))
    await lookAt(page, 'import-nominee')
    await scrollAndPress(page.getByLabel('Yes, end the nomination of Bo'))
    await press(button(page, '1 question is open'))
    await picture(page, 'import-rival')
    await answer(page, [['Admitted', asJoined]])
    await press(button(page, /^Import \d/))
    await page.getByText(/^Imported/).waitFor()
    assert.match(await mails(), /^new@example.org: .*Circular resolution/m)
  })

  for (const viewport of [smallPhone, laptop])
    test(`next year only a new value is asked about, and losses are in sight, at ${viewport.width} pixels`, async (t) => {
      await club.db.sql`truncate plenum.import_column`
      const page = await club.visit(t, browser, 'members', { viewport })
      await chooseList(page, ['Name,Category,Racing', 'Ada Berg,Full,Y', 'Bo Dahl,Full,Y', 'Cy Ek,Resigned,'])
      await assertInSight(page.getByText('2 members, 2 may vote'))
      await answer(page, [
        ['Category', right],
        ['Racing', 'Use as “Groups”'],
      ])
      await press(button(page, 'Import 2 members'))
      await press(button(page, 'Import a list'))
      await chooseList(page, ['Name,Racing,Category', 'Ada Berg,Y,Social', 'Bo Dahl,,Resigned'])
      await assertInSight(
        page.getByText('1 loses their vote: Bo Dahl'),
        page.getByText('1 leaves “Racing”: Bo Dahl'),
      )
      await picture(page, `import-next-year-${viewport.width}`)
      await assertAccessible(page, 'the columns')
      await press(button(page, '1 question is open'))
      await assertInSight(page.getByText('Social (1) new'))
    })

  for (const viewport of [smallPhone, laptop])
    test(`dates are read as the stored members have them, at ${viewport.width} pixels`, async (t) => {
      await club.addMembers([{ name: 'Ada Berg', joined: '2019-03-05' }])
      const page = await club.visit(t, browser, 'members', { viewport })
      await press(button(page, 'Import a list'))
      await chooseList(page, ['Club,Rowing', 'Name,Since', 'Ada Berg,19-03-05', 'Bo Dahl,21-11-20'])
      await answer(page, [['Since', right]])
      await page.getByText('Row 1: above the headings').scrollIntoViewIfNeeded()
      await picture(page, `import-stored-${viewport.width}`)
      await press(button(page, 'Import 2 members'))
      await page.getByText('Imported: 1 new, 0 changed.').waitFor()
      await club.db.sql`truncate plenum.import_column`
      assert.deepEqual(await storedMembers(), ['Ada Berg, votes, 2019-03-05', 'Bo Dahl, votes, 2021-11-20'])
    })

  for (const viewport of [smallPhone, laptop])
    test(`one press leaves the other columns of a wide export unused, at ${viewport.width} pixels`, async (t) => {
      await club.db.sql`truncate plenum.import_column`
      const page = await club.visit(t, browser, 'members', { viewport })
      await chooseList(page, [fileOf('exports/wild-apricot.csv').toString()])
      await assertInSight(button(page, '4 questions are open'))
      await answer(page, [
        ['Membership enabled', 'Meaning of “No”', 'Has left'],
        ['Membership level', right],
        ['Membership status', 'Meaning of “Pending - New”', 'Has left'],
        ['Membership status', right],
      ])
      await press(button(page, '1 question is open'))
      await picture(page, `import-wide-${viewport.width}`)
      await press(button(page, 'Leave them all unused'))
      await scrollAndPress(page.getByText(/^Other columns/))
      await picture(page, `import-wide-unfolded-${viewport.width}`)
      await press(button(page, 'Import 32 members'))
      await page.getByText('32 members, of whom 32 may vote.').waitFor()
    })

  test('the parser of YAML is loaded only for such a file', async (t) => {
    const page = await club.visit(t, browser, 'members', { viewport: smallPhone })
    await button(page, 'Choose a file').waitFor()
    const loaded = page.waitForRequest(/file=yaml-/)
    await chooseList(page, ['eligible_voters:', '- ada', '- @bo'])
    await loaded
    await assertInSight(page.getByText('The YAML cannot be read at line 3.'))
    await chooseList(page, ['eligible_voters:', '- no', '- null', '- 0123', '- No'])
    await assertInSight(page.getByText('3 members, 3 may vote'))
    await picture(page, 'import-yaml')
    await press(button(page, 'Import 3 members'))
    await page.getByText('Imported: 3 new').waitFor()
    assert.deepEqual(await storedMembers(), ['0123, votes', 'no, votes', 'null, votes'])
  })

  test('a long list shows the steps of its preview', async (t) => {
    const page = await club.visit(t, browser, 'members', { viewport: smallPhone })
    await page.evaluate(`window.steps = new Set()
      new MutationObserver(() => steps.add(document.querySelector('progress')?.value))
        .observe(document.body, { subtree: true, childList: true, attributes: true })`)
    await page.route('**/members/import*', async (route) => {
      await page.getByRole('progressbar').waitFor()
      await picture(page, 'import-progress')
      await route.continue()
    })
    await chooseList(page, [
      'Name,Email',
      ...Array.from({ length: 2500 }, (_, at) => `Member ${at},m${at}@example.org`),
    ])
    await button(page, 'Import 2,500 members').waitFor()
    assert.deepEqual(await page.evaluate('[...steps].filter(Boolean)'), [1, 2, 3, 4])
  })

  test('a failed import is on the first page until it is noted', async (t) => {
    await club.run('import', 'no-such-list.csv')
    const page = await club.visit(t, browser, 'home', { viewport: smallPhone })
    const notice = page.getByRole('listitem').filter({ hasText: 'A list of members could not be imported' })
    await assertInSight(notice)
    await picture(page, 'import-failed')
    await press(button(page, 'Noted'))
    await notice.waitFor({ state: 'detached' })
  })
})
