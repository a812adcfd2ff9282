import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, picture, servePages } from '../../../support/browser.ts'
import {
  askAll,
  atDesk,
  castAll,
  changeTerms,
  confirm,
  goOn,
  mainButton,
  pollOf,
} from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../../support/in-sight.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { secretRules } from '../../../support/secret-vote.ts'

const putAnew = 'Put the item anew, as it is now'

async function see(chair, name: string, ...controls): Promise<void> {
  for (const viewport of [smallPhone, laptop]) {
    await chair.setViewportSize(viewport)
    await settled(chair.locator('html'))
    await assertInSight(...controls)
    await picture(chair, `once-more-${name}-${viewport.width}`)
  }
}

async function cancel(chair): Promise<void> {
  await scrollAndPress(button(chair, 'Cancel the vote'))
  await confirm(chair, 'Cancel the vote')
}

suite('voting once more, and an item that may be only a heading', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const meetingOn = (t, items: object[], ...commands: object[]) =>
    atDesk(t, served, [
      { type: 'rules', rules: secretRules },
      { type: 'items', items },
      { type: 'open' },
      { type: 'goto', item: 1 },
      ...commands,
    ])

  test('an item that is put anew has its present words, and stays a secret ballot', async (t) => {
    const { chair, member } = await meetingOn(
      t,
      [{ kind: 'motion', title: 'Rent', text: 'The rent is 300.' }],
      {
        type: 'newpoll',
        kind: 'motion',
        item: 1,
        purpose: 'motion',
        question: 'The rent?',
        text: 'The rent is 300.',
        mode: 'secret',
        minutes: 5,
      },
    )
    await pollOf(member, /The rent\?/)
    await cancel(chair)
    await see(chair, 'both', button(chair, 'Vote again'), button(chair, putAnew))
    await press(button(chair, putAnew))
    await goOn(chair, 'Start the vote')
    const { mode, repeats, text } = await pollOf(member, /^The rent\?$/)
    assert.deepEqual([mode, repeats, text], ['secret', null, 'The rent is 300.'])
  })

  test('an item stays a secret ballot after another vote and a reload', async (t) => {
    const motion = { type: 'newpoll', kind: 'motion', minutes: 5 }
    const rent = { item: 1, purpose: 'motion', question: 'The rent?', text: 'The rent is 300.' }
    const { chair, member } = await meetingOn(
      t,
      [{ kind: 'motion', title: 'Rent', text: rent.text }],
      { ...motion, ...rent, mode: 'secret' },
      { type: 'abortpoll' },
      { ...motion, purpose: 'side', question: 'A break?', declared: { result: 'rejected' } },
    )
    const asked = new Promise((resolve) => void chair.route('**/next-terms.json', resolve))
    await chair.reload()
    await see(chair, 'waiting', button(chair, 'Reading the earlier votes …', { disabled: true }))
    await (await asked).continue()
    await chair.unroute('**/next-terms.json')
    await goOn(chair, 'Put to the vote', 'Start the vote')
    assert.equal((await pollOf(member, /^The rent\?$/)).mode, 'secret')
  })

  test('a secret ballot that is not started stays chosen through Back and a reload', async (t) => {
    const { chair, member } = await meetingOn(t, [
      { kind: 'motion', title: 'Rent', text: 'The rent is 300.' },
    ])
    await goOn(chair, 'Put to the vote')
    await changeTerms(chair)
    await scrollAndPress(chair.getByRole('radio', { name: 'Secret ballot' }))
    await press(button(chair, 'Back'))
    await chair.reload()
    await see(chair, 'unstarted', mainButton(chair, 'Put to the vote'))
    await goOn(chair, 'Put to the vote', 'Start the vote')
    assert.equal((await pollOf(member, /^Rent$/)).mode, 'secret')
  })

  test('a cancelled election is put anew as it was chosen, with a forgotten candidate', async (t) => {
    const { chair, member } = await meetingOn(t, [{ kind: 'election', title: 'Bosun' }], {
      type: 'stand',
      item: 1,
      name: 'Ada',
    })
    await goOn(chair, 'Close nominations')
    await chair.getByLabel('Question', { exact: true }).fill('Who steers?')
    await changeTerms(chair)
    await chair.getByLabel('How a ballot is marked').selectOption('single')
    await goOn(chair, 'Start the vote')
    const first = await pollOf(member, /steers/)
    await cancel(chair)
    await goOn(chair, /^Back to/)
    await scrollAndPress(button(chair, 'Reopen nominations'))
    await mainButton(chair, 'Close nominations').waitFor()
    await askAll(member, { type: 'stand', item: 1 })
    await goOn(chair, 'Close nominations')
    await mainButton(chair, 'Start the vote').waitFor()
    await see(chair, 'election', mainButton(chair, 'Start the vote'))
    await goOn(chair, 'Start the vote')
    const { data } = await member.next('poll', ({ data }) => data?.id > first.id)
    assert.deepEqual(
      [data.question, data.answers.length, data.election],
      ['Who steers?', 2, { method: 'single', seats: 1 }],
    )
  })

  test('a cancelled run-off is held again after the main button and a reload', async (t) => {
    const election = { method: 'single', seats: 1 }
    const { chair, members } = await meetingOn(t, [{ kind: 'election', title: 'Bosun' }], {
      type: 'newpoll',
      kind: 'election',
      item: 1,
      question: 'Bosun',
      answers: ['Ada', 'Bo', 'Cy'],
      election,
      minutes: 5,
    })
    await castAll(members, /^Bosun$/, [
      [1, 0, 0],
      [1, 0, 0],
      [0, 1, 0],
      [0, 1, 0],
      [0, 0, 1],
    ])
    await goOn(chair, 'End and count')
    await confirm(chair, 'End and count')
    await goOn(chair, 'Hold a run-off', 'Start the vote')
    await cancel(chair)
    assert.equal(await button(chair, putAnew).count(), 0)
    await goOn(chair, /^Back to/)
    await chair.reload()
    await see(chair, 'run-off', mainButton(chair, 'Vote again'))
    await goOn(chair, 'Vote again')
    await chair.getByRole('heading', { name: /Check before you start/ }).waitFor()
    await assertInSight(mainButton(chair, 'Start the vote'), chair.getByText('Bo', { exact: true }).last())
    assert.equal(await chair.locator('.desk-review').getByText('Cy', { exact: true }).count(), 0)
  })

  test('after the decisions under a motion without a text, the desk asks, and going on deals with it', async (t) => {
    const declared = { kind: 'motion', purpose: 'motion', declared: { result: 'rejected' } }
    const { chair } = await meetingOn(
      t,
      [{ kind: 'motion', title: 'Changes to the constitution' }],
      {
        type: 'item',
        parent: 1,
        kind: 'motion',
        relation: 'independent',
        title: 'Rule 4',
        text: 'Rule 4 goes.',
      },
      { type: 'goto', item: 2 },
      { type: 'newpoll', item: 2, question: 'Rule 4', text: 'Rule 4 goes.', ...declared },
      { type: 'goto', item: 1 },
    )
    const goOnWithout = button(chair, 'Go on without a vote')
    await see(
      chair,
      'heading',
      chair.getByText('Put the item itself to the vote too, or go on?'),
      goOnWithout,
    )
    assert.equal(await button(chair, 'Agree without a vote').count(), 0)
    await press(goOnWithout)
    await mainButton(chair, 'Finish the meeting').waitFor()
    assert.equal(await chair.locator('.desk-stage').getByText('not settled').count(), 0)
  })
})
