// The saved check.html refuses a secret result that the server has forged, and no part of its files passes for the whole.
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { type Electorate, makeElection, tellersOf } from '../../support/election.ts'
import { decryptBlindly, hideWeights, signTallyBlindly } from '../../support/forged-setup.ts'
import { press, smallPhone } from '../../support/in-sight.ts'
import { motion } from '../../support/long-vote.ts'
import { presenceFolder } from '../../support/presence-client.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { assertAtTop } from '../../support/vote-page.ts'

const allFiles = ['minutes.json', 'election.bel', 'election.proofs.json']
const ofAllShares = { by: 'shares', base: 'entitled', need: [1, 2], atLeast: false, tie: 'fails' }

test('check.html and forged secret results', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  // 30 members hold two shares and ten hold one.
  const members = await club.addMembers(
    Array.from({ length: 40 }, (_, n) => ({ name: `Member ${n}`, weight: n < 30 ? '2' : '1' })),
  )
  const [ada, ben] = members
  const saved = join(await presenceFolder(), 'check.html')
  await writeFile(saved, (await club.plenum.get('/meeting/1/check')).body)
  const browser = await launchChromium()
  t.after(() => browser.close())
  const context = await browser.newContext({ locale: 'en-GB', viewport: smallPhone, offline: true })
  const page = await context.newPage()

  async function open(options: object): Promise<Electorate> {
    const people = await makeElection(club, {
      chair: ada,
      keys: tellersOf([ada, ben], 1),
      signs: true,
      ...options,
    })
    await people.takeTurns(ada, ben)
    await people.vote.reaches('open')
    return people
  }

  async function castAndClose(people: Electorate, yes: number, no: number): Promise<void> {
    for (const [n, member] of members.slice(0, yes + no).entries()) await people.cast(member, n < yes ? 0 : 1)
    await people.vote.timeUp()
    await people.reaches('decrypting')
  }

  async function isCarried({ vote }: Electorate): Promise<boolean> {
    await vote.reaches('over')
    return (await vote.minutes()).json.facts.polls[0].decision.outcome.carried
  }

  /** Returns the tone of the page's verdict on these files. */
  async function check(people: Electorate, names = allFiles): Promise<string> {
    const files = []
    for (const name of names)
      files.push({
        name,
        mimeType: 'application/octet-stream',
        buffer: Buffer.from(await people.download(name)),
      })
    await page.goto(pathToFileURL(saved).href)
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      press(page.locator('.file button')),
    ])
    await chooser.setFiles(files)
    return (await page.locator('div.verdict').getAttribute('class')).replace('verdict ', '')
  }

  const faults = async (): Promise<string> => (await page.locator('.findings .bad').allTextContents()).join()
  const showsVerdict = (name: string) => assertAtTop(page, name, page.locator('.verdict'))

  const weighted = await open({ meeting: { members: members.slice(0, 9) } })
  await hideWeights(weighted, { [ada]: 2n, [ben]: 2n, [members[7]]: 0n, [members[8]]: 0n })
  await castAndClose(weighted, 3, 6)
  await signTallyBlindly(weighted, ada)
  await decryptBlindly(weighted, ada)
  assert.equal(await isCarried(weighted), true)

  await t.test('it refuses hidden weights', async () => {
    assert.equal(await check(weighted), 'bad')
    assert.match(await faults(), /the credentials have weights/)
    await showsVerdict('check-hidden-weights')
    assert.equal(await check(weighted, ['minutes.json', 'election.bel']), 'bad')
  })

  await t.test('it does not approve the minutes alone', async () => {
    assert.equal(await check(weighted, ['minutes.json']), 'neither')
    assert.equal(await page.locator('.recounted').count(), 0)
    await showsVerdict('check-minutes-alone')
  })

  await t.test('it does not approve the archive alone', async () => {
    assert.equal(await check(weighted, ['election.bel']), 'neither')
    await showsVerdict('check-archive-alone')
  })

  await t.test('the script ends by saying that it has not checked the count', async () => {
    const { status, texts } = await verifyBoth((await weighted.vote.minutes()).json)
    assert.equal(status, 0)
    assert.match(texts[1].split('\n').at(-1), /COUNT WAS NOT CHECKED/)
  })

  await t.test('it accepts the signed unit of shares, and refuses another', async () => {
    for (const isForged of [false, true]) {
      const people = await open({ questions: [motion('Sell?', { majority: ofAllShares })] })
      await castAndClose(people, 10, 1)
      await people.step(ada)
      const decryption = await people.nextStep(ada)
      // The server counts by its own copy of the description. The archive keeps the signed one.
      if (isForged)
        await club.db.sql`
          update plenum.election set per_paper = 2, description = replace(description, 'weight: 1.', 'weight: 2.')
          where meeting_id = ${people.vote.id}`
      await people.asTeller(ada, decryption)
      assert.equal(await isCarried(people), isForged)
      assert.equal(await check(people), isForged ? 'bad' : 'good')
    }
    assert.match(await faults(), /their unit/)
  })
})
