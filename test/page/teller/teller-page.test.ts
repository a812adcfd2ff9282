import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { oldestBrowsers } from '../../../build/browsers.js'
import { openAssociation } from '../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { takingAway } from '../../support/compat.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { election, motion } from '../../support/long-vote.ts'
import { currentRuntime, runPlenum } from '../../support/server.ts'
import { lookAgain, reach } from '../../support/vote-page.ts'
import { until } from '../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const heading = (page, name) => page.getByRole('heading', { name, exact: true })

/** Fails unless these are in sight on a laptop and on a small phone. */
async function assertShown(page, name, ...controls) {
  for (const [size, viewport] of Object.entries({ laptop, phone: smallPhone })) {
    await page.setViewportSize(viewport)
    await assertInSight(...controls)
    await picture(page, `teller-${name}-${size}`)
  }
}

async function enter(page, code, action) {
  await page.getByLabel('Your code').fill(code)
  await press(button(page, action))
}

const shownCode = (page) => page.locator('.code').innerText()

async function confirmNewCode(page) {
  const code = await shownCode(page)
  await press(button(page, 'I have kept my code'))
  await enter(page, code, 'Confirm my code')
  await heading(page, 'Your step is done').waitFor()
  return code
}

test('three tellers make the key, one loses the code, and the other two count', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const names = ['Ada Müller', 'Bo Ek', 'Cem Aydın', 'Dora Lund']
  const [ada, bo, cem, dora] = await club.addMembers(names.map((name) => ({ name })))
  const people = await makeElection(club, {
    chair: dora,
    keys: tellersOf([ada, bo, cem]),
    meeting: { title: 'Board election 2027' },
    questions: [motion('Buy a boat?'), election('Chair', ['Ann', 'Ed'], 'scottish')],
  })
  const { vote } = people
  const browser = await launchChromium()
  after(() => browser.close())
  const open = async (member, beforehand) =>
    await openPage(t, browser, club.plenum, `${await vote.pathOf(member)}/teller`, {
      viewport: smallPhone,
      // A step that another teller has overtaken is refused, and the page does it again.
      mayComplain: /status of (403|409|422)|ERR_FAILED/,
      beforehand,
    })
  const old = `{ const { checkVisibility } = Element.prototype; ${takingAway(oldestBrowsers)}
    Object.assign(Element.prototype, { checkVisibility }) }`
  const first = await open(ada, (page) => page.addInitScript(old))
  const [second, third] = [await open(bo), await open(cem)]
  const requests = []
  for (const page of [first, second, third])
    page.on('request', (request) => requests.push(request.postData() ?? ''))
  const codes = {}

  await t.test('who is no teller is told so', async () => {
    const page = await open(dora)
    await page.getByText('You are not a teller of this vote.').waitFor()
    await page.close()
  })

  await t.test('a code is shown, saved, and taken only once it is typed back', async () => {
    await assertShown(
      first,
      'first',
      first.getByText('It takes 2 of the 3 tellers'),
      button(first, 'Make my code'),
    )
    await press(button(first, 'Make my code'))
    const code = (codes.ada = (await shownCode(first)).replace(/\s/g, ''))
    await assertShown(
      first,
      'code',
      first.locator('.code'),
      button(first, 'Print'),
      button(first, 'I have kept my code'),
    )
    await assertAccessible(first, 'a new code')
    const [file] = await Promise.all([first.waitForEvent('download'), press(button(first, 'Save as a file'))])
    assert.match(
      readFileSync(await file.path(), 'utf8'),
      new RegExp(`Board election 2027\r\nAda Müller[^]*${code}`),
    )
    await first.emulateMedia({ media: 'print' })
    await assertInSight(first.locator('.code'), first.getByText('Ada Müller'))
    await picture(first, 'teller-printed')
    await first.emulateMedia({ media: null })
    await first.reload()
    assert.equal((await shownCode(first)).replace(/\s/g, ''), code)

    await press(button(first, 'I have kept my code'))
    assert.ok(!(await first.content()).includes(code.slice(0, 14)))
    await enter(first, code.slice(1), 'Confirm my code')
    await assertInSight(first.getByText('A code has 28 letters and digits, and you have typed 27.'))
    await enter(first, (code[0] === 'A' ? 'B' : 'A') + code.slice(1), 'Confirm my code')
    await assertShown(first, 'typo', first.getByText('There is a typo'), button(first, 'Show the code again'))
    await assertAccessible(first, 'a typo')
    assert.deepEqual((await vote.desk()).secret.tellers[0].done, [])
    await enter(first, ` ${code.toLowerCase().replaceAll('-', ' ')} `, 'Confirm my code')
    await assertShown(
      first,
      'waiting',
      first.getByText('does your next step automatically'),
      first.getByText('Cem Aydın'),
    )
    await assertAccessible(first, 'waiting')
    await until(
      'nothing is stored',
      () => first.evaluate<boolean>('sessionStorage.length + localStorage.length === 0'),
      30_000,
    )
  })

  await t.test('a code that is lost before the opening is replaced, and the vote opens', async () => {
    // The first page makes its next step for the lost code, and that arrives after the new one.
    let letThrough
    const isReplaced = new Promise((resolve) => (letThrough = resolve))
    let isHeld = false
    await first.route(
      '**/teller.step',
      (route) => {
        isHeld = true
        return isReplaced.then(() => route.continue())
      },
      { times: 1 },
    )
    for (const [name, page] of Object.entries({ bo: second, lost: third })) {
      await press(button(page, 'Make my code'))
      codes[name] = await confirmNewCode(page)
      await page.reload()
    }
    await press(button(third, 'Test my code'))
    await press(button(third, 'I have lost my code'))
    await assertShown(third, 'lost-before', button(third, 'Make a new code'))
    await lookAgain(first)
    await until('the first page has sent its step', () => isHeld, 20_000)
    await press(button(third, 'Make a new code'))
    codes.cem = await confirmNewCode(third)
    letThrough()

    await lookAgain(second)
    await enter(second, codes.lost, 'Do my step')
    await assertShown(
      second,
      'turn',
      heading(second, 'Your turn: step 2 of 3'),
      second.getByText('not yours for this vote'),
      button(second, 'I have lost my code'),
    )
    assert.equal(await vote.phase(), 'waiting')
    // The other two pages have stayed open, and do their steps by themselves.
    await enter(second, codes.bo, 'Do my step')
    for (const page of [first, second, third]) await reach(button(page, 'Sign the set-up'))
    await vote.reaches('open')
    await lookAgain(first)
    await assertShown(
      first,
      'open',
      heading(first, 'The vote is open'),
      first.getByRole('link', { name: 'Go to the vote' }),
    )
    await press(button(first, 'Test my code'))
    await enter(first, codes.ada, 'Test my code')
    await assertInSight(first.getByText('Your code is right.'))
  })

  await t.test('a teller whose archive has a fault sends nothing', async () => {
    await people.cast(ada, 0, [2, 1])
    await people.cast(dora, 0, [2, 1])
    await vote.timeUp()
    await people.reaches('shuffling')
    await lookAgain(third)
    await press(button(third, 'I have lost my code'))
    await assertShown(third, 'lost-after', third.getByText('the others can do it without you'))

    const body = Buffer.from(await people.archive())
    body[body.indexOf('"challenge":"', body.indexOf('election_uuid')) + 20] ^= 1
    await first.route('**/election.bel', (route) => route.fulfill({ body }), { times: 1 })
    await lookAgain(first)
    await enter(first, codes.ada, 'Check the ballots')
    await assertShown(
      first,
      'fault',
      first.getByText('The check has found a fault'),
      button(first, 'Check the ballots'),
    )
    assert.equal((await vote.desk()).secret.tellers[0].turn, 'tally')
  })

  await t.test(
    'two tellers shuffle and decrypt, though an answer is lost, and the archive verifies',
    async () => {
      await first.evaluate(`window.shares = []
      new MutationObserver(() => shares.push(document.querySelector('progress[value]')?.value ?? 0))
        .observe(document.body, { subtree: true, attributes: true })`)
      let loseAnswer
      const isSeen = new Promise((resolve) => (loseAnswer = resolve))
      await first.route(
        '**/teller.step',
        (route) => Promise.all([route.fetch(), isSeen]).then(() => route.abort()),
        { times: 1 },
      )
      await enter(first, codes.ada, 'Check the ballots')
      await press(button(first, 'Sign and count these ballots'))
      await assertInSight(first.getByRole('progressbar'))
      await picture(first, 'teller-working-phone')
      loseAnswer()
      await heading(first, 'Your step is done').waitFor()
      assert.ok(await first.evaluate('shares.some((share) => share > 0 && share < 1)'))
      await first.reload()

      await lookAgain(second)
      await enter(second, codes.bo, 'Check the ballots')
      await press(button(second, 'Sign and count these ballots'))
      await second.getByText('You have nothing more to do').waitFor()
      await lookAgain(first)
      await assertShown(first, 'decrypt', button(first, 'Check and unlock'))
      await enter(first, codes.ada, 'Check and unlock')
      await vote.reaches('over')
      await lookAgain(third)
      await assertShown(
        third,
        'done',
        heading(third, 'The vote is counted'),
        third.getByRole('link', { name: 'See the result' }),
      )

      const { secret, results } = await vote.desk()
      assert.deepEqual([results[0].outcome.tally, results[1].outcome.election.elected], [[2, 0, 0], [1]])
      assert.ok((await vote.minutes()).text.includes(secret.lastHash))
      const folder = mkdtempSync(join(tmpdir(), 'plenum-test-'))
      t.after(() => rmSync(folder, { recursive: true }))
      writeFileSync(join(folder, 'election.bel'), await people.archive())
      const { code, stdout } = await runPlenum([
        'verify',
        join(folder, 'election.bel'),
        '--digest',
        secret.lastHash,
      ])
      assert.equal(code, 0, stdout)
      assert.match(stdout, /it takes 1 of 1 and 2 of 3 to decrypt[^]*3 shuffles/)
      const sent = requests.join().replace(/[\s-]/g, '')
      assert.deepEqual(
        Object.values(codes).filter((one) => sent.includes(one.replace(/[\s-]/g, ''))),
        [],
      )
    },
  )
})
