import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { codeOf, digestText } from '../../../src/meeting/parts/ballot/texts.ts'
import { sha256 } from '../../../src/meeting/minutes/hashes.ts'
import { withInexactRanking } from '../../support/belenios-election.ts'
import { archiveOf, eventsOf } from '../../support/belenios.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../support/browser.ts'
import { holdClubEvening } from '../../support/club-evening.ts'
import { startSigning } from '../../support/decided-meeting.ts'
import { assertInSight, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { currentRuntime } from '../../support/server.ts'
import { signedAgain, verify } from '../../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

const says = (page: Page, tone: string, sentence: string) =>
  assertInSight(page.locator(`.verdict.${tone}`).filter({ hasText: sentence }))

async function type(page: Page, code: string): Promise<void> {
  await press(page.getByRole('textbox'))
  await page.getByRole('textbox').fill(code)
  await press(page.locator('form button'))
}

async function choose(page: Page, name: string, content: object | string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page.locator('.file button'))])
  const buffer = Buffer.isBuffer(content)
    ? content
    : Buffer.from(typeof content === 'string' ? content : JSON.stringify(content))
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer })
}

test('the page "Check"', { skip }, async (t) => {
  const server = await startSigning(t)
  const { path, file, secret } = await holdClubEvening(server)
  const browser = await launchChromium()
  t.after(() => browser.close())
  const open = async (address: string, options = {}) => {
    const page = await (
      await browser.newContext({ locale: 'en-GB', viewport: smallPhone, ...options })
    ).newPage()
    await page.goto(address)
    return page
  }
  const list = file.facts.polls.find(({ id }) => id === secret).ballots
  const code = codeOf(Buffer.from(sha256(list.ballots.find(({ choice }) => choice === 1).pk), 'hex'))
  const digest = digestText(file.facts.seals.at(-1).hash)

  await t.test('checks the minutes that link to it, a check code and a ballot’s code', async () => {
    const page = await open(server.plenum.url(`${path}/minutes`))
    const link = page.getByRole('link', { name: 'Check these minutes' }).first()
    await link.scrollIntoViewIfNeeded()
    await press(link)
    await says(page, 'good', 'These minutes are in order')
    const decisions = await page.locator('.recounted li').allInnerTexts()
    assert.equal(decisions.length, 8)
    assert.match(
      decisions[5] ?? '',
      /^Is the roof renewed\?\s+Rejected: 2 for, 3 against\. It needed 3 of the 5 yes and no votes\.$/,
    )
    assert.equal(await page.getByText('Whether this is the meeting that the members saw').count(), 1)
    const { text } = await verify(file)
    assert.deepEqual(
      (await page.locator('.findings li').allTextContents()).map((line) => line.slice(2)),
      text.split('\n').map((line) => line.slice(6)),
    )
    await assertAccessible(page, 'checked minutes')
    await picture(page, 'check-phone')

    await type(page, ` ${digest.toUpperCase()} `)
    await says(page, 'good', 'These are the minutes that belong to your check code')
    assert.equal(await page.getByText('Whether this is the meeting that the members saw').count(), 0)
    await type(page, digestText(file.facts.seals[1].hash))
    await says(page, 'good', 'up to the moment when you kept it')
    await type(page, '0'.repeat(32))
    await says(page, 'bad', 'These minutes do not have that check code')
    assert.equal(await page.locator('.recounted').count(), 0)
    await picture(page, 'check-phone-wrong')
    await type(page, digest.slice(0, -1))
    await assertInSight(page.getByText('and a check code has 32'))
    assert.equal(await page.locator('.verdict').count(), 0)
    await type(page, 'AAAA-AAAA')
    await says(page, 'bad', 'No ballot here has that code')
    await type(page, code.toLowerCase())
    await says(page, 'good', 'Your ballot is counted in the vote “Is the roof renewed?”')
    await press(page.getByText('Show what it says'))
    await assertInSight(page.getByText('No', { exact: true }))
    await page.setViewportSize(laptop)
    await picture(page, 'check-laptop')
  })

  await t.test('takes a vote and a code from its address', async () => {
    const page = await open(server.plenum.url(`${path}/check#poll=${secret}&code=${code}`))
    await says(page, 'good', 'Your ballot is counted')
    assert.match(await page.locator('.recounted').innerText(), /Yes: 2 · No: 3 · Abstain: 0\s+Blank: 1/)
    await page.goto(server.plenum.url(`${path.replace(/[^/]{5}$/, 'wrong')}/check`))
    await says(page, 'neither', 'There is nothing to check at this address')
  })

  await t.test('checks an election’s archive and a tracking code, and shows the fingerprint', async () => {
    const page = await open(server.plenum.url('/meeting/1/check'))
    const events = eventsOf('tool-3.3-ed25519')
    await choose(page, 'election.bel', archiveOf(events))
    await says(page, 'good', 'The election “n” is in order')
    await type(
      page,
      createHash('sha256').update(JSON.stringify(events[2].data)).digest('base64').slice(0, 43),
    )
    await says(page, 'good', 'Your ballot counts in it')
    await assertInSight(page.locator('.fingerprint').getByText(events[2].data.election_hash))
    await picture(page, 'check-archive-phone')
    await page.setViewportSize(laptop)
    await assertInSight(page.getByText('"q": (blank) 0, yes 6, no 2'))
    await picture(page, 'check-archive')
    events[7].data.result = [[0, 2, 6]]
    await choose(page, 'election.bel', archiveOf(events))
    await says(page, 'bad', 'does not pass the check')
    await assertInSight(page.getByText('event 7 (Result)'))
  })

  await t.test(
    'works as a file without a network, and tells forged files from damaged and other ones',
    async () => {
      const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
      t.after(() => rm(folder, { recursive: true }))
      await writeFile(join(folder, 'check.html'), (await server.plenum.get('/meeting/1/check')).body)
      const address = pathToFileURL(join(folder, 'check.html')).href
      const page = await open(address, { offline: true })
      await assertAccessible(page, 'before a file is chosen')
      await picture(page, 'check-empty')
      const forged = (change) => {
        const copy = structuredClone(file)
        change(copy)
        return copy
      }
      const turn = ({ facts }) => (facts.polls[5].decision.outcome.carried = true)
      for (const [content, tone, sentence] of [
        [file, 'good', 'These minutes are in order'],
        [forged(turn), 'bad', 'not what the server signed'],
        [await readFile('test/meeting/released/minutes-1.json'), 'good', 'These minutes are in order'],
        [signedAgain(file, turn), 'bad', 'contradict their own transcript'],
        [list, 'good', 'These ballots are in order'],
        [forged(({ lines }) => (lines[3].text += '!')), 'bad', 'The transcript in this file was changed'],
        [await readFile('test/files/saved/minutes-utf16.json'), 'good', 'These minutes are in order'],
        [{ ...list, tally: [3, 2, 0] }, 'bad', 'A result does not agree with its votes'],
        [JSON.stringify(file).slice(0, 500), 'neither', 'This file was cut off'],
        [archiveOf(eventsOf('tool-3.3-ed25519')), 'good', 'The election “n” is in order'],
        [(await withInexactRanking()).archive, 'neither', 'One ranking in this file is invalid'],
        ['Minutes\nGeneral assembly', 'neither', 'neither minutes nor ballots'],
      ]) {
        await choose(page, 'minutes.json', content)
        await says(page, tone, sentence)
      }

      const german = await open(address, { offline: true, locale: 'de-DE', viewport: laptop })
      await assertInSight(german.getByText('Ziehen Sie die Datei hierher'))
      const dataTransfer = await german.evaluateHandle(`(() => {
      const transfer = new DataTransfer()
      transfer.items.add(new File([${JSON.stringify(JSON.stringify(file))}], 'minutes.json'))
      return transfer
    })()`)
      await german.locator('.file').dispatchEvent('drop', { dataTransfer })
      await says(german, 'good', 'Dieses Protokoll ist in Ordnung')
      await assertInSight(german.getByText('Angenommen: 5 Ja-Stimmen, 0 Nein-Stimmen, 1 Enthaltung.'))
      await picture(german, 'check-file-german')
    },
  )
})
