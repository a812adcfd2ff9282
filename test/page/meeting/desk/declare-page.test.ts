import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import {
  chooseMajority,
  changeTerms,
  askAll,
  atDesk,
  castAll,
  confirm,
  goOn,
  pollOf,
  v1,
} from '../../../support/desk-page.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt } from '../../../support/preparing.ts'
import { declare, pressRare } from '../../../support/secretary-pages.ts'
import { secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const opened = (...commands: object[]) => [
  { type: 'rules', rules: secretRules },
  ...commands,
  { type: 'open' },
  { type: 'goto', item: 1 },
]
const fee = { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 120.' }
const election = (item: number) => [
  { type: 'item', kind: 'election', title: 'Treasurer' },
  ...['Bo', 'Gus'].map((name) => ({ type: 'stand', item, name })),
]

suite('outcomes without a further count', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('the chair declares, a voter demands a count, and that replaces the declaration', async (t) => {
    const { meeting, members, chair } = await atDesk(t, served, opened(fee, ...election(2)))
    const phone = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    await lookAt(chair, 'declare-motion')
    await press(phone.getByRole('tab', { name: 'People' }))
    await press(button(chair, 'Agree without a vote'))
    await assertInSight(phone.locator('.decided').getByText('Agreed without a count.'))
    await picture(phone, 'declare-member')
    await press(button(phone, 'Demand a count'))
    await assertInSight(
      phone.getByText('You have demanded a count'),
      chair.getByText(/^Demands for a count.*: 1$/),
    )
    await lookAt(chair, 'declare-demanded')
    for (const member of members) await pollOf(member, /Fee/)
    await goOn(chair, 'Hold a count')
    await changeTerms(chair)
    assert.equal(await chair.getByLabel('Time to vote').inputValue(), '120')
    await goOn(chair, 'Start the vote')
    await castAll(members, /Fee/, [1, 1, 1, 0, 0])
    await goOn(chair, 'End and count')
    await confirm(chair, 'End and count')
    await goOn(chair, 'Next: Treasurer', 'Close nominations')
    await declare(chair, ['Gus'])
    await assertInSight(phone.getByText('Elected: Gus', { exact: true }))
    assert.doesNotMatch(await phone.locator('.decided').innerText(), /\d/)
  })

  test('one press elects a sole candidate or agrees, and going on without electing asks first', async (t) => {
    const { chair } = await atDesk(t, served, opened(...election(1).slice(0, 2), fee))
    async function assertAsks(name: string | RegExp): Promise<void> {
      await press(button(chair, name))
      await assertInSight(chair.getByText('Nobody is elected yet'))
      await confirm(chair, 'Back')
    }
    async function toTable(): Promise<void> {
      for (const name of ['More', 'Round a table']) await press(button(chair, name))
    }
    await assertAsks('Go on without electing')
    await toTable()
    await assertAsks(/Fee/)
    await press(button(chair, 'Full desk'))
    await lookAt(chair, 'declare-unopposed')
    await press(button(chair, 'Elect unopposed'))
    await goOn(chair, 'Record that Bo accepts', 'Next: Fee')
    await toTable()
    await lookAt(chair, 'declare-table-agreed')
    await press(button(chair, 'Agreed'))
    await assertInSight(chair.locator('b', { hasText: /^Resolved \(no count\)\s*$/ }))
  })

  test('the table declares, and records a demand', async (t) => {
    const { chair } = await atDesk(t, served, opened(fee))
    await press(button(chair, 'More'))
    await press(button(chair, 'Round a table'))
    await declare(chair, ['Rejected'])
    await pressRare(chair, 'Record a demand for a count')
    await chair.getByLabel('Who demands it').fill('Hana')
    await confirm(chair, 'Record it')
    await assertInSight(
      chair.getByText(/^Demands for a count/),
      chair.locator('b', { hasText: /^Rejected \(no count\)\s*$/ }),
    )
    await lookAt(chair, 'declare-table')
    await chooseMajority(chair)
    await press(button(chair, 'Hold a count'))
    await press(button(chair, 'All 6 in favour'))
    await assertInSight(chair.getByText('Resolved 6–0'))
  })

  test('the desk accounts for an invalid paper, and a withdrawal ends the tie', async (t) => {
    const terms = { kind: 'election', answers: ['Bo', 'Gus'], election: { method: 'approval', seats: 1 } }
    const { meeting, member, chair } = await atDesk(t, served, [
      ...opened(...election(1)),
      { type: 'newpoll', ...terms, question: 'Treasurer', minutes: 5, manner: 'paper' },
    ])
    const { id: poll } = await pollOf(member, /Treasurer/)
    await askAll(
      await meeting.join(0, v1),
      { type: 'papercount', poll, totals: { papers: 5, tally: [3, 3] }, invalid: 1 },
      { type: 'confirmcount', poll, version: 1 },
    )
    await chair.reload()
    await assertInSight(chair.getByText('6 of 6 voted. One ballot was void.', { exact: true }))
    await lookAt(chair, 'declare-tie')
    await press(button(chair, 'Gus withdraws'))
    await confirm(chair, 'Gus withdraws')
    await assertInSight(chair.getByText('Elected: Bo', { exact: true }))
  })
})
