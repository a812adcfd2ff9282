import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask } from '../../../support/assembly.ts'
import {
  assertAccessible,
  noChromium,
  openPage,
  picture,
  servePages,
  setClock,
} from '../../../support/browser.ts'
import { suiteInEachFont } from '../../../support/fonts.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { KeyboardUser } from '../../../support/keyboard.ts'
import { assertFits, said, stageAssembly, tab, v1 } from '../../../support/member-page.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const hour = 3_600_000

suiteInEachFont('the floor on a member’s page', { skip }, async (font) => {
  const served = await servePages(() => ['-rate', '0'], font)

  test('members raise their hands, and see their place and the speaking time', async (t) => {
    const floor = { mode: 'free', quietFirst: false, seconds: { speak: 60, order: 60 } }
    const { meeting, chairs, enter } = await stageAssembly(t, served, 5, { floor })
    const name = (index: number): string => meeting.name(index)
    await chairs({ type: 'item', title: 'Accounts of 2025' }, { type: 'open' }, { type: 'goto', item: 1 })
    for (const index of [3, 4])
      assert.equal(await ask(await meeting.join(index, v1), { type: 'raise' }), 'done')
    // A phone's clock is wrong, and is corrected while somebody speaks.
    const page = await enter(1, { clockError: hour })
    const keys = await enter(2, { viewport: laptop })
    const hall = await openPage(
      t,
      served.browser,
      served.plenum,
      `/meeting/${meeting.id}/${meeting.key(0)}/hall`,
    )
    await press(button(page, 'Raise hand'))
    await assertInSight(said(page, 'You are number 3'), button(page, 'Lower hand'))

    // A point of order goes to the front of the list.
    const user = new KeyboardUser(keys)
    await user.use('button', 'Point of order or question')
    await user.write('What it is about (optional)', 'the vote')
    await assertFits(keys, 'request', button(keys, 'Tell the chair'))
    await user.use('button', 'Tell the chair')
    await user.isTold('You are next')
    assert.ok((await meeting.texts()).some((line) => line.endsWith('point of order: the vote')))
    await chairs({ type: 'call', user: meeting.user(2) })
    await user.isTold('You have the floor')
    await assertFits(
      keys,
      'turn',
      said(keys, 'You have the floor'),
      keys.locator('.turn-clock'),
      button(keys, 'I have finished'),
    )
    await assertAccessible(keys, 'the speaker’s page')
    await user.use('button', 'I have finished')
    await button(keys, 'Raise hand').waitFor()

    await chairs({ type: 'call', user: meeting.user(3) })
    await assertFits(page, 'waiting', said(page, `${name(3)} is speaking`), said(page, 'You are number 2'))
    const seconds = async (): Promise<number> =>
      Number((await page.getByRole('timer').innerText()).replace(/^(\d+):(\d\d).*$/s, '$1$2'))
    const before = await seconds()
    assert.ok(before <= 100 && before > 0, `${before}`)
    await setClock(page, 0)
    await chairs({ type: 'pause', paused: true })
    await said(page, '(paused)').waitFor()
    const after = await seconds()
    assert.ok(after > 0 && after <= before, 'whoever sets the clock changes nothing')
    await hall.getByRole('heading', { name: name(3) }).waitFor()
    await hall.getByText(`Then: ${name(4)}, ${name(1)}`).waitFor()
    await assertAccessible(hall, 'the hall while somebody speaks')

    // Whoever debates in writing has all this above the talk.
    await press(tab(page, 'Chat'))
    await chairs({ type: 'hands', question: 'Shall we have a break?' })
    await press(button(page, 'Yes'))
    await hall.getByText('1 yes, 0 no').waitFor()
    await picture(page, 'member-hands-phone')
    await assertAccessible(page, 'a show of hands on a phone')
    await press(button(page, 'Lower hand'))
    await assertInSight(button(page, 'Raise hand'), page.getByLabel('Your message'))
  })

  test('a speaker sees the result of a vote during their speech, and the floor over an earlier one', async (t) => {
    const floor = { mode: 'free', quietFirst: false, seconds: { speak: 600, order: 60 } }
    const { meeting, chairs, enter } = await stageAssembly(t, served, 3, { floor })
    await chairs({ type: 'item', title: 'Accounts of 2025' }, { type: 'open' }, { type: 'goto', item: 1 })
    const page = await enter(1)
    const speak = async (): Promise<void> => {
      await press(button(page, 'Raise hand'))
      await button(page, 'Lower hand').waitFor()
      await chairs({ type: 'call', user: meeting.user(1) })
      await said(page, 'You have the floor').waitFor()
    }
    await speak()
    await chairs({
      type: 'newpoll',
      kind: 'motion',
      question: 'Approved?',
      answers: ['Yes', 'No'],
      roles: ['yes', 'no'],
      minutes: 5,
    })
    await press(page.getByRole('radio', { name: 'Yes' }))
    await press(button(page, 'Vote Yes'))
    await said(page, 'Your vote is cast').waitFor()
    await chairs({ type: 'endpoll' })
    await assertFits(page, 'speaker-result', said(page, 'Resolved'), button(page, 'I have finished'))
    await press(button(page, 'I have finished'))
    await speak()
  })
})
