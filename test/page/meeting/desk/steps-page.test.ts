import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { askAll, confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { lookAt } from '../../../support/preparing.ts'

test(
  'the desk leads through copied rules and agenda, asks on another day, and takes the opening back',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t)
    const [ada] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
    const old = await club.schedule(ada)
    await askAll(await club.join(old, ada), { type: 'item', kind: 'motion', title: 'Discharge of the board' })
    await club.ok('PUT', '/board', { members: [ada] })
    const id = await club.schedule(ada, { copyOf: old })
    const browser = await launchChromium()
    const path = `/meeting/${id}/${(await club.keys(id)).get(ada)}`
    const desk = await openPage(t, browser, club.plenum, path, { viewport: laptop }).finally(() =>
      t.after(() => browser.close()),
    )
    await mainButton(desk, 'Check the rules').waitFor()
    assert.equal(await button(desk, 'Skip the rest').count(), 0)
    await goOn(desk, 'Check the rules')
    await lookAt(desk, 'steps-rules')
    await goOn(desk, 'Use these rules', 'Check the agenda')
    await lookAt(desk, 'steps-copied-agenda')
    await goOn(desk, 'Use this agenda')
    await press(button(desk, 'Skip the rest'))
    await goOn(desk, 'Next: the opening', 'Open the meeting')
    await desk
      .getByRole('dialog')
      .getByText(/called for .*2099/)
      .waitFor()
    await picture(desk, 'steps-other-day')
    await confirm(desk, 'Open it today')
    await press(button(desk, 'Undo the opening'))
    await confirm(desk, 'Undo the opening')
    await mainButton(desk, 'Next: the opening').waitFor()
    const { state, unseen } = await club.ok('GET', `/meetings/${id}`)
    assert.deepEqual([state, unseen], ['pending', []])
  },
)
