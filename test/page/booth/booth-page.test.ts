import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { keyOf } from '../../../src/page/client/live/booth-code.ts'
import { ask } from '../../support/assembly.ts'
import { assertAccessible, noChromium, openPage, picture, servePages } from '../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { said, stageAssembly, tab, v1 } from '../../support/member-page.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../../support/secret-vote.ts'
import { currentRuntime } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** Fails unless these are in sight on a laptop and on a small phone. */
async function assertFits(page: Page, name: string, ...controls: Locator[]): Promise<void> {
  for (const [size, viewport] of Object.entries({ laptop, phone: smallPhone })) {
    await page.setViewportSize(viewport)
    for (const control of controls) await control.waitFor()
    await picture(page, `booth-${name}-${size}`)
    await assertInSight(...controls)
  }
}

/** All that the browser has stored, by the last part of each name. */
const storedIn = (page: Page): Promise<Record<string, unknown>> =>
  page.evaluate(`Object.fromEntries([localStorage, sessionStorage].flatMap((all) =>
    Object.entries(all).map(([name, value]) => [name.split(':').at(-1), JSON.parse(value)])))`)

suite('the booth', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const { plenum, browser } = served

  test('two members without a phone vote openly and secretly, and it forgets each', async (t) => {
    const { meeting, chair, chairs, enter, proxy } = await stageAssembly(t, served, 7)
    const [holder, principal, second] = [4, 5, 6]
    await chairs({ type: 'appoint', user: meeting.user(1), role: 'usher' }, proxy(principal, holder))
    const others = [chair, ...(await Promise.all([2, 3].map((index) => meeting.join(index, v1))))]
    const usher = await enter(1)
    await chairs({ type: 'open' })

    await press(tab(usher, 'Hall'))
    await press(button(usher, /^Set up a booth/))
    await press(button(usher, 'Make a code'))
    const shown = usher.locator('.hall-set-up code')
    await assertFits(usher, 'code', shown.first(), shown.last())
    const [address = '', code = ''] = await shown.allInnerTexts()
    await press(button(usher, 'Hide the code'))
    const booth = await openPage(t, browser, plenum, new URL(address).pathname, { viewport: smallPhone })
    for (const [typed, answer] of [
      ['ABCD', /^The code has 16/],
      ['0'.repeat(16), /^This code is wrong/],
      [code.toLowerCase(), 'The booth is free'],
    ] as const) {
      await booth.getByLabel('The booth’s code').fill(typed)
      await press(button(booth, 'Start the booth'))
      await assertInSight(booth.getByText(answer))
      if (typed === 'ABCD') await assertFits(booth, 'set-up', button(booth, 'Start the booth'))
    }
    const free = booth.getByText('The booth is free')
    const find = usher.getByRole('searchbox')
    const rowOf = (index: number): Locator => usher.getByRole('group', { name: meeting.name(index) })
    const callUp = async (index: number): Promise<void> => {
      await press(tab(usher, 'Hall'))
      const row = usher.getByRole('list', { name: 'Booth' }).getByRole('listitem')
      await press(button(row.filter({ hasText: meeting.name(index) }), 'Open the booth'))
      await assertInSight(booth.locator('.booth-who', { hasText: meeting.name(index) }))
    }
    const leave = async (): Promise<void> => {
      await press(button(booth, 'Done'))
      await free.waitFor()
      await until('the server knows', async () => !('left' in (await storedIn(booth))))
    }
    await find.fill(meeting.name(second))
    await rowOf(holder).waitFor({ state: 'detached' })
    await press(button(rowOf(second), 'At the booth'))
    await said(usher, '1 in the hall').waitFor()

    // An open vote. The holder of a proxy comes with a card, and was not checked in.
    await chairs({ type: 'newpoll', kind: 'motion', question: 'Raise the fee to 60 euros?', minutes: 5 })
    await usher.getByRole('radio', { name: 'Yes' }).waitFor()
    await press(tab(usher, 'Hall'))
    await find.fill(plenum.url(`/join/${meeting.id}/${meeting.key(holder)}`))
    await usher.keyboard.press('Enter')
    await rowOf(second).waitFor({ state: 'detached' })
    await assertFits(usher, 'door', button(rowOf(holder), 'Open the booth'))
    await press(button(rowOf(holder), 'Open the booth'))
    await press(booth.getByRole('radio', { name: 'No' }))
    await assertFits(booth, 'open', booth.getByText(meeting.name(holder)), button(booth, 'Cast 2 votes: No'))
    await assertAccessible(booth, 'an open ballot at the booth')
    await press(button(booth, 'Cast 2 votes: No'))
    await assertFits(booth, 'cast', button(booth, 'Done'))
    await leave()
    await assertFits(booth, 'free', free)
    assert.deepEqual(Object.keys(await storedIn(booth)), ['code'])
    await callUp(second)
    await assertFits(usher, 'taken', button(usher, 'Close the booth'))
    assert.equal(await booth.getByRole('radio', { checked: true }).count(), 0)
    assert.ok(!(await booth.locator('body').innerText()).includes(meeting.name(holder)))
    await press(button(usher, 'Close the booth'))
    await free.waitFor()
    await chairs({ type: 'endpoll' })
    assert.deepEqual((await chair.next('pollend')).data.tally, [0, 2, 0])

    // A secret election with ranks. The booth draws its three papers before anybody comes.
    const election = {
      kind: 'election',
      answers: ['Ada', 'Ben', 'Cy'],
      election: { method: 'scottish', seats: 1 },
    }
    await chairs({ type: 'newpoll', ...election, mode: 'secret', question: 'Treasurer', minutes: 5 })
    const poll = await secretPollOf(chair, 'Treasurer')
    const checker = await checkerOf(meeting.id, poll)
    const papers = await Promise.all(others.map((one, n) => draw(one, checker, meeting.user(n && n + 1))))
    await chair.next('poll', ({ data }) => data?.papers === 7)
    await chairs({ type: 'openurn' })
    await usher.getByRole('checkbox', { name: 'Ada' }).waitFor()
    await callUp(holder)
    await press(booth.getByRole('checkbox', { name: 'Cy' }))
    await booth.reload()
    await press(booth.getByRole('checkbox', { name: 'Ben' }))
    await press(booth.getByRole('checkbox', { name: 'Ada' }))
    await assertFits(booth, 'ranked', booth.getByRole('checkbox', { name: 'Cy' }), button(booth, /^Review/))
    await press(button(booth, /^Review/))
    await assertFits(booth, 'review', booth.getByText('Not ranked: Cy'), button(booth, 'Move Ada up'))
    await press(button(booth, /^Cast/))
    await assertFits(booth, 'in-the-box', booth.getByText(/in the box$/), button(booth, 'Done'))
    await leave()
    const kept = (await storedIn(booth))[`ballot.${poll.id}`] as Record<string, { step: string }>
    assert.deepEqual(
      Object.entries(kept).map(([id, { step }]) => [Number(id), step]),
      [[meeting.user(second), 'ready']],
    )
    await booth.reload()
    await free.waitFor()

    // Whoever comes a second time finds neither a paper nor their marks.
    await find.fill(meeting.name(holder))
    await rowOf(second).waitFor({ state: 'detached' })
    await press(button(rowOf(holder), 'Open the booth'))
    await assertInSight(booth.getByText(/The booth has no ballot paper/).first())
    await leave()
    await callUp(second)
    await press(booth.getByRole('checkbox', { name: 'Ben' }))
    await press(button(booth, /^Review/))
    await press(button(booth, /^Cast/))
    await booth.getByText(/in the box$/).waitFor()
    await Promise.all(papers.map(async (fill) => stampOf(plenum, poll.id, await fill([1, 0, 0]))))
    await press(tab(usher, 'Vote'))
    await press(usher.getByRole('checkbox', { name: 'Ben' }))
    await press(button(usher, /^Review/))
    await press(button(usher, /^Cast/))
    const { outcome } = (await chair.next('pollend', ({ data }) => data.id === poll.id)).data
    assert.deepEqual([outcome.tally, outcome.hall], [[3, 4, 0], undefined])
    await booth.getByText(/^All votes are in/).waitFor()
    await until(
      'nothing but the code is left',
      async () => Object.keys(await storedIn(booth)).join() === 'code',
    )

    await chairs({ type: 'finish' })
    const file = JSON.parse((await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/minutes.json`)).body)
    const { status, texts } = await verifyBoth(file)
    assert.equal(status, 0, texts.join('\n'))
  })

  test('the desk says who waits for it, and it shows no answer that was cast on a phone', async (t) => {
    const { meeting, chairs } = await stageAssembly(t, served, 3)
    const [code, question] = ['A'.repeat(16), 'Raise the fee?']
    const phone = await meeting.join(2, v1)
    await chairs(
      { type: 'open' },
      { type: 'setbooth', key: keyOf(code) },
      { type: 'checkin', user: meeting.user(1), way: 'booth' },
      { type: 'newpoll', kind: 'motion', mode: 'hidden', question, minutes: 5 },
    )
    assert.equal(await ask(phone, { type: 'vote', question, vote: 1 }), 'done')
    await phone.close()
    await until('the phone has left', async () =>
      (await meeting.texts()).some((line) => line.includes(' left')),
    )
    await chairs({ type: 'checkin', user: meeting.user(2), way: 'booth' })
    const desk = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}`)
    const openFor = (index: number): Locator =>
      button(desk.getByRole('listitem').filter({ hasText: meeting.name(index) }), 'Open the booth')
    await assertFits(desk, 'desk', desk.getByText(`${meeting.name(1)} · waiting for the booth`), openFor(1))
    await press(button(desk, 'End and count'))
    await assertFits(
      desk,
      'ending',
      desk.getByRole('dialog').getByText(/are in the booth, or waiting for it/),
    )
    await press(button(desk.getByRole('dialog'), 'Back'))
    await desk.setViewportSize(laptop)
    await press(openFor(2))
    await assertInSight(desk.getByText('has already voted on another device'))
    await press(button(desk, 'Open anyway'))
    const booth = await openPage(t, browser, plenum, `/meeting/${meeting.id}/booth`, { viewport: smallPhone })
    await booth.getByLabel('The booth’s code').fill(code)
    await press(button(booth, 'Start the booth'))
    await assertFits(
      booth,
      'has-voted',
      booth.getByText('is not shown here'),
      button(booth, 'Leave without voting'),
    )
    assert.equal(await booth.getByRole('radio', { checked: false }).count(), 3)
  })
})
