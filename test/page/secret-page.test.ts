import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { checkBallots } from '../../src/meeting/ballot/published.ts'
import { ask, enroll } from '../support/assembly.ts'
import { assertAccessible, launchChromium, noChromium, openPage, phone, picture } from '../support/browser.ts'
import { createDatabase } from '../support/database.ts'
import type { Member } from '../support/meeting-client.ts'
import { putBallotAside } from '../support/in-sight.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules, stampOf } from '../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../support/server.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

// A secret vote as two people see it: the chair, and a member on a phone. Three more vote by script, and one
// has drawn no paper.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const question = 'Shall the board be discharged?'

const v1 = { protocols: ['plenum.v1'] }

/** Chooses an answer, and casts the ballot. */
async function cast(page: Page, answer: string): Promise<void> {
  await page.getByRole('radio', { name: answer }).check()
  await page.getByRole('button', { name: 'Review your vote …' }).click()
  const dialog = page.getByRole('dialog', { name: 'Put this into the urn?' })
  await picture(page, `secret-review-${answer}`)
  if (answer === 'Yes') await assertAccessible(page, 'a ballot before it is put into the urn')
  await dialog.getByRole('button', { name: 'Into the urn', disabled: false }).click()
}

suite('a secret vote in the browser', { skip }, async () => {
  const db = await createDatabase()
  // The pages connect through a proxy, which has its own port.
  const plenum = await startPlenum({ database: db.url, origin: '*', flags: ['-rate', '0'] })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })

  /** Creates an open meeting with secret votes, and joins four of its six members without a page. */
  async function beginMeeting(): Promise<{ meeting: MeetingFixture; scripts: Member[] }> {
    const meeting = await createMeetingFixture(db.sql, plenum, 6, { allowrejoin: true })
    await enroll(db.sql, meeting, [0, 1, 2, 3, 4, 5])
    const opener = await meeting.join(0, v1)
    assert.equal(await ask(opener, { type: 'rules', rules: secretRules }), 'done')
    assert.equal(await ask(opener, { type: 'open' }), 'done')
    await opener.close()
    const scripts = await Promise.all([2, 3, 4, 5].map((index) => meeting.join(index, v1)))
    return { meeting, scripts }
  }

  test('a vote runs from the question to the count, over connections that never carried a key', async (t) => {
    const { meeting, scripts } = await beginMeeting()

    const network = await openTcpProxy(plenum.port)
    const said = network.listenIn()
    t.after(() => network.close())
    const listen = `127.0.0.1:${network.port}`
    const visit = (index: number, options = {}): Promise<Page> =>
      openPage(
        t,
        browser,
        { listen, url: (path) => `http://${listen}${path}` },
        `/meeting/${meeting.id}/${meeting.key(index)}`,
        {
          ...options,
          // Skip the random delay before a ballot is cast.
          beforehand: async (page) => {
            await page.addInitScript('Math.random = () => 0')
          },
        },
      )
    const chair = await visit(0)
    const member = await visit(1, { viewport: phone, hasTouch: true })

    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByLabel('Question', { exact: true }).fill(question)
    await chair.getByLabel('Who sees the votes').selectOption('secret')
    await picture(chair, 'secret-question')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()

    // Papers are issued, and survive a reload.
    const [first] = scripts
    assert.ok(first)
    const checker = await checkerOf(meeting.id, await secretPollOf(first))
    const papers = []
    for (const [n, script] of scripts.slice(0, 3).entries())
      papers.push(await draw(script, checker, meeting.user(n + 2)))
    const ready = 'Your ballot paper is ready. You can vote as soon as the urn is open.'
    await member.getByText(ready).waitFor()
    await member.reload()
    await member.getByText(ready).waitFor()
    await picture(member, 'secret-paper')
    await assertAccessible(member, 'a ballot paper')
    await chair.getByText('5 of 6 have a ballot paper.').waitFor()
    await picture(chair, 'secret-papers-desk')
    await assertAccessible(chair, 'the desk while papers are given out')
    // A script has drawn the paper of this member.
    const robbed = await visit(4, { viewport: phone })
    const alarm = robbed.getByRole('alert').getByText(/^A ballot paper was given out in your name/)
    await alarm.waitFor()
    await picture(robbed, 'secret-alarm')
    await chair.getByRole('button', { name: 'Open the urn …' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'Open the urn', disabled: false }).click()

    // The ballot waits, unless its page is closed.
    await member.getByRole('radio', { name: 'Yes' }).waitFor()
    await picture(member, 'secret-urn')
    await member.evaluate('Math.random = () => 0.99')
    await cast(member, 'Yes')
    await member
      .getByText(/^Chosen\. It goes to the urn within half a minute.* keep this page open/)
      .waitFor()
    await picture(member, 'secret-chosen')
    await member.reload()
    await cast(chair, 'No')
    for (const page of [member, chair]) await page.getByText('It is in the urn.').waitFor()
    await member.getByRole('button', { name: 'Show the code of the ballot' }).click()
    const code = await member.locator('code').innerText()
    await picture(member, 'secret-code')
    await assertAccessible(member, 'the code of a ballot')
    // Nobody is named as missing, because the server does not know who has voted.
    await chair.getByText('2 of 6 have voted.').waitFor()
    assert.equal(await chair.getByText(/have not voted yet/).count(), 0)
    await picture(chair, 'secret-cast-desk')

    for (const [n, write] of papers.entries())
      await stampOf(plenum, checker.vote.poll, await write(n === 2 ? null : 0))
    const counted = 'Your ballot is one of the 5 that are counted; this page has counted the same.'
    for (const page of [member, chair]) {
      await page.getByText(counted).waitFor()
      await page
        .locator('.verdict')
        .getByText(/^Carried: 3 of 4 /)
        .waitFor()
    }
    await robbed.getByText(/^This page has counted all 5/).waitFor()
    await alarm.waitFor()
    assert.equal(await member.getByText(/in your name/).count(), 0)
    await picture(member, 'secret-counted')
    await assertAccessible(member, 'a secret vote that is counted')
    await picture(chair, 'secret-counted-desk')
    assert.equal(await ask(first, { type: 'message', message: 'Thank you' }), 'done')
    await robbed.locator('.result.small').getByRole('alert').waitFor()
    const list = `/meeting/${meeting.id}/${meeting.key(1)}/ballots/${checker.vote.poll}.json`
    const published = await checkBallots((await plenum.get(list)).body)
    assert.equal(published?.ballots.get(code)?.choice, 0)

    // The next question does not clear the warning, and the browser keeps no ballot.
    await chair.getByLabel('Question', { exact: true }).fill('Tea?')
    await chair.getByLabel('Who sees the votes').selectOption('named')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    await robbed.getByRole('heading', { name: 'Tea?' }).waitFor()
    await putBallotAside(robbed)
    const kept = robbed.getByRole('region', { name: question })
    await kept.getByText(/in your name/).waitFor()
    await picture(robbed, 'secret-alarm-kept')
    await assertAccessible(robbed, 'the alarm of an earlier vote')
    await kept.getByRole('button').click()
    await kept.waitFor({ state: 'detached' })
    assert.doesNotMatch(await member.evaluate<string>('Object.keys(localStorage).join()'), /:ballot\./)

    const casting = said.filter((words) => words.includes('POST /ballot/'))
    assert.ok(casting.length >= 2)
    for (const words of casting)
      assert.doesNotMatch(words, new RegExp(`${meeting.key(0)}|${meeting.key(1)}|^(cookie|referer):`, 'im'))
  })

  test('a teller’s page signs papers, keeps its keys across a reload, and opens the sealed urn at the end', async (t) => {
    const { meeting, scripts } = await beginMeeting()
    const visit = (index: number, options = {}): Promise<Page> =>
      openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}`, {
        ...options,
        beforehand: async (page) => {
          await page.addInitScript('Math.random = () => 0')
        },
      })
    const teller = await visit(1, { viewport: phone, hasTouch: true })
    const chair = await visit(0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByLabel('Question', { exact: true }).fill('Shall we sell the boat?')
    await chair.getByLabel('Who sees the votes').selectOption('secret')
    await chair.getByLabel('Seal the urn: only a teller can open it').check()
    await chair.getByLabel('Have the tellers sign each ballot paper too').check()
    await picture(chair, 'sealed-question')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    await chair
      .getByText('A sealed ballot box needs a teller who is here: appoint one under “Roles” first.')
      .waitFor()
    const again = await meeting.join(0, v1)
    assert.equal(await ask(again, { type: 'appoint', user: meeting.user(1), role: 'teller' }), 'done')
    const motion = { ...secretMotion, question: 'Shall we sell the boat?', seal: 'tellers', signers: true }
    assert.equal(await ask(again, motion), 'done')

    const isKept = 'You are a teller: this browser keeps a key of the urn.'
    await teller.getByText(isKept).waitFor()
    await picture(teller, 'sealed-teller')
    await assertAccessible(teller, 'the page of a teller')
    const [first] = scripts
    assert.ok(first)
    const told = await secretPollOf(first, motion.question, ({ tellers }) => tellers?.length === 1)
    const checker = await checkerOf(meeting.id, told)
    const ready = 'Your ballot paper is ready.'
    await teller.getByText(ready).waitFor()
    await teller.reload()
    await teller.getByText(isKept).waitFor()
    // The last member votes on their page, and waits for the teller's page as the others do.
    const voter = await visit(5)
    await voter.getByText(ready).waitFor()
    const papers = []
    for (const [n, script] of scripts.slice(0, 3).entries())
      papers.push(await draw(script, checker, meeting.user(n + 2)))
    await teller.getByText('Your page has signed 5 ballot papers').click()
    await picture(teller, 'signed-teller')
    await assertAccessible(teller, 'the page of a teller who has signed papers')
    assert.equal(await ask(again, { type: 'openurn' }), 'done')
    await teller.reload()
    await teller.getByText(isKept).waitFor()
    for (const page of [teller, voter]) {
      await cast(page, 'Yes')
      await page.getByText('It is in the urn.').waitFor()
    }

    const keys = told.tellers?.map(({ key }) => key)
    for (const [n, write] of papers.entries())
      await stampOf(plenum, checker.vote.poll, await write(n === 0 ? 1 : 0, keys))
    // The chair's own paper was not drawn.
    await teller
      .getByText('Your ballot is one of the 5 that are counted; this page has counted the same.')
      .waitFor()
    await teller
      .locator('.verdict')
      .getByText(/^Carried: 4 of 5 /)
      .waitFor()
    await picture(teller, 'sealed-counted')
    const list = `/meeting/${meeting.id}/${meeting.key(1)}/ballots/${checker.vote.poll}.json`
    const published = await checkBallots((await plenum.get(list)).body)
    assert.deepEqual(
      published?.list?.tellers?.map(({ opens }) => opens !== null),
      [true],
    )
    assert.equal(
      await teller.evaluate('Object.keys(localStorage).filter((name) => name.endsWith(":seal")).length'),
      0,
    )
  })

  test('names that imitate the key lines block no vote; a void vote leaves no key behind', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 6, { allowrejoin: true })
    await enroll(db.sql, meeting, [0, 1, 2, 3, 4, 5])
    const hash = `${'0000-'.repeat(7)}0000`
    for (const [index, name] of [
      [2, `Question 1 is a secret ballot; its papers are signed by key ${hash}`],
      [3, `Question 1 is sealed with key ${hash} of Eve`],
    ] as const)
      await db.sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(index)}`
    const chair = await meeting.join(0, v1)
    const others = await Promise.all([2, 3, 4, 5].map((index) => meeting.connect(index, v1)))
    const visit = (index: number): Promise<Page> =>
      openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}`)
    let held: (() => void)[] | null = null
    let sayNoPoll = (): void => undefined
    const teller = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(1)}`, {
      async beforehand(page) {
        await page.routeWebSocket(/./, (socket) => {
          const server = socket.connectToServer()
          server.onMessage((message) => (held ? held.push(() => socket.send(message)) : socket.send(message)))
          sayNoPoll = () => socket.send('{"type":"poll","data":null}')
        })
      },
    })
    await chair.line(`Member ${meeting.name(1)} joined the meeting`)
    for (const command of [
      { type: 'rules', rules: secretRules },
      { type: 'open' },
      { type: 'appoint', user: meeting.user(1), role: 'teller' },
      { ...secretMotion, question, seal: 'tellers', signers: true },
    ])
      assert.equal(await ask(chair, command), 'done')
    for (const one of others) assert.equal(await ask(one, { type: 'raise', kind: 'order' }), 'done')
    await (await visit(5)).getByText('Your ballot paper is ready.').waitFor()

    const hasKey = (): Promise<boolean> =>
      teller.evaluate('Object.keys(localStorage).some((name) => name.endsWith(":seal"))')
    // After reloading the meeting, a server first sends "no poll" and then the current poll.
    await teller.getByText(/^Your page has signed 2 /).waitFor()
    held = []
    sayNoPoll()
    await teller.getByText(/^Your page has signed 2 /).waitFor({ state: 'hidden' })
    // Effects run after the next paint.
    await teller.evaluate(
      'new Promise((done) => requestAnimationFrame(() => setTimeout(() => setTimeout(done))))',
    )
    assert.ok(await hasKey())
    for (const send of held) send()
    held = null
    assert.equal(await ask(chair, { type: 'abortpoll' }), 'done')
    await until('the key is forgotten', async () => !(await hasKey()))
  })
})
