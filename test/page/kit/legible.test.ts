import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Page } from 'playwright-core'
import { noChromium, openPage, picture, servePages, visit } from '../../support/browser.ts'
import { suiteInEachFont } from '../../support/fonts.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { putSecretMotion, said, stageAssembly, tab } from '../../support/member-page.ts'
import { currentRuntime } from '../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** The words within these elements that are broken over two lines, or cut off at the side. */
const brokenIn = (page: Page, selector: string): Promise<string[]> =>
  page.evaluate(`Array.from(document.querySelectorAll(${JSON.stringify(selector)})).flatMap((element) => {
    const broken = []
    const box = element.getBoundingClientRect()
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
    while (texts.nextNode())
      for (const { 0: word, index } of texts.currentNode.data.matchAll(/\\p{L}+/gu)) {
        const range = new Range()
        range.setStart(texts.currentNode, index)
        range.setEnd(texts.currentNode, index + word.length)
        const pieces = texts.currentNode.parentElement.closest('.hidden') ? [] : [...range.getClientRects()]
        if (pieces.some(({ top, right }) => top !== pieces[0].top || right > Math.min(box.right, innerWidth) + 1))
          broken.push(word)
      }
    return broken
  })`)

const enlarge = (page: Page): Promise<unknown> =>
  page.evaluate(`document.documentElement.style.fontSize = '200%'`)

suiteInEachFont('what a member must be able to read', { skip }, async (font) => {
  const served = await servePages(() => ['-rate', '0'], font)
  const { plenum, browser } = served
  const names = ['Monika Albrecht', 'Karl Schwarzenberger']
  const election = { kind: 'election', question: 'Leitung', answers: names, minutes: 5 }

  test('with text twice as large the tabs are whole, and leave the main button free', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 2)
    await chairs({ type: 'appoint', user: meeting.user(1), role: 'usher' }, { type: 'open' })
    const page = await enter(1, { locale: 'de' })
    await enlarge(page)
    await picture(page, 'member-large-text')
    assert.deepEqual(await brokenIn(page, '[role=tab], .step-title'), [])
    await assertInSight(...(await page.getByRole('tab').all()), button(page, 'Zu Wort melden'))
    const desk = await visit(t, browser, plenum, meeting, 0, { locale: 'de', viewport: smallPhone })
    await tab(desk, 'Tagesordnung').waitFor()
    await enlarge(desk)
    await picture(desk, 'desk-large-text')
    assert.deepEqual(await brokenIn(desk, '[role=tab]'), [])
  })

  test('a ballot’s preview and a result with paper votes break no word, and give each number once', async (t) => {
    const { meeting, chair, chairs, enter } = await stageAssembly(t, served, 4)
    const draft = { ...election, election: { method: 'each', seats: 1 } }
    await chairs(
      { type: 'checkin', user: meeting.user(3), way: 'paper' },
      { type: 'item', kind: 'election', title: 'Leitung', draft: { ...draft, answers: [] } },
      ...names.map((name) => ({ type: 'stand', item: 1, name })),
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const page = await enter(1, { locale: 'de' })
    const path = `/meeting/${meeting.id}/${meeting.key(1)}/hall`
    const screen = await openPage(t, browser, plenum, path, { locale: 'de', viewport: laptop })
    await chairs({ type: 'newpoll', ...draft })
    const poll = (await chair.next('poll', ({ data }) => data !== null)).data?.id
    await chairs(
      { type: 'vote', poll, question: 'Leitung', vote: [1, -1] },
      { type: 'papercount', poll, votes: [{ member: meeting.user(3), answer: [1, 0] }] },
      { type: 'confirmcount', poll, version: 1 },
      { type: 'endpoll' },
    )
    for (const [name, one] of Object.entries({ phone: page, screen })) {
      await assertInSight(one.getByText('Per Handzeichen: 1 Ja, 0 Nein'))
      await picture(one, `parts-${name}`)
      assert.deepEqual(await brokenIn(one, '.decided'), [])
      assert.equal(await one.locator('.decided').getByText('2 Ja, 0 Nein').count(), 1)
    }

    await chairs({ type: 'item', kind: 'election', title: 'Kasse', draft: { ...draft, answers: [] } })
    await chairs(...names.map((name) => ({ type: 'stand', item: 2, name })), { type: 'goto', item: 2 })
    const desk = await visit(t, browser, plenum, meeting, 0, { locale: 'de', viewport: laptop })
    await press(desk.locator('.desk-buttons > .main'))
    await desk.locator('.desk-review .yes-no').first().waitFor()
    await picture(desk, 'parts-preview')
    assert.deepEqual(await brokenIn(desk, '.desk-review .vote'), [])
  })

  test('a second browser says first how the vote can still be cast, and that works', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    const { chairs, enter } = staged
    await chairs({ type: 'open' })
    const first = await enter(1)
    const openBox = await putSecretMotion(staged)
    await said(first, 'Your ballot paper is ready').waitFor()
    await openBox()
    const second = await enter(1)
    await assertInSight(
      said(second, /Go back, press “Use this window instead”/),
      said(second, /ask the chair to cancel the vote and start it again/),
      said(second, /tell the chair/),
    )
    await picture(second, 'member-second-browser')
    assert.equal(await second.getByText('You do not vote on this').count(), 0)
    await press(button(first, 'Use this window instead'))
    await press(first.getByRole('radio', { name: 'Yes' }))
    await press(button(first, 'Vote Yes'))
    await said(first, 'Your ballot is in the box').waitFor()
  })

  test('a screen reader is told what an amendment changes, and which name leaves a ranking', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 3)
    await chairs({ type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 120 euros.' })
    await chairs(
      { type: 'open' },
      { type: 'amend', item: 1, original: 'The fee is 120 euros.', text: 'The fee is 110 euros.' },
    )
    await chairs({ type: 'goto', item: 2 })
    const page = await enter(1)
    assert.match(
      await page.locator('#panel-now .changes').first().ariaSnapshot(),
      /struck out: +120 ?, end.*added: +110 ?, end/s,
    )
    await chairs({
      type: 'newpoll',
      ...election,
      election: { method: 'schulze', seats: 1, unranked: 'last' },
    })
    const told = (text: string) => page.getByRole('status').filter({ hasText: text }).waitFor()
    for (const name of names) await press(page.getByRole('checkbox', { name }))
    await told('Karl Schwarzenberger, rank 2')
    await press(page.getByRole('checkbox', { name: 'Monika Albrecht' }))
    await told('Monika Albrecht, not ranked')
  })
})
