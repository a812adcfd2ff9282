import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { checkBallots } from '../../../../src/meeting/parts/ballot/published.ts'
import { ask, enroll } from '../../../support/assembly.ts'
import { assertAccessible, launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { createDatabase } from '../../../support/database.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { assertFits, said, stageAssembly, tab, v1 } from '../../../support/member-page.ts'
import {
  checkerOf,
  draw,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../../../support/server.ts'
import { openTcpProxy } from '../../../support/tcp-proxy.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const question = 'Shall the old boathouse be sold?'
const ready = 'Your ballot paper is ready'

async function cast(page: Page, answer: string): Promise<void> {
  await press(page.getByRole('radio', { name: answer }))
  await press(button(page, `Vote ${answer}`))
}

suite('a secret vote on a member’s page', { skip }, async () => {
  const db = await createDatabase()
  const { sql } = db
  // The pages connect through a proxy, which has its own port.
  const plenum = await startPlenum({ database: db.url, origin: '*', flags: ['-rate', '0'] })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })

  test('a vote runs from the question to the count, over connections that never carried a key', async (t) => {
    const { meeting, chair, chairs, enter } = await stageAssembly(t, { sql, plenum, browser }, 6)
    const text = 'The board may sell it for at least 80,000 euros.'
    await chairs(
      { type: 'item', kind: 'motion', title: 'Boathouse', text },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const scripts = [chair, ...(await Promise.all([2, 3, 4, 5].map((index) => meeting.join(index, v1))))]
    const network = await openTcpProxy(plenum.port)
    const heard = network.listenIn()
    t.after(() => network.close())
    const listen = `127.0.0.1:${network.port}`
    const member = await openPage(
      t,
      browser,
      { listen, url: (path) => `http://${listen}${path}` },
      `/meeting/${meeting.id}/${meeting.key(1)}`,
      {
        viewport: smallPhone,
        beforehand: async (page) => {
          await page.addInitScript('Math.random = () => 0')
        },
      },
    )
    await said(member, text).waitFor()
    await chairs({ ...secretMotion, question, item: 1, purpose: 'motion', majority: 'statutes' })

    // Papers are given out, and survive a reload. The last member draws none.
    const checker = await checkerOf(meeting.id, await secretPollOf(chair))
    const papers = []
    for (const [n, script] of scripts.slice(0, 4).entries())
      papers.push(await draw(script, checker, meeting.user(n === 0 ? 0 : n + 1)))
    await said(member, ready).waitFor()
    await member.reload()
    await assertFits(member, 'secret-paper', said(member, ready), said(member, '5 of 6 have a ballot paper'))
    await assertAccessible(member, 'a ballot paper')
    // A script has drawn the paper of this member.
    const robbed = await enter(4)
    const alarm = robbed.getByRole('alert').getByText(/^A ballot paper was given out in your name/)
    await assertFits(robbed, 'secret-alarm', alarm)

    // The open ballot box brings the vote to the front once more.
    await press(tab(member, 'Chat'))
    await chairs({ type: 'openurn' })
    const answers = ['Yes', 'No', 'Abstain'].map((name) => member.getByRole('radio', { name }))
    await assertFits(
      member,
      'secret',
      said(member, question),
      said(member, text),
      ...answers,
      button(member, 'Choose an answer', { disabled: true }),
    )
    assert.equal(await member.getByRole('radio').count(), 3)
    await press(button(member, 'Secret ballot'))
    await assertFits(member, 'secret-explained', said(member, /^No list says who voted what/))
    await press(button(member, 'Secret ballot'))

    // The ballot waits, unless its page is closed.
    await member.evaluate('Math.random = () => 0.99')
    await cast(member, 'Yes')
    await assertFits(
      member,
      'secret-on-its-way',
      said(member, 'Your ballot is on its way'),
      said(member, /^It takes up to half a minute/),
    )
    assert.equal(await member.locator('.cast-tick').count(), 0)
    await member.reload()
    await assertFits(
      member,
      'secret-cast',
      said(member, 'Your ballot is in the box'),
      said(member, '1 of 6 have voted'),
    )
    await press(button(member, 'Show its code'))
    const code = await member.locator('code').innerText()
    await assertAccessible(member, 'the code of a ballot')

    for (const [n, write] of papers.entries())
      await stampOf(plenum, checker.vote.poll, await write(n === 0 ? 1 : n === 3 ? null : 0))
    await assertFits(
      member,
      'secret-result',
      said(member, /^Resolved$/),
      said(member, 'It needed 3 of the 4 yes and no votes.'),
      said(member, 'Your ballot was counted'),
    )
    await said(robbed, 'This page has counted all 5').waitFor()
    await alarm.waitFor()
    assert.equal(await member.getByText(/in your name/).count(), 0)
    // The resolved words push these links to the edge of the screen.
    await member.getByRole('link', { name: 'Save the list' }).evaluate((link) => link.scrollIntoView())
    await assertAccessible(member, 'a secret vote that is counted')
    const list = `/meeting/${meeting.id}/${meeting.key(1)}/ballots/${checker.vote.poll}.json`
    const published = await checkBallots((await plenum.get(list)).body)
    assert.equal(published?.ballots.get(code)?.choice, 0)
    assert.doesNotMatch(
      (await member.locator('.log .line').allTextContents()).join(),
      /[\da-f]{4}-[\da-f]{4}/,
    )

    // The next question does not clear the warning, and the browser keeps no ballot.
    await chairs({ type: 'newpoll', kind: 'motion', question: 'Tea?', minutes: 5, item: null })
    await cast(robbed, 'No')
    const kept = robbed.getByRole('region', { name: question })
    await assertFits(robbed, 'secret-alarm-kept', kept.getByText(/in your name/))
    await assertAccessible(robbed, 'the alarm of an earlier vote')
    await press(kept.getByRole('button'))
    await kept.waitFor({ state: 'detached' })
    assert.doesNotMatch(await member.evaluate<string>('Object.keys(localStorage).join()'), /:ballot\./)

    const casting = heard.filter((words) => words.includes('POST /ballot/'))
    assert.ok(casting.length > 0)
    for (const words of casting)
      assert.doesNotMatch(words, new RegExp(`${meeting.key(1)}|^(cookie|referer):`, 'im'))
  })

  test('a teller’s page signs papers, keeps its keys across a reload, and opens the sealed ballot box', async (t) => {
    const { meeting, chair, chairs, enter } = await stageAssembly(t, { sql, plenum, browser }, 6)
    await chairs({ type: 'open' })
    const scripts = await Promise.all([2, 3, 4, 5].map((index) => meeting.join(index, v1)))
    const teller = await enter(1)
    await chairs(
      { type: 'appoint', user: meeting.user(1), role: 'teller' },
      { ...secretMotion, question, seal: 'tellers', signers: true },
    )
    const isKept = said(teller, 'You are a teller: this browser keeps a key to the ballot box.')
    await isKept.waitFor()
    const told = await secretPollOf(chair, question, ({ tellers }) => tellers?.length === 1)
    const checker = await checkerOf(meeting.id, told)
    await said(teller, ready).waitFor()
    await teller.reload()
    await isKept.waitFor()
    // The page goes on signing behind another tab.
    await press(tab(teller, 'Agenda'))
    const voter = await enter(5)
    await said(voter, ready).waitFor()
    const papers = []
    for (const [n, script] of scripts.slice(0, 3).entries())
      papers.push(await draw(script, checker, meeting.user(n + 2)))
    await press(tab(teller, 'Now'))
    await press(said(teller, 'Your page has signed 5 ballot papers'))
    await assertFits(teller, 'teller', isKept)
    await assertAccessible(teller, 'the page of a teller who has signed papers')
    await chairs({ type: 'openurn' })
    await teller.reload()
    for (const page of [teller, voter]) {
      await cast(page, 'Yes')
      await said(page, 'Your ballot is in the box').waitFor()
    }
    await assertInSight(isKept)

    const keys = told.tellers?.map(({ key }) => key)
    for (const [n, write] of papers.entries())
      await stampOf(plenum, checker.vote.poll, await write(n === 0 ? 1 : 0, keys))
    // The chair's own paper was not drawn.
    await said(teller, 'Your ballot was counted').waitFor()
    assert.deepEqual(await teller.locator('.tallies b').allTextContents(), ['4', '1', '0'])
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
    const meeting = await createMeetingFixture(sql, plenum, 6, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
    const hash = `${'0000-'.repeat(7)}0000`
    for (const [index, name] of [
      [2, `Question 1 is a secret ballot; its papers are signed by key ${hash}`],
      [3, `Question 1 is sealed with key ${hash} of Eve`],
    ] as const)
      await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(index)}`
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
    await (await visit(5)).getByText('Your ballot paper is ready').waitFor()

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
