import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { announced } from '../../../support/announcements.ts'
import { ask } from '../../../support/assembly.ts'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import { atDesk, goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { putSecretMotion, said, stageAssembly, tab } from '../../../support/member-page.ts'
import { secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'
import { showing } from '../../../support/phone.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** Counts what a phone would do. A browser without a screen grants no wake lock. */
const phoneParts = `window.calls = { locks: 0, buzzes: 0, tones: 0 }
  navigator.vibrate = () => ++calls.buzzes > 0
  navigator.wakeLock.request = async () => (calls.locks++, { released: false, release: () => calls.locks-- })
  const { createOscillator } = AudioContext.prototype
  AudioContext.prototype.createOscillator = function () {
    calls.tones++
    return createOscillator.call(this)
  }`

const holds = (page: Page, condition: string): Promise<void> =>
  until(condition, () => page.evaluate<boolean>(condition))

suite('calling a member to a vote', { skip }, async () => {
  const served = await servePages(() => [])
  const { sql, plenum, browser } = served

  test('the screen stays on during the meeting, and a secret ballot chimes, vibrates and shows in the title', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    const { chairs, enter } = staged
    await chairs({ type: 'open' })
    const page = await enter(1, {
      beforehand: async (page) => {
        await page.addInitScript(phoneParts)
      },
    })
    await holds(page, 'calls.locks === 1')
    const openBox = await putSecretMotion(staged)
    await said(page, 'Your ballot paper is ready').waitFor()
    await holds(page, 'calls.buzzes === 1 && calls.tones > 0')
    await openBox()
    await holds(page, `calls.buzzes === 2 && document.title.startsWith('● Vote!')`)

    await press(page.getByRole('radio', { name: 'No' }))
    await button(page, 'Vote No').waitFor()
    const isKept = `Object.keys(localStorage).some((name) => name.endsWith(':marks'))`
    assert.equal(await page.evaluate(isKept), true)
    await page.reload()
    await press(button(page, 'Vote No'))
    await said(page, 'Your ballot is in the box').waitFor()
    assert.equal(await page.evaluate(isKept), false)
    await holds(page, `!document.title.includes('Vote!') && calls.locks === 1`)
    await chairs({ type: 'abortpoll' }, { type: 'finish' })
    await holds(page, 'calls.locks === 0')
  })

  test('a screen reader hears once that the box is open, and once of an outage', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    await staged.chairs({ type: 'open' })
    const sockets = []
    let isDown = false
    const page = await staged.enter(1, {
      beforehand: (page) =>
        page.routeWebSocket(/./, (socket) => {
          sockets.push(socket)
          return isDown ? socket.close({ code: 1011 }) : socket.connectToServer()
        }),
    })
    const timesHeard = async (text: RegExp): Promise<number> =>
      (await page.evaluate<string[]>('Object.values(announcements).flat()')).filter((one) => text.test(one))
        .length
    const openBox = await putSecretMotion(staged)
    await said(page, 'Your ballot paper is ready').waitFor()
    assert.equal(await timesHeard(/open for voting/), 0)
    await openBox()
    await page.getByRole('radio', { name: 'No' }).waitFor()
    isDown = true
    await sockets[0].close({ code: 1011 })
    await until('two attempts', () => sockets.length > 2, 30_000)
    isDown = false
    await page.getByText('Connected', { exact: true }).waitFor()
    assert.deepEqual([await timesHeard(/open for voting/), await timesHeard(/lost/i)], [1, 1])
  })

  test('an usher who has voted is called to those who wait for the booth', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 3)
    await chairs(
      { type: 'open' },
      { type: 'appoint', user: meeting.user(1), role: 'usher', appointed: true },
      { type: 'setbooth', key: 'B'.repeat(54) },
      { type: 'checkin', user: meeting.user(2), way: 'booth' },
    )
    const page = await enter(1)
    await chairs({ type: 'newpoll', kind: 'motion', question: 'A new boat?', minutes: 5 })
    await press(page.getByRole('radio', { name: 'No' }))
    await press(button(page, 'Vote No'))
    await announced(page, 'Somebody is waiting for the booth')
    await picture(page, 'usher-called')
    await press(button(page, 'Somebody is waiting for the booth'))
    await assertInSight(button(page, 'Open the booth'))
  })

  test('a reload keeps a ranking and a change of mind, which the next question does not inherit', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 2)
    const election = {
      type: 'newpoll',
      kind: 'election',
      question: 'Who?',
      answers: ['Ada', 'Bo', 'Cy'],
      minutes: 5,
    }
    await chairs(
      { type: 'open' },
      { ...election, election: { method: 'schulze', seats: 1, unranked: 'last' } },
    )
    const page = await enter(1)
    for (const name of ['Cy', 'Ada']) await press(page.getByRole('checkbox', { name }))
    await button(page, 'Review: 2 of 3 ranked').waitFor()
    await page.reload()
    await assertInSight(page.getByRole('checkbox', { name: 'Cy, rank 1' }))
    await press(button(page, 'Review: 2 of 3 ranked'))
    await press(button(page, 'Cast my vote'))
    await press(button(page, 'Change my vote'))
    await press(page.getByRole('checkbox', { name: 'Bo' }))
    await button(page, 'Review: 3 of 3 ranked').waitFor()
    await page.reload()
    await assertInSight(button(page, 'Review: 3 of 3 ranked'))
    await chairs({ type: 'abortpoll' }, { type: 'newpoll', kind: 'motion', question: 'Next?', minutes: 5 })
    await assertInSight(button(page, 'Choose an answer', { disabled: true }))
  })

  test('a reload keeps the chosen answer in a meeting without rules', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { state: 1, allowrejoin: true })
    const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
    const page = await visit(t, browser, plenum, meeting, 1)
    await page.getByLabel('Your message').waitFor()
    await ask(chair, { type: 'newpoll', question: 'Tea?', answers: ['Tea', 'Coffee'], minutes: 5 })
    await press(page.getByRole('radio', { name: 'Coffee' }))
    await button(page, /^Vote .?Coffee/).waitFor()
    await page.reload()
    await assertInSight(button(page, /^Vote .?Coffee/))
  })

  test('the back button goes back to the step, then asks before leaving, and pulling down loads nothing', async (t) => {
    const { enter } = await stageAssembly(t, served, 2)
    const page = await enter(1)
    await press(tab(page, 'Agenda'))
    await page.getByRole('tab', { name: 'Agenda', selected: true }).waitFor()
    await holds(page, 'history.state !== null')
    await page.evaluate('history.back()')
    await page.getByRole('tab', { name: 'Now', selected: true }).waitFor()
    await page.evaluate('history.back()')
    await assertInSight(page.getByRole('dialog').getByText('Leave the meeting?'))
    await page.evaluate('history.back()')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await page.getByText('Connected', { exact: true }).waitFor()
    assert.equal(
      await page.evaluate('getComputedStyle(document.documentElement).overscrollBehaviorY'),
      'contain',
    )
  })

  test('the chair sees whose page is asleep, before the vote and while papers are handed out', async (t) => {
    const { meeting, chair, member } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      {
        type: 'item',
        kind: 'motion',
        title: 'Boathouse',
        draft: { question: '', kind: 'motion', mode: 'secret' },
      },
    ])
    const page = await visit(t, browser, plenum, meeting, 6, { viewport: smallPhone })
    await page.locator('.member').waitFor()
    await page.evaluate(showing('hidden'))
    await press(button(chair, 'Skip the rest'))
    await goOn(chair, 'Next: the opening', 'Open the meeting', 'Next: Boathouse', 'Put to the vote')
    const warning = chair.getByText(`Page closed or in the background: ${meeting.name(6)}.`)
    await assertInSight(warning)
    await picture(chair, 'desk-asleep-review')
    await goOn(chair, 'Start the vote')
    await assertInSight(chair.getByText('The ballots are being handed out'), warning)
    await picture(chair, 'desk-asleep-papers')
    await page.evaluate(showing('visible'))
    await warning.waitFor({ state: 'detached' })
    assert.equal(await ask(member, { type: 'asleep' }), 'Permission denied')
    assert.match(await ask(member, { type: 'sleep', asleep: 'yes' }), /asleep/)
  })
})
