import { suite, test } from 'node:test'
import { noChromium, servePages, visit } from '../../../support/browser.ts'
import { goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { said, stageAssembly } from '../../../support/member-page.ts'
import { radio } from '../../../support/preparing.ts'
import { assertAtTop } from '../../../support/vote-page.ts'

const draft = { kind: 'motion', question: 'Raise the fee?', minutes: 5, answers: ['No', 'Yes', 'Abstain'] }

suite('a motion whose first answer is No', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  for (const [name, roles, label, result] of [
    ['is rejected by a No', null, 'No', /^Rejected$/],
    [
      'says so if a program has made that the yes',
      ['yes', 'no', 'abstain'],
      'No (counts as yes)',
      /“No” was counted as yes/,
    ],
  ] as const)
    test(name, async (t) => {
      const { meeting, chairs, enter } = await stageAssembly(t, served, 2)
      await chairs({ type: 'item', kind: 'motion', title: 'Annual fee', draft: { ...draft, roles } })
      await chairs({ type: 'open' }, { type: 'goto', item: 1 })
      const member = await enter(1)
      const desk = await visit(t, served.browser, served.plenum, meeting, 0, { viewport: laptop })
      await goOn(desk, 'Put to the vote', 'Start the vote')
      await press(radio(member, label))
      await assertAtTop(member, 'answer-roles', button(member, `Vote ${label}`))
      await press(button(member, `Vote ${label}`))
      await press(radio(desk, 'Abstain'))
      await press(button(desk, 'Vote Abstain'))
      await assertInSight(said(member, result))
    })
})
