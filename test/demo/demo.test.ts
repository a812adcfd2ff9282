import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { suite, test, type TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import type { Sql } from 'postgres'
import { lanAddress } from '../../demo/links.ts'
import { people } from '../../demo/people.ts'
import { readMembers } from '../../src/association/members/store.ts'
import { addMembers, giveKeys } from '../../src/association/roll.ts'
import { localOptions } from '../../src/db/local/address.ts'
import { programFolders } from '../../src/db/local/binaries.ts'
import { LocalPostgres } from '../../src/db/local/local-postgres.ts'
import { openPool } from '../../src/db/pool.ts'
import { ensureMeeting } from '../../src/meeting/cli/rehearsal/association.ts'
import { launchChromium, noChromium, phone, picture } from '../support/browser.ts'
import { withHandle } from '../support/copied-addresses.ts'
import { type Demo, demoScript, newDemoFolder, startDemo } from '../support/demo.ts'
import { goOn, mainButton } from '../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../support/in-sight.ts'
import { lookAt } from '../support/preparing.ts'
import { scaledTimeout } from '../support/timeouts.ts'
import { currentRuntime } from '../support/server.ts'
import { until } from '../support/until.ts'
import { agenda, pastAgenda } from '../../demo/agenda.ts'
import { inLanguage } from '../../demo/language.ts'
import { completeLanguages } from '../../src/texts/languages.ts'

// Tests `npm start` without its build.

const skip = currentRuntime() !== 'node' && 'it starts the server on Node'

/** A new folder for demos, which end with the test. */
async function demoFolder(t: TestContext) {
  const folder = await newDemoFolder()
  const started: Demo[] = []
  t.after(async () => {
    for (const demo of started) await demo.stop()
    await rm(folder, { recursive: true, force: true })
  })
  return {
    async start(...flags: string[]): Promise<Demo> {
      const demo = await startDemo(folder, ...flags)
      started.push(demo)
      return demo
    },
    readLog: () => readFile(join(folder, 'plenum.log'), 'utf8'),
    async query<T>(work: (sql: Sql) => Promise<T>): Promise<T> {
      const cluster = join(folder, 'postgres')
      const program = fileURLToPath(new URL('../../dist/plenum.js', import.meta.url))
      const machine = { folders: await programFolders(process.env['PATH'] ?? ''), program }
      const postgres = await LocalPostgres.open(cluster, { machine, log: () => undefined, alone: false })
      const sql = openPool(localOptions(cluster), { max: 1, timezone: null })
      try {
        return await work(sql)
      } finally {
        await sql.end({ timeout: 1 })
        await postgres.close()
      }
    },
  }
}

async function pages(t: TestContext) {
  const browser = await launchChromium()
  t.after(() => browser.close())
  return async (address: string, viewport = laptop, locale = 'en-GB'): Promise<Page> => {
    const page = await browser.newPage({ locale, viewport })
    page.setDefaultTimeout(scaledTimeout(30_000))
    // Secret ballots go without their random delay.
    await page.addInitScript('Math.random = () => 0')
    await page.goto(address)
    return page
  }
}

const readHome = async (home: string): Promise<string> =>
  await (await fetch(home, { headers: { accept: 'text/html' } })).text()

async function vote(page: Page, answer: string): Promise<void> {
  await page.getByRole('radio', { name: answer, exact: true }).check()
  await press(button(page, new RegExp(`^(Vote|Cast 2 votes:) ${answer}$`)))
}

/** The verdict of a motion and its three numbers, once its vote has ended. */
async function counted(desk: Page): Promise<unknown[]> {
  await mainButton(desk, /^Next/).waitFor()
  const shown = await desk.locator('#desk-now').innerText()
  const [, verdict, ...numbers] =
    /(Resolved|Carried|Rejected)\s[^]*Yes\s+(\d+)\s+No\s+(\d+)\s+Abstain\s+(\d+)/.exec(shown) ?? []
  return [verdict, ...numbers.map(Number)]
}

/** The second user comes online; the first one sees them and can link with them. */
async function meetBen(ada: Page, ben: Page, home: string): Promise<void> {
  await ben.getByRole('link', { name: 'Who is online, as Ben' }).click()
  await ben.getByText('Online as Ben').waitFor()
  await ada.getByRole('button', { name: 'Link with Ben' }).click()
  await ben.getByLabel('Say something to Ada').waitFor()
  // After a logout the home page has a new link for that person.
  const before = await readHome(home)
  await ben.getByRole('button', { name: 'Log out' }).click()
  await ben.getByText('You have been logged out.').waitFor()
  await until('the links are new', async () => (await readHome(home)) !== before)
  await ben.goto(home)
  await ben.getByRole('link', { name: 'Who is online, as Ben' }).click()
  await ben.getByText('Online as Ben').waitFor()
}

suite('the demo', { skip }, () => {
  const noLan = lanAddress() === null && 'this machine is in no network'

  test(
    'with --lan the demo is reachable at a network address, and its home page leads to every door',
    { skip: noChromium || noLan },
    async (t) => {
      const { chair: first, organiser, home } = await (await demoFolder(t)).start('--lan')
      assert.equal(new URL(first).hostname, lanAddress())
      assert.ok(!(await readHome(home)).includes(new URL(organiser).hash))

      const open = await pages(t)
      const page = await open(home, phone)
      const links = page.getByRole('link')
      await picture(page, 'demo-home')
      await links.first().click()
      assert.equal(page.url(), withHandle(first))
      // A remote page without TLS is not a secure context, and has fewer APIs.
      assert.equal(await page.evaluate('isSecureContext'), false)
      await page.locator('.desk-page').waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'The big screen' }).click()
      await page.getByText('Report of the board').waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'A sheet to draw on together' }).click()
      await page.getByText('Connected', { exact: false }).first().waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'What happens in the association, live' }).click()
      await page.getByText('org.example.demo.').first().waitFor()
      await page.goto(home)
      for (const door of ['meeting', 'chat', 'document', 'topics', 'presence']) {
        await page.getByRole('link', { name: `examples/${door}.html` }).click()
        await page.locator('#phase').getByText('online').waitFor()
        await page.goto(home)
      }
      await page.getByRole('link', { name: 'Who is online, as Ada' }).click()
      await page.getByText('Online as Ada').waitFor()
      await meetBen(page, await open(home), home)
    },
  )

  test(
    'sample members carry a vote and a secret vote, and a finished meeting is followed by a new one',
    { skip: noChromium },
    async (t) => {
      const folder = await demoFolder(t)
      const demo = await folder.start()
      const open = await pages(t)
      const desk = await open(demo.chair)
      const count = async (sql: Sql): Promise<number> =>
        (await sql`select from plenum.attendance where left_at is null`).length
      await folder.query((sql) => until('all have come', async () => (await count(sql)) === 9))
      await goOn(desk, 'Open the meeting')
      await goOn(
        desk,
        'Next: Report of the board',
        'Next: Approval of the accounts',
        'Put to the vote',
        'Start the vote',
      )
      await vote(desk, 'No')
      assert.deepEqual(await counted(desk), ['Resolved', 6, 3, 1])

      await goOn(desk, 'Next: Annual fee')
      await mainButton(desk, /^Next: amendment 3\.1/).waitFor()
      await press(button(desk, /Honorary membership/))
      // A person takes a sample member's seat, with its proxy.
      const member = await open(demo.home, phone)
      await member.getByRole('link', { name: /^Siobhán/ }).click()
      await member.getByRole('tab', { name: 'Agenda' }).waitFor()
      await goOn(desk, /^Begin/, 'Put to the vote', 'Start the vote')
      await desk
        .getByText(/Secret ballot/)
        .first()
        .waitFor()
      await vote(desk, 'Yes')
      await vote(member, 'Abstain')
      assert.deepEqual(await counted(desk), ['Resolved', 6, 2, 3])

      await folder.query((sql) => sql`update membership_meeting set state = 2`)
      await demo.stop()
      const next = await folder.start()
      // The two votes and the meeting of the sample's past come between.
      assert.match(next.chair, /\/meeting\/5\//)
      assert.equal(new URL(next.organiser).hash, new URL(demo.organiser).hash)
    },
  )

  test(
    'the sample club speaks the browser’s language, and the desk leads to a member’s phone',
    { skip: noChromium },
    async (t) => {
      const demo = await (await demoFolder(t)).start()
      const desk = await (await pages(t))(demo.entrance, laptop, 'de-DE')
      await desk.getByRole('heading', { name: 'Mitgliederversammlung' }).waitFor()
      await desk.getByText('Bericht des Vorstands').first().waitFor()
      await desk.getByText('Guten Abend! Ich führe das Protokoll.').first().waitFor()
      const pointer = desk.getByRole('link', { name: /\/phone$/ })
      await pointer.waitFor()
      await picture(desk, 'demo-german')
      const [tab] = await Promise.all([desk.context().waitForEvent('page'), pointer.click()])
      const [member] = await Promise.all([tab.waitForEvent('popup'), tab.getByRole('link').click()])
      await member.getByText('Ruderverein Flussaue').first().waitFor()
      assert.match(await readHome(demo.home), /Leiten, als Åsa/)
    },
  )

  test(
    'the first page leads to a finished meeting’s minutes, in the browser’s language',
    { skip: noChromium },
    async (t) => {
      const demo = await (await demoFolder(t)).start()
      const open = await pages(t)
      const entrance = new URL('/', demo.entrance).href
      const page = await open(entrance, phone)
      await picture(page, 'demo-first-page')
      await press(page.getByRole('link', { name: 'The minutes of a finished meeting' }))
      await page.getByText('Check code').first().waitFor()
      await picture(page, 'demo-minutes')
      const minutes = await page.locator('body').innerText()
      assert.match(minutes, /floating jetty[^]*10 for, 2 against[^]*Haruto Sato/)
      await page.getByRole('link', { name: 'Check these minutes' }).click()
      await page.getByText('These minutes are in order').first().waitFor()

      const german = await open(entrance, laptop, 'de-DE')
      await press(german.getByRole('link', { name: 'Das Protokoll einer beendeten Versammlung' }))
      await german.getByText('Schwimmsteg').first().waitFor()
      await picture(german, 'demo-minutes-german')
    },
  )

  test('the sample has past decisions, which follow its language', async (t) => {
    const demo = await (await demoFolder(t)).start()
    const home = demo.home + /join\?list=[\w-]+/.exec(await readHome(demo.home))![0]
    const shows = (...texts: string[]) =>
      until(
        `the home shows ${texts.join()}`,
        async () => {
          const page = await readHome(home)
          return texts.every((text) => page.includes(text))
        },
        20_000,
      )
    await shows('Rejected', '5 for, 8 against', 'Resolved', '4 for, 1 against', 'Boat committee')
    await fetch(demo.entrance, { headers: { 'accept-language': 'de', accept: 'text/html' } })
    await shows('Gastbeiträge', 'Bootsausschuss')
    assert.doesNotMatch(await readHome(home), /trailer|jetty|Postal ballot/)
  })

  test('the organiser’s Home has no warning, also in another language', { skip: noChromium }, async (t) => {
    const demo = await (await demoFolder(t)).start()
    const page = await (await pages(t))(demo.organiser, smallPhone)
    await press(page.locator('button.main'))
    await assertInSight(page.getByRole('link', { name: 'Annual General Meeting' }))
    await lookAt(page, 'demo-organiser')
    const needs = () => page.evaluate(`fetch('/organise/api/needs').then((answer) => answer.json())`)
    assert.deepEqual(await needs(), [])
    await fetch(demo.entrance, { headers: { 'accept-language': 'de', accept: 'text/html' } })
    assert.deepEqual(await needs(), [])
  })

  test('with --deno the sample runs on Deno', async (t) => {
    const folder = await demoFolder(t)
    const demo = await folder.start('--deno')
    assert.match(await folder.readLog(), /"event":"started".*"runtime":"deno /i)
    assert.match(await readHome(demo.home), /Chair it, as Åsa/)
  })

  test('all that the sample members say and decide is translated', () => {
    const texts = [...agenda, ...pastAgenda].flatMap(
      ({ title, text, notes, draft, amendment, speeches, remarks }) => [
        ...[title, text, notes, draft?.question, amendment?.text],
        ...Object.values({ ...speeches }),
        ...Object.values({ ...remarks }),
      ],
    )
    for (const text of [...texts, ...people.map(({ greeting }) => greeting)].filter(Boolean))
      for (const language of completeLanguages.filter((one) => one !== 'en'))
        assert.notEqual(inLanguage(language, text), text)
  })

  test('a folder of an earlier release starts, and the user’s own list ends the sample but erases nobody', async (t) => {
    const folder = await demoFolder(t)
    const former = people.map(({ id, name, part }) => ({
      ...{ username: id, name, country: 'SE' },
      ...{ isChair: part === 'chair', proxyName: null },
    }))
    const old = await folder.query((sql) =>
      ensureMeeting(sql, { name: 'Annual General Meeting', people: former }),
    )
    const demo = await folder.start()
    assert.match(demo.chair, /\/meeting\/2\//)
    assert.equal((await fetch(demo.organiser)).status, 200)
    assert.equal((await fetch(`${demo.home}meeting/${old.id}/${old.members[0]?.key}/record`)).status, 200)
    assert.ok((await readHome(demo.home)).includes(new URL(demo.organiser).hash))

    const names = (): Promise<string[]> =>
      folder.query(async (sql) => (await readMembers(sql)).map(({ name }) => name))
    await folder.query((sql) =>
      sql.begin(async (tx) => {
        await tx`update membership_meeting set state = 1 where id = 2`
        await tx`update membership_meeting set state = 2 where id = ${old.id}`
        await tx`update membership_member set fullname = 'Ben Example' where fullname = 'Sean Smith'`
        await tx`update plenum.member set entitled = false`
        await addMembers(tx, [{ name: 'Ada Example' }])
        await giveKeys(tx)
      }),
    )
    await demo.stop()
    const own = await folder.start()
    assert.equal(own.chair, '')
    assert.equal((await names()).length, people.length + 1)
    assert.equal((await fetch(`${own.home}meeting/${old.id}/${old.members[0]?.key}/record`)).status, 200)
    assert.doesNotMatch(await readHome(own.home), /\/meeting\/|organise#/)
  })

  test('the demo reports an unknown argument, and starts nothing', async () => {
    const demo = spawn(process.execPath, [demoScript, '--wlan'])
    let said = ''
    demo.stderr.on('data', (part: Buffer) => (said += part.toString()))
    const [code] = (await once(demo, 'close')) as [number]
    assert.equal(code, 2)
    assert.match(said, /--wlan[^]*usage: npm start -- \[--lan\]/)
  })
})
