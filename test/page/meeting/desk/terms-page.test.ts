import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import type { WebSocketRoute } from 'playwright-core'
import { fromPreset } from '../../../../src/page/client/forms/rules/rules.ts'
import { presets } from '../../../../src/meeting/assembly/presets.ts'
import { toldOf } from '../../../support/assembly.ts'
import { assertAccessible, noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import {
  changeTerms,
  chooseMajority,
  askAll,
  atDesk,
  castAll,
  confirm,
  goOn,
  mainButton,
  pollOf,
  missingList,
} from '../../../support/desk-page.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, radio, scrollAndPress } from '../../../support/preparing.ts'
import { secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const underWay = [{ type: 'open' }, { type: 'goto', item: 1 }]

suite('the terms of a question at the desk', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('a motion is put with all its terms, its repeat keeps them, and a side question does not decide it', async (t) => {
    const { meeting, member, chair } = await atDesk(t, served, [
      { type: 'rules', rules: { ...presets.de, secretVotes: true } },
      { type: 'item', title: 'New statutes', kind: 'motion' },
      ...underWay,
    ])
    await goOn(chair, 'Put to the vote')
    await assertInSight(chair.getByText('An open vote, on phones. Everybody may vote.'))
    await lookAt(chair, 'terms-majority')
    await chooseMajority(chair, 'Change to the club rules')
    await changeTerms(chair)
    await chair.getByLabel('Time to vote').selectOption('10')
    await press(chair.getByRole('radio', { name: 'Secret ballot' }))
    await press(chair.getByLabel('Who may not vote on this'))
    await chair.keyboard.type(meeting.name(5))
    await chair.keyboard.press('Enter')
    await assertInSight(chair.getByRole('region', { name: 'Preview' }).getByText(/three quarters/))
    await goOn(chair, 'Start the vote')
    const termsOf = ({ majority, mode, barred, item, minutes }: Record<string, unknown>) => ({
      ...{ majority, mode, barred, item, minutes },
    })
    const terms = {
      ...{ majority: presets.de.majorities['statutes'], mode: 'secret' },
      ...{ barred: [meeting.user(5)], item: 1, minutes: 10 },
    }
    const first = await pollOf(member, /^New statutes/)
    assert.deepEqual(termsOf(first), terms)

    const cancel = async (): Promise<void> => {
      await press(button(chair, 'Cancel the vote'))
      await confirm(chair, 'Cancel the vote')
      await mainButton(chair, 'Back to New statutes').waitFor()
    }
    await cancel()
    // As on another device, which did not start the question.
    await chair.evaluate('localStorage.clear()')
    await chair.reload()
    await press(button(chair, 'Vote again'))
    await assertInSight(chair.getByRole('radio', { name: /^Change to the club rules/, checked: true }))
    await chair.getByLabel('Question', { exact: true }).fill('Once more?')
    await goOn(chair, 'Start the vote')
    const second = await pollOf(member, /^Once more/)
    assert.deepEqual([termsOf(second), second['repeats']], [terms, first['id']])

    await cancel()
    await goOn(chair, 'Back to New statutes')
    await press(button(chair, 'Ask another question'))
    await chair.getByLabel('Question', { exact: true }).fill('Which room?')
    await changeTerms(chair)
    await scrollAndPress(chair.getByText('Other answers, or another kind of question'))
    await chair.getByLabel('Kind of question').selectOption('choice')
    await chair.getByLabel('Answers, one per line').fill('Hall\nHall')
    await chair.getByRole('button', { name: 'Check the question and its answers', disabled: true }).waitFor()
    await picture(chair, 'terms-choice')
    await chair.getByLabel('Answers, one per line').fill('Hall\nBar\n')
    await goOn(chair, 'Start the vote')
    const { item, answers, kind } = await pollOf(member, /^Which room/)
    assert.deepEqual([item, answers, kind], [undefined, ['Hall', 'Bar'], 'choice'])
  })

  test('voters see the words that are put: a side question without any, and rival wordings', async (t) => {
    const { meeting, member, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', title: 'Travel', kind: 'motion', text: '200 euros are set aside. All go by train.' },
      ...underWay,
    ])
    const voter = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    const question = chair.getByLabel('Question', { exact: true })
    await press(button(chair, 'Ask another question'))
    await assertInSight(chair.getByText('A side question, which does not decide'))
    await press(button(chair, 'Back'))
    await goOn(chair, 'Put to the vote')
    await question.fill('Clause 1')
    await assertInSight(chair.getByText('This still puts the whole motion'))
    await question.fill('How do we go?')
    await changeTerms(chair)
    await scrollAndPress(chair.getByText('Other answers, or another kind of question'))
    await chair.getByLabel('Kind of question').selectOption('choice')
    await chair.getByLabel('Answers, one per line').fill('Bus\nBoat')
    await chair.getByLabel('Resolved if “Bus” is chosen').fill('All go by bus.')
    await chair.getByLabel('Resolved if “Boat” is chosen').fill('All go by boat.')
    await chair.getByLabel('Answers, one per line').fill('Neither\nBoat\nBus')
    await picture(chair, 'words-rivals')
    await goOn(chair, 'Start the vote')
    const { wordings, purpose, majority } = await pollOf(member, /^How/)
    assert.deepEqual([wordings, purpose], [['', 'All go by boat.', 'All go by bus.'], 'choice'])
    assert.deepEqual(majority.need, [1, 2])
    await assertInSight(voter.getByText(/Boat: All go by boat.\s+Bus: All go by bus./))
    await picture(voter, 'words-ballot')
  })

  test('a double click starts no vote; a refusal keeps the terms, and goes with its cause', async (t) => {
    const { meeting, members, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', title: 'Tea?', kind: 'motion', draft: { question: 'Tea?', mode: 'secret' } },
      ...underWay,
    ])
    await mainButton(chair, 'Put to the vote').dblclick()
    await changeTerms(chair)
    await press(chair.getByLabel('Who may not vote on this'))
    for (const index of [4, 5]) {
      await chair.keyboard.type(meeting.name(index))
      await chair.keyboard.press('Enter')
    }
    await goOn(chair, 'Start the vote')
    const refusal = chair.getByRole('alert').getByText(/at least 5/)
    await assertInSight(refusal)
    await picture(chair, 'terms-refused')
    await press(chair.getByRole('radio', { name: 'Open, shown afterwards' }))
    await goOn(chair, 'Start the vote')
    const { number, barred } = await pollOf(members[0] ?? assert.fail(), /^Tea/)
    assert.deepEqual([number, barred], [1, [meeting.user(4), meeting.user(5)]])
    await refusal.waitFor({ state: 'detached' })
    await assertInSight(
      ...['Yes', 'No', 'Abstain'].map((name) => chair.getByRole('radio', { name, exact: true })),
    )
  })

  test('the review tells of a silent nominee and a stricter quorum, and lets members reject a sole candidate', async (t) => {
    const strict = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', quorum: { persons: 7 } }
    const { member, chair } = await atDesk(
      t,
      served,
      [
        { type: 'rules', rules: { ...presets.sv, majorities: { ...presets.sv.majorities, strict } } },
        { type: 'item', title: 'Treasurer', kind: 'election' },
        { type: 'stand', item: 1, name: 'Ada Lovelace' },
        { type: 'nominate', item: 1, name: 'Ben Adler' },
        ...underWay,
      ],
      { viewport: smallPhone },
    )
    await assertInSight(chair.getByText('awaiting reply'))
    await goOn(chair, 'Close nominations')
    await assertInSight(button(chair, 'Ben Adler accepts'), mainButton(chair, 'Start without this nominee'))
    await changeTerms(chair)
    await scrollAndPress(chair.getByRole('radio', { name: 'Open, shown live' }))
    await chair.getByLabel('Majority').selectOption('strict')
    await chair.evaluate('scrollTo(0, 0)')
    await assertInSight(chair.getByText(/^No quorum: this requires 7, and you have 6/))
    await picture(chair, 'terms-review-phone')
    await assertAccessible(chair, 'the review on a phone')
    await goOn(chair, 'Start without a quorum')
    const { answers, election } = await pollOf(member, /^Treasurer/)
    assert.deepEqual([answers, election], [['Ada Lovelace'], { method: 'each', seats: 1 }])
    await assertInSight(chair.getByRole('region', { name: 'Your vote' }).getByRole('radio', { name: 'No' }))
  })

  test('a contested election is proposed as a secret ballot with one cross, until the chair chooses', async (t) => {
    const { member, chair } = await atDesk(t, served, [
      { type: 'rules', rules: fromPreset('uk', { ...presets.uk, secretVotes: true }) },
      { type: 'item', title: 'Treasurer', kind: 'election' },
      ...['Ada Adler', 'Ben Brown'].map((name) => ({ type: 'stand', item: 1, name })),
      ...underWay,
    ])
    const chosen = (name: string) => chair.getByRole('radio', { name, checked: true })
    await assertInSight(chair.getByText(/Secret ballot · 1 seat/))
    await goOn(chair, 'Close nominations')
    await assertInSight(chair.getByText(/One seat\. A secret/))
    await lookAt(chair, 'terms-contested')
    await changeTerms(chair)
    await chosen('Secret ballot').waitFor()
    const seats = chair.getByRole('combobox', { name: 'Seats' })
    await seats.selectOption('2')
    await chosen('Secret ballot').waitFor()
    await scrollAndPress(chair.getByRole('radio', { name: 'Open, shown live' }))
    await seats.selectOption('1')
    await chosen('Open, shown live').waitFor()
    await press(button(chair, 'Back'))
    await goOn(chair, 'Put to the vote', 'Start the vote')
    const { mode, election } = await pollOf(member, /^Treasurer/)
    assert.deepEqual([mode, election], ['named', { method: 'limited', seats: 1 }])
  })

  async function countRanks(t: TestContext, names: string[], ballots: number[][]) {
    const draft = {
      question: '',
      kind: 'election',
      mode: 'named',
      answers: [],
      election: { method: 'scottish', seats: 1 },
    }
    const { members, member, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', title: 'Treasurer', kind: 'election', draft },
      ...names.map((name) => ({ type: 'stand', item: 1, name })),
      ...underWay,
    ])
    await goOn(chair, 'Close nominations', 'Start the vote')
    await castAll(members, /^Treasurer/, ballots)
    await chair.getByText(`${ballots.length} of 6 have voted`).waitFor()
    await goOn(chair, 'End and count')
    await confirm(chair, 'End and count')
    return { member, chair }
  }

  test('a ranked count waits for a lot while others than the tied can still win', async (t) => {
    const names = ['Ada', 'Ben', 'Cy', 'Di']
    const orders = [['Ada'], ['Ada'], ['Ben', 'Cy'], ['Cy', 'Ben'], ['Di', 'Ben']]
    const ballots = orders.map((order) => names.map((name) => order.indexOf(name) + 1))
    const { chair } = await countRanks(t, names, ballots)
    await chair.getByRole('button', { name: 'Draw lots first', disabled: true }).waitFor()
    assert.equal(await button(chair, 'Hold a run-off').count(), 0)
  })

  test('a lot takes a ranked count on, and a seat that is declined is open for nominations again', async (t) => {
    const { member, chair } = await countRanks(
      t,
      ['Ada Adler', 'Ben Brown'],
      [
        [1, 0],
        [0, 1],
      ],
    )
    await assertInSight(mainButton(chair, 'Hold a run-off'))
    await picture(chair, 'terms-lot')
    await press(button(chair, 'Ben Brown'))
    await chair.getByRole('dialog', { name: 'By lot, Ben Brown is excluded?' }).waitFor()
    await confirm(chair, 'Record it')
    await press(button(chair, 'Declines: Ada Adler'))
    await member.line('Ada Adler declines the election on item 1')
    await assertInSight(mainButton(chair, 'Propose the runner-up: Ben Brown'))
    await scrollAndPress(button(chair, 'Nominate for the empty seat'))
    await goOn(chair, 'Close nominations')
    await changeTerms(chair)
    await scrollAndPress(radio(chair, 'Secret ballot'))
    await scrollAndPress(button(chair, 'Back'))
    await goOn(chair, 'Put to the vote', 'Start the vote')
    const { answers, mode } = (await member.next('poll', ({ data }) => data?.answers.length === 1)).data ?? {}
    assert.deepEqual([answers, mode], [['Ben Brown'], 'secret'])
  })

  test('a pasted election with sub-items is stored as one for each office', async (t) => {
    const { member, chair } = await atDesk(t, served, [{ type: 'rules', rules: secretRules }])
    await press(button(chair, 'Add items').first())
    await chair
      .getByLabel(/^One item per line/)
      .fill('1. Begrüßung\n2. Neuwahlen\n  a) Vorsitz\n  b) Kasse\n3. Verschiedenes')
    await lookAt(chair, 'agenda-offices')
    await goOn(chair, 'Add 5 items')
    const { items } = await toldOf(member, 'agenda', (told) => told.items.length > 0)
    assert.deepEqual(
      items.map(({ title, kind }) => `${title} ${kind}`),
      ['Begrüßung other', 'Neuwahlen other', 'Vorsitz election', 'Kasse election', 'Verschiedenes other'],
    )
  })

  test('a phone shows a double majority whole, and the box for leaving it', async (t) => {
    const { chair } = await atDesk(
      t,
      served,
      [
        { type: 'rules', rules: presets['de-weg'] },
        {
          type: 'item',
          title: 'A lift',
          kind: 'motion',
          text: 'A lift is built in the yard, at the cost of all.',
          draft: { question: 'A lift', majority: 'building' },
        },
        ...underWay,
      ],
      { viewport: smallPhone },
    )
    await goOn(chair, 'Put to the vote')
    await chooseMajority(chair, 'Ordinary motion')
    await assertInSight(chair.getByText(/box in the minutes will say: “The majority/))
    await picture(chair, 'terms-usual-phone')
    await chooseMajority(chair, 'Building work')
    await lookAt(chair, 'terms-double')
    await chair.setViewportSize(smallPhone)
    await chair.getByRole('tablist').waitFor()
    await assertInSight(
      chair.getByText('Over 2/3 of yes and no votes + At least 1/2 of all shares'),
      chair.getByText('Prepared', { exact: true }),
    )
    assert.equal(await chair.getByText(/box in the minutes/).count(), 0)
  })

  test('a phone offers to stand only while nominations are open', async (t) => {
    const { meeting, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', title: 'Treasurer', kind: 'election' },
      { type: 'stand', item: 1, name: 'Ada Lovelace' },
      ...underWay,
    ])
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    const stand = button(phone, 'Stand for election')
    await assertInSight(stand)
    await goOn(chair, 'Close nominations')
    await stand.waitFor({ state: 'detached' })
    assert.equal(await button(phone, /^Nominate/).count(), 0)
    await picture(phone, 'terms-closed-phone')
    const [stored] =
      await served.sql`select nominations_closed from plenum.item where meeting_id = ${meeting.id}`
    assert.deepEqual({ ...stored }, { nominations_closed: true })
    await press(button(chair, 'Back'))
    await mainButton(chair, 'Put to the vote').waitFor()
    await picture(chair, 'terms-closed')
    await press(button(chair, 'Reopen nominations'))
    await assertInSight(stand)
    await assertInSight(mainButton(chair, 'Close nominations'))
  })

  test('the names of the missing are not shown beside a count that has overtaken them', async (t) => {
    let isAnswered = true
    const withhold = (route: WebSocketRoute): void => {
      route.connectToServer().onMessage((text) => {
        if (isAnswered || JSON.parse(String(text)).type !== 'missing') route.send(text)
      })
    }
    const { meeting, members, chair } = await atDesk(
      t,
      served,
      [
        { type: 'rules', rules: secretRules },
        { type: 'open' },
        { type: 'newpoll', kind: 'motion', question: 'Tea?', minutes: 5 },
      ],
      { beforehand: (page) => page.routeWebSocket(/\/ws\//, withhold) },
    )
    await missingList(chair, 'you', ...[1, 2, 3, 4, 5].map((n) => meeting.name(n))).waitFor()
    isAnswered = false
    await castAll(members, /^Tea/, [0, 0, 0, 0])
    await chair.getByText('4 of 6 have voted').waitFor()
    assert.equal(await chair.getByText(/^Missing/).isVisible(), false)
    await picture(chair, 'terms-missing-outdated')
    isAnswered = true
    await assertInSight(missingList(chair, 'you', meeting.name(5)))
    await picture(chair, 'terms-missing')
  })

  test('the chair calls somebody who has not asked, closes the list, and asks for a show of hands', async (t) => {
    const { meeting, member, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'open' },
    ])
    await askAll(member, { type: 'message', message: 'hand' })
    await press(button(chair, `Add to the list: ${meeting.name(1)}`))
    await toldOf(member, 'floor', ({ yourPlace }) => yourPlace === 1)
    await press(button(chair, 'Options'))
    await press(chair.getByRole('radio', { name: meeting.name(2) }))
    await picture(chair, 'terms-speakers')
    await press(button(chair, `Call ${meeting.name(2)}`))
    await press(button(chair, 'Close the list of speakers'))
    await chair.getByLabel(/^A show of hands/).fill('A break?')
    await press(button(chair, 'Ask for hands'))
    await toldOf(
      member,
      'floor',
      ({ speaker, open, hands }) => speaker?.user === meeting.user(2) && !open && hands !== null,
    )
    await askAll(member, { type: 'hands', yes: true })
    await assertInSight(chair.getByText('1 yes, 0 no'), button(chair, 'End it'))
  })

  test('the chair takes down an amendment, withdraws it, and begins an item out of turn', async (t) => {
    const { member, chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', title: 'The fee', kind: 'motion', text: 'The fee is 120.' },
      { type: 'items', items: [{ title: 'Budget' }, { title: 'Other business' }] },
      ...underWay,
    ])
    await press(button(chair, 'Add an amendment'))
    await chair.getByLabel(/^Change the motion’s text/).fill('The fee is 100.')
    await chair.getByLabel('Moved by').fill('Ivan')
    await picture(chair, 'terms-amending')
    await goOn(chair, 'Add the amendment', /^Next: amendment 1\.1/)
    await toldOf(member, 'agenda', ({ items }) =>
      items.some(({ text, mover }) => text === 'The fee is 100.' && mover === 'Ivan'),
    )
    await mainButton(chair, 'Vote on the amendment').waitFor()
    await press(chair.getByText('More actions'))
    await press(button(chair, 'Withdraw'))
    await confirm(chair, 'Withdraw')
    await mainButton(chair, 'Put to the vote').waitFor()
    await press(button(chair, '3 Other business'))
    await picture(chair, 'terms-picked')
    await goOn(chair, 'Begin: Other business')
    await mainButton(chair, 'Next: Budget').waitFor()
  })

  test('of several amendments the chair is told which to take first, and picks it', async (t) => {
    const original = 'The fee is 120.'
    const { chair } = await atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'item', title: 'The fee', kind: 'motion', text: original },
      ...['110', '50'].map((sum) => ({ type: 'amend', item: 1, original, text: `The fee is ${sum}.` })),
      ...underWay,
    ])
    await assertInSight(chair.getByText('Take the most far-reaching one first.'))
    await press(button(chair, /^Begin: .*50/))
    await mainButton(chair, 'Vote on the amendment').waitFor()
    await assertInSight(chair.locator('.desk-stage ins', { hasText: '50' }))
  })
})
