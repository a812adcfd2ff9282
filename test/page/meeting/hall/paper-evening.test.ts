import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import {
  assertAccessible,
  noChromium,
  openPage,
  picture,
  servePages,
  visit,
} from '../../../support/browser.ts'
import { changeTerms, castAll, goOn, mainButton, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, isInSight, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { said, stageAssembly, tab } from '../../../support/member-page.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

async function write(field: Locator, text: string): Promise<void> {
  await press(field)
  await field.page().keyboard.press('ControlOrMeta+a')
  await field.page().keyboard.insertText(text)
}

/** Presses a control in a list that visibly goes on below the screen. */
async function pressBelow(control: Locator): Promise<void> {
  if (!(await isInSight(control))) await control.evaluate((one) => one.scrollIntoView({ block: 'center' }))
  await press(control)
}

const group = (page: Page, name: string): Locator => page.getByRole('group', { name, exact: true })
const field = (page: Page, name: string): Locator => page.getByRole('textbox', { name, exact: true })
/** The line of a result that has this answer and sum, and says how many came online and from the hall. */
const row = (page: Page, name: string, sum: number, online: number, hall: string): Locator =>
  page.locator('.tallies > li', {
    hasText: new RegExp(`^${name}\\D*${sum}\\s*Online: ${online} ${hall}`),
  })
const noDelay = async (page: Page): Promise<void> => {
  await page.addInitScript('Math.random = () => 0')
}

/** Chromium on Linux reads no codes, and tests have no camera: these stand-ins read whatever `window.card` says. */
const camera = `
  window.BarcodeDetector = class { async detect() { return window.card ? [{ rawValue: window.card }] : [] } }
  navigator.mediaDevices.getUserMedia = async () => {
    const canvas = document.createElement('canvas')
    setInterval(() => canvas.getContext('2d').fillRect(0, 0, 300, 150), 100)
    return canvas.captureStream()
  }`

suite('a meeting in a hall', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const { plenum, browser } = served

  test('a club of 30, of whom 8 vote on paper, from the door to the minutes', async (t) => {
    const { meeting, chairs, enter, proxy } = await stageAssembly(t, served, 30, {
      quorum: { at: 'vote', need: [4, 5], atLeast: true, represented: true },
    })
    const names = ['Ada Adler', 'Ben Bright', 'Cy Clark']
    await chairs(
      { type: 'appoint', user: meeting.user(1), role: 'usher' },
      { type: 'appoint', user: meeting.user(2), role: 'teller' },
      {
        type: 'item',
        kind: 'motion',
        title: 'Agenda',
        draft: { question: '', kind: 'motion', manner: 'assent' },
      },
      ...['Fee', 'Summer party'].map((title) => ({ type: 'item', kind: 'motion', title })),
      {
        type: 'item',
        kind: 'election',
        title: 'Treasurer',
        draft: {
          question: 'Treasurer',
          minutes: 5,
          kind: 'election',
          mode: 'secret',
          answers: names,
          election: { method: 'single', seats: 1 },
        },
      },
      ...names.map((name) => ({ type: 'stand', item: 4, name })),
      proxy(21, 22),
    )
    const indexes = Array.from({ length: 18 }, (_, n) => n + 3)
    const members = await Promise.all(indexes.map((index) => meeting.join(index, v1)))
    const usher = await enter(1, {
      beforehand: async (page) => {
        await page.addInitScript(camera)
      },
    })
    const teller = await enter(2)
    await chairs({ type: 'open' })
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop, beforehand: noDelay })
    const path = `/meeting/${meeting.id}/${meeting.key(0)}`
    const screen = await openPage(t, browser, plenum, `${path}/hall`, { viewport: laptop })
    assert.equal(await tab(teller, 'Hall').count(), 0)

    // The door: by name, by a hand scanner, and by the camera.
    await press(tab(usher, 'Hall'))
    const find = usher.getByRole('searchbox', { name: 'Name, code or card' })
    const link = (index: number): string => plenum.url(`/join/${meeting.id}/${meeting.key(index)}`)
    await group(usher, meeting.name(6)).waitFor()
    await picture(usher, 'hall-door-list')
    const onPaper = [22, 23, 24, 25, 26, 27, 28, 29]
    for (const [n, index] of onPaper.entries()) {
      if (n < 6) await write(find, n < 4 ? meeting.name(index) : link(index))
      if (n === 4 || n === 5) await usher.keyboard.press('Enter')
      if (n === 6) await press(button(usher, 'Camera'))
      if (n >= 6) await usher.evaluate(`window.card = '${link(index)}'`)
      await usher.locator('.hall-door li').nth(1).waitFor({ state: 'detached' })
      await press(button(group(usher, meeting.name(index)), 'No phone'))
      await said(usher, `${n + 1} in the hall, ${n + 1} without a phone`).waitFor()
    }
    assert.ok(await usher.evaluate(`document.featurePolicy.allowsFeature('camera')`))
    await usher.getByRole('button', { name: 'No phone', pressed: true }).waitFor()
    await picture(usher, 'hall-door-camera')
    await usher.evaluate(`window.card = 'https://example.org/menu'`)
    await assertInSight(said(usher, /^This card belongs to nobody/))
    await press(button(usher, 'Camera'))
    await assertAccessible(usher, 'the door')

    // The agenda was prepared for adoption without objection.
    await goOn(chair, 'Next: Agenda', 'Put to the vote')
    await changeTerms(chair)
    const manner = chair.getByLabel('How members vote')
    await assertInSight(manner)
    assert.equal(await manner.inputValue(), 'assent')
    await picture(chair, 'hall-desk-review')
    await goOn(chair, 'Start the vote')
    await assertInSight(button(teller, 'I object'), screen.getByText('Does anybody object?'))
    await picture(teller, 'hall-assent-phone')
    await goOn(chair, 'Agree without a vote')
    await assertInSight(
      said(teller, 'Adopted without objection.'),
      screen.getByText('Adopted without objection.', { exact: true }),
    )

    // A guest speaks on the fee. In the open vote the teller counts the hands of those without a phone.
    await goOn(chair, 'Next: Fee')
    await press(button(chair, 'Options'))
    await write(field(chair, 'Name of a guest in the hall'), 'Greta Gast')
    await press(button(chair, 'Add the guest'))
    await press(chair.locator('.desk-speakers').getByRole('button', { name: 'Greta Gast (guest)' }).first())
    await screen.getByText('Greta Gast').first().waitFor()
    await press(button(chair, 'Back to the meeting'))
    await goOn(chair, 'Put to the vote')
    await picture(chair, 'hall-desk-open')
    await goOn(chair, 'Start the vote')
    await castAll(
      members,
      /^Fee/,
      indexes.map((_, n) => (n < 8 ? 0 : 1)),
    )
    for (const page of [usher, teller, chair]) {
      await press(page.getByRole('radio', { name: 'Yes' }))
      await press(button(page, 'Vote Yes'))
    }
    await press(button(teller, 'Count the votes in the hall'))
    const held = `${meeting.name(21)}, by ${meeting.name(22)}`
    await assertInSight(teller.getByText(`Add these proxies: ${held}.`))
    await picture(chair, 'hall-desk-waiting')
    await write(field(teller, 'Yes'), '6')
    await write(field(teller, 'No'), '3')
    await picture(teller, 'hall-hands-phone')
    await assertAccessible(teller, 'hands beside phones')
    await press(button(teller, 'Enter 9 of 9 votes'))
    await mainButton(chair, 'Confirm the count in the hall').waitFor()
    await picture(chair, 'hall-desk-confirm')
    await goOn(chair, 'Confirm the count in the hall')
    for (const page of [usher, screen])
      await assertInSight(row(page, 'Yes', 17, 11, 'By hand: 6'), row(page, 'No', 13, 10, 'By hand: 3'))
    await picture(usher, 'hall-result-phone')
    await picture(screen, 'hall-result-screen')

    // A show of hands, which the chair counts.
    await goOn(chair, 'Next: Summer party', 'Put to the vote')
    await changeTerms(chair)
    await manner.selectOption('hands')
    await goOn(chair, 'Start the vote')
    await assertInSight(said(usher, 'Vote by raising your hand'), said(usher, /^Not in the hall\?/))
    await picture(usher, 'hall-hands-at-home')
    await write(field(chair, 'Yes'), '28')
    await write(field(chair, 'No'), '4')
    await press(button(chair, 'Enter 32 of 30 votes'))
    await assertInSight(chair.getByText('That makes 32 votes, but the hall has only 30.'))
    await picture(chair, 'hall-desk-hands')
    await write(field(chair, 'Yes'), '26')
    await press(button(chair, 'Enter 30 of 30 votes'))
    await press(button(chair, 'Correct it'))
    await picture(chair, 'hall-desk-correcting')
    await field(chair, 'Yes').waitFor()
    assert.equal(await button(chair, 'Confirm the count in the hall').count(), 0)
    await press(button(chair, 'Enter 30 of 30 votes'))
    await goOn(chair, 'Confirm the count in the hall')

    // A secret election: the teller enters totals.
    await goOn(chair, 'Next: Treasurer', 'Close nominations', 'Start the vote')
    const poll = await secretPollOf(members[0] ?? assert.fail(), 'Treasurer')
    const checker = await checkerOf(meeting.id, poll)
    const mark = (name = ''): number[] => poll.answers.map((one) => Number(one === name))
    const ballots = await Promise.all(members.map((one, n) => draw(one, checker, meeting.user(n + 3))))
    await chair
      .getByText('21 of 21 have a ballot')
      .or(chair.getByText('0 of 30 have voted'))
      .first()
      .waitFor()
    for (const page of [usher, teller, chair]) {
      await press(page.getByRole('radio', { name: 'Ada Adler' }))
      await press(button(page, /^Review/))
      await press(button(page, /^Cast/))
    }
    await Promise.all(
      ballots.map(async (fill, n) => stampOf(plenum, poll.id, await fill(mark(names[n < 8 ? 0 : 1])))),
    )
    await press(button(teller, 'Count the votes in the hall'))
    await write(field(teller, 'Ben Bright'), '7')
    await write(field(teller, 'Cy Clark'), '1')
    await write(field(teller, 'Blank papers'), '1')
    assert.equal(await teller.locator('.notice.wrong').count(), 0)
    await picture(teller, 'hall-totals-phone')
    await press(button(teller, 'Enter 9 of 9 votes'))
    await assertInSight(said(teller, /^Entered\. A second teller/))
    await mainButton(chair, 'Confirm the count in the hall').waitFor()
    await picture(chair, 'hall-desk-secret')
    await goOn(chair, 'Confirm the count in the hall')
    for (const page of [chair, screen])
      await assertInSight(page.locator('.tallies > li', { hasText: /^Ben Bright\D*17\s*$/ }))
    await said(usher, 'Your ballot was counted').waitFor()
    await picture(chair, 'hall-desk-elected')
    await picture(screen, 'hall-elected-screen')
    await goOn(chair, 'Record that Ben Bright accepts', 'Next: the end of the meeting', 'Finish the meeting')

    await chair
      .getByRole('link', { name: /minutes/i })
      .first()
      .waitFor()
    const text = (await plenum.get(`${path}/minutes.txt`)).body
    for (const part of [
      /Adopted without objection\./,
      /Yes\W+11\W+6\W+17/,
      /By show of hands\./,
      /26 for, 4 against/,
      /Ben Bright\W+10\W+7\W+17/,
      /Elected: Ben Bright/,
      /Greta Gast/,
    ])
      assert.match(text, part)
    assert.equal(text.match(/\(in the hall, on paper\)/g)?.length, 8)
    const { status, texts } = await verifyBoth(JSON.parse((await plenum.get(`${path}/minutes.json`)).body))
    assert.equal(status, 0, texts.join('\n'))
    await screen.goto(plenum.url(`${path}/minutes`))
    await picture(screen, 'hall-minutes', true)
  })

  test('a chair records that the few on paper agree, and no page shows their part', async (t) => {
    const { meeting, chairs } = await stageAssembly(t, served, 8)
    await chairs({ type: 'checkin', user: meeting.user(6), way: 'paper' })
    const members = await Promise.all([1, 2, 3, 4].map((index) => meeting.join(index, v1)))
    await chairs({ type: 'open' })
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop, beforehand: noDelay })
    await press(button(chair, 'Ask another question'))
    await write(field(chair, 'Question'), 'Sell?')
    await changeTerms(chair)
    await press(chair.getByRole('radio', { name: 'Secret ballot' }))
    await goOn(chair, 'Start the vote')
    await assertInSight(chair.getByText(/Fewer than 5 people vote on paper/))
    await picture(chair, 'hall-few-refused')
    await press(chair.getByRole('checkbox', { name: /^I have told them/ }))
    await goOn(chair, 'Start the vote')
    const poll = await secretPollOf(members[0] ?? assert.fail(), 'Sell?')
    const checker = await checkerOf(meeting.id, poll)
    const ballots = await Promise.all(members.map((one, n) => draw(one, checker, meeting.user(n + 1))))
    await press(button(chair, 'More'))
    await press(button(chair, 'Check-in at the door'))
    await write(chair.getByRole('searchbox'), meeting.name(7))
    await group(chair, meeting.name(6)).waitFor({ state: 'detached' })
    await press(button(group(chair, meeting.name(7)), 'No phone'))
    await picture(chair, 'hall-few-door')
    await chair.setViewportSize(smallPhone)
    await picture(chair, 'hall-few-door-phone')
    await chair.setViewportSize(laptop)
    await press(button(chair, 'Was told, and agrees: on paper'))
    await chair.getByText('2 in the hall, 2 without a phone').waitFor()
    await press(button(chair, 'Back to the meeting'))
    await press(chair.getByRole('radio', { name: 'Yes' }))
    await press(button(chair, 'Vote Yes'))
    await Promise.all(ballots.map(async (fill) => stampOf(plenum, poll.id, await fill(0))))
    // Without tellers, the desk does not wait for any.
    await write(field(chair, 'No'), '1')
    await write(field(chair, 'Invalid papers'), '1')
    await picture(chair, 'hall-few-count')
    await press(button(chair, 'Enter 2 of 2 votes'))
    await goOn(chair, 'Confirm the count in the hall')
    await chair.getByText('This page has checked the 5 ballots that were cast online').waitFor()
    assert.equal(await chair.getByText(/^(Online|On paper): /).count(), 0)
    await picture(chair, 'hall-few-result')
  })

  test('tellers copy the papers of elections, and the desk warns where few vote on paper', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 8)
    const election = { type: 'newpoll', kind: 'election', answers: ['Ada', 'Ben', 'Cy'], minutes: 5 }
    await chairs(
      ...[1, 2].map((index) => ({ type: 'appoint', user: meeting.user(index), role: 'teller' })),
      ...[1, 2, 6].map((index) => ({ type: 'checkin', user: meeting.user(index), way: 'paper' })),
    )
    const [first, second] = [await enter(1), await enter(2)]
    const both = async (ask: object, copy: () => Promise<void>, entered: string): Promise<void> => {
      await chairs({ ...election, ...ask })
      await press(button(first, 'Count the votes in the hall'))
      await copy()
      await press(button(first, entered))
      await press(button(second, 'Count the votes in the hall'))
      await press(button(second, 'Confirm this count'))
    }
    await chairs({ type: 'open' })
    const ranked = {
      question: 'Chair',
      manner: 'paper',
      fewAgree: true,
      election: { method: 'scottish', seats: 1 },
    }
    await both(
      ranked,
      async () => {
        for (const paper of [['Cy', 'Ada'], ['Cy'], ['Ben']]) {
          for (const name of paper) await press(first.getByRole('checkbox', { name }))
          await press(button(first, 'Add this paper'))
        }
        await first.reload()
        await press(button(first, 'Count the votes in the hall'))
        await assertInSight(said(first, 'Paper 3: 1. Ben'))
        await picture(first, 'hall-ranked-phone')
      },
      'Enter 3 of 4 votes',
    )
    await said(second, /^Cy is elected|^Elected: Cy/).waitFor()

    await both(
      { question: 'Board', election: { method: 'limited', seats: 2 } },
      async () => {
        await press(button(group(first, meeting.name(6)), 'Ben'))
        await press(button(group(first, meeting.name(1)), 'Abstains'))
        await picture(first, 'hall-copy-phone')
      },
      'Enter 2 of 3 votes',
    )
    await said(second, /^Confirmed by/).waitFor()
    await chairs({ type: 'endpoll' })
    await row(second, 'Ben', 1, 0, 'By hand: 1').waitFor()
    await said(second, /1 abstention\./).waitFor()

    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await press(button(chair, 'Ask another question'))
    await write(field(chair, 'Question'), 'Sell?')
    await changeTerms(chair)
    await chair.getByLabel('How members vote').selectOption({ label: 'On their devices, or by roll call' })
    await goOn(chair, 'Start the vote')
    await assertInSight(said(first, 'Vote by raising your hand'))
    await picture(first, 'hall-raise-phone')
    await press(button(first, 'Count the votes in the hall'))
    await press(button(group(first, meeting.name(6)), 'No'))
    await picture(first, 'hall-names-phone')
    await assertAccessible(first, 'a roll call')
    await press(button(first, 'Enter 1 of 3 votes'))
    await goOn(chair, 'Confirm the count in the hall', 'End and count')
    await press(button(chair.getByRole('dialog'), 'End and count'))
    await row(chair, 'No', 1, 0, 'By hand: 1').waitFor()

    await press(button(chair, 'Ask another question'))
    await changeTerms(chair)
    await press(chair.getByRole('radio', { name: 'Secret ballot' }))
    await assertInSight(chair.getByText(/^Only .+, .+ and .+ vote on paper/))
    await assertInSight(chair.getByText(/^A secret ballot needs five voters/))
    await picture(chair, 'hall-few-devices')
    await chair.setViewportSize(smallPhone)
    await picture(chair, 'hall-few-devices-phone')
    await chair.setViewportSize(laptop)
    await press(button(chair, 'More'))
    await press(button(chair, 'Check-in at the door'))
    await pressBelow(button(group(chair, meeting.name(6)), 'Gone'))
    await chair.getByText('2 in the hall, 2 without a phone').waitFor()
    await picture(chair, 'hall-desk-door')
    await chair.setViewportSize(smallPhone)
    await picture(chair, 'hall-desk-door-phone')
    await pressBelow(
      button(chair.getByRole('listitem').filter({ has: group(chair, meeting.name(2)) }), 'Undo'),
    )
    await picture(chair, 'hall-undo-phone')
    await press(button(chair.getByRole('dialog'), 'Undo the check-in'))
    await chair.getByText('1 in the hall, 1 without a phone').waitFor()
  })
})
