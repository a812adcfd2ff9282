import assert from 'node:assert/strict'
import { mkdir, writeFile } from 'node:fs/promises'
import { after, suite, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { screens } from '../../support/browser.ts'
import { askAll, castAll } from '../../support/desk-page.ts'
import { type Engine, press, shows } from '../../support/engine.ts'
import { FirefoxPage, noFirefox } from '../../support/firefox.ts'
import { dejaVu, noto } from '../../support/fonts.ts'
import { laptop, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import {
  checkerOf,
  draw,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../support/secret-vote.ts'
import { currentRuntime } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { noWebKit, openWebKit } from '../../support/webkit.ts'

// One evening in each of the engines other than Chromium, which all other tests of pages use.

const notOnNode = currentRuntime() !== 'node' && 'the pages are the same on both runtimes'
const engines = [
  { name: 'WebKit', skip: noWebKit, open: openWebKit, phone: { ...smallPhone, width: 448 } },
  ...[dejaVu, noto].map((font) => ({
    name: `Firefox with ${font.family}`,
    skip: noFirefox || font.missing,
    open: () => FirefoxPage.open('about:blank', '', {}, font),
    phone: smallPhone,
  })),
]

for (const { name, skip, open, phone } of engines)
  suite(`in ${name}`, { skip: notOnNode || skip }, async () => {
    const club = await openAssociation({ after }, ['-rate', '0'])
    const [ada = 0, bo = 0, ...others] = await club.addMembers(
      ['Ada Müller', 'Bo Ek', 'Eva Lund', 'Jan Novák', 'Zoë Berg'].map((one) => ({ name: one })),
    )
    await club.ok('PUT', '/association', {
      name: 'Rowing Club',
      language: 'en',
      zone: 'Europe/Berlin',
      organiser: 'Kim Berg',
    })
    const browser: Engine = await open()
    after(() => browser.close())

    /** Waits for a text, on a page that does not scroll sideways. */
    async function look(text: string, picture: string): Promise<void> {
      await shows(browser, text)
      assert.equal(await browser.evaluate('document.scrollingElement.scrollWidth <= innerWidth'), true)
      if (!process.env['PLENUM_PICTURES']) return
      await mkdir(screens, { recursive: true })
      await writeFile(
        `${screens}/${name.toLowerCase().replaceAll(' ', '-')}-${picture}.png`,
        await browser.screenshot(),
        'base64',
      )
    }

    test('a member votes openly and in secret', async () => {
      const meeting = await club.schedule(ada, { title: 'Spring meeting' })
      const chair = await club.join(meeting, ada)
      const scripts = [chair, ...(await Promise.all(others.map((one) => club.join(meeting, one))))]
      const text = 'The fee is 96 euros, as in https://example.org/fees.pdf'
      await askAll(
        chair,
        { type: 'rules', rules: secretRules },
        { type: 'item', kind: 'motion', title: 'Annual fee', text },
        { type: 'open' },
        { type: 'goto', item: 1 },
      )
      await browser.resize(phone)
      await browser.goto(`${club.origin}/meeting/${meeting}/${(await club.keys(meeting)).get(bo)}`)
      await look(text, 'debate')

      await askAll(chair, {
        ...secretMotion,
        mode: 'named',
        question: 'Raise the fee?',
        item: 1,
        purpose: 'motion',
      })
      await press(browser, 'No')
      await look('Vote No', 'ballot')
      await press(browser, 'Vote No')
      await castAll(scripts, /fee/, [0, 0, 1, 1])
      await look('Rejected', 'result')

      // The ballot goes without its random delay.
      await browser.evaluate('void (Math.random = () => 0)')
      await askAll(chair, secretMotion)
      const checker = await checkerOf(meeting, await secretPollOf(chair, secretMotion.question))
      await shows(browser, 'Your ballot paper is ready')
      const papers = await Promise.all(scripts.map((one, n) => draw(one, checker, [ada, ...others][n] ?? 0)))
      assert.match(await ask(chair, { type: 'openurn' }), /^done$|^The urn is open$/)
      await press(browser, 'Yes')
      await press(browser, 'Vote Yes')
      await look('Your ballot is in the box', 'secret')
      for (const write of papers) await stampOf(club.plenum, checker.vote.poll, await write(1))
      await look('Your ballot was counted', 'counted')
      const { data } = await chair.next('pollend', ({ data }) => data.question === secretMotion.question)
      assert.deepEqual(data.tally, [1, 4, 0])
    })

    test('a member votes in a vote that lasts days', async () => {
      const vote = await makeLongVote(club, { chair: ada })
      await browser.resize(phone)
      await browser.goto(`${club.origin}${await vote.pathOf(bo)}/vote`)
      for (const control of ['No', 'Review your vote', 'Send my vote']) await press(browser, control)
      await look('Your vote is stored', 'long-vote')
      assert.equal((await vote.as(bo, 'json')).json.answers[0].choice, 1)
    })

    test('the organiser gets to printed cards, the desk and the minutes', async () => {
      const meeting = await club.schedule(ada, { title: 'Autumn meeting' })
      await browser.resize({ ...laptop, height: 900 })
      await browser.goto(club.link)
      await press(browser, 'Sign in')
      await press(browser, 'Autumn meeting')
      await press(browser, 'Invitations')
      await look('Print cards', 'invitations')
      await press(browser, 'Print cards')
      await browser.inNewTab(() => look('Bo Ek', 'cards'))

      const chair = await club.join(meeting, ada)
      await askAll(chair, { type: 'rules', rules: secretRules }, { type: 'item', title: 'Accounts' })
      await press(browser, 'Overview')
      await press(browser, 'Open the desk')
      await look('Accounts', 'desk')

      await askAll(await club.join(meeting, ada), { type: 'open' }, { type: 'finish' })
      await until('there are minutes', async () => (await club.ok('GET', `/meetings/${meeting}`)).hasMinutes)
      await browser.goto(`${club.origin}/organise`)
      await press(browser, 'Meetings')
      await press(browser, 'Autumn meeting')
      await press(browser, 'Open the minutes')
      await look('Accounts', 'minutes')
    })
  })
